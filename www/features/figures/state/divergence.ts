// The stops of cases with steps, and where they begin to differ. The live figure and the storyboard both follow this.

import { startUsOf } from '../../../base/engine/scenario.ts';
import type { Sliced } from '../../../base/engine/sliced.ts';
import { timeOf } from '../../../diagrams/show.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Frame, Scenario } from '../../../generated/engine.ts';
import { captionKey } from '../../../run/explain/caption.ts';
import { disabledRules } from '../../../run/explain/disabled-rules.ts';
import { annotationsAt, annotationsOf } from '../../../run/scenario/annotations.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { frameAt } from '../../../stage/state/frames.ts';
import { type Stop, stopsOfSteps } from '../../../stage/state/stops/of-steps.ts';
import type { OpenCase } from './cases.ts';
import { statedPictures } from './outline.ts';

export interface Divergence {
  readonly cases: readonly DivergingCase[];
  /** How many stops at the beginning are drawn once for all cases. */
  readonly shared: number;
}

export interface DivergingCase extends OpenCase {
  readonly scenario: Scenario;
  /** Including the shared ones. */
  readonly stops: readonly Stop[];
  /** Whether it violates a property, or in a story breaks a rule. `null` if that does not set the cases apart. */
  readonly verdict: 'safe' | 'violated' | null;
}

export function* divergenceOf(open: readonly OpenCase[], scene: Scene): Sliced<Divergence> {
  const violated = new Set<OpenCase>();
  const rulesOff = ({ session }: OpenCase) => disabledRules(session.scenario()).length;
  const fewestOff = Math.min(...open.map(rulesOff));
  for (const one of open) {
    const { violations } = yield* frameAt(one.session, one.session.scenario().endUs, null);
    // A broken rule can cause an outage that is too short to violate a property.
    if (violations.length > 0 || (scene.story && rulesOff(one) > fewestOff)) violated.add(one);
  }
  const cases = open.map((one): DivergingCase => {
    const scenario = one.session.scenario();
    const range = scene.clip ?? { fromUs: startUsOf(scenario), toUs: scenario.endUs };
    const stops = stopsOfCase(scenario, one.sharedSteps, range, scene.stops);
    const verdict = violated.has(one) ? 'violated' : 'safe';
    return {
      ...one,
      scenario,
      stops,
      verdict: violated.size > 0 && violated.size < open.length ? verdict : null,
    };
  });
  // The last stop is always compared, because it may be the author's point that the cases end alike.
  const most = Math.max(...cases.map(({ stops }) => stops.length)) - 1;
  let shared = 0;
  while (shared < most && (yield* isShared(cases, shared, scene))) shared += 1;
  return { cases, shared };
}

const sharedUntilUs = ({ steps }: Scenario, sharedSteps: number): number =>
  sharedSteps === 0 ? -1 : (steps[sharedSteps - 1]?.result?.toUs ?? Infinity);

/** The shared steps choose their stops by themselves, so that no `say` of one case changes them. */
export function stopsOfCase(
  scenario: Scenario,
  sharedSteps: number,
  range: Ui['window'],
  which: Scene['stops'],
): Stop[] {
  const forkUs = sharedUntilUs(scenario, sharedSteps);
  const shared = stopsOfSteps(scenario, { ...range, toUs: Math.min(range.toUs, forkUs) }, which);
  const own = stopsOfSteps(scenario, { ...range, fromUs: Math.max(range.fromUs, forkUs + 1) }, which);
  // The label stands for the settings of a case. As stops, they would put it out of step with the others.
  const isSetting = (stop: Stop) =>
    scenario.script.some(({ atUs, command }) => atUs === stop.atUs && command.type === 'set');
  return [...shared, ...own.filter((stop) => !isSetting(stop) || stop === own.at(-1))];
}

function* isShared(cases: readonly DivergingCase[], position: number, scene: Scene): Sliced<boolean> {
  const showsTime = scene.readouts?.length || statedPictures(scene).some((name) => timeOf(name) !== 'moment');
  const looks = new Set<string>();
  for (const { session, scenario, sharedSteps, stops } of cases) {
    const stop = stops[position];
    if (!stop) return false;
    // While an author writes the first case, there is nothing to compare it with.
    if (cases.length === 1) return stop.atUs <= sharedUntilUs(scenario, sharedSteps);
    const frame = yield* frameAt(session, stop.atUs, null);
    const notes = annotationsAt(annotationsOf(scenario), stop.atUs).map(({ text, target }) => [text, target]);
    looks.add(JSON.stringify([captionKey(stop), notes, lookOf(frame, scene), showsTime && stop.atUs]));
  }
  return looks.size === 1;
}

/** What a picture at rest shows of a frame. Timers and the ids of events may differ. */
function lookOf({ servers, clients, groups, cuts, saidHolds }: Frame, { pictures }: Scene): unknown {
  const ofServers = servers.map((one) => [
    [one.up, one.paused, one.stalled, one.role, one.term, one.votedFor, one.role !== 'leader' && one.votes],
    [one.log, one.commitIndex, one.snapshot, one.state],
    [one.configuration.voters, one.configuration.outgoing, one.configuration.learners],
    pictures?.includes('disks') && [one.syncedIndex, one.onDisk],
    pictures?.includes('shelves') && [one.syncedIndex, one.unpowered],
    (pictures?.includes('indexes') || pictures?.includes('repair')) && one.progress,
    pictures?.includes('leases') && one.leaseLeft,
  ]);
  const operations = clients.flatMap(({ current, last }) => [current, last]).filter((op) => op !== null);
  return [
    ofServers,
    operations.map((op) => [op.client, op.text, op.outcome, op.value]),
    groups,
    cuts,
    saidHolds,
  ];
}
