// The scene where it needs a real browser: a reload, the element's methods and attributes, and the page as one file.

import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import type { RaftPlaygroundElement } from '../../embed/raft-playground.d.ts';
import { expect, freshTest, server, test, timeMs } from './page.ts';

const element = (page: Page) => page.locator('raft-playground');

test('a reload right after an action restores it', async ({ page }) => {
  await page.goto('./?scenario=figure-8&at=500ms');
  await server(page, /^S2, /).click();
  await page.keyboard.press('n');
  const at = await timeMs(page);
  expect(at).toBeGreaterThan(500);
  await page.reload();
  await expect(page.locator('.inspect-title')).toContainText('S2');
  expect(await timeMs(page)).toBe(at);
});

test('a slow reload keeps a command, although the URL changes meanwhile @slow', async ({ page }) => {
  await page.goto('./?scenario=leader-crash&view=stage&at=500ms');
  await page.route(
    ({ pathname }) => pathname === '/',
    async (route) => {
      await setTimeout(2500); // the URL follows an action within a second
      await route.continue();
    },
  );
  await page.getByRole('button', { name: /^Crash/ }).click();
  await page.reload();
  await expect(server(page, /^S\d, .*crashed/)).toBeVisible();
});

test('a lesson keeps its step in a reload and in Share’s link', async ({ page }) => {
  await page.goto('./?lesson=02-elections&step=3');
  const words = page.locator('.lesson-words');
  const first = await words.innerText();
  await page.keyboard.press('ArrowLeft');
  await expect(words).not.toHaveText(first, { useInnerText: true });
  const second = await words.innerText();
  await page.reload();
  await expect(words).toHaveText(second, { useInnerText: true });
  await page.keyboard.press('s');
  const link = page.getByRole('textbox', { name: 'Text to copy' });
  await expect(link).toHaveValue(/\?lesson=02-elections&step=2(&screen=\d)?$/);
  const url = await link.inputValue();
  await page.goto('about:blank');
  await page.goto(url);
  await expect(words).toHaveText(second, { useInnerText: true });
});

test('the element’s methods take effect in order, and report a wrong command', async ({ page }) => {
  await page.goto('./?embed&scenario=leader-crash');
  await expect(server(page, /^S1, /)).toBeVisible();
  const results = await element(page).evaluate(async (player: RaftPlaygroundElement) => {
    await player.play();
    await player.play();
    const pausedAfterTwoPlays = player.paused;
    await Promise.all([player.pause(), player.seek(300), player.play()]);
    const pausedAfterRow = player.paused;
    await player.seek(600);
    const { currentTime } = player;
    const [wrong, right] = [await player.command('crash S77'), await player.command('crash S1')];
    return { pausedAfterTwoPlays, pausedAfterRow, currentTime, wrong, right };
  });
  expect(results).toEqual({
    pausedAfterTwoPlays: false,
    pausedAfterRow: false,
    currentTime: 600,
    wrong: { ok: false, error: expect.stringContaining('S77') },
    right: { ok: true },
  });
});

test('the attributes lesson, edit, tab, dock and select can change', async ({ page }) => {
  await page.goto('./?embed&lesson=01-consensus');
  await expect(page.locator('.title')).toContainText('Lesson 1');
  await element(page).evaluate((player) => player.setAttribute('lesson', '02-elections'));
  await expect(page.locator('.title')).toContainText('Terms and leader election');
  await element(page).evaluate((player) => player.removeAttribute('lesson'));
  await expect(page.locator('.title')).toContainText('Electing a leader');
  for (const count of [1, 0]) {
    await element(page).evaluate((player) => player.toggleAttribute('edit'));
    await expect(page.getByRole('textbox', { name: 'Scenario' })).toHaveCount(count);
  }
  await element(page).evaluate((player) => player.setAttribute('tab', 'events'));
  await expect(page.locator('.drawer #events')).toBeVisible();
  await element(page).evaluate((player) => player.setAttribute('dock', 'controls'));
  await expect(page.getByRole('region', { name: 'More…' })).toBeVisible();
  await element(page).evaluate((player) => player.setAttribute('select', 'S4'));
  await expect(page.locator('.inspect-title')).toContainText('S4');
});

test('the attribute at waits for a program', async ({ page }) => {
  const body =
    'raft 1\nprotocol own\nservers 3\n@100ms timeout S2\nprogram\nfunction ElectionTimeout(me) { me.role = "leader"; }';
  await page.route('**/mine.raft', (route) => route.fulfill({ body }));
  await page.goto('./?embed&src=mine.raft&at=120ms');
  await expect(server(page, /^S2, .*leader/)).toBeVisible();
  expect(await timeMs(page)).toBe(120);
});

test('the keys of an embed work after a click that focuses no button, as in Safari', async ({ page }) => {
  await page.goto('./?embed&scenario=leader-crash&view=logs&controls=time');
  await element(page).evaluate((player) => player.style.setProperty('height', '400px')); // a whole page hears all keys
  await page.getByRole('heading', { name: 'Logs' }).click();
  await page.keyboard.press('n');
  await expect.poll(() => timeMs(page)).toBeGreaterThan(0);
});

freshTest('the page as one file opens the parameters of its URL', async ({ page }) => {
  await page.goto(`${pathToFileURL(`${SITE}/raft-playground.html`)}?logs=112/11/13&cell=S2`);
  await expect(page.locator('.ask-text')).toContainText('S2 cannot win');
});
