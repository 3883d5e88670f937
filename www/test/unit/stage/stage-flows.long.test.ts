// @vitest-environment happy-dom
// Long sequences of clicks on the stage. The browser tests check that these controls get real events.

import { beforeAll, expect, test } from 'vitest';
import { loadPage } from '../../drawn-page.ts';
import { usedPage } from '../../used-page.ts';

beforeAll(loadPage);

test('the paper’s Figure 8 can be built by clicking: an entry on a majority is overwritten', async () => {
  const page = await usedPage('?scenario=two-may-crash&view=stage');
  await page.press('End');
  const old = /^S\d entry 3, term 1: x=2, not known to be committed/;
  const control = (name: string | RegExp) => page.click(name, '[data-control]');
  const termOf = (server: RegExp) => Number(/term (\d+)/.exec(page.names(server).join())?.[1]);

  // As in the figure, leaders add no no-op. It would commit the old entry.
  await page.click('More…');
  await page.fill('Find a move, fault or setting', 'no-op');
  await page.click(/no-op/, '[role=switch]');
  await page.press('Escape');

  // (a) Two servers have the entry.
  await control('Split');
  await control('Write x=2');
  const next = /^S[145], .*leader/;
  await page.pressUntil('ArrowRight', next);
  expect(page.names(old)).toHaveLength(2);

  // (b) The next leader has another entry at that index.
  const id = page.names(next).join().slice(0, 2);
  const rival = new RegExp(`^${id}, `);
  await page.click(rival);
  await page.click('Write x=3 here');
  await control(`Crash ${id}`);

  // (c) A third leader brings the old entry to a majority, but cannot commit it.
  await control('Heal');
  await page.pressUntil('ArrowRight', old, 3);
  const term = termOf(/^S\d, .*leader/);

  // (d) The rival times out until its term is the highest, wins, and overwrites the entry.
  await control(/^Crash S\d$/);
  await control(/^Restart S\d, S\d$/);
  expect(page.names(/^S\d, .*crashed/)).toEqual([]);
  await page.click(rival);
  for (let reached = termOf(rival); reached <= term; reached += 1) await page.click('Time out');
  await page.press('Escape');
  await page.pressUntil('ArrowRight', /^S\d entry 3, term \d+: x=3,/, 5);
  expect(page.names(old)).toEqual([]);
});
