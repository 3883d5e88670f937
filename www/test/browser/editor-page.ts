// The parts of the page *Editor*, for its tests.

import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { expect } from './page.ts';

export const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).last();
export const textField = (page: Page) => page.getByRole('textbox', { name: 'The figure’s text' });
export const line = (page: Page, text: string | RegExp) => page.locator('.cm-line', { hasText: text });
export const sentence = (page: Page) => page.locator('.figure-sentence');
export const toCopy = (page: Page) => page.getByRole('textbox', { name: 'Text to copy' });

export const textOf = async (page: Page) => (await page.locator('.cm-line').allTextContents()).join('\n');
export const expectText = (page: Page) => expect.poll(() => textOf(page));

export async function press(page: Page, ...names: (string | RegExp)[]): Promise<void> {
  for (const name of names) await button(page, name).click();
}

/** Clicks the result of a step, and returns its rows. */
export async function unfold(page: Page, text: string | RegExp): Promise<Locator> {
  const step = page.locator('.ed-unfolds', { hasText: text });
  const { width, height } = (await step.boundingBox()) ?? { width: 0, height: 0 };
  await step.click({ position: { x: width - 20, y: height - 10 } });
  return line(page, text).locator('+ .ed-step .ed-row');
}

/** `rest` follows `?editor` in the address. */
export async function openEditor(page: Page, rest = ''): Promise<void> {
  await page.goto(`./?editor${rest}`);
  await expect(page.locator('.figure')).toBeVisible();
}

export async function write(page: Page, text: string): Promise<void> {
  await textField(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

/** Types into the field of the open question. */
export async function answer(page: Page, text: string): Promise<void> {
  await page.locator('.composer input').fill(text);
  await page.keyboard.press('Enter');
}

export async function rename(page: Page, names: Record<string, string>): Promise<void> {
  for (const [id, name] of Object.entries(names)) {
    const place = page.locator(`.figure [data-name=${id}]`).first();
    await place.click({ force: true }); // the pictures are inert
    await page.getByRole('menuitem', { name: 'Rename…' }).click();
    await answer(page, name);
    await expect(place).toHaveText(name);
  }
}

export async function copied(page: Page, what: 'link' | 'Markdown'): Promise<string> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await press(page, `Copy ${what}`, 'Dismiss');
  return page.evaluate(() => navigator.clipboard.readText());
}

export async function saved(page: Page, format: string): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, `Save ${format}`)]);
  return readFileSync(await download.path());
}

export async function openArticle(page: Page, snippet: string, style = ''): Promise<Locator> {
  const body = `<!doctype html><meta charset="utf-8"><body style="max-width:680px;${style}">${snippet}`;
  await page.route('**/article.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./article.html');
  return page.locator('raft-playground');
}

/** Copies the HTML, and shows it in an article. */
export async function publish(page: Page): Promise<Locator> {
  await press(page, 'Export', 'Embed', 'Copy HTML');
  return openArticle(page, await toCopy(page).inputValue());
}

/** Every shape and word of the figure's pictures, and its sentence. */
export const drawn = (page: Page): Promise<string[]> =>
  page.locator('.figure').evaluate((figure) =>
    Array.from(
      figure.querySelectorAll('[data-figure] :is(text, circle, rect, path), .figure-sentence'),
      (one) => {
        const attributes = ['class', 'x', 'y', 'd'].map((name) => one.getAttribute(name));
        return [one.localName, ...attributes, one.textContent].join(' ').replace(/\s+/g, ' ');
      },
    ),
  );
