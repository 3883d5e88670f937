// The exact words of steps in special cases. steps.long.test.ts checks that all steps are true.

import { beforeAll, expect, test } from 'vitest';
import { startEngine } from '../../engine.ts';
import { narrationOf, sentence, told } from '../../stories.ts';

beforeAll(startEngine);

test.each([
  ['timeout S1', 'Each has an election timer.'],
  ['crash S1;@0ms timeout S1', 'S1 crashed.'], // a crashed server has no timer
])('after "@0ms %s" the first step promises no wait and no timeout', (line, aside) => {
  expect(told(`raft 1;servers 3;@0ms ${line};@1s end`)[0]).toBe(
    `Three servers start without a leader. ${aside}`,
  );
});

test('a removed server that still runs does not make the others a majority', () => {
  const { narration, session } = narrationOf(
    'raft 1;servers 3;@0ms timeout S1;@100ms cut S1->S3;@101ms remove S3;@200ms crash S2',
  );
  while (session.lookAhead(201_000, 1000) < 201_000) {}
  narration.readOn(201_000);
  expect(narration.steps.map(sentence)).toContain('S2 crashed. Only one of two is left: no majority.');
});

test('a write that the picture no longer shows is not named', () => {
  const steps = told('raft 1;servers 3;@0ms crash S1 S2 S3;@1ms C1 put x=1;@2ms C1 put x=2;@5s end');
  expect(steps.filter((step) => step.includes('stops waiting'))).toEqual([
    'C1 stops waiting for an answer. It cannot know whether its change will be written.',
    'C1 stops waiting for an answer. It cannot know whether x=2 will be written.',
  ]);
});

test('a second sentence about the same server begins with a pronoun', () => {
  const at = (first: string, second: string) => told(`raft 1;servers 3;@9ms ${first};@9ms ${second};@1s end`);
  expect(at('backup S1', 'pause S1')).toContain('S1’s disk is backed up. It is paused.');
  expect(at('pause S1', 'backup S1')).toContain('S1 is paused. Its disk is backed up.');
  expect(at('pause S1', 'backup S2')).toContain('S1 is paused. S2’s disk is backed up.');
});
