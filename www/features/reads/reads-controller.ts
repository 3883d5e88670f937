// The controller of *Compare reads*. It keeps the panel up to date with the run, and carries out what the reader chooses there.

import type { Session } from '../../base/engine/engine.ts';
import type { Command } from '../../generated/engine.ts';
import {
  findNoValue,
  lacksMajority,
  leaseOutlastsMajority,
  nothingToRead,
  verdictOf,
} from '../../run/explain/five-reads.ts';
import type { Way } from '../../run/explain/ways-to-read.ts';
import { scenarioText } from '../../run/scenario/catalog.ts';
import { READ_CASES } from '../../run/scenario/read-question.ts';
import type { Controller, ModeLink } from '../../stage/controller/controller.ts';
import { PanelRefresh } from '../../stage/controller/panel-refresh.ts';
import type { Run } from '../../stage/controller/run.ts';
import { rulesOf, withRule } from '../../stage/moves/rule-sets.ts';
import type { Field } from '../../stage/scene/fields.ts';
import { FIELDS } from '../../stage/scene/fields.ts';
import type { ModeOf, StatedScene } from '../../stage/scene/scene.ts';
import { screenOf } from '../../stage/scene/screen.ts';
import type { Action } from '../../stage/state/actions.ts';
import { problem } from '../../stage/state/actions.ts';
import { stagePanelOf } from '../../stage/state/state.ts';
import { brokenLeaseAt, differenceAt, firstWriteAt, majorityLostUs } from './differing-reads.ts';
import { askFiveWays } from './five-ways.ts';
import type { FiveReads, LeaseExperiment, ReadsAction, ReadsStore } from './state.ts';

/** While time runs, the panel gets new results at most this often. */
const PAUSE_MS = 1000;

type Wish = ModeOf<'play'>['read'];

export class ReadsController implements Controller<ReadsAction> {
  readonly #store: ReadsStore;
  readonly #run: Run;
  readonly #shown = new PanelRefresh(PAUSE_MS);
  /** The run that plays a row, and the last moment before its commands. The row of a link cannot be undone. */
  #played: { session: Session; text: string; beganUs: number; canUndo: boolean } | null = null;
  /** The run of a prepared case, and the question in the run that the reader has left for it. */
  #visit: { session: Session | null; ownWish: Wish } | null = null;

  constructor(store: ReadsStore, run: Run) {
    this.#store = store;
    this.#run = run;
  }

  handle(action: Action | ReadsAction): void {
    if (action.type === 'readPlayed') this.#play(action.way);
    else if (action.type === 'readsMadeToDiffer') this.#makeDiffer();
    else if (action.type === 'firstWriteRequested') this.#writeFirst();
    else if (action.type === 'leaseExperimentChosen') this.#tryLease(action.experiment);
    else if (action.type === 'readCaseChosen') this.#openCase(action.name).catch(this.#run.failed);
    else if (action.type === 'stagePanelToggled' || action.type === 'readWished') this.#askAgain();
  }

  link(session: Session): ModeLink {
    const { fiveReads } = this.#store.state;
    const played =
      stagePanelOf(this.#store.state) === 'reads' && this.#isPlaying(session) ? this.#played : null;
    return {
      needsRun: true,
      history: played ? { playedWay: fiveReads?.played ?? null, beganUs: played.beganUs } : {},
    };
  }

  /** While a row is played, the panel shows the rows of the moment before its commands. */
  async restore({ history }: StatedScene): Promise<Field<unknown>[]> {
    const { session } = this.#run;
    const { playedWay, beganUs } = history ?? {};
    this.#askAgain();
    if (!session || !playedWay || typeof beganUs !== 'number') return [];
    const [atUs, seq] = [session.atUs(), session.seq()];
    if (beganUs > atUs) return [FIELDS.history.beganUs];
    session.seek(beganUs);
    this.#ask(session, playedWay);
    session.seek(atUs);
    while (session.seq() > seq && session.stepBack());
    this.#played = { session, text: session.text(), beganUs, canUndo: false };
    return [];
  }

  #askAgain(): void {
    this.#played = null;
    this.#shown.forget();
  }

  get #wish(): Wish {
    const { mode } = this.#store.state.scene;
    return mode.type === 'play' ? mode.read : {};
  }

  settled(): void {
    const [{ session }, { state }] = [this.#run, this.#store];
    if (session === null || !screenOf(state).hasMainControls || this.#isPlaying(session)) return;
    if (this.#shown.isDue(session, state)) this.#ask(session, null);
  }

  /** Whether the run still plays a row. */
  #isPlaying(session: Session): boolean {
    const askedUs = this.#store.state.fiveReads?.atUs ?? Infinity;
    const isPlayed = this.#played?.session === session && this.#played.text === session.text();
    return isPlayed && session.atUs() >= askedUs;
  }

  #ask(session: Session, played: Way | null): void {
    const { preset, written } = this.#store.state;
    const found = READ_CASES.find(({ scenario, atUs }) => scenario === preset && atUs === session.atUs());
    const readCase = found && session.text() === written.canonical ? found.name : null;
    if (readCase === null || session !== this.#visit?.session) this.#visit = null;
    this.#played = null;
    const asked = askFiveWays(session, this.#wish);
    const write = findNoValue(asked.rows) ? firstWriteAt(session, asked.question) : null;
    const offer = write
      ? { firstWrite: write.label, comparison: nothingToRead(asked.question.key) }
      : leaseOffer(session, asked.rows);
    this.#tell({ ...asked, ...offer, played, readCase, canReturn: this.#visit !== null });
  }

  #tell(fiveReads: FiveReads): void {
    this.#store.apply({ type: 'fiveReadsAsked', fiveReads });
  }

  /** Makes a row part of the scenario, in place of the row that was played before. */
  #play(way: Way): void {
    const [{ session }, { fiveReads }] = [this.#run, this.#store.state];
    const row = fiveReads?.rows.find((one) => one.way === way);
    if (!session || !fiveReads || !row) return;
    this.#returnTo(fiveReads, session);
    this.#branchWith(row.commands, 'preview');
    // Other commands wait while the user has paused the run, but to choose a row is to ask for playback.
    if (this.#store.state.pausedBy === 'user') this.#store.apply({ type: 'playToggled' });
    this.#played = { session, text: session.text(), beganUs: Math.max(0, session.atUs() - 1), canUndo: true };
    this.#shown.forget();
    this.#tell({ ...fiveReads, played: way });
  }

  /** Gives the key a value, and asks again when the servers have it. */
  #writeFirst(): void {
    const [{ session }, { fiveReads }] = [this.#run, this.#store.state];
    if (!session || !fiveReads) return;
    this.#returnTo(fiveReads, session);
    const write = firstWriteAt(session, fiveReads.question);
    if (write === null) return;
    this.#branchWith(write.commands, 'move');
    this.#run.seek(write.atUs);
    this.#pauseAndAsk(this.#wish);
  }

  /** Gives the commands after which some ways return an old value, and asks again there. */
  #makeDiffer(): void {
    const [{ session }, { fiveReads }] = [this.#run, this.#store.state];
    if (!session || !fiveReads) return;
    this.#returnTo(fiveReads, session);
    const difference = differenceAt(session, fiveReads.question.key);
    if (difference === null) {
      this.#store.apply(problem({ type: 'readsDoNotDiffer' }));
      return;
    }
    this.#branchWith(difference.commands, 'move');
    this.#run.seek(difference.atUs);
    this.#pauseAndAsk(difference.question);
  }

  #tryLease(experiment: LeaseExperiment): void {
    const [{ session }, { fiveReads }] = [this.#run, this.#store.state];
    if (!session || !fiveReads) return;
    this.#returnTo(fiveReads, session);
    if (experiment === 'break') {
      this.#breakLease(session, fiveReads.question.key);
      return;
    }
    const lostUs = majorityLostUs(session);
    const toUs = lostUs ?? fiveReads.atUs;
    // The default question goes to the leader that has lost its majority.
    this.#pauseAndAsk(lostUs === null ? this.#wish : {});
    if (experiment === 'rewind') {
      this.#run.seek(toUs);
      return;
    }
    const rules = withRule(rulesOf(session.scenario()), 'leases', true);
    this.#store.dispatch({ type: 'runEdited', edit: { type: 'rules', rules }, toUs });
  }

  #breakLease(session: Session, key: string): void {
    const broken = brokenLeaseAt(session, key);
    if (typeof broken === 'string') {
      this.#store.apply(problem({ type: broken }));
      return;
    }
    this.#pauseAndAsk(broken.question);
    const edit = { type: 'continue', text: broken.text, label: 'breaking the lease' } as const;
    this.#store.dispatch({ type: 'runEdited', edit, toUs: broken.atUs });
  }

  /** Gives commands and drops the rest of the script, as for a command in the past. */
  #branchWith(commands: readonly Command[], as: 'move' | 'preview'): void {
    const isPreview = as === 'preview';
    this.#run.session?.branchWith(commands);
    this.#store.apply({ type: 'commandGiven', commands, plays: isPreview });
    this.#run.moved({ isPreview });
  }

  #pauseAndAsk(wish: Wish): void {
    this.#askAgain();
    this.#store.apply({ type: 'paused' });
    this.#store.apply({ type: 'readWished', wish });
  }

  /** Goes back to the moment of the rows, and removes the row that is played. */
  #returnTo({ atUs }: FiveReads, session: Session): void {
    this.#store.apply({ type: 'paused' });
    if (this.#isPlaying(session) && this.#played?.canUndo) this.#run.retractCommand();
    if (session.atUs() !== atUs) this.#run.seek(atUs);
  }

  /** Opens a prepared case. With `null`, returns to the reader's own run and asks at its playhead. */
  async #openCase(name: string | null): Promise<void> {
    const run = this.#run;
    const chosen = READ_CASES.find((one) => one.name === name);
    const text = chosen && (await scenarioText(chosen.scenario).catch(() => null));
    if (text === null) {
      this.#store.apply(problem({ type: 'scenarioNotLoaded' }));
      return;
    }
    const ownWish = this.#visit?.ownWish ?? this.#wish;
    // So however many cases the reader looks at, one undo leads back.
    if (this.#visit !== null) run.retract('scenario');
    if (chosen && text && run.open(text)) run.seek(chosen.atUs);
    this.#visit = chosen ? { session: run.session, ownWish } : null;
    this.#pauseAndAsk(chosen?.question ?? ownWish);
  }
}

/** What can be tried with leases next. At the moment to which those experiments go back, the sentence says why the run stands there. */
function leaseOffer(session: Session, rows: FiveReads['rows']): Partial<FiveReads> {
  const lease = rows.find(({ way }) => way === 'lease');
  if (!lease || verdictOf(lease.read) === 'stale') return {};
  if (!rulesOf(session.scenario(), session.atUs()).includes('leases'))
    return { leaseExperiments: ['replay'] };
  const lostUs = majorityLostUs(session);
  const isLeaseShown = lease.reason.kind === 'alone' && lacksMajority(rows);
  if (lostUs === session.atUs() && isLeaseShown)
    return { leaseExperiments: ['break'], comparison: leaseOutlastsMajority(lease.reason.server) };
  const canRewind = lostUs !== null && lostUs < session.atUs() && !isLeaseShown;
  return { leaseExperiments: canRewind ? ['rewind', 'break'] : ['break'] };
}
