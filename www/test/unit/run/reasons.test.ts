// The engine's facts, and the reasons that the stage and the workbench give with them.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import { censusOf } from '../../../diagrams/cluster/islands.ts';
import { describeEvent } from '../../../run/explain/events.ts';
import { hasMajority, reachedBy } from '../../../run/explain/quorum.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { narrationOf } from '../../stories.ts';

beforeAll(startEngine);

/** The step in which S1 is refused, if the servers begin with these logs. */
function refusalWith(logs: string, more = '') {
  const begins = logs.split('/').map((log, i) => `begin S${i + 1} log ${log}`);
  const { narration, session } = narrationOf(
    `raft 1;${begins.join(';')};set latency 10ms;${more}@1ms timeout S1;@60ms end`,
  );
  const step = narration.steps.find(({ kind }) => kind === 'refused');
  const trace = new TraceReader(session);
  const event = trace.event(step?.seq ?? -1);
  return { stage: step?.aside, workbench: event && describeEvent(event, trace).why };
}

test.each([
  ['1 1 2 2/1 1 3/1 1 2/1 1/1 1', 'Its own log ends in a later term.', 'it ends in a later term'],
  ['1/1 1 3', 'Its own log ends in a later term.', 'it ends in a later term'],
  ['1 1/1 1 1', 'S1’s log lacks entries that it has.', 'it is longer'],
  ['empty/1', 'S1’s log lacks entries that it has.', 'it is longer'],
  ['1 1/1 1 1/1 2', 'Their logs are more up to date.', 'more up to date'],
])('with the logs %s, the stage and the workbench give the same reason', (logs, stage, workbench) => {
  expect(refusalWith(logs)).toEqual({ stage, workbench: expect.stringContaining(workbench) });
});

test('without the rule that terms come first, the longer log is the reason', () => {
  expect(refusalWith('1 2/1 1 1', 'off term-before-index;').stage).toBe(
    'S1’s log lacks entries that it has.',
  );
});

test.each([
  ['figure-8-e', 'x=1 is committed: an entry of the leader’s own term reached a majority.'],
  ['broken/own-term-commit', 'S1 commits x=1 without an entry of its own term.'],
])('%s tells how an entry of an earlier term is committed', (name, sentence) => {
  const { narration } = narrationOf(readFileSync(`scenarios/${name}.raft`, 'utf8'));
  expect(narration.steps.map(({ text }) => text)).toContain(sentence);
});

test.each([
  ['heal', 'S1', 'S1 S2 S3 S4 S5', true],
  ['partition S1 S2 | S3 S4 S5 C1', 'S2', 'S1 S2', false],
  ['partition S1 S2 | S3 S4 S5 C1', 'C1', 'S3 S4 S5', true],
  ['partition S1 S2 | S4 S5', 'S5', 'S3 S4 S5', true],
  ['cut S1->S2;cut S2->S3;pause S4', 'S2', 'S2 S5', false],
  ['set loss S1->S2 S2->S3 100%;pause S4', 'S2', 'S2 S5', false],
  ['set loss 100%;set loss S1<->S2 99%', 'S2', 'S1 S2', false],
  ['crash S3 S4 S5;off commit-majority', 'S1', 'S1 S2', true],
])('after "%s", %s reaches %s', (commands, name, reached, isEnough) => {
  const session = ENGINE.open('raft 1');
  session.command(commands);
  const frame = session.frame(1, 0);
  expect([reachedBy(frame, name).join(' '), hasMajority(frame, name)]).toEqual([reached, isEnough]);
});

test('the facts at an event agree with the frame there, in any order and on any branch', () => {
  const session = ENGINE.open('raft 1;@0ms load C1 put every 20ms;@1s crash leader');
  session.seek(9_000_000);
  expect(session.eventCount()).toBeGreaterThan(8_192); // beyond the second checkpoint
  session.seek(500_000);
  const texts = [session.text()];
  session.command('crash S2');
  texts.push(session.text());
  for (const [branch, ms] of [
    [0, 600],
    [1, 900],
    [0, 1500],
    [0, 9000],
    [0, 0],
  ] as const) {
    session.changeTo(texts[branch] ?? '');
    session.seek(ms * 1000);
    const { seq, servers } = session.frame(1, 500);
    session.toStart();
    servers.forEach(({ id, up, role, term, votes, log }, i) => {
      expect(session.roleAt(seq, i + 1)).toEqual({ name: id, isUp: up, role, term, votes });
      expect(session.logAt(seq, i + 1, 1, 500)).toEqual(log);
    });
  }
});

test.each([
  ['@200ms remove S5;@300ms remove S4', 'S1 S2 | S3 S4 S5', 'One side has a majority.', [true, false]],
  [
    '@100ms remove S5;@200ms remove S4;@300ms remove S3',
    'S1 S2 | S3 S4 S5',
    'One side has a majority.',
    [true, false],
  ],
  ['@300ms remove S5', 'S1 S2 | S3 S4 S5', 'Neither side has a majority.', [false, false]],
  [
    'voters 3;@200ms learner S4;@300ms learner S5',
    'S1 S4 S5 | S2 S3',
    'The leader has no majority.',
    [false, true],
  ],
  // S5 was never added, and knows only the first voters.
  ['voters 3;@200ms add S4', 'S1 S4 | S2 S3 S5', 'Neither side has a majority.', [false, false]],
  ['voters 3;@300ms voters S1 S4 S5', 'S1 S4 | S2 S3 S5', 'One side has a majority.', [true, false]],
  // Only S1 has the joint configuration, so S2 and S3 can elect a leader without it.
  ['voters 3;@399ms voters S1 S4 S5', 'S1 S2 S3 | S4 S5', 'One side has a majority.', [true, false]],
  ['voters 3;@399ms voters S1 S4 S5', 'S1 S2 | S3 S4 S5', 'Neither side has a majority.', [false, false]],
])('after "%s", the stage and the islands agree about %s', (changes, sides, aside, verdicts) => {
  const { narration, session } = narrationOf(
    `raft 1;servers 5;${changes};@0ms timeout S1;@400ms partition ${sides};@1s end`,
  );
  expect(narration.steps.find(({ text }) => text.includes('can no longer reach'))?.aside).toBe(aside);
  session.seek(401_000);
  const frame = session.frame(1, 0);
  expect(frame.groups?.map((group) => !censusOf(group, frame).isMinority)).toEqual(verdicts);
});
