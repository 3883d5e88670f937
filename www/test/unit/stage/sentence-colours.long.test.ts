// @vitest-environment happy-dom

import { beforeAll, expect, test } from 'vitest';
import { termClass } from '../../../diagrams/types.ts';
import { svgLines } from '../../../features/figures/export/svg.ts';
import { element, opened } from '../../drawn-figure.ts';
import { drawnPage, loadPage } from '../../drawn-page.ts';

beforeAll(loadPage);

/** The coloured words, each with the term whose colour it has. */
const mentions = (root: Element) =>
  Array.from(root.querySelectorAll('.mention'), (one) => {
    const term = [0, 1, 2, 3].find((n) => one.classList.contains(termClass(n)));
    return `${one.textContent}: ${term}`;
  });

const figure = (text: string, attributes = '') =>
  opened(element(`<raft-playground show="cluster logs" ${attributes}>${text}</raft-playground>`));

test('a crashed server is grey, and a removed entry keeps the colour of its own term', async () => {
  const page = await drawnPage('?scenario=two-may-crash&view=stage&at=1s');
  for (const label of ['Play', 'Pause', 'Write']) await page.click(label);
  await page.click('Crash');
  expect(mentions(page.root)).toEqual(['S3: 0']);
  page.dispatch({ type: 'scrubbed', atUs: 1_500_000 });
  await page.settle();
  await page.click('Restart');
  const removal = page.view().narration?.steps.find(({ text }) => text.includes('removes'));
  page.dispatch({ type: 'scrubbed', atUs: removal?.atUs ?? 0 });
  await page.settle();
  expect(mentions(page.root)).toEqual(['S3: 3', 'x=5: 2']);
});

const STEPS = 'servers Alice Bob Carol\nleader Alice\nelect Bob';

test('the result of a step is coloured, with the author’s names', async () => {
  const page = await figure(STEPS);
  await page.seek(page.view().scenario.endUs / 1000);
  expect(mentions(page.root).slice(0, 2)).toEqual(['Bob: 2', 'term 2: 2']);
});

test('so is the caption of a still, also in a file', async () => {
  const { root } = await figure(STEPS, 'storyboard');
  const lines = [...root.querySelectorAll('.still-caption')].flatMap((line) => svgLines(line));
  expect(lines.join()).toMatch(/<tspan[^>]+>Bob<\/tspan> wins <tspan[^>]+>term 2<\/tspan>/);
});

test.each(['', 'storyboard'])('an author’s sentence stays plain %s', async (attributes) => {
  const page = await figure('raft 1\n@0ms timeout S1\n@90ms say "S1 leads term 1."\n@95ms end', attributes);
  await page.seek(91);
  expect(page.root.textContent).toContain('S1 leads term 1.');
  expect(mentions(page.root)).toEqual([]);
});

test('a replaced entry has the colour of its own term, although no log has it any more', async () => {
  const page = await figure(
    'servers A B C; set no-op off; leader A; put x=1 to nobody; elect B by C; put x=2 via B',
  );
  await page.seek(page.view().scenario.endUs / 1000);
  expect(mentions(page.root)).toEqual(expect.arrayContaining(['x=2: 2', 'entry 1: 1']));
});
