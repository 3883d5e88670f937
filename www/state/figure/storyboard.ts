// The stills of a `storyboard`: the run at each of its stops. With steps, cases add their different endings.

import { isBlocked } from '../../diagrams/cluster/partition-sides.ts';
import { STAGE_COLUMNS } from '../../diagrams/logs/layout.ts';
import type { Ui } from '../../diagrams/types.ts';
import type { SessionView } from '../../engine/engine.ts';
import { hasSteps } from '../../engine/scenario.ts';
import { type Sliced, seekInSlices } from '../../engine/sliced.ts';
import { type Frame, ONE_BY_ONE, type Scenario } from '../../generated/engine.ts';
import type { Scene } from '../../scene/scene.ts';
import type { OpenCase } from './cases.ts';
import { type Stop, saidStops, stopsOfSteps, tidied } from './stops.ts';

export interface Still {
  readonly session: SessionView;
  readonly frame: Frame;
  /** The label of its case, or empty. */
  readonly label: string;
  readonly text: string;
  /** Whether it has only its letter. */
  readonly isSilent: boolean;
  /** Whether its frame has cut links in place of a partition. */
  readonly needsLinks?: boolean;
}

export type StoryboardStop = Stop & Pick<Still, 'session' | 'label'>;

/** More would be a film, which the figure can play. Steps give a still each, so they may use all letters. */
export const maxStills = (isInSteps: boolean): number => (isInSteps ? 26 : 12);

/** The frame at a session's playhead, with as much of the logs as the stage has. */
export const stageFrame = (session: SessionView, logFrom: number | null): Frame =>
  session.frame(logFrom ?? 0, STAGE_COLUMNS + 3);

/** Leaves the playhead where it is. */
export function* frameAt(session: SessionView, atUs: number, logFrom: number | null): Sliced<Frame> {
  const playheadUs = session.atUs();
  yield* seekInSlices(session, atUs);
  const frame = stageFrame(session, logFrom);
  session.seek(playheadUs);
  return frame;
}

export function storyboardStops(
  base: SessionView,
  cases: readonly OpenCase[],
  range: Ui['window'],
  which: Scene['stops'],
): StoryboardStop[] {
  const scenario = base.scenario();
  const shared = hasSteps(scenario) ? stopsOfSteps(scenario, range, which) : saidStops(scenario, range);
  const stops = shared.map((stop) => ({ ...stop, session: base, label: '' }));
  for (const { session, label } of cases)
    for (const stop of endingOf(session.scenario(), scenario, range, which))
      stops.push({ ...stop, session, label });
  return stops;
}

/** The stops among the steps that a case adds. A case that adds none shows how it ends. */
function endingOf(scenario: Scenario, base: Scenario, range: Ui['window'], which: Scene['stops']): Stop[] {
  if (!hasSteps(scenario)) return [];
  const shared = base.steps.filter(({ kind }) => kind !== 'expect' && kind !== 'end').length;
  const fromUs = (scenario.steps[shared - 1]?.result?.toUs ?? (shared > 0 ? Infinity : -1)) + 1;
  const own = stopsOfSteps(scenario, { ...range, fromUs }, which);
  return own.length > 0 ? own : stopsOfSteps(scenario, range, which).slice(-1);
}

/** A sentence whose condition does not hold gets no still. */
export function* stillsOf(stops: readonly StoryboardStop[], { logFrom, narration }: Scene): Sliced<Still[]> {
  const stills: Still[] = [];
  for (const { session, label, atUs, text } of stops) {
    const frame = tidied(yield* frameAt(session, atUs, logFrom), session.scenario());
    if (frame.said !== text || frame.saidHolds !== false)
      stills.push({ session, frame, label, text, isSilent: narration === 'none' });
  }
  const partitions = new Set(stills.map(({ frame }) => JSON.stringify(frame.groups)));
  if (partitions.size === 1) return stills;
  return stills.map(withoutIslands);
}

/** Islands would move the servers and their logs from one still to the next, so a partition is drawn as the links that it cuts. */
function withoutIslands(still: Still): Still {
  const { frame } = still;
  const { groups, servers, clients } = frame;
  if (groups === null || servers.length > ONE_BY_ONE) return still; // a large cluster is summarized by its sides
  const cuts = frame.cuts.filter(({ to }) => clients.some(({ id }) => id === to));
  for (const { id: from } of [...servers, ...clients])
    for (const { id: to } of servers) if (isBlocked(from, to, frame)) cuts.push({ from, to });
  return { ...still, frame: { ...frame, groups: null, cuts }, needsLinks: true };
}
