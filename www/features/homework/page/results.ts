// The key's page: it takes pasted text and files, marks the hand-ins in them, and shows a row for each submission.

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { ref } from 'lit-html/directives/ref.js';
import { download, fileStemOf } from '../../../base/browser/download.ts';
import { messageOf } from '../../../base/browser/errors.ts';
import { requestPersistence } from '../../../base/browser/storage.ts';
import { Lazy } from '../../../base/engine/lazy.ts';
import { t, tIfLabel } from '../../../base/translations/t.ts';
import { nextTask } from '../../../stage/controller/run.ts';
import { Clipboard } from '../../../stage/panels/clipboard.ts';
import { type ClassRow, classRows, totalOf } from '../class-rows.ts';
import { resultsCsv, resultsWithTabs } from '../csv.ts';
import { findFragments } from '../find-links.ts';
import { type AssignmentKey, forStudents } from '../links.ts';
import { type MarkedLink, Marker } from '../marking.ts';
import { pastedSubmissions, type Submission, withoutSubmissions, withSubmissions } from '../submissions.ts';
import { Kept } from './kept.ts';
import { type HomeworkView, LinkBox, typedText, type ViewHost } from './parts.ts';
import { type ClassRecord, classKey, readClass } from './records.ts';
import { ruleDecisions } from './rule-decisions.ts';
import { resultsTable } from './table.ts';

/** How long marking runs before the page can draw and answer. */
const SLICE_MS = 40;

const FILE_READER = new Lazy(() => import('../exported-files.ts'));

const inFiles = async (files: readonly File[]): Promise<Submission[]> =>
  (await FILE_READER.load()).submissionsInFiles(files);

export class ClassResults implements HomeworkView {
  readonly title: string;
  readonly #host: ViewHost;
  readonly #key: AssignmentKey;
  readonly #marker: Marker;
  readonly #studentsLink: LinkBox;
  readonly #clipboard: Clipboard;
  readonly #record: Kept<ClassRecord>;
  /** By their fragment, so that each link is played once. */
  readonly #marked = new Map<string, MarkedLink>();
  #rows: readonly ClassRow[] = [];
  /** What *Undo* brings back. */
  #removed: { readonly rows: number; readonly submissions: readonly Submission[] } | null = null;
  #progress: { readonly done: number; readonly all: number } | null = null;
  #error = '';
  /** A change during marking waits for its turn. */
  #queue: Promise<void> = Promise.resolve();
  #pausedAt = 0;

  /** Throws a refusal if one of the key's puzzles cannot be played. */
  constructor(host: ViewHost, key: AssignmentKey) {
    this.title = key.title;
    this.#host = host;
    this.#key = key;
    this.#marker = new Marker(host.engine, key);
    this.#studentsLink = new LinkBox(host.changed);
    this.#clipboard = new Clipboard(host.changed);
    const { signal } = host;
    this.#record = new Kept(classKey(key), readClass, () => this.#update(), signal);
    document.addEventListener('paste', (event) => this.#take(event, event.clipboardData), { signal });
    document.addEventListener('drop', (event) => this.#take(event, event.dataTransfer), { signal });
    document.addEventListener('dragover', (event) => event.preventDefault(), { signal });
    this.#update();
  }

  #take(event: Event, data: DataTransfer | null): void {
    // The site's search has a field too.
    if (!data || (event.target as Element).closest?.('.site-bar, dialog')) return;
    event.preventDefault();
    const [plain, page, files] = [data.getData('text/plain'), data.getData('text/html'), [...data.files]];
    const isPaste = event.type === 'paste';
    this.#add(async () => {
      // A spreadsheet copies a picture of its cells too.
      const inText = isPaste || files.length === 0 ? await pastedSubmissions(plain, page) : [];
      return inText.length > 0 || files.length === 0 ? inText : inFiles(files);
    });
  }

  #add(read: () => Promise<readonly Submission[]>): void {
    this.#update(async () => {
      const added = await read();
      this.#error = added.length > 0 ? '' : t('There is no hand-in link in this text.');
      if (added.length === 0) return;
      this.#removed = null;
      this.#record.change(({ submissions }) => ({ submissions: withSubmissions(submissions, added) }));
      requestPersistence();
    });
  }

  readonly #remove = (rows: readonly ClassRow[]): void =>
    this.#update(() => {
      const gone = rows.flatMap(({ submissions }) => submissions);
      this.#removed = { rows: rows.length, submissions: gone };
      this.#record.change(({ submissions }) => ({ submissions: withoutSubmissions(submissions, gone) }));
    });

  #undo(gone: readonly Submission[]): void {
    this.#update(() => {
      this.#removed = null;
      this.#record.change(({ submissions }) => ({
        submissions: [...withoutSubmissions(submissions, gone), ...gone],
      }));
    });
  }

  readonly #decide = (id: string, isAccepted: boolean | undefined): void =>
    this.#update(() =>
      this.#record.change(({ decisions: { [id]: _, ...others } }) => ({
        decisions: isAccepted === undefined ? others : { ...others, [id]: isAccepted },
      })),
    );

  /** Makes a change, marks the links that are new, and draws the table. */
  #update(change?: () => void | Promise<void>): void {
    this.#queue = this.#queue.then(async () => {
      try {
        await change?.();
        const { submissions, decisions } = this.#record.value;
        await this.#mark(submissions);
        this.#rows = classRows(this.#key, submissions, this.#marked, decisions);
      } catch (thrown) {
        this.#error = messageOf(thrown);
      }
      this.#progress = null;
      this.#host.changed();
    });
  }

  async #mark(submissions: readonly Submission[]): Promise<void> {
    const fragments = new Set(submissions.flatMap(({ fragment }) => fragment ?? []));
    const unmarked = [...fragments].filter((fragment) => !this.#marked.has(fragment));
    for (const [done, fragment] of unmarked.entries()) {
      if (this.#host.signal.aborted) return;
      this.#progress = { done, all: unmarked.length };
      this.#host.changed();
      this.#marked.set(fragment, await this.#marker.mark(fragment, this.#pause));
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
      const files = [...(input.files ?? [])];
      if (files.length > 0) this.#add(() => inFiles(files));
      input.value = '';
    };
    // A phone's keyboard can insert the clipboard without a paste event.
    const typed = (event: InputEvent) => {
      if (findFragments(event.data ?? '').length === 0) return;
      const text = typedText(event);
      this.#add(() => pastedSubmissions(text));
      (event.target as HTMLTextAreaElement).value = '';
    };
    const [key, rows] = [this.#key, this.#rows];
    const decisions = () =>
      ruleDecisions(this.#host.engine, key, rows, this.#record.value.decisions, this.#decide);
    return html`<p class="homework-lead">${t('This is the key: do not send its address to your students. It checks their solutions, but cannot tell who found them. Nothing leaves this browser.')}</p>
      <div class="homework-drop">
        <textarea class="field" rows="2" data-focus aria-label=${t('Hand-ins')} placeholder=${t('Paste any text with the students’ links, or drop the export of your learning platform')} @input=${typed}></textarea>
        <label class="button">${t('Choose files…')}<input type="file" multiple class="visually-hidden" @change=${choose}></label>
      </div>
      <p role="alert" class="is-bad">${tIfLabel(this.#error)}</p>
      ${this.#record.warning()}
      ${guard([rows], decisions)}
      <div class="homework-summary">${this.#summary()}</div>
      ${guard([rows], () => (rows.length > 0 ? resultsTable(key, rows, this.#remove) : nothing))}
      <p role="status" class="homework-removed">${this.#removal()}</p>
      <details><summary>${t('The students’ link')}</summary>
        ${this.#studentsLink.draw({ kind: 'assignment', content: forStudents(key) }, t('The students’ link'), t('Copy the link'))}</details>`;
  }

  #removal(): TemplateResult | typeof nothing {
    if (!this.#removed) return nothing;
    const { rows, submissions } = this.#removed;
    return html`${t(rows === 1 ? '1 row was removed.' : '# rows were removed.', rows)}
      <button type="button" class="link" ${ref(takeLostFocus)} @click=${() => this.#undo(submissions)}>${t('Undo')}</button>`;
  }

  #summary(): TemplateResult {
    const progress = this.#progress;
    const isDone = progress === null && this.#rows.length > 0;
    return html`<p role="status">${isDone ? summaryOf(this.#rows) : nothing}</p>
      ${progress ? html`<label><progress max=${progress.all} value=${progress.done}></progress> ${t('Marking # of #…', progress.done + 1, progress.all)}</label>` : nothing}
      ${isDone ? this.#buttons() : nothing}`;
  }

  #buttons(): TemplateResult {
    const [key, rows] = [this.#key, this.#rows];
    const save = () =>
      download(`${fileStemOf(this.title)}.csv`, new Blob([resultsCsv(key, rows)], { type: 'text/csv' }));
    const { copied } = this.#clipboard;
    return html`<div class="buttons">
        <button type="button" class="button" @click=${() => this.#remove(rows)}>${t('Clear the table')}</button>
        <button type="button" class="button" aria-live="polite" @click=${() => this.#clipboard.copy(resultsWithTabs(key, rows))}>${t(copied === 'yes' ? 'Copied' : 'Copy the table')}</button>
        <button type="button" class="button primary" @click=${save}>${t('Download CSV')}</button>
      </div>
      ${copied === 'no' ? html`<p role="alert" class="is-bad">${t('The browser does not allow the page to copy. Download the CSV instead.')}</p>` : nothing}`;
  }
}

/** The button that removes the last row disappears with it. */
function takeLostFocus(undo: Element | undefined): void {
  queueMicrotask(() => {
    if (document.activeElement === document.body) (undo as HTMLElement | undefined)?.focus();
  });
}

function summaryOf(rows: readonly ClassRow[]): string {
  const marked = rows.filter(({ handIn }) => handIn !== null).length;
  const unmarked = rows.length - marked;
  const notes = rows.filter(({ notes }) => notes.length > 0).length;
  let undecided = 0;
  for (const { least, most } of rows.map(totalOf)) undecided += most - least;
  const sentences = [t(marked === 1 ? '1 hand-in is marked.' : '# hand-ins are marked.', marked)];
  if (undecided > 0)
    sentences.push(t(undecided === 1 ? '1 answer is undecided.' : '# answers are undecided.', undecided));
  if (unmarked > 0)
    sentences.push(
      t(unmarked === 1 ? '1 submission cannot be marked.' : '# submissions cannot be marked.', unmarked),
    );
  if (notes > unmarked) sentences.push(t(notes === 1 ? '1 row has a note.' : '# rows have a note.', notes));
  return sentences.join(' ');
}
