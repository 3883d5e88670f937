import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { initSync, Session } from '../../../pkg/raft_wasm.js';
import { summary } from '../../../run/explain/summary.ts';
import { aFrame, aServer } from '../../frames.ts';

beforeAll(() => {
  initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
});

test('the summary names the leader, deposed leaders, servers that are down, and groups without a majority', () => {
  const session = Session.open('raft 1\nseed 5\n@0ms timeout S1\n');
  const told = (ms: number, line?: string) => {
    session.playTo(ms * 1000, 1e6);
    if (line) session.command(line);
    return summary(session.frame(1, 10));
  };
  expect(told(5)).toBe('There is no leader: S1 is requesting votes in term 1.');
  expect(told(100)).toBe('S1 is the leader in term 1.');
  expect(told(200, 'crash S5')).toBe('S1 is the leader in term 1. S5 is down.');
  expect(told(300, 'partition S1 | S2 S3 S4')).toBe(
    'S1 is the leader in term 1. S5 is down. S1 has no majority, so it cannot win a new election or commit new entries.',
  );
  const other = told(1000);
  expect(other).toMatch(
    /^S[234] is the leader in term \d\. S1 believes it is the leader, but cannot commit new entries\. S5 is down\.$/,
  );
  expect(told(1100, 'heal')).toBe(other);
  expect(told(1500)).toMatch(/^S[234] is the leader in term \d\. S5 is down\.$/);
  expect(told(1600, 'crash S3 S4')).toMatch(
    /S3, S4 and S5 are down\. S1 and S2 have no majority, so they cannot win a new election or commit new entries\.$/,
  );
});

test('the summary of two-phase commit names the coordinator', () => {
  const frame = aFrame([aServer(1), aServer(2, { up: false })], { protocol: 'twoPhaseCommit' });
  expect(summary(frame)).toBe('S1 is the coordinator. S2 is down.');
});

test('the summary names a server that waits for its disk, but not for a usual write', () => {
  const text = 'raft 1\nset storage blocking\n@0ms timeout S1\n@500ms C1 put x=1 via S1\n';
  const told = (extra: string, ms: number) => {
    const session = Session.open(text + extra);
    session.playTo(ms * 1000, 1e6);
    return summary(session.frame(1, 10));
  };
  expect(told('@400ms set fsync S1 300ms', 600)).toBe(
    'S1 is the leader in term 1. S1 is waiting for its disk.',
  );
  expect(told('@400ms set fsync S1 10ms', 520)).toBe('S1 is the leader in term 1.');
});

test.each([
  [
    ['cut S1->S3', 'cut S2->S3', 'cut S4->S3', 'cut S5->S3'],
    ' S3 gets no replies, so it cannot commit new entries.',
  ],
  [
    ['cut S1->S3', 'cut S3->S2', 'pause S4'],
    ' S4 is paused. S3 gets too few replies, so it cannot commit new entries.',
  ],
  [['cut S1->S3', 'cut S2->S3'], ''],
])('after %j, the summary says whether the leader can commit', (faults, expected) => {
  const session = Session.open('raft 1; @0ms timeout S3');
  session.playTo(200_000, 1e6);
  for (const fault of faults) session.command(fault);
  expect(summary(session.frame(1, 10))).toBe(`S3 is the leader in term 1.${expected}`);
});
