// The way through a run on the playground's own stage: from stop to stop, or from move to move. Every action pauses.

import type { SessionView } from '../../../base/engine/engine.ts';
import type { Frame, Scenario } from '../../../generated/engine.ts';
import { outcome } from '../../../run/explain/outcome.ts';
import type { NarrationStep } from '../../../run/explain/steps.ts';
import { movesOf } from '../../moves/run-moves.ts';
import type { Action } from '../actions.ts';
import { type NarrationOptions, type NarrationView, outcomeAfter, type StopRoute } from '../narration.ts';
import { type FoundStops, findStops, REACH_EVENTS, type StageStop } from './find.ts';

export interface StageMoment {
  readonly session: SessionView;
  readonly frame: Frame;
  readonly scenario: Scenario;
  readonly text: string;
  readonly options: NarrationOptions;
  /** Whether the playhead rests. While it moves, only a key or the dots have the stops searched. */
  readonly isResting: boolean;
}

const cache = new WeakMap<SessionView, FoundStops & { readonly key: string; readonly middleSeq: number }>();

/** A long run is read around the nearest multiple of this many events. So the stops at a moment do not depend on the way to it. */
const GRID_EVENTS = REACH_EVENTS / 2;

function stopsAround({ session, frame, scenario, text, options }: StageMoment, mayBeFar = false): FoundStops {
  const key = `${options.builtIn ?? null} ${Boolean(options.omitsClients)} ${text}`;
  const middleSeq = Math.round(frame.seq / GRID_EVENTS) * GRID_EVENTS;
  const known = cache.get(session);
  if (known?.key === key) {
    const readsWholeRun =
      known.isWhole && middleSeq <= 2 * REACH_EVENTS && known.endSeq < middleSeq + REACH_EVENTS;
    if (known.middleSeq === middleSeq || readsWholeRun || mayBeFar) return known;
  }
  const found = { ...findStops(session, frame, scenario, options, middleSeq), key, middleSeq };
  cache.set(session, found);
  return found;
}

export function withRoute(narration: NarrationView, moment: StageMoment): NarrationView {
  const { frame, scenario } = moment;
  const nowUs = positionUs(frame.atUs, scenario);
  function fromUs(): number {
    const { stops, isWhole } = stopsAround(moment);
    const last = stops.at(-1);
    // The calm after the last stop looks like that stop, so a step back to it would show nothing new.
    return isWhole && last?.told === 'outcome' ? Math.min(nowUs, last.atUs) : nowUs;
  }
  const route: StopRoute = {
    isAtStop: moment.isResting && currentStop(moment) !== undefined,
    toStop: (by) => towards(stopTimes(moment), by, fromUs()),
    toMove: (by) => towards(moveTimes(stopTimes(moment), scenario), by, fromUs()),
    all() {
      const { stops, isWhole } = stopsAround(moment, true);
      return isWhole ? stops.map(stepOf) : null;
    },
  };
  return { ...narration, route };
}

/** At a stop, the sentence is that of the stop. */
export function withStop(narration: NarrationView, moment: StageMoment): NarrationView {
  const here = currentStop(moment);
  const { steps, at } = narration;
  const shown = steps[at];
  // An author's caption can change after its time, and the stage's own outcome knows what a crash has done to a write.
  const isTold = here?.told === 'outcome' ? shown?.kind === 'outcome' : here?.told?.atUs === shown?.atUs;
  if (!shown || !here?.told || (isTold && (here.told === 'outcome' || shown.kind === 'caption')))
    return narration;
  const step = here.told === 'outcome' ? { ...stepOf(here), ...outcome(moment.frame) } : here.told;
  return { ...narration, steps: steps.with(at, { ...step, unnamed: shown.unnamed ?? [] }) };
}

function currentStop(moment: StageMoment): StageStop | undefined {
  const nowUs = positionUs(moment.frame.atUs, moment.scenario);
  return stopsAround(moment).stops.find(({ atUs }) => atUs === nowUs);
}

/** Nothing happens between the end of a typed move and the next one, so all of that time is one stop. */
function positionUs(atUs: number, scenario: Scenario): number {
  const { fork } = scenario;
  if (!fork || atUs < fork.atUs) return atUs;
  const last = movesOf(scenario).moves.findLast((move) => move.typed && move.atUs <= atUs);
  return Math.min(atUs, last?.typed?.endUs ?? fork.atUs);
}

function stepOf({ atUs, told }: StageStop): NarrationStep {
  return told === null || told === 'outcome' ? outcomeAfter({ seq: 0 }, atUs, atUs) : { ...told, atUs };
}

/** Beyond the part of a long run that has been read, its moves stand in for its stops. */
function stopTimes(moment: StageMoment): number[] {
  const { stops, isWhole } = stopsAround(moment);
  const times = stops.map(({ atUs }) => atUs);
  if (isWhole) return times;
  const movesUs = movesOf(moment.scenario).moves.map(({ atUs, typed }) => typed?.endUs ?? atUs);
  return [...times, ...movesUs, moment.frame.scenarioEndUs ?? 0].sort((a, b) => a - b);
}

/** The stop before the first move, the first stop of each move, and the last stop. A typed move has only its result. */
function moveTimes(stopsUs: readonly number[], scenario: Scenario): number[] {
  const { moves } = movesOf(scenario);
  const firstUs = moves[0]?.atUs ?? 0;
  const times = [stopsUs.findLast((us) => us < firstUs), stopsUs.at(-1)];
  for (const { atUs, typed } of moves) times.push(typed?.endUs ?? stopsUs.find((us) => us >= atUs));
  return times.filter((us) => us !== undefined).sort((a, b) => a - b);
}

function towards(times: readonly number[], by: 1 | -1, nowUs: number): Action {
  const atUs = by > 0 ? times.find((us) => us > nowUs) : times.findLast((us) => us < nowUs);
  if (atUs !== undefined) return { type: 'stepChosen', atUs, playing: false };
  return { type: by > 0 ? 'lastStopPassed' : 'paused' };
}
