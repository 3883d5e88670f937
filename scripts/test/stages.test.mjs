import { expect, test } from 'vitest';
import { run, runAndRead } from '../tasks/shell.mjs';
import { currentStage, stage, stageTable } from '../tasks/stages.mjs';

const timesOf = (name, program, ...args) =>
  stage(name, async () => {
    await run(program, args);
    return currentStage.getStore();
  });

test('stages that overlap each get the CPU time of their own programs', async () => {
  const [busy, idle] = await Promise.all([
    timesOf('Busy', process.execPath, '--eval', 'while (process.cpuUsage().user < 300_000);'),
    timesOf('Idle', 'sleep', '0.5'),
  ]);
  expect(busy.cpu).toBeGreaterThan(0.25);
  expect(idle.cpu).toBeLessThan(busy.cpu);
  expect(idle.wall).toBeGreaterThanOrEqual(0.5);
  expect(stageTable()).toMatch(/wall +CPU.*\nBusy( +\d+){4}\nIdle( +\d+){4}\nTotal/);
});

test('a timed program keeps its arguments, output and status', async () => {
  const args = ['-c', 'printf %s "$0"; exit 3', 'a "b" $c'];
  expect(await stage('Failing', () => runAndRead('sh', args))).toEqual({ ok: false, output: 'a "b" $c' });
});
