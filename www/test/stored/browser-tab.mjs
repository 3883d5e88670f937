// What the recorders do with their tab: load a link, press buttons, and read or clear the storage.

/** @import { Page } from '@playwright/test' */

export const HOME = 'http://localhost/';
/** A page with the website's origin, and no script. */
export const BLANK = `${HOME}blank.html`;

/** @type {(page: Page, ...names: (string | RegExp)[]) => Promise<void>} */
export async function press(page, ...names) {
  for (const name of names) await page.getByRole('button', { name, exact: true }).last().click();
}

/** @type {(page: Page, link: string) => Promise<void>} */
export async function load(page, link) {
  await page.goto('about:blank'); // otherwise only the fragment might change
  await page.goto(HOME + link);
}

/** @param {Page} page */
export async function clearStorage(page) {
  await page.goto(BLANK);
  await page.evaluate(() => {
    localStorage.clear();
    sessionStorage.clear();
  });
}

/**
 * Leaves the page, and returns what it has stored.
 *
 * @param {Page} page
 */
export async function storageOf(page) {
  await page.goto(BLANK);
  return page.evaluate(() => ({ localStorage: { ...localStorage }, sessionStorage: { ...sessionStorage } }));
}

/** @type {(page: Page, rule: RegExp) => Promise<void>} */
export async function callImpossible(page, rule) {
  await press(page, 'It cannot be done');
  await page.getByRole('button', { name: 'Keep trying' }).waitFor();
  // The list of all rules is folded by topic. A list of four is not.
  const group = page.locator('details:not([open])', { has: page.getByText(rule) });
  if (await group.count()) await group.locator('summary').click();
  await press(page, rule);
}
