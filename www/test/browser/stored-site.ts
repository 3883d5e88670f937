import { expect, type Page, test } from '@playwright/test';
import { isAllStored, offlineFiles } from '../cross-browser.mjs';

export const stageIsStored = (page: Page) =>
  page.waitForFunction(() => navigator.serviceWorker.controller !== null);

export async function siteIsStored(page: Page): Promise<void> {
  await stageIsStored(page);
  const files = await offlineFiles(page.url());
  await expect.poll(() => page.evaluate(isAllStored, files)).toBe(true);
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
