// The chart of an experiment as a still picture with its title, for figures.

import { svg, type TemplateResult } from 'lit-html';
import type { Plan } from '../../base/engine/experiment-task.ts';
import { EMPTY } from '../../base/engine/samples.ts';
import { round } from '../geometry.ts';
import { wrapped } from '../text-size.ts';
import { chart } from './chart.ts';
import { type Distribution, quantile } from './distribution.ts';
import { measureOf } from './measures.ts';
import { caseName, chartCaption, chartData, formsOf } from './model.ts';
import { quantity } from './quantities.ts';
import { MEDIAN } from './types.ts';

export interface ChartResults {
  readonly plan: Plan;
  /** The values of each case; `null` until all runs have finished. */
  readonly cases: readonly Distribution[] | null;
  /** The fraction of the runs that have finished. */
  readonly progress: number;
}

const [TITLE_SIZE, LINE] = [15, 20];

/** The height depends only on the plan. A progress bar holds the chart's place, because its axes would jump with every result. */
export function chartDiagram(
  { plan, cases, progress }: ChartResults,
  width: number,
  minHeight: number,
): { height: number; svg: TemplateResult } {
  const [form = 'curves'] = formsOf(plan);
  const { title } = chartCaption(plan, form, false);
  const heading = wrapped(title, width, TITLE_SIZE + 2); // bold letters are wider
  const top = (heading.length + 1) * LINE + 4;
  const data = chartData(plan, form, (index) => cases?.[index] ?? EMPTY, []);
  const plot = chart(data, width, minHeight - top);
  const { note } = chartCaption(plan, form, plot.isLog);
  const height = Math.max(minHeight, top + plot.size.height);
  const { unit } = measureOf(plan.measure);
  const medians = cases?.map(
    (one, index) =>
      `${caseName(plan, index)}: ${one.values.length > 0 ? quantity(quantile(one, MEDIAN), unit) : 'no value'}`,
  );
  const bar = (look: string, fraction: number) =>
    svg`<rect class=${look} x=${round(width / 4)} y=${round(height / 2)} width=${round((fraction * width) / 2)} height="4" rx="2" />`;
  const content = cases
    ? svg`<text class="subtitle" y=${top - 9}>${note}</text><g transform="translate(0 ${top})">${plot.draw(null, () => [])}</g>`
    : svg`${bar('runs-left', 1)}${bar('runs-done', progress)}`;
  return {
    height,
    svg: svg`<svg class="picture chart" width=${width} height=${height} viewBox="0 0 ${width} ${height}" role="img"
        aria-label="${title}. ${medians ? `Medians: ${medians.join('; ')}.` : 'The experiment is running.'}">
      ${heading.map((line, i) => svg`<text class="panel-title" y=${16 + i * LINE} font-size=${TITLE_SIZE}>${line}</text>`)}${content}</svg>`,
  };
}
