// All that is measured for a placement of the servers and the leader, in the order in which the tables show it.

import type { Sliced } from '../../base/engine/sliced.ts';
import type { Frame, RegionFrame } from '../../generated/engine.ts';
import { currentConfiguration, leaderOf } from '../../run/explain/quorum.ts';
import type { Way } from '../../run/explain/ways-to-read.ts';
import { type IdleCluster, idleClusterOf, type Place } from './idle-cluster.ts';
import {
  type Latencies,
  latencyTrials,
  OPERATIONS,
  type OperationKind,
  type StaleCase,
  staleCases,
} from './latency-trials.ts';
import { type Loss, lossTrials } from './loss-trials.ts';

export interface Question {
  readonly cluster: IdleCluster;
  /** Its first voter leads. */
  readonly leaderPlace: Place;
  readonly operations: readonly OperationKind[];
}

/** It fills up while the copies are played. */
export interface Placement extends Question {
  latencies: Latencies;
  /** `undefined` until the cases have been played. */
  stale?: Map<Way, StaleCase> | null;
  readonly losses: Map<string, Loss>;
}

/** The leader is in the region of the wished server, or else of the present leader. `null` if no region has a voter. */
export function questionAt(
  frame: Frame,
  regions: readonly RegionFrame[],
  wished?: string,
  operations = OPERATIONS,
): Question | null {
  const cluster = idleClusterOf(frame, regions);
  const able = cluster.places.filter(({ voters }) => voters.length > 0);
  const placeOf = (id = '') =>
    able.find(({ name }) => regions.some((one) => one.name === name && one.members.includes(id)));
  const leaderPlace =
    placeOf(wished) ??
    placeOf(leaderOf(frame)?.id) ??
    placeOf(currentConfiguration(frame).voters[0]) ??
    able[0];
  return leaderPlace ? { cluster, leaderPlace, operations } : null;
}

export const leaderIn = ({ leaderPlace }: Question): string => leaderPlace.voters[0] ?? 'S1';

/** Equal questions have equal answers. */
export const keyOf = (question: Question): string =>
  JSON.stringify([question.cluster.header, question.cluster.system, leaderIn(question), question.operations]);

export const unanswered = (question: Question): Placement => ({
  ...question,
  latencies: new Map(),
  losses: new Map(),
});

/** Fills a placement, and yields the share that is done. */
export function* measure(placement: Placement): Sliced<Placement> {
  const { cluster, operations, losses } = placement;
  const leader = leaderIn(placement);
  const withServers = cluster.places.filter(({ servers }) => servers.length > 0);
  const steps = withServers.length + 1;
  placement.latencies = yield* atShare(0, latencyTrials(cluster, leader, operations));
  placement.stale = operations.length > 1 ? yield* atShare(1 / steps, staleCases(cluster, leader)) : null;
  for (const [i, { name, servers }] of withServers.entries())
    losses.set(name, yield* atShare((i + 1) / steps, lossTrials(cluster, leader, servers)));
  return placement;
}

/** Does the work, but reports this progress instead of its own. */
export function* atShare<Result>(share: number, work: Sliced<Result>): Sliced<Result> {
  try {
    for (let step = work.next(); ; step = work.next()) {
      if (step.done) return step.value;
      yield share;
    }
  } finally {
    work.return(undefined as Result); // frees its session if the caller has given up
  }
}
