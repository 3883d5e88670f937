// Reads majorities and reachability from a frame, and puts them into words. The engine decides who votes and who can win, so this
// file only counts.

import type {
  ConfigurationFrame,
  Frame,
  Majority,
  Needed,
  Reach,
  ServerFrame,
} from '../../generated/engine.ts';

/** The running servers that consider themselves the leader. */
export const leadersOf = <T extends Pick<ServerFrame, 'up' | 'role'>>({
  servers,
}: {
  servers: readonly T[];
}): T[] => servers.filter(({ up, role }) => up && role === 'leader');

/** The running leader with the highest term. A leader of an earlier term may not know yet that it has been replaced. */
export const leaderOf = <T extends Pick<ServerFrame, 'up' | 'role' | 'term'>>(cluster: {
  servers: readonly T[];
}): T | undefined => leadersOf(cluster).sort((a, b) => b.term - a.term)[0];

/** For a frame that the engine has not made. */
const UNKNOWN_REACH: Reach = { from: [], unreachable: [], canElect: true, canCommit: true };

export const reachOf = (all: readonly Reach[], name: string): Reach =>
  all.find(({ from }) => from.includes(name)) ?? all[0] ?? UNKNOWN_REACH;

/** The running servers that a server or client reaches in both directions. A server reaches itself. */
export function reachedBy({ reach, servers }: Frame, name: string): readonly string[] {
  const { unreachable } = reachOf(reach, name);
  return servers.map(({ id }) => id).filter((id) => !unreachable.includes(id));
}

/** The other running servers that a server reaches in both directions. */
export const peersOf = (frame: Frame, id: string): string[] =>
  reachedBy(frame, id).filter((other) => other !== id);

/** Whether the network is partitioned or a link is cut, so that it can heal. */
export const isPartitioned = ({ groups, cuts }: Frame): boolean => groups !== null || cuts.length > 0;

export const hasMajority = ({ reach }: Frame, server: string): boolean => reachOf(reach, server).canCommit;

/** Whether a majority of its voters is in a higher term than this leader. Such a leader has been replaced or soon will be, but does not know it. */
export const isDeposed = ({ role, term, configuration }: ServerFrame, frame: Frame): boolean =>
  role === 'leader' &&
  isMajority(
    majorities(
      configuration,
      frame.servers.filter((other) => other.term > term).map(({ id }) => id),
    ),
  );

/** What servers are counted for. An election or a commit can need less than a majority if a rule is off. */
export type Decision = keyof Needed;

/** The members of the cluster. Single servers may know others. */
export const currentConfiguration = (frame: Frame): ConfigurationFrame => frame.configuration;

/** For each set of voters that must agree in a server's configuration: which of them are in `ids`. Joint consensus has two sets. */
export function majorities(
  configuration: ConfigurationFrame,
  ids: readonly string[],
  decision: Decision = 'majority',
): readonly Majority[] {
  return (configuration.needed?.[decision] ?? [])
    .map((needed, i) => {
      const voters = i === 0 ? configuration.voters : configuration.outgoing;
      return { voters, counted: voters.filter((id) => ids.includes(id)), needed };
    })
    .filter(({ voters }) => voters.length > 0);
}

/** Whether every set of voters has a majority. */
export const isMajority = (sets: readonly Majority[]): boolean =>
  sets.every(({ counted, needed }) => counted.length >= needed);

/** A server's place in the cluster, unless it is an ordinary voter. */
export function membership(
  { id }: ServerFrame,
  frame: Frame,
): 'learner' | 'leaves' | 'joins' | 'not a member' | null {
  if (frame.protocol !== 'raft') return null;
  const { voters, outgoing, learners } = currentConfiguration(frame);
  if (voters.includes(id)) return outgoing.length > 0 && !outgoing.includes(id) ? 'joins' : null;
  if (outgoing.includes(id)) return 'leaves';
  return learners.includes(id) ? 'learner' : 'not a member';
}
