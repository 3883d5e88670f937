// Counts majorities. Only voters of the current configuration count, not spare servers or learners. During joint consensus, the old
// voters need a majority of their own.

import type { ConfigurationFrame, Frame, ServerFrame } from '../generated/engine.ts';
import { ALL_ON, type RuleName, type RulesOff, rulesOffIn } from './rules-off.ts';

/** A set of voters, how many of them a majority needs, and which of them agree, hold an entry or can be reached. */
export interface Majority {
  readonly voters: readonly string[];
  readonly counted: readonly string[];
  readonly needed: number;
}

/** The running leader with the highest term. A leader of an earlier term may not know yet that it has been replaced. */
export const leaderOf = ({ servers }: Frame): ServerFrame | undefined =>
  servers.filter(({ up, role }) => up && role === 'leader').sort((a, b) => b.term - a.term)[0];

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
  const configurations = frame.servers
    .filter(({ id, up, configuration }) => up && ids.includes(id) && configuration.voters.length > 0)
    .map(({ configuration }) => configuration);
  return configurations.some((one) => isMajority(majorities(one, ids, off, decision)));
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
