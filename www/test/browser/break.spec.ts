// The page "Break Raft".

import { accessibilityProblems, expect, freshTest, goToPage, test } from './page.ts';

test('a reader switches a rule off, sees the disaster and plays it @long', async ({ page }) => {
  await page.goto('./?break');
  const rule = page.getByRole('switch', { name: /^One vote per term/ });
  await expect(rule).toBeChecked();
  await rule.click();
  await expect(rule).not.toBeChecked();
  await expect(page.locator('raft-break-story .story-drawing svg').first()).toBeVisible();
  await page.getByRole('button', { name: /^Search for/ }).click();
  await expect(page.getByRole('heading', { name: 'Two leaders in one term' })).toBeVisible();
  const steps = page.getByRole('listitem');
  await expect(steps.last()).toContainText('which already had');
  expect(await steps.locator('svg.cluster').count()).toBeGreaterThan(2);
  await expect(page.getByText('already voted in term 1')).toBeVisible();
  await expect(page).toHaveURL(/\?break=one-vote&shortest$/);
  await page.getByRole('link', { name: 'Play it', exact: false }).first().click();
  await expect(page.getByRole('group', { name: 'Cluster' })).toBeVisible();
  await expect(page).toHaveURL(/off\+one-vote/);
});

test('the page is accessible, also with the keyboard and on a phone @slow', async ({ page }) => {
  await page.goto('./?break=one-vote&shortest');
  await expect(page.getByRole('listitem').last()).toContainText('which already had');
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.getByRole('switch', { name: /^One vote per term/ }).focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\?break=election-majority$/);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole('combobox', { name: 'Disabled rule' }).selectOption('read-round');
  await expect(page).toHaveURL(/\?break=read-round$/);
  await expect(page.locator('raft-break-story .story-drawing svg').first()).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);
});

freshTest('the page searches without workers where they are not allowed @slow', async ({ page }) => {
  await page.addInitScript(() => {
    window.Worker = class {
      constructor() {
        throw new DOMException('forbidden', 'SecurityError');
      }
    } as unknown as typeof Worker;
  });
  await page.goto('./?break=one-vote&shortest');
  await expect(page.getByRole('heading', { name: 'Two leaders in one term' })).toBeVisible();
});

freshTest('a rule opens with the story of its answer, and without a search @slow', async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await page.goto('./?break=up-to-date-vote');
  await expect(page.locator('raft-break-story')).toContainText('If voters did not compare logs');
  await expect(page.locator('.story-caption').first()).toHaveText('B votes for C, which leads without x=1.');
  expect(requested.join()).not.toMatch(/raft_worker_wasm_bg.*wasm/);
  await page.getByRole('link', { name: 'Edit this run' }).click();
  await expect(page.locator('.cm-content')).toContainText('off up-to-date-vote');
});

test('a search can be stopped', async ({ page }) => {
  await page.goto('./?break=keep-what-follows&shortest'); // takes seconds
  await page.getByRole('button', { name: 'Stop' }).click();
  await page.getByRole('button', { name: 'Keep searching' }).click();
  await expect(page.getByRole('button', { name: 'Stop' })).toBeVisible();
});

test('a reader compares the run with the one that has the rule on', async ({ page }) => {
  await page.goto('./?break=one-vote&shortest');
  const steps = page.getByRole('listitem');
  const before = await steps.last().textContent();
  await page.getByRole('button', { name: 'Compare step by step' }).click();
  await expect(steps.last()).not.toHaveText(before ?? '');
  await expect(
    page
      .getByRole('region', { name: 'with the rule on' })
      .getByText(/refuses to vote/)
      .first(),
  ).toBeVisible();
});

test('a reader breaks a scenario that comes from the playground, and shortens another one @slow', async ({
  page,
}) => {
  await page.goto('./#raft+1/servers+3/1000ms+crash+S2/view=stage');
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
  await goToPage(page, 'Break Raft');
  const scenario = page.getByRole('textbox', { name: 'Your scenario' });
  await expect(scenario).toHaveValue(/crash S2/);
  await scenario.fill('raft 1\nservers three\n');
  await page.getByRole('button', { name: 'Shrink this run' }).click();
  await expect(page.getByText(/^Line 2: /)).toBeVisible();
  await scenario.fill(
    'raft 1\nservers 3\noff one-vote\n@10ms timeout S1\n@10ms timeout S2\n@500ms crash S3\n@3s end\n',
  );
  await page.getByRole('button', { name: 'Shrink this run' }).click();
  await expect(page.getByText(/of 3 commands remain/)).toBeVisible();
});

test('a reader is challenged on the stage, takes a hint and starts over @slow', async ({ page }) => {
  await page.goto('./?break=up-to-date-vote&challenge=4');
  await page.getByRole('button', { name: 'Hint' }).click();
  await expect(page.getByText('At 200 ms: Let S1 time out.')).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.getByRole('button', { name: /^Write/ }).click();
  await expect(page.getByText('1 of 4 commands used')).toBeVisible();
  await page.getByRole('button', { name: 'Start over' }).click();
  await expect(page.getByText('0 of 4 commands used')).toBeVisible();
});
