// The scripted narrations of built-in scenarios other than the opening.

import { narrated } from './caption.ts';
import { type Claim, hasRole, mentions } from './claims.ts';
import {
  ALL,
  entry,
  FOLLOWERS,
  LEADER,
  type Moment,
  openingSteps,
  stepsOf,
  VALUES,
  type WrittenNarration,
} from './opening.ts';
import { named, phraseOf, termOf, verbatim } from './phrases.ts';
import type { NarrationStep } from './steps/narration.ts';
import { entryName } from './wording.ts';

const FIVE_SERVERS: readonly Moment[] = [
  {
    atUs: 0,
    ...narrated(
      phraseOf('Five servers keep the same data, so that two may crash and nothing is lost'),
      phraseOf('Raft is how they agree on each change'),
    ),
  },
  {
    atUs: 1_000,
    names: ['clients'],
    ...narrated(phraseOf('# is a client. It will ask for a change', named('C1'))),
    claims: [mentions('C1')],
  },
  { atUs: 2_000, ...narrated(phraseOf('Each server keeps a log: the list of all changes, in order')) },
  {
    atUs: 3_000,
    names: ['timers'],
    ...narrated(
      phraseOf('One server must lead and decide that order'),
      phraseOf('Each ring is a timer, set at random'),
    ),
  },
  {
    atUs: 206_283,
    ...narrated(phraseOf('#’s timer ran out first. It is now a candidate and asks for votes', named('S3'))),
    claims: hasRole(LEADER, 'candidate'),
  },
  {
    atUs: 226_000,
    names: ['terms'],
    ...narrated(
      phraseOf('An election begins a term: a numbered period with at most one leader'),
      phraseOf('Each server votes once per term'),
    ),
    claims: [
      { type: 'term', names: ALL, term: 1 },
      { type: 'votedFor', names: FOLLOWERS, candidate: 'S3' },
    ],
  },
  {
    atUs: 236_165,
    ...narrated(
      phraseOf('# has a majority of the votes, so it leads term #', named('S3'), termOf(1)),
      phraseOf('Its first log entry, #, changes nothing', entryName('no-op')),
    ),
    claims: [
      ...hasRole(LEADER, 'leader', 1),
      { type: 'votes', names: LEADER, count: 3 },
      { type: 'entry', names: LEADER, index: 1, is: 'present' },
      mentions(...FOLLOWERS),
    ],
  },
  {
    atUs: 341_000,
    ...narrated(phraseOf('The leader sends heartbeats, which reset the timers')),
    claims: [...hasRole(LEADER, 'leader'), mentions(...FOLLOWERS)],
  },
  {
    atUs: 604_000,
    ...narrated(phraseOf('# asks the leader to store #', named('C1'), verbatim('x=10'))),
    claims: [{ type: 'client', names: ['C1'], is: 'waiting' }, ...hasRole(LEADER, 'leader')],
  },
  {
    atUs: 610_534,
    ...narrated(
      phraseOf('# adds # to its log and sends it out', named('S3'), verbatim('x=10')),
      phraseOf('One copy is not safe yet'),
    ),
    claims: [entry(2, LEADER, 'open'), { type: 'lacks', names: FOLLOWERS, index: 2 }],
  },
  {
    atUs: 622_774,
    ...narrated(phraseOf('The others add it too and reply')),
    claims: [entry(2, LEADER, 'open'), mentions(...FOLLOWERS)],
  },
  {
    atUs: 636_709,
    names: ['commits'],
    ...narrated(
      phraseOf('A majority has #, so it is committed: safe for good', verbatim('x=10')),
      phraseOf('If two servers crash, a third still has it'),
    ),
    claims: [entry(2, LEADER, 'committed'), entry(2, FOLLOWERS, 'present')],
  },
  {
    atUs: 705_000,
    ...narrated(phraseOf('All five logs agree. Now crash the leader')),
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
  { atUs: 0, ...narrated(phraseOf('Three servers elect a leader')), claims: [mentions(...THREE)] },
  {
    atUs: 300_000,
    ...narrated(phraseOf('The link from the leader to # is cut', named('C1'))),
    claims: [...hasRole(['S1'], 'leader'), mentions('C1')],
  },
  {
    atUs: 400_000,
    ...narrated(phraseOf('# asks the leader to store #', named('C1'), verbatim('x=1'))),
    claims: [C1_WAITS, mentions(...THREE)],
  },
  {
    atUs: 439_399,
    ...narrated(phraseOf('# is committed, but the answer to # is lost', verbatim('x=1'), named('C1'))),
    claims: [entry(2, ['S1'], 'committed'), C1_WAITS],
  },
  {
    atUs: 500_000,
    ...narrated(phraseOf('Meanwhile # reads x, and then changes it to 2', named('C2'))),
    claims: [VALUES_OF_THREE, mentions('C2')],
  },
  {
    atUs: 700_000,
    ...narrated(phraseOf('The link works again, and # sends the same request again', named('C1'))),
    claims: [VALUES_OF_THREE, C1_WAITS],
  },
  {
    atUs: 872_739,
    ...narrated(
      phraseOf('# is in the log twice, but x is still 2', verbatim('x=1')),
      phraseOf('Servers skip a repeated serial number'),
    ),
    claims: [VALUES_OF_THREE, entry(2, ['S1'], 'committed'), entry(4, ['S1'], 'committed'), mentions('C1')],
  },
  {
    atUs: 1_147_395,
    ...narrated(
      phraseOf('# reads 2. Applying # again would have undone its write', named('C2'), verbatim('x=1')),
    ),
    claims: [VALUES_OF_THREE, mentions('C2')],
  },
];

const STORIES = new Map<string, WrittenNarration>([
  ['five-servers', { moments: FIVE_SERVERS, kind: 'opening', lookSeconds: 0 }],
  ['once', { moments: SENT_TWICE, kind: 'caption', lookSeconds: 1 }],
]);

/** The steps of a built-in scenario that ends at this time, if they are written by hand. */
export function writtenSteps(scenario: string, endUs: number): NarrationStep[] | undefined {
  const narration = STORIES.get(scenario);
  return narration ? stepsOf(narration, endUs) : openingSteps(scenario, endUs);
}
