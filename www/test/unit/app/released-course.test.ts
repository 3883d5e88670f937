// @vitest-environment happy-dom
// The homework and the evening's progress that release 0.15.0 stored. `stored/record-course.mjs` recorded them in that release.

import { readFileSync } from 'node:fs';
import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { eveningProgress } from '../../../app/evening/progress.ts';
import { mergeProgressFile, progressFile } from '../../../app/evening/progress-file.ts';
import { classRows, decisionKey, totalOf } from '../../../features/homework/class-rows.ts';
import { type AssignmentKey, readFragment } from '../../../features/homework/links.ts';
import { Marker } from '../../../features/homework/marking.ts';
import { pastedSubmissions } from '../../../features/homework/submissions.ts';
import { loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';
import { puzzleTab } from '../../puzzle-tab.ts';
import { StudentTab } from '../../student-tab.ts';

beforeAll(loadPage);
afterEach(() => localStorage.clear());

const { homework, evening } = JSON.parse(readFileSync('www/test/stored/613de0f.json', 'utf8')).visit;
const [ada, wang] = homework.students;

const contentOf = async (link: string) => (await readFragment(link.split('#')[1] ?? '')).content;

function restore(items: Record<string, string>): void {
  for (const [key, text] of Object.entries(items)) localStorage.setItem(key, text);
}

async function marks(links: string[], decisions = {}) {
  const key = (await contentOf(homework.key)) as AssignmentKey;
  const marker = new Marker(ENGINE, key);
  const submissions = await pastedSubmissions(links.join('\n'));
  const marked = new Map();
  for (const { fragment } of submissions) marked.set(fragment, await marker.mark(fragment ?? ''));
  return classRows(key, submissions, marked, decisions);
}

describe('homework', () => {
  test('keeps its marks, except that another rule than the key’s is now undecided', async () => {
    expect(homework.csv).toContain('Ada,1,1,1,3,\n王小明,1,0,0,1,');
    const rows = await marks([ada.link, wang.link]);
    expect(rows.map(({ name, answers }) => [name, ...answers.map(({ outcome }) => outcome)])).toEqual([
      ['Ada', 'solved', 'rightRule', 'rightRule'],
      ['王小明', 'solved', 'undecided', 'undecided'],
    ]);
    const decisions = { [decisionKey(1, 'election-majority')]: true };
    expect((await marks([wang.link], decisions)).map(totalOf)).toEqual([{ least: 2, most: 3 }]);
  });

  test('opens with the stored name and answers, and the old key marks the new hand-in', async () => {
    restore(ada.localStorage);
    const tab = await StudentTab.open(homework.assignment);
    const handIn = await tab.handIn();
    tab.close();
    const { name, answers } = (await contentOf(ada.link)) as typeof handIn;
    expect(handIn).toMatchObject({ name, answers });
    expect((await marks([handIn.link])).map(totalOf)).toEqual([{ least: 3, most: 3 }]);
  });
});

describe.each([
  ['storage', () => restore(evening.localStorage)],
  ['file', async () => expect(await mergeProgressFile(new Blob([evening.file]))).toBe('merged')],
])('the evening’s %s', (_, load) => {
  test('is whole, and continues with the moves in its last puzzle', async () => {
    await load();
    const { done, current } = eveningProgress();
    expect([done.map(({ name }) => name), current?.name]).toEqual([['01-consensus', 'lost-write'], 'ghost']);
    expect((await puzzleTab('?puzzle=ghost')).attempts()).toEqual(['elect S3;']);
    expect(JSON.parse(progressFile())).toEqual(JSON.parse(evening.file));
  });
});
