// @vitest-environment happy-dom

// A page that warns about its link keeps that link, so that a reload and the next reader get the warning too.

import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { checkedLink } from '../../../run/scenario/links.ts';
import { loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';
import { HistoryTab } from '../../history-tab.ts';

beforeAll(loadPage);
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true }));
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  sessionStorage.clear();
});

const TIMED = 'raft 1\n@0ms timeout S1\n@200ms crash S2\n@300ms crash S3\n@1s end';
const MOVES =
  'raft 1\nleader S1\nstart\nmove-by-move\nmove crash S2\ntry crash S2\nmove crash S3\ntry crash S3';

test.each<[string, string, RegExp, string]>([
  ['cut off', TIMED, /\/300ms.*/, ''],
  ['cut off', TIMED, /\/at=.*/, ''],
  ['cut off at move 2', MOVES, /\/try\+crash\+S3.*/, ''],
  ['invalid', TIMED, /250ms/, 'later'],
  ['differs', TIMED, /\/is=\w+/, '/is=00000000'],
])('a reload keeps the warning “%s” (%#), until the reader makes a move', async (words, text, part, rest) => {
  const link = checkedLink(ENGINE, text, { view: 'stage', at: '250ms' }).replace(part, rest);
  const tab = await HistoryTab.open(link);
  for (let reloads = 0; reloads < 2; reloads++) {
    await vi.waitFor(() => expect(tab.shown.notice()).toContain(words), { timeout: 30_000 });
    await tab.shown.places.leave();
    expect(location.hash).toBe(`#${link}`);
    if (reloads === 0) await tab.reload();
  }
  await tab.press('crash');
  await tab.shown.places.leave();
  await tab.reload();
  expect([tab.shown.notice(), tab.shown.text()]).toEqual([null, expect.stringContaining('crash S1')]);
});
