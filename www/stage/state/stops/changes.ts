// Decides what a run with steps marks at each stop: what has changed since the previous one, or where its cases first differ.

import type { SessionView } from '../../../base/engine/engine.ts';
import { hasSteps, startUsOf } from '../../../base/engine/scenario.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { valuesOf } from '../../../base/translations/phrase.ts';
import { isHidden, type Styled } from '../../../diagrams/appearance.ts';
import {
  deletedEntries,
  entryAt,
  entryDifferences,
  type FrameDifference,
  layerDifferences,
  participantDifferences,
  type StopChanges,
  serverIn,
} from '../../../diagrams/changes/compare.ts';
import { lastIndexOf, STAGE_COLUMNS } from '../../../diagrams/logs/layout.ts';
import type { FigurePicture } from '../../../diagrams/show.ts';
import { layersAfter } from '../../../diagrams/show.ts';
import type { RemovedEntry } from '../../../diagrams/spotlight.ts';
import { withRemovedLogs } from '../../../diagrams/trace-queries/removed-logs.ts';
import type { Frame, Scenario, StepResultFrame } from '../../../generated/engine.ts';
import { acknowledgedAmong } from '../../../run/explain/placed-entries.ts';
import { isReported } from '../../../run/explain/steps/results.ts';
import type { Scene } from '../../scene/scene.ts';
import { frameAt } from '../frames.ts';
import type { Stop } from './of-steps.ts';
import { stopsOfSteps } from './of-steps.ts';
import { serverSigns, stuckClients } from './signs.ts';

/** More would single out nothing. */
const MOST_MARKS = 3;

export interface ChangesRequest extends Styled {
  readonly scene: Scene;
  readonly pictures: readonly FigurePicture[];
  /** The cases that are compared, and how many stops at their beginning they share. */
  readonly divergence: {
    readonly cases: readonly { readonly session: SessionView; readonly stops: readonly Stop[] }[];
    readonly shared: number;
  } | null;
}

/** Returns a function that gives the changes at a stop, and `undefined` between two stops. */
export function changesIn(
  session: SessionView,
  request: ChangesRequest,
): (frame: Frame) => StopChanges | undefined {
  if (isHidden(request, 'changes')) return () => undefined;
  let run: (SteppedRun & { key: string; known: Map<string, StopChanges> }) | undefined;
  return (frame) => {
    // A reader can add steps.
    const key = `${frame.branch} ${frame.version}`;
    if (run?.key !== key) run = { ...runOf(session, request), key, known: new Map() };
    const { scenario, stops, results, known } = run;
    const position = stops.findLastIndex(({ atUs }) => atUs <= frame.atUs);
    const stop = stops[position];
    if (!stop || frame.atUs > scenario.endUs) return undefined;
    if (results.some(({ fromUs, toUs }) => fromUs <= frame.atUs && toUs > stop.atUs)) return undefined;
    const view = `${position} ${firstIndexIn(frame)}`;
    if (!known.has(view)) known.set(view, changesAt(withRemovedLogs(session, frame), position, run, request));
    return known.get(view);
  };
}

interface SteppedRun {
  readonly session: SessionView;
  readonly scenario: Scenario;
  readonly stops: readonly Stop[];
  /** Of the steps that do something. */
  readonly results: readonly StepResultFrame[];
  /** Where it first differs from another case. */
  readonly split: { readonly position: number; readonly other: Frame } | undefined;
}

function runOf(session: SessionView, request: ChangesRequest): SteppedRun {
  const scenario = session.scenario();
  const range = { fromUs: startUsOf(scenario), toUs: scenario.endUs };
  const own = request.divergence?.cases.find((one) => one.session === session);
  return {
    session,
    scenario,
    stops: hasSteps(scenario) ? (own?.stops ?? stopsOfSteps(scenario, range, request.scene.stops)) : [],
    results: scenario.steps.flatMap(({ result }) => (isReported(result) ? result : [])),
    split: own && splitOf(session, own.stops, request),
  };
}

/** The first case is compared with the second, and each other one with the first. */
function splitOf(session: SessionView, stops: readonly Stop[], request: ChangesRequest): SteppedRun['split'] {
  const { divergence, scene } = request;
  const rival = divergence?.cases.find((one) => one.session !== session);
  for (let position = divergence?.shared ?? 0; ; position++) {
    const [ownStop, otherStop] = [stops[position], rival?.stops[position]];
    if (!rival || !ownStop || !otherStop) return undefined;
    const frame = drawnFrame(session, ownStop.atUs, scene.logFrom);
    const other = drawnFrame(rival.session, otherStop.atUs, scene.logFrom);
    const differences = [
      ...caseDifferences(other, frame, request),
      ...shownDifferences(frame, other, request),
    ];
    if (differences.length > 0) return { position, other };
  }
}

const drawnFrame = (session: SessionView, atUs: number, logFrom: number | null): Frame =>
  withRemovedLogs(session, finish(frameAt(session, atUs, logFrom)));

/** A frame has only a part of long logs. */
function firstIndexIn(frame: Frame): number {
  const last = lastIndexOf(frame);
  return last <= STAGE_COLUMNS ? 1 : Math.min(...frame.servers.map(({ log }) => log[0]?.index ?? last));
}

function changesAt(frame: Frame, position: number, run: SteppedRun, request: ChangesRequest): StopChanges {
  const { session, scenario, stops, results, split } = run;
  const beforeUs = stops[position - 1]?.atUs ?? startUsOf(scenario);
  const before = drawnFrame(session, beforeUs, firstIndexIn(frame));
  const otherCase = split?.position === position ? split.other : undefined;
  // Without a set-up, everything at the first stop is new.
  const isOpening = position === 0 && beforeUs === 0 && !otherCase;
  const compare = otherCase ? caseDifferences : shownDifferences;
  const all = isOpening ? [] : compare(otherCase ?? before, frame, request);
  const told = results.filter(({ toUs }) => beforeUs < toUs && toUs <= frame.atUs);
  return {
    marked: mostImportant(all, told),
    deleted: deletedEntries(before, frame, request)
      .filter(({ server }) => !isHidden(request, server))
      .map((entry) => ({ ...entry, isHarmless: !isAcknowledged(entry, before, frame, session) })),
    otherCase,
    signs: serverSigns(session, before, frame),
    stuck: stuckClients(scenario, before, frame),
  };
}

function isAcknowledged(
  { server, index }: RemovedEntry,
  before: Frame,
  frame: Frame,
  session: SessionView,
): boolean {
  const cell = entryAt(serverIn(before, server), index);
  return acknowledgedAmong(cell ? [cell] : [], session, frame).length > 0;
}

function shownDifferences(other: Frame, frame: Frame, request: ChangesRequest): FrameDifference[] {
  const { pictures } = request;
  const hasCluster = pictures.includes('cluster');
  const found: FrameDifference[] = [];
  if (hasCluster || !isHidden(request, 'roles'))
    found.push(...participantDifferences(other, frame, hasCluster));
  if (pictures.includes('logs') || pictures.includes('terms')) {
    found.push(...entryDifferences(other, frame));
  }
  return found.filter(({ id }) => !isHidden(request, id));
}

/** Leases and saved votes change in most steps, so they count only where nothing else tells two cases apart. */
function caseDifferences(other: Frame, frame: Frame, request: ChangesRequest): FrameDifference[] {
  const found = shownDifferences(other, frame, request);
  if (found.length > 0) return found;
  const layers = layersAfter('cluster', request.scene.pictures ?? []);
  return layerDifferences(other, frame, layers, request).filter(({ id }) => !isHidden(request, id));
}

/** Adjacent entries count as one mark, with all their copies: marking only some of those would say that the others are old. */
function mostImportant(
  all: readonly FrameDifference[],
  results: readonly StepResultFrame[],
): FrameDifference[] {
  const major = all.filter(({ isMinor }) => !isMinor);
  const marks: FrameDifference[][] = [];
  for (const one of (major.length > 0 ? major : all).toSorted((a, b) => (a.index ?? 0) - (b.index ?? 0))) {
    const last = marks.at(-1);
    const lastIndex = last?.at(-1)?.index;
    if (last && lastIndex && one.index && one.index <= lastIndex + 1) last.push(one);
    else marks.push([one]);
  }
  if (marks.length > MOST_MARKS) marks.sort((a, b) => rankOf(a, results) - rankOf(b, results));
  return marks.slice(0, MOST_MARKS).flat();
}

/** How early a result names the subject of a mark. What several results name equally early, the last one decides. */
function rankOf(mark: readonly FrameDifference[], results: readonly StepResultFrame[]): number {
  let rank = Number.MAX_SAFE_INTEGER;
  for (const [age, { phrases }] of results.toReversed().entries()) {
    const values = phrases.flat().flatMap(valuesOf);
    const place = values.findIndex((value) =>
      mark.some(({ id, index }) =>
        index ? 'first' in value && value.first <= index && index <= value.last : value.words === id,
      ),
    );
    if (place >= 0) rank = Math.min(rank, place * results.length + age);
  }
  return rank;
}
