// How the page runs an experiment, whatever its workers do, and how it edits the text.

import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Part, Plan } from '../../../base/engine/experiment-task.ts';
import { type Samples, sorted } from '../../../base/engine/samples.ts';
import { NEVER, quantile, rankOf } from '../../../diagrams/chart/distribution.ts';
import { BUILT_IN } from '../../../tools/experiments/catalog.ts';
import { draftOf } from '../../../tools/experiments/editor.ts';
import { csv as tableOf } from '../../../tools/experiments/files.ts';
import { Parts, type Runner, work } from '../../../tools/experiments/parts.ts';
import { isSameCluster, publishedFor } from '../../../tools/experiments/published.ts';
import { Collected } from '../../../tools/experiments/results.ts';
import { fold, introduction, unfold } from '../../../tools/experiments/text.ts';
import { startEngine } from '../../engine.ts';

startEngine();

const CASES = 3;
const RUNS = 157;

/** Many runs have the same value, and some have none. */
const measured = (index: number, run: number): number =>
  run % 31 === 0 ? NEVER : ((run * 7919) % 13) + index;

const runner =
  (delay: () => number): Runner =>
  async ({ index, from, to }) => {
    await new Promise((resolve) => setTimeout(resolve, delay()));
    const runs = Uint32Array.from({ length: to - from }, (_, n) => from + n);
    return sorted({
      runs,
      begins: new Float64Array(to - from),
      values: Float64Array.from(runs, (run) => measured(index, run)),
    });
  };

async function collect(runners: readonly Runner[], targetMs: number): Promise<Collected> {
  const collected = new Collected(CASES);
  const parts = new Parts(CASES, RUNS);
  const report = (part: Part, samples: Samples) => {
    collected.add(part, samples);
    if (part.from % 2 === 0) collected.merge(0.1); // somebody looks while it runs
  };
  const { signal } = new AbortController();
  await Promise.all(runners.map((one) => work(one, parts, () => targetMs, report, signal)));
  expect(parts.isEmpty).toBe(true);
  expect(collected.done).toBe(CASES * RUNS);
  collected.merge();
  return collected;
}

describe('the results', () => {
  test('depend neither on the number of workers nor on their speed', async () => {
    const one = await collect([runner(() => 0)], 1);
    const three = await collect([runner(() => 0), runner(() => 3), runner(() => Math.random() * 5)], 4);
    for (let index = 0; index < CASES; index += 1) expect(three.of(index)).toEqual(one.of(index));
    expect(one.of(0).values.length).toBe(RUNS);
    expect(quantile(one.of(0), 1)).toBe(NEVER);
    const median = rankOf(one.of(1), 0.5);
    expect(measured(1, one.of(1).runs[median] ?? 0)).toBe(one.of(1).values[median]);
  });

  test('are not complete if a worker fails, and the error says why', async () => {
    const failing: Runner = () => Promise.reject(new Error('the worker died'));
    await expect(collect([failing, runner(() => 1)], 30)).rejects.toThrow('the worker died');
  });

  test('all cases grow at the same time', () => {
    const parts = new Parts(CASES, 10);
    const taken = Array.from({ length: 6 }, () => parts.take(2));
    expect(taken.map((part) => part?.index)).toEqual([0, 1, 2, 0, 1, 2]);
  });

  test('nothing is reported after a stop', async () => {
    const stopping = new AbortController();
    let reports = 0;
    const report = () => {
      reports += 1;
      stopping.abort();
    };
    await work(
      runner(() => 0),
      new Parts(CASES, RUNS),
      () => 1,
      report,
      stopping.signal,
    );
    expect(reports).toBe(1);
  });
});

describe('the text', () => {
  const text =
    '# Why?\n# Because.\nservers 5\nvary latency 1ms, 2ms\nruns 10\nset loss 1%\nmeasure leaderless\n@1s end\n';

  test('shows the lines of the experiment, and keeps the rest', () => {
    const folded = fold(text);
    expect(folded?.lines).toBe('vary latency 1ms, 2ms\nruns 10\nmeasure leaderless');
    if (folded)
      expect(unfold({ ...folded, lines: 'runs 20' })).toBe(
        '# Why?\n# Because.\nservers 5\nruns 20\nset loss 1%\n@1s end\n',
      );
    expect(fold('servers 3\n')).toBeNull();
  });

  test('begins with a question and with what to look for', () => {
    expect(introduction(text)).toEqual({ question: 'Why?', lookFor: 'Because.' });
  });
});

describe('the built-in experiments', () => {
  test.each(BUILT_IN)(
    '$name has a question, says what to look for, and can be edited',
    ({ question, lookFor, text }) => {
      expect(question).toMatch(/^[A-Z].*\?$/);
      expect(lookFor).toMatch(/^[A-Z].*\.$/);
      expect(draftOf(text).text).toBe(text);
      expect(draftOf(text).folded?.lines).toMatch(/^vary .*\nmeasure /s);
    },
  );

  test('are all in the list', () => {
    const files = readdirSync('scenarios/experiments').filter((name) => name.endsWith('.raft'));
    expect(BUILT_IN.map(({ name }) => `${name}.raft`).sort()).toEqual(files.sort());
  });
});

test('the CSV has a maximum and a mean only if every value has ended', () => {
  const plan: Plan = { varied: ['servers'], cases: [['3'], ['5']], runs: 3, measure: 'leaderless' };
  const dataOf = (index: number): Samples => ({
    values: Float64Array.of(10, 20, index === 0 ? 60 : NEVER),
    runs: Uint32Array.of(0, 1, 2),
    begins: new Float64Array(3),
  });
  expect(tableOf(plan, dataOf).split('\n')).toEqual([
    'servers,values,without_value,min,p1,p10,p25,p50,p75,p90,p99,max,mean',
    '3,3,0,10,10,10,10,20,60,60,60,60,30',
    '5,3,1,10,10,10,10,20,,,,,',
    '',
  ]);
});

describe('the published values', () => {
  const plan: Plan = {
    varied: ['election-timeout'],
    cases: [['150ms'], ['1s..2s'], ['150ms..300ms']],
    runs: 1,
    measure: 'leaderless',
  };
  const csv =
    '# Source\npart,election_timeout,p1,p50,p99.9,mean\nscale,150ms..150ms,5,20,,21\nscale,150ms..300ms,103,171.3,600,180\n';

  test('belong to the cases with the same timeouts', () => {
    expect(publishedFor(plan, csv)).toEqual([
      {
        index: 0,
        quantiles: [
          { share: 0.01, value: 5000 },
          { share: 0.5, value: 20_000 },
        ],
        mean: 21_000,
      },
      {
        index: 2,
        quantiles: [
          { share: 0.01, value: 103_000 },
          { share: 0.5, value: 171_300 },
          { share: 0.999, value: 600_000 },
        ],
        mean: 180_000,
      },
    ]);
    expect(publishedFor({ ...plan, measure: 'elections' }, csv)).toEqual([]);
  });

  test('stand only next to results of the same cluster', () => {
    const text = 'raft 1; title A; vary election-timeout 1s, 3s; runs 9; measure leaderless; set fsync 5ms';
    expect(isSameCluster(text, text.replace('runs 9', 'runs 1; seed 4').replace('1s', '2s'))).toBe(true);
    expect(isSameCluster(text, text.replace('fsync 5ms', 'fsync 0ms'))).toBe(false);
  });
});
