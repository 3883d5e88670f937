// Answers in links are judged, and those that an earlier release made keep their meaning.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { judgeAnswer } from '../../../../features/puzzles/answer.ts';
import { unescaped } from '../../../../run/scenario/link-escapes.ts';
import { readScene, withDefaults } from '../../../../stage/scene/scene.ts';
import { ENGINE, startEngine } from '../../../engine.ts';

beforeAll(startEngine);

/** For each puzzle of 0.15.0: its ID, and a link with its answer. An impossible puzzle's answer has no moves. Never change a row. */
const RELEASED: Record<string, { id: string; moves: number; answer: string }> = JSON.parse(
  readFileSync('www/test/released-puzzles.json', 'utf8'),
);

function verdictOn(link: string) {
  const { text = '', notes = [] } = ENGINE.readLink(link) ?? {};
  const { stated } = readScene(new Map(notes.map(([name, value]) => [name, unescaped(value)])));
  return judgeAnswer(withDefaults(stated), text);
}

test.each(Object.entries(RELEASED))('the released answer to %s is right, with its ID', (_, released) => {
  const { isRight, sentence } = verdictOn(released.answer);
  expect(isRight, sentence).toBe(true);
  expect(sentence).toContain(released.id);
  expect(sentence).toContain(released.moves > 0 ? `Solved in ${released.moves} move` : 'prevents the goal');
});

const POSITION = '#raft+1/servers+5/leader+S1/put+x=1+to+S2/start/move-by-move';
const OWN = '/goal=copies+x=1+0/allow=elect,replicate';

test.each([
  [`/elect+S3/replicate+via+S3${OWN}`, true, 'Solved in 2 moves. The puzzle’s ID is 767B-A37B.'],
  [OWN, false, 'The link has a puzzle, but no answer.'],
  [`/elect+S3${OWN}`, false, 'The answer does not reach “x=1 is in no log”.'],
  [`/wipe+S1+S2/allow=wipe/puzzle=lost-write`, false, 'In the answer, “wipe S1” is not an allowed move.'],
  [`${OWN}/claim=log-check`, false, 'Only the puzzle’s author can judge that.'],
  [`${OWN}/claim=log-check/impossible=log-check`, false, 'Only the puzzle’s author can judge that.'],
  ['/puzzle=lost-write/claim=log-check/impossible=log-check', false, 'which is wrong.'],
  ['/puzzle=nothing', false, 'There is no puzzle “nothing”.'],
  ['/goal=fly/allow=elect', false, 'The puzzle’s “goal” is wrong.'],
])('the link that ends with %s is right: %s', (rest, isRight, sentence) => {
  expect(verdictOn(POSITION + rest)).toEqual({ isRight, sentence: expect.stringContaining(sentence) });
});

// Without `one-vote`, `elect S3 by S2` reaches the goal too.
test.each([
  ['one-vote', 'but both may prevent it.'],
  ['synced-ack', 'which is wrong.'],
  ['no-rule', 'which is wrong.'],
])('a rule is wrong only if the search has ruled it out: %s', (rule, sentence) => {
  const link = `#raft+1/servers+3/elect+S1+by+S2/start/move-by-move/puzzle=same-term/claim=${rule}`;
  expect(verdictOn(link).sentence).toContain(sentence);
});
