// A brief answer tells what has led to a position.

import { beforeAll, expect, test } from 'vitest';
import { openSession } from '../../../../base/engine/engine.ts';
import { briefLinesAt } from '../../../../features/figures/state/brief-answer.ts';
import { startEngine } from '../../../engine.ts';

beforeAll(startEngine);

/** Each `;` ends a step. */
const story = (steps: string, header = 'servers 3'): string =>
  `raft 1;#| story: true;${header};leader S1;start;say "Start";${steps};say`.replaceAll(';', '\n');

function lineOf(id: string, text: string): string | undefined {
  using session = openSession(text);
  return briefLinesAt(session, { atUs: session.scenario().endUs }).find((line) => line.id === id)?.text;
}

test.each([
  ['put x=1', 'x=1 is safe. S1 committed it once a majority had it. C1 got the confirmation.'],
  [
    'put x=1 to nobody',
    'x=1 is not committed: it is on only 1 of 3 voters. It can still be committed or lost.',
  ],
  [
    'put x=1 until stored',
    /^x=1 is not committed, although it is on 3 of 3 voters: the leader has not heard/,
  ],
  ['put x=1 until stored;crash S1', /only a working leader can commit it\. It is safe all the same/],
  ['put x=1 until stored;crash S1;wait 2s', /committed it later.*C1 gets no answer unless it retries\.$/],
  ['put x=1;wipe S3;wait 1s', /^x=1 was acknowledged, and is still on S1, S2 and S3\. There is no guarantee/],
  [
    'put x=1;snapshot S1 S2;backup S3;restore-backup S3;replicate',
    /^x=1 was acknowledged, and is still on S1, S2 and S3\./,
  ],
  // A leader that resumes still has the request.
  ['put x=1 until stored;pause S1;wait 2s', /committed it later.*C1 has no confirmation\.$/],
  [
    'put x=1;isolate S1;put x=2;wait 2s;heal;wait 1s',
    /^x=2 is lost.* It was never acknowledged\. x=1 is safe\.$/,
  ],
  // Only the retry's copy is on one server.
  [
    'put x=1 until stored;crash S1;elect S2;retry to nobody',
    /^x=1 is not committed, although it is on 3 of 3 voters: its term is old/,
  ],
  [
    'isolate S1;put x=1 acknowledged-by leader;leader S2;heal;replicate',
    /^x=1 was acknowledged, then lost\.$/,
  ],
  ['isolate S1;put x=1 acknowledged-by leader;leader S2', /^x=1 was acknowledged, but will be lost\.$/],
])('the write after %s', (steps, expected) => {
  expect(lineOf('writes', story(steps))).toMatch(expected);
});

test.each([
  ['crash S1;wait 2s', /^The leader, S1, crashed\. No working leader for/],
  ['pause S1;wait 2s', /^The leader, S1, was paused\./],
  ['isolate S1;wait 2s;heal;wait 1s', /^The leader, S1, lost touch with a majority\./],
  ['isolate S3;wait 2s;heal;wait 2s', /^S3 had reached term \d+, so S1 stepped down\./],
  ['power-off S1;wait 2s', /^The leader, S1, lost power\./],
  [
    'set check-quorum on;isolate S1;wait 2s',
    /^The leader, S1, heard from no majority, so CheckQuorum made it step down\./,
  ],
  ['cut S2->S1;elect S2 by S3', /^S2 has reached term 2, which S1 does not know yet\./],
  // The election came after the return, and has nothing to do with it.
  [
    'isolate S3;put x=1;heal;replicate;leader S3',
    /^S3 had reached term 2, so S1 stepped down\. S3 can commit/,
  ],
  [
    'transfer S1->S2 until RequestVoteReply;crash S2;leader S3',
    /^S2 had reached term 2, so S1 stepped down\. S3 can commit/,
  ],
  ['elect S2;crash S2;leader S1', 'The leader, S2, crashed. S1 can commit writes, with no server to spare.'],
  ['crash S1;elect S2;wait 2s', 'The leader, S1, crashed. S2 can commit writes, with no server to spare.'],
  ['crash S1;timeout S2 to nobody;wait 2s', /^The leader, S1, crashed\. S\d can commit/],
  ['stall S2 S3 10ms;wait 5s', /^S1 can commit writes, with 1 server to spare\./],
  ['stall S2 S3 1s', 'Stuck: too few voters have a working disk. This assumes that the stall lasts.'],
  ['elect S2', /^S2 had reached term 2, so S1 stepped down\./],
  ['transfer S1->S2', /^S1 handed over to S2\./],
  ['remove S1;wait 2s', /^The leader, S1, was removed\./],
  ['crash S2;wait 2s', /S1 has been the leader all the time\.$/],
  ['remove S3', /The voters are S1 and S2\.$/],
  ['crash S1 S2', /^Stuck: 1 of 3 voters is running\.$/],
])('the cluster after %s', (steps, expected) => {
  expect(lineOf('cluster', story(steps))).toMatch(expected);
});

test.each([
  [
    'servers 5;voters 3;leader S1;voters S2 S4 S5 to S2 S3;crash S1;leader S2',
    'cluster',
    /^The leader, S1, crashed\./,
  ],
  [
    'servers 5;voters 3;set pre-vote on;@0ms timeout S1;@500ms voters S1 S4 S5;@1500ms end',
    'cluster',
    /^S1 can commit writes, with 1 voter to spare\. S1 has been the leader all the time\./,
  ],
  [
    'servers 3;set storage blocking;@0ms timeout S1;@500ms stall S1 2s;@510ms put x=1 via S1;@4s end',
    'cluster',
    /^The leader, S1, was blocked by its disk, and stopped sending heartbeats\. S\d can commit/,
  ],
  [
    'servers 5;@0ms timeout S1;@700ms partition S1 S2 S3 | S4 S5;@1500ms recover S4 S5;@2500ms end',
    'cluster',
    /Split brain: S1 and S4 can each commit writes\./,
  ],
  [
    'servers 3;voters 1;leader S1;learner S2;learner S3',
    'cluster',
    /^S1 can commit writes, with no voter to spare\./,
  ],
  ['servers 5;leader S1;crash S1;timeout S2 until RequestVoteReply', 'leader', /^Only S2 can win\.$/],
  [
    'servers 3;seed 2;@0ms timeout S1;@1s put x=1 via S2;@1015ms end',
    'writes',
    /^x=1 is not written yet, and C1 is still trying\.$/,
  ],
])('after %s, the line on the %s', (lines, id, expected) => {
  expect(lineOf(id, `raft 1;${lines}`)).toMatch(expected);
});

test('with PreVote, a follower that comes back deposes nobody', () => {
  const text = story('isolate S3;wait 2s;heal;wait 2s', 'servers 3;set pre-vote on');
  expect(lineOf('cluster', text)).toMatch(/S1 has been the leader all the time\.$/);
});
