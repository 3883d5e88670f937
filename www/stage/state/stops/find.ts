// Finds the stops of a run. They have a narrator of their own, because the stage's one begins and ends near the playhead. So the way
// back has the same stops as the way there.

import type { SessionView } from '../../../base/engine/engine.ts';
import { hasSteps, isMoveByMove, startUsOf } from '../../../base/engine/scenario.ts';
import { refusesAppend } from '../../../diagrams/trace-queries/stop-messages.ts';
import type { Frame, Scenario } from '../../../generated/engine.ts';
import { type NarrationStep, Narrator } from '../../../run/explain/steps.ts';
import { writtenSteps } from '../../../run/explain/written-stories.ts';
import { movesOf } from '../../moves/run-moves.ts';
import { longest, type NarrationOptions } from '../narration.ts';
import { calmUs, earlierFrame } from '../narration-builder.ts';
import { weightOf, worthStopping } from './merge.ts';
import { settled } from './settle.ts';

export interface StageStop {
  readonly atUs: number;
  /** What is said there. `outcome` says how things stand, and `null` leaves the sentence to the stage's narration. */
  readonly told: NarrationStep | 'outcome' | null;
}

export interface FoundStops {
  readonly stops: readonly StageStop[];
  /** Whether these are all stops of the run. Otherwise they are those near the playhead. */
  readonly isWhole: boolean;
  /** How far the run has been read. */
  readonly endSeq: number;
}

/** Of a long run, this many events are read on each side of the playhead. Five idle servers take ten seconds for them. */
export const REACH_EVENTS = 6_000;
/** A cluster that never calms down has at most this many steps after its last move. */
const MOST_LAST_STEPS = 12;
const SLICE = { us: 250_000, budgetMs: 100 };
/** The last stop waits this long at most for the logs to become equal. */
const SETTLING_US = 1_000_000;

/** The stops around the event `middleSeq`, which is near the playhead. */
export function findStops(
  session: SessionView,
  frame: Frame,
  scenario: Scenario,
  { builtIn, omitsClients }: NarrationOptions,
  middleSeq = frame.seq,
): FoundStops {
  const { fork } = scenario;
  const endUs = fork?.atUs ?? frame.scenarioEndUs;
  const written = writtenSteps(builtIn ?? '', endUs ?? -1);
  if (written)
    return {
      stops: [...written.map(stopAt), { atUs: scenario.endUs, told: 'outcome' }],
      isWhole: true,
      endSeq: 0,
    };

  const narrator = new Narrator(session, earlierFrame(session, frame, REACH_EVENTS, middleSeq), omitsClients);
  const isRead = readAround(narrator, session, frame, endUs, middleSeq + REACH_EVENTS);
  const isFromStart = narrator.start.seq === 0;
  const steps = narrator.steps
    .slice(isFromStart ? 0 : 1)
    .filter(({ atUs }) => atUs < (fork?.atUs ?? Infinity));
  const stops = timedStops(steps, scenario, session, endUs ?? narrator.knownUs);
  if (fork) stops.push(...typedStops(scenario));
  else if (isRead && !hasSteps(scenario) && !endsWithCaption(steps, endUs))
    stops.push({ atUs: endUs ?? calmedUs(narrator, frame), told: 'outcome' });
  return { stops: inOrder(stops, startUsOf(scenario)), isWhole: isFromStart && isRead, endSeq: narrator.seq };
}

const stopAt = (step: NarrationStep): StageStop => ({ atUs: step.atUs, told: step });

const endsWithCaption = (steps: readonly NarrationStep[], endUs: number | null): boolean =>
  steps.some(({ kind, atUs }) => kind === 'caption' && atUs === endUs);

/** Returns whether the narrator has reached the end. Without `endUs`, that is where nothing more happens. */
function readAround(
  narrator: Narrator,
  session: SessionView,
  frame: Frame,
  endUs: number | null,
  lastSeq: number,
): boolean {
  while (narrator.seq < lastSeq) {
    const { knownUs, steps, commandedUs } = narrator;
    const isRestless = endUs === null && (steps.at(-MOST_LAST_STEPS)?.atUs ?? 0) > commandedUs;
    const wantedUs = endUs ?? calmUs(narrator, frame);
    if (isRestless || (knownUs >= wantedUs && steps.length > 0)) return true;
    const toUs = Math.min(wantedUs, knownUs + SLICE.us);
    narrator.readOn(Math.min(toUs, session.lookAhead(toUs, SLICE.budgetMs)), lastSeq - narrator.seq);
    if (narrator.knownUs === knownUs) return true; // the history has reached its limit
  }
  return false;
}

function timedStops(
  steps: readonly NarrationStep[],
  scenario: Scenario,
  session: SessionView,
  endUs: number,
): StageStop[] {
  const movesUs = movesOf(scenario).moves.flatMap(({ atUs, typed }) => (typed ? [] : atUs));
  const isVisitors = isMoveByMove(scenario) || scenario.script.at(-1)?.command.type !== 'end';
  const stops: StageStop[] = [];
  for (const [i, moveUs] of [0, ...movesUs].entries()) {
    const nextUs = movesUs[i] ?? endUs + 1;
    const own = steps.filter(({ atUs }) => moveUs <= atUs && atUs < nextUs);
    const kept = worthStopping(own, moveUs, session);
    const essential = kept.filter((step) => weightOf(step, session) === 'essential');
    for (const step of kept) {
      // A follower can refuse the very message that makes it follow. The election's stop waits for that, and the refusal's for the reply.
      const isLimit = (next: NarrationStep) =>
        next.atUs > step.atUs && !(step.kind !== 'incident' && refusesAppend(next, session));
      const stop = settled(step, essential.find(isLimit)?.atUs ?? nextUs, session);
      if (!stop) continue;
      // The previous stop may have waited beyond this step.
      const fromUs = refusesAppend(step, session) ? stop.atUs : step.atUs;
      if (fromUs > (stops.at(-1)?.atUs ?? -1)) stops.push(stop);
    }
    if (isVisitors && i > 0 && kept.length === 0) stops.push({ atUs: moveUs, told: null });
    // A link *From your first command* opens here.
    if (isVisitors && i === 0 && movesUs.length > 0)
      stops.push({ atUs: (Math.ceil(nextUs / 1000) - 1) * 1000, told: 'outcome' });
  }
  return stops;
}

/** The position from which the first typed move is made, and the result of each. */
function typedStops(scenario: Scenario): StageStop[] {
  const endsUs = movesOf(scenario).moves.flatMap(({ typed }) => typed?.endUs ?? []);
  return [scenario.fork?.atUs ?? 0, ...endsUs].map((atUs) => ({ atUs, told: null }));
}

/** When the effects of the last step have spread. */
function calmedUs({ steps, commandedUs, changedUs }: Narrator, frame: Frame): number {
  const toldUs = Math.max(steps.at(-1)?.atUs ?? 0, commandedUs);
  return toldUs + Math.min(Math.max(changedUs - toldUs, longest(frame, 'heartbeat')), SETTLING_US);
}

/** Leaves out the set-up of a scenario with steps, and each stop that is not before the next one. */
function inOrder(stops: readonly StageStop[], startUs: number): StageStop[] {
  const kept: StageStop[] = [];
  for (const stop of stops.toReversed())
    if (stop.atUs > startUs && stop.atUs < (kept.at(-1)?.atUs ?? Infinity)) kept.push(stop);
  const first = stops.findLast(({ atUs }) => atUs === startUs);
  return [first ?? { atUs: startUs, told: null }, ...kept.reverse()];
}
