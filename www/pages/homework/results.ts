// The key's page: it takes pasted text and files, marks the hand-ins in them, and shows a row for each.

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { download, fileStemOf } from '../../export/download.ts';
import { resultsCsv } from '../../homework/csv.ts';
import { type ExportedText, textsIn } from '../../homework/exported-files.ts';
import { findFragments } from '../../homework/find-links.ts';
import { type AssignmentKey, forStudents } from '../../homework/links.ts';
import { classRows, type MarkedRow, Marker } from '../../homework/marking.ts';
import { messageOf } from '../../shell/errors.ts';
import { t, tIfLabel, translatable } from '../../translations/t.ts';
import { nextTask } from '../run/run.ts';
import { type HomeworkView, LinkBox, typedText, type ViewHost } from './parts.ts';
import { resultsTable } from './table.ts';

/** How long marking runs before the page can draw and answer. */
const SLICE_MS = 40;

const NO_LINK = translatable('There is no hand-in link in this file.');

export class ClassResults implements HomeworkView {
  readonly title: string;
  readonly #host: ViewHost;
  readonly #key: AssignmentKey;
  readonly #marker: Marker;
  readonly #studentsLink: LinkBox;
  /** By their link, so that a link counts once however often it is pasted. A file without a link has its name here. */
  readonly #marked = new Map<string, MarkedRow>();
  #rows: readonly MarkedRow[] = [];
  #progress: { readonly done: number; readonly all: number } | null = null;
  #error = '';
  /** What is added during marking waits for its turn. */
  #queue: Promise<void> = Promise.resolve();
  #pausedAt = 0;

  /** Throws a refusal if one of the key's puzzles cannot be played. */
  constructor(host: ViewHost, key: AssignmentKey) {
    this.title = key.title;
    this.#host = host;
    this.#key = key;
    this.#marker = new Marker(host.engine, key);
    this.#studentsLink = new LinkBox(host.changed);
    const { signal } = host;
    document.addEventListener('paste', (event) => this.#take(event, event.clipboardData), { signal });
    document.addEventListener('drop', (event) => this.#take(event, event.dataTransfer), { signal });
    document.addEventListener('dragover', (event) => event.preventDefault(), { signal });
  }

  #take(event: Event, data: DataTransfer | null): void {
    // The site's search has a field too.
    if (!data || (event.target as Element).closest?.('.site-bar, dialog')) return;
    event.preventDefault();
    // A copied web page can show a link shortened, and has all of it only in its HTML. A spreadsheet copies a picture of its cells too.
    const text = `${data.getData('text/plain')} ${data.getData('text/html')}`;
    const files = event.type === 'paste' && findFragments(text).length > 0 ? [] : [...data.files];
    this.#add(files.length > 0 ? files : text);
  }

  #add(given: string | readonly File[]): void {
    this.#queue = this.#queue.then(async () => {
      this.#error = '';
      try {
        await this.#mark(typeof given === 'string' ? [{ name: '', text: given }] : await textsIn(given));
      } catch (thrown) {
        this.#error = messageOf(thrown);
      }
      this.#progress = null;
      this.#rows = classRows([...this.#marked.values()]);
      this.#host.changed();
    });
  }

  async #mark(texts: readonly ExportedText[]): Promise<void> {
    const sources = new Map<string, string>();
    for (const { name, text } of texts) {
      const fragments = findFragments(text);
      for (const fragment of fragments) if (!this.#marked.has(fragment)) sources.set(fragment, name);
      if (fragments.length > 0) continue;
      if (name) this.#marked.set(name, { name, answers: [], note: NO_LINK });
      else this.#error = t('There is no hand-in link in this text.');
    }
    for (const [done, [fragment, name]] of [...sources].entries()) {
      if (this.#host.signal.aborted) return;
      this.#progress = { done, all: sources.size };
      this.#host.changed();
      this.#marked.set(fragment, await this.#marker.mark(fragment, name || t('(no name)'), this.#pause));
    }
  }

  readonly #pause = async (): Promise<void> => {
    // A hidden tab gets only one timer a second.
    if (document.hidden || performance.now() - this.#pausedAt < SLICE_MS) return;
    await nextTask();
    this.#pausedAt = performance.now();
  };

  draw(): TemplateResult {
    const choose = ({ target }: Event) => {
      const input = target as HTMLInputElement;
      this.#add([...(input.files ?? [])]);
      input.value = '';
    };
    // A phone's keyboard can insert the clipboard without a paste event.
    const typed = (event: InputEvent) => {
      if (findFragments(event.data ?? '').length === 0) return;
      this.#add(typedText(event));
      (event.target as HTMLTextAreaElement).value = '';
    };
    const rows = this.#rows;
    return html`<p class="homework-lead">${t('This is the key: do not send its address to your students. It checks their solutions, but cannot tell who found them. Nothing leaves this browser.')}</p>
      <div class="homework-drop">
        <textarea class="field" rows="2" data-focus aria-label=${t('Hand-ins')} placeholder=${t('Paste any text with the students’ links, or drop the export of your learning platform')} @input=${typed}></textarea>
        <label class="button">${t('Choose files…')}<input type="file" multiple class="visually-hidden" @change=${choose}></label>
      </div>
      <p role="alert" class="is-bad">${tIfLabel(this.#error)}</p>
      <div class="homework-summary">${this.#summary()}</div>
      ${guard([rows], () => (rows.length > 0 ? resultsTable(this.#key, rows) : nothing))}
      <details><summary>${t('The students’ link')}</summary>
        ${this.#studentsLink.draw({ kind: 'assignment', content: forStudents(this.#key) }, t('The students’ link'), t('Copy the link'))}</details>`;
  }

  #summary(): TemplateResult {
    const progress = this.#progress;
    const rows = this.#rows;
    const count = rows.filter(({ answers }) => answers.length > 0).length;
    const notes = rows.filter(({ note }) => note !== null).length;
    const save = () =>
      download(
        `${fileStemOf(this.title)}.csv`,
        new Blob([resultsCsv(this.#key, rows)], { type: 'text/csv' }),
      );
    const isDone = progress === null && rows.length > 0;
    const sentence = `${t(count === 1 ? '1 hand-in is marked.' : '# hand-ins are marked.', count)} ${notes > 0 ? t(notes === 1 ? '1 row has a note.' : '# rows have a note.', notes) : ''}`;
    return html`<p role="status">${isDone ? sentence : nothing}</p>
      ${progress ? html`<label><progress max=${progress.all} value=${progress.done}></progress> ${t('Marking # of #…', progress.done + 1, progress.all)}</label>` : nothing}
      ${isDone ? html`<button type="button" class="button primary" @click=${save}>${t('Download CSV')}</button>` : nothing}`;
  }
}
