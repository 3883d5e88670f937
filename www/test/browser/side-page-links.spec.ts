// On the pages beside the playground, a shared link and a reload show what the sender sees.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, test } from './page.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const pressed = (page: Page, name: string) =>
  expect(button(page, name)).toHaveAttribute('aria-pressed', 'true');

/** Checks the page after a reload, and its link in a browser that has stored nothing. */
async function expectRestored(page: Page, check: (page: Page) => Promise<void>): Promise<void> {
  await check(page);
  await button(page, 'Share').click();
  const link = await page.getByRole('dialog').getByRole('textbox').first().inputValue();
  await page.reload();
  await check(page);
  const receiver = (await page.context().browser()?.newPage({ reducedMotion: 'reduce' })) as Page;
  await receiver.goto(link);
  await check(receiver);
  await receiver.close();
}

test('Break Raft restores the comparison, the sender’s scenario, and that no rule is off @slow', async ({
  page,
}) => {
  await page.goto('./?break=one-vote&shortest');
  await button(page, 'Compare step by step').click();
  await page
    .getByRole('textbox', { name: 'Your scenario' })
    .fill('raft 1\nservers 3\noff one-vote\n@10ms timeout S1\n@10ms timeout S2\n@500ms crash S3\n@3s end\n');
  await button(page, 'Shrink this run').click();
  await expectRestored(page, async (tab) => {
    await expect(button(tab, 'Hide the steps')).toBeVisible();
    await expect(tab.getByText(/of 3 commands remain/)).toBeVisible();
  });
  await page.getByRole('switch', { checked: false }).click();
  await page.reload();
  await expect(page.getByRole('switch').first()).toBeVisible();
  await expect(page.getByRole('switch', { checked: false })).toHaveCount(0);
});

test('a challenge keeps the attempt and the hints across a reload @slow', async ({ page }) => {
  await page.goto('./?break=votes-of-this-term&challenge=2');
  await button(page, 'Hint').click();
  await button(page, /^Crash/).click();
  await expect(page.getByText('1 of 2 commands used')).toBeVisible();
  await page.reload();
  await expect(page.getByText('1 of 2 commands used')).toBeVisible();
  await expect(page.getByText('At 200 ms: Let S1 time out.')).toBeVisible();
});

test('an experiment restores the kind of chart', async ({ page }) => {
  await page.goto('./?experiments=batching');
  const name = await page
    .locator('button[aria-pressed=false]', { hasText: /All runs|Median and range/ })
    .innerText();
  await button(page, name).click();
  await expectRestored(page, (tab) => pressed(tab, name));
});

test('Write Raft restores the picture, the moment of a run, and the solution of a stage @slow', async ({
  page,
}) => {
  test.slow();
  const solution = readFileSync('crates/raft-own/src/course/solution.js', 'utf8');
  // Each of the seven loads judges the program up to its mistake. Voting twice already fails the third stage.
  const buffer = Buffer.from(solution.replace(/^ *(?:if \(me\.votedFor !== null|\/\/).*\n/gm, ''));
  await page.goto('./?own');
  await expect(page.getByRole('textbox', { name: 'Your program' })).toBeFocused();
  await button(page, 'Versions').click();
  await page
    .getByLabel('Open a file')
    .setInputFiles({ name: 'mine.js', mimeType: 'text/javascript', buffer });
  const lastPicture = (tab: Page) => tab.locator('.frames').getByRole('button').last();
  await expect(lastPicture(page)).toHaveAttribute('aria-pressed', 'false');
  await lastPicture(page).click();
  await expectRestored(page, (tab) => expect(lastPicture(tab)).toHaveAttribute('aria-pressed', 'true'));

  await button(page, 'Watch this run').click();
  await button(page, 'Built-in Raft').click();
  await pressed(page, 'Built-in Raft');
  await button(page, 'Continue').click();
  const playhead = (tab: Page) => tab.locator('raft-own-run').evaluate((run) => Reflect.get(run, 'atUs'));
  await expect.poll(() => playhead(page)).toBeGreaterThan(0);
  const atUs = await playhead(page);
  await expectRestored(page, async (tab) => {
    await pressed(tab, 'Built-in Raft');
    await expect.poll(() => playhead(tab)).toBe(atUs);
  });

  await page.getByRole('navigation', { name: 'Stages' }).getByRole('button').nth(2).click();
  await button(page, 'Show a solution').click();
  await expectRestored(page, (tab) => expect(tab.locator('.own-words')).toHaveText(/Stage 3.*One solution/));
});

test('an edited program from a link survives a reload, and so does the reader’s own @slow', async ({
  page,
}) => {
  const code = page.getByRole('textbox', { name: 'Your program' });
  const write = async (text: string) => {
    await code.press('ControlOrMeta+a');
    await code.press('Delete');
    await page.keyboard.insertText(text);
  };
  await page.goto('./?own');
  await write('function Heartbeat( // linked, with a syntax error');
  await button(page, 'Share').click();
  const link = await page.getByRole('dialog').getByRole('textbox').first().inputValue();
  await page.keyboard.press('Escape');
  await write('// mine');
  await page.goto(link);
  await expect(code).toContainText('// linked');
  await write('// edited');
  await page.reload();
  await expect(code).toHaveText('// edited');
  await button(page, 'Back to mine').click();
  await page.reload();
  await expect(code).toHaveText('// mine');
});

test('a trace keeps its line and selection across a reload', async ({ page }) => {
  await page.goto('./?run');
  await button(page, 'Try a Raft with a bug').click();
  const line = page.locator('p.visually-hidden[role=status]');
  const first = await line.innerText();
  await page.keyboard.press('p');
  await expect(line).not.toHaveText(first);
  await button(page, /^S1, /).first().click();
  const chosen = await line.innerText();
  await page.reload();
  await expect(line).toHaveText(chosen);
  await expect(page.getByRole('region', { name: 'Inspector' })).toBeVisible();
});

for (const [url, invalid, intact] of [
  ['?break=nothing&compare', 'break=nothing', 'Hide the steps'],
  ['?break=votes-of-this-term&challenge=-1', 'challenge=-1', /0 of \d commands? used/],
  ['?experiments=batching&chart=pie', 'chart=pie', 'Median and range'],
  ['?own&stage=99&show=solution', 'stage=99', 'One solution'],
] as const)
  test(`${url} loses only its invalid parameter`, async ({ page }) => {
    await page.goto(`./${url}`);
    await expect(page.getByText(`was ignored: “${invalid}”.`)).toBeVisible();
    await expect(page.getByText(intact)).toBeVisible();
  });
