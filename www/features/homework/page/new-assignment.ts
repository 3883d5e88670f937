// A lecturer ticks and pastes puzzles, and gets the students' link and the key.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { isRefusal } from '../../../base/engine/engine.ts';
import { t, tIfLabel } from '../../../base/translations/t.ts';
import { printed } from '../../../stage/moves/typed/kinds.ts';
import { icons } from '../../../stage/panels/icons.ts';
import { PageHistory } from '../../../stage/shell/history.ts';
import { PUZZLE_GROUPS, readBuiltIn } from '../../puzzles/catalog.ts';
import { forStudents, idOf, type KeyPuzzle, LONGEST_NAME, MOST_PUZZLES } from '../links.ts';
import { pastedPuzzle } from '../own-puzzle.ts';
import { keyPuzzle } from '../puzzles.ts';
import { Kept } from './kept.ts';
import { type HomeworkView, LinkBox, taskLine, typedText, type ViewHost } from './parts.ts';
import { type AssignmentDraft, DRAFT_KEY, readDraft } from './records.ts';

type Choice = AssignmentDraft['chosen'][number];

const NOT_COPIED = { copiedLink: '', copiedKey: '' };

const isSame = (a: KeyPuzzle | undefined, b: KeyPuzzle): boolean =>
  a?.position === b.position && a.goal === b.goal && a.allow === b.allow;

export class NewAssignment implements HomeworkView {
  readonly title = t('New assignment');
  readonly #host: ViewHost;
  readonly #builtIn = new Map(
    PUZZLE_GROUPS.flatMap(({ items }) => items).map((one) => [
      one.name,
      keyPuzzle(one.title, readBuiltIn(one)),
    ]),
  );
  readonly #draft: Kept<AssignmentDraft>;
  #error = '';
  readonly #studentsLink: LinkBox;
  readonly #keyLink: LinkBox;

  /** With the topic `slug`, a new draft begins with its puzzles. Otherwise the stored draft continues. */
  constructor(host: ViewHost, slug: string | null) {
    this.#host = host;
    this.#draft = new Kept(DRAFT_KEY, readDraft, host.changed, host.signal);
    this.#studentsLink = new LinkBox(host.changed, () => this.#change(() => ({ copiedLink: this.#id() })));
    this.#keyLink = new LinkBox(host.changed, () => this.#change(() => ({ copiedKey: this.#id() })));
    const topic = PUZZLE_GROUPS.find((one) => one.slug === slug);
    if (!topic) return;
    const chosen = topic.items.slice(0, MOST_PUZZLES).map(({ name }) => name);
    this.#draft.change(() => ({ title: t(topic.title), chosen, ...NOT_COPIED }));
    // Otherwise a reload would tick the topic's puzzles again.
    const address = new URL(location.href);
    address.searchParams.delete('topic');
    new PageHistory('homework').replace(address.href);
  }

  #change(changes: (draft: AssignmentDraft) => Partial<AssignmentDraft>): void {
    this.#draft.change(changes);
    this.#host.changed();
  }

  #puzzleOf(choice: Choice): KeyPuzzle | undefined {
    return typeof choice === 'string' ? this.#builtIn.get(choice) : this.#draft.value.own[choice];
  }

  #chosenPuzzles(): KeyPuzzle[] {
    return this.#draft.value.chosen.flatMap((choice) => this.#puzzleOf(choice) ?? []);
  }

  #id(): string {
    return idOf({ title: '', puzzles: this.#chosenPuzzles() });
  }

  draw(): TemplateResult {
    return html`<p class="homework-lead">${t('Tick up to # puzzles. You get one link for your students, and a key that marks what they hand in.', MOST_PUZZLES)}</p>
      ${this.#draft.warning()}
      <div class="homework-maker">
        <div>
          ${PUZZLE_GROUPS.map(({ title, items }) => html`<fieldset><legend>${t(title)}</legend>${items.map(({ name }) => this.#row(name))}</fieldset>`)}
          <fieldset><legend>${t('Your own puzzles')}</legend>${this.#draft.value.own.map((one, place) => this.#ownRow(one, place))}${this.#pasteForm()}</fieldset>
        </div>
        ${this.#links()}
      </div>`;
  }

  #row(choice: Choice): TemplateResult | typeof nothing {
    const puzzle = this.#puzzleOf(choice);
    if (!puzzle) return nothing;
    const { chosen } = this.#draft.value;
    const place = chosen.indexOf(choice);
    const isFull = place < 0 && chosen.length === MOST_PUZZLES;
    const toggle = () =>
      this.#change(({ chosen }) => ({
        chosen: chosen.includes(choice) ? chosen.filter((one) => one !== choice) : [...chosen, choice],
      }));
    return html`<label class="homework-choice">
      <input type="checkbox" .checked=${live(place >= 0)} ?disabled=${isFull} @change=${toggle}>
      <span><b>${tIfLabel(puzzle.title)}</b> ${taskLine(puzzle)}</span>
      ${place < 0 ? nothing : html`<span class="homework-number">${place + 1}</span>`}
    </label>`;
  }

  #ownRow({ title }: KeyPuzzle, place: number): TemplateResult {
    const moved = (one: Choice): Choice => (typeof one === 'number' && one > place ? one - 1 : one);
    const remove = () =>
      this.#change(({ own, chosen }) => ({
        own: own.toSpliced(place, 1),
        chosen: chosen.filter((one) => one !== place).map(moved),
      }));
    const label = t('Remove “#”', printed(title));
    return html`<div class="homework-own">${this.#row(place)}
      <button type="button" class="tool small" aria-label=${label} title=${label} @click=${remove}>${icons.close}</button></div>`;
  }

  #pasteForm(): TemplateResult {
    const typed = (event: Event) => this.#change(() => ({ pasted: typedText(event) }));
    return html`<form class="homework-paste" @submit=${this.#add}>
      <textarea class="field" rows="2" required aria-label=${t('The link or the text of a puzzle')} placeholder=${t('The link or the text of a puzzle')} .value=${live(this.#draft.value.pasted)} @input=${typed}></textarea>
      <button class="button">${t('Add|puzzle')}</button>
      <p role="alert" class="is-bad">${tIfLabel(this.#error)}</p>
      <p><a class="link" href="?editor=puzzle" target="_blank">${t('Write a puzzle in the editor')}</a></p>
    </form>`;
  }

  readonly #add = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const { pasted } = this.#draft.value;
    // Several links are several puzzles.
    const links = pasted.includes('#|') ? null : pasted.match(/https?:\/\/\S+/g);
    try {
      for (const one of links && links.length > 1 ? links : [pasted])
        this.#choose(await pastedPuzzle(this.#host.engine, one));
      this.#error = '';
      this.#draft.change(() => ({ pasted: '' }));
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      this.#error = thrown.message;
    }
    this.#host.changed();
  };

  /** A puzzle that is pasted again replaces itself, so that an author can correct its texts. It keeps its place, and so the ID stays. */
  #choose(puzzle: KeyPuzzle): void {
    const [name] = [...this.#builtIn].find(([, one]) => JSON.stringify(one) === JSON.stringify(puzzle)) ?? [];
    this.#draft.change(({ own, chosen }) => {
      const earlier = own.findIndex((one) => isSame(one, puzzle));
      const ownPlace = earlier < 0 ? own.length : earlier;
      const place = chosen.findIndex((one) => isSame(this.#puzzleOf(one), puzzle));
      return {
        own: name ? own : own.toSpliced(ownPlace, 1, puzzle),
        chosen: chosen
          .toSpliced(place < 0 ? chosen.length : place, 1, name ?? ownPlace)
          .slice(0, MOST_PUZZLES),
      };
    });
  }

  #links(): TemplateResult {
    const { title, hasClues, copiedLink, copiedKey } = this.#draft.value;
    const puzzles = this.#chosenPuzzles().map((one) => (hasClues ? one : { ...one, clue: null }));
    const key = puzzles.length > 0 ? { title: title.trim() || t('Raft homework'), puzzles } : null;
    const rename = (event: Event) => this.#change(() => ({ title: typedText(event) }));
    const toggleClues = () => this.#change(() => ({ hasClues: !hasClues }));
    const startOver = () => this.#change(() => ({ title: '', chosen: [], ...NOT_COPIED }));
    const outdated = (copied: string) =>
      html`<p role="status" class="homework-outdated">${key && copied !== '' && copied !== this.#id() ? t('The puzzles have changed since you copied this. The link and the key must have the same puzzles, so copy it again.') : nothing}</p>`;
    return html`<section class="homework-card" aria-label=${t('The two links')}>
      <label class="homework-field">${t('Title|assignment')}
        <input class="field" maxlength=${LONGEST_NAME} placeholder=${t('Raft homework')} .value=${live(title)} @input=${rename}></label>
      <div class="homework-options">
        <label><input type="checkbox" .checked=${live(hasClues)} @change=${toggleClues}> ${t('Include the hints')}</label>
        <button type="button" class="link" @click=${startOver}>${t('Start over')}</button>
      </div>
      <h2>${t('For your students')} <span class="soft">${t(puzzles.length === 1 ? '1 puzzle' : '# puzzles', puzzles.length)}</span></h2>
      <p class="soft">${t('This link has no solutions, and does not say which puzzles are impossible. But the solutions of the built-in puzzles are public on this website.')}</p>
      <div>${this.#studentsLink.draw(key && { kind: 'assignment', content: forStudents(key) }, t('The students’ link'), t('Copy the link'), 'primary')}${outdated(copiedLink)}</div>
      <h2>${t('For you')}</h2>
      <p class="soft">${t('Keep the key, and open it to mark the class. This browser remembers only your latest assignment.')}</p>
      <div>${this.#keyLink.draw(key && { kind: 'key', content: key }, t('The key'), t('Copy the key'), 'primary')}${outdated(copiedKey)}</div>
    </section>`;
  }
}
