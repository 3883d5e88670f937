// A band in a term's colour. All timelines consist of them.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { type Box, round } from '../geometry.ts';
import { classes } from '../selectable.ts';
import { textWidth } from '../text-size.ts';
import { termClass } from '../types.ts';

export interface BandStyle {
  /** Its class in the picture's style sheet. */
  readonly look: string;
  readonly term: number;
  /** It gets the first of these that fits. */
  readonly texts: readonly string[];
  readonly fontSize: number;
  readonly radius: number;
}

/** The least room between a text and both ends of its band together. */
const PADDING = 4;

export const fittingText = (texts: readonly string[], width: number, fontSize: number): string | undefined =>
  texts.find((text) => textWidth(text, fontSize, true) <= width - PADDING);

/** The baseline that centres a line of text in a box. */
export const baseline = ({ y, height }: Pick<Box, 'y' | 'height'>, fontSize: number): number =>
  round(y + height / 2 + 0.35 * fontSize);

/** `middle` is that of its text. */
export function drawBand(
  box: Box,
  { look, term, texts, fontSize, radius }: BandStyle,
  middle = box.x + box.width / 2,
): TemplateResult {
  const { x, y, width, height } = box;
  const text = fittingText(texts, width, fontSize);
  return svg`<g class=${classes('band', termClass(term), look)}>
    <rect x=${round(x)} y=${round(y)} width=${round(width)} height=${round(height)} rx=${round(Math.min(radius, width / 2))} />
    ${text ? svg`<text x=${round(middle)} y=${baseline(box, fontSize)} font-size=${fontSize}>${text}</text>` : nothing}
  </g>`;
}
