// The shapes of which the tables of logs are made.

import { svg, type TemplateResult } from 'lit-html';
import { type Box, type Point, round } from '../geometry.ts';
import { textWidth } from '../text-size.ts';

/** A rounded box within a place. */
export function box({ x, y, width, height }: Box, margin: number, look: string): TemplateResult {
  const radius = Math.min(7, width / 6, height / 5);
  return svg`<rect class=${look} aria-hidden="true" x=${round(x + margin)} y=${round(y + margin)} width=${round(width - 2 * margin)} height=${round(height - 2 * margin)} rx=${round(radius)} />`;
}

/** A text whose middle is at the height of the point. */
export const label = (text: string, { x, y }: Point, size: number, look: string): TemplateResult =>
  svg`<text class=${look} x=${round(x)} y=${round(y + 0.36 * size)} font-size=${size}>${text}</text>`;

/** A diagonal through a box, which leaves out the text in its middle. */
export function strike(place: Box, margin: number, text: string, size: number): TemplateResult {
  const [x, y] = [place.x + place.width / 2, place.y + place.height / 2];
  const [dx, dy] = [place.width / 2 - margin - 2, place.height / 2 - margin - 2];
  const free =
    text === '' ? 0 : Math.min((textWidth(text, size, true) / 2 + 2) / dx, (0.38 * size + 2) / dy, 0.9);
  const half = (sign: number) =>
    `M${round(x + sign * dx)} ${round(y - sign * dy)}L${round(x + sign * dx * free)} ${round(y - sign * dy * free)}`;
  return svg`<path class="strike" d="${half(1)}${half(-1)}" />`;
}
