// Does homework and a part of *Raft in one evening* in a built website, and returns the links, the storage and the files that result.

import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { callImpossible, clearStorage, HOME, load, press, storageOf } from './browser-tab.mjs';

/** @import { Page } from '@playwright/test' */

const OWN_PUZZLE = `raft 1
title Lose it in Lima
#| task: Lima lacks x=1. Get it out of every log.
#| goal: copies x=1 0
#| allow: elect, replicate
#| impossible: up-to-date-vote
servers Oslo Rome Lima
leader Oslo
put x=1 to Rome
move-by-move`;

/** @type {(page: Page, name: string) => Promise<void>} */
const follow = (page, name) => page.getByRole('link', { name, exact: true }).click();

/** @type {(page: Page, button: string) => Promise<string>} */
async function copiedLink(page, button) {
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await press(page, button);
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain('?homework#');
  return (await copied()).replace(HOME, '');
}

/** @type {(page: Page, button: import('@playwright/test').Locator) => Promise<string>} */
async function downloadedText(page, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return readFileSync(await download.path(), 'utf8');
}

/** @param {Page} page */
const electS3 = (page) => press(page, 'Run for leader…', 'S3', 'All of them');

/**
 * Returns the link that a student hands in, and their storage. They solve the first puzzle, and name `rule` for the other two.
 *
 * @type {(page: Page, assignment: string, name: string, rule: RegExp) => Promise<object & { link: string }>}
 */
async function handIn(page, assignment, name, rule) {
  await clearStorage(page);
  await load(page, assignment);
  await follow(page, 'Start with the first one');
  await electS3(page);
  await press(page, 'Replicate…', 'All of them');
  for (let i = 0; i < 2; i++) {
    await follow(page, 'Next puzzle');
    await callImpossible(page, rule);
  }
  await follow(page, 'Hand in');
  await page.getByLabel('Your name').fill(name);
  return { name, link: await copiedLink(page, 'Copy my link'), ...(await storageOf(page)) };
}

/**
 * Sets three puzzles, hands them in twice, and marks both. The second student names another rule than the key.
 *
 * @param {Page} page
 */
export async function doHomework(page) {
  await clearStorage(page);
  await load(page, '?puzzles');
  await follow(page, 'Set as homework');
  for (const name of [/^A write disappears/, /^A broken promise/])
    await page.getByRole('checkbox', { name }).check();
  await page.getByLabel('The link or the text of a puzzle').fill(OWN_PUZZLE);
  await press(page, 'Add');
  await page.getByText('3 puzzles').waitFor();
  await page.getByLabel('Title').fill('Week 3');
  const assignment = await copiedLink(page, 'Copy the link');
  const key = await copiedLink(page, 'Copy the key');

  const students = [
    await handIn(page, assignment, 'Ada', /^A server does not vote for a candidate/),
    await handIn(page, assignment, '王小明', /^A candidate .*majority/),
  ];
  await load(page, key);
  const buffer = Buffer.from(students.map(({ link }) => HOME + link).join('\n'));
  await page.getByLabel('Choose files…').setInputFiles({ name: 'links.txt', mimeType: 'text/plain', buffer });
  await expect(page.locator('tbody tr')).toHaveCount(2);
  const csv = await downloadedText(page, page.getByRole('button', { name: 'Download CSV' }));
  return { assignment, key, students, csv };
}

/**
 * Presses a lesson's main button until it shows `phase`. Chooses the first option of a question, and the hinted move of a task.
 *
 * @type {(page: Page, phase: 'verdict' | 'end') => Promise<void>}
 */
async function playLesson(page, phase) {
  const main = page.locator('.lesson .stage-controls .primary');
  const hinted = page.locator('.task-controls .chosen');
  await main.waitFor();
  while ((await page.locator(`.lesson-${phase}`).count()) === 0) {
    if (await page.locator('.lesson-question').count())
      await page.locator('.lesson-options input').first().press('Space');
    await ((await hinted.count()) ? hinted : main).press('Enter');
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn, 50))));
  }
}

/**
 * Finishes one lesson, answers a question of another, solves a puzzle with a hint, and makes a move in another. Returns the storage, and
 * the file that *Learn* saves.
 *
 * @param {Page} page
 */
export async function spendEvening(page) {
  await clearStorage(page);
  await load(page, '?lesson=01-consensus');
  await playLesson(page, 'end');
  await load(page, '?lesson=07-partitions');
  await playLesson(page, 'verdict');
  await load(page, '?puzzle=lost-write&evening');
  await press(page, 'Hint');
  await electS3(page);
  await press(page, 'Replicate…', 'All of them');
  await page.locator('.task-card.is-solved').waitFor();
  await load(page, '?puzzle=ghost&evening');
  await electS3(page);
  await page.waitForURL(/is=/);
  await load(page, 'learn/');
  const file = await downloadedText(page, page.locator('.progress-file button').first());
  return { file, localStorage: (await storageOf(page)).localStorage };
}
