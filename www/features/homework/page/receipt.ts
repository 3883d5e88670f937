// What a hand-in's own link shows. Students open it to check it or to restore their work. Some learning platforms open it for the
// lecturer, so it stores nothing by itself.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { StorageFailure } from '../../../base/browser/storage.ts';
import { t } from '../../../base/translations/t.ts';
import { printed } from '../../../stage/moves/typed/kinds.ts';
import { type HandIn, idOf } from '../links.ts';
import {
  assignmentOf,
  isSomebodyElses,
  openWork,
  restoreHandIn,
  type StoredAssignment,
} from '../student/student.ts';
import { hasWork, NOT_STORED, readHomework } from '../student/work.ts';
import type { HomeworkView, ViewHost } from './parts.ts';

export class Receipt implements HomeworkView {
  readonly title: string;
  readonly #host: ViewHost;
  readonly #handIn: HandIn;
  readonly #stored: StoredAssignment | null;
  readonly #id: string;
  #isRestored = false;
  #unsaved: StorageFailure | null = null;

  static async open(host: ViewHost, handIn: HandIn): Promise<Receipt> {
    const stored = await assignmentOf(handIn);
    if (stored) await openWork(stored);
    return new Receipt(host, handIn, stored);
  }

  private constructor(host: ViewHost, handIn: HandIn, stored: StoredAssignment | null) {
    this.title = t('Homework of #', printed(handIn.name));
    this.#host = host;
    this.#handIn = handIn;
    this.#stored = stored;
    this.#id = stored ? idOf(stored.assignment) : handIn.assignment;
  }

  draw(): TemplateResult {
    return html`<div class="homework-list">
      <p class="homework-lead">${t('This link is complete. To mark it, open the key of its assignment and paste the link there.')}</p>
      <section class="homework-card">
        <h2>${t('Is this your homework?')}</h2>
        <p role="status">${this.#sentence()}</p>
        ${this.#unsaved ? html`<p role="alert" class="is-bad">${t(NOT_STORED[this.#unsaved])}</p>` : nothing}
        ${this.#button()}
      </section>
    </div>`;
  }

  #sentence(): string {
    if (this.#isRestored && this.#stored) return t('Your answers are restored.');
    if (this.#isRestored) return t('Your answers are restored. To continue, open your lecturer’s link.');
    const work = readHomework(this.#id);
    if (isSomebodyElses(work, this.#handIn))
      return t(
        'You can restore its answers in this browser. That removes the work of #.',
        printed(work.name),
      );
    if (hasWork(work))
      return t('You can restore its answers. They replace this browser’s answers to the same puzzles.');
    return t('You can restore its answers in this browser, and continue from there.');
  }

  #button(): TemplateResult | typeof nothing {
    if (!this.#isRestored)
      return html`<div class="homework-buttons"><button type="button" class="button" @click=${this.#restore}>${t('Restore my answers')}</button></div>`;
    if (!this.#stored) return nothing;
    return html`<div class="homework-buttons"><a class="button primary" href="?homework#${this.#stored.link}">${t('Continue')}</a></div>`;
  }

  readonly #restore = ({ currentTarget }: Event): void => {
    const card = (currentTarget as Element).closest('section');
    this.#unsaved = restoreHandIn(this.#id, this.#handIn);
    this.#isRestored = true;
    this.#host.changed();
    requestAnimationFrame(() => card?.querySelector('a')?.focus());
  };
}
