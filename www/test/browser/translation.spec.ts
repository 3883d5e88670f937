// A browser that translates the page replaces its text nodes.

import type { Locator, Page } from '@playwright/test';
import { openArticle } from './editor-page.ts';
import { expect, test } from './page.ts';

/** Does what Chrome does, with capitals as the other language. */
const translate = (page: Page): Promise<void> =>
  page.locator('body').evaluate((body) => {
    function visit(node: Node): void {
      if (node instanceof Text && node.data.trim() !== '') {
        const font = document.createElement('font');
        font.appendChild(document.createElement('font')).textContent = node.data.toUpperCase();
        node.replaceWith(font);
      }
      if (!(node instanceof Element) || node.matches('[translate=no], font, script, style')) return;
      for (const child of [...node.childNodes, ...(node.shadowRoot?.childNodes ?? [])]) visit(child);
    }
    visit(body);
  });

/** What `shown` says before and after each action. */
async function textsOf(shown: Locator, act: () => Promise<void>, before = async () => {}): Promise<string[]> {
  const read = async () => (await shown.allTextContents()).join(' ').replace(/\s+/g, ' ').toLowerCase();
  await expect(shown.first()).toBeVisible();
  const texts = [await read()];
  for (let i = 0; i < 2; i += 1) {
    await before();
    await act();
    await expect.poll(read).not.toBe(texts.at(-1));
    texts.push(await read());
  }
  return texts;
}

test('a translated figure shows each new sentence, and keeps its scenario and its names', async ({
  page,
}) => {
  const text = 'raft 1\nservers Ann Bob Cy\nleader Ann\nput x=1\ncrash Ann';
  const figure = await openArticle(
    page,
    `<script type="module" src="embed/markdown.js"></script><pre><code class="language-raft">${text}</code></pre>`,
  );
  const shown = figure.locator('.figure-sentence, .figure-stops span');
  const next = () => figure.getByRole('button', { name: 'Next' }).click();
  const expected = await textsOf(shown, next);
  await page.reload();
  expect(await textsOf(shown, next, () => translate(page))).toEqual(expected);

  await figure.getByRole('button', { name: 'Back' }).click();
  await expect(figure.locator('.figure-sentence')).toContainText('Ann');
  await translate(page);
  await expect(figure.locator('.figure-sentence')).toHaveText(/^Ann WINS/);
  await expect(figure.locator('[data-name^=S]').first()).toHaveText('Ann');
  expect(await page.locator('pre').allTextContents()).toEqual([text, text]);
});

for (const [name, address, selector] of [
  ['the stage', './?scenario=leader-crash&view=stage&at=0ms', '.stage-text'],
  ['a lesson', './?lesson=01-consensus', '.lesson-words'],
] as const)
  test(`${name} shows each new sentence while it is translated`, async ({ page }) => {
    const shown = page.locator(`.root ${selector}`);
    const next = () => page.keyboard.press('ArrowRight');
    const open = async () => {
      await page.goto('about:blank');
      await page.goto(address);
      await expect(page.locator('[slot=first-picture]')).toHaveCount(0);
    };
    await open();
    const expected = await textsOf(shown, next);
    await page.evaluate(() => localStorage.clear());
    await open();
    expect(await textsOf(shown, next, () => translate(page))).toEqual(expected);
    await expect(page.locator('svg font')).toHaveCount(0);
  });
