import { expect, type Page } from '@playwright/test';
import { isAllStored } from '../cross-browser.mjs';

export const stageIsStored = (page: Page) =>
  page.waitForFunction(() => navigator.serviceWorker.controller !== null);

export async function siteIsStored(page: Page): Promise<void> {
  await stageIsStored(page);
  await expect.poll(() => page.evaluate(isAllStored)).toBe(true);
}
