// An experiment says what its values do not show, on the page and in the saved runs.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ExperimentRun } from '../../../base/engine/experiment-task.ts';
import { jsonLines } from '../../../tools/experiments/files.ts';
import { Collected } from '../../../tools/experiments/results.ts';
import { warningTexts } from '../../../tools/experiments/rows.ts';
import { startEngine } from '../../engine.ts';

startEngine();

test('runs in which `crash leader` found no leader are counted and saved', () => {
  const module = new WebAssembly.Module(readFileSync('www/pkg/raft_worker_wasm_bg.wasm'));
  const experiment = new ExperimentRun(
    module,
    'raft 1;runs 20;measure leaderless;@200ms crash leader;@1s end',
  );
  const collected = new Collected(1);
  for (const from of [10, 0]) {
    const part = { index: 0, from, to: from + 10 };
    collected.add(part, experiment.run(part));
  }
  collected.merge();
  const missed = 20 - collected.of(0).values.length;
  const warning = '`crash leader` was not carried out: there was no leader';
  expect(warningTexts(collected)).toContain(`In ${missed} of 20 runs, ${warning}.`);

  const saved = jsonLines({
    plan: experiment.plan,
    collected,
    scenario: (index, run) => experiment.scenario(index, run),
    fingerprint: (index) => experiment.fingerprint(index),
  }).map((line) => JSON.parse(line));
  expect(saved.map(({ run }) => run)).toEqual([...Array(20).keys()]);
  expect(saved.filter(({ warnings }) => warnings?.includes(warning))).toHaveLength(missed);
  expect(saved[0].scenario).toMatch(/^[0-9a-f]{16}$/);
});
