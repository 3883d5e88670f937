// What frames say about majorities.

import { beforeAll, expect, test } from 'vitest';
import type { Frame } from '../../../generated/engine.ts';
import { currentConfiguration, reachOf } from '../../../run/explain/quorum.ts';
import { ENGINE, startEngine } from '../../engine.ts';

beforeAll(startEngine);

function frameAt(ms: number, lines: string): Frame {
  const session = ENGINE.open(`raft 1;servers 5;${lines};@0ms timeout S1`.replaceAll(';', '\n'));
  session.seek(ms * 1000);
  return session.frame(1, 0);
}

const JOINT = 'voters 3;@199ms voters S1 S2 S4 S5;@200ms partition S1 | S2 S3 S4 S5';

test.each([
  ['voters 4', [3], [3], [3]],
  ['off election-majority', [3], [2], [3]],
  ['off commit-majority', [3], [3], [2]],
  [JOINT, [3, 2], [3, 2], [3, 2]],
  [`off both-majorities;${JOINT}`, [3, 2], [3], [3]],
  ['@100ms crash S1 S2 S3 S4 S5', [3], [3], [3]],
])('with "%s", a frame says how many voters are needed', (lines, majority, election, commit) => {
  expect(currentConfiguration(frameAt(210, lines)).needed).toEqual({ majority, election, commit });
});

const REPLACED =
  'voters 3;set election-timeout 5s;set client-window 4;@100ms partition S1 C1 | S2 S3 S4 S5;' +
  '@100ms load C1 put after 0ms via S1;@200ms timeout S2;@400ms add S4;@700ms remove S1;@900ms crash S2';
const UNSYNCED = 'voters 3;@1s add S5;@1s cut S1->S2..S5;@1000001us';

test.each([
  ['an old leader has the longest log', `${REPLACED};@200ms crash S1;@1s restart S1;@1s heal`, 'S2 S3 S4'],
  ['only a replaced leader still leads', REPLACED, 'S2 S3 S4'],
  ['only a spare server runs', 'voters 3;@200ms add S4;@1s crash S1..S4', 'S1 S2 S3 S4'],
  ['no server runs', 'voters 3;@1s crash S1..S5', 'S1 S2 S3'],
  [
    'a change is lost with its leader',
    '@1s partition S1 | S2..S5;@1s remove S5;@1001ms crash S1',
    'S1 S2 S3 S4 S5',
  ],
  [
    'only a removed server has the last voters, from before its removal',
    '@900ms remove S4;@1s crash S3;@1s add S4;@1001ms partition S1 | S2..S5',
    'S1 S2 S3 S5',
  ],
  ['an unsynced change survives a crash', `${UNSYNCED} crash S1..S5`, 'S1 S2 S3 S5'],
  ['a power failure erases the only change', `${UNSYNCED} power-off S1..S3`, 'S1 S2 S3'],
  ['a power failure erases the second change', `${UNSYNCED} power-off S1..S5;@200ms add S4`, 'S1 S2 S3 S4'],
  [
    'only snapshots have the change before the erased one',
    `set snapshot-every 1;${UNSYNCED} power-off S1..S5;@200ms add S4`,
    'S1 S2 S3 S4',
  ],
  ['the cluster was recovered', '@1s crash S1..S3;@1s recover S4 S5', 'S4 S5'],
])('a frame has the voters when %s', (_, lines, voters) => {
  expect(frameAt(1050, lines).configuration.voters.join(' ')).toBe(voters);
});

test.each([
  ['voters 5', true],
  ['voters 3', false],
  ['voters 3;@200ms learner S4', false],
])('with "%s", a server between isolated voters can be elected: %s', (lines, canElect) => {
  const { reach } = frameAt(401, `${lines};@400ms partition S1 | S2 | S3`);
  expect(reachOf(reach, 'S4').canElect).toBe(canElect);
});

test.each(['remove', 'learner'])('after an uncommitted "%s S1", S1 can still be elected', (change) => {
  const lines = `voters 2;@100ms cut S1<->S2;@100ms ${change} S1;@120ms crash S1;@130ms restart S1;@130ms heal`;
  const { reach, configuration } = frameAt(140, lines);
  expect(reachOf(reach, 'S1').canElect).toBe(true);
  expect(configuration.voters).toEqual(['S1', 'S2']);
});
