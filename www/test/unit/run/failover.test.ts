// What the stage says about the latest write after its leader has crashed.

import { beforeAll, expect, test } from 'vitest';
import type { ServerFrame } from '../../../generated/engine.ts';
import { leaderOf } from '../../../run/explain/quorum.ts';
import { FRESH_RUN } from '../../../run/scenario/fresh-run.ts';
import { startEngine } from '../../engine.ts';
import { stage } from '../../stage.ts';

beforeAll(startEngine);

const EMPTY_CLUSTER = FRESH_RUN.replace(/^.* put .*\n/m, '');
const WRITE = '@200ms C1 put x=1 via S3\n';
const after = (script: string) => {
  const page = stage(EMPTY_CLUSTER + script, 3_000_000);
  while (page.view().narration?.isReading);
  return page;
};
const hasWrite = ({ log }: ServerFrame) => log.some(({ text }) => text === 'x=1');

test('wherever the crash interrupts a write, its fate and the reason are true', () => {
  const reasons = new Set<string>();
  for (let crashMs = 208; crashMs <= 252; crashMs += crashMs < 216 ? 1 : 12) {
    const page = after(`${WRITE}@${crashMs}ms crash S3`);
    const [said, end] = [page.sentence(), page.view().frame];
    const leader = leaderOf(end) as ServerFrame;
    expect(said.startsWith(`${leader.id} now leads`), said).toBe(true);
    expect(said.includes('x=1 survives'), said).toBe(leader.state.length > 0);
    expect(said.includes('x=1 is lost'), said).toBe(!hasWrite(leader) && end.servers.some(hasWrite));
    page.dispatch({ type: 'scrubbed', atUs: crashMs * 1000 - 1 });
    const wasCommitted = page.view().frame.servers.some(({ commitIndex }) => commitIndex === 2);
    expect(said.includes('It was committed'), said).toBe(wasCommitted);
    reasons.add(said.replaceAll(leader.id, 'L'));
  }
  expect([...reasons]).toEqual([
    'L now leads, and has added a no-op. There is no data to lose yet. Write a value, then crash L.',
    'L now leads, and x=1 is lost. It was never committed, so L could win without it.',
    'L now leads, and x=1 survives. It reached L before the election, and is now committed.',
    'L now leads, and x=1 survives. It was committed, so no server could win without it.',
  ]);
});

test.each([
  ['a rule is off', '@300ms off up-to-date-vote\n@400ms crash S3'],
  ['a disk was wiped', '@300ms wipe S1\n@400ms crash S3'],
  ['a follower has crashed', '@400ms crash S1'],
])('it says nothing about the write if %s', (_, script) => {
  expect(after(WRITE + script).sentence()).toMatch(/^S\d is the leader in term/);
});

test('a write to the new leader takes the place of the earlier one', () => {
  const page = after(`${WRITE}@400ms crash S3\n@401ms timeout S1\n@1s C1 put x=2 via S1`);
  expect(page.sentence()).toBe('x=2 is committed. Four of five servers are still a majority.');
});

test('it suggests no crash that would leave too few servers', () => {
  expect(after('@300ms crash S3 S4').sentence()).toMatch(/no data to lose yet\.$/);
});
