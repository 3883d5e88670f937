// A visitor with a Chinese browser meets no English on the stage. www/test/unit/base/translations.test.ts checks the tables.

import type { Page } from '@playwright/test';
import { englishTexts } from './english-texts.ts';
import { expect, hold, rendered, freshTest as test } from './page.ts';

test.use({ locale: 'zh-CN', viewport: { width: 1366, height: 768 } });

const CARD = '.inspect-card, .messages-panel';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).first();
const control = (page: Page, name: string) => page.locator(`[data-control=${name}]`);

test('a Chinese visitor meets no English from the opening to a shared link', async ({ page }) => {
  const english = new Set<string>(); // each is reported once
  /** Waits for `shown`, and reads the whole page. */
  async function read(shown = '.stage-main'): Promise<void> {
    await page.locator(shown).first().waitFor();
    await expect(page.getByText('加载中…')).toHaveCount(0);
    await rendered(page);
    const found = (await englishTexts(page)).filter((text) => !english.has(text));
    for (const text of found) english.add(text);
    expect.soft(found, 'English texts').toEqual([]);
  }
  async function press(...names: (string | RegExp)[]): Promise<void> {
    for (const name of names) {
      await button(page, name).click();
      await read();
    }
  }

  await test.step('the opening', async () => {
    const release = await hold(page, /\/chinese[\w-]*\.js$/);
    await page.goto('./', { waitUntil: 'commit' });
    await page.locator('raft-playground .root .page').waitFor({ state: 'attached' });
    await expect(page.getByText(/[a-z]/).filter({ visible: true })).toHaveCount(0);
    release();
    await read('.stage-progress');
    await expect(page.locator('raft-playground .root')).toHaveAttribute('lang', 'zh-Hans');
    for (const dot of await page.locator('.stage-progress button').all()) {
      if (!(await dot.isVisible())) break; // the last step hands over to the visitor
      await dot.dispatchEvent('click');
      await read();
    }
    await page.evaluate(() => localStorage.clear()); // otherwise the opening counts as seen
    await page.goto('./');
    await control(page, 'skip').click();
    await read();
    await press('解释');
    await read('[role=grid]');
  });

  await test.step('the controls', async () => {
    for (const name of ['write', 'crash', 'split']) {
      await control(page, name).click();
      await press('下一步', '下一步');
    }
    for (const name of ['timeouts', 'reads', 'more']) {
      await control(page, name).click();
      await read(`[data-control=${name}][aria-expanded=true]`);
    }
    await page.getByRole('searchbox').fill('脑裂');
    await expect(page.locator('.found h3').first()).toHaveText('制造网络分区');
    await read();
    await control(page, 'more').click();
  });

  await test.step('the cards', async () => {
    for (const part of ['.server', '.client', '.link[role=button]', '.entry']) {
      await page.locator(`.picture ${part}`).first().dispatchEvent('click');
      await read(CARD);
      await page.keyboard.press('Escape');
    }
    await page.keyboard.press('o'); // the next message
    await read(CARD);
    await page.keyboard.press('Escape');
  });

  await test.step('a variation', async () => {
    await press('第 2 步的菜单', '换一步…');
    await press(/^S1, /, '宕机');
    await expect(page.getByRole('gridcell', { name: /^分支/ })).toBeVisible();
  });

  await test.step('Share and Present', async () => {
    await press('分享');
    await read('dialog textarea, dialog input');
    await page.keyboard.press('Escape');
    await press('演练场选项', '演示');
    for (const key of ['PageUp', 'PageDown', 'PageDown']) {
      await page.keyboard.press(key);
      await read('.present');
    }
  });

  await test.step('a puzzle', async () => {
    await page.goto('./?puzzle=new-leader');
    await press('提示', '发起选举…', /^S4, /, '全部');
    await expect(page.getByRole('region', { name: '谜题' })).toContainText('用 1 步解出');
    await press('分享');
    await read('dialog textarea, dialog input');
  });
});

test('a puzzle keeps its hint when the language is switched @slow', async ({ page }) => {
  await page.goto('./?puzzle=lost-write');
  await button(page, '提示').click();
  await expect(page.locator('.task-note')).toContainText('提示');
  await expect(page).toHaveTitle('谜题 · Raft Playground');
  await button(page, 'English').click();
  await expect(page.getByRole('region', { name: 'Puzzle' })).toContainText('Hint: A leader makes');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('A write disappears');
});

test('the links of Compare reads are marked as English', async ({ page }) => {
  await page.goto('./');
  await control(page, 'skip').click();
  await control(page, 'reads').click();
  await expect(page.locator('.read-table th a')).toHaveCount(5);
  const marks = await page
    .locator('.read-table th a')
    .evaluateAll((links) => links.map((link) => getComputedStyle(link, '::after').content));
  expect(marks).toEqual(Array(5).fill('"EN"'));
});
