// Distributions as rising curves: the share of runs that stayed within each value.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { type Box, clamp, type Point, round } from '../geometry.ts';
import type { Axis } from './axis.ts';
import { countEnded, countWithin, NEVER, quantile } from './distribution.ts';
import { type Label, placeLabels, type Rising } from './labels.ts';
import { type ChartPanel, lookOf, type Mark, type Plot, type Published, type Series } from './types.ts';

/** A curve needs no more points than this, whatever the number of runs. */
const POINTS = 240;
/** The shares at which the positions of a curve are kept. */
const STEPS = Array.from({ length: 201 }, (_, step) => step / 200);
const LEVELS = [0, 0.1, 0.5, 0.9, 1];
/** Where a curve is that does not get this far. */
const BEYOND = 100_000;

export function curvesPlot(
  { series }: ChartPanel,
  published: readonly Published[],
  axis: Axis,
  area: Box,
): Plot {
  const shown = series.filter(({ data }) => data.values.length > 0);
  const compared = published.filter(({ index }) => shown.some((one) => one.index === index));
  const y = (share: number): number => round(area.y + area.height * (1 - share));
  const xAt = ({ data }: Series, share: number): number => {
    const value = quantile(data, clamp(share, 0, 1));
    return value === NEVER ? BEYOND : axis.at(value);
  };
  // The search for places asks for the same positions many times.
  const positions = new Map(shown.map((one) => [one, STEPS.map((share) => xAt(one, share))]));
  const near = (one: Series, share: number): number =>
    positions.get(one)?.[Math.round(clamp(share, 0, 1) * (STEPS.length - 1))] ?? BEYOND;
  const labels = placeLabels(
    shown.map((one) => ({
      name: one.name,
      xAt: (share) => near(one, share),
      end: countEnded(one.data) / one.data.values.length,
    })),
    area,
    compared.map(({ quantiles }) => between(quantiles, axis)),
  );
  const lookOfCase = (index: number): string => lookOf(shown.find((one) => one.index === index)?.look ?? 0);
  const right = area.x + area.width;
  return {
    area,
    draw: (mark) => svg`${levels(area, y)}
      ${compared.map((one) => publishedCurve(one, lookOfCase(one.index), axis, y, mark))}
      ${shown.map((one) => curve(one, path(one, axis, y, area), mark))}
      ${shown.map((one, n) => name(one, labels[n] ?? null, mark))}`,
    pointOf({ index, share }) {
      const one = shown.find((other) => other.index === index);
      return one === undefined ? null : { x: Math.min(right, xAt(one, share)), y: y(share) };
    },
    nearest(point) {
      const share = clamp(1 - (point.y - area.y) / area.height, 0.001, 1);
      const found = shown.flatMap((one) => {
        const beside = Math.abs(xAt(one, share) - point.x);
        const { length } = one.data.values;
        const below = clamp(countWithin(one.data, axis.value(point.x)) / length, 1 / length, 1);
        const above = Math.abs(y(below) - point.y);
        return [
          { mark: { index: one.index, share }, distance: beside },
          { mark: { index: one.index, share: below }, distance: above },
        ];
      });
      return found.sort((a, b) => a.distance - b.distance)[0] ?? null;
    },
  };
}

const levels = ({ x, width }: Box, y: (share: number) => number): TemplateResult[] =>
  LEVELS.map(
    (share) => svg`<path class="grid" d="M${x} ${y(share)}h${width}" />
      <text class="tick end" x=${x - 8} y=${y(share) + 4}>${100 * share} %</text>`,
  );

/** The curve through the percentiles. If some runs never ended, it goes on at its height to the edge. */
function path({ data }: Series, axis: Axis, y: (share: number) => number, { x, width }: Box): string {
  const { length } = data.values;
  const points: Point[] = [];
  const steps = Math.min(length, POINTS);
  for (let step = 0; step <= steps; step += 1) {
    const share = step / steps;
    const value = quantile(data, share);
    if (value === NEVER) return `${line(points) || `M${x} ${y(0)}`}H${x + width}`;
    points.push({ x: round(axis.at(value)), y: y(share) });
  }
  return line(points);
}

const line = (points: readonly Point[]): string =>
  points.map(({ x, y }, n) => `${n === 0 ? 'M' : 'L'}${x} ${y}`).join('');

const standing = (index: number, mark: Mark | null): string =>
  mark === null ? '' : mark.index === index ? 'strong' : 'faint';

const curve = ({ index, look }: Series, d: string, mark: Mark | null): TemplateResult =>
  svg`<path class="curve ${lookOf(look)} ${standing(index, mark)}" d=${d} />`;

function name(
  { index, look, name }: Series,
  label: Label | null,
  mark: Mark | null,
): TemplateResult | typeof nothing {
  if (label === null) return nothing;
  const { x, y, anchor, leader } = label;
  const end = x + (anchor === 'start' ? -3 : 3);
  return svg`<g class="name ${lookOf(look)} ${standing(index, mark)}">
    ${leader === null ? nothing : svg`<path class="leader" d="M${round(leader)} ${round(y)}H${round(end)}" /><circle class="joint" cx=${round(leader)} cy=${round(y)} r="2.5" />`}
    <text class=${anchor} x=${round(x)} y=${round(y + 4)}>${name}</text></g>`;
}

/** The line between published percentiles, as an obstacle for names. */
function between(quantiles: Published['quantiles'], axis: Axis): Rising {
  const xAt = (share: number): number => {
    const next = quantiles.findIndex((one) => one.share >= share);
    const [a, b] = [quantiles[next - 1], quantiles[next]];
    if (b === undefined || quantiles.length === 1) return BEYOND; // a single point is no line
    if (a === undefined) return axis.at(b.value);
    return (
      axis.at(a.value) + ((share - a.share) / (b.share - a.share)) * (axis.at(b.value) - axis.at(a.value))
    );
  };
  return { name: '', end: 1, xAt };
}

function publishedCurve(
  { index, quantiles }: Published,
  look: string,
  axis: Axis,
  y: (share: number) => number,
  mark: Mark | null,
): TemplateResult {
  // What is beyond the axis has no place.
  const shown = quantiles.filter(({ value }) => value <= axis.value(Number.MAX_SAFE_INTEGER) * 1.001);
  const points = shown.map(({ share, value }) => ({ x: round(axis.at(value)), y: y(share) }));
  return svg`<g class="published ${look} ${standing(index, mark)}"><path d=${line(points)} />
    ${points.map(({ x, y }) => svg`<circle cx=${x} cy=${y} r="2.5" />`)}</g>`;
}
