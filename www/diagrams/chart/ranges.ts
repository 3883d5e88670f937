// Cases that have no order, such as the read modes: one row for each, with its median and the range of most runs.

import { svg, type TemplateResult } from 'lit-html';
import { type Box, type Point, round } from '../geometry.ts';
import { type Axis, labelWidth } from './axis.ts';
import { quantile } from './distribution.ts';
import { quantity, type Unit } from './quantities.ts';
import { type ChartPanel, HIGH, LOW, lookOf, type Mark, MEDIAN, type Plot, type Series } from './types.ts';

/** Half the height of a bar. */
const HALF = 9;
/** How much of a row its name and its bar need. */
const ROW = 52;

export const rangesHeight = ({ series }: ChartPanel): number => series.length * ROW;

export function rangesPlot({ series }: ChartPanel, axis: Axis, unit: Unit, area: Box): Plot {
  const pitch = area.height / Math.max(1, series.length);
  const shown = series.map((one, row) => ({ ...one, y: round(area.y + (row + 0.5) * pitch + 9) }));
  const drawn = shown.filter(({ data }) => data.values.length > 0);
  const place = (one: Series & { readonly y: number }, share: number): Point => ({
    x: round(axis.at(quantile(one.data, share))),
    y: one.y,
  });
  return {
    area,
    draw: (
      mark,
    ) => svg`${shown.map(({ name, y }) => svg`<text class="row-name" x=${area.x} y=${y - HALF - 6}>${name}</text>`)}
      ${drawn.map((one) =>
        row(
          one,
          [LOW, MEDIAN, HIGH].map((share) => place(one, share).x),
          unit,
          mark,
          area,
        ),
      )}`,
    pointOf({ index, share }) {
      const one = drawn.find((other) => other.index === index);
      return one === undefined ? null : place(one, share);
    },
    nearest(point) {
      const found = drawn.flatMap((one) =>
        [LOW, MEDIAN, HIGH].map((share) => {
          const { x, y } = place(one, share);
          // A row belongs to its case, so the distance along it counts less.
          const distance = Math.abs(y - point.y) + Math.abs(x - point.x) / 20;
          return { mark: { index: one.index, share }, distance };
        }),
      );
      return found.sort((a, b) => a.distance - b.distance)[0] ?? null;
    },
  };
}

/** A bar from the tenth to the ninetieth percentile, a line at the median, and the median as text. */
function row(
  { index, look, data, y }: Series & { readonly y: number },
  [low = 0, median = 0, high = 0]: readonly number[],
  unit: Unit,
  mark: Mark | null,
  area: Box,
): TemplateResult {
  const text = quantity(quantile(data, MEDIAN), unit);
  const isLeft = high + 8 + labelWidth(text) > area.x + area.width;
  const width = Math.max(2, round(high - low));
  return svg`<g class="row ${lookOf(look)} ${mark?.index === index ? 'strong' : ''}">
    <path class="grid" d="M${area.x} ${y}h${area.width}" />
    <rect class="band" x=${low} y=${y - HALF} width=${width} height=${2 * HALF} rx="3" />
    <path class="curve dash-0" d="M${median} ${y - HALF - 2}v${2 * HALF + 4}" />
    <text class="value ${isLeft ? 'end' : 'start'}" x=${round(isLeft ? low - 8 : low + width + 8)} y=${y + 4}>${text}</text></g>`;
}
