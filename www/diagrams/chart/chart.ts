// A whole chart: its panels with their axes, and the place that the reader points at.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { type Box, clamp, type Point, round } from '../geometry.ts';
import type { Size } from '../types.ts';
import { type Axis, boldWidth, labelWidth, type Span, valueAxis } from './axis.ts';
import { curvesPlot } from './curves.ts';
import { countEnded, quantile } from './distribution.ts';
import { rangesHeight, rangesPlot } from './ranges.ts';
import { LINE_NAMES, trendPlot } from './trend.ts';
import {
  type Arrow,
  type ChartData,
  type ChartPanel,
  HIGH,
  LOW,
  type Mark,
  MEDIAN,
  type Plot,
} from './types.ts';

/** A panel needs at least this width. */
const PANEL = 250;
const [TOP, BOTTOM, LEFT, RIGHT, TITLE, BETWEEN] = [14, 30, 56, 24, 22, 12];
/** If the largest value is so many times the smallest, the axis of a trend is logarithmic. */
const LOG_TREND = 60;
/** The shares that the keyboard visits. */
const STOPS = [0.01, 0.05, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 1];

export interface Chart {
  readonly size: Size;
  /** Whether equal steps of the axis of values multiply. */
  readonly isLog: boolean;
  /** The diagram. `words` describes a mark, in one or two lines. */
  readonly draw: (mark: Mark | null, words: (mark: Mark) => readonly string[]) => TemplateResult;
  /** The place that is nearest to a point, if there is one near it. */
  readonly markAt: (point: Point) => Mark | null;
  /** Where an arrow key moves a mark. Without a mark, it begins at the median of the first case. */
  readonly move: (mark: Mark | null, key: Arrow) => Mark | null;
}

/** Arranges a chart in a width. Its height follows from its panels, but is at most `highest` for a single one. */
export function chart(data: ChartData, width: number, highest: number): Chart {
  const { form, panels } = data;
  const columns = Math.max(1, Math.min(panels.length, Math.floor(width / PANEL)));
  const rows = Math.ceil(panels.length / columns);
  const title = panels.some((panel) => panel.title !== null) ? TITLE : 0;
  const inner =
    form === 'ranges' ? Math.max(...panels.map(rangesHeight)) : highest / (rows > 1 ? 1.5 : 1) - TOP - BOTTOM;
  const height = TOP + title + inner + BOTTOM;
  const extent = extentOf(data);
  const left = form === 'ranges' ? RIGHT : form === 'curves' ? LEFT : labelRoom(data, extent, inner);
  const cell = (width - BETWEEN * (columns - 1)) / columns;
  const hasNames = form === 'trend' && cell > PANEL + LINE_NAMES;
  const areas = panels.map((_, n) => ({
    x: round((n % columns) * (cell + BETWEEN) + left),
    y: round(Math.floor(n / columns) * height + TOP + title),
    width: round(cell - left - RIGHT - (hasNames ? LINE_NAMES : 0)),
    height: round(inner),
  }));
  const drawn = panels.map((panel, n) => plotOf(data, panel, extent, areas[n] as Box, hasNames));
  const size = { width, height: Math.round(rows * height) };
  const plots = drawn.map(({ plot }) => plot);
  const pointOf = (mark: Mark) => plots.map((plot) => plot.pointOf(mark)).find((point) => point !== null);
  return {
    size,
    isLog: drawn[0]?.axis.isLog ?? false,
    draw: (mark, words) => svg`<svg class="picture chart" width=${size.width} height=${size.height}>
      ${drawn.map(({ plot, axis }, n) => panelFrame(panels[n], plot.area, form === 'trend' ? null : axis, plot.draw(mark)))}
      ${mark === null ? nothing : pointer(pointOf(mark), words(mark), size)}</svg>`,
    markAt: (point) => markAt(plots, point),
    move: (mark, key) => move(data, mark, key),
  };
}

/** The smallest and largest value to show. Extremes that hardly any run reaches would squeeze the rest. */
function extentOf({ form, panels, published }: ChartData): Span {
  const [low, high] = form === 'curves' ? [0.002, 0.998] : [LOW, HIGH];
  const shown = panels.flatMap(({ series }) => series).filter(({ data }) => data.values.length > 0);
  const ends = shown.map(({ data }) => {
    const last = data.values[countEnded(data) - 1] ?? 0;
    return [quantile(data, low), Math.min(quantile(data, high), last)] as const;
  });
  const largest = Math.max(0, ...ends.map(([, to]) => to));
  const smallest = Math.min(largest, ...ends.map(([from]) => from));
  const others = published.flatMap(({ quantiles }) => quantiles.map(({ value }) => value));
  return [Math.min(smallest, ...others), largest];
}

/** The width of the labels on the left of a trend. */
const labelRoom = (data: ChartData, extent: Span, height: number): number =>
  Math.max(
    ...axisOf(data, extent, { x: 0, y: 0, width: 0, height }).ticks.map(({ text }) => labelWidth(text)),
  ) + 14;

/** The axis of the measured values. A straight line is easy to read, so a trend has a logarithmic one only if it must. */
const axisOf = ({ form, unit }: ChartData, extent: Span, { x, y, width, height }: Box): Axis =>
  form === 'trend'
    ? valueAxis(extent, unit, [y + height, y], LOG_TREND)
    : valueAxis(extent, unit, [x, x + width]);

function plotOf(
  data: ChartData,
  panel: ChartPanel,
  extent: Span,
  area: Box,
  hasNames: boolean,
): { readonly plot: Plot; readonly axis: Axis } {
  const { form, unit, published } = data;
  const axis = axisOf(data, extent, area);
  const others = data.panels.filter((other) => other !== panel);
  if (form === 'trend') return { axis, plot: trendPlot(panel, others, axis, area, hasNames) };
  if (form === 'ranges') return { axis, plot: rangesPlot(panel, axis, unit, area) };
  return { axis, plot: curvesPlot(panel, published, axis, area) };
}

/** The title of a panel and its horizontal axis of values, behind its content. */
function panelFrame(
  panel: ChartPanel | undefined,
  { x, y, height }: Box,
  axis: Axis | null,
  content: TemplateResult,
): TemplateResult {
  const title = panel?.title ?? null;
  const ticks = axis?.ticks.map(
    ({ at, text }) => svg`<path class="grid" d="M${round(at)} ${y}v${height}" />
      <text class="tick" x=${round(at)} y=${y + height + 20}>${text}</text>`,
  );
  return svg`<g>${title === null ? nothing : svg`<text class="panel-title" x=${x} y=${y - 12}>${title}</text>`}
    ${ticks ?? nothing}${content}</g>`;
}

/** The point under the pointer, with its description beside it. */
function pointer(
  point: Point | undefined,
  lines: readonly string[],
  size: Size,
): TemplateResult | typeof nothing {
  if (point === undefined) return nothing;
  const width = Math.max(...lines.map(boldWidth)) + 20;
  const height = 18 * lines.length + 12;
  const x = round(
    clamp(point.x > size.width / 2 ? point.x - width - 14 : point.x + 14, 0, size.width - width),
  );
  const y = round(clamp(point.y - height - 8, 0, size.height - height));
  return svg`<g class="pointer"><circle class="point" cx=${round(point.x)} cy=${round(point.y)} r="5" />
    <rect class="tip" x=${x} y=${y} width=${round(width)} height=${height} rx="6" />
    ${lines.map((text, n) => svg`<text class=${n === 0 ? 'strong' : ''} x=${x + 10} y=${y + 20 + 18 * n}>${text}</text>`)}</g>`;
}

/** How far from a curve the pointer may be. */
const NEAR = 60;

function markAt(plots: readonly Plot[], point: Point): Mark | null {
  const isOver = ({ area: { x, y, width, height } }: Plot) =>
    point.x >= x - LEFT &&
    point.x <= x + width + RIGHT &&
    point.y >= y - TOP &&
    point.y <= y + height + BOTTOM;
  const found = plots.find(isOver)?.nearest(point);
  return found && found.distance <= NEAR ? found.mark : null;
}

function move({ form, panels }: ChartData, mark: Mark | null, key: Arrow): Mark | null {
  const cases = panels.flatMap(({ series }) => series).filter(({ data }) => data.values.length > 0);
  const at = cases.findIndex(({ index }) => index === mark?.index);
  const first = cases[0];
  if (mark === null || at < 0) return first === undefined ? null : { index: first.index, share: MEDIAN };
  const alongCases = form === 'trend' ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown'];
  if (alongCases.includes(key)) {
    const next = cases[clamp(at + (key === alongCases[1] ? 1 : -1), 0, cases.length - 1)];
    return { ...mark, index: next?.index ?? mark.index };
  }
  const stops = form === 'curves' ? STOPS : [LOW, MEDIAN, HIGH];
  const nearest = stops.reduce((a, b) => (Math.abs(b - mark.share) < Math.abs(a - mark.share) ? b : a));
  const step = key === 'ArrowRight' || key === 'ArrowUp' ? 1 : -1;
  const share = stops[clamp(stops.indexOf(nearest) + step, 0, stops.length - 1)];
  return { ...mark, share: share ?? mark.share };
}
