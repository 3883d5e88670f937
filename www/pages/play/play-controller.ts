// Keeps the open panel of the stage up to date with the run, and carries out what the reader chooses in Compare reads.

import { isRefusal, type Session } from '../../engine/engine.ts';
import { identityOf } from '../../engine/scenario.ts';
import { whyNoWays } from '../../explain/five-reads.ts';
import type { Way } from '../../explain/ways-to-read.ts';
import type { Frame, Setting } from '../../generated/engine.ts';
import { SCENARIO_NOT_LOADED, scenarioText } from '../../scenario/catalog.ts';
import { READ_CASES } from '../../scenario/read-question.ts';
import type { Action } from '../../state/actions.ts';
import type { FiveReads, PanelResults, StagePanels } from '../../state/stage-panels.ts';
import type { State } from '../../state/state.ts';
import { differenceAt } from './differing-reads.ts';
import { askFiveWays } from './five-ways.ts';
import { electionsText, trialText } from './timeouts-report.ts';

/** While time runs, a panel gets new results at most this often. */
const PAUSE_MS = { reads: 1000, timeouts: 200 };

const NO_DIFFERENCE =
  'After a split, these servers commit no new value in time. Try the usual timeouts, or one of the prepared cases.';

export interface StagePanelHost {
  session(): Session | null;
  state(): State;
  dispatch(action: Action): void;
  broke(thrown: unknown): void;
}

export class StagePanelRunner {
  readonly #host: StagePanelHost;
  /** What the shown results are about. */
  #shown: { session: Session; subject: string; moment: string; realMs: number } | null = null;
  #isDue = false;
  /** The row that the run plays, as undo names it. */
  #played: string | undefined;
  /** The run of a prepared case, and the question in the run that the reader has left for it. */
  #visit: { session: Session | null; ownWish: StagePanels['wish'] } | null = null;
  #trial = { subject: '', text: '' };

  constructor(host: StagePanelHost) {
    this.#host = host;
  }

  /** Called after each action while a panel is open. One click can cause many actions, so the update waits for the last one. */
  did(action: Action): void {
    if (action.type === 'readPlayed') this.#play(action.way);
    else if (action.type === 'readsMadeToDiffer') this.#makeDiffer();
    else if (action.type === 'readCaseChosen') void this.#openCase(action.name);
    else if (action.type === 'stagePanelToggled' || action.type === 'readWished') this.#askAgain();
    if (this.#isDue) return;
    this.#isDue = true;
    queueMicrotask(() => {
      try {
        this.#update();
      } catch (thrown) {
        this.#host.broke(thrown);
      }
      this.#isDue = false;
    });
  }

  #askAgain(): void {
    this.#played = undefined;
    this.#shown = null;
  }

  #update(): void {
    const [session, state] = [this.#host.session(), this.#host.state()];
    const { stagePanel, playing, stagePanels } = state;
    if (session === null || stagePanel === null || (stagePanel === 'reads' && this.#isPlaying(session)))
      return;
    const { draft } = stagePanels;
    const subject = `${session.branch()} ${session.undoable()} ${draft && identityOf(draft)}`;
    const moment = `${session.seq()} ${session.atUs()}`;
    const [shown, realMs] = [this.#shown, performance.now()];
    const isSame = shown?.session === session && shown.subject === subject;
    if (isSame && (shown.moment === moment || (playing && realMs - shown.realMs < PAUSE_MS[stagePanel])))
      return;
    if (!isSame) this.#trial.subject = '';
    this.#shown = { session, subject, moment, realMs };
    if (stagePanel === 'reads') this.#ask(session, state);
    else this.#report(session, session.frame(1, 0), draft);
  }

  /** Whether the run still plays a row. */
  #isPlaying(session: Session): boolean {
    const askedUs = this.#host.state().stagePanels.fiveReads?.atUs ?? Infinity;
    const isPlayed = this.#played !== undefined && session.undoable() === this.#played;
    return isPlayed && session === this.#shown?.session && session.atUs() >= askedUs;
  }

  #ask(session: Session, { preset, written, stagePanels }: State): void {
    const found = READ_CASES.find(({ scenario, atUs }) => scenario === preset && atUs === session.atUs());
    const readCase = found && session.text() === written.canonical ? found.name : null;
    if (readCase === null || session !== this.#visit?.session) this.#visit = null;
    this.#played = undefined;
    const asked = askFiveWays(session, stagePanels.wish);
    this.#tell({ fiveReads: { ...asked, played: null, readCase, canReturn: this.#visit !== null } });
  }

  #report(session: Session, frame: Frame, draft: Setting | null): void {
    let report = frame.protocol !== 'raft' ? '' : draft === null ? electionsText(session, frame) : null;
    if (report === null && frame.limit === null && whyNoWays(session.scenario()) === null) {
      // One trial holds until the reader changes something, or the cluster does.
      const subject = frame.servers.map(({ up, term }) => (up ? term : '-')).join() + frame.groups;
      if (subject !== this.#trial.subject) this.#trial = { subject, text: tried(session, draft) };
      report = this.#trial.text;
    }
    if ((report ?? '') !== this.#host.state().stagePanels.report) this.#tell({ report: report ?? '' });
  }

  #tell(results: Partial<PanelResults>): void {
    this.#host.dispatch({ type: 'stagePanelUpdated', results });
  }

  /** Makes a row part of the scenario, in place of the row that was played before. */
  #play(way: Way): void {
    const { dispatch } = this.#host;
    const [session, { fiveReads }] = [this.#host.session(), this.#host.state().stagePanels];
    const row = fiveReads?.rows.find((one) => one.way === way);
    if (!session || !fiveReads || !row) return;
    this.#returnTo(fiveReads, session);
    const before = session.branch();
    dispatch({ type: 'commandGiven', commands: row.commands, plays: true, startsBranch: true });
    if (session.branch() === before) return; // refused
    this.#played = session.undoable();
    if (this.#shown) this.#shown.subject = '';
    this.#tell({ fiveReads: { ...fiveReads, played: way } });
  }

  /** Gives the commands after which some ways return an old value, and asks again there. */
  #makeDiffer(): void {
    const { dispatch } = this.#host;
    const [session, { fiveReads }] = [this.#host.session(), this.#host.state().stagePanels];
    if (!session || !fiveReads) return;
    this.#returnTo(fiveReads, session);
    const difference = differenceAt(session, fiveReads.question.key);
    if (difference === null) {
      dispatch({ type: 'commandRefused', message: NO_DIFFERENCE });
      return;
    }
    dispatch({ type: 'commandGiven', commands: difference.commands, startsBranch: true });
    dispatch({ type: 'stepChosen', atUs: difference.atUs, playing: false });
    dispatch({ type: 'readWished', wish: difference.wish });
  }

  /** Goes back to the moment of the rows, and removes the row that is played. */
  #returnTo({ atUs }: FiveReads, session: Session): void {
    if (this.#isPlaying(session)) this.#host.dispatch({ type: 'undoRequested' });
    if (session.atUs() !== atUs) this.#host.dispatch({ type: 'stepChosen', atUs, playing: false });
  }

  /** Opens a prepared case. With `null`, returns to the reader's own run and asks at its playhead. */
  async #openCase(name: string | null): Promise<void> {
    const { dispatch, session, state } = this.#host;
    const chosen = READ_CASES.find((one) => one.name === name);
    if (chosen && !(await scenarioText(chosen.scenario).catch(() => null))) {
      dispatch({ type: 'commandRefused', message: SCENARIO_NOT_LOADED });
      return;
    }
    const ownWish = this.#visit?.ownWish ?? state().stagePanels.wish;
    if (this.#visit !== null) {
      // So however many cases the reader looks at, one undo leads back.
      if (session()?.undoable() !== undefined) dispatch({ type: 'undoRequested' });
      dispatch({ type: 'undoRequested' });
    }
    if (chosen) dispatch({ type: 'presetChosen', name: chosen.scenario });
    this.#visit = chosen ? { session: session(), ownWish } : null;
    dispatch(chosen ? { type: 'stepChosen', atUs: chosen.atUs, playing: false } : { type: 'paused' });
    dispatch({ type: 'readWished', wish: chosen?.question ?? ownWish });
  }
}

/** The result of a trial; empty if there is none, as when the scenario can take no more commands. */
function tried(session: Session, draft: Setting | null): string {
  try {
    return trialText(session, draft) ?? '';
  } catch (thrown) {
    if (isRefusal(thrown)) return '';
    throw thrown;
  }
}
