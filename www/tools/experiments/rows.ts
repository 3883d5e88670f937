// The table below a chart: the same data as text.

import type { Plan } from '../../base/engine/experiment-task.ts';
import { countEnded, type Distribution, mean, quantile } from '../../diagrams/chart/distribution.ts';
import type { Measure } from '../../diagrams/chart/measures.ts';
import { caseName } from '../../diagrams/chart/model.ts';
import { quantity, shownValue, whole, wholePercent } from '../../diagrams/chart/quantities.ts';
import type { Mark, Published } from '../../diagrams/chart/types.ts';
import type { Collected } from './results.ts';

export interface Row {
  readonly name: string;
  /** The classes of its line in the chart. */
  readonly look: string;
  readonly cells: readonly string[];
  /** Links to runs; `null` until there are any. */
  readonly typical: string | null;
  readonly worst: string | null;
}

/** The shares of the columns. If larger values are better, the worst ones are the smallest. */
const shares = ({ isCost }: Measure) => (isCost ? [0.5, 0.9, 1] : [0.5, 0.1, 0]);

export function headings({ varied }: Plan, measure: Measure, isPublished: boolean): readonly string[] {
  const within = measure.unit === 'us' ? ['median', '90 % within', 'slowest'] : null;
  const others = measure.isCost
    ? ['median', '90 % at most', 'highest']
    : ['median', '90 % at least', 'lowest'];
  const means = isPublished ? ['mean (published)'] : [];
  return [varied.join(', ') || 'case', ...(within ?? others), ...means];
}

/** One row for each case. `linkTo` gives the address of a run. */
export function rows(
  plan: Plan,
  measure: Measure,
  looks: ReadonlyMap<number, string>,
  dataOf: (index: number) => Distribution,
  published: readonly Published[],
  linkTo: (mark: Mark) => string | null,
): readonly Row[] {
  const columns = shares(measure);
  return plan.cases.map((_, index) => {
    const data = dataOf(index);
    const { length } = data.values;
    const missing = length - countEnded(data);
    const cell = (share: number, column: number): string => {
      if (length === 0) return '–';
      const value = quantile(data, share);
      if (Number.isFinite(value)) return quantity(value, measure.unit);
      return column < columns.length - 1 ? '–' : `${measure.never}: ${wholePercent(missing, length)}`;
    };
    const other = published.find((one) => one.index === index)?.mean;
    // What never ended has no mean.
    const own = length === 0 || missing > 0 ? '–' : quantity(mean(data), measure.unit);
    const means = published.length > 0 ? [other ? `${own} (${quantity(other, measure.unit)})` : own] : [];
    return {
      name: plan.cases[index]?.map(shownValue).join(', ') || caseName(plan, index),
      look: looks.get(index) ?? '',
      cells: [...columns.map(cell), ...means],
      typical: linkTo({ index, share: 0.5 }),
      worst: linkTo({ index, share: columns.at(-1) ?? 1 }),
    };
  });
}

/** The sentences below the table. Each warning counts the runs of all cases. */
export function warningTexts({ warnings, done }: Collected): string[] {
  const counts = new Map<string, number>();
  for (const ofCase of warnings) {
    for (const [text, runs] of ofCase) counts.set(text, (counts.get(text) ?? 0) + runs.length);
  }
  const texts = [...counts.keys()].sort();
  return texts.map((text) => `In ${whole(counts.get(text) ?? 0)} of ${whole(done)} runs, ${text}.`);
}
