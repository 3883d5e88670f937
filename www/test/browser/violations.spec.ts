// A violation: playback pauses, a sentence explains it, and every view highlights the servers and events involved.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, open, openDrawer, runText, server, test, timeMs } from './page.ts';

/** Plays at ten times real time, so that a run takes only a few frames. */
const playFast = async (page: Page): Promise<void> => {
  await page.getByLabel('Speed').selectOption('12');
  await page.keyboard.press('k');
};

const spoken = (page: Page) => page.locator('.root + [role=status]');

const broken = (name: string) => readFileSync(`scenarios/broken/${name}.raft`, 'utf8');

test('playback pauses at a violation, highlights it in every view, and continues', async ({ page }) => {
  await open(page);
  await runText(page, broken('own-term-commit'));
  await playFast(page);
  await expect(page.locator('.stage-text.bad')).toContainText('S5 leads term 4 without the entry');
  await expect(spoken(page)).toContainText('S5 leads term 4 without the entry');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  const violationMs = await timeMs(page);

  const cluster = page.getByRole('group', { name: 'Cluster' });
  await expect(cluster.getByRole('img', { name: /involved in the violation/ })).toHaveCount(2);
  await expect(page.getByRole('button', { name: /^S5 entry 2, .*involved in the violation/ })).toBeVisible();
  const diagram = page.getByRole('group', { name: 'Space-time diagram' });
  await expect(diagram.getByRole('button', { name: 'S5: involved in the violation' })).toBeVisible();
  await openDrawer(page, 'Events');
  const row = page
    .getByRole('region', { name: 'Events around the playhead' })
    .getByRole('button', { name: /evidence:.*S5 is elected/ });
  await expect(row).toBeInViewport();
  const note = (await openDrawer(page, 'Checks')).getByRole('alert');
  await expect(note).toContainText('Leader Completeness is violated: S5 leads term 4 without the entry');

  // Stepping through the evidence moves the playhead and keeps the highlight.
  await page.keyboard.press('w');
  await expect(note).toContainText('Evidence 1 of 2');
  await expect.poll(() => timeMs(page)).toBeLessThan(violationMs);
  await expect(cluster.getByRole('img', { name: 'S1: involved in the violation' })).toBeVisible();
  await page.getByRole('button', { name: 'Next evidence' }).click();
  await expect.poll(() => timeMs(page)).toBe(violationMs);

  // Before the violation there is no highlight. After it the highlight is back.
  await page.keyboard.press('ArrowLeft');
  await expect(note).toBeHidden();
  await expect(cluster.getByRole('img', { name: /involved in the violation/ })).toHaveCount(0);
  await page.keyboard.press('ArrowRight');
  await expect(note).toBeVisible();
  await note.getByRole('button', { name: /^Close/ }).click();
  await expect(cluster.getByRole('img', { name: /involved in the violation/ })).toHaveCount(0);

  // Playback pauses only once at the same violation.
  await page.getByRole('slider', { name: 'Time', exact: true }).press('Home');
  await page.keyboard.press('k');
  await expect.poll(() => timeMs(page)).toBeGreaterThan(violationMs + 1);
});

test('a stale read is marked, and pausing at violations can be turned off and on', async ({ page }) => {
  await open(page, 'stale-read');
  await page.keyboard.press('f');
  await playFast(page);
  await expect(page.getByRole('button', { name: 'Play again' })).toBeVisible();
  await openDrawer(page, 'Checks');
  await expect(page.getByRole('alert')).toContainText('Not linearizable: get x stale returned 1');
  await expect(page.getByRole('checkbox', { name: 'Pause at violations' })).not.toBeChecked();
  await openDrawer(page, 'Space-time');
  const diagram = page.getByRole('group', { name: 'Space-time diagram' });
  await page.keyboard.press('0');
  await expect(
    diagram.getByRole('button', { name: 'C2: get x → 1 ✗ stale, involved in the violation' }),
  ).toBeVisible();
  await expect(server(page, /^S1, /)).toBeVisible();

  await openDrawer(page, 'Checks');
  await page.keyboard.press('f');
  await page.getByRole('slider', { name: 'Time', exact: true }).press('Home');
  await page.keyboard.press('k');
  await expect(page.getByRole('alert')).toContainText('Not linearizable: get x stale returned 1');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible(); // playback has paused
  const client = page.getByRole('img', { name: 'C2: involved in the violation' });
  await expect(client).toBeVisible();
  const violationMs = await timeMs(page);
  await page.getByRole('button', { name: 'Previous evidence' }).click();
  await expect.poll(() => timeMs(page)).toBeLessThan(violationMs);
});
