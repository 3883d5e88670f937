// The five ways to read, and what the page says about their answers to one question.

import type { Frame, ReadMessage, ReadMode, TriedRead } from '../generated/engine.ts';
import { duration } from './format.ts';
import { canDecide, leaderOf } from './quorum.ts';

export type Way = ReadMode | 'log';

/** The ways to read, those with the weakest guarantee first. */
export const WAYS: readonly { readonly way: Way; readonly name: string; readonly how: string }[] = [
  { way: 'stale', name: 'Any server', how: 'answers from its data' },
  { way: 'leader-local', name: 'Leader alone', how: 'believes that it leads' },
  { way: 'lease', name: 'Lease', how: 'trusts the clocks' },
  { way: 'read-index', name: 'ReadIndex', how: 'asks a majority first' },
  { way: 'log', name: 'Through the log', how: 'commits the read' },
];

/** A client asks a server for the value of a key. */
export interface ReadQuestion {
  readonly client: string;
  readonly server: string;
  readonly key: string;
}

/** What became of a question that was asked in one way. */
export interface ReadRow {
  readonly way: Way;
  /** The commands that ask it. */
  readonly lines: string;
  readonly read: TriedRead;
}

export type Verdict = 'fresh' | 'stale' | 'unanswered';

export const verdictOf = ({ outcome, missed }: TriedRead): Verdict =>
  outcome?.type !== 'Ok' ? 'unanswered' : missed === null ? 'fresh' : 'stale';

/** How long the client waited. */
export const tookUs = ({ beganUs, endedUs }: TriedRead): number => endedUs - (beganUs ?? endedUs);

/** The same for the reader. Tenths of a millisecond matter only in fast networks. */
export const roughly = (us: number): string => duration(us < 10_000 ? us : Math.round(us / 1000) * 1000);

const stateText = (key: string, value: string | null): string =>
  value === null ? `${key} has no value` : `${key} is ${value}`;

/** The state that a client knew before a stale read began. */
const missedText = ({ missed }: TriedRead, key: string): string =>
  stateText(key, missed !== null && 'value' in missed ? missed.value : null);

/** The message that brought the client its answer. */
export const answerOf = ({ messages, endedUs }: TriedRead, client: string): ReadMessage | undefined =>
  messages.find(
    ({ to, success, lost, arrivesUs }) => to === client && success && !lost && arrivesUs <= endedUs,
  );

/** The answer of a read, and what to think of it. */
export function answerText(
  read: TriedRead,
  { client, server, key }: ReadQuestion,
): readonly [string, string] {
  const { outcome, beganUs } = read;
  if (beganUs === null) return ['not asked', `${client} stays busy`];
  if (outcome?.type !== 'Ok')
    return [outcome?.type === 'Failed' ? 'refused' : 'no answer', `for ${roughly(tookUs(read))}`];
  const from = answerOf(read, client)?.from ?? server;
  const fresh = from === server ? 'fresh' : `fresh, from ${from}`;
  return [stateText(key, outcome.value), read.missed === null ? fresh : `stale: ${missedText(read, key)}`];
}

/** What keeps the asked server from answering at this moment, if the picture shows it. */
export function obstacleOf(frame: Frame, { client, server }: ReadQuestion): string | null {
  const { servers, groups, cuts } = frame;
  const groupOf = (id: string) => groups?.find((group) => group.includes(id));
  const isCut = (a: string, b: string) => cuts.some(({ from, to }) => from === a && to === b);
  const talk = (a: string, b: string) =>
    (!groupOf(a) || !groupOf(b) || groupOf(a) === groupOf(b)) && !isCut(a, b) && !isCut(b, a);
  const running = servers.filter(({ up, paused }) => up && !paused);
  if (!running.some(({ id }) => id === server)) return `${server} does not run`;
  if (!talk(client, server)) return `${client} and ${server} are apart`;
  const reached = running.map(({ id }) => id).filter((id) => talk(server, id));
  if (!canDecide(frame, reached, 'commit-majority')) return `${server} reaches no majority`;
  return running.some(({ role }) => role === 'leader') ? null : 'nobody leads';
}

const NUMBERS = ['No', 'One', 'Two', 'Three', 'Four', 'All five'];

/** What the answers have in common, and where they differ. */
export function comparisonText(rows: readonly ReadRow[], { key }: ReadQuestion): string {
  const having = (verdict: Verdict) =>
    rows.map(({ read }) => read).filter((one) => verdictOf(one) === verdict);
  const [stale, fresh, unanswered] = [having('stale'), having('fresh'), having('unanswered')];
  const clauses = (
    [
      [stale.length, 'return', 'an old value'],
      [fresh.length, 'give', 'a fresh answer'],
      [unanswered.length, 'get', 'no answer'],
    ] as const
  )
    .filter(([n]) => n > 0)
    .map(([n, verb, what], i) => {
      const noun = i > 0 ? '' : n === 1 ? ' way' : ' ways';
      return `${NUMBERS[n]}${noun} ${verb}${n === 1 ? 's' : ''} ${what}.`;
    });
  if (stale[0]) return [`A client was told that ${missedText(stale[0], key)}.`, ...clauses].join(' ');
  if (unanswered.length > 0) return clauses.join(' ');
  const times = fresh.map(tookUs);
  const [fastest, slowest] = [roughly(Math.min(...times)), roughly(Math.max(...times))];
  const speed =
    fastest === slowest ? `Each takes ${fastest}.` : `The fastest takes ${fastest}, the slowest ${slowest}.`;
  return [...clauses, speed].join(' ');
}

/** What makes the difference visible, if the asked server is a replaced leader whose data are still fresh. */
export function hintText(
  rows: readonly ReadRow[],
  { server, key }: ReadQuestion,
  frame: Frame,
): string | null {
  const leads = frame.servers.some((one) => one.id === server && one.up && one.role === 'leader');
  const leader = leaderOf(frame)?.id;
  if (!leads || leader === server || rows.some(({ read }) => verdictOf(read) === 'stale')) return null;
  return `${server} has been replaced. See what it answers after ${leader} has written ${key}.`;
}

/** Why a scenario has no ways to compare; `null` if its servers run the built-in Raft. `text` is canonical. */
export function whyNoWays({ protocol }: Frame, text: string): string | null {
  if (protocol !== 'raft')
    return 'Two-phase commit has only one way to read, so there is nothing to compare.';
  return /^protocol own/m.test(text)
    ? 'These servers run a program, which decides for itself how it reads. The five ways belong to the built-in Raft.'
    : null;
}
