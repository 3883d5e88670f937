// The focus in dialogs and menus, on the website and within another page.

import type { Locator, Page } from '@playwright/test';
import { inTurn } from '../sample.ts';
import { hosts } from './hosts.ts';
import { expect, test } from './page.ts';

const hasFocus = (popup: Locator) => popup.evaluate((element) => element.matches(':focus-within'));

/** Goes through the dialog and past its end in each direction. The focus must not reach what the dialog covers. */
async function expectCovered(page: Page, covered: Locator): Promise<void> {
  const dialog = page.getByRole('dialog');
  await expect.poll(() => hasFocus(dialog)).toBe(true);
  for (const key of ['Tab', 'Shift+Tab']) {
    await dialog.getByRole('button', { name: 'Close', exact: true }).focus();
    for (let stops = 0; stops < 40 && (await hasFocus(dialog)); stops += 1) await page.keyboard.press(key);
    expect((await hasFocus(covered)) && !(await hasFocus(dialog))).toBe(false);
  }
}

for (const url of inTurn(['./', '?break', '?logs=112/11/13'], 0))
  test(`the dialog of ${url} takes the focus and restores it`, async ({ page }) => {
    await page.goto(url);
    await expect(page.getByRole('main')).toBeVisible(); // a view may take the focus when it appears
    const [share, dialog] = [page.locator('.site-share'), page.getByRole('dialog')];
    for (const close of [() => page.keyboard.press('Escape'), () => page.mouse.click(5, 400)]) {
      await share.click();
      await expectCovered(page, page.locator('body'));
      await dialog.click({ position: { x: 4, y: 60 } }); // its padding
      await expect(page.locator('dialog:modal')).toBeVisible();
      await close();
      await expect(dialog).toHaveCount(0);
      await expect(share).toBeFocused();
    }
  });

test('the focus returns through a dialog that replaced another, and through a card', async ({ page }) => {
  await page.goto('./');
  const server = page.getByRole('button', { name: /^S1, / });
  const card = page.getByRole('region', { name: 'Inspector' });
  await server.press('Enter');
  await expect(card).toBeFocused();
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog', { name: 'Help' })).toBeFocused();
  await page.keyboard.press('x');
  await expect(page.getByRole('dialog', { name: 'Pictures and data' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(card).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(server).toBeFocused();
});

test.describe('within another page', () => {
  let host: Awaited<ReturnType<typeof hosts>>;
  test.beforeAll(async () => {
    host = await hosts();
  });
  test.afterAll(() => host.close());

  async function embed(page: Page, attributes: string): Promise<void> {
    await page.goto(host.empty);
    await page.evaluate((attributes) => {
      document.body.innerHTML = `<input id="before"><raft-playground ${attributes}></raft-playground><input id="after">`;
      document.querySelector('input')?.focus();
    }, attributes);
  }

  test('a dialog that opens by itself does not take the focus', async ({ page }) => {
    await embed(page, 'lesson=""');
    await expect(page.getByRole('dialog')).toBeVisible();
    await expect(page.locator('#before')).toBeFocused();
    await page.keyboard.press('Tab');
    await expect(page.getByRole('button', { name: 'Close', exact: true })).toBeFocused();
    await page.keyboard.press('Shift+Tab');
    await expect(page.locator('#before')).toBeFocused();
  });

  test('a dialog that the reader opens takes the focus, but covers only the element @slow', async ({
    page,
  }) => {
    await embed(page, 'view="stage" controls="all"');
    await page.getByRole('button', { name: /^S1, / }).click();
    const card = page.getByRole('region', { name: 'Inspector' });
    await expect(card).toBeFocused();
    await page.keyboard.press('?');
    await expectCovered(page, page.locator('raft-playground .page'));
    await page.locator('#after').click();
    await expect(page.locator('#after')).toBeFocused();
    await page.locator('.veil').click({ position: { x: 20, y: 200 } });
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(card).toBeFocused();
  });
});
