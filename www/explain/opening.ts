// The stories that replace the automatic narration of a few built-in scenarios. Each brings in one thing at a time. The times are those of
// the scenario's events: shown.test.ts checks the claims in every frame.

import { type Claim, hasRole, mentions, type Statement, type Thing } from './claims.ts';
import type { NarrationStep } from './steps/narration.ts';

interface Moment extends Statement {
  readonly atUs: number;
  /** What it names for the first time. */
  readonly names?: readonly Thing[];
}

const ALL = ['S1', 'S2', 'S3', 'S4', 'S5'];
const [CRASHED, REST] = [
  ['S3', 'S5'],
  ['S1', 'S2', 'S4'],
];
const LEADER = ['S3'];
const FOLLOWERS = ['S1', 'S2', 'S4', 'S5'];
const entry = (index: number, names: readonly string[], is: 'present' | 'open' | 'committed'): Claim => ({
  type: 'entry',
  names,
  index,
  is,
});
const VALUES: Claim = { type: 'value', names: ALL, key: 'x' };
const TWO_DOWN: Claim = { type: 'process', names: CRASHED, is: 'down' };

/** A first visit starts here: all servers have x=1, and x=2 is halfway to the followers. */
export const FIRST_PICTURE_US = 201_500;

const TWO_MAY_CRASH: readonly Moment[] = [
  { atUs: 0, text: 'Raft keeps the same data on several servers, even if some crash.', claims: [VALUES] },
  { atUs: 250_000, text: 'Two crash, and the other three keep working.', claims: [VALUES, TWO_DOWN] },
  {
    atUs: 360_000,
    text: 'Each row is a server’s log of changes.',
    aside: 'A no-op changes nothing.',
    claims: [VALUES],
  },
  {
    atUs: 385_000,
    names: ['clients'],
    text: 'A client asks the leader to store x=4.',
    claims: [VALUES, { type: 'sends', names: ['C1'] }, ...hasRole(['S1'], 'leader')],
  },
  {
    atUs: 397_665,
    text: 'S1 adds x=4 to its log and sends out copies.',
    claims: [VALUES, entry(5, ['S1'], 'open')],
  },
  {
    atUs: 426_351,
    names: ['commits'],
    text: 'Three of five are a majority, so x=4 is committed.',
    claims: [VALUES, entry(5, ['S1'], 'committed'), entry(5, REST, 'present'), mentions('C1')],
  },
  {
    atUs: 460_000,
    text: 'S3 and S5 restart and get what they missed.',
    claims: [
      { ...VALUES, names: REST },
      { type: 'process', names: CRASHED, is: 'up' },
    ],
  },
  {
    atUs: 560_000,
    names: ['timers', 'heartbeats'],
    text: 'Each ring is a timer, which the leader’s heartbeats reset.',
    claims: [VALUES, ...hasRole(['S1'], 'leader')],
  },
  {
    atUs: 650_000,
    text: 'The leader crashes, so the timers run down.',
    claims: [VALUES, { type: 'process', names: ['S1'], is: 'down' }],
  },
  {
    atUs: 800_868,
    names: ['terms'],
    text: 'S3 times out first, starts term 2 and asks for votes.',
    claims: [...hasRole(LEADER, 'candidate', 2), mentions(...ALL)],
  },
  {
    atUs: 827_604,
    text: 'S3 wins term 2: a term is a numbered period with at most one leader.',
    claims: [...hasRole(LEADER, 'leader', 2), { type: 'votes', names: LEADER, count: 3 }, mentions(...ALL)],
  },
  {
    atUs: 966_000,
    text: 'S1 is back, and all five logs agree.',
    claims: [{ type: 'sameLogs', names: ALL }, mentions('C1')],
  },
];

/** What the stage says in the fresh run that follows, until the visitor's first command. */
export const INVITATION = {
  text: 'Now it is your turn. S3 leads this new cluster, which stores x=1.',
  aside: null,
} as const;

const FIVE_SERVERS: readonly Moment[] = [
  {
    atUs: 0,
    text: 'Five servers keep the same data, so that two may crash and nothing is lost.',
    aside: 'Raft is how they agree on each change.',
  },
  {
    atUs: 1_000,
    names: ['clients'],
    text: 'C1 is a client. It will ask for a change.',
    claims: [mentions('C1')],
  },
  { atUs: 2_000, text: 'Each server keeps a log: the list of all changes, in order.' },
  {
    atUs: 3_000,
    names: ['timers'],
    text: 'One server must lead and decide that order.',
    aside: 'Each ring is a timer, set at random.',
  },
  {
    atUs: 206_283,
    text: 'S3’s timer ran out first. It is now a candidate and asks for votes.',
    claims: hasRole(LEADER, 'candidate'),
  },
  {
    atUs: 226_000,
    names: ['terms'],
    text: 'An election begins a term: a numbered period with at most one leader.',
    aside: 'Each server votes once per term.',
    claims: [
      { type: 'term', names: ALL, term: 1 },
      { type: 'votedFor', names: FOLLOWERS, candidate: 'S3' },
    ],
  },
  {
    atUs: 236_165,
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
    claims: [...hasRole(LEADER, 'leader'), mentions(...FOLLOWERS)],
  },
  {
    atUs: 604_000,
    text: 'C1 asks the leader to store x=10.',
    claims: [{ type: 'client', names: ['C1'], is: 'waiting' }, ...hasRole(LEADER, 'leader')],
  },
  {
    atUs: 610_534,
    text: 'S3 adds x=10 to its log and sends it out.',
    aside: 'One copy is not safe yet.',
    claims: [entry(2, LEADER, 'open'), { type: 'lacks', names: FOLLOWERS, index: 2 }],
  },
  {
    atUs: 622_774,
    text: 'The others add it too and reply.',
    claims: [entry(2, LEADER, 'open'), mentions(...FOLLOWERS)],
  },
  {
    atUs: 636_709,
    names: ['commits'],
    text: 'A majority has x=10, so it is committed: safe for good.',
    aside: 'If two servers crash, a third still has it.',
    claims: [entry(2, LEADER, 'committed'), entry(2, FOLLOWERS, 'present')],
  },
  {
    atUs: 705_000,
    text: 'All five logs agree. Now crash the leader.',
    claims: [
      { type: 'sameLogs', names: ALL },
      entry(2, ALL, 'committed'),
      { type: 'client', names: ['C1'], is: 'ok' },
    ],
  },
];

const THREE = ['S1', 'S2', 'S3'];
const VALUES_OF_THREE: Claim = { ...VALUES, names: THREE };
const C1_WAITS: Claim = { type: 'client', names: ['C1'], is: 'waiting' };

/** Automatic narration would tell each round of the election and of both writes before the retry. */
const SENT_TWICE: readonly Moment[] = [
  { atUs: 0, text: 'Three servers elect a leader.', claims: [mentions(...THREE)] },
  {
    atUs: 300_000,
    text: 'The link from the leader to C1 is cut.',
    claims: [...hasRole(['S1'], 'leader'), mentions('C1')],
  },
  { atUs: 400_000, text: 'C1 asks the leader to store x=1.', claims: [C1_WAITS, mentions(...THREE)] },
  {
    atUs: 439_399,
    text: 'x=1 is committed, but the answer to C1 is lost.',
    claims: [entry(2, ['S1'], 'committed'), C1_WAITS],
  },
  {
    atUs: 500_000,
    text: 'Meanwhile C2 reads x, and then changes it to 2.',
    claims: [VALUES_OF_THREE, mentions('C2')],
  },
  {
    atUs: 700_000,
    text: 'The link works again, and C1 sends the same request again.',
    claims: [VALUES_OF_THREE, C1_WAITS],
  },
  {
    atUs: 872_739,
    text: 'x=1 is in the log twice, but x is still 2.',
    aside: 'Servers skip a repeated serial number.',
    claims: [VALUES_OF_THREE, entry(2, ['S1'], 'committed'), entry(4, ['S1'], 'committed'), mentions('C1')],
  },
  {
    atUs: 1_147_395,
    text: 'C2 reads 2. Applying x=1 again would have undone its write.',
    claims: [VALUES_OF_THREE, mentions('C2')],
  },
];

interface WrittenNarration {
  readonly moments: readonly Moment[];
  /** The stage treats an `opening` as an introduction: it can be skipped, and ends with an invitation. */
  readonly kind: 'opening' | 'caption';
  /** How long each picture stays after its sentence has been read. */
  readonly lookSeconds: number;
}

const STORIES = new Map<string, WrittenNarration>([
  ['two-may-crash', { moments: TWO_MAY_CRASH, kind: 'opening', lookSeconds: 1.85 }],
  ['five-servers', { moments: FIVE_SERVERS, kind: 'opening', lookSeconds: 0 }],
  ['once', { moments: SENT_TWICE, kind: 'caption', lookSeconds: 1 }],
]);

/** The steps of a built-in scenario that ends at this time, if they are written by hand. */
export function openingSteps(scenario: string, endUs: number): NarrationStep[] | undefined {
  const narration = STORIES.get(scenario);
  if (!narration) return undefined;
  const { moments, kind, lookSeconds } = narration;
  return moments.map(({ atUs, text, aside = null, claims = [] }, i) => {
    const untilUs = moments[i + 1]?.atUs ?? endUs;
    const unnamed = moments.slice(i + 1).flatMap(({ names }) => names ?? []);
    return { seq: i, atUs, untilUs, kind, text, aside, claims, unnamed, lookSeconds };
  });
}

/** The steps as they are paced. A visitor joins in the middle of the first one, and needs its full time from there. */
export function splitAtFirstPicture(steps: readonly NarrationStep[]): readonly NarrationStep[] {
  const [first, ...rest] = steps;
  if (first?.kind !== 'opening' || first.untilUs <= FIRST_PICTURE_US) return steps;
  return [
    { ...first, untilUs: FIRST_PICTURE_US, lookSeconds: 0 },
    { ...first, atUs: FIRST_PICTURE_US },
    ...rest,
  ];
}
