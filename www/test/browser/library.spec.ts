// The page that `raft run --program … --html` writes for a library in the simulated world.

import { spawnSync } from 'node:child_process';
import { cargoTarget } from '../../../scripts/tasks/cargo-target.mjs';
import { accessibilityProblems, expect, server, test } from './page.ts';

/** After the crash, S2 and S3 ask for votes in vain. */
const SCENARIO = `raft 1
servers 3
@1s crash S1
@1100ms partition S2 | S3
@1500ms pause S3
@2s end
`;

test('the page of a library shows its labels, the faults of the world and the scenario', async ({
  page,
}, info) => {
  const [file, program] = [info.outputPath('run.html'), cargoTarget('debug/examples/core-adapter')];
  spawnSync(cargoTarget('debug/raft'), ['run', '-', '--program', program, '--html', file], {
    input: SCENARIO,
  });
  await page.goto(`file://${file}`);
  await expect(server(page, /^S1, .*crashed/)).toBeVisible();
  await expect(server(page, /^S3, .*paused/)).toBeVisible();
  await expect(page.locator('.space-time .wall').first()).toHaveAttribute('d', /^M/);
  await expect(page.locator('.space-time .message-label').first()).toHaveText('RequestVote');
  await expect(page.getByRole('slider', { name: 'Playhead', exact: true })).toContainText(/2\s000\.0 ms/);
  await expect(page.getByRole('button', { name: 'Heal the network' })).toHaveCount(0);
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.getByRole('button', { name: 'Network: partition S2 | S3.' }).click();
  await expect(server(page, /^S3, .*paused/)).toHaveCount(0);
  await page.getByRole('button', { name: 'Repeat this run' }).click();
  const checks = page.getByRole('region', { name: 'Whole-run checks' });
  await expect(checks).toContainText('crash S1');
  await expect(checks).toContainText(`--program '${program}'`);
});
