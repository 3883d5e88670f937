// Values that somebody else has measured and published, to compare with ours.

import { csvParseRows } from 'd3-dsv';
import figure16 from '../../../scenarios/experiments/figure-16.csv?raw';
import wideArea from '../../../scenarios/experiments/wide-area.csv?raw';
import { editScenario, parseScenario } from '../../base/engine/engine.ts';
import type { Plan } from '../../base/engine/experiment-task.ts';
import type { Published } from '../../diagrams/chart/types.ts';

/** A publication about the cluster of a built-in experiment. */
export interface Publication {
  /** The name of that experiment. */
  readonly experiment: string;
  readonly source: string;
  /** Why our values differ. docs/BENCHMARKS.md has the details. */
  readonly difference: string;
  /** The published values as a table. */
  readonly csv: string;
}

export const PUBLICATIONS: readonly Publication[] = [
  {
    experiment: 'election-timeouts',
    source: 'Figure 16 of the Raft paper',
    difference:
      'Our clusters are slower if the range is narrow: a candidate asks for votes only when its own vote is on disk, which takes 5 ms here.',
    csv: figure16,
  },
  {
    experiment: 'wide-area',
    source: 'Simulated elections across a continent',
    difference:
      'The published values are rounded, and only for timeouts of 300–600 ms: the mean, and the time within which 99.9 % of all elections ended.',
    csv: wideArea,
  },
];

/** The cluster and the faults of an experiment, without its name, its seed, its election timeouts and what it varies and measures. */
function clusterOf(text: string): string {
  const settings = parseScenario(text).settings.filter(({ name }) => name !== 'election-timeout');
  return editScenario(text, { title: '', seed: '0', settings, experiment: null });
}

/** Whether two experiments run the same cluster with the same faults, so that their results can be compared. */
export const isSameCluster = (a: string, b: string): boolean => clusterOf(a) === clusterOf(b);

/** The published values for the cases of an experiment. `csv` has a column `election_timeout` and one for each percentile, in ms. */
export function publishedFor({ varied, cases, measure }: Plan, csv: string): readonly Published[] {
  if (measure !== 'leaderless' || varied.join() !== 'election-timeout') return [];
  const [head = [], ...rows] = csvParseRows(csv.replace(/^(#.*)?\n/gm, ''));
  const timeouts = head.indexOf('election_timeout');
  return cases.flatMap(([timeout = ''], index) => {
    const row = rows.find((one) => withoutRepetition(one[timeouts] ?? '') === withoutRepetition(timeout));
    const quantiles = head.flatMap((name, column) => {
      const percent = /^p([\d.]+)$/.exec(name)?.[1];
      const ms = row?.[column];
      return percent === undefined || !ms
        ? []
        : [{ share: Number((Number(percent) / 100).toFixed(5)), value: Number(ms) * 1000 }];
    });
    const mean = Number(row?.[head.indexOf('mean')]) * 1000;
    return quantiles.length === 0 ? [] : [{ index, quantiles, mean }];
  });
}

/** A range of one value, such as `150ms..150ms`, as this value. */
const withoutRepetition = (value: string): string => value.replace(/^(.+)\.\.\1$/, '$1');
