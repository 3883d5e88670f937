// Carries out the plan of a replay, in a session of its own. The new run is simulated once: it stops just before each move, and the
// move is adapted to that moment and appended to its script.

import { clusterState } from '../../base/engine/cluster-state.ts';
import { type Engine, resolveInSlices, type Session } from '../../base/engine/engine.ts';
import { Refusal } from '../../base/engine/refusal.ts';
import { hasSteps, isMoveByMove } from '../../base/engine/scenario.ts';
import { type Sliced, simulate } from '../../base/engine/sliced.ts';
import { adaptMove, type Correspondence } from './adapt.ts';
import type { UnplayedMoves } from './edits.ts';
import { electionWaitUs } from './election-wait.ts';
import { ForkReplay, lastMomentUs } from './fork-replay.ts';
import type { MoveOutcome } from './list/outcome.ts';
import { readOutcomes } from './list/read-outcomes.ts';
import { type StopReason, stopOf } from './obstacles.ts';
import type { ReplayPlan } from './plan.ts';
import { positionBefore } from './position.ts';
import { renumbered } from './renumbering.ts';
import type { ServerMapping } from './server-mapping.ts';

export interface ReplayedMove {
  /** The move's time in the new run. */
  readonly atUs: number;
  /** How long this move and the earlier ones have waited for elections. After the fork: how much later it is than before. */
  readonly waitedUs: number;
  readonly servers: ServerMapping;
}

export interface ReplayResult {
  /** The new run, with its playhead where the replay has ended. The caller frees it. */
  readonly session: Session;
  readonly played: readonly ReplayedMove[];
  /** The rest of the moves, if the replay has stopped. */
  readonly unplayed: UnplayedMoves | null;
  /** The outcomes of the start and of the played moves in the earlier run. Empty unless they were asked for. */
  readonly earlierOutcomes: readonly (MoveOutcome | null)[];
}

/** The replay so far. */
interface PartialReplay {
  session: Session;
  correspondence: Correspondence;
  readonly played: ReplayedMove[];
}

const STEP_MS = 5;

/** `shown` is the run on the page, whose scenario and playhead stay. Ending the generator early frees all sessions that it has opened. */
export function* replay(
  plan: ReplayPlan,
  shown: Session,
  engine: Pick<Engine, 'open'>,
  { compares }: { compares: boolean },
): Sliced<ReplayResult> {
  const isInSteps = hasSteps(shown.scenario());
  if (isInSteps) yield* resolveInSlices(plan.baseText);
  const partial: PartialReplay = {
    session: engine.open(plan.baseText),
    correspondence: plan.correspondence,
    played: [],
  };
  const moves = [...plan.moves, ...(plan.afterFork ?? [])];
  let earlier = shown;
  let isComplete = false;
  try {
    if (plan.earlierText !== shown.text()) earlier = engine.open(plan.earlierText);
    let reason = yield* playMoves(plan, earlier, partial);
    if (plan.afterFork) {
      if (!isMoveByMove(partial.session.scenario())) yield* fork(plan, earlier, partial, reason !== null);
      reason ??= yield* playAfterFork(plan, earlier, partial);
    } else if (reason === null) {
      // Under other rules, steps take another time.
      const untilUs =
        isInSteps && compares ? partial.session.scenario().endUs : plan.untilUs + waitedIn(partial);
      yield* playTo(partial.session, untilUs, plan.untilUs);
    }
    const { session, played, correspondence } = partial;
    const rest = moves.slice(played.length);
    let earlierOutcomes: ReplayResult['earlierOutcomes'] = [];
    if (compares) {
      const endUs = plan.afterFork ? lastMomentUs(earlier.scenario()) : plan.untilUs;
      const seenUs = Math.min(endUs, (rest[0]?.atUs ?? Infinity) - 1);
      earlierOutcomes = yield* withProgress(1, readOutcomes(earlier, moves.slice(0, played.length), seenUs));
    }
    isComplete = true;
    const unplayed = reason && { moves: rest, reason, text: plan.earlierText, correspondence };
    return { session, played, unplayed, earlierOutcomes };
  } finally {
    if (earlier !== shown) earlier.free();
    if (!isComplete) partial.session.free();
  }
}

const waitedIn = ({ played }: PartialReplay): number => played.at(-1)?.waitedUs ?? 0;

function* playMoves(plan: ReplayPlan, earlier: Session, partial: PartialReplay): Sliced<StopReason | null> {
  const { session, played } = partial;
  let waitedUs = 0;
  for (const move of plan.moves) {
    let atUs = move.atUs + plan.delayUs + waitedUs;
    yield* playTo(session, atUs - 1, plan.untilUs);
    yield* withProgress(atUs / plan.untilUs, simulate(earlier, move.atUs));
    const position = positionBefore(earlier, move.atUs);
    let now = clusterState(session);
    const waitUs = yield* withProgress(
      atUs / plan.untilUs,
      electionWaitUs(session, position, now, partial.correspondence.servers),
    );
    if (waitUs > 0) {
      waitedUs += waitUs;
      atUs += waitUs;
      yield* playTo(session, atUs - 1, plan.untilUs);
      now = clusterState(session);
    }
    if (now.limit !== null) throw new Refusal(now.limit);
    const adapted = adaptMove(
      renumbered(move.commands, plan.renumbering),
      position,
      now,
      partial.correspondence,
    );
    if (typeof adapted === 'string') return adapted;
    session.schedule(atUs, adapted.commands);
    played.push({ atUs, waitedUs, servers: adapted.servers });
    partial.correspondence = adapted.next;
  }
  return null;
}

/** Like a move, the fork waits for an election that was over in the earlier run. A replay that has stopped forks where it is. */
function* fork(
  { untilUs, delayUs }: ReplayPlan,
  earlier: Session,
  partial: PartialReplay,
  hasStopped: boolean,
): Sliced {
  const { session, correspondence } = partial;
  if (!hasStopped) {
    // The start of a new cluster can take longer than a fixed one.
    const atUs = Math.max(untilUs + delayUs + waitedIn(partial), session.scenario().script.at(-1)?.atUs ?? 0);
    yield* playTo(session, atUs, untilUs);
    yield* withProgress(1, simulate(earlier, untilUs));
    const position = positionBefore(earlier, Math.max(1, untilUs));
    const waitUs = yield* withProgress(
      1,
      electionWaitUs(session, position, clusterState(session), correspondence.servers),
    );
    yield* playTo(session, atUs + waitUs, untilUs);
  }
  const text = session.forkedText();
  yield* withProgress(1, resolveInSlices(text));
  partial.session = session.reopen(text);
  session.free();
  partial.session.seek(lastMomentUs(partial.session.scenario()));
}

function* playAfterFork(
  { afterFork = [], renumbering }: ReplayPlan,
  earlier: Session,
  partial: PartialReplay,
): Sliced<StopReason | null> {
  const base = partial.session.scenario();
  const failure = stopOf(base);
  if (failure) throw new Refusal(failure.sentence);
  yield* withProgress(0, playTo(partial.session, lastMomentUs(base), 1));
  const player = new ForkReplay(partial.session, earlier, partial.correspondence, renumbering);
  for (const [i, move] of afterFork.entries()) {
    yield* withProgress(i / afterFork.length, simulate(earlier, move.atUs));
    const result = player.play(move);
    if (typeof result === 'string') return result;
    [partial.session, partial.correspondence] = [player.session, player.correspondence];
    partial.played.push({ ...result, waitedUs: result.atUs - move.atUs });
    yield (i + 1) / afterFork.length;
  }
  return null;
}

function* playTo(session: Session, atUs: number, totalUs: number): Sliced {
  for (;;) {
    const reachedUs = session.playTo(atUs, STEP_MS);
    yield reachedUs / Math.max(1, totalUs);
    if (reachedUs >= atUs || session.isOver()) break;
  }
  session.seek(atUs); // a step may have ended between two events of that time
}

/** Side work has a progress of its own, with which the bar would jump back and forth. */
function* withProgress<Result>(progress: number, work: Sliced<Result>): Sliced<Result> {
  try {
    for (;;) {
      const step = work.next();
      if (step.done) return step.value;
      yield progress;
    }
  } finally {
    work.return(undefined as Result); // lets cancelled work free its sessions
  }
}
