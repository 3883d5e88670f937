// What frames say about majorities.

import { beforeAll, expect, test } from 'vitest';
import { canDecide, currentConfiguration, reachedBy, reachOf } from '../../explain/quorum.ts';
import type { Frame } from '../../generated/engine.ts';
import { ENGINE, startEngine } from '../engine.ts';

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

test('a frame names learners, and servers that have missed a membership change', () => {
  expect(frameAt(400, 'voters 5').opposition).toEqual([]);
  expect(frameAt(400, 'voters 3;@200ms learner S4').opposition).toEqual([
    { servers: ['S4'], opponents: ['S1', 'S2', 'S3', 'S4', 'S5'] },
    { servers: ['S5'], opponents: ['S1', 'S2', 'S3', 'S4'] },
  ]);
});

test.each([
  JOINT,
  `off both-majorities;${JOINT}`,
  'voters 3;@200ms add S4',
  'voters 3;off up-to-date-vote;@200ms add S4',
  'voters 1;off election-majority;@200ms learner S2',
  'off commit-majority;@190ms partition S1 S2 S3 | S4 S5;@200ms remove S5;@300ms crash S1',
])('after "%s", the page and the engine agree about both sides of every split', (lines) => {
  const all = ['S1', 'S2', 'S3', 'S4', 'S5'];
  for (let split = 1; split < 16; split++) {
    const side = (bit: number) => all.filter((_, i) => ((split >> i) & 1) === bit).join(' ');
    const frame = frameAt(311, `${lines};@310ms partition ${side(0)} | ${side(1)}`);
    for (const id of all) {
      const ids = reachedBy(frame, id);
      expect(reachOf(frame.reach, id), ids.join()).toMatchObject({
        canElect: canDecide(frame, ids, 'election'),
        canCommit: canDecide(frame, ids, 'commit'),
      });
    }
  }
});
