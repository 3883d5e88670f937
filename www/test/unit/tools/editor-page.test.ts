// @vitest-environment happy-dom

// The page *Editor* without its view: the results and moments of lines, and the lines that clicks write.

import { beforeAll, describe, expect, test } from 'vitest';
import {
  lineBeforeCommand,
  lineBeforeStep,
  withSayReplaced,
  withServerCount,
  withSwitch,
} from '../../../app/text-editor/line-edits.ts';
import { openSession } from '../../../base/engine/engine.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { EXAMPLES, exampleText } from '../../../tools/editor/examples.ts';
import { type Reply, StepOffers } from '../../../tools/editor/prompts.ts';
import { errorsOf, lineAtMoment, momentAfter, readingOf } from '../../../tools/editor/reading.ts';
import { resultsOf } from '../../../tools/editor/results.ts';
import { startEngine } from '../../engine.ts';

beforeAll(() => void startEngine());

/** Each row is a line, and what it must show. */
function expectResults(...rows: [line: string, result?: RegExp][]): void {
  const results = finish(resultsOf(readingOf(rows.map(([line]) => line).join('\n'))));
  for (const [i, [line, expected = /^$/]] of rows.entries()) {
    const result = results.get(i + 1);
    expect(result ? `${result.look}: ${result.text}` : '', line).toMatch(expected);
  }
}

describe('each line shows its result', () => {
  test('with steps', () =>
    expectResults(
      ['#| autoplay: true', /^warning: .*“playing”/],
      ['servers A B C'],
      ['leader A; put x=1 to B', /^plain: A .*term 1; .*2 of 3/],
      ['expect leader A', /^plain: holds/],
      ['expect leader B', /^warning: does not hold/],
      ['crash A'],
      ['try elect C', /^warning: C cannot win.*at most 1 of 3 votes/],
      ['elect C', /^failed: C cannot win/],
      ['expect leader C', /^unreached/],
    ));

  test('with advice', () =>
    expectResults(
      ['servers A B C'],
      ['leader A', /^plain: A wins term 1$/],
      ['hold AppendEntriesReply B->A'],
      ['put x=1 to B', /committed\. B still acknowledges .*“hold all AppendEntriesReply B->A”/],
    ));

  test('with times, in any order', () =>
    expectResults(
      ['servers 3'],
      ['@500ms C1 get x', /^plain: returns 1 after/],
      ['@0ms timeout S1', /^plain: S1 is elected at/],
      ['@200ms C1 put x=1', /^plain: acknowledged/],
      ['@700ms restart S2', /^warning/],
      ['@1s end'],
      ['expect leader S2', /^warning: does not hold/],
    ));

  test('or its error', () => {
    const errors = errorsOf('#| show: nothing\nleader S1\ncrsh S1\ncrash S9');
    expect([...(errors?.results.keys() ?? [])]).toEqual([1, 3, 4]);
  });
});

test.each(EXAMPLES)('in the example %s, the mark finds the moment of each line', (name) => {
  const reading = readingOf(exampleText(name) ?? 'missing');
  for (const { atUs } of reading.lines.filter(({ isExpectation }) => !isExpectation))
    expect(momentAfter(reading, lineAtMoment(reading, atUs))).toBe(atUs);
});

function linesOf(reply: Reply): string[] {
  if (reply === null || typeof reply === 'string') return reply ? [reply] : [];
  const typed = reply.field?.value || 'a "b" \\ # 北京';
  const replies = (hasOption: boolean) => [
    ...[1, reply.most ?? 2].map((count) => reply.answer(reply.candidates.slice(0, count), typed, hasOption)),
    ...(reply.shortcuts ?? []).map(([, one]) => one(typed, hasOption)),
  ];
  return [false, true].flatMap(replies).flatMap(linesOf);
}

test.each([
  'servers 甲 乙 丙 丁\nleader 甲\nisolate 甲\nleader 乙\ncrash 丁\n',
  'servers 4\nvoters 3\n@0ms timeout S1\n@1s ',
  'protocol two-phase-commit\n@1s ',
])('every click writes a valid line after %j', (start) => {
  const reading = readingOf(`${start}heal`);
  const session = openSession(reading.text);
  session.seek(reading.scenario.endUs);
  const frame = session.frame(1, 0);
  session.free();
  const offers = new StepOffers(reading, frame);
  const all = [...offers.buttons(), ...frame.servers.flatMap((server) => offers.menu(server))];
  for (const line of new Set(all.flatMap(([, reply]) => linesOf(reply))))
    expect(errorsOf(start + line), line).toBeNull();
});

test('a new line goes after the header, and before the end', () => {
  const steps = 'servers 3\nset no-op off\n#| show: logs\nleader S1\nend\n';
  expect([1, 4, 6].map((line) => lineBeforeStep(steps, line))).toEqual([3, 4, 4]);
  const timed = 'servers 3\n@1s heal\n@1s heal\n@2s end';
  expect([0, 1e6, 2e6].map((atUs) => lineBeforeCommand(timed, 2, atUs))).toEqual([1, 2, 3]);
});

test('an option changes only its own statement', () => {
  const text = 'servers B X # mine\nleader B\nset no-op on';
  expect(withServerCount(text, 4)).toBe(text.replace('B X', 'B X A C'));
  expect(withSwitch(text, 'no-op', false)).toBe(text.replace('\n', '\nset no-op off\n'));
  expect(withSwitch(withSwitch(text, 'no-op', false), 'no-op', true)).toBe(text);
  expect(withSayReplaced('@1s heal; @2s  say "a; say" # b', 'say "c"')).toBe('@1s heal; @2s  say "c" # b');
});
