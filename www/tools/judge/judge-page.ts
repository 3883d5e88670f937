// The element <raft-run>: the page *Judge a trace*. `?run` opens it, and `?run=ID` a trace that the reader has kept.

import { html, nothing, type TemplateResult } from 'lit-html';
import { download } from '../../base/browser/download.ts';
import { messageOf } from '../../base/browser/errors.ts';
import { failureOf, notStored } from '../../base/browser/storage.ts';
import { engine } from '../../base/engine/engine.ts';
import { createPage, Page } from '../../features/share/side-page.ts';
import { MOST_TRACE_BYTES, type Recordings, TRACE_TOO_LARGE } from '../../generated/recording.ts';
import { LinkMaker } from '../../run/scenario/links.ts';
import { withCode } from '../../stage/panels/with-code.ts';
import { query } from '../../stage/shell/address.ts';
import { PageHistory } from '../../stage/shell/history.ts';
import { keepAcrossReload } from '../../stage/shell/reload.ts';
import { answerTo } from './answer.ts';
import { entryOf, type TraceEntry, traceOf } from './entries.ts';
import example from './example.ndjson?raw';
import { judgeTrace } from './judge.ts';
import type { Trace } from './judge-task.ts';
import { type Kept, keptTraces } from './kept.ts';
import opening from './opening.css?inline';
import { brokenLines, failedOutput } from './parts.ts';
import { EXAMPLE_LINE, problemNote, progressNote, startPage } from './start-view.ts';
import { recordingSheet } from './styles.ts';
import { Viewer, type ViewerHost, type ViewerSnapshot } from './viewer.ts';

/** `given` is a trace that the reader has dropped or pasted on the playground. */
export function create(given?: File | string): HTMLElement {
  const page = createPage('raft-run', JudgePage);
  page.given = given;
  return page;
}

class JudgePage extends Page {
  given: File | string | undefined;
  readonly #history = new PageHistory<TraceEntry>('judge');
  /** `id` is that of a kept trace. */
  #shown: { readonly viewer: Viewer; readonly trace: Trace; id: number | 'storing' | null } | null = null;
  #reading: { readonly name: string; readonly stop: AbortController; share: number } | null = null;
  #problem: TemplateResult | null = null;
  /** `null` if the browser refuses to list them. */
  #kept: readonly Kept[] | null = [];

  constructor() {
    super([recordingSheet(opening)]);
  }

  protected begin(signal: AbortSignal): void {
    for (const type of ['dragover', 'drop', 'paste'])
      window.addEventListener(type, this.#received, { signal });
    this.#history.listen(() => void this.#followAddress(), signal);
    signal.addEventListener('abort', () => this.#close());
    window.addEventListener('focus', () => void this.#listKept(), { signal });
    void this.#listKept();
    const reloaded = keepAcrossReload(import.meta.url, () => this.#shown?.viewer.snapshot() ?? null, signal);
    void (this.given === undefined ? this.#followAddress(reloaded) : this.#open([this.given], 'replace'));
  }

  /** Shows what the current entry of the history stands for: a kept trace, one that was open, or none. */
  async #followAddress(snapshot: ViewerSnapshot | null = null): Promise<void> {
    this.#close();
    const [wanted, entry] = [query().get('run'), this.#history.state];
    if (wanted) {
      await this.#listKept();
      if (query().get('run') !== wanted) return;
      const kept = this.#kept?.find(({ id }) => String(id) === wanted);
      if (kept) await this.#read(traceOfKept(kept), kept.id, snapshot);
      else this.#tell(this.#kept === null ? NO_ACCESS : NOT_KEPT);
    } else if (entry !== null) {
      const trace = traceOf(entry);
      if (trace) await this.#read(trace, null, snapshot);
      else
        this.#tell(html`<p>“${entry.name}” is too large for the browser’s history. Open its file again.</p>`);
    }
  }

  /** Opens a new trace, and gives it an entry in the history. */
  async #open(given: readonly (File | string)[], entry: 'push' | 'replace' = 'push'): Promise<void> {
    const files = given.map((one) => (typeof one === 'string' ? new File([one], 'Pasted lines') : one));
    const large = files.find(({ size }) => size > MOST_TRACE_BYTES);
    if (large)
      return this.#tell(
        html`<p><b>“${large.name}” is too large.</b> Raft Playground ${withCode(TRACE_TOO_LARGE)}.</p>`,
      );
    const [first, ...others] = files;
    if (first) await this.#show({ files: [first, ...others], answers: [] }, entry);
  }

  async #show(given: Trace, entry: 'push' | 'replace'): Promise<void> {
    const trace = await this.#read(given);
    if (trace !== null) this.#history[entry]('?run', await entryOf(trace));
  }

  /** Reads the shown trace again, with the reader's answer to its question. */
  readonly #answer = (answer: string): void => {
    const trace = this.#shown?.trace;
    if (trace) void this.#show({ ...trace, answers: [...trace.answers, answer] }, 'push');
  };

  /** Reads a trace and shows it. If it is none, the page says why and stays as it is, and the result is `null`. */
  async #read(
    given: Trace,
    id: number | null = null,
    snapshot: ViewerSnapshot | null = null,
  ): Promise<Trace | null> {
    this.#reading?.stop.abort();
    const name = given.files.map((file) => file.name).join(', ');
    const reading = { name, stop: new AbortController(), share: 0 };
    this.#reading = reading;
    this.#tell(null);
    const progress = (share: number) => {
      reading.share = share;
      this.requestRender();
    };
    try {
      const trace = await copyOf(given);
      const read = await judgeTrace(trace, progress, reading.stop.signal);
      const empty = read.find(({ runs }) => runs.length === 0);
      if (empty) this.#tell(noTrace(empty));
      if (read.some(({ runs }) => runs.length > 0)) {
        this.#shown?.viewer.close();
        const viewer = new Viewer(read, { buttons: this.#buttons, carryOn, answer: this.#answer });
        if (snapshot) viewer.restore(snapshot);
        this.#shown = { viewer, trace, id };
        return trace;
      }
    } catch (thrown) {
      if (!reading.stop.signal.aborted) this.#tell(unreadable(name, thrown));
    } finally {
      if (this.#reading === reading) this.#reading = null;
      this.requestRender();
    }
    return null;
  }

  #close(): void {
    this.#reading?.stop.abort();
    this.#shown?.viewer.close();
    this.#shown = null;
    this.#tell(null);
  }

  #goTo(address: string): void {
    this.#history.push(address);
    void this.#followAddress();
  }

  #tell(problem: TemplateResult | null): void {
    this.#problem = problem;
    this.requestRender();
  }

  async #listKept(): Promise<void> {
    const [shown, id] = [this.#shown, this.#shown?.id];
    this.#kept = await keptTraces.all().catch(() => null);
    if (shown && typeof id === 'number' && this.#kept?.every((kept) => kept.id !== id)) {
      shown.id = null; // another tab has removed it, so offer to keep it again
      shown.viewer.requestRender();
    }
    this.requestRender();
  }

  readonly #keep = async (): Promise<void> => {
    const shown = this.#shown;
    if (shown === null || shown.id !== null) return;
    const [[file, ...more], answers] = [shown.trace.files, shown.trace.answers];
    shown.id = 'storing';
    try {
      shown.id = await keptTraces.add({ name: file.name, since: Date.now(), content: file, more, answers });
      if (shown === this.#shown) this.#history.replace(`?run=${shown.id}`);
    } catch (thrown) {
      shown.id = null;
      this.#tell(html`<p>${notStored(failureOf(thrown), 'this trace')}
        <button type="button" class="link" @click=${() => [file, ...more].map((one) => download(one.name, one))}>Save it as a file</button></p>`);
    }
    shown.viewer.requestRender();
    await this.#listKept();
  };

  readonly #buttons = (): TemplateResult => {
    const isKept = typeof this.#shown?.id === 'number';
    return html`<button type="button" class="button" aria-disabled=${isKept} @click=${this.#keep}>${isKept ? '✓ Kept' : 'Keep'}<span class="wide-only"> in this browser</span></button>
      <button type="button" class="button" @click=${() => this.#goTo('?run')}>Open another</button>`;
  };

  readonly #received = (event: Event): void => {
    const { dataTransfer, clipboardData } = event as DragEvent & ClipboardEvent;
    const [target] = event.composedPath();
    const isField = target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement;
    const awaitsTrace = isField && target.name === 'lines' && target.value === '';
    if (!dataTransfer && isField && target.matches(':read-write') && !awaitsTrace) return;
    event.preventDefault();
    const data = dataTransfer ?? clipboardData;
    const given = data?.files.length ? [...data.files] : [data?.getData('text') ?? ''];
    if (given[0] && event.type !== 'dragover') void this.#open(given);
  };

  protected view(): TemplateResult {
    const reading = this.#reading;
    const page =
      this.#shown?.viewer.element ??
      startPage(this.#kept ?? [], {
        open: (given) => void this.#open(typeof given === 'string' ? [given] : given),
        openExample: () => void this.#open([new File([example], 'A Raft with a bug')]),
        openKept: (id) => this.#goTo(`?run=${id}`),
        forget: (id) =>
          void keptTraces.remove(id).then(
            () => this.#listKept(),
            () => this.#tell(NO_ACCESS),
          ),
      });
    const progress = reading
      ? progressNote(reading.name, reading.share, () => reading.stop.abort())
      : nothing;
    return html`${this.#problem ? problemNote(this.#problem, () => this.#tell(null)) : progress}${page}`;
  }
}

const traceOfKept = ({ content, name, more = [], answers = [] }: Kept): Trace => ({
  files: [new File([content], name), ...more],
  answers,
});

/** The next test may replace a file before the reader keeps it. */
async function copyOf({ files: [first, ...others], answers }: Trace): Promise<Trace> {
  const copy = async (file: File) => new File([await file.arrayBuffer()], file.name);
  return { files: [await copy(first), ...(await Promise.all(others.map(copy)))], answers };
}

const carryOn: ViewerHost['carryOn'] = async (replay, continuation) => {
  const loaded = await engine().catch(() => null);
  if (loaded === null) return 'The simulation could not be loaded. Are you offline?';
  const answer = answerTo(loaded, replay, continuation);
  if (typeof answer === 'string') return answer;
  const fragment = await new LinkMaker(loaded).make(continuation, {}, true);
  return { continuation, answer, link: fragment && new URL(`./#${fragment}`, location.href).href };
};

const NO_ACCESS = html`<p>The browser refused access to the saved traces. Reload the page to try again.</p>`;
const NOT_KEPT = html`<p>This browser does not have that trace. A trace stays in the browser that kept it: to share one, send its file.</p>`;

const noTrace = (read: Recordings): TemplateResult =>
  html`<p><b>No trace lines were found in “${read.file}”.</b></p>${read.brokenCount > 0 ? brokenLines(read) : nothing}
    ${read.otherFailedTests.slice(0, 1).map(failedOutput)}
    <p>Expected lines such as</p><code class="quoted">${EXAMPLE_LINE}</code>`;

const unreadable = (name: string, thrown: unknown): TemplateResult =>
  html`<p><b>“${name}” could not be read.</b> It may be damaged or too large for a browser, or you may be offline.</p><code class="quoted">${messageOf(thrown)}</code>`;
