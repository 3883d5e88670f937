import { beforeAll, expect, test, vi } from 'vitest';
import * as engines from '../../../base/engine/engine.ts';
import { mistakesIn } from '../../../embed/ahead/mistakes.ts';
import { parseAnswerFile } from '../../../run/scenario/answer-file.mjs';
import { ENGINE, startEngine } from '../../engine.ts';

beforeAll(() => {
  startEngine();
  const spy = vi.spyOn(engines, 'engine').mockResolvedValue(ENGINE);
  return () => spy.mockRestore();
});

const TOP =
  '---\nkeywords: a\nrelated: b\nlesson: c\nscenario: d\n---\n# Why?\nBecause.\n```raft\nservers A B C\n';
const mistakes = (lines: string) => mistakesIn(parseAnswerFile(`${TOP}${lines}\n\`\`\``, 'mine'));

test.each([
  ['leader A\nelekt B', 12, 'elekt'],
  ['#| show: lgos\nleader A', 11, 'show'],
  ['crash B C\nleader A', 12, 'stops'],
  ['case "One"\nleader A\ncase "Two"\nleader B\nexpect leader A', 15, 'expect leader A'],
  ['@1s end\nexpect leader A at 1ms', 12, 'expect leader A'],
])('a mistake in %j has the line of the Markdown file', async (lines, line, word) => {
  expect(await mistakes(lines)).toEqual([expect.stringMatching(`^questions/mine.md:${line}: .*${word}`)]);
});

test('a correct story has none', async () => {
  expect(await mistakes('#| names: C1=Ann\nleader A\nput x=1\nexpect leader A')).toEqual([]);
});
