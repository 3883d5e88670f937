import { expect, type Page } from '@playwright/test';
import { isAllStored, offlineFiles } from '../cross-browser.mjs';

export const stageIsStored = (page: Page) =>
  page.waitForFunction(() => navigator.serviceWorker.controller !== null);

export async function siteIsStored(page: Page): Promise<void> {
  await stageIsStored(page);
  const files = await offlineFiles(page.url());
  await expect.poll(() => page.evaluate(isAllStored, files)).toBe(true);
}
