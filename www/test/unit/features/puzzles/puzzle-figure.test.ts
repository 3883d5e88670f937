// @vitest-environment happy-dom

// A puzzle in a post. code-blocks.spec.ts solves one in a browser.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { fieldCompletions } from '../../../../app/text-editor/field-lines.ts';
import { engine } from '../../../../base/engine/engine.ts';
import { drawBlock } from '../../../../embed/ahead/block-picture.ts';
import { firstPicture } from '../../../../embed/ahead/first-picture.ts';
import { LinkMaker } from '../../../../run/scenario/links.ts';
import { figureLinkOf } from '../../../../stage/scene/figure-link.ts';
import { isFigure, withDefaults } from '../../../../stage/scene/scene.ts';
import { joinUrl, urlOf } from '../../../../stage/scene/url.ts';
import { puzzleLink } from '../../../../tools/editor/publish.ts';
import { loadPage } from '../../../drawn-page.ts';
import { usedPage } from '../../../used-page.ts';

beforeAll(loadPage);

const EXAMPLE = readFileSync('examples/puzzle.raft', 'utf8');
const IMPOSSIBLE = EXAMPLE.replace('put x=1 to B', 'put x=1 to B D').replace(
  '#| solve: elect C by D E',
  '#| impossible: up-to-date-vote\n#| solve: elect C',
);
const LOOK = { width: 680, theme: 'light', solutions: false } as const;

async function embedded(text: string) {
  const url = await urlOf(figureLinkOf(text), new LinkMaker(await engine()), false);
  return usedPage(url ? joinUrl('', url) : '', true);
}

test('a puzzle has only its own buttons, and does not give its answer away', async () => {
  const page = await embedded(EXAMPLE);
  expect(page.texts('button')).toEqual([
    'Hint',
    'It cannot be done',
    'Run for leader…',
    'Replicate…',
    'Undo',
    'Redo',
    'Start over',
    'Open in Raft Playground',
  ]);
  expect(page.drawn.root.innerHTML).not.toMatch(/Who can win|no majority|elect C|author needs/);
  await page.click('Hint');
  expect(page.texts('.task-note')).toEqual([expect.stringContaining('Who can win without x=1?')]);
});

test('the solution is played move by move, and Undo and Redo include Start over', async () => {
  const page = await embedded(EXAMPLE);
  for (const name of ['Hint', 'Show a solution']) await page.click(name);
  await page.click('C runs for leader and asks only D and E');
  await page.click('Start over');
  expect(page.texts('.task-count')).toEqual(['No moves yet']);
  await page.click('Undo');
  await page.click('Redo');
  expect(page.texts('.task-count')).toEqual(['No moves yet']);
  await page.click('Undo');
  expect(page.texts('.puzzle-result')).toEqual([expect.stringContaining('C wins term 2')]);
  for (const name of ['Replicate…', 'Select C', 'All of them']) await page.click(name);
  expect(page.texts('.task-success')).toEqual(['Solved in 2 moves (you had help)']);
});

test('the right rule solves an impossible puzzle, and leads to its twin', async () => {
  const page = await embedded(IMPOSSIBLE);
  await page.click('It cannot be done');
  await page.click(/^A follower refuses/);
  expect(page.texts('.task-success')).toEqual([]);
  await page.click(/^A server does not vote/);
  expect(page.texts('.task-success')).toEqual(['Right, it cannot be done. (you had help)']);
  await page.click('Now without that rule');
  for (const name of ['Run for leader…', 'Select C', 'All of them']) await page.click(name);
  expect(page.texts('.puzzle-result')).toEqual([expect.stringContaining('C wins term 2')]);
});

test('a puzzle names what its picture cannot show', async () => {
  const page = await embedded(EXAMPLE.replace('leader A', 'off one-vote\nleader A\nhold all A->E'));
  expect(page.texts('.story-warning')).toEqual([
    expect.stringContaining('Raft rule off'),
    'A’s messages to E are still delayed.',
  ]);
});

test('a built-in puzzle opens by its name, also in Chinese', async () => {
  const page = await embedded('raft 1\n#| puzzle: three-leaders\n#| lang: zh');
  await page.click('发起选举…');
  expect(page.texts('.moves h3')).toEqual(['哪个节点发起选举？']);
});

test.each([
  ['raft 1\n#| puzzle: nothing', 'There is no puzzle named “nothing”.'],
  [EXAMPLE.replace('elect, replicate', 'fly'), 'There is no move “fly”.'],
])('a damaged puzzle says what is wrong (%#)', async (text, message) => {
  expect((await embedded(text)).texts('[role=alert]')).toEqual([expect.stringContaining(message)]);
});

test('the pictures that are drawn ahead show the task and the position', async () => {
  const { picture, errors, warnings } = await drawBlock(EXAMPLE, 1, LOOK);
  expect([errors, warnings]).toEqual([[], []]);
  expect(picture?.alt).toContain('Get it out of every log.');
  for (const drawn of [picture?.wide.svg, await firstPicture({ text: EXAMPLE })]) {
    expect(drawn).toContain('Get it out of every log.');
    expect(drawn).toContain('2 of 5');
    expect(drawn).not.toContain('term 2');
  }
  const named = await drawBlock('raft 1\n#| puzzle: three-leaders', 1, LOOK);
  expect(named.picture?.fragment).toContain('/puzzle=three-leaders');
});

test('a wrong solution fails the build of a post, on its line', async () => {
  const { errors } = await drawBlock(EXAMPLE.replace('; replicate via C', ''), 10, LOOK);
  expect(errors).toEqual([{ line: 17, message: expect.stringContaining('does not reach') }]);
});

test('the editor links to the stage, even if the text has fields of figures', () => {
  const link = puzzleLink(EXAMPLE.replace('#| task', '#| names: C1=Ann\n#| task'), true);
  const scene = withDefaults(link?.scene ?? {});
  expect(isFigure(scene)).toBe(false);
  expect(scene).toMatchObject({ view: 'stage', goal: 'copies x=1 0', mode: { clientNames: { C1: 'Ann' } } });
});

test.each([
  ['#| ', ['goal', 'allow', 'solve'], ['claim', 'helped']],
  ['#| goal: ', ['copies', 'leader', 'stuck', 'not'], ['then']],
  ['#| goal: copies x=1 0 ', ['and', 'then'], ['copies']],
  ['#| goal: stuck then leader ', ['A', 'C'], ['then']],
  ['#| goal: down on A ', ['B', 'and'], ['A']],
  ['#| allow: elect, ', ['replicate', 'crash'], ['elect', 'once']],
  ['#| allow: crash A ', ['B', 'once'], ['A', 'elect']],
  ['#| goal: stuck and never ', ['leaders', 'leader'], ['then']],
  ['#| allow: read ', ['stale', 'lease', 'A'], ['1s']],
  ['#| allow: wait ', ['1s', 'once'], ['A']],
  ['#| solve: elect C; ', ['replicate', 'crash'], []],
  ['#| impossible: ', ['up-to-date-vote'], []],
  ['#| puzzle: ', ['three-leaders'], ['README']],
])('the editor completes “%s”', (typed, offered, absent) => {
  const context = { servers: 3, clients: 1, atUs: 0 };
  const found = fieldCompletions(typed, '', `raft 1\n${typed}\nservers A B C\n`, context);
  const labels = found?.options.map(({ label }) => label) ?? [];
  expect(labels).toEqual(expect.arrayContaining(offered));
  expect(labels.filter((label) => (absent as string[]).includes(label))).toEqual([]);
});
