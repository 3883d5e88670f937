// Pelican drops a block's label, guesses a language for its colours, and cuts each post for the front page.

import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { expect, test } from '@playwright/test';
import { readAnswers } from '../../../scripts/site/answers.mjs';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { EXAMPLES, INSTALLED } from '../../../scripts/tasks/generators.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { storyTextOf } from '../../run/scenario/answer-file.mjs';
import { runIn, siteOf } from './sites.ts';

const ANSWERS = readAnswers();

let host: Awaited<ReturnType<typeof serve>>;
let blog: typeof host;

test.describe.configure({ mode: 'default' }); // one build for all tests

test.beforeAll(async () => {
  host = await serve(SITE, '0', { 'Access-Control-Allow-Origin': '*' });
  const folder = dirname(siteOf('Pelican'));
  rmSync(folder, { recursive: true, force: true });
  cpSync(`${EXAMPLES}/pelican`, folder, { recursive: true });
  const template = `${folder}/templates/base.html`;
  writeFileSync(template, readFileSync(template, 'utf8').replace('https://your.host/raft/', host.address));
  mkdirSync(`${folder}/content`);
  for (const answer of ANSWERS)
    writeFileSync(
      `${folder}/content/${answer.slug}.md`,
      `Title: ${answer.slug}\nDate: 2024-01-01\n\n\`\`\`raft\n${storyTextOf(answer)}\n\`\`\`\n`,
    );
  runIn(folder, `"${resolve(INSTALLED, 'pelican/bin/pelican')}" --output public`);
  blog = await serve(siteOf('Pelican'), '0');
});

test.afterAll(() => {
  blog.close();
  host.close();
});

test('Pelican draws the block of every answer', async ({ page }) => {
  test.slow();
  for (const answer of ANSWERS) {
    await page.goto(`${blog.address}${answer.slug}.html`);
    await expect(page.locator('.story-drawing svg').first(), answer.slug).toBeVisible();
    expect(await page.locator('raft-playground > pre').textContent()).toBe(storyTextOf(answer).trimEnd());
    await expect(page.locator('.highlight')).toBeHidden();
    await expect(page.getByRole('alert')).toHaveCount(0);
  }
});

test('on Pelican’s front page, a block that was cut stays code', async ({ page }) => {
  await page.goto(blog.address);
  await expect(page.locator('.story-drawing svg').first()).toBeVisible(); // the latest post is whole
  await expect(page.locator('.highlight', { hasText: /…$/ }).first()).toBeVisible();
  await expect(page.locator('raft-playground > pre', { hasText: /…$/ })).toHaveCount(0);
});
