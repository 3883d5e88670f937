// The controller of *Compare reads*. It keeps the table up to date with the run, and plays the cell that the reader chooses.

import { SLICE_MS } from '../../base/browser/time-slices.ts';
import { clusterState } from '../../base/engine/cluster-state.ts';
import type { Session } from '../../base/engine/engine.ts';
import { finish, type Sliced } from '../../base/engine/sliced.ts';
import type { Command } from '../../generated/engine.ts';
import type { Controller, ModeLink } from '../../stage/controller/controller.ts';
import { PanelRefresh } from '../../stage/controller/panel-refresh.ts';
import type { Run } from '../../stage/controller/run.ts';
import { nextTask, runSlice } from '../../stage/controller/run.ts';
import { FIELDS, type Field } from '../../stage/scene/fields.ts';
import type { ModeOf, StatedScene } from '../../stage/scene/scene.ts';
import { screenOf } from '../../stage/scene/screen.ts';
import type { Action } from '../../stage/state/actions.ts';
import { hasPlacement } from '../../stage/state/regions.ts';
import { stagePanelOf } from '../../stage/state/state.ts';
import { CASE_NAMES, playCases } from './cases.ts';
import { askFiveWays, inCopy } from './five-ways.ts';
import { goToColumn } from './rehearsal.ts';
import { columnOf } from './shown-reads.ts';
import type { FiveReads, ReadCell, ReadColumn, ReadsAction, ReadsStore } from './state.ts';

/** While time runs, the column *Now* gets new results at most this often. The cases wait until it stops. */
const PAUSE_MS = 1000;

/** The run that plays a cell. */
interface PlayedCell {
  readonly session: Session;
  readonly text: string;
  /** The last moment before its commands. */
  readonly beganUs: number;
  /** The cell of a link cannot be undone. */
  readonly canUndo: boolean;
}

export class ReadsController implements Controller<ReadsAction> {
  readonly #store: ReadsStore;
  readonly #run: Run;
  readonly #shown = new PanelRefresh(PAUSE_MS);
  #played: PlayedCell | null = null;
  /** The work on the cases of the table's moment. `null` until it begins, so the table may have those of an earlier moment. */
  #cases: Sliced | null = null;

  constructor(store: ReadsStore, run: Run) {
    this.#store = store;
    this.#run = run;
  }

  handle(action: Action | ReadsAction): void {
    if (action.type === 'readPlayed') this.#play(action);
    else if (action.type === 'stagePanelToggled' || action.type === 'readWished') this.#askAgain();
    // The table is about one moment.
    else if (action.type === 'undoRequested') this.#store.apply({ type: 'paused' });
  }

  link(session: Session): ModeLink {
    const { state } = this.#store;
    const cell = stagePanelOf(state) === 'reads' && this.#isPlaying(session) ? state.fiveReads?.played : null;
    if (!cell || !this.#played) return { needsRun: true };
    return {
      needsRun: true,
      history: { playedWay: cell.way, playedCase: cell.readCase, beganUs: this.#played.beganUs },
    };
  }

  /** While a cell is played, the panel shows the table of the moment before its commands. */
  async restore({ history }: StatedScene): Promise<Field<unknown>[]> {
    const { session } = this.#run;
    const { playedWay, playedCase = null, beganUs } = history ?? {};
    this.#askAgain();
    if (!session || !playedWay || typeof beganUs !== 'number') return [];
    const [atUs, seq] = [session.atUs(), session.seq()];
    if (beganUs > atUs) return [FIELDS.history.beganUs];
    session.seek(beganUs);
    this.#ask(session, { way: playedWay, readCase: playedCase });
    this.#startCases(session);
    session.seek(atUs);
    while (session.seq() > seq && session.stepBack());
    this.#played = { session, text: session.text(), beganUs, canUndo: false };
    return [];
  }

  settled(): void {
    const [{ session }, { state }] = [this.#run, this.#store];
    if (session === null || !screenOf(state).hasMainControls || this.#isPlaying(session)) return;
    // With regions, the panel has other tables, which play their own copies.
    const scenario = session.scenario();
    if (scenario.regions.length > 1 && hasPlacement(state, { scenario, frame: clusterState(session) }))
      return;
    if (this.#shown.isDue(session, state)) this.#ask(session, null);
    const hasCases = Object.keys(this.#store.state.fiveReads?.cases ?? {}).length > 0;
    if (this.#cases === null && !((state.scene.playing || state.isScrubbing) && hasCases))
      this.#startCases(session);
  }

  leave(): void {
    this.#stopCases();
  }

  #askAgain(): void {
    this.#played = null;
    this.#shown.forget();
  }

  get #wish(): ModeOf<'play'>['read'] {
    const { mode } = this.#store.state.scene;
    return mode.type === 'play' ? mode.read : {};
  }

  /** Whether the run still plays a cell. */
  #isPlaying(session: Session): boolean {
    const askedUs = this.#store.state.fiveReads?.atUs ?? Infinity;
    const isPlayed = this.#played?.session === session && this.#played.text === session.text();
    return isPlayed && session.atUs() >= askedUs;
  }

  /** The earlier cases stay, so that the table does not flicker. */
  #ask(session: Session, played: ReadCell | null): void {
    this.#played = null;
    this.#stopCases();
    const cases = this.#store.state.fiveReads?.cases ?? {};
    const now = askFiveWays(session, this.#wish);
    const fiveReads = { ...now, played, cases, areCasesCurrent: now.rows.length === 0 };
    this.#store.apply({ type: 'fiveReadsAsked', fiveReads });
  }

  #amend(changes: (reads: FiveReads) => Partial<FiveReads>): void {
    const reads = this.#store.state.fiveReads;
    if (reads) this.#store.apply({ type: 'fiveReadsAsked', fiveReads: { ...reads, ...changes(reads) } });
  }

  /** The session must be at the table's moment. */
  #startCases(session: Session): void {
    const reads = this.#store.state.fiveReads;
    if (!reads?.rows.length) return;
    const work = playCases(session, reads.question.key, (name, result) =>
      this.#amend(({ cases }) => ({
        cases: { ...cases, [name]: result },
        areCasesCurrent: name === CASE_NAMES.at(-1),
      })),
    );
    this.#cases = work;
    work.next(); // copies the session
    this.#goOn(work).catch(this.#run.failed);
  }

  async #goOn(work: Sliced): Promise<void> {
    do await nextTask();
    while (this.#cases === work && runSlice(work, SLICE_MS) !== null);
  }

  #stopCases(): void {
    this.#cases?.return();
    this.#cases = null;
  }

  /** Makes a cell part of the scenario, in place of the cell that was played before. */
  #play({ way, readCase }: ReadCell): void {
    const { session } = this.#run;
    if (!session || !this.#store.state.fiveReads) return;
    this.#returnTo(this.#store.state.fiveReads, session);
    if (this.#cases === null) this.#startCases(session);
    if (this.#cases !== null && readCase !== null) finish(this.#cases);
    const column = columnOf(this.#store.state.fiveReads, readCase);
    const row = column?.rows.find((one) => one.way === way);
    if (!column || !row) return;

    addRead(session, column, row.commands);
    const beganUs = Math.max(0, session.atUs() - 1);
    this.#store.apply({ type: 'commandGiven', commands: row.commands, plays: true });
    this.#run.moved({ isPreview: true });
    // Other commands wait while the user has paused the run, but to choose a cell is to ask for playback.
    if (this.#store.state.pausedBy === 'user') this.#store.apply({ type: 'playToggled' });
    // Without motion, the picture shows the case at once.
    if (!this.#store.state.scene.playing && readCase !== null)
      this.#run.seek(row.read.beganUs ?? column.atUs);
    this.#played = { session, text: session.text(), beganUs, canUndo: true };
    this.#shown.forget();
    this.#amend(() => ({ played: { way, readCase } }));
  }

  /** Goes back to the moment of the table, and removes the cell that is played. */
  #returnTo({ atUs }: FiveReads, session: Session): void {
    this.#store.apply({ type: 'paused' });
    if (this.#isPlaying(session) && this.#played?.canUndo) this.#run.retractCommand();
    if (session.atUs() !== atUs) this.#run.seek(atUs);
  }
}

/** Replaces the rest of the script by a column's moves and a read. As after any command, the playhead is then one microsecond further. */
function addRead(session: Session, column: ReadColumn, commands: readonly Command[]): void {
  if (column.moves.length === 0) {
    session.branchWith(commands);
    return;
  }
  const fromUs = session.atUs();
  const text = inCopy(session, (copy) => {
    goToColumn(copy, column);
    copy.branchWith(commands);
    return copy.text();
  });
  session.changeTo(text);
  session.seek(fromUs + 1);
}
