import { expect, type Page, test } from '@playwright/test';
import { finishStoring, isAllStored, offlineFiles } from '../cross-browser.mjs';

export async function filesAreStored(page: Page, files: readonly string[]): Promise<void> {
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await expect.poll(() => page.evaluate(isAllStored, files)).toBe(true);
}

/** Waits for all that the page has loaded so far. */
export async function pageIsStored(page: Page): Promise<void> {
  await page.waitForLoadState('networkidle');
  const urls = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  const files = [page.url(), ...urls].map((url) => new URL(url).pathname.replace(/\/$/, '/index.html'));
  await filesAreStored(
    page,
    files.filter((file) => file !== '/sw.js'),
  );
}

export async function stageIsStored(page: Page): Promise<void> {
  await expect
    .poll(() => page.evaluate(finishStoring, 'visited'))
    .toMatchObject({ extent: 'stage', state: 'complete' });
}

export async function siteIsStored(page: Page, site = page.url()): Promise<void> {
  await filesAreStored(page, await offlineFiles(site));
}

/** Does what the manual's button does, without leaving the playground. */
export async function storeSite(page: Page): Promise<void> {
  await page.evaluate(finishStoring, 'website');
  await siteIsStored(page);
}

/**
 * Playwright follows each of the hundreds of requests with which a service worker stores the website, which takes a third of a test's time.
 * Call this in a file whose tests neither route nor observe those requests.
 */
export function ignoreServiceWorkerRequests(): void {
  test.beforeEach(() => {
    process.env.PLAYWRIGHT_DISABLE_SERVICE_WORKER_NETWORK = '1';
  });
  test.afterEach(() => {
    delete process.env.PLAYWRIGHT_DISABLE_SERVICE_WORKER_NETWORK;
  });
}
