// Reads majorities and reachability from a frame, and puts them into words. It counts by itself only where no engine can: for the frames of
// recorded traces, and for servers that the page merely imagines to be down or apart.

import type { ConfigurationFrame, Frame, Majority, Reach, ServerFrame } from '../generated/engine.ts';
import { inWords } from './format.ts';
import { ALL_ON, type RuleName, type RulesOff, rulesOffIn } from './rules-off.ts';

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

/** What needs a majority, with the rule that demands it. */
export type Decision = 'election-majority' | 'commit-majority';

/**
 * Whether these servers are enough for a decision. Servers can have different configurations during a membership change, so it is enough
 * that one of them decides by its own.
 */
export function canDecide(
  frame: Frame,
  ids: readonly string[],
  decision: Decision,
  off = rulesOffIn(frame),
): boolean {
  const members = frame.servers.filter(({ id }) => ids.includes(id));
  return members.some((server) => {
    const { id, up, role, configuration } = server;
    if (!up || configuration.voters.length === 0) return false;
    if (role !== 'leader' && configuration.learners.includes(id)) return false;
    const supporters = members.filter(
      (other) => off.has('up-to-date-vote') || !isBetterInformed(other, server),
    );
    return isMajority(
      majorities(
        configuration,
        supporters.map((one) => one.id),
        off,
        decision,
      ),
    );
  });
}

/** Whether `a` knows a later configuration. Then it refuses to vote for `b`, which may not know that it was removed. */
const isBetterInformed = (a: ServerFrame, b: ServerFrame): boolean =>
  (a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex) > 0 &&
  !isSameConfiguration(a.configuration, b.configuration);

const isSameConfiguration = (a: ConfigurationFrame, b: ConfigurationFrame): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

/** The configuration that shows whether these servers are a majority: the current one, unless another that they know is decisive. */
export function decisiveConfiguration(frame: Frame, ids: readonly string[]): ConfigurationFrame {
  const current = currentConfiguration(frame);
  const others = frame.servers
    .map(({ configuration }) => configuration)
    .filter((one) => one.voters.length > 0 && !isSameConfiguration(one, current));
  if (others.length === 0) return current;
  const isEnough = canDecide(frame, ids, 'election-majority', ALL_ON);
  return [current, ...others].find((one) => isMajority(majorities(one, ids)) === isEnough) ?? current;
}

/** The leader's configuration. Without a leader, that of the running server with the longest log; if none runs, all servers are voters. */
export function currentConfiguration(frame: Frame): ConfigurationFrame {
  const longestLog = frame.servers.filter(({ up }) => up).sort((a, b) => b.lastIndex - a.lastIndex)[0];
  const known = (leaderOf(frame) ?? longestLog)?.configuration;
  return known?.voters.length
    ? known
    : { voters: frame.servers.map(({ id }) => id), outgoing: [], learners: [] };
}

/**
 * For each set of voters that must agree: which of its voters are in `ids`. There are two sets during joint consensus, else one. If the
 * rule about the decision is off, one server less is enough.
 */
export function majorities(
  { voters, outgoing }: ConfigurationFrame,
  ids: readonly string[],
  off: RulesOff = ALL_ON,
  decision: Decision = 'commit-majority',
): readonly Majority[] {
  const bothAgree: RuleName = 'both-majorities';
  return (off.has(bothAgree) ? [voters] : [voters, outgoing])
    .filter((set) => set.length > 0)
    .map((set) => ({
      voters: set,
      counted: set.filter((id) => ids.includes(id)),
      needed: Math.floor(set.length / 2) + (off.has(decision) ? 0 : 1),
    }));
}

/** Whether every set of voters has a majority. */
export const isMajority = (sets: readonly Majority[]): boolean =>
  sets.every(({ counted, needed }) => counted.length >= needed);

/** `2 of 5 servers`; `2 of 3 voters` if other servers run too; `2 of 3 new voters and 1 of 3 old voters` during joint consensus. */
export function countText(sets: readonly Majority[], { servers }: Frame): string {
  const [current, old] = sets;
  if (!current) return 'none';
  const part = ({ counted, voters }: Majority) => `${counted.length} of ${voters.length}`;
  if (old) return `${part(current)} new voters and ${part(old)} old voters`;
  return `${part(current)} ${current.voters.length === servers.length ? 'servers' : 'voters'}`;
}

/** How many of the voters are counted: `two of five`. */
export const shareOf = (sets: readonly Majority[]): string =>
  sets.map(({ counted, voters }) => `${inWords(counted.length)} of ${inWords(voters.length)}`).join(' and ');

/** `3 are needed`; `2 and 2 are needed` during joint consensus. */
export const neededText = (sets: readonly Majority[]): string => {
  const counts = sets.map(({ needed }) => needed);
  return `${counts.join(' and ')} ${counts.length === 1 && counts[0] === 1 ? 'is' : 'are'} needed`;
};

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
