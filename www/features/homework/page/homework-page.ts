// The element <raft-homework>. Its address decides what it shows: a new assignment, a student's list of puzzles, or the results of a class.

import { html, nothing } from 'lit-html';
import { messageOf } from '../../../base/browser/errors.ts';
import { engine } from '../../../base/engine/engine.ts';
import sidePageSheet from '../../../base/style/side-page.css?inline';
import type { Vocabulary } from '../../../base/translations/phrase.ts';
import { t, tIfLabel } from '../../../base/translations/t.ts';
import { query } from '../../../stage/shell/address.ts';
import { markPage } from '../../../stage/shell/bar.ts';
import { PageHistory } from '../../../stage/shell/history.ts';
import { labelsOfVisitor } from '../../../stage/state/language.ts';
import { sheetOf, sheets } from '../../../stage/style/sheets.ts';
import { createPage, Page } from '../../share/side-page.ts';
import { findFragments } from '../find-links.ts';
import { loadLabels } from '../language.ts';
import { readFragment } from '../links.ts';
import homeworkSheet from './homework.css?inline';
import { NewAssignment } from './new-assignment.ts';
import type { HomeworkView, ViewHost } from './parts.ts';
import { Receipt } from './receipt.ts';
import { ClassResults } from './results.ts';
import { StudentList } from './student-list.ts';

export const create = (): HTMLElement => createPage('raft-homework', HomeworkPage);

class HomeworkPage extends Page {
  #view: HomeworkView | null = null;
  #opened = new AbortController();

  constructor() {
    super([...sheets, sheetOf(sidePageSheet), sheetOf(homeworkSheet)]);
  }

  protected begin(signal: AbortSignal): void {
    markPage('puzzles');
    const open = () => this.#open(signal);
    new PageHistory('homework').listen(open, signal);
    void open();
  }

  async #open(shown: AbortSignal): Promise<void> {
    this.#opened.abort();
    this.#opened = new AbortController();
    const signal = AbortSignal.any([shown, this.#opened.signal]);
    const view = await addressedView(this.requestRender, signal).catch(failure);
    if (signal.aborted) return;
    this.#view = view;
    document.title = `${view.title} · Raft Playground`;
    this.render();
    this.root.querySelector<HTMLElement>('[data-focus]')?.focus();
  }

  protected override labels(): Vocabulary['labels'] {
    return labelsOfVisitor();
  }

  protected view(): unknown {
    const view = this.#view;
    if (!view) return nothing;
    return html`<div class="side-page homework"><main>
      <p class="homework-origin"><a class="link" href="?puzzles">${t('Puzzles')}</a> › ${t('Homework')}</p>
      <h1 dir="auto">${view.title}</h1>${view.draw()}
    </main></div>`;
  }
}

async function addressedView(changed: () => void, signal: AbortSignal): Promise<HomeworkView> {
  const [loaded] = await Promise.all([engine(), loadLabels()]);
  const host: ViewHost = { engine: loaded, changed, signal };
  if (query().get('homework') === 'new') return new NewAssignment(host, query().get('topic'));
  const [fragment = ''] = findFragments(`?homework${location.hash}`);
  const { kind, content } = await readFragment(fragment);
  if (kind === 'assignment') return StudentList.open(host, { assignment: content, link: fragment });
  return kind === 'key' ? new ClassResults(host, content) : Receipt.open(host, content);
}

const failure = (thrown: unknown): HomeworkView => ({
  title: t('This homework cannot be opened'),
  draw: () => html`<p role="alert">${tIfLabel(messageOf(thrown))}</p>`,
});
