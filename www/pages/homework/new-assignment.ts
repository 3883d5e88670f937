// A lecturer ticks and pastes puzzles, and gets the students' link and the key.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { isRefusal } from '../../engine/engine.ts';
import { forStudents, type KeyPuzzle, LONGEST_NAME, MOST_PUZZLES } from '../../homework/links.ts';
import { pastedPuzzle } from '../../homework/own-puzzle.ts';
import { keyPuzzle } from '../../homework/puzzles.ts';
import { PUZZLE_GROUPS, readBuiltIn } from '../../puzzles/catalog.ts';
import { t, tIfLabel } from '../../translations/t.ts';
import { type HomeworkView, LinkBox, taskLine, typedText, type ViewHost } from './parts.ts';

const isSame = (a: KeyPuzzle, b: KeyPuzzle): boolean =>
  a.position === b.position && a.goal === b.goal && a.allow === b.allow;

export class NewAssignment implements HomeworkView {
  readonly title = t('New assignment');
  readonly #host: ViewHost;
  readonly #topics = PUZZLE_GROUPS.map(({ slug, title, items }) => ({
    slug,
    title,
    puzzles: items.map((one) => keyPuzzle(one.title, readBuiltIn(one))),
  }));
  #own: KeyPuzzle[] = [];
  /** In the order in which they were ticked. */
  #chosen: KeyPuzzle[];
  #name: string;
  #hasClues = false;
  #error = '';
  readonly #studentsLink: LinkBox;
  readonly #keyLink: LinkBox;

  /** The puzzles of the topic `slug` begin ticked. */
  constructor(host: ViewHost, slug: string | null) {
    const topic = this.#topics.find((one) => one.slug === slug);
    this.#host = host;
    this.#chosen = topic?.puzzles.slice(0, MOST_PUZZLES) ?? [];
    this.#name = topic ? t(topic.title) : '';
    this.#studentsLink = new LinkBox(host.changed);
    this.#keyLink = new LinkBox(host.changed);
  }

  draw(): TemplateResult {
    return html`<p class="homework-lead">${t('Tick up to # puzzles. You get one link for your students, and a key that marks what they hand in.', MOST_PUZZLES)}</p>
      <div class="homework-maker">
        <div>
          ${this.#topics.map(({ title, puzzles }) => html`<fieldset><legend>${t(title)}</legend>${puzzles.map((one) => this.#row(one))}</fieldset>`)}
          <fieldset><legend>${t('Your own puzzles')}</legend>${this.#own.map((one) => this.#row(one))}${this.#pasteForm()}</fieldset>
        </div>
        ${this.#links()}
      </div>`;
  }

  #row(puzzle: KeyPuzzle): TemplateResult {
    const place = this.#chosen.indexOf(puzzle);
    const isFull = place < 0 && this.#chosen.length === MOST_PUZZLES;
    const toggle = () => {
      this.#chosen = place < 0 ? [...this.#chosen, puzzle] : this.#chosen.filter((one) => one !== puzzle);
      this.#host.changed();
    };
    return html`<label class="homework-choice">
      <input type="checkbox" .checked=${live(place >= 0)} ?disabled=${isFull} @change=${toggle}>
      <span><b>${tIfLabel(puzzle.title)}</b> ${taskLine(puzzle)}</span>
      ${place < 0 ? nothing : html`<span class="homework-number">${place + 1}</span>`}
    </label>`;
  }

  #pasteForm(): TemplateResult {
    return html`<form class="homework-paste" @submit=${this.#add}>
      <textarea class="field" name="puzzle" rows="2" required aria-label=${t('The link or the text of a puzzle')} placeholder=${t('The link or the text of a puzzle')}></textarea>
      <button class="button">${t('Add|puzzle')}</button>
      <p role="alert" class="is-bad">${tIfLabel(this.#error)}</p>
    </form>`;
  }

  readonly #add = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const form = event.target as HTMLFormElement;
    const pasted = String(new FormData(form).get('puzzle'));
    // Several links are several puzzles.
    const links = pasted.includes('#|') ? null : pasted.match(/https?:\/\/\S+/g);
    try {
      for (const one of links && links.length > 1 ? links : [pasted])
        this.#choose(await pastedPuzzle(this.#host.engine, one));
      this.#error = '';
      form.reset();
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      this.#error = thrown.message;
    }
    this.#host.changed();
  };

  /** A puzzle that is pasted again replaces itself, so that an author can correct its texts. */
  #choose(puzzle: KeyPuzzle): void {
    const builtIn = this.#topics
      .flatMap(({ puzzles }) => puzzles)
      .find((one) => JSON.stringify(one) === JSON.stringify(puzzle));
    if (!builtIn) this.#own = [...this.#own.filter((one) => !isSame(one, puzzle)), puzzle];
    const others = this.#chosen.filter((one) => !isSame(one, puzzle));
    this.#chosen = [...others, builtIn ?? puzzle].slice(0, MOST_PUZZLES);
  }

  #links(): TemplateResult {
    const puzzles = this.#chosen.map((one) => (this.#hasClues ? one : { ...one, clue: null }));
    const key = puzzles.length > 0 ? { title: this.#name.trim() || t('Raft homework'), puzzles } : null;
    const rename = (event: Event) => {
      this.#name = typedText(event);
      this.#host.changed();
    };
    const toggleClues = () => {
      this.#hasClues = !this.#hasClues;
      this.#host.changed();
    };
    return html`<section class="homework-card" aria-label=${t('The two links')}>
      <label class="homework-field">${t('Title|assignment')}
        <input class="field" maxlength=${LONGEST_NAME} placeholder=${t('Raft homework')} .value=${this.#name} @input=${rename}></label>
      <label><input type="checkbox" @change=${toggleClues}> ${t('Include the hints')}</label>
      <h2>${t('For your students')} <span class="soft">${t(puzzles.length === 1 ? '1 puzzle' : '# puzzles', puzzles.length)}</span></h2>
      <p class="soft">${t('This link has no solutions, and does not say which puzzles are impossible. But the solutions of the built-in puzzles are public on this website.')}</p>
      ${this.#studentsLink.draw(key && { kind: 'assignment', content: forStudents(key) }, t('The students’ link'), t('Copy the link'), 'primary')}
      <h2>${t('For you')}</h2>
      <p class="soft">${t('Keep the key, and open it to mark the class. Nothing is stored for you.')}</p>
      ${this.#keyLink.draw(key && { kind: 'key', content: key }, t('The key'), t('Copy the key'), 'primary')}
    </section>`;
  }
}
