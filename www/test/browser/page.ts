// Helpers for the browser tests.

import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { expect } from './expect.ts';

export { inTurn, sample } from '../sample.ts';
export { expectProblems, fileTest, freshTest, test } from './fixtures.ts';
export { expect };

async function openAt(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
}

/** Opens the page as a new visitor does. */
export const openIntro = (page: Page): Promise<void> => openAt(page, './');

/** Opens a built-in scenario, paused, at a fixed pace and with the space-time diagram in the drawer. */
export const open = (page: Page, scenario?: string): Promise<void> =>
  openAt(page, scenario === undefined ? './?view=workbench' : `./?scenario=${scenario}`);

/** Opens the page with this scenario, ready and paused at its start. */
export const openText = (page: Page, text: string): Promise<void> =>
  openAt(page, `./#${encodeURIComponent(text)}`);

export const scenarioTitle = (within: Page | Locator): Locator => within.locator('.scenario-title .title');

export const galleryButton = (page: Page): Locator =>
  page.getByRole('button', { name: 'Scenarios', exact: true });

/** Chooses a built-in scenario in the gallery, and waits until it runs. */
export async function chooseScenario(page: Page, title: string): Promise<void> {
  await galleryButton(page).click();
  // A picture whose question begins with the title has no line besides.
  const picture = page.locator('.gallery .featured').getByRole('button', { name: `${title}: ` });
  await page.locator(`.gallery [aria-label="${title}"]`).or(picture).click();
  await expect(page.locator('.gallery')).toHaveCount(0);
  await expect(scenarioTitle(page)).toHaveText(title);
}

/** Follows a link of the bar, also where it is in a menu. */
export async function goToPage(page: Page, name: string): Promise<void> {
  const bar = page.getByRole('banner');
  await expect(bar.getByRole('link', { name: 'Raft Playground' })).toBeVisible();
  if (await bar.getByRole('button', { name: 'Menu' }).isVisible())
    await bar.getByRole('button', { name: 'Menu' }).click();
  else if (!(await bar.getByRole('link', { name, exact: true }).isVisible()))
    await bar.getByRole('button', { name: 'Tools' }).click();
  await bar.getByRole('link', { name, exact: true }).click();
}

/** Holds these files back. Returns a function that lets them through. */
export async function hold(page: Page, files: RegExp): Promise<() => void> {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(files, (route) => released.then(() => route.continue()));
  return release;
}

/** A server in the cluster diagram. Its accessible name contains its term and role. */
export const server = (page: Page, name: RegExp): Locator =>
  page.getByRole('group', { name: 'Cluster' }).getByRole('button', { name });

export const leader = (page: Page): Locator => server(page, /^S\d, .*leader/);

/** Chooses an action under *More* on a server's card. */
export async function chooseMore(page: Page, name: string | RegExp): Promise<void> {
  await page.locator('.inspect-actions .opens-menu').click();
  await page.getByRole('group', { name: 'More actions' }).getByRole('button', { name }).click();
}

/** Chooses an item under the stage's *Options*. */
export async function chooseTool(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Stage options' }).click();
  await page.getByRole('group', { name: 'Stage options' }).getByRole('button', { name }).click();
}

/** Opens one of the stage's menus, and chooses an item. */
export async function chooseInMenu(
  page: Page,
  menu: 'size' | 'rules' | 'systems',
  name: string,
): Promise<void> {
  await page.locator(`[popovertarget=${menu}-menu]`).click();
  await page.locator(`#${menu}-menu`).getByRole('button', { name, exact: true }).click();
}

/** Unfolds *Options* in the dialog *Share*, if they are folded. */
export async function openShareOptions(page: Page): Promise<void> {
  const opener = page.locator('.share-opener');
  if ((await opener.getAttribute('aria-expanded')) === 'false') await opener.click();
}

/** The captions of a story's panels. A shared story has moved one of them into its answer. */
export const captionsOf = (panels: Locator): Promise<string[]> =>
  panels.evaluateAll((all) =>
    all.map((panel) => {
      const page = panel.closest('.story-page');
      const isQuoted = page?.querySelector(`.pointed[data-stop="${panel.getAttribute('data-stop')}"]`);
      const caption = isQuoted
        ? page?.querySelector('.finding-sentence')
        : panel.querySelector('.story-caption');
      return caption?.textContent.trim() ?? '';
    }),
  );

/** Waits until the page shows the effect of the last action, which it renders in the next frame. Assertions that retry do not need this. */
export const rendered = (page: Page): Promise<unknown> =>
  page.evaluate(() => new Promise(requestAnimationFrame));

/** Moves from one notable event to the next until an element is visible. On the stage, the right arrow moves to the next step. */
export async function playUntil(page: Page, wanted: Locator, key = 'n'): Promise<void> {
  await expect(async () => {
    await rendered(page);
    const count = await wanted.count();
    if (count === 0) await page.keyboard.press(key);
    expect(count).toBeGreaterThan(0);
  }).toPass({ intervals: [0] });
}

/** Opens a group of *More…*, in place of a card or of another group. */
export async function chooseControls(page: Page, group: string): Promise<void> {
  const panel = page.getByRole('region', { name: 'More…' });
  await rendered(page);
  if ((await page.locator('.inspect-card').count()) > 0) await page.keyboard.press('Escape');
  const opener = page.locator('[data-control=more]');
  if ((await opener.getAttribute('aria-expanded')) === 'false') await opener.click();
  await expect(panel).toBeVisible();
  const back = panel.getByRole('button', { name: 'All groups' });
  if ((await back.count()) > 0) await back.click();
  await panel.getByRole('button', { name: new RegExp(`^${group} `) }).click();
  await expect(back).toBeFocused();
}

/** Opens the drawer at a tab, also on a phone, and returns it. */
export async function openDrawer(page: Page, tab: string): Promise<Locator> {
  const drawer = page.getByRole('region', { name: 'Drawer' });
  const opener = page.locator('.opens-drawer');
  await expect(opener).toBeVisible();
  await rendered(page);
  if ((await page.locator('.drawer').count()) === 0) await opener.click();
  await expect(drawer).toBeVisible();
  const list = drawer.getByRole('combobox', { name: 'Drawer' });
  if ((await list.count()) === 0) await drawer.getByRole('tab', { name: new RegExp(`^${tab}`) }).click();
  else await list.selectOption(await list.locator('option', { hasText: tab }).getAttribute('value'));
  return drawer;
}

/** The time of the playhead, in ms. */
export async function timeMs(page: Page): Promise<number> {
  await rendered(page);
  const playground = page.locator('raft-playground').first();
  return playground.evaluate((element: HTMLElement & { currentTime: number }) => element.currentTime);
}

/** Opens the drawer's *Script*, waits until its editor has loaded, and returns that. */
export async function openEditor(page: Page): Promise<Locator> {
  const editor = page.getByRole('textbox', { name: 'Scenario' });
  if ((await editor.count()) === 0) await openDrawer(page, 'Script');
  await expect(editor).toBeVisible();
  return editor;
}

/**
 * Replaces the text in the editor. Playwright's `fill` selects the text without the editor. Chromium then gives the new text inline styles, which
 * the Content-Security-Policy blocks.
 */
export async function write(editor: Locator, text: string): Promise<void> {
  await editor.press('ControlOrMeta+a');
  await editor.page().keyboard.insertText(text);
}

/** Opens the editor, runs a text from its start and returns to the space-time diagram. */
export async function runText(page: Page, text: string): Promise<void> {
  const editor = await openEditor(page);
  await write(editor, text);
  await editor.press('ControlOrMeta+Home');
  await editor.press('ControlOrMeta+Enter');
  await expect(page.locator('.standing:not(.pending)')).toHaveText('This text is running');
  await openDrawer(page, 'Space-time');
  await expect(editor).toHaveCount(0);
}

const axe = readFileSync('node_modules/axe-core/axe.min.js', 'utf8');

/** The rules of axe that depend on colours. */
const COLOUR_RULES = ['color-contrast', 'link-in-text-block'];

/**
 * The accessibility problems that axe finds in the page or in a part of it. A dark page has the same elements as a light one, so only its
 * colours are checked.
 */
export async function accessibilityProblems(page: Page, part?: string): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe);
  const isDark = await page.evaluate(() => matchMedia('(prefers-color-scheme: dark)').matches);
  return page.evaluate(runAxe, { part, rules: isDark ? COLOUR_RULES : undefined });
}

interface Checked {
  part: string | undefined;
  rules: readonly string[] | undefined;
}

async function runAxe({ part, rules }: Checked): Promise<string[]> {
  // Axe joins the separate texts of a diagram without spaces, so it cannot compare them with the accessible name.
  const inPicture = (rule: string, html: string) =>
    rule === 'label-content-name-mismatch' && html.startsWith('<g');
  const { axe } = window as unknown as { axe: typeof import('axe-core') };
  // Describing thousands of elements without a problem takes most of the time.
  const options = {
    resultTypes: ['violations' as const],
    selectors: false,
    preload: false,
    ...(rules && { runOnly: [...rules] }),
  };
  const { violations } = await axe.run(
    part ? { fromShadowDom: ['raft-playground', part] } : document,
    options,
  );
  return violations.flatMap(({ id, nodes }) =>
    nodes
      .filter(({ html }) => !inPicture(id, html))
      .map(({ html, any }) => `${id}: ${html.slice(0, 120)} (${any[0]?.message ?? ''})`),
  );
}

/** The buttons whose name lacks their visible text, also in diagrams. */
export async function mismatchedNames(page: Page): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe);
  return page.evaluate(async () => {
    const { axe } = window as unknown as { axe: typeof import('axe-core') };
    const { violations } = await axe.run({
      runOnly: ['label-content-name-mismatch'],
      resultTypes: ['violations'],
      selectors: false,
      preload: false,
    });
    return violations.flatMap(({ nodes }) => nodes.map(({ html }) => html));
  });
}

/** A cell of *Compare reads*. Column 0 is *Now*. */
export const readCell = (page: Page, mode: string, column: number): Locator =>
  page.locator('.read-table tbody tr', { hasText: mode }).locator('td').nth(column).getByRole('button');
