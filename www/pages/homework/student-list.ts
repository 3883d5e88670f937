// What a student sees of an assignment: its puzzles, how far they have got, and the link to hand in.

import { html, nothing, type TemplateResult } from 'lit-html';
import {
  type Assignment,
  type HomeworkLink,
  idOf,
  LONGEST_NAME,
  type SetPuzzle,
} from '../../homework/links.ts';
import { playable } from '../../homework/puzzles.ts';
import { listOf } from '../../moves/typed/kinds.ts';
import { icons } from '../../panels/icons.ts';
import { query } from '../../shell/address.ts';
import { puzzleAddress } from '../../shell/homework-address.ts';
import {
  answerAt,
  changeHomework,
  isAnswered,
  NOT_STORED,
  readHomework,
  type SavedAnswer,
} from '../../shell/homework-work.ts';
import type { StorageFailure } from '../../shell/storage.ts';
import { t, tIfLabel } from '../../translations/t.ts';
import { type HomeworkView, LinkBox, taskLine, typedText, type ViewHost } from './parts.ts';

interface ListedPuzzle {
  readonly puzzle: SetPuzzle;
  readonly answer: SavedAnswer;
  readonly address: string | undefined;
}

export class StudentList implements HomeworkView {
  readonly title: string;
  readonly #host: ViewHost;
  readonly #assignment: Assignment;
  readonly #id: string;
  readonly #nonce = Math.random().toString(36).slice(2, 8);
  readonly #link: LinkBox;
  readonly #unsaved: StorageFailure | null;
  #name: string;
  #puzzles: ListedPuzzle[] = [];

  /** `link` is the assignment's fragment. Throws a refusal if one of its puzzles cannot be played. */
  constructor(host: ViewHost, assignment: Assignment, link: string) {
    for (const puzzle of assignment.puzzles) playable(puzzle);
    this.title = assignment.title;
    this.#host = host;
    this.#assignment = assignment;
    this.#id = idOf(assignment);
    this.#link = new LinkBox(host.changed);
    this.#unsaved = changeHomework(this.#id, { link });
    this.#name = readHomework(this.#id).name;
    this.#read();
    // Another tab can answer a puzzle, and *Back* can return to this page without loading it.
    for (const type of ['storage', 'pageshow'])
      window.addEventListener(type, () => this.#read(), { signal: host.signal });
  }

  #read(): void {
    const work = readHomework(this.#id);
    this.#puzzles = this.#assignment.puzzles.map((puzzle, place) => ({
      puzzle,
      answer: answerAt(work, place),
      address: puzzleAddress(this.#host.engine, this.#assignment, place),
    }));
    this.#host.changed();
  }

  draw(): TemplateResult {
    const next = this.#puzzles.find(({ answer }) => !isAnswered(answer));
    const hasBegun = this.#puzzles.some(({ answer }) => isAnswered(answer) || answer.moves.length > 0);
    return html`<div class="homework-list">
      <div class="homework-lead">
        <p>${t('Reach each goal. If you think that it cannot be done, name the rule that prevents it. This browser keeps your work, so you can stop and return with the same link.')}</p>
        ${next ? html`<a class="button primary" href=${next.address}>${t(hasBegun ? 'Continue' : 'Start with the first one')}</a>` : nothing}
      </div>
      ${this.#unsaved ? html`<p role="alert" class="is-bad">${t(NOT_STORED[this.#unsaved])}</p>` : nothing}
      <ol>${this.#puzzles.map(row)}</ol>
      ${this.#handIn(next === undefined)}
    </div>`;
  }

  #handIn(isComplete: boolean): TemplateResult {
    const open = this.#puzzles.flatMap(({ answer }, place) => (isAnswered(answer) ? [] : String(place + 1)));
    const name = this.#name.trim();
    const answers = this.#puzzles.map(({ answer: { moves, rule } }) => ({ moves, rule }));
    const link: HomeworkLink = {
      kind: 'hand-in',
      content: { name, assignment: this.#id, nonce: this.#nonce, at: null, answers },
    };
    const rename = (event: Event) => {
      this.#name = typedText(event);
      changeHomework(this.#id, { name: this.#name });
      this.#host.changed();
    };
    return html`<section class="homework-card" aria-label=${t('Hand in')}>
      <h2>${t('Hand in')}</h2>
      <p>${isComplete ? t('You have answered every puzzle.') : t(open.length === 1 ? 'Puzzle # is still unsolved.' : 'Puzzles # are still unsolved.', listOf(open))}</p>
      <label class="homework-field">${t('Your name')}
        <input class="field" autocomplete="name" maxlength=${LONGEST_NAME} ?data-focus=${query().get('homework') === 'hand-in'} .value=${this.#name} @input=${rename}></label>
      ${this.#link.draw(name ? link : null, t('The link to hand in'), t('Copy my link'), isComplete ? 'primary' : '')}
      <p class="soft">${t('Send this link to your lecturer. If you change an answer, copy it again.')}</p>
    </section>`;
  }
}

function row({ puzzle, answer, address }: ListedPuzzle, place: number): TemplateResult {
  return html`<li>
    <span class="homework-number">${place + 1}</span>
    <span><a href=${address}><b>${tIfLabel(puzzle.title)}</b></a> ${taskLine(puzzle)}</span>
    ${status(answer)}
  </li>`;
}

function status({ isSolved, rule, moves }: SavedAnswer): TemplateResult | typeof nothing {
  if (isSolved) return html`<span class="homework-status is-good">${icons.good}${t('Solved')}</span>`;
  if (rule !== null) return html`<span class="homework-status">${t('Your answer: impossible')}</span>`;
  return moves.length > 0 ? html`<span class="homework-status soft">${t('Started|puzzle')}</span>` : nothing;
}
