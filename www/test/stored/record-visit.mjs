// Uses a built website in Chromium, and returns what the visit leaves behind: drafts, the tab's run, a live picture, and links.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, expect } from '@playwright/test';
import { findBrowser } from '../../../scripts/tasks/browser.mjs';
import { OWN_CASE_URL } from '../../run/scenario/own-case-url.mjs';
import { BLANK, callImpossible, clearStorage, HOME, load, press, storageOf } from './browser-tab.mjs';
import { doHomework, spendEvening } from './record-course.mjs';

/** @import { Page } from '@playwright/test' */

const INVALID = '# Mine\nservers A B C\nleader A\nnot a step';
const QUESTION = 'Who leads after S1/é crashes?';
const PREPARED_RUN = [
  '#raft+1/servers+5/0ms+timeout+S2/70ms+C1+put+x=1/300ms+C1+put+x=2/600ms+crash+S1/900ms+C1+put+x=3',
  'view=stage/at=2s/asked=Why/answers=writes+cluster/answered=2s/brief=1/comment=Mine',
].join('/');
const TIMED_RUN = '#raft+1/servers+3/0ms+timeout+S1/50ms+C1+put+x=1+via+S1/view=stage/at=200ms';
const COMMENT = 'See “S1/甲” (100%).';
const STORY = `raft 1
#| show: cluster logs
#| caption: L’été (1)
title Mine
servers 甲 乙 丙
leader 甲 # a comment
put x=1 to 乙
say "Only 乙 has it."
`;

/** @type {(page: Page, ms: number) => Promise<void>} */
const pauseAt = (page, ms) =>
  page.locator('raft-playground').evaluate(async (element, ms) => {
    await Reflect.get(element, 'pause').call(element);
    await Reflect.get(element, 'seek').call(element, ms);
  }, ms);

/** @param {Page} page */
const serversOn = (page) =>
  page
    .locator('svg.cluster .server')
    .evaluateAll((all) => all.map((server) => server.getAttribute('aria-label')));

/** @param {Page} page */
async function visit(page) {
  await page.goto(`${HOME}?editor`);
  for (const text of [INVALID, STORY]) {
    await page.getByRole('textbox', { name: 'The figure’s text' }).press('ControlOrMeta+a');
    await page.keyboard.insertText(text);
  }
  await page.waitForURL(/caption=/);
  const editor = await page.evaluate(() => ({
    address: location.search + location.hash,
    entry: history.state,
  }));

  await press(page, 'Export', 'Live picture');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save SVG')]);
  const svg = readFileSync(await download.path(), 'utf8');
  const liveLine = await page.getByLabel('Line of Markdown').inputValue();

  await press(page, 'Close', 'Play from here', /^Crash 甲/);
  return { typed: [INVALID, STORY], editor, svg, liveLine, ...(await storageOf(page)) };
}

/**
 * Continues a story with *What if…?*. Returns both kinds of link to that variation, each with the panels that it shows.
 *
 * @param {Page} page
 */
async function vary(page) {
  await load(page, '#raft+1/servers+A+B+C/leader+A/put+x=1/crash+C/figure=1/story=1');
  await page.locator('.what-if:visible').nth(1).click();
  await press(page, 'More…', 'B crashes', 'More…', 'Ann writes x=2');
  await page.locator('[data-action=share]').click();
  await press(page, 'Copy link');
  await page.getByText('Copied').waitFor();
  await page.waitForURL(/is=.*variations=.*crash.*2/);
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
 * Plays *Your own case* on the stage. Returns the links to its story and to the stage, and the tab's storage.
 *
 * @param {Page} page
 */
async function playMoveByMove(page) {
  await load(page, OWN_CASE_URL);
  await press(page, /x=1 reaches only/, 'Crash S1', 'Let it run');
  const { link: story, servers } = await shareRun(page);
  await page.waitForURL(/is=.*move\+run/);
  const link = page.url().replace(HOME, '');
  return { story, link, servers, tab: (await storageOf(page)).sessionStorage };
}

/** @param {Page} page */
async function crashInTimedRun(page) {
  await load(page, TIMED_RUN);
  await page.locator('[data-control]', { hasText: 'Crash' }).click();
  await pauseAt(page, 700);
}

/**
 * Returns the addresses of two timed runs: one that goes on move by move, and one whose analysis has open reasons.
 *
 * @param {Page} page
 */
async function playTimedRuns(page) {
  await load(page, TIMED_RUN);
  await page.getByText('Move by move', { exact: true }).click();
  await press(page, 'Crash S1', 'Let it run');
  await page.waitForURL(/is=.*move\+run/);
  const forked = page.url().replace(HOME, '');

  await crashInTimedRun(page);
  await page.keyboard.press('y');
  await page.locator('.analysis-line[data-line=leader]').click();
  await page.waitForURL(/is=.*reasons=leader/);
  return { forked, withReasons: page.url().replace(HOME, '') };
}

/** How the sender chooses each form in the open dialog. @type {Record<string, (page: Page) => Promise<void>>} */
const FORMS = {
  story: (page) => page.getByRole('radio', { name: 'A story of panels' }).check(),
  stage: (page) => page.getByRole('radio', { name: 'The stage' }).check(),
  embed: (page) => press(page, 'Embed'),
  block: (page) => press(page, 'Embed', 'Copy Markdown'),
};

/**
 * Shares the moment on the stage in each form, first as it is, and then with a question, an answer and a line of the analysis.
 *
 * @param {Page} page
 */
async function shareMoment(page) {
  const shared = [];
  for (const isAsked of [false, true])
    for (const [form, choose] of Object.entries(FORMS)) {
      await press(page, /^Share/);
      await page.locator('.share-opener').click();
      if (isAsked) {
        await page.getByRole('textbox', { name: 'Question' }).fill(QUESTION);
        await page.getByRole('textbox', { name: 'Answer' }).fill(COMMENT);
        await page.getByRole('checkbox', { name: /^Cluster/ }).check();
      }
      await choose(page);
      shared.push({ form, isAsked, text: await sharedText(page, form === 'block' ? /^```raft/ : /is=/) });
      await page.keyboard.press('Escape');
    }
  return shared;
}

/**
 * Shares a moment of a timed run, and one before the last move of an own case. A story comes with the picture that it begins with.
 *
 * @param {Page} page
 */
async function shareMoments(page) {
  await crashInTimedRun(page);
  const timed = { shared: await shareMoment(page), servers: await serversOn(page) };

  await load(page, OWN_CASE_URL);
  await press(page, /x=1 reaches only/, 'Crash S1', 'Let it run', 'Back');
  const steps = { shared: await shareMoment(page), servers: await serversOn(page) };

  for (const story of [...timed.shared, ...steps.shared].filter(({ form }) => form === 'story')) {
    await load(page, story.text);
    const picture = page.locator('.story-deciding').getByRole('img').first();
    Object.assign(story, { picture: await picture.getAttribute('aria-label') });
  }
  return { question: QUESTION, comment: COMMENT, timed, steps };
}

/**
 * Returns the text that *Share* offers, once it matches. A link loses the website's URL.
 *
 * @param {Page} page
 * @param {RegExp} pattern
 */
async function sharedText(page, pattern) {
  const field = page.getByRole('textbox', { name: /to copy/i });
  await expect(field).toHaveValue(pattern, { timeout: 30_000 });
  const text = await field.inputValue();
  return text.startsWith(HOME) ? text.slice(HOME.length) : text;
}

/**
 * Makes two variations of a shared run, names them, and leaves a move for *Redo*. Returns the links to them, and the tab's storage.
 *
 * @param {Page} page
 */
async function makeVariations(page) {
  await clearStorage(page);
  await load(page, PREPARED_RUN);
  for (const [move, server, name] of /** @type {const} */ ([
    [2, 'S3', 'S3/丙 (50%)'],
    [1, 'S4', 'Early_2.0'],
  ])) {
    await press(page, `Menu of move ${move}`, 'Instead…');
    await page.locator(`svg.cluster .server[aria-label^=${server}]`).click();
    await press(page, 'Crash');
    await page.keyboard.press('b');
    await page
      .locator('.tree .current')
      .getByRole('button', { name: /^Rename/ })
      .click();
    await page.getByRole('textbox', { name: 'Variation name' }).fill(name);
    await press(page, 'Save name');
    await page.keyboard.press('Escape');
  }
  await press(page, /^Split/, /^Undo/);
  const { link, servers } = await shareRun(page);
  await press(page, /^Share/);
  await page.locator('.share-opener').click();
  await page.getByRole('checkbox', { name: 'Open in Present' }).check();
  const presented = await sharedText(page, /is=.*present=1/);
  return { link, presented, servers, tab: (await storageOf(page)).sessionStorage };
}

/**
 * Returns the link to an own case in which another move has replaced the second one.
 *
 * @param {Page} page
 */
async function varyOwnCase(page) {
  await load(page, OWN_CASE_URL);
  await press(page, /x=1 reaches only/, 'Crash S1', 'Let it run', 'Menu of move 2', 'Instead…', 'Let it run');
  await page.waitForURL(/is=.*others=/);
  return page.url().replace(HOME, '');
}

/**
 * Leaves three runs in one tab: an own case with a move for *Redo* and texts in *Share*, a timed run, and a puzzle. Returns the tab's storage.
 *
 * @param {Page} page
 */
async function leaveRuns(page) {
  await clearStorage(page);
  await load(page, OWN_CASE_URL);
  await press(page, /x=1 reaches only/, 'Crash S1', 'Let it run', /^Undo/, /^Share/);
  await page.getByRole('textbox', { name: 'Question' }).fill(QUESTION);
  await page.getByRole('textbox', { name: 'Answer' }).fill(COMMENT);
  await sharedText(page, /is=.*comment=/);
  await page.keyboard.press('Escape');
  await crashInTimedRun(page);
  await page.waitForURL(/is=.*at=700ms/);
  await load(page, '?puzzle=lost-write');
  await press(page, 'Run for leader…', 'S3', 'All of them');
  await page.waitForURL(/is=/);
  return { question: QUESTION, comment: COMMENT, tab: (await storageOf(page)).sessionStorage };
}

/**
 * Returns the link that *Share* offers for a puzzle, with these options ticked.
 *
 * @type {(page: Page, ...options: string[]) => Promise<string>}
 */
async function sharePuzzle(page, ...options) {
  await page.getByRole('region', { name: 'Puzzle' }).waitFor();
  await press(page, 'Share');
  for (const name of options) await page.getByRole('checkbox', { name }).check();
  const link = await sharedText(page, /is=/);
  await page.keyboard.press('Escape');
  return link;
}

/** @type {(page: Page) => Promise<string | null>} */
async function puzzleId(page) {
  await press(page, 'Share');
  const id = await page.locator('.task-code').textContent();
  await page.keyboard.press('Escape');
  return id;
}

/**
 * Shares a puzzle as it is and as homework, answers both, and hands both in. Returns the links, and the puzzle's ID.
 *
 * @param {Page} page
 * @param {() => Promise<void>} answer
 */
async function setAndAnswer(page, answer) {
  const [link, homework] = [await sharePuzzle(page), await sharePuzzle(page, 'Without the solution')];
  await answer();
  const id = await puzzleId(page);
  const answered = await sharePuzzle(page, 'With my answer');
  await load(page, homework);
  await answer();
  expect(await puzzleId(page)).toBe(id);
  return { link, answered, homework, handedIn: await sharePuzzle(page, 'With my answer'), id };
}

/**
 * Solves a built-in puzzle with a hint, the editor's example, and an impossible one. Returns their links, an embed, and the stored results.
 *
 * @param {Page} page
 */
async function solvePuzzles(page) {
  const moves = (/** @type {string} */ name) => [
    'Run for leader…',
    name,
    'All of them',
    'Replicate…',
    'All of them',
  ];
  await clearStorage(page);
  await load(page, '?puzzle=lost-write');
  const builtIn = await setAndAnswer(page, () => press(page, 'Hint', ...moves('S3')));

  await load(page, '?editor');
  await press(page, 'Examples', 'A puzzle for your readers', /^Play from here/);
  const own = await setAndAnswer(page, () => press(page, ...moves('C')));
  await load(page, own.link);
  await page.getByRole('region', { name: 'Puzzle' }).waitFor();
  await press(page, 'Share', 'Embed');
  const embed = await sharedText(page, /<raft-playground.*is=/s);

  await load(page, '?puzzle=acknowledged-write');
  const impossible = await setAndAnswer(page, () => callImpossible(page, /^A server does not vote/));
  return { builtIn, own, impossible, embed, localStorage: (await storageOf(page)).localStorage };
}

/**
 * Switches to Chinese, shares a run, and opens that link in a new browser. Returns the link, the storage of both, and the link that
 * a Chinese question gives on the English page.
 *
 * @param {Page} page
 */
async function switchLanguage(page) {
  await clearStorage(page);
  await load(page, TIMED_RUN);
  await press(page, '中文');
  await page.locator('[data-control]', { hasText: '宕机' }).click();
  await pauseAt(page, 700);
  await press(page, '分享');
  const field = page.locator('.share-text');
  await expect(field).toHaveValue(/is=.*lang=zh/);
  const link = (await field.inputValue()).replace(HOME, '');
  const sender = await storageOf(page);

  await clearStorage(page);
  await load(page, link);
  await page.locator('[data-control]', { hasText: '宕机' }).waitFor();
  const recipient = await storageOf(page);

  await clearStorage(page);
  await crashInTimedRun(page);
  await press(page, /^Share/);
  const question = '谁是新的 Leader？';
  await page.getByRole('textbox', { name: 'Question' }).fill(question);
  return { link, sender, recipient, question, story: await sharedText(page, /is=.*asked=/) };
}

/**
 * Returns a link with each tab of the drawer open.
 *
 * @param {Page} page
 */
async function openDrawer(page) {
  await crashInTimedRun(page);
  await page.locator('.opens-drawer').click();
  const recorded = [];
  for (const tab of [
    'Timers',
    'Space-time',
    'Events',
    'Log details',
    'Read statistics',
    'Checks',
    'Script',
  ]) {
    await page.getByRole('tab', { name: tab }).click();
    recorded.push({ tab, link: (await shareRun(page)).link });
  }
  return recorded;
}

/**
 * Returns the link that *Share* offers, and the servers that the sender sees.
 *
 * @param {Page} page
 */
async function shareRun(page) {
  // Until the stage is drawn, the only *Share* is that of the navigation bar, which then disappears.
  await page.locator('svg.cluster .server').first().waitFor();
  await press(page, /^Share/);
  const link = await sharedText(page, /\/is=/);
  await page.keyboard.press('Escape');
  return { link, servers: await serversOn(page) };
}

/**
 * Presses *Split*, *Write* and *Heal* on the stage, and then selects a round and a message in the flow. Returns a link to each state.
 *
 * @param {Page} page
 */
async function playOnStage(page) {
  await clearStorage(page);
  await page.goto(HOME);
  await press(page, 'Skip');
  for (const [label, untilMs] of Object.entries({ Split: 1200, Write: 1500, Heal: 2000 })) {
    await page.getByRole('group', { name: 'Main controls' }).getByRole('button', { name: label }).click();
    await pauseAt(page, untilMs);
  }
  const healed = await shareRun(page);
  await press(page, 'Messages of move 1');
  const cells = page.getByRole('row', { name: /term [2-9]: vote.*leads/ }).getByRole('gridcell');
  await cells.first().click({ position: { x: 40, y: 15 } });
  const round = await shareRun(page);
  await cells.last().click();
  return { healed, round, message: await shareRun(page) };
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
  await clearStorage(page);
  await page.evaluate(() => {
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
  await page.waitForURL(/caption=/);
  return (await storageOf(page)).sessionStorage;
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
    await page.route(BLANK, (route) => route.fulfill({ contentType: 'text/html', body: '' }));
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    return {
      ...(await visit(page)),
      variations: await vary(page),
      linkWithClientNames: await linkWithClientNames(page),
      stage: await playOnStage(page),
      moveByMove: await playMoveByMove(page),
      timedRuns: await playTimedRuns(page),
      history: await makeVariations(page),
      variedOwnCase: await varyOwnCase(page),
      moments: await shareMoments(page),
      drawer: await openDrawer(page),
      recentRuns: await leaveRuns(page),
      puzzles: await solvePuzzles(page),
      language: await switchLanguage(page),
      homework: await doHomework(page),
      evening: await spendEvening(page),
      tabWithUnsavedDraft: await leaveUnsavedDraft(page),
    };
  } finally {
    await browser.close();
  }
}
