// A cluster across regions: choosing a layout, sharing it, and how it looks.

import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { layoutLines } from '../../features/regions/layout-text.ts';
import { randomLayout, stageLink } from '../random-layouts.ts';
import { collisions } from './collisions.ts';
import { hosts } from './hosts.ts';
import {
  accessibilityProblems,
  expect,
  freshTest,
  openEditor,
  openIntro,
  openShareOptions,
  openText,
  rendered,
  sample,
  scenarioTitle,
  test,
} from './page.ts';

const [LAPTOP, PHONE] = [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
];

const stageOf = (scenario: string) => `./?scenario=${scenario}&view=stage&flow=0`;
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const titles = (within: Page | Locator) => within.locator('.region-card .title');

freshTest('a ready-made layout takes two clicks, and the map loads only then', async ({ page }) => {
  const coasts: string[] = [];
  page.on('response', async (response) => {
    const text = await response.text().catch(() => '');
    if (text.includes('johannesburg')) coasts.push(response.url());
  });
  await page.goto(stageOf('leader-crash'));
  await page.getByRole('button', { name: '5 servers' }).click();
  expect(coasts).toEqual([]);
  await button(page, 'Around the world').click();
  await expect(titles(page)).toHaveText(['Virginia', 'Frankfurt', 'Tokyo']);
  await expect(page.locator('.distance text')).toHaveText(['95 ms', '172 ms', '235 ms']);
  await expect(page.locator('.coast')).toBeVisible();
  expect(coasts).not.toEqual([]);
});

test('three cities take six clicks, and a reload, a link, an image and an embed show them', async ({
  page,
}) => {
  const cities = ['São Paulo', 'London', 'Singapore'];
  await page.goto(stageOf('leader-crash'));
  await page.getByRole('button', { name: '5 servers' }).click();
  for (const name of ['Your own…', ...cities, 'Start this cluster']) await button(page, name).click();
  await expect(titles(page)).toHaveText(cities);
  await expect(page).toHaveURL(/sao-paulo/);
  await page.reload();
  await expect(titles(page)).toHaveText(cities);

  await button(page, 'Share').click();
  const dialog = page.getByRole('dialog');
  const toCopy = page.getByRole('textbox', { name: 'Text to copy' });
  await expect(toCopy).toHaveValue(/^http/);
  const link = await toCopy.inputValue();
  await dialog.getByRole('button', { name: 'Image', exact: true }).click();
  await openShareOptions(page);
  const saving = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Save SVG' }).click();
  const image = readFileSync(await (await saving).path(), 'utf8');
  expect(image).toMatch(/>São Paulo<.*>London<.*>Singapore</s);
  await dialog.getByRole('button', { name: 'Embed', exact: true }).click();
  await expect(toCopy).toHaveValue(/<iframe|<raft-playground/);
  const site = await hosts();
  const embed = (await toCopy.inputValue()).replaceAll(new URL('./', link).href, site.home);

  await page.goto(link);
  await expect(titles(page)).toHaveText(cities);
  await page.goto(site.post(embed));
  await expect(
    titles(embed.includes('<iframe') ? page.frameLocator('iframe').locator('body') : page),
  ).toHaveText(cities);
  site.close();
});

test('the keyboard chooses a region and loses it, and a screen reader hears its round trips', async ({
  page,
}) => {
  await page.goto(`${stageOf('around-the-world')}&at=900ms`);
  await page.getByRole('button', { name: /^Tokyo, Virginia: 172\sms, Frankfurt: 235\sms$/ }).press('Enter');
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    expect(await accessibilityProblems(page)).toEqual([]);
  }
  await button(page, 'Lose Tokyo').press('Enter');
  await expect(page.getByRole('button', { name: /^Tokyo, down/ })).toBeVisible();
});

test('a wrong round trip gets an error at its field, also in Chinese', async ({ page }) => {
  await page.goto(`${stageOf('two-data-centres')}&panel=regions&lang=zh`);
  const field = page.getByRole('textbox', { name: '法兰克福 – 都柏林' });
  await field.fill('fast');
  await field.press('Enter');
  await expect(field).toHaveAccessibleDescription('请输入 0.1 到 2000 ms 之间的往返时间。');
  await expect(field).toBeFocused();
  await expect(page.locator('.distance text')).toHaveText(['28 ms']);
  expect(await accessibilityProblems(page, '.regions-form')).toEqual([]);
});

test('the editor inserts the latencies between known cities', async ({ page }) => {
  await openText(page, 'raft 1\nservers 2\nregion paris S1\nregion tokyo S2\n');
  const editor = await openEditor(page);
  await editor.press('ControlOrMeta+End');
  await editor.pressSequentially('set lat');
  await page.getByRole('option', { name: /between the cities/ }).dispatchEvent('mousedown');
  await expect(editor).toContainText('set latency paris<->tokyo 112.9ms..115.1ms');
});

const numbers = async (page: Page): Promise<string[]> => {
  await expect(page.locator('.placement-tables')).toHaveAttribute('aria-busy', 'false', { timeout: 30_000 });
  return page.locator('.placement-table td').allInnerTexts();
};

test('from the front page, a link with the tables and a conclusion takes thirteen clicks', async ({
  page,
}) => {
  await openIntro(page);
  await page.getByText('Skip', { exact: true }).click();
  await page.getByRole('button', { name: '5 servers' }).click();
  for (const name of ['Your own…', 'Virginia', 'Frankfurt', 'Tokyo', 'Start this cluster', 'Compare reads'])
    await button(page, name).click();
  await page.getByLabel('The leader’s region').selectOption('Frankfurt');
  await expect(page.getByRole('row', { name: /^Lease/ })).toHaveText(/9[56]\sms\s*0\.\d\sms\s*23\d\sms/);
  const sent = await numbers(page);
  expect(await accessibilityProblems(page)).toEqual([]);
  expect(await collisions(page)).toEqual([]);
  await button(page, 'Share').click();
  await page
    .getByRole('dialog')
    .getByRole('textbox', { name: /question/i })
    .fill('Where should the leader be?');
  await page
    .getByRole('dialog')
    .getByRole('textbox', { name: /answer/i })
    .fill('Not in Frankfurt: Tokyo would wait.');
  const toCopy = page.getByRole('textbox', { name: 'Text to copy' });
  await expect(toCopy).toHaveValue(/Tokyo\+would/);
  const link = await toCopy.inputValue();
  await page.getByRole('dialog').getByRole('button', { name: 'Image', exact: true }).click();
  await openShareOptions(page);
  const saving = page.waitForEvent('download');
  await page.getByRole('dialog').getByRole('button', { name: 'Save SVG' }).click();
  expect(readFileSync(await (await saving).path(), 'utf8')).toContain('With the leader in Frankfurt');

  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.locator('.shared-answer')).toContainText(
    /Where should the leader be\?.*Not in Frankfurt/s,
  );
  await expect(page.locator('.coast')).toBeVisible();
  expect(await numbers(page)).toEqual(sent);
});

test('a number plays its run, Undo returns, and the tables lead to Markdown and an experiment', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(`${stageOf('tie-breaker')}&at=300ms&panel=reads`);
  const before = await numbers(page);
  await page
    .getByRole('row', { name: /^Frankfurt/ })
    .getByRole('button')
    .first()
    .click();
  await expect(page.getByRole('button', { name: /^Frankfurt, down/ })).toBeVisible({ timeout: 30_000 });
  expect(await numbers(page)).toEqual(before);
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(scenarioTitle(page)).toHaveText('Two sites and a tie-breaker');

  await numbers(page);
  await button(page, 'Copy as Markdown').click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/^\| Dublin \| no outage \|/m);
  await page.getByRole('link', { name: 'The whole distribution' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText(
    'How long does a failover take in these regions? 1,500 runs',
  );
});

test('Timeouts says how long a failover takes, and follows each change', async ({ page }) => {
  await page.goto(`${stageOf('around-the-world')}&at=900ms&panel=timeouts`);
  await expect(page.locator('.failover')).toHaveText(
    /^If Virginia is lost, no write commits for \d\.\d\ss \(worst of 20 runs: .*\)\.\s*$/,
  );
  await button(page, 'Default').click();
  await expect(page.locator('.failover')).toContainText(
    'The election timeout is too short for these distances.',
  );
  await expect(page.locator('.distance text')).toContainText(['95 ms']);
});

/** A write, a partition that cuts off the leader's region, and an election on the other side. */
function troubledRun(seed: number): { link: string; regions: number } {
  const { layout, titles: names } = randomLayout(seed);
  const lines = ['raft 1', `title Layout ${seed}`, ...layoutLines(layout)];
  const [first = [], ...rest] = lines
    .filter((line) => line.startsWith('region'))
    .map((line) => line.split(' ').slice(2));
  lines.push(
    'set election-timeout 2s..4s',
    'set heartbeat 200ms',
    '@0ms timeout S1',
    '@1500ms C1 put x=1 via S1',
    `@3000ms partition ${first.join(' ')} | ${rest.flat().join(' ')}`,
    `@3100ms timeout ${rest[0]?.[0]}`,
  );
  const named = Object.entries(names).map(([name, title]) => `${name}=${title}`);
  const fields = named.length > 0 ? `/clientnames=${encodeURIComponent(named.join())}` : '';
  return {
    link: `${stageLink(lines.join('\n'))}${fields}/flow=${seed % 2}/at=2900ms`,
    regions: layout.regions.length,
  };
}

const SEEDS = Array.from({ length: 200 }, (_, i) => i + 1);

for (const [n, size] of [LAPTOP, PHONE].entries())
  for (const seeds of Object.values(
    Object.groupBy(sample(SEEDS, 41 + 2 * n), (seed) => (process.env.SWEEP ? seed % 20 : 0)),
  ))
    test(`nothing covers text at ${size.width} px in the layouts ${seeds}`, async ({ page }) => {
      await page.setViewportSize(size);
      for (const seed of seeds ?? []) {
        const { link, regions } = troubledRun(seed);
        await page.goto(`./${link}`);
        await expect(scenarioTitle(page)).toHaveText(`Layout ${seed}`);
        await expect(page.locator('.server.leader')).toBeVisible();
        await expect(titles(page)).toHaveCount(regions);
        for (const atMs of [2900, 3130]) {
          await page.evaluate((ms) => document.querySelector('raft-playground')?.seek(ms), atMs);
          await rendered(page);
          expect.soft(await collisions(page), `seed ${seed} at ${atMs} ms`).toEqual([]);
        }
      }
    });
