// @vitest-environment happy-dom

// The histories that earlier releases have kept in a tab. `stored/record-visit.mjs` recorded them in those releases.

import { readFileSync } from 'node:fs';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { REPLAYS } from '../../../app/effects.ts';
import { MOVE_BY_MOVE } from '../../../stage/controller/move-guard.ts';
import { loadPage } from '../../drawn-page.ts';
import { HistoryTab } from '../../history-tab.ts';

beforeAll(() => Promise.all([loadPage(), REPLAYS.load(), MOVE_BY_MOVE.load()]));
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true }));
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  sessionStorage.clear();
});

const visitOf = (commit: string) => JSON.parse(readFileSync(`www/test/stored/${commit}.json`, 'utf8')).visit;

test.each(['77d217a', '136a96e', '613de0f'])(
  'the history of release %s keeps its question, Undo and Redo',
  async (commit) => {
    const { history } = visitOf(commit);
    for (const [key, text] of Object.entries<string>(history.tab)) sessionStorage.setItem(key, text);
    const tab = new HistoryTab();
    await tab.play();
    const unplayed = { reason: 'replaced', moves: [{ atUs: 900_000 }] };
    const question = { asked: 'Why', answers: ['writes', 'cluster'], answeredUs: 2_000_000 };
    expect([tab.shown.notice(), tab.atUs]).toEqual([null, 299_999]);
    expect(tab.history.present).toMatchObject({
      current: { name: 'Early_2.0', text: expect.stringMatching(/crash S4\n$/) },
      others: [
        { name: 'S3/丙 (50%)', text: expect.stringMatching(/crash S3\n$/), notes: { unplayed } },
        { name: null, text: expect.stringMatching(/crash S1\n.*x=3\n$/), seenUs: 2_000_000 },
      ],
    });

    await tab.redo();
    expect(tab.shown.text()).toMatch(/crash S4\n.*partition/s);
    for (const last of [/crash S4\n$/, /crash S3\n$/, /x=3\n$/]) {
      await tab.undo();
      expect(tab.shown.text()).toMatch(last);
    }
    expect([tab.history.undo, tab.history.present.others]).toEqual([[], []]);
    expect(tab.shown.scene()).toMatchObject({ ...question, isBrief: true, comment: 'Mine' });
  },
);

test('the earlier runs that release 0.14.0 has kept open, with Redo and the texts of Share', async () => {
  const { tab: items, question, comment } = visitOf('136a96e').recentRuns;
  for (const [key, text] of Object.entries<string>(items)) sessionStorage.setItem(key, text);
  const tab = new HistoryTab();
  await tab.play();
  expect([tab.shown.text(), tab.atUs]).toEqual([expect.stringMatching(/@200ms crash S1\n$/), 700_000]);

  await tab.act({ type: 'overlayToggled', overlay: 'scenarios' });
  await vi.waitUntil(() => tab.shown.state().recentRuns.length > 0, 60_000); // they are read in slices
  const { recentRuns } = tab.shown.state();
  expect(recentRuns.map(({ history }) => history.present.current.text)).toEqual([
    expect.stringMatching(/try elect S3\n$/),
    expect.stringMatching(/try crash S1\n$/),
  ]);
  for (const recent of recentRuns.slice(1)) await tab.act({ type: 'recentRunChosen', recent });
  await tab.settle();
  expect(tab.shown.state()).toMatchObject({ questionDraft: question, commentDraft: comment, problem: null });
  await tab.redo();
  expect(tab.shown.text()).toMatch(/wait 1500ms\n$/);
});
