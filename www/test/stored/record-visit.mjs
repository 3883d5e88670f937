// Uses a built website in Chromium, and returns what the visit leaves behind: drafts, the tab's run, a live picture, and links.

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

/**
 * Continues the story with *What if…?*. Returns both kinds of link to the variation, each with the panels that it shows.
 *
 * @param {Page} page
 */
async function vary(page) {
  await page.goto(`${HOME}#raft+1/servers+A+B+C/leader+A/put+x=1/crash+C/figure=1/story=1`);
  await page.locator('.what-if:visible').nth(1).click();
  await press(page, 'More…', 'B crashes', 'More…', 'Ann writes x=2');
  // In release 0.10.0, *Copy link* stands below the moves.
  for (const share of await page.locator('[data-action=share]').all()) await share.click();
  await press(page, 'Copy link');
  await page.getByText('Copied').waitFor();
  await page.waitForURL(/variations=.*crash.*2/);
  const links = [page.url(), await page.evaluate(() => navigator.clipboard.readText())];
  const recorded = [];
  for (const link of links) {
    await page.goto('about:blank');
    await page.goto(link);
    await page.locator('.story-panel.added [role=img]').nth(1).waitFor();
    const panels = await page.locator('.story-panel').evaluateAll((all) =>
      all.map((panel) => ({
        isAdded: panel.classList.contains('added'),
        caption: panel.querySelector('.story-caption')?.textContent,
        picture: panel.querySelector('[role=img]')?.getAttribute('aria-label'),
      })),
    );
    recorded.push({ link: link.replace(HOME, ''), panels });
  }
  return recorded;
}

/**
 * Returns the link from an embedded figure to the stage, which has the names of its clients.
 *
 * @param {Page} page
 */
async function linkWithClientNames(page) {
  await page.goto(`${HOME}frame.html?embed#raft+1/servers+3/leader+S1/put+x=1/figure=1/names=C1=Ann`);
  const link = await page.locator('a[href*=clientnames]').first().getAttribute('href');
  return link?.replace(HOME, '');
}

/**
 * Types a draft while localStorage is full, and returns the tab's storage.
 *
 * @param {Page} page
 */
async function leaveUnsavedDraft(page) {
  await page.goto(`${HOME}releases/versions.txt`);
  await page.evaluate(() => {
    localStorage.clear();
    sessionStorage.clear();
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem(`filler ${size}`, 'x'.repeat(size));
      } catch {
        // A smaller item may still fit.
      }
    }
  });
  await page.goto(`${HOME}?editor`);
  await page.getByRole('textbox', { name: 'The figure’s text' }).press('ControlOrMeta+a');
  await page.keyboard.insertText(STORY);
  await page.waitForURL(/title\+Mine/);
  await page.goto(`${HOME}releases/versions.txt`);
  return page.evaluate(() => ({ ...sessionStorage }));
}

/**
 * @param {string} site
 * @param {boolean} hasStories whether the release is 0.10.0 or later
 */
export async function recordVisit(site, hasStories) {
  const executablePath = await findBrowser();
  const browser = await chromium.launch(executablePath ? { executablePath } : {});
  try {
    const page = await browser.newPage({ reducedMotion: 'reduce', serviceWorkers: 'block' });
    await page.route('**', (route) => {
      const { pathname } = new URL(route.request().url());
      return route.fulfill({ path: join(site, pathname.replace(/\/$/, '/index.html')) });
    });
    const recorded = await visit(page);
    if (!hasStories) return recorded;
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    return {
      ...recorded,
      variations: await vary(page),
      linkWithClientNames: await linkWithClientNames(page),
      tabWithUnsavedDraft: await leaveUnsavedDraft(page),
    };
  } finally {
    await browser.close();
  }
}
