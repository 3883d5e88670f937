// The story of the first visit. It begins with the problem, and brings in one thing at a time. Its times are those of scenarios/five-servers.raft.

import { type Claim, hasRole, mentions, type Statement, type Thing } from './claims.ts';
import type { StoryStep } from './steps/narration.ts';

interface Moment extends Statement {
  readonly atUs: number;
  /** What it names for the first time. */
  readonly names?: Thing;
}

const ALL = ['S1', 'S2', 'S3', 'S4', 'S5'];
const LEADER = ['S3'];
const FOLLOWERS = ['S1', 'S2', 'S4', 'S5'];
const value = (names: readonly string[], is: 'present' | 'open' | 'committed'): Claim => ({
  type: 'entry',
  names,
  index: 2,
  is,
});

const MOMENTS: readonly Moment[] = [
  {
    atUs: 0,
    text: 'Five servers keep the same data, so that two may crash and nothing is lost.',
    aside: 'Raft is how they agree on each change.',
  },
  {
    atUs: 1_000,
    names: 'clients',
    text: 'C1 is a client. It will ask for a change.',
    claims: [mentions('C1')],
  },
  { atUs: 2_000, names: 'logs', text: 'Each server keeps a log: the list of all changes, in order.' },
  {
    atUs: 3_000,
    names: 'timers',
    text: 'One server must lead, and decide that order.',
    aside: 'Each ring is a timer, set at random.',
  },
  {
    atUs: 215_000,
    text: 'S3’s timer ran out first. It is a candidate now, and asks for votes.',
    claims: [...hasRole(LEADER, 'candidate'), { type: 'sends', names: LEADER }],
  },
  {
    atUs: 226_000,
    names: 'terms',
    text: 'An election begins a term: a numbered period with at most one leader.',
    aside: 'Each server votes once in it.',
    claims: [
      { type: 'term', names: ALL, term: 1 },
      { type: 'votedFor', names: FOLLOWERS, candidate: 'S3' },
    ],
  },
  {
    atUs: 243_000,
    text: 'S3 has a majority of the votes, so it leads term 1.',
    aside: 'Its first log entry, no-op, changes nothing.',
    claims: [
      ...hasRole(LEADER, 'leader', 1),
      { type: 'votes', names: LEADER, count: 3 },
      { type: 'entry', names: LEADER, index: 1, is: 'present' },
      mentions(...FOLLOWERS),
    ],
  },
  {
    atUs: 341_000,
    text: 'The leader sends heartbeats, which reset the timers.',
    claims: [...hasRole(LEADER, 'leader'), { type: 'sends', names: LEADER }, mentions(...FOLLOWERS)],
  },
  {
    atUs: 604_000,
    text: 'C1 asks the leader to store x=10.',
    claims: [{ type: 'client', names: ['C1'], is: 'waiting' }, ...hasRole(LEADER, 'leader')],
  },
  {
    atUs: 614_000,
    text: 'S3 adds x=10 to its log, and sends it on.',
    aside: 'One copy is not safe yet.',
    claims: [value(LEADER, 'open'), { type: 'sends', names: LEADER }],
  },
  {
    atUs: 639_000,
    names: 'commits',
    text: 'A majority has x=10, so it is committed: safe for good.',
    aside: 'If two servers crash, a third still has it.',
    claims: [value(LEADER, 'committed'), value(FOLLOWERS, 'present')],
  },
  {
    atUs: 705_000,
    text: 'All five logs agree. Now crash the leader.',
    claims: [
      { type: 'sameLogs', names: ALL },
      value(ALL, 'committed'),
      { type: 'client', names: ['C1'], is: 'ok' },
    ],
  },
];

/** The steps of the opening. It ends at this time. */
export const openingSteps = (endUs: number): StoryStep[] =>
  MOMENTS.map(({ atUs, text, aside = null, claims = [] }, i) => {
    const untilUs = MOMENTS[i + 1]?.atUs ?? endUs;
    const unnamed = MOMENTS.slice(i + 1).flatMap(({ names }) => names ?? []);
    return { seq: i, atUs, untilUs, kind: 'opening', text, aside, claims, unnamed };
  });
