// The scripted narration of the opening. Like those in written-stories.ts, it brings in one thing at a time. The times are those of
// the scenario's events: shown.long.test.ts checks the claims in every frame.

import { narrated } from './caption.ts';
import { type Claim, hasRole, mentions, type Statement, type Thing } from './claims.ts';
import { named, phraseOf, termOf, verbatim } from './phrases.ts';
import type { NarrationStep } from './steps/narration.ts';

export interface Moment extends Statement {
  readonly atUs: number;
  /** What it names for the first time. */
  readonly names?: readonly Thing[];
}

export const ALL = ['S1', 'S2', 'S3', 'S4', 'S5'];
const [CRASHED, REST] = [
  ['S3', 'S5'],
  ['S1', 'S2', 'S4'],
];
export const LEADER = ['S3'];
export const FOLLOWERS = ['S1', 'S2', 'S4', 'S5'];
export const entry = (
  index: number,
  names: readonly string[],
  is: 'present' | 'open' | 'committed',
): Claim => ({
  type: 'entry',
  names,
  index,
  is,
});
export const VALUES: Claim = { type: 'value', names: ALL, key: 'x' };
const TWO_DOWN: Claim = { type: 'process', names: CRASHED, is: 'down' };

/** A first visit starts here: all servers have x=1 and the same log, and the write of x=2 is about to begin. */
export const FIRST_PICTURE_US = 184_000;

/** The first sentence promises the same data, so the time in which only the leader has applied x=2 passes quickly. */
const FIRST_SENTENCE_PARTS: readonly Pick<NarrationStep, 'atUs' | 'seconds'>[] = [
  { atUs: FIRST_PICTURE_US, seconds: 0.9 },
  { atUs: 195_500, seconds: 2.8 }, // x=2 travels to the followers
  { atUs: 220_000, seconds: 0.3 }, // the leader applies x=2, and its next heartbeat tells the followers
  { atUs: 242_500, seconds: 1.45 }, // all servers have x=2
];

const TWO_MAY_CRASH: readonly Moment[] = [
  {
    atUs: 0,
    ...narrated(phraseOf('Raft keeps the same data on several servers, even if some crash')),
    claims: [VALUES],
  },
  {
    atUs: 250_000,
    ...narrated(phraseOf('Two crash, and the other three keep working')),
    claims: [VALUES, TWO_DOWN],
  },
  {
    atUs: 360_000,
    names: ['no-ops'],
    ...narrated(
      phraseOf('Each row is a server’s log of changes'),
      phraseOf('A # changes nothing', phraseOf('#|noop', verbatim('no-op'))),
    ),
    claims: [VALUES],
  },
  {
    atUs: 385_000,
    names: ['clients'],
    ...narrated(phraseOf('A client asks the leader to store #', verbatim('x=4'))),
    claims: [VALUES, { type: 'sends', names: ['C1'] }, ...hasRole(['S1'], 'leader')],
  },
  {
    atUs: 397_665,
    ...narrated(phraseOf('# adds # to its log and sends out copies', named('S1'), verbatim('x=4'))),
    claims: [VALUES, entry(5, ['S1'], 'open')],
  },
  {
    atUs: 426_351,
    names: ['commits'],
    ...narrated(phraseOf('Three of five are a majority, so # is committed', verbatim('x=4'))),
    claims: [VALUES, entry(5, ['S1'], 'committed'), entry(5, REST, 'present'), mentions('C1')],
  },
  {
    atUs: 460_000,
    ...narrated(phraseOf('# and # restart and get what they missed', named('S3'), named('S5'))),
    claims: [
      { ...VALUES, names: REST },
      { type: 'process', names: CRASHED, is: 'up' },
    ],
  },
  {
    atUs: 560_000,
    names: ['timers', 'heartbeats'],
    ...narrated(phraseOf('Each ring is a timer, which the leader’s heartbeats reset')),
    claims: [VALUES, ...hasRole(['S1'], 'leader')],
  },
  {
    atUs: 650_000,
    ...narrated(phraseOf('The leader crashes, so the timers run down')),
    claims: [VALUES, { type: 'process', names: ['S1'], is: 'down' }],
  },
  {
    atUs: 800_868,
    names: ['terms'],
    ...narrated(phraseOf('# times out first, starts term # and asks for votes', named('S3'), termOf(2))),
    claims: [...hasRole(LEADER, 'candidate', 2), mentions(...ALL)],
  },
  {
    atUs: 827_604,
    ...narrated(
      phraseOf('# wins term #: a term is a numbered period with at most one leader', named('S3'), termOf(2)),
    ),
    claims: [...hasRole(LEADER, 'leader', 2), { type: 'votes', names: LEADER, count: 3 }, mentions(...ALL)],
  },
  {
    atUs: 966_000,
    ...narrated(phraseOf('# is back, and all five logs agree', named('S1'))),
    claims: [{ type: 'sameLogs', names: ALL }, mentions('C1')],
  },
];

/** What the stage says in the fresh run that follows, until the visitor's first command. */
export const INVITATION = narrated(
  phraseOf('Now it is your turn. # leads this new cluster, which stores #', named('S3'), verbatim('x=1')),
);

export interface WrittenNarration {
  readonly moments: readonly Moment[];
  /** The stage treats an `opening` as an introduction: it can be skipped, and ends with an invitation. */
  readonly kind: 'opening' | 'caption';
  /** How long each picture stays after its sentence has been read. */
  readonly lookSeconds: number;
}

/** The steps of a built-in scenario that ends at this time, if it is the opening. */
export function openingSteps(scenario: string, endUs: number): NarrationStep[] | undefined {
  return scenario === 'two-may-crash'
    ? stepsOf({ moments: TWO_MAY_CRASH, kind: 'opening', lookSeconds: 1.85 }, endUs)
    : undefined;
}

export function stepsOf({ moments, kind, lookSeconds }: WrittenNarration, endUs: number): NarrationStep[] {
  return moments.map(({ atUs, text, phrases, aside = null, claims = [] }, i) => {
    const untilUs = moments[i + 1]?.atUs ?? endUs;
    const unnamed = moments.slice(i + 1).flatMap(({ names }) => names ?? []);
    return { seq: i, atUs, untilUs, kind, text, phrases, aside, claims, unnamed, lookSeconds };
  });
}

/** The steps as they are paced. A visitor joins in the middle of the first one, and needs its full time from there. */
export function splitAtFirstPicture(steps: readonly NarrationStep[]): readonly NarrationStep[] {
  const [first, ...rest] = steps;
  if (first?.kind !== 'opening' || first.untilUs <= FIRST_PICTURE_US) return steps;
  const parts = FIRST_SENTENCE_PARTS.map((part, i) => ({
    ...first,
    ...part,
    untilUs: FIRST_SENTENCE_PARTS[i + 1]?.atUs ?? first.untilUs,
  }));
  return [{ ...first, untilUs: FIRST_PICTURE_US, lookSeconds: 0 }, ...parts, ...rest];
}
