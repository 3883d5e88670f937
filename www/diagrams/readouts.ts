// Large numbers, each with a few words.

import { svg, type TemplateResult } from 'lit-html';
import { fitted, textWidth } from './text-size.ts';

export interface Readout {
  readonly value: string;
  readonly label: string;
  /** Whether the value can have a unit. */
  readonly isWide?: boolean;
}

const FONT_SIZE = { value: 28, label: 15 };
const ROW_HEIGHT = 42;
const GAP = 10;
/** With this much room for each, they stand side by side. */
const COLUMN_WIDTH = 150;

/** The places depend on no value, so nothing moves when one changes. */
export function readoutsDiagram(
  readouts: readonly Readout[],
  width: number,
): { height: number; svg: TemplateResult; description: string } {
  const isRow = readouts.length > 2 && width >= readouts.length * COLUMN_WIDTH;
  const height = isRow ? ROW_HEIGHT + FONT_SIZE.label + GAP : readouts.length * ROW_HEIGHT;
  const spoken = readouts.map(({ value, label }) => `${value} ${label}`).join('; ');
  return {
    height,
    description: spoken,
    svg: svg`<svg class="readouts" width=${width} height=${height} role="img" aria-label=${spoken}>${(isRow ? row : list)(readouts, width)}</svg>`,
  };
}

function row(readouts: readonly Readout[], width: number): TemplateResult[] {
  const room = width / readouts.length;
  return readouts.map(({ value, label }, i) => {
    const x = Math.round((i + 0.5) * room);
    return svg`<text class="readout-value middle" x=${x} y=${ROW_HEIGHT - GAP}>${value}</text>
      <text class="readout-label middle" x=${x} y=${ROW_HEIGHT + FONT_SIZE.label}>${fitted([label], room + GAP, FONT_SIZE.label - 1)}</text>`;
  });
}

function list(readouts: readonly Readout[], width: number): TemplateResult[] {
  const valueWidth = textWidth(readouts.some(({ isWide }) => isWide) ? '00.0 ms' : '000', FONT_SIZE.value);
  const x = Math.round(Math.max(valueWidth, (width + valueWidth - COLUMN_WIDTH - GAP) / 2));
  return readouts.map(({ value, label }, i) => {
    const y = (i + 1) * ROW_HEIGHT - GAP;
    return svg`<text class="readout-value" x=${x} y=${y}>${value}</text>
      <text class="readout-label" x=${x + GAP} y=${y - 1}>${fitted([label], width - x - GAP, FONT_SIZE.label - 1)}</text>`;
  });
}
