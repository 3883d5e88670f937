// The page Judge a trace, and the file that `raft judge --html` writes.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { cargoTarget } from '../../../scripts/tasks/cargo-target.mjs';
import {
  accessibilityProblems,
  expect,
  freshTest,
  open,
  openEditor,
  scenarioTitle,
  server,
  test,
  write,
} from './page.ts';

const EXAMPLE = readFileSync('www/tools/judge/example.ndjson', 'utf8');
const VERDICT = 'Leader Completeness is violated in line 79';

const button = (page: Page, name: string) => page.getByRole('button', { name }).first();

const paste = (page: Page, text: string) =>
  page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, text);

test('a trace that is pasted on the playground leads to the bug, the right outcome and a scenario @long', async ({
  page,
}) => {
  await open(page);
  await write(await openEditor(page), '{"s":1,"term":2}');
  await expect(page.locator('#mistake')).toContainText('a trace from another Raft implementation');
  await paste(page, EXAMPLE);
  await expect(page.getByText(VERDICT)).toBeVisible();
  await expect(server(page, /^S1, term 9, leader/)).toBeVisible();
  await expect(page.locator('.event.current')).toBeInViewport();
  await expect(page.locator('.disk, .on-disk')).toHaveCount(0);
  await button(page, 'line 77').click();
  await expect(
    page.getByText('Raft forbids this vote, because the voter’s log is more up to date'),
  ).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);

  await paste(page, '{"s":1,"term":2}');
  await expect(page.getByRole('alert')).toContainText('Line 1: expected `role`');
  await button(page, 'Close').click();

  await button(page, 'What should have happened?').click();
  await expect(page.getByText('The leader S0 has the committed entry 7.')).toBeVisible();
  await page.goto((await page.getByRole('link', { name: 'Take over' }).getAttribute('href')) ?? '');
  await server(page, /^S3, term 8/).click();
  await page.keyboard.press('c');
  await expect(server(page, /^S3, .*crashed/)).toBeVisible();

  await page.goBack();
  await expect(page.getByText(VERDICT)).toBeVisible();
  await page.goBack();
  await expect(scenarioTitle(page)).toContainText('Electing a leader');
  await page.goForward();
  await expect(page.getByText(VERDICT)).toBeVisible();
});

freshTest(
  'on a dark phone without workers, a trace of etcd/raft is read, kept and removed @slow',
  async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 760 });
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.addInitScript(() => Reflect.deleteProperty(window, 'Worker'));
    await page.goto('./?run');
    await page.getByLabel('Choose a file').setInputFiles('www/test/traces/etcd-raft.ndjson.gz');
    await button(page, 'Keep').click();
    await expect(page).toHaveURL(/\?run=1$/);
    await page.reload();
    await expect(page.getByText('No rule broken in this run')).toBeVisible();
    await expect(button(page, 'Continue from here')).toBeInViewport({ ratio: 1 });
    expect(await accessibilityProblems(page)).toEqual([]);
    await button(page, 'Open another').click();
    await page.goBack();
    await expect(page.getByText('No rule broken in this run')).toBeVisible();
    await page.goForward();
    await button(page, 'Remove etcd-raft').click();
    await expect(page.getByText('Kept in this browser')).toHaveCount(0);
  },
);

test('the file of raft judge opens at the test that fails, and shows markup as text', async ({
  page,
}, info) => {
  const [file, markup] = [info.outputPath('failure.html'), '</script><b>x'];
  const passing = JSON.stringify({ s: 0, term: 1, role: 'leader', log: [[1, markup]] });
  spawnSync(cargoTarget('debug/raft'), ['judge', '--html', file], {
    input: `=== RUN   TestGood\n${passing}\n=== RUN   TestBad\n${EXAMPLE}`,
  });
  await page.goto(`file://${file}`);
  await expect(page.getByText('Leader Completeness is violated in line 82')).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  await expect(server(page, /^S1, term 9, candidate/)).toBeVisible();
  await button(page, 'What should have happened?').click();
  await expect(page.getByText('@0ms timeout S2')).toBeVisible();
  await page.getByRole('combobox', { name: 'Run' }).selectOption('✓ TestGood');
  await expect(page.locator('.quoted')).toHaveText(passing);
});

test('the page asks what it cannot tell, judges the files of one cluster, and shows a failed test @slow', async ({
  page,
}) => {
  const file = (s: number) => ({
    name: `node${s}.log`,
    mimeType: 'text/plain',
    buffer: Buffer.from(JSON.stringify({ s, term: 2, role: 2 })),
  });
  await page.goto('./?run');
  await page.getByLabel('Choose a file').setInputFiles([file(1), file(2)]);
  await expect(page.getByText('No rule broken, but some checks were skipped.')).toBeVisible();
  await page.getByRole('group', { name: 'Which number' }).getByRole('button', { name: '2' }).click();
  await expect(page.getByText('Election Safety is violated')).toBeVisible();
  await button(page, 'Keep').click();
  await expect(page).toHaveURL(/\?run=1$/);
  await page.reload();
  await expect(page.getByText('Election Safety is violated')).toBeVisible();

  const candidate = JSON.stringify({ s: 1, term: 9, role: 'candidate' });
  await paste(page, `${candidate}\n    a_test.go:7: <b>no leader\n--- FAIL: TestElection`);
  await expect(page.locator('.fall')).toContainText('the test failed in line 2. The term rose from 0 to 9');
  await expect(page.locator('.output')).toContainText('<b>no leader');
  expect(await accessibilityProblems(page)).toEqual([]);
});

test('a paste into the search is no trace, and a trace keeps the names of its servers', async ({ page }) => {
  await page.goto('./?run');
  await expect(page.getByRole('heading', { name: /^Judge a trace/ })).toBeVisible();
  await page.keyboard.press('/');
  const isLeftToField = await page
    .getByRole('combobox', { name: 'Search' })
    .evaluate((field) =>
      field.dispatchEvent(new ClipboardEvent('paste', { bubbles: true, composed: true, cancelable: true })),
    );
  expect(isLeftToField).toBe(true);
  await page.keyboard.press('Escape');

  const leaders = (...names: string[]) =>
    names.map((s) => JSON.stringify({ s, term: 1, role: 'leader', vote: s })).join('\n');
  await paste(page, leaders('alice', 'carol'));
  await expect(page.locator('.fall')).toContainText(/alice.*carol|carol.*alice/s);
  await expect(server(page, /^carol, term 1, leader/)).toBeVisible();
  await expect(page.locator('.recording')).not.toContainText(/\bS\d/);
  await paste(page, leaders('raft-0.raft.svc.cluster.local', 'raft-1.raft.svc.cluster.local'));
  await expect(page.getByText('S1 is raft-0.raft.svc.cluster.local and S2 is')).toBeVisible();
});
