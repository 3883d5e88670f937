// @vitest-environment happy-dom

// A puzzle calls its servers what its author calls them, wherever it is opened.

import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { forStudents, writeFragment } from '../../../../features/homework/links.ts';
import { pastedPuzzle } from '../../../../features/homework/own-puzzle.ts';
import { type Puzzle, readPuzzleText } from '../../../../features/puzzles/puzzle.ts';
import { puzzleOnStage } from '../../../../features/puzzles/view/stage-link.ts';
import { LinkMaker } from '../../../../run/scenario/links.ts';
import { readFigureText } from '../../../../stage/scene/figure-text.ts';
import { readScene } from '../../../../stage/scene/scene.ts';
import { urlOf } from '../../../../stage/scene/url.ts';
import { loadPage } from '../../../drawn-page.ts';
import { ENGINE } from '../../../engine.ts';
import { StudentTab } from '../../../student-tab.ts';

beforeAll(loadPage);
afterEach(() => localStorage.clear());

const puzzleWith = (servers: string, [first, second, third]: string[]): string => `raft 1
#| task: Make Lima a leader.
#| goal: leader ${third}
#| allow: elect, crash ${second}
#| solve: elect ${third} by ${second}
${servers}
leader ${first}
move-by-move
`;

function expectNames(tab: StudentTab): void {
  expect(tab.stage?.names(/^(Oslo|Rome|Lima), /)).toHaveLength(3);
  expect(tab.text('.page')).not.toMatch(/S\d/);
}

async function solve(tab: StudentTab): Promise<void> {
  expect(tab.text('.task-goal')).toContain('Lima');
  expect(tab.text('.move-kinds')).toContain('only Rome');
  expectNames(tab);
  await tab.elect('Lima', 'Rome');
  expect(tab.text()).toContain('Solved in 1 move');
  expectNames(tab);
}

describe.each([
  ['servers', puzzleWith('servers Oslo Rome Lima', ['Oslo', 'Rome', 'Lima'])],
  ['names', puzzleWith('#| names: Oslo, Rome, Lima\nservers 3', ['S1', 'S2', 'S3'])],
])('the names of “%s”', (_, text) => {
  test('are in a shared puzzle, in its shared answer, and in the recipient’s own try', async () => {
    const link = puzzleOnStage(
      readPuzzleText(text).puzzle as Puzzle,
      readScene(readFigureText(text).fields).stated,
    );
    const tab = await StudentTab.open(`#${(await urlOf(link, new LinkMaker(ENGINE), false))?.fragment}`);
    await solve(tab);
    const answer = new URL((await tab.stage?.drawn.share('With my answer')) ?? '');
    localStorage.clear();
    await tab.go(answer.hash);
    await tab.click('Try it yourself');
    await solve(tab);
  });

  test('are in homework', async () => {
    const content = forStudents({ title: 'T', puzzles: [await pastedPuzzle(ENGINE, text)] });
    const tab = await StudentTab.open(`?homework#${await writeFragment({ kind: 'assignment', content })}`);
    await tab.click('Start with the first one');
    await solve(tab);
  });
});
