// Turns the results of an experiment into charts and into rows of a table.

import type { Plan } from '../../base/engine/experiment-task.ts';
import type { Distribution } from './distribution.ts';
import { measureOf } from './measures.ts';
import { numberOf, shownValue } from './quantities.ts';
import type { ChartData, ChartPanel, Form, Published, Series } from './types.ts';

/** More panels than this are not readable. */
const MOST_PANELS = 6;
/** Fewer numbers than this are no trend. */
const LEAST_TREND = 3;

/** Which of the varied settings sets the panels apart, and which the cases within a panel. */
interface Roles {
  readonly panel: number | null;
  readonly own: number;
}

/** If two settings vary, the one with fewer values makes the panels. */
function rolesOf({ varied, cases }: Plan): Roles {
  if (varied.length < 2) return { panel: null, own: 0 };
  const count = (setting: number) => new Set(cases.map((values) => values[setting])).size;
  const panel = count(1) <= count(0) ? 1 : 0;
  return count(panel) > MOST_PANELS ? { panel: null, own: 0 } : { panel, own: 1 - panel };
}

/** The kinds of chart that suit an experiment, the best one first. */
export function formsOf(plan: Plan): readonly Form[] {
  const { panel, own } = rolesOf(plan);
  const numbers = plan.cases.map((values) => numberOf(values[own] ?? ''));
  const isPlane = plan.varied.length < 2 || panel !== null;
  const isTrend = isPlane && numbers.every((x) => x !== null) && new Set(numbers).size >= LEAST_TREND;
  if (isTrend) return ['trend', 'curves'];
  return measureOf(plan.measure).unit === 'us' ? ['curves', 'ranges'] : ['ranges', 'curves'];
}

/** The setting on the horizontal axis of a trend. */
export const trendOver = (plan: Plan): string => plan.varied[rolesOf(plan).own] ?? '';

/** The name of a case: its values. With two settings, each value needs the name of its setting. */
export function caseName({ varied, cases }: Plan, index: number): string {
  const values = cases[index] ?? [];
  if (values.length === 0) return 'all runs';
  return values
    .map((value, n) => (values.length === 1 ? shownValue(value) : `${varied[n]} ${shownValue(value)}`))
    .join(', ');
}

/** The data of a chart. */
export function chartData(
  plan: Plan,
  form: Form,
  dataOf: (index: number) => Distribution,
  published: readonly Published[],
): ChartData {
  const { panel, own } = rolesOf(plan);
  const isNamed = plan.varied.length < 2 || panel !== null; // otherwise a case needs both of its values
  const panels = new Map<string | null, Series[]>();
  for (const [index, values] of plan.cases.entries()) {
    const common = panel === null ? null : (values[panel] ?? '');
    if (!panels.has(common)) panels.set(common, []);
    const series = panels.get(common) ?? [];
    series.push({
      index,
      name: isNamed && values.length > 0 ? shownValue(values[own] ?? '') : caseName(plan, index),
      x: numberOf(values[own] ?? ''),
      // The cases of a trend are one line.
      look: form === 'trend' ? [...panels.keys()].indexOf(common) : series.length,
      data: dataOf(index),
    });
  }
  const title = (common: string | null): string | null =>
    common === null || panel === null ? null : `${plan.varied[panel]} ${shownValue(common)}`;
  return {
    form,
    unit: measureOf(plan.measure).unit,
    panels: [...panels].map(([common, series]): ChartPanel => ({ title: title(common), series })),
    published: form === 'curves' ? published : [],
  };
}

/** The title of a chart, and how to read it. */
export function chartCaption(plan: Plan, form: Form, isLog: boolean): { title: string; note: string } {
  const { share, value, things } = measureOf(plan.measure);
  const notes = [form === 'curves' ? '' : `band: 8 of 10 ${things}`, isLog ? 'log scale' : ''];
  const titles = { curves: share, ranges: value, trend: `${value}, by ${trendOver(plan)}` };
  return { title: titles[form], note: notes.filter(Boolean).join(' · ') };
}
