// Keeps a link to the current run in the page's address, and opens links in the address.

import type { Engine, Session } from '../../engine/engine.ts';
import { DEFAULT_SCENARIO, scenarioText } from '../../scenario/catalog.ts';
import { LONGEST_TEXT } from '../../scenario/link-compression.ts';
import {
  FIRST_RELEASE,
  LinkMaker,
  type LinkNotes,
  type OpenedLink,
  openLink,
  scenarioNamed,
} from '../../scenario/links.ts';
import type { Action } from '../../state/actions.ts';
import { parseView, VIEW_NAMES } from '../../state/layout.ts';
import { DEFAULT_SPEED, INITIAL_STATE, SPEEDS, type State } from '../../state/state.ts';
import { originalRun } from './original-run.ts';

/** The shortest time between two updates of the address. */
const PAUSE_MS = 1000;
/** Longer links are refused without reading them. */
const LONGEST_LINK = 4 * LONGEST_TEXT;
/** How long the page may simulate to reach the time in a link, and how long one slice of this is. */
const SEARCH_MS = 2000;
const SLICE_MS = 40;

const differs = (release: string): string =>
  `This link was made with release ${release}, which ran the same scenario a little differently. You may not see exactly what its author saw.`;
const CHANGED = 'This link was cut off or changed, so you may not see what its author saw.';
const TOO_LONG = 'This link is longer than a link can be. The page keeps the current run.';
const NO_LINK = 'This address links to no scenario: after the #, a link begins with “raft+1”.';

/** The functions of the page that the permalink uses. */
export interface PermalinkHost {
  engine: Pick<Engine, 'readLink' | 'linkOf' | 'open' | 'version'>;
  session(): Session | null;
  state(): State;
  dispatch(action: Action): void;
  /** Tells the page that the playhead was moved. */
  moved(session: Session): void;
  /** The text of the previous run, if the page keeps it. */
  previousText(): string | null;
  /** Returns to the previous run, with its branches and their names. */
  resumePrevious(): void;
}

export class Permalink {
  readonly #host: PermalinkHost;
  readonly #links: LinkMaker;
  #follows = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Whether another scenario was opened since the last update. Then the browser's *Back* returns to the previous one. */
  #isNewScenario = false;
  #isOpening = false;
  /** The link in the address, as it was last written or opened. */
  #address = '';

  constructor(host: PermalinkHost) {
    this.#host = host;
    this.#links = new LinkMaker(host.engine);
  }

  /** Starts to update the address when the run changes, and to open a link when the address changes. */
  follow(): void {
    if (this.#follows) return;
    this.#follows = true;
    window.addEventListener('hashchange', this.#wentElsewhere);
    if (this.#address === '') void this.#write(false); // so that *Back* can return to this run
  }

  /** Opens a link. Returns whether the page stays paused at the time in the link. */
  async open(link: string): Promise<boolean> {
    if (link === '' || link === this.#address) return false;
    this.#address = link;
    this.#wait();
    const text = await this.#read(link);
    if (typeof text === 'string') {
      this.#refuse(text);
      return false;
    }
    return text.stays;
  }

  /** Called after every action: updates the address after a pause. */
  did(action: Action, { playing }: State): void {
    if (!this.#follows) return;
    const { type } = action;
    if (type === 'scenarioOpened' && action.written !== null && !action.typed)
      this.#isNewScenario = this.#address !== '' && !this.#isOpening;
    if (playing && (type === 'playheadMoved' || type === 'ticked')) return;
    this.#timer ??= setTimeout(() => void this.#write(!this.#host.state().playing), PAUSE_MS);
  }

  #wait(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** Reads and opens a link. Returns a sentence if it cannot be read. */
  async #read(link: string): Promise<string | { stays: boolean }> {
    const { engine, dispatch, session } = this.#host;
    if (link.length > LONGEST_LINK) return TOO_LONG;
    let opened: OpenedLink | null;
    try {
      opened = await openLink(engine, `#${link}`);
    } catch (thrown) {
      return (thrown as Error).message;
    }
    if (opened === null) return NO_LINK;
    const { text, notes } = opened;
    if (text.length > LONGEST_TEXT) return TOO_LONG;
    const choice = await this.#choice(text, notes.from);
    const before = session();
    this.#isOpening = true;
    if (this.#isPrevious(text)) this.#host.resumePrevious();
    else dispatch(choice);
    this.#isOpening = false;
    const now = session();
    if (now === null || now === before) return { stays: true }; // refused: the page shows the errors
    return { stays: this.#arrange(now, notes) };
  }

  /** Whether this is the previous run: then the reader goes back to it. */
  #isPrevious(text: string): boolean {
    const { engine, previousText } = this.#host;
    try {
      const run = previousText();
      return run !== null && engine.linkOf(run) === engine.linkOf(text);
    } catch {
      return false;
    }
  }

  /** The action that opens the linked scenario: by its name if it is a built-in one, otherwise by its text. */
  async #choice(text: string, from: string | undefined): Promise<Action> {
    const { engine, session, dispatch } = this.#host;
    const typed: Action = { type: 'scenarioApplied', text };
    try {
      const link = engine.linkOf(text);
      if (from === undefined) return typed;
      const name = scenarioNamed(from);
      const own = await scenarioText(name);
      return own === null || engine.linkOf(own) !== link ? typed : { type: 'presetChosen', name };
    } catch {
      if (session() === null) dispatch({ type: 'presetChosen', name: DEFAULT_SCENARIO }); // the errors of the text are shown next to a running scenario
      return typed;
    }
  }

  /** Applies the rest of the link: view, speed, time and fingerprint. Returns whether the page stays paused at that time. */
  #arrange(session: Session, { view, at, speed, play, by, is }: LinkNotes): boolean {
    const { dispatch } = this.#host;
    const shown = parseView(view ?? null);
    const { soloView, chrome } = this.#host.state();
    const isArticle = chrome === 'play'; // stays on the stage, whatever the link's author saw
    if (!isArticle && (shown !== null || soloView !== null)) dispatch({ type: 'viewChosen', view: shown });
    const fast = SPEEDS.findIndex((one) => String(one) === speed);
    if (fast >= 0) dispatch({ type: 'speedChanged', speed: fast });
    const atUs = Math.round(Number(/^([\d.]{1,15})ms$/.exec(at ?? '')?.[1]) * 1000);
    if (atUs > 0) this.#goTo(session, atUs);
    if (is !== undefined) void this.#compare(session.text(), is, by ?? FIRST_RELEASE);
    return atUs > 0 && play === undefined;
  }

  /** Plays up to the time in the link, in slices, so that the page stays responsive. */
  #goTo(session: Session, atUs: number, until = performance.now() + SEARCH_MS): void {
    if (this.#host.session() !== session) return;
    const before = session.atUs();
    const reached = session.playTo(atUs, SLICE_MS);
    this.#host.moved(session);
    const { moves } = this.#host.state();
    const on = () => {
      if (this.#host.state().moves === moves) this.#goTo(session, atUs, until);
    };
    if (reached < atUs && reached > before && performance.now() < until) setTimeout(on);
  }

  /** Compares the run's fingerprint with the link's. If they differ, says so and offers the run of the release that made the link. */
  async #compare(text: string, is: string, release: string): Promise<void> {
    if (!/^[\da-f]{4,16}$/.test(is)) return;
    const link = this.#address;
    const found = await this.#links.fingerprint(text);
    if (found === null || found.startsWith(is)) return;
    const isOurs = release === this.#host.engine.version();
    const original = this.#follows && !isOurs ? await originalRun(release, link) : undefined;
    const message = isOurs ? CHANGED : differs(release);
    if (this.#host.session()?.text() === text)
      this.#host.dispatch({ type: 'commandRefused', message, originalRun: original });
  }

  #refuse(message: string): void {
    const { session, dispatch } = this.#host;
    if (session() === null) dispatch({ type: 'presetChosen', name: DEFAULT_SCENARIO });
    dispatch({ type: 'commandRefused', message });
  }

  readonly #wentElsewhere = (): void => {
    void this.open(location.hash.slice(1));
  };

  async #write(proves: boolean): Promise<void> {
    this.#wait();
    const session = this.#host.session();
    const state = this.#host.state();
    if (session === null || state.errors.length > 0) return;
    const text = session.text();
    const another = this.#isNewScenario;
    this.#isNewScenario = false;
    const link = state.lesson === null ? await this.#links.make(text, notesOf(state, text), proves) : '';
    const query = new URLSearchParams(location.search);
    // An address that names a lesson follows the reader to the next one.
    const lesson = query.has('lesson') ? state.lesson : null;
    const isCurrent = link === this.#address && lesson === query.get('lesson');
    if (link === null || isCurrent || this.#host.session() !== session) return;
    this.#address = link;
    for (const name of ['scenario', 'lesson', 'edit']) query.delete(name); // the link names the current run
    if (lesson !== null) query.set('lesson', lesson);
    const address = `${location.pathname}${query.size > 0 ? `?${query}` : ''}${link && `#${link}`}`;
    history[another ? 'pushState' : 'replaceState'](history.state, '', address);
  }
}

/** The parts of the page's state that the link restores. */
export function notesOf(state: State, text: string): LinkNotes {
  const { soloView, playing, atUs, speed, hasOwnSpeed, preset, written } = state;
  // The stage chooses its speed itself, unless the reader has chosen one.
  const isUsualSpeed = soloView === 'stage' ? !hasOwnSpeed : speed === DEFAULT_SPEED;
  return {
    ...(preset !== null && text === written.canonical && { from: preset }),
    ...(soloView !== null && { view: VIEW_NAMES[soloView].toLowerCase() }),
    ...(!isUsualSpeed && { speed: String(SPEEDS[speed] ?? SPEEDS[INITIAL_STATE.speed]) }),
    ...(!playing && atUs > 0 && { at: `${atUs / 1000}ms` }),
  };
}
