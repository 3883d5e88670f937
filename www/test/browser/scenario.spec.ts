// Preset scenarios, the reader's own ones, and a failing engine.

import { readFileSync } from 'node:fs';
import { itemsOf, scenarioGroups } from '../../../scripts/site/catalog.mjs';
import {
  chooseControls,
  chooseMore,
  chooseScenario,
  expect,
  expectProblems,
  freshTest,
  leader,
  open,
  openDrawer,
  openText,
  playUntil,
  rendered,
  sample,
  scenarioTitle,
  server,
  test,
} from './page.ts';

test('a refused value is explained at its field @slow', async ({ page }) => {
  await open(page);
  await chooseControls(page, 'Timing');
  await page.getByLabel('Heartbeat', { exact: true }).fill('-5');
  await page.getByLabel('Heartbeat', { exact: true }).press('Enter');
  await expect(page.getByRole('alert')).toContainText('instead of “-5”');
  await expect(page.getByLabel('Heartbeat', { exact: true })).toHaveValue('-5');
  await page.getByLabel('Heartbeat', { exact: true }).fill('60ms');
  await page.getByLabel('Heartbeat', { exact: true }).press('Enter');
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect(page.getByRole('button', { name: /^Reset Heartbeat/ })).toBeVisible();
});

test('changing the number of servers or the seed restarts the scenario', async ({ page }) => {
  await openText(page, 'raft 1\n');
  await chooseControls(page, 'Start');
  await page
    .getByRole('group', { name: 'Number of servers' })
    .getByRole('button', { name: 'One more' })
    .click();
  await expect(server(page, /^S\d, /)).toHaveCount(6);
  const seed = await page.getByLabel('Seed', { exact: true }).inputValue();
  await page.getByRole('button', { name: 'Fresh seed' }).click();
  await expect(page.getByLabel('Seed', { exact: true })).not.toHaveValue(seed);
  await expect(server(page, /^S\d, /)).toHaveCount(6);
});

test('preset scenarios have the recorded fingerprint @slow', async ({ page }) => {
  test.slow();
  const known = readFileSync('crates/raft-session/tests/fingerprints.txt', 'utf8').trim().split('\n');
  await open(page);
  const listed = itemsOf(scenarioGroups()).filter(({ isListed }) => isListed);
  // A short polling interval, because each result appears within a few milliseconds.
  const soon = { intervals: [5] };
  // The unit tests compare all scenarios with the same module.
  for (const { name, title } of sample(listed, 18)) {
    const [, fingerprint, events] = known.find((line) => line.startsWith(`${name} `))?.split(' ') ?? [];
    await chooseScenario(page, title);
    await page.keyboard.press('End');
    const checks = await openDrawer(page, 'Checks');
    const told = `${events} events with the fingerprint ${fingerprint}`;
    await expect.poll(() => checks.textContent(), soon).toContain(told);
  }
});

freshTest('the page reports a failure of the engine and restarts the scenario', async ({ page }) => {
  // Makes the engine fail on demand, without changing its compiled code.
  await page.addInitScript(() => {
    const load = WebAssembly.instantiateStreaming;
    WebAssembly.instantiateStreaming = async (source, imports) => {
      const { instance, module } = await load(source, imports);
      const exports = { ...instance.exports };
      const step = exports.session_stepForward as (self: number) => number;
      exports.session_stepForward = (self: number) => {
        if ((window as { breakEngine?: boolean }).breakEngine)
          throw new WebAssembly.RuntimeError('unreachable');
        return step(self);
      };
      return { instance: { exports }, module };
    };
  });
  await open(page, 'split-vote');
  await page.evaluate(() => {
    (window as { breakEngine?: boolean }).breakEngine = true;
  });
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('alert')).toContainText('The engine stopped');
  await page.evaluate(() => {
    (window as { breakEngine?: boolean }).breakEngine = false;
  });
  await page.getByRole('button', { name: 'Restart the scenario' }).click();
  await expect(scenarioTitle(page)).toHaveText('A split vote, resolved in the next term');
  await page.keyboard.press('ArrowRight');
  await expect(server(page, /^S1, /)).toBeVisible();
  expectProblems(page);
});

test('clicks lead from an election to a stale read @slow', async ({ page }) => {
  await open(page);
  const said = page.locator('.stage-text');
  await playUntil(page, leader(page));
  await leader(page).click();
  await page.getByRole('button', { name: 'Crash', exact: true }).click();
  await expect(said).toContainText('S3 crashed. It was the leader.'); // the author's caption no longer applies
  await playUntil(page, leader(page));
  await expect(said).toContainText(/S\d .*term 2/);
  const old = (await leader(page).getAttribute('aria-label'))?.slice(0, 2) ?? '';
  await leader(page).click();
  await rendered(page);
  await page.getByRole('button', { name: 'Split off', exact: true }).click();
  const other = server(page, new RegExp(`^S[^3${old[1]}], .*leader`));
  await playUntil(page, other);
  await expect(server(page, new RegExp(`^${old}, `))).toContainText('stale leader');
  await page.getByRole('button', { name: /^Client C1/ }).click();
  await rendered(page);
  await page
    .getByRole('button', { name: /^Write x=/ })
    .first()
    .click();
  // The scenario's own write has stayed in the first variation.
  await playUntil(page, page.getByRole('button', { name: /^Client C1, .*x=1\b.*written/ }));
  await server(page, new RegExp(`^${old}, `)).click();
  await rendered(page);
  await chooseMore(page, 'Read x here');
  await openDrawer(page, 'Checks');
  await playUntil(page, page.getByText('Not linearizable:'));
  await page.getByRole('group', { name: 'Main controls' }).getByRole('button', { name: 'Heal' }).click();
  await playUntil(page, server(page, new RegExp(`^${old}, .*follower`)));
});

test('the keys lead to a stale read, and a command at the end of the run continues playback @slow', async ({
  page,
}) => {
  await open(page);
  await page.getByLabel('Speed').selectOption('11');
  await page.keyboard.press('Escape');
  await page.keyboard.press('k');
  await expect(page.getByRole('button', { name: 'Play again' })).toBeVisible();
  for (const key of ['3', 'c']) await page.keyboard.press(key);
  await expect(leader(page)).toHaveCount(1);
  await expect(page.getByRole('button', { name: 'Pause', exact: true }).first()).toBeVisible();
  const at = await leader(page).getAttribute('aria-label');
  for (const key of [at?.[1] ?? '', 'i']) await page.keyboard.press(key);
  await expect(leader(page)).toHaveCount(2);
  // A write or a read goes to the selected server.
  const successor = await server(page, new RegExp(`^S[^${at?.[1]}], .*leader`)).getAttribute('aria-label');
  for (const key of [successor?.[1] ?? '', 'a']) await page.keyboard.press(key);
  await expect(page.getByRole('button', { name: /^Client C1, .*x=11.*written/ })).toBeVisible();
  for (const key of [at?.[1] ?? '', 'r']) await page.keyboard.press(key);
  await expect(page.locator('.stage-text.bad')).toContainText(/answers 10, but x is already 11/);
  await page.keyboard.press('h');
  await expect(leader(page)).toHaveCount(1);
});
