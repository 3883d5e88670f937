// No text of the figures in examples/figures is covered, crossed, cut off or too small.

import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { collisions } from './collisions.ts';
import { expect, rendered, test } from './page.ts';
import { smallFigureTexts } from './small-text.ts';

const FOLDER = 'examples/figures';

async function expectReadable(page: Page, text: string, attributes: Record<string, string>): Promise<void> {
  await page.evaluate(
    ([content, all]) => {
      const figure = document.createElement('raft-playground');
      for (const [name, value] of Object.entries(all)) figure.setAttribute(name, value);
      figure.textContent = content;
      figure.style.height = 'auto';
      document.querySelector('raft-playground')?.replaceWith(figure);
    },
    [text, attributes] as const,
  );
  await expect(page.locator('.figure .picture').first()).toBeVisible();
  await expect(page.locator('.figure-problem')).toHaveCount(0);
  for (const width of [680, 390]) {
    await page.setViewportSize({ width, height: 2000 });
    await rendered(page);
    const found = [...(await collisions(page)), ...(await smallFigureTexts(page))];
    expect.soft(found, `${JSON.stringify(attributes)} at ${width} px`).toEqual([]);
  }
}

for (const file of readdirSync(FOLDER).filter((name) => name.endsWith('.raft')))
  test(`the figure ${file}`, async ({ page }) => {
    await page.goto('./?embed');
    for (const lang of ['en', 'zh'])
      await expectReadable(page, readFileSync(`${FOLDER}/${file}`, 'utf8'), { lang });
  });

/** Every kind of state and arrow that the examples do not have. */
const BUSY = `raft 1
servers 7
voters 5
set pre-vote on
set stickiness on
@0ms timeout S1
@100ms learner S6
@200ms crash S5
@250ms C1 put colour=ultramarine
@300ms partition S4 | S1 S2 S3 S5 S6 S7 C1
@600ms transfer S1->S2
@700ms end`;

for (const show of [
  'roles',
  'logs state',
  'cluster arrows',
  'cluster quorums',
  'cluster voters terms indexes',
  'sequence heartbeats numbers',
])
  test(`a busy figure of ${show}`, async ({ page }) => {
    await page.goto('./?embed');
    const fields = { figure: '', show, narration: 'none', clip: '590ms..660ms', at: '660ms' };
    await expectReadable(page, BUSY, fields);
    await expectReadable(page, BUSY, {
      ...fields,
      lang: 'zh',
      names: 'S1=etcd-frankfurt-1, S2=北京市朝阳区数据中心',
    });
  });

test('a text that is scaled down is found', async ({ page }) => {
  await page.goto('./?embed');
  await expectReadable(page, 'raft 1', { figure: '', show: 'roles' });
  await page
    .locator('.token')
    .first()
    .evaluate((token) => token.setAttribute('transform', 'scale(0.5)'));
  expect(await smallFigureTexts(page)).toContain('S1: 6.0 px');
});
