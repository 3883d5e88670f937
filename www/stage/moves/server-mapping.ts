// Chooses which server of a replay takes the part of each server of the earlier run, so that a move hits the same roles.

import type { Frame } from '../../generated/engine.ts';
import { leaderOf, leadersOf, reachOf } from '../../run/explain/quorum.ts';
import type { Rename } from './names.ts';
import type { MovePosition } from './position.ts';

/** A permutation, from earlier ids to present ones. A missing server keeps its part. */
export type ServerMapping = ReadonlyMap<string, string>;

export const renameBy =
  (mapping: ServerMapping): Rename =>
  (name) =>
    mapping.get(name) ?? name;

/** Gives the part of `earlier` to `present`, by swapping two servers. */
export function withPart(mapping: ServerMapping, earlier: string, present: string): ServerMapping {
  const [displaced = present] = [...mapping].find(([, id]) => id === present) ?? [];
  return new Map(mapping).set(displaced, renameBy(mapping)(earlier)).set(earlier, present);
}

/**
 * Changes as little of `previous` as it takes to keep the leader's role, and those of the servers that the move `targets`. In a smaller
 * cluster, a swap does not leave one of the first `sharedServers` without a part.
 */
export function mapByRole(
  previous: ServerMapping,
  targets: readonly string[],
  earlier: MovePosition,
  now: Frame,
  sharedServers = 0,
): ServerMapping | 'noLeader' | 'noServer' {
  let mapping = previous;
  const partOf = (id: string): string => renameBy(mapping)(id);
  const leaders = leadersOf(now).map(({ id }) => id);
  const hitsAll = earlier.servers.length > 1 && earlier.servers.every(({ id }) => targets.includes(id));

  const earlierLeader = leaderOf(earlier)?.id;
  if (earlierLeader && !leaders.includes(partOf(earlierLeader))) {
    const leader = lastingLeader(now);
    if (leader) mapping = withPart(mapping, earlierLeader, leader);
    else if (targets.includes(earlierLeader) && !hitsAll) return 'noLeader';
  }
  if (hitsAll) return mapping;

  // A follower's part can still be with a leader, if the earlier run had fewer leaders at this time.
  for (const [i, { id, role }] of earlier.servers.entries()) {
    const hasNoPart = i < sharedServers && !now.servers.some((one) => one.id === partOf(id));
    if (role === 'leader' || !targets.includes(id) || !(hasNoPart || leaders.includes(partOf(id)))) continue;
    const taken = [...leaders, ...targets.map(partOf)];
    const follower = now.servers.find(
      (one) => one.up && !taken.includes(one.id) && now.configuration.voters.includes(one.id),
    );
    if (!follower) return 'noServer';
    mapping = withPart(mapping, id, follower.id);
  }
  return mapping;
}

/** The leader, unless it is paused or cut off while the others elect its successor. A move on that successor must not hit it. */
export function lastingLeader(now: Frame): string | undefined {
  const leader = leaderOf(now);
  if (!leader) return undefined;
  const isWorking = !leader.paused && reachOf(now.reach, leader.id).canCommit;
  const canBeReplaced = now.servers.some(
    ({ id, up }) => up && id !== leader.id && reachOf(now.reach, id).canElect,
  );
  return isWorking || !canBeReplaced ? leader.id : undefined;
}
