// Stored work in a real browser: two tabs, reloads, and a full store.

import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { freshTest as test } from './fixtures.ts';

const code = (page: Page) => page.getByRole('textbox', { name: 'Your program' });
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

async function type(page: Page, text: string): Promise<void> {
  await code(page).press('ControlOrMeta+Home');
  await page.keyboard.insertText(`${text}\n`);
}

/** Leaves no room in localStorage and IndexedDB, and then opens `url`. */
async function openWithFullStore(page: Page, url: string): Promise<void> {
  await page.goto('start/start.css');
  const session = await page.context().newCDPSession(page);
  await session.send('Storage.overrideQuotaForOrigin', { origin: new URL(page.url()).origin, quotaSize: 1 });
  await page.evaluate(() => {
    for (let size = 1 << 22, n = 0; size > 0; n += 1)
      try {
        localStorage.setItem(`filler ${n}`, 'x'.repeat(size));
      } catch {
        size >>= 1;
      }
  });
  await page.goto(url);
}

/** Downloads the file that the notice about a full store offers. */
async function rescue(page: Page): Promise<string> {
  const download = page.waitForEvent('download');
  const notice = page.getByRole('alert').filter({ hasText: 'The browser has no space' });
  await notice.getByRole('button').first().click();
  return (await download).path();
}

test('each tab reloads its own program, or says that it is another tab’s @slow', async ({
  page,
  context,
}) => {
  const other = await context.newPage();
  await Promise.all([page.goto('./?own'), other.goto('./?own')]);
  await expect(code(other)).toBeVisible();
  await type(page, '// first');
  // The first run stores the program again. After the usual pause in typing, that could be later than the other tab's edit.
  await page.keyboard.press('ControlOrMeta+Enter');
  await other.reload();
  await expect(other.getByRole('alert')).toContainText('last edited in another tab');
  await type(other, '// second');
  await other.close();
  await page.reload();
  await expect(page.getByRole('alert')).toContainText('A newer one from another tab');
  await expect(code(page)).toHaveText(/^\/\/ first/);
  await button(page, 'Versions').click();
  await button(page, /\d:\d\d .* lines/).click();
  await expect(code(page)).toHaveText(/^\/\/ second/);
});

test('migrates, and keeps an edit although the tab closes before IndexedDB has it', async ({
  page,
  context,
}) => {
  const items = JSON.parse(readFileSync('www/test/stored/49f97a6.json', 'utf8')).localStorage;
  await page.goto('start/start.css');
  await page.evaluate((items) => void Object.assign(localStorage, items), items);
  const closing = await context.newPage();
  await closing.goto('./?own');
  await expect(code(closing)).toContainText('été');
  // This transaction never ends, so every later one waits.
  await closing.evaluate(() => {
    const opening = indexedDB.open('raft-playground.programs');
    opening.onsuccess = () => {
      const store = opening.result.transaction('programs', 'readwrite').objectStore('programs');
      const keepBusy = () => store.count().addEventListener('success', keepBusy);
      keepBusy();
    };
  });
  await type(closing, '// last words');
  await closing.close();
  await page.goto('./?own');
  await expect(code(page)).toContainText('// last words');
  await button(page, 'Versions').click();
  await expect(button(page, /\d:\d\d .* lines/)).toHaveCount(101);
  expect(await page.evaluate(() => ({ ...localStorage }))).toMatchObject(items);
});

test('with a full store, a program survives a reload and opens from its download @slow', async ({
  page,
  context,
}) => {
  await openWithFullStore(page, './?own');
  await type(page, '// no room');
  const file = await rescue(page);
  const warnings: string[] = [];
  page.on('dialog', (dialog) => {
    warnings.push(dialog.type());
    void dialog.accept();
  });
  await page.reload();
  await expect(code(page)).toContainText('// no room');
  expect(warnings).toEqual(['beforeunload']);
  const other = await context.newPage();
  await other.goto('./?own');
  await expect(code(other)).not.toContainText('// no room');
  await button(other, 'Versions').click();
  await other.getByLabel('Open a file').setInputFiles(file);
  await expect(code(other)).toContainText('// no room');
});

test('with a full store, a trace opens from its download', async ({ page }) => {
  await openWithFullStore(page, './?run');
  await page.getByLabel('Choose a file').setInputFiles('www/test/traces/etcd-raft.ndjson.gz');
  await button(page, 'Keep').click();
  const file = await rescue(page);
  await button(page, 'Close').click();
  await button(page, 'Open another').click();
  await page.getByLabel('Choose a file').setInputFiles(file);
  await expect(page.getByText('No rule broken in this run')).toBeVisible();
});

test('with a full store, lesson results open from their download @slow', async ({ page }) => {
  await openWithFullStore(page, './?lesson=01-consensus');
  await page.locator('.stage-progress button').last().click();
  await expect(page.getByRole('button', { name: /still ahead/ })).toHaveCount(0);
  const next = page.getByLabel('Lesson', { exact: true }).locator('.primary');
  while ((await page.locator('.lesson-end').count()) === 0) await next.press('Enter');
  const file = await rescue(page);
  await page.goto('./learn/');
  await expect(page.getByRole('alert')).toContainText('no space left');
  await page.getByLabel('Open a file').setInputFiles(file);
  await expect(page.getByRole('status')).toContainText('could not store', { useInnerText: true });
  await page.evaluate(() => localStorage.clear());
  await page.getByLabel('Open a file').setInputFiles(file);
  await expect(page.getByRole('link', { name: /^Lesson: .*\(Done\)$/ })).toHaveCount(1);
  await expect(page.getByRole('alert')).toHaveCount(0);
});
