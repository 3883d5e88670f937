// @vitest-environment happy-dom

// Each line of a figure has its effect, or its author gets a warning.

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { articleText } from '../../../../../scripts/site/article-text.mjs';
import { finish } from '../../../../base/engine/sliced.ts';
import { warningsOf } from '../../../../features/figures/state/warnings.ts';
import { figureSceneOf } from '../../../../stage/scene/figure-link.ts';
import { readFigureText } from '../../../../stage/scene/figure-text.ts';
import { surveyRun } from '../../../../stage/state/run-survey.ts';
import { draftOf } from '../../../../tools/editor/options/draft.ts';
import { element, opened } from '../../../drawn-figure.ts';
import { loadPage } from '../../../drawn-page.ts';

beforeAll(loadPage);

const figure = (lines: string) => `raft 1\n${lines}\nservers 3\n@0ms timeout S1\n@300ms end\n`;
const embedded = (text: string) => opened(element(`<raft-playground>${text}</raft-playground>`));

test.each([
  ['# | show: logs', '“#| show: logs”'],
  ['seed 2 #| loop: true', 'on a line of its own'],
  ['#| servers: 5', 'Write “servers 5”'],
  ['#| fig-cap: |\n#|   An election', 'Did you mean “caption”?'],
  ['#| echo: false', 'no field “echo”'],
  ['#| @100ms crash S1', 'is ignored'],
  ['#| show: logs\n#| show: cluster', 'sets “show” again'],
  ['#| hide:\n#|   - everything', 'The lines below'],
  ['#| names: A B C', '“A, B, C”'],
  ['#| names: S1: A', '“S1=A”'],
  ['#| names: A, B, C # why', '“C # why” is shown'],
  ['#| names: [A, B', 'bracket'],
  ['#| names: A, B, C, D', 'S4'],
  ['#| select: S7', 'S7'],
  ['#| lang: de', 'no labels in “de”'],
  ['#| index: 3\n#| show: cluster', '“logs”'],
  ['#| follow: C1\n#| show: cluster', '“sequence”'],
  ['#| zoom: 0ms..100ms', '“clip”'],
  ['#| at: 2s', 'after the end'],
  ['#| at: 10ms\n#| clip: 20ms..90ms', 'outside the clip'],
  ['#| controls: none', 'Choose its moment'],
  ['#| stops: all', 'without steps'],
  ['#| steps: true', 'no field “steps”'],
  ['#| step: 2', 'without “lesson”'],
  ['#| tab: events', 'workbench'],
  ['#| panel: reads', 'in a figure'],
  ['#| show: terms\n#| view: cluster', 'in the view'],
  ['@100ms restart S2', 'had no effect'],
  ['expect can-win S2', 'does not hold'],
])('%j gets a warning, and no error', (lines, message) => {
  expect(finish(warningsOf(figure(lines)))).toMatchObject([
    { line: 2, message: expect.stringContaining(message) },
  ]);
  expect(readFigureText(figure(lines)).errors).toEqual([]);
});

test.each([
  '# #| show: logs\n#| # show: logs\n#|---|\n#| S1 | leader |\n# | at | term |',
  '@1ms say "Write #| show: logs"',
  '#| names: S1=Node A\n#| lang: en_US\n#| at: end',
  '#| figure: false\n#| echo: false',
])('%j gets no warning', (lines) => {
  expect(finish(warningsOf(figure(lines)))).toEqual([]);
});

test('an attribute can give a line its effect', () => {
  expect(finish(warningsOf(figure('#| index: 3\n#| show: cluster'), new Map([['show', 'logs']])))).toEqual(
    [],
  );
});

test('the figures of the examples, the manual and the article get no warning', () => {
  const files = readdirSync('examples/figures').filter((name) => name.endsWith('.raft'));
  const texts = files.map((name) => readFileSync(`examples/figures/${name}`, 'utf8'));
  for (const post of [
    'README.md',
    'docs/STEPS.md',
    'docs/EMBEDDING.md',
    'docs/PUZZLES.md',
    'www/site/start/article.md',
    'www/site/start/article.zh.md',
  ])
    texts.push(...(articleText(post).match(/(?<=^```raft\n).*?(?=^```)/gms) ?? []));
  expect(texts.length).toBeGreaterThan(30);
  for (const text of texts) expect.soft(finish(warningsOf(text)), text).toEqual([]);
});

test.each([
  [figure('#| at: end'), 300_000],
  [figure('#| at: end\n#| clip: 0ms-90ms'), 90_000],
  ['raft 1\n#| at: end', 5_000_000],
])('%j opens at its end', async (text, atUs) => {
  expect((await embedded(text)).scene().atUs).toBe(atUs);
  expect(figureSceneOf(text).atUs).toBe(atUs);
});

test.each(['', '#| storyboard: true', '#| cases: [A: seed 1, B: seed 2]'])(
  'the logs stay at `index` with %j',
  async (line) => {
    const page = await embedded(
      figure(`#| show: terms\n#| index: 10\n${line}\nbegin S1 log${' 7'.repeat(45)}\n@0ms say "Look."`),
    );
    for (const ms of [0, 200]) {
      await page.seek(ms);
      const texts = Array.from(page.root.querySelectorAll('.logs text'), (one) => one.textContent.trim());
      expect(page.root.querySelector('.log-index')?.textContent.trim()).toBe('10');
      expect(texts.filter((text) => text === '7').length).toBeGreaterThan(5);
    }
  },
);

test('the preview of a still without `at` shows what its readers see', async () => {
  const text = 'raft 1\n#| show: terms\n#| controls: none\nbegin S1 log 3 3 4';
  expect([draftOf(text, surveyRun(text, 0)).momentUs, (await embedded(text)).scene().atUs]).toEqual([0, 0]);
});
