// Summarizes the state of the cluster in a few sentences. The page shows this where the scenario has no caption that is true.

import type { Frame, PartitionSide, ServerFrame } from '../generated/engine.ts';
import { list } from './format.ts';
import { isDeposed, isMajority, leaderOf, leadersOf, majorities, reachedBy } from './quorum.ts';
import { rulesOffIn } from './rules-off.ts';
import { waitsForDisk } from './server-health.ts';

/** Names the leader, servers that wrongly act as leader, servers that do not run, and groups without a majority. */
export function summary(frame: Frame): string {
  const { servers, protocol } = frame;
  const idsOf = (condition: (server: ServerFrame) => boolean) =>
    servers.filter(condition).map(({ id }) => id);
  const stopped = [
    sentence(
      idsOf(({ up }) => !up),
      'is down',
      'are down',
    ),
    sentence(
      idsOf(({ up, paused }) => up && paused),
      'is paused',
      'are paused',
    ),
    sentence(
      idsOf((server) => waitsForDisk(server, frame)),
      'is waiting for its disk',
      'are waiting for their disks',
    ),
  ];
  const all =
    protocol === 'raft'
      ? [...leaders(frame), ...stopped, ...minorities(frame), ...unansweredLeaders(frame)]
      : ['S1 is the coordinator.', ...stopped];
  return all.filter((one) => one !== '').join(' ');
}

const sentence = (ids: readonly string[], singular: string, plural: string): string =>
  ids.length === 0 ? '' : `${list(ids)} ${ids.length === 1 ? singular : plural}.`;

/** While one of these rules is off, a leader may commit entries although a majority is in a higher term. */
const COMMIT_RULES = ['commit-majority', 'removed-does-not-count'] as const;

function leaders(frame: Frame): string[] {
  const acting = leadersOf(frame);
  const off = rulesOffIn(frame);
  const isPowerless = (server: ServerFrame) =>
    isDeposed(server, frame) && !COMMIT_RULES.some((rule) => off.has(rule));
  const powerless = acting.filter(isPowerless).map(({ id }) => id);
  const others = acting.filter(({ id }) => !powerless.includes(id));
  const term = leaderOf({ ...frame, servers: others })?.term;
  const current = others.filter((server) => server.term === term).map(({ id }) => id);
  return [
    term === undefined ? noLeader(frame) : leading(current, term),
    ...others
      .filter((server) => server.term !== term && !server.paused)
      .map(({ id, term }) => `${id} also acts as leader, in term ${term}.`),
    sentence(
      powerless,
      'believes it is the leader, but cannot commit new entries',
      'believe they are the leader, but cannot commit new entries',
    ),
  ];
}

const leading = (ids: readonly string[], term: number): string =>
  ids.length === 1
    ? `${ids[0]} is the leader in term ${term}.`
    : `${list(ids)} are all leaders in term ${term}.`;

function noLeader({ servers }: Frame): string {
  const candidates = servers.filter(({ up, paused, role }) => up && !paused && role === 'candidate');
  const [newest] = candidates.sort((a, b) => b.term - a.term);
  return `There is no leader${newest ? `: ${newest.id} is requesting votes in term ${newest.term}` : ''}.`;
}

/** A sentence for each leader whose side has a majority, but which cut links or paused followers keep from committing. */
function unansweredLeaders(frame: Frame): string[] {
  const sentences: string[] = [];
  for (const leader of leadersOf(frame)) {
    const { id, paused, configuration } = leader;
    const side = frame.sides[frame.groups?.findIndex((group) => group.includes(id)) ?? 0];
    // Other sentences already cover these cases.
    if (paused || isDeposed(leader, frame) || side?.canCommit === false) continue;
    // Without this rule, a leader can count a copy that `majorities` leaves out.
    if (rulesOffIn(frame).has('removed-does-not-count')) continue;
    const reached = reachedBy(frame, id);
    if (isMajority(majorities(configuration, reached, 'commit'))) continue;
    sentences.push(
      `${id} gets ${reached.length > 1 ? 'too few' : 'no'} replies, so it cannot commit new entries.`,
    );
  }
  return sentences;
}

/** A sentence for each group of servers that can reach each other and have no majority. */
function minorities(frame: Frame): string[] {
  const grouped = frame.groups?.flat() ?? [];
  // A server that is in no group reaches all groups. Without a partition, all servers are one group.
  return frame.sides.map((side, i) => {
    const group = frame.groups?.[i] ?? [];
    const members = frame.servers.filter(({ id, up }) => up && (group.includes(id) || !grouped.includes(id)));
    return members.some((server) => isDeposed(server, frame))
      ? ''
      : minority(
          side,
          members.map(({ id }) => id),
        );
  });
}

function minority({ hasMajority, canElect, canCommit }: PartitionSide, ids: readonly string[]): string {
  if (hasMajority) return '';
  const possible = [];
  if (canElect) possible.push('win a new election');
  if (canCommit) possible.push('commit new entries');
  return possible.length === 0
    ? sentence(
        ids,
        'has no majority, so it cannot win a new election or commit new entries',
        'have no majority, so they cannot win a new election or commit new entries',
      )
    : sentence(
        ids,
        `has no majority, but can ${possible.join(' and ')}, because that rule is off`,
        `have no majority, but can ${possible.join(' and ')}, because that rule is off`,
      );
}
