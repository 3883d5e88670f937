// The legend of the logs. Each layer brings the items for its own signs.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { textWidth } from '../text-size.ts';
import { label, translate } from './grid.ts';

export const LEGEND_LINE = 17;
export const LEGEND_FONT_SIZE = 11;
/** The width of a mark, with the space after it. */
const MARK = 19;

export interface LegendItem {
  /** It is centred on the origin. */
  readonly mark: TemplateResult;
  /** The ways to say it, the longest first. */
  readonly texts: readonly string[];
  /** An item that is not shown keeps its place, so that the others do not move. */
  readonly isShown?: boolean;
}

/** A small cell with the signs of this class. */
export const sample = (look: string): TemplateResult =>
  svg`<g class=${look}><rect class="body" x="-6.5" y="-5" width="13" height="10" rx="2" /></g>`;

/** Places the items in at most this many lines. If they need more, they get shorter texts, and the last ones are left out. */
export function logLegend(
  items: readonly LegendItem[],
  width: number,
  lines: number,
  size = LEGEND_FONT_SIZE,
) {
  const flow = (way: number) => {
    let [x, line] = [0, 0];
    const placed = items.map((item) => {
      const text = item.texts.at(way) ?? '';
      const length = MARK + textWidth(text, size);
      if (x > 0 && x + length > width) [x, line] = [0, line + 1];
      const place = { item, text, x, end: x + length, line };
      x += length + 8;
      return place;
    });
    return placed.filter(({ end, line }) => line < lines && end <= width);
  };
  const [long, short] = [flow(0), flow(-1)];
  const best = long[1]?.item === short[1]?.item ? long : short;
  const kept = best.length < 2 ? [] : best; // one item alone explains no difference
  return {
    width: Math.max(0, ...kept.map(({ end }) => end)),
    height: ((kept.at(-1)?.line ?? -1) + 1) * LEGEND_LINE,
    draw: (transform: string): TemplateResult =>
      svg`<g class="log-legend term-none" aria-hidden="true" transform=${transform}>${kept.map(
        ({ item, text, x, line }) =>
          item.isShown === false
            ? nothing
            : svg`<g transform=${translate({ x: x + 8, y: (line + 0.5) * LEGEND_LINE })}>${item.mark}${label(text, { x: MARK - 8, y: 0 }, size, 'soft start')}</g>`,
      )}</g>`,
  };
}
