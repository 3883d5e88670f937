// @vitest-environment happy-dom

// The stories that clicks in the editor write, and what the lines of sentences and notes offer.

import { beforeAll, describe, expect, test } from 'vitest';
import { openSession } from '../../../base/engine/engine.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { wouldLoseStops } from '../../../tools/editor/all-stops.ts';
import { EXAMPLES, exampleText } from '../../../tools/editor/examples.ts';
import { withTryIfFailing } from '../../../tools/editor/failing-step.ts';
import { type Reply, StepOffers } from '../../../tools/editor/prompts.ts';
import { errorsOf, readingOf } from '../../../tools/editor/reading.ts';
import { resultsOf } from '../../../tools/editor/results.ts';
import { startEngine } from '../../engine.ts';

beforeAll(() => void startEngine());

const resultAt = (text: string, line: number) => finish(resultsOf(readingOf(text))).get(line);

/** The line that these buttons write at the end of a text. */
function lineOf(text: string, [button, ...labels]: string[]): string {
  const reading = readingOf(text);
  const session = openSession(text);
  session.seek(reading.lines.at(-1)?.atUs ?? 0);
  let reply: Reply =
    new Map(new StepOffers(reading, session.frame(1, 0)).buttons()).get(button ?? '') ?? null;
  session.free();
  let [chosen, hasOption] = [[] as string[], false];
  for (const label of labels) {
    if (reply === null || typeof reply === 'string') throw new Error(`Nothing asks for ${label}.`);
    const typed: string = reply.field?.value ?? '';
    const id = reply.candidates.find((one) => reading.names.get(one) === label);
    if (label === reply.option) hasOption = true;
    else if (id && reply.most === 1) reply = reply.answer([id], typed);
    else if (id) chosen = [...chosen, id];
    else if (label === 'Add') reply = reply.answer(chosen, typed, hasOption);
    else reply = reply.shortcuts?.find(([one]) => one === label)?.[1](typed, hasOption) ?? null;
  }
  if (typeof reply !== 'string') throw new Error(`${button} has written no line.`);
  return reply;
}

describe('clicks alone make', () => {
  test.each([
    [
      'a lost election',
      'servers A B C',
      ['Elect…, A, Everyone', 'Write…, B, Add', 'Crash…, A', 'Elect…, C, Everyone'],
      'elect A; put x=1 to B; crash A; try elect C',
      /^C cannot win/,
    ],
    [
      'a split vote',
      'servers A B C D',
      ['Elect…, A, One round only, B, Add', 'Elect…, C, One round only, Everyone'],
      'timeout A to B; timeout C',
      /2 of 4/,
    ],
    [
      'a stale read',
      'servers A B C',
      [
        'Elect…, A, Everyone',
        'Write…, Everyone',
        'Split…, A, Add',
        'Elect…, B, Everyone',
        'Write…, Everyone',
        'Read…, A, Leader alone',
      ],
      'elect A; put x=1; partition A | B C; elect B; put x=2; get x leader-local via A',
      /stale/,
    ],
    [
      'a read in the usual mode',
      'servers A B C\nset reads lease\nleader A',
      ['Read…, The leader, Lease'],
      'get x',
      /reads/,
    ],
  ])('%s', async (_, start, clicks, steps, result) => {
    const lines = start.split('\n');
    for (const labels of clicks) {
      const text = lines.join('\n');
      lines.push(await withTryIfFailing(text, lines.length, lineOf(text, labels.split(', '))));
    }
    expect(lines.slice(-clicks.length).join('; ')).toBe(steps);
    const last = readingOf(lines.join('\n')).lines.at(-1)?.step?.result;
    expect(last).toMatchObject({ stopsRun: false, sentence: expect.stringMatching(result) });
  });
});

test('a step gets no `try` for the failure of a later one', async () =>
  expect(await withTryIfFailing('servers A B C\nleader A', 1, 'crash A')).toBe('crash A'));

describe('the first sentence', () => {
  const STEPS = 'servers A B C\nleader A\nput x=1\ncrash A';

  test.each([
    [STEPS, true],
    ['servers 3', true],
    [`#| storyboard: true\n${STEPS}`, true],
    [`#| stops: say\n${STEPS}`, false],
    [`#| controls: play\n${STEPS}`, false],
    [`${STEPS}\nsay "Mine."`, false],
    ['servers 3\n@1s crash S1', false],
  ])('would cost %j its stops: %s', (text, expected) =>
    expect(wouldLoseStops(readingOf(text))).toBe(expected),
  );

  test('does not count the step before a fork, which is a stop', () => {
    const text =
      'servers A B C\nleader A\nput x=1\nsay "Written."\ncrash A\ncase "B"\nelect B\ncase "C"\nelect C';
    expect(resultAt(text, 4)?.text).toBe('Next skips 1 step');
  });

  test('offers to keep the steps as stops', () => {
    const text = `${STEPS}\nsay "A is gone."`;
    const result = resultAt(text, 5);
    expect(result).toMatchObject({ text: 'Next skips 2 steps', offer: { needsCursor: false } });
    const edited = result?.offer?.choices[0]?.edited() ?? '';
    expect(edited).toBe(`#| stops: all\n${text}`);
    expect([resultAt(edited, 1), resultAt(edited, 6)]).toEqual([undefined, undefined]);
  });
});

describe('a note', () => {
  const STEPS = 'servers A B C\nleader A\nnote A:1 "a \\"no-op\\"" # why\nput x=1\nput x=2\ncrash B';
  const TIMED =
    'servers 3\n@0ms timeout S1\n@100ms note S1->S2 "here"\n@200ms crash S2\n@300ms crash S3\n@1s end';

  test.each([
    [STEPS, 'shows until the end', ['3', '4', '5']],
    [`${STEPS}\nsay "Later."`, 'shows until line 6', ['3', '4', '5']],
    [`${STEPS}\nnote A:1 ""`, 'shows until line 5', ['3', '4']],
    [STEPS.replace('put x=1', 'say "Its own."\nput x=1'), 'shows until the end', ['4', '5', '6']],
    [TIMED, 'shows until the end', ['3', '4']],
  ])('in %j %s, and can end earlier', (text, shown, lines) => {
    const result = resultAt(text, 3);
    expect(result?.text).toBe(shown);
    expect(result?.offer?.choices.map(({ label }) => label)).toEqual(lines);
    for (const { label, edited } of result?.offer?.choices ?? []) {
      expect(resultAt(edited(), 3)?.text).toBe(
        label === '3' ? 'shows only here' : `shows until line ${label}`,
      );
      expect(edited().match(/ ""$/gm)).toHaveLength(1);
    }
  });

  test.each(EXAMPLES)('or a sentence in the example %s offers only valid texts', (name) => {
    const text = exampleText(name) ?? 'missing';
    const offered = [...finish(resultsOf(readingOf(text))).values()].flatMap(
      ({ offer }) => offer?.choices ?? [],
    );
    for (const one of [text, ...offered.map(({ edited }) => edited())]) expect(errorsOf(one), one).toBeNull();
  });
});
