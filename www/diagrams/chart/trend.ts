// Trends: how the median and the range of most runs change with a varied number.

import { svg, type TemplateResult } from 'lit-html';
import { type Box, type Point, round } from '../geometry.ts';
import { type Axis, numberAxis, type Tick } from './axis.ts';
import { quantile } from './distribution.ts';
import { spread } from './labels.ts';
import { type ChartPanel, HIGH, LOW, lookOf, type Mark, MEDIAN, type Plot, type Series } from './types.ts';

const LINES = [
  [HIGH, '9 of 10 below'],
  [MEDIAN, 'median'],
  [LOW, '1 of 10 below'],
] as const;
/** The room that the names of the lines need, on their right. */
export const LINE_NAMES = 112;
const NAME_HEIGHT = 16;

/** The right end of a line. */
interface End extends Point {
  readonly name: string;
  readonly isStrong: boolean;
}

/** The distance between the first and last number and the edges. */
const INSET = 18;

/** `others` are the other panels. Their medians stand behind this one, to compare. */
export function trendPlot(
  { series }: ChartPanel,
  others: readonly ChartPanel[],
  axis: Axis,
  area: Box,
  hasNames: boolean,
): Plot {
  const cases = series.map((one) => ({ ...one, x: one.x ?? 0 }));
  const { at, ticks } = numberAxis(cases, [area.x + INSET, area.x + area.width - INSET]);
  const shown = cases.filter(({ data }) => data.values.length > 0).sort((a, b) => a.x - b.x);
  const look = lookOf(series[0]?.look ?? 0);
  const place = (one: Series & { readonly x: number }, share: number): Point => ({
    x: round(at(one.x)),
    y: round(axis.at(quantile(one.data, share))),
  });
  const all = (share: number) => shown.map((one) => place(one, share));
  const behind = others.map(({ title, series }) => {
    const known = series
      .map((one) => ({ ...one, x: one.x ?? 0 }))
      .filter(({ data }) => data.values.length > 0);
    return { title: title ?? '', points: known.sort((a, b) => a.x - b.x).map((one) => place(one, MEDIAN)) };
  });
  /** The right ends of all lines with their names. Where the median and the range meet, one name is enough. */
  const ends = (): readonly End[] => {
    const last = shown.at(-1);
    const own =
      last === undefined
        ? []
        : LINES.map(([share, name]) => ({ ...place(last, share), name, isStrong: share === MEDIAN }));
    const isOne = Math.abs((own[0]?.y ?? 0) - (own[2]?.y ?? 0)) < 6;
    const foreign = behind.flatMap(({ title, points }) =>
      points.slice(-1).map((point) => ({ ...point, name: title, isStrong: false })),
    );
    return [...own.filter(({ isStrong }) => isStrong || !isOne), ...foreign];
  };
  return {
    area,
    draw: (mark) => svg`${grid(axis.ticks, area)}${caseTicks(ticks, area)}
      ${behind.map(({ points }) => svg`<path class="other" d=${line(points)} />`)}
      <g class=${look}>
        <path class="band" d="${line(all(HIGH))}${line(all(LOW).reverse()).replace('M', 'L')}Z" />
        <path class="edge" d=${line(all(HIGH))} /><path class="edge" d=${line(all(LOW))} />
        <path class="curve dash-0" d=${line(all(MEDIAN))} />
        ${all(MEDIAN).map(({ x, y }, n) => svg`<circle class="dot ${isAt(mark, shown[n]) ? 'strong' : ''}" cx=${x} cy=${y} r="4" />`)}
        ${hasNames ? lineNames(ends(), area) : ''}
      </g>`,
    pointOf({ index, share }) {
      const one = shown.find((other) => other.index === index);
      return one === undefined ? null : place(one, share);
    },
    nearest(point) {
      const found = shown.flatMap((one) =>
        LINES.map(([share]) => {
          const { x, y } = place(one, share);
          // The nearest number counts most: its column belongs to it.
          const distance = Math.abs(x - point.x) + Math.abs(y - point.y) / 4;
          return { mark: { index: one.index, share }, distance };
        }),
      );
      return found.sort((a, b) => a.distance - b.distance)[0] ?? null;
    },
  };
}

const isAt = (mark: Mark | null, series: Series | undefined): boolean => mark?.index === series?.index;

const line = (points: readonly Point[]): string =>
  points.map(({ x, y }, n) => `${n === 0 ? 'M' : 'L'}${x} ${y}`).join('') || 'M0 0';

/** Horizontal lines at the round values, with their labels. */
const grid = (ticks: readonly Tick[], { x, width }: Box): TemplateResult[] =>
  ticks.map(
    ({ at, text }) => svg`<path class="grid" d="M${x} ${round(at)}h${width}" />
      <text class="tick end" x=${x - 8} y=${round(at + 4)}>${text}</text>`,
  );

const caseTicks = (ticks: readonly Tick[], { y, height }: Box): TemplateResult[] =>
  ticks.map(
    ({ at, text }) => svg`<path class="grid" d="M${round(at)} ${y + height}v5" />
      <text class="tick" x=${round(at)} y=${y + height + 20}>${text}</text>`,
  );

/** The names of lines at their right ends, one below the other. */
function lineNames(ends: readonly End[], area: Box): TemplateResult[] {
  const ys = spread(
    ends.map(({ y }) => y),
    NAME_HEIGHT,
    [area.y + 4, area.y + area.height],
  );
  return ends.map(
    ({ x, name, isStrong }, n) =>
      svg`<text class="line-name ${isStrong ? 'strong' : ''}" x=${round(x + 10)} y=${round((ys[n] ?? 0) + 4)}>${name}</text>`,
  );
}
