// What the parts of a timeline draw on. It knows the time scale and the occupied places, so that no label covers another or a band.

import { svg, type TemplateResult } from 'lit-html';
import type { Styled } from '../appearance.ts';
import { type Box, clamp, overlap, round, type TimeScale, type Window, xOf } from '../geometry.ts';
import { lineWithGaps } from '../keep-clear.ts';
import { classes } from '../selectable.ts';
import { textWidth } from '../text-size.ts';
import { type BandStyle, baseline, drawBand, fittingText } from './band.ts';

/** A horizontal strip of the picture. */
export type Row = Pick<Box, 'y' | 'height'>;

/** Where a label may stand: it starts at `x`, ends there, or is centred there as far as the edges allow. */
export interface Spot {
  readonly x: number;
  readonly side: 'start' | 'middle' | 'end';
  /** The label must stay between these. By default, they are the ends of the axis. */
  readonly within?: readonly [left: number, right: number];
}

export interface LabelStyle {
  readonly look: string;
  readonly isBold?: boolean;
  readonly isSmall?: boolean;
  /** Otherwise it gets an opaque ground where it meets a line or the edge of a tint. */
  readonly avoidsLines?: boolean;
}

/** A shorter period would be invisible. */
const LEAST_WIDTH = 2;
const RADIUS = 5;
/** On a phone, labels are smaller so that more of them fit. */
export const NARROW = 480;

export class Sheet {
  readonly ui: Styled;
  readonly scale: TimeScale;
  readonly isNarrow: boolean;
  readonly fontSize: number;
  /** From back to front. */
  readonly grounds: TemplateResult[] = [];
  readonly shapes: TemplateResult[] = [];
  readonly labels: TemplateResult[] = [];
  /** The boxes of all texts so far. */
  readonly texts: Box[] = [];
  /** Where lines will be drawn across the bands. */
  readonly #pointers: number[] = [];
  readonly #occupied: Box[] = [];
  readonly #lines: Box[] = [];
  readonly onlySize: number | undefined;
  readonly #tints: Box[] = [];

  /** With `onlySize`, all text has that size. */
  constructor(ui: Styled, scale: TimeScale, onlySize?: number) {
    this.onlySize = onlySize;
    this.ui = ui;
    this.scale = scale;
    this.isNarrow = scale.right < NARROW;
    this.fontSize = this.isNarrow ? 12 : 13;
  }

  x(us: number): number {
    return round(clamp(xOf(this.scale, us), this.scale.left, this.scale.right));
  }

  /** Whether some of a period is on the axis. */
  shows({ fromUs, toUs }: Window): boolean {
    return fromUs < this.scale.toUs && (toUs > this.scale.fromUs || fromUs >= this.scale.fromUs);
  }

  box({ fromUs, toUs }: Window, { y, height }: Row): Box {
    const width = Math.max(LEAST_WIDTH, round(this.x(toUs) - this.x(fromUs)));
    return { x: Math.min(this.x(fromUs), this.scale.right - width), y, width, height };
  }

  occupy(box: Box): void {
    this.#occupied.push(box);
  }

  isFree(box: Box): boolean {
    return !this.#occupied.some((other) => overlap(box, other));
  }

  band(box: Box, style: Omit<BandStyle, 'fontSize' | 'radius'>): void {
    this.occupy(box);
    const fontSize = this.onlySize ?? Math.min(this.fontSize, Math.max(11, box.height - 5));
    const clear = this.#clearPart(box);
    const room = fittingText(style.texts.slice(0, 2), clear.width, fontSize) ? clear : box;
    const [text, middle] = [fittingText(style.texts, room.width, fontSize), room.x + room.width / 2];
    if (text) {
      const width = textWidth(text, fontSize, true);
      this.texts.push({ ...box, x: middle - width / 2, width });
    }
    this.shapes.push(
      drawBand(box, { ...style, texts: text ? [text] : [], fontSize, radius: RADIUS }, middle),
    );
  }

  /** The texts of later bands make way for a vertical line here, if they can. Call it from left to right. */
  keepClear(x: number): void {
    this.#pointers.push(x);
  }

  /** The widest part of a box that no such line crosses. */
  #clearPart(box: Box): Box {
    const right = box.x + box.width;
    const starts = [box.x, ...this.#pointers.filter((x) => x > box.x && x < right)];
    const parts = starts.map((x, i) => ({ ...box, x, width: (starts[i + 1] ?? right) - x }));
    return parts.reduce((a, b) => (b.width > a.width ? b : a));
  }

  /** A coloured area behind everything else. */
  tint(box: Box, look: string): void {
    const { x, y, width, height } = box;
    this.#tints.push(box);
    this.grounds.unshift(svg`<rect class="tint ${look}" x=${x} y=${y} width=${width} height=${height} />`);
  }

  /** A vertical line behind the bands. */
  line(x: number, { y, height }: Row, look: string): void {
    this.#lines.push({ x: x - 1, y, width: 2, height });
    const d = lineWithGaps(
      [
        { x, y },
        { x, y: y + height },
      ],
      this.texts,
    );
    this.grounds.push(svg`<path class="moment ${look}" d=${d} />`);
  }

  /** Whether a line, or the edge of a tint, runs through a box. */
  #isCrossed(box: Box): boolean {
    const contains = ({ x, y, width, height }: Box) =>
      x <= box.x && y <= box.y && box.x + box.width <= x + width && box.y + box.height <= y + height;
    return (
      this.#lines.some((line) => overlap(box, line)) ||
      this.#tints.some((tint) => overlap(box, tint) && !contains(tint))
    );
  }

  /** Writes the first text that has room at one of the spots. Returns its box, or null. */
  label(texts: readonly string[], spots: readonly Spot[], row: Row, style: LabelStyle): Box | null {
    const size = this.onlySize ?? this.fontSize - (style.isSmall ? 1 : 0);
    const y = baseline(row, size);
    for (const text of texts) {
      const width = textWidth(text, size, style.isBold);
      for (const { x, side, within: [left, right] = [this.scale.left, this.scale.right] } of spots) {
        const centred = clamp(x - width / 2, left, right - width);
        const start = side === 'middle' ? centred : side === 'start' ? x : x - width;
        const box = { x: start - 2, y: y - size + 1, width: width + 4, height: size + 2 };
        if (start < left - 0.1 || start + width > right + 0.1) continue;
        if (!this.isFree(box)) continue;
        const isCrossed = this.#isCrossed({ ...box, x: start, width });
        if (isCrossed && style.avoidsLines) continue;
        this.occupy(box);
        this.texts.push(box);
        const look = classes('words', style.look, side, style.isBold && 'bold');
        const anchor = round(side === 'middle' ? start + width / 2 : x);
        if (isCrossed)
          this.labels.push(
            svg`<rect class="ground" x=${round(box.x)} y=${round(box.y)} width=${round(box.width)} height=${box.height + 1} rx="3" />`,
          );
        this.labels.push(svg`<text class=${look} x=${anchor} y=${y} font-size=${size}>${text}</text>`);
        return box;
      }
    }
    return null;
  }
}
