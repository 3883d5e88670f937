// The element <raft-run>: the page *Judge a trace*. `?run` opens it, and `?run=ID` a trace that the reader has kept.

import { html, nothing, render, type TemplateResult } from 'lit-html';
import { engine } from '../../engine/engine.ts';
import type { Recordings } from '../../engine/recording.ts';
import { LinkMaker } from '../../scenario/links.ts';
import { oncePerFrame } from '../../shell/once-per-frame.ts';
import { answerTo } from './answer.ts';
import example from './example.ndjson?raw';
import { importTrace } from './import.ts';
import { forget, type Kept, keep, keptTraces } from './kept.ts';
import opening from './opening.css?inline';
import { brokenLines } from './parts.ts';
import { EXAMPLE_LINE, problemNote, progressNote, startPage } from './start-view.ts';
import { styledShadow } from './styles.ts';
import { Viewer, type ViewerHost } from './viewer.ts';

/** Replaces the playground by this page. `given` is a trace that the reader has dropped or pasted on the playground. */
export function showRun(playground: Element, given?: File | string): void {
  if (!playground.isConnected) return; // the reader has pasted twice
  customElements.define('raft-run', RaftRun);
  const page = new RaftRun();
  page.setAttribute('home', playground.getAttribute('home') ?? './');
  if (given !== undefined) {
    history.pushState(null, '', '?run');
    window.addEventListener('popstate', () => location.reload());
    void page.open(given);
  }
  playground.replaceWith(page);
  document.title = 'Judge a trace · Raft Playground';
}

class RaftRun extends HTMLElement {
  readonly #root = styledShadow(this, opening);
  readonly #requestRender = oncePerFrame(() => this.#render());
  /** `id` is that of a kept trace. */
  #shown: { readonly viewer: Viewer; readonly file: File; id: number | 'storing' | null } | null = null;
  #reading: { readonly name: string; readonly stop: AbortController; share: number } | null = null;
  #problem: TemplateResult | null = null;
  #kept: readonly Kept[] = [];

  connectedCallback(): void {
    for (const type of ['dragover', 'drop', 'paste']) window.addEventListener(type, this.#received);
    this.#render();
    void this.#openKept(new URLSearchParams(location.search).get('run'));
  }

  /** Reads a trace and shows it. If it is none, the page says why and stays as it is. */
  async open(given: File | string, id: number | null = null): Promise<void> {
    this.#reading?.stop.abort();
    const reading = {
      name: typeof given === 'string' ? 'Pasted lines' : given.name,
      stop: new AbortController(),
      share: 0,
    };
    this.#reading = reading;
    this.#tell(null);
    const report = (share: number) => {
      reading.share = share;
      this.#requestRender();
    };
    try {
      // A copy, because the next test may replace the file before the reader keeps it.
      const file = new File([typeof given === 'string' ? given : await given.arrayBuffer()], reading.name);
      const read = await importTrace(file, report, reading.stop.signal);
      if (read.runs.length === 0) this.#tell(noTrace(read));
      else
        this.#show({
          viewer: new Viewer([read], { home: this.#home, buttons: this.#buttons, carryOn }),
          file,
          id,
        });
    } catch (thrown) {
      if (!reading.stop.signal.aborted) this.#tell(unreadable(reading.name, thrown));
    }
    if (this.#reading === reading) this.#reading = null;
    this.#requestRender();
  }

  get #home(): string {
    return this.getAttribute('home') ?? './';
  }

  #show(shown: { viewer: Viewer; file: File; id: number | null } | null): void {
    this.#shown?.viewer.close();
    this.#shown = shown;
    history.replaceState(null, '', shown?.id ? `?run=${shown.id}` : '?run');
    this.#requestRender();
  }

  #tell(problem: TemplateResult | null): void {
    this.#problem = problem;
    this.#requestRender();
  }

  async #listKept(): Promise<void> {
    this.#kept = await keptTraces().catch(() => []); // this browser stores nothing
    this.#requestRender();
  }

  async #openKept(wanted: string | null): Promise<void> {
    await this.#listKept();
    const kept = this.#kept.find(({ id }) => String(id) === wanted);
    if (kept) await this.open(new File([kept.content], kept.name), kept.id);
    else if (wanted)
      this.#tell(
        html`<p>This browser does not have that trace. A trace stays in the browser that kept it: to share one, send its file.</p>`,
      );
  }

  readonly #keep = async (): Promise<void> => {
    const shown = this.#shown;
    if (shown === null || shown.id !== null) return;
    shown.id = 'storing';
    shown.id = await keep(shown.file).catch(() => null);
    if (shown.id === null)
      this.#tell(
        html`<p>The browser has not stored the trace. It has no room, or stores nothing for this page.</p>`,
      );
    else if (shown === this.#shown) history.replaceState(null, '', `?run=${shown.id}`);
    shown.viewer.requestRender();
    await this.#listKept();
  };

  readonly #buttons = (): TemplateResult => {
    const isKept = typeof this.#shown?.id === 'number';
    return html`<button type="button" class="button" aria-disabled=${isKept} @click=${this.#keep}>${isKept ? '✓ Kept' : 'Keep'}<span class="wide-only"> in this browser</span></button>
      <button type="button" class="button" @click=${() => this.#show(null)}>Open another</button>`;
  };

  readonly #received = (event: Event): void => {
    const { dataTransfer, clipboardData } = event as DragEvent & ClipboardEvent;
    const [target] = event.composedPath();
    if (!dataTransfer && target instanceof HTMLTextAreaElement && target.value !== '') return; // the reader edits lines
    event.preventDefault();
    const data = dataTransfer ?? clipboardData;
    const given = data?.files[0] ?? data?.getData('text');
    if (given && event.type !== 'dragover') void this.open(given);
  };

  #render(): void {
    const reading = this.#reading;
    const page =
      this.#shown?.viewer.element ??
      startPage(
        { home: this.#home, kept: this.#kept },
        {
          open: (given) => void this.open(given),
          openExample: () => void this.open(new File([example], 'A Raft with a bug')),
          forget: (id) => void forget(id).finally(() => this.#listKept()),
        },
      );
    const progress = reading
      ? progressNote(reading.name, reading.share, () => reading.stop.abort())
      : nothing;
    render(
      html`${this.#problem ? problemNote(this.#problem, () => this.#tell(null)) : progress}${page}`,
      this.#root,
    );
  }
}

const carryOn: ViewerHost['carryOn'] = async (replay, continuation) => {
  const loaded = await engine().catch(() => null);
  if (loaded === null) return 'The simulation could not be loaded. Are you offline?';
  const answer = answerTo(loaded, replay, continuation);
  if (typeof answer === 'string') return answer;
  const fragment = await new LinkMaker(loaded).make(continuation.text, {}, false);
  return { continuation, answer, link: fragment && new URL(`./#${fragment}`, location.href).href };
};

const noTrace = (read: Recordings): TemplateResult =>
  html`<p><b>No line of a trace was found in “${read.file}”.</b></p>${read.brokenCount > 0 ? brokenLines(read) : nothing}
    <p>Expected lines such as</p><code class="quoted">${EXAMPLE_LINE}</code>`;

const unreadable = (name: string, thrown: unknown): TemplateResult =>
  html`<p><b>“${name}” could not be read.</b> It may be damaged or too large for a browser, or you may be offline.</p><code class="quoted">${String(thrown)}</code>`;
