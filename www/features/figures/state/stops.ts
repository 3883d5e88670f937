// The stops of a figure: the moments between which Back and Next move, and that a storyboard of steps draws.

import type { SessionView } from '../../../base/engine/engine.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import { type Sliced, simulate } from '../../../base/engine/sliced.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Frame, MessageFrame, Scenario } from '../../../generated/engine.ts';
import { withAside } from '../../../run/explain/caption.ts';
import type { Narrator } from '../../../run/explain/steps.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { type Stop, saidStops, stopsOfSteps, within } from '../../../stage/state/stops/of-steps.ts';

export interface Route {
  /** In the order of time. */
  readonly stops: readonly Stop[];
  /** Where Back ends: at the first stop, or at the start of the clip, which counts as stop 0. */
  readonly firstUs: number;
}

/** Nobody presses Next more often. The last press plays the rest. */
const MAX_AUTOMATIC = 99;
/** A long run is searched for sentences in slices of this length, up to this many events. */
const SEARCH = { sliceUs: 500_000, events: 100_000 };

interface RouteRequest {
  readonly range: Ui['window'];
  readonly hasEnd: boolean;
  readonly hasClip: boolean;
  readonly which: Scene['stops'];
  /** With a narrator, the run is searched for automatic sentences, which takes a pass over it. */
  readonly narrator: typeof Narrator | undefined;
}

export function* routeOf(session: SessionView, scenario: Scenario, request: RouteRequest): Sliced<Route> {
  const { range, hasEnd, hasClip, which, narrator } = request;
  const stops = hasSteps(scenario) ? stopsOfSteps(scenario, range, which) : saidStops(scenario, range);
  if (!hasSteps(scenario) && narrator && (stops.length === 0 || !hasEnd)) {
    const lastUs = stops.at(-1)?.atUs ?? range.fromUs;
    const automatic = yield* automaticStops(session, new narrator(session), { ...range, fromUs: lastUs + 1 });
    // An endless run is over for the reader when there is nothing more to tell.
    stops.push(...(stops.length === 0 ? automatic : automatic.slice(-1)));
  }
  const isUnfinished = hasSteps(scenario) ? range.toUs < scenario.endUs : hasEnd;
  if (isUnfinished || stops.length === 0) stops.unshift({ atUs: range.toUs, text: '' });
  // Of several at one time, the reader sees the last.
  const distinct = [...new Map(stops.map((stop) => [stop.atUs, stop])).values()];
  distinct.sort((a, b) => a.atUs - b.atUs);
  // An author's story opens with its first sentence, unless the author has chosen where it begins.
  const [first, second] = distinct;
  const hasStart = hasClip || scenario.steps.some(({ kind }) => kind === 'start');
  return { stops: distinct, firstUs: first?.isSaid && second && !hasStart ? first.atUs : range.fromUs };
}

function* automaticStops(session: SessionView, teller: Narrator, range: Ui['window']): Sliced<Stop[]> {
  for (let atUs = 0; atUs < range.toUs && teller.seq < SEARCH.events;) {
    atUs = Math.min(range.toUs, atUs + SEARCH.sliceUs);
    yield* simulate(session, atUs);
    teller.readOn(atUs, SEARCH.events);
    yield atUs / range.toUs;
  }
  const stops = teller.steps.map((step) => ({ atUs: step.atUs, text: withAside(step) }));
  return within(range, stops).slice(0, MAX_AUTOMATIC);
}

/** The number of the latest stop, from 1. */
export const stopNumber = ({ stops }: Route, atUs: number): number =>
  stops.findLastIndex((stop) => stop.atUs <= atUs) + 1;

/** Where Next (1) or Back (-1) leads from this time; `null` at that end. */
export function neighbourUs({ stops, firstUs }: Route, atUs: number, by: 1 | -1): number | null {
  if (by === 1) return stops.find((stop) => stop.atUs > atUs)?.atUs ?? null;
  // The scenario's end looks like its last stop.
  const shownUs = Math.min(atUs, stops.at(-1)?.atUs ?? 0);
  if (shownUs <= firstUs) return null;
  return stops.findLast((stop) => stop.atUs < shownUs)?.atUs ?? firstUs;
}

/** Between two steps, this leaves out the fading traces of lost messages, and the requests that belong to the next step. */
export function tidied(frame: Frame, { steps }: Scenario): Frame {
  const { atUs } = frame;
  const step = steps.findLast(({ result }) => result && result.fromUs <= atUs && result.fromUs < result.toUs);
  const endedUs = step?.result?.toUs ?? Infinity;
  if (atUs < endedUs) return frame;
  // `until` leaves a message halfway. A new leader's first entries have hardly left.
  const isUnderWay = ({ sentUs, arrivesUs }: MessageFrame) => endedUs - sentUs > (arrivesUs - sentUs) / 3;
  const messages = frame.messages.filter(
    (one) => one.kind !== 'AppendEntries' || one.heldUs !== null || isUnderWay(one),
  );
  return { ...frame, lost: [], messages };
}
