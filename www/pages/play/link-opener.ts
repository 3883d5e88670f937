// Opens a link to a run, and tells the reader if the page does not show what its author saw.

import { type Engine, parseScenario, type Session } from '../../engine/engine.ts';
import { PARTS } from '../../panels/on-demand.ts';
import { isSameRun } from '../../scenario/captions.ts';
import { DEFAULT_SCENARIO, scenarioText } from '../../scenario/catalog.ts';
import { LONGEST_TEXT } from '../../scenario/link-compression.ts';
import {
  FIRST_RELEASE,
  isRunOf,
  type LinkNotes,
  type OpenedLink,
  openLink,
  scenarioNamed,
  YOUR_RUN,
} from '../../scenario/links.ts';
import type { Action } from '../../state/actions.ts';
import { parseView, VIEW_NAMES } from '../../state/layout.ts';
import { linkedUs, panelActions, panelNotes } from '../../state/panel-notes.ts';
import { DEFAULT_SPEED, INITIAL_STATE, SPEEDS, type State } from '../../state/state.ts';
import { originalRun } from './original-run.ts';

/** Longer links are refused without reading them. */
const LONGEST_LINK = 4 * LONGEST_TEXT;
/** How long the page may simulate to reach the time in a link, and how long one slice of this is. */
const SEARCH_MS = 10_000;
const SLICE_MS = 40;

const DIFFERS = 'This run differs from the one that the author of the link saw.';
const otherRelease = (theirs: string, ours: string): string =>
  `This link was made with release ${theirs}. This page is release ${ours}, and runs the same scenario differently.`;
const CHANGED = 'This link was cut off or changed, so you may not see what its author saw.';
const TOO_LONG = 'This link is longer than a link can be. The page keeps the current run.';
const TOO_FAR =
  'It takes long to reach the moment of this link, so the page has stopped earlier. You can play on.';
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

export class LinkOpener {
  readonly #host: PermalinkHost;

  constructor(host: PermalinkHost) {
    this.#host = host;
  }

  /** Opens a link. Returns whether the page stays paused at the time in the link. */
  async open(link: string): Promise<boolean> {
    if (link === '') return false;
    const read = await this.#read(link);
    if (typeof read !== 'string') return read.stays;
    this.#refuse(read);
    return false;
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
    const { text, notes, isWhole } = opened;
    if (text.length > LONGEST_TEXT) return TOO_LONG;
    const choice = await this.#choice(text, notes.from);
    const before = session();
    const isReturn = this.#isPrevious(text);
    if (isReturn) this.#host.resumePrevious();
    else dispatch(choice);
    const now = session();
    if (!isWhole) dispatch({ type: 'commandRefused', message: CHANGED });
    if (now === null || now === before) return { stays: true }; // refused: the page shows the errors
    const stays = this.#arrange(now, notes);
    if (isWhole) void this.#compare(isReturn ? text : now.text(), link, notes);
    return { stays };
  }

  /** Whether this is the previous run: then the reader goes back to it. */
  #isPrevious(text: string): boolean {
    const { engine, previousText } = this.#host;
    try {
      const run = previousText();
      if (run === null) return false;
      const linked = parseScenario(text);
      const { title } = linked;
      // The link of a changed run has another title and fewer captions than the run itself.
      return title.startsWith(YOUR_RUN)
        ? isSameRun({ ...parseScenario(run), title }, linked)
        : engine.linkOf(run) === engine.linkOf(text);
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

  /** Applies the rest of the link: view, panel, speed and time. Returns whether the page stays paused at that time. */
  #arrange(session: Session, { view, at, speed, play, panel, ask }: LinkNotes): boolean {
    const { dispatch } = this.#host;
    const shown = parseView(view ?? null);
    const { soloView, chrome } = this.#host.state();
    const keepsStage = chrome === 'play' || chrome === 'explore'; // stays on the stage, whatever the link's author saw
    if (!keepsStage && (shown !== null || soloView !== null)) dispatch({ type: 'viewChosen', view: shown });
    for (const action of panelActions(this.#host.state(), { panel, ask })) dispatch(action);
    const fast = SPEEDS.findIndex((one) => String(one) === speed);
    if (fast >= 0) dispatch({ type: 'speedChanged', speed: fast });
    const atUs = Math.round(Number(/^([\d.]{1,15})ms$/.exec(at ?? '')?.[1]) * 1000);
    if (atUs > 0) this.#goTo(session, atUs);
    return (atUs > 0 || panel === 'reads') && play === undefined;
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
    if (reached >= atUs || reached <= before) return;
    if (performance.now() < until) setTimeout(on);
    else this.#host.dispatch({ type: 'commandRefused', message: TOO_FAR });
  }

  /** Compares the run's fingerprint with the link's. If they differ, says so and offers the build in which they do not. */
  async #compare(text: string, link: string, { is = '', by = FIRST_RELEASE }: LinkNotes): Promise<void> {
    if (!/^[\da-f]{4,16}$/.test(is)) return;
    const { engine, session, state, dispatch } = this.#host;
    const shown = session()?.text();
    if ((await isRunOf(engine, text, is)) !== false || session()?.text() !== shown) return;
    const message = by === engine.version() ? DIFFERS : otherRelease(by.slice(0, 20), engine.version());
    dispatch({ type: 'commandRefused', message });
    if (state().home === '') return; // only the playground's own website keeps earlier builds
    const original = await originalRun(by, link, text, is);
    if (original && state().refusal === message)
      dispatch({ type: 'commandRefused', message, originalRun: original });
  }

  #refuse(message: string): void {
    const { session, dispatch } = this.#host;
    if (session() === null) dispatch({ type: 'presetChosen', name: DEFAULT_SCENARIO });
    dispatch({ type: 'commandRefused', message });
  }
}

/** Gives the scenario for a link to this moment. Writing it can wait, so that it does not delay the answer to a command. */
export function linkedText(session: Session, state: State): () => string {
  const [text, frame] = [session.text(), session.frame(1, 0, true)];
  return () => PARTS.yourRun.value?.sharedText({ scenario: parseScenario(text), text, frame }, state) ?? text;
}

/** The parts of the page's state that the link restores. */
export function notesOf(state: State, text: string): LinkNotes {
  const { soloView, playing, speed, hasOwnSpeed, preset, written } = state;
  const atUs = linkedUs(state);
  // The stage chooses its speed itself, unless the reader has chosen one.
  const isUsualSpeed = soloView === 'stage' ? !hasOwnSpeed : speed === DEFAULT_SPEED;
  return {
    ...(preset !== null && text === written.canonical && { from: preset }),
    ...(soloView !== null && { view: VIEW_NAMES[soloView].toLowerCase() }),
    ...panelNotes(state),
    ...(!isUsualSpeed && { speed: String(SPEEDS[speed] ?? SPEEDS[INITIAL_STATE.speed]) }),
    ...(!playing && atUs > 0 && { at: `${atUs / 1000}ms` }),
  };
}
