// The stops of a figure: the moments between which Back and Next move, and that a storyboard of steps draws.

import type { SessionView } from '../../../base/engine/engine.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import { type Sliced, simulate } from '../../../base/engine/sliced.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Frame, MessageFrame, Scenario } from '../../../generated/engine.ts';
import { type Caption, withAside } from '../../../run/explain/caption.ts';
import { sayLines } from '../../../run/explain/say-lines.ts';
import { isReported, resultSentence } from '../../../run/explain/steps/results.ts';
import type { Narrator } from '../../../run/explain/steps.ts';
import type { Scene } from '../../../stage/scene/scene.ts';

/** Its text is empty if it has no sentence of its own. */
export interface Stop extends Caption {
  readonly atUs: number;
  /** Whether it is a `say` line. */
  readonly isSaid?: boolean;
  /** Where playback has finished pausing for this stop, if that is more than 1 µs later. */
  readonly leavesUs?: number;
}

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

const within = ({ fromUs, toUs }: Ui['window'], stops: readonly Stop[]): Stop[] =>
  stops.filter(({ atUs }) => fromUs <= atUs && atUs <= toUs);

/** The `say` lines. One with a random time counts when it has certainly been said. */
export function saidStops(scenario: Scenario, range: Ui['window']): Stop[] {
  const stops: Stop[] = [];
  for (const { latestUs: atUs, text, phrases } of sayLines(scenario))
    if (text !== '') stops.push({ atUs, text, phrases, isSaid: true });
  return within(range, stops);
}

export function resultStops({ steps }: Scenario, range: Ui['window']): Stop[] {
  const stops: Stop[] = [];
  for (const { text, kind, result } of steps) {
    if (kind === 'start' && result?.toUs === range.fromUs) stops.length = 0; // the last step of the set-up ends here too
    if (isReported(result)) stops.push(resultSentence(text, result));
  }
  return within(range, stops);
}

/** By default, the `say` lines and the last result after them, or else all results. */
export function stopsOfSteps(scenario: Scenario, range: Ui['window'], which: Scene['stops']): Stop[] {
  const [said, results] = [saidStops(scenario, range), resultStops(scenario, range)];
  const lastUs = said.at(-1)?.atUs;
  if (lastUs === undefined) return results;
  if (which === 'all') {
    // A `say` comes 1 µs after the step above it and has the same picture, so the two share a stop.
    const unsaid = results.filter(({ atUs }) => !said.some((one) => one.atUs === atUs + 1));
    return [...said, ...unsaid].sort((a, b) => a.atUs - b.atUs);
  }
  // After a final `say ""`, the steps speak for themselves again. That is where a reader's steps go.
  const silentUs =
    scenario.script.find(({ atUs, command }) => command.type === 'say' && atUs > lastUs)?.atUs ?? Infinity;
  const end = results.filter(({ atUs }) => lastUs < atUs && atUs < silentUs).slice(-1);
  return [...said, ...end, ...results.filter(({ atUs }) => atUs > silentUs)];
}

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
