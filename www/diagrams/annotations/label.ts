// Draws one of the author's notes: a yellow label, and a line to its target. Each picture chooses the place.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { type Box, clamp, type Point, round, type Size } from '../geometry.ts';
import { lineWithGaps } from '../keep-clear.ts';
import { balanced, textWidth } from '../text-size.ts';

const FONT_SIZE = 12;
const LINE_HEIGHT = 15;
const PADDING = { x: 5, y: 3 };
const CORNER = 5;

export interface AnnotationLabel extends Size {
  readonly lines: readonly string[];
}

/** Wraps the text, and never shortens it. */
export function annotationLabel(text: string, maxWidth: number): AnnotationLabel {
  const lines = balanced(text, maxWidth - 2 * PADDING.x, FONT_SIZE);
  return {
    lines,
    width: Math.ceil(Math.max(0, ...lines.map((line) => textWidth(line, FONT_SIZE)))) + 2 * PADDING.x,
    height: lines.length * LINE_HEIGHT + 2 * PADDING.y,
  };
}

/** Whether the label is too narrow for one of its words. Chinese and Japanese can break between any letters. */
export const breaksWord = ({ lines }: Pick<AnnotationLabel, 'lines'>, text: string): boolean =>
  text.split(/[\s\u3000-\u9fff\uff00-\uffef]+/).some((word) => !lines.some((line) => line.includes(word)));

/** Where the line to `anchor` leaves a label. It avoids the rounded corners. */
export function pointerStart({ x, y, width, height }: Box, anchor: Point): Point {
  const isBeside = anchor.y > y && anchor.y < y + height;
  const [insetX, insetY] = isBeside ? [0, CORNER] : [Math.min(width / 2, 2 * CORNER), 0];
  return {
    x: clamp(anchor.x, x + insetX, x + width - insetX),
    y: clamp(anchor.y, y + insetY, y + height - insetY),
  };
}

/** The path data of the line from a label to its target, with a gap at each of `texts`. */
export const pointerPath = (label: Box, anchor: Point, texts: readonly Box[] = []): string =>
  lineWithGaps([pointerStart(label, anchor), anchor], texts);

/** `spoken` is for screen readers (spoken.ts), and `pointer` is path data. */
export function drawAnnotation(label: AnnotationLabel & Point, spoken: string, pointer = ''): TemplateResult {
  const { x, y, width, height, lines } = label;
  const baseline = y + PADDING.y + FONT_SIZE - 0.3;
  return svg`<g class="annotation" role="img" aria-label=${spoken}>
    ${pointer ? svg`<path d=${pointer} />` : nothing}
    <rect x=${round(x)} y=${round(y)} width=${width} height=${height} rx=${CORNER} />
    ${lines.map((line, i) => svg`<text x=${round(x + width / 2)} y=${round(baseline + i * LINE_HEIGHT)} font-size=${FONT_SIZE}>${line}</text>`)}
  </g>`;
}
