// @vitest-environment happy-dom

// An author's own puzzle on the stage: its wider offers, its choice of rules, and what its links reveal.

import { readFileSync } from 'node:fs';
import { beforeAll, beforeEach, expect, test } from 'vitest';
import { RULES } from '../../../../generated/rules.ts';
import { figureSnippet } from '../../../../tools/editor/publish.ts';
import { loadPage } from '../../../drawn-page.ts';
import { usedPage } from '../../../used-page.ts';

beforeAll(loadPage);
beforeEach(() => localStorage.clear());

const LOST_WRITE =
  '#raft+1/servers+5/leader+S1/put+x=1+to+S2/start/move-by-move/goal=copies+x=1+0/allow=elect,replicate';
const ID = '767B-A37B';

async function puzzlePage(link: string) {
  const page = await usedPage(link);
  async function move(kind: string, ...names: (string | RegExp)[]): Promise<void> {
    await page.click(new RegExp(`^${kind}`), '.move-kinds button');
    for (const name of names) await page.click(name, '.move-menu button');
  }
  return { ...page, move, text: () => page.texts('.page').join() };
}

test('clicks write the goal’s value, and restart two servers in one move', async () => {
  const page = await puzzlePage(
    '#raft+1/servers+A+B+C/leader+A/crash+B+C/put+x=1/put+x=2/put+x=3/start/move-by-move' +
      '/goal=copies+x=1+0+and+state+y=1+on+A+B+C/allow=crash,restart,elect,write,replicate',
  );
  await page.move('Crash', 'A');
  await page.move('Restart', 'B', 'C', /^Restart B and C/);
  await page.move('Run for leader', 'B', 'All of them');
  await page.move('Write');
  expect(page.texts('.move-menu .moves-server')).toEqual(['y=1', 'x=4']);
  for (const name of ['y=1', 'All of them']) await page.click(name, '.move-menu button');
  await page.move('Restart', 'A');
  await page.move('Replicate', 'All of them');
  expect(page.text()).toContain('Solved in 6 moves');
});

test('a forbidden event stops the moves, until it is undone', async () => {
  const page = await puzzlePage(
    '#raft+1/servers+3/start/move-by-move/goal=term+1+and+never+leaders+1.x2bx/allow=timeout',
  );
  await page.move('Time out', 'S1', /S1.*times? out|Time out S1/i);
  expect(page.text()).toContain('Forbidden, but it has happened: the cluster has a leader');
  await page.press('z');
  await page.move('Time out', 'All of them');
  expect(page.text()).toContain('Solved in 1 move');
});

test('without a solution, the reader chooses among all rules', async () => {
  const page = await puzzlePage(LOST_WRITE);
  await page.click('It cannot be done');
  expect(new Set(page.texts('.task-rules details button')).size).toBe(RULES.length);
  await page.click(/^A leader commits by counting/);
  expect(page.text()).toMatch(/Answer: it cannot be done.*A leader commits by counting/);
});

test('a verdict that rests on the link’s own `impossible` shows no ID', async () => {
  async function withShare(link: string): Promise<string> {
    const page = await puzzlePage(link);
    await page.press('s');
    await page.drawn.settle();
    return page.texts('.page, .share').join();
  }
  const answer = `${LOST_WRITE}/claim=up-to-date-vote`;
  expect(await withShare(answer)).toContain(ID);
  const forged = await withShare(`${answer}/impossible=up-to-date-vote`);
  expect(forged).toContain('Right, it cannot be done');
  expect(forged).not.toContain(ID);
});

test('Share and the editor leave out the solution, unless they are asked for it', async () => {
  const page = await puzzlePage(`${LOST_WRITE}/solve=elect+S3;replicate/point=Gone.`);
  expect(await page.drawn.share()).not.toMatch(/solve|point/);
  const example = readFileSync('examples/puzzle.raft', 'utf8');
  expect((await figureSnippet(example, false, false)).scene).toMatchObject({ solve: null, point: null });
  expect((await figureSnippet(example, false, false, undefined, true)).scene.solve).toContain('elect C');
});
