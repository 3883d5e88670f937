// Uses a built website in Chromium, and returns what the visit leaves behind: drafts, the tab's run, and a live picture.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { findBrowser } from '../../../scripts/lib/browser.mjs';

/** @import { Page } from '@playwright/test' */

const HOME = 'http://localhost/';
const INVALID = '# Mine\nservers A B C\nleader A\nnot a step';
const STORY = `raft 1
#| show: cluster logs
#| caption: L’été (1)
title Mine
servers 甲 乙 丙
leader 甲 # a comment
put x=1 to 乙
say "Only 乙 has it."
`;

/** @type {(page: Page, ...names: (string | RegExp)[]) => Promise<void>} */
async function press(page, ...names) {
  for (const name of names) await page.getByRole('button', { name, exact: true }).last().click();
}

/** @param {Page} page */
async function visit(page) {
  await page.goto(`${HOME}?editor`);
  for (const text of [INVALID, STORY]) {
    await page.getByRole('textbox', { name: 'The figure’s text' }).press('ControlOrMeta+a');
    await page.keyboard.insertText(text);
  }
  await page.waitForURL(/title\+Mine/);
  const editor = await page.evaluate(() => ({
    address: location.search + location.hash,
    entry: history.state,
  }));

  await press(page, 'Export', 'Live picture');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save SVG')]);
  const svg = readFileSync(await download.path(), 'utf8');
  const liveLine = await page.getByLabel('Line of Markdown').inputValue();

  await press(page, 'Close', 'Play from here', /^Crash 甲/);
  await page.goto(`${HOME}releases/versions.txt`); // it has the page's origin, and no script
  const storage = await page.evaluate(() => ({
    localStorage: { ...localStorage },
    sessionStorage: { ...sessionStorage },
  }));
  return { typed: [INVALID, STORY], editor, svg, liveLine, ...storage };
}

/** @param {string} site */
export async function recordVisit(site) {
  const executablePath = await findBrowser();
  const browser = await chromium.launch(executablePath ? { executablePath } : {});
  try {
    const page = await browser.newPage({ reducedMotion: 'reduce', serviceWorkers: 'block' });
    await page.route('**', (route) => {
      const { pathname } = new URL(route.request().url());
      return route.fulfill({ path: join(site, pathname.replace(/\/$/, '/index.html')) });
    });
    return await visit(page);
  } finally {
    await browser.close();
  }
}
