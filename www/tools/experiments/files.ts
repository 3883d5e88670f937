// The files that the reader can save: the chart as a picture, the table for a spreadsheet, and every run as a line.

import { csvFormatRows } from 'd3-dsv';
import { svg } from 'lit-html';
import { download, pngOf, svgBlob } from '../../base/browser/download.ts';
import { parseScenario } from '../../base/engine/engine.ts';
import type { Chart } from '../../diagrams/chart/chart.ts';
import { countEnded, type Distribution, mean, NEVER, quantile } from '../../diagrams/chart/distribution.ts';
import { measureOf } from '../../diagrams/chart/measures.ts';
import chartSheet from '../../diagrams/style/chart.css?inline';
import { OffscreenRenderer } from '../../features/figures/export/offscreen.ts';
import { sheetOf } from '../../stage/style/sheets.ts';
import type { Results } from './results.ts';

export type Format = 'csv' | 'svg' | 'png' | 'jsonl';

/** The texts around an exported chart. */
export interface Caption {
  readonly heading: string;
  readonly title: string;
  readonly note: string;
}

const [MARGIN, HEAD, FOOT] = [20, 64, 34];
const SHARES = [0.01, 0.1, 0.25, 0.5, 0.75, 0.9, 0.99];

/** Saves the results as a file. */
export async function save(
  format: Format,
  stem: string,
  results: Results,
  chart: Chart,
  caption: Caption,
): Promise<void> {
  download(`${stem}.${format}`, await content(format, results, chart, caption));
}

async function content(format: Format, results: Results, chart: Chart, caption: Caption): Promise<Blob> {
  if (format === 'csv')
    return new Blob([csv(results.plan, (index) => results.collected.of(index))], { type: 'text/csv' });
  if (format === 'jsonl') return new Blob(jsonLines(results), { type: 'application/jsonl' });
  const isPng = format === 'png';
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches;
  const picture = drawn(chart, caption, isPng ? (isDark ? 'dark' : 'light') : 'both');
  return isPng ? pngOf(picture) : svgBlob(picture);
}

function drawn(
  { size, draw }: Chart,
  { heading, title, note }: Caption,
  theme: 'light' | 'dark' | 'both',
): string {
  const renderer = new OffscreenRenderer(theme, [sheetOf(chartSheet)]);
  try {
    const [width, height] = [size.width + 2 * MARGIN, size.height + HEAD + FOOT];
    const picture = svg`<svg class="picture chart" width=${width} height=${height}>
      <text class="heading" x=${MARGIN} y="30">${heading}</text><text class="subtitle" x=${MARGIN} y="50">${title}</text>
      <g transform="translate(${MARGIN} ${HEAD})">${draw(null, () => [])}</g>
      <text class="subtitle" x=${MARGIN} y=${height - 14}>${note}</text></svg>`;
    return renderer.picture(picture, { title: heading, description: `${title}. ${note}` });
  } finally {
    renderer.remove();
  }
}

/** The summary of each case, in the units of the engine: times are in µs. */
export function csv(plan: Results['plan'], dataOf: (index: number) => Distribution): string {
  const names = [
    'values',
    'without_value',
    'min',
    ...SHARES.map((share) => `p${100 * share}`),
    'max',
    'mean',
  ];
  const lines = plan.cases.map((values, index) => {
    const data = dataOf(index);
    const { length } = data.values;
    const ended = countEnded(data);
    const figures = [0, ...SHARES, 1].map((share) => quantile(data, share));
    return [...values, length, length - ended, ...figures, mean(data)].map(field);
  });
  return `${csvFormatRows([[...plan.varied, ...names], ...lines])}\n`;
}

/** A field of a CSV file. A value that does not exist is empty. */
function field(value: string | number): string {
  if (typeof value === 'number') return Number.isFinite(value) ? String(Number(value.toFixed(3))) : '';
  return value;
}

/** One line for each run, as `raft sweep --json` writes it. `raft sweep --merge` reads these lines too. */
export function jsonLines({
  plan,
  collected,
  scenario,
  fingerprint,
}: Pick<Results, 'plan' | 'collected' | 'scenario' | 'fingerprint'>): string[] {
  const { raw } = measureOf(plan.measure);
  const seed = BigInt(parseScenario(scenario(0, 0)).seed);
  return plan.cases.flatMap((varied, index) => {
    const label = varied.map((value, n) => `${plan.varied[n]} ${value}`).join(', ');
    return runsOf(collected, index, raw).map(({ run, samples, warnings }) => {
      samples.sort((a, b) => a.at + (a.value ?? 0) - b.at - (b.value ?? 0)); // as they ended
      const head = JSON.stringify({ case: index, label, measure: plan.measure, run }).slice(0, -1);
      const tail = JSON.stringify({
        at: samples.map((one) => one.at),
        values: samples.map((one) => one.value),
        scenario: fingerprint(index),
        warnings: warnings.length > 0 ? warnings : undefined,
      }).slice(1);
      // A seed can be larger than the numbers of JavaScript.
      return `${head},"seed":${BigInt.asUintN(64, seed + BigInt(run))},${tail}\n`;
    });
  });
}

interface RunRecord {
  readonly run: number;
  readonly samples: { at: number; value: number | null }[];
  readonly warnings: string[];
}

/** The finished runs of a case, in order, with their values multiplied by `raw`. */
function runsOf(collected: Results['collected'], index: number, raw: number): RunRecord[] {
  const records = new Map<number, RunRecord>();
  const recordOf = (run: number): RunRecord => {
    const record = records.get(run) ?? { run, samples: [], warnings: [] };
    records.set(run, record);
    return record;
  };
  const { runs, begins, values } = collected.of(index);
  for (const [place, run] of runs.entries()) {
    const value = values[place] ?? NEVER;
    recordOf(run).samples.push({
      at: begins[place] ?? 0,
      value: value === NEVER ? null : Math.round(value * raw),
    });
  }
  for (const [text, warned] of collected.warnings[index] ?? []) {
    for (const run of warned) recordOf(run).warnings.push(text);
  }
  return [...records.values()].sort((a, b) => a.run - b.run);
}
