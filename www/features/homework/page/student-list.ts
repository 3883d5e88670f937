// What a student sees of an assignment: its puzzles, how far they have got, and the link to hand in.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import type { StorageFailure } from '../../../base/browser/storage.ts';
import { t, tIfLabel, tParts } from '../../../base/translations/t.ts';
import { listOf, printed } from '../../../stage/moves/typed/kinds.ts';
import { icons } from '../../../stage/panels/icons.ts';
import { query } from '../../../stage/shell/address.ts';
import { type Assignment, idOf, LONGEST_NAME, type SetPuzzle } from '../links.ts';
import { playable } from '../puzzles.ts';
import { homeworkUrl, puzzleAddress } from '../student/address.ts';
import { handInOf, openWork, type StoredAssignment, startAfresh } from '../student/student.ts';
import {
  answerAt,
  changeHandIn,
  type Homework,
  hasWork,
  isAnswered,
  isStarted,
  NOT_STORED,
  readHomework,
  type SavedAnswer,
  watchHomework,
} from '../student/work.ts';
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
  readonly #url: string;
  readonly #id: string;
  readonly #link: LinkBox;
  #unsaved: StorageFailure | null;
  #work: Homework;
  #puzzles: ListedPuzzle[] = [];
  #asksToRemove = false;

  /** Throws a refusal if one of the assignment's puzzles cannot be played. */
  static async open(host: ViewHost, stored: StoredAssignment): Promise<StudentList> {
    for (const puzzle of stored.assignment.puzzles) playable(puzzle);
    return new StudentList(host, stored, await openWork(stored));
  }

  private constructor(
    host: ViewHost,
    { assignment, link }: StoredAssignment,
    unsaved: StorageFailure | null,
  ) {
    this.title = assignment.title;
    this.#host = host;
    this.#assignment = assignment;
    this.#url = homeworkUrl(link);
    this.#id = idOf(assignment);
    this.#link = new LinkBox(host.changed);
    this.#unsaved = unsaved;
    this.#work = readHomework(this.#id);
    this.#read();
    watchHomework(() => this.#read(), host.signal);
  }

  #read(): void {
    this.#work = readHomework(this.#id);
    this.#puzzles = this.#assignment.puzzles.map((puzzle, place) => ({
      puzzle,
      answer: answerAt(this.#work, place),
      address: puzzleAddress(this.#host.engine, this.#assignment, place),
    }));
    this.#host.changed();
  }

  draw(): TemplateResult {
    const next = this.#puzzles.find(({ answer }) => !isAnswered(answer));
    const hasBegun = this.#work.answers.some(isStarted);
    return html`<div class="homework-list">
      <div class="homework-lead">
        <p>${t('Reach each goal. If you think that it cannot be done, name the rule that prevents it.')}</p>
        ${next ? html`<a class="button primary" href=${next.address}>${t(hasBegun ? 'Continue' : 'Start with the first one')}</a>` : nothing}
      </div>
      <div class="homework-storage">${this.#storage()}${this.#afresh()}</div>
      <ol>${this.#puzzles.map(row)}</ol>
      ${this.#handIn(next === undefined)}
    </div>`;
  }

  /** Says how long the work lasts. Browsers give a frame on another website separate storage, which some keep only for the session. */
  #storage(): TemplateResult {
    const failure = this.#unsaved && html`<p role="alert" class="is-bad">${t(NOT_STORED[this.#unsaved])}</p>`;
    if (window.top === window.self)
      return (
        failure ??
        html`<p class="soft">${t('This browser stores your work, so you can return with the same link.')}</p>`
      );
    const newTab = html`<a class="link" href=${this.#url} target="_blank">${t('Open it in a new tab')}</a>`;
    return html`${failure}<p class="homework-warning">${tParts('This homework is inside another website, where the browser may not keep your work. #.', newTab)}
      ${this.#work.answers.some(isStarted) ? t('To take your answers along, copy your link below and open it there.') : nothing}</p>`;
  }

  #afresh(): TemplateResult | typeof nothing {
    if (!hasWork(this.#work)) return nothing;
    const name = this.#work.name.trim();
    const toggle = () => {
      this.#asksToRemove = !this.#asksToRemove;
      this.#host.changed();
    };
    const remove = ({ currentTarget }: Event) => {
      const list = (currentTarget as Element).closest('.homework-list');
      this.#unsaved = startAfresh(this.#assignment);
      this.#asksToRemove = false;
      this.#read();
      requestAnimationFrame(() => list?.querySelector('a')?.focus());
    };
    const question = html`<div class="homework-card">
      <p>${t('This removes the name and all answers from this browser. Only a link from “Hand in” can restore them.')}</p>
      <div class="homework-buttons"><button type="button" class="button" @click=${remove}>${t('Remove the answers')}</button></div>
    </div>`;
    return html`<p class="soft">${name ? t('Not #?', printed(name)) : t('Not your answers?')}
        <button type="button" class="link" aria-expanded=${this.#asksToRemove} @click=${toggle}>${t('Start afresh')}</button></p>
      ${this.#asksToRemove ? question : nothing}`;
  }

  #handIn(isComplete: boolean): TemplateResult {
    const open = this.#puzzles.flatMap(({ answer }, place) => (isAnswered(answer) ? [] : String(place + 1)));
    const content = handInOf(this.#assignment, this.#work);
    const rename = (event: Event) => {
      this.#unsaved = changeHandIn(this.#id, { name: typedText(event) });
      this.#work = readHomework(this.#id);
      this.#host.changed();
    };
    return html`<section class="homework-card" aria-label=${t('Hand in')}>
      <h2>${t('Hand in')}</h2>
      <p>${isComplete ? t('You have answered every puzzle.') : t(open.length === 1 ? 'Puzzle # is still unsolved.' : 'Puzzles # are still unsolved.', listOf(open))}</p>
      <label class="homework-field">${t('Your name')}
        <input class="field" autocomplete="name" maxlength=${LONGEST_NAME} ?data-focus=${query().get('homework') === 'hand-in'} .value=${live(this.#work.name)} @input=${rename}></label>
      ${this.#link.draw(content.name ? { kind: 'hand-in', content } : null, t('The link to hand in'), t('Copy my link'), isComplete ? 'primary' : '')}
      <p class="soft">${t('Send this link to your lecturer. If you change an answer, copy it again.')}
        ${t('Keep a copy: a browser can delete your work, as Safari does after a week without a visit, and this link restores it.')}</p>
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
