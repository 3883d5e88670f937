// The texts around the pictures of a figure: headings, captions, the legend of several logs, and the line about disabled rules.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { colouredLines } from '../../../diagrams/coloured-text.ts';
import { translate } from '../../../diagrams/logs/grid.ts';
import { LEGEND_LINE, type LegendItem, logLegend } from '../../../diagrams/logs/legend.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { balanced } from '../../../diagrams/text-size.ts';
import type { SizedDrawing } from '../state/painters.ts';
import type { CaseHeading } from '../state/plan.ts';
import type { PanelCaption } from './panels.ts';

const FONT_SIZE = 15;
/** Bold letters are about as wide as plain ones of this size. */
const BOLD_SIZE = 16.5;
const LINE_HEIGHT = 20;
/** The room for the mark before a caption, and for the bar above a heading. */
const MARK_WIDTH = 30;
const BAR_HEIGHT = 10;
/** A figure that moves keeps its legend's room, so it has less of it. */
const LEGEND_LINES = { still: 4, moving: 2 };

function block(
  look: string,
  lines: readonly unknown[],
  width: number,
  { x = 0, y = 0 },
  ornament?: TemplateResult,
): SizedDrawing {
  const height = y + Math.max(1, lines.length) * LINE_HEIGHT + 4;
  const texts = lines.map(
    (line, i) => svg`<text class=${look} x=${x} y=${y + FONT_SIZE + i * LINE_HEIGHT}>${line}</text>`,
  );
  return {
    height,
    svg: svg`<svg class="lettering" width=${width} height=${height} overflow="visible">${ornament ?? nothing}${texts}</svg>`,
  };
}

export const drawRules = (text: string, width: number): SizedDrawing =>
  block('disabled-rules', balanced(text, width, FONT_SIZE), width, {});

export function drawHeading({ label, verdict }: CaseHeading, width: number): SizedDrawing {
  const look = verdict !== null && `is-${verdict}`;
  const bar = svg`<rect class=${classes('case-bar', look)} width=${width} height="2.5" />`;
  return block(
    classes('case-heading', look),
    balanced(label, width, BOLD_SIZE),
    width,
    { y: BAR_HEIGHT },
    bar,
  );
}

export function drawCaption(
  { mark, text, colours }: PanelCaption,
  width: number,
  isCentred = false,
): SizedDrawing {
  const indent = mark ? MARK_WIDTH : 0;
  const lines = colouredLines(text, balanced(text, width - indent, FONT_SIZE), colours);
  if (isCentred) return block('still-caption middle', lines, width, { x: width / 2, y: 3 });
  const disc = svg`<circle class="still-disc" cx="11" cy="13" r="11" /><text class="still-mark middle" x="11" y="17.5">${mark}</text>`;
  return block('still-caption', lines, width, { x: indent, y: 3 }, mark ? disc : undefined);
}

/** Explains each sign once. */
export function drawLegend(all: readonly LegendItem[], width: number, isStill: boolean): SizedDrawing {
  const items = new Map<string | undefined, LegendItem>();
  for (const item of all)
    if (item.isShown !== false && !items.has(item.texts[0])) items.set(item.texts[0], item);
  const legend = logLegend([...items.values()], width, LEGEND_LINES[isStill ? 'still' : 'moving']);
  const height = isStill ? legend.height : LEGEND_LINES.moving * LEGEND_LINE;
  const drawn = legend.draw(translate({ x: (width - legend.width) / 2, y: 0 }));
  return { height, svg: svg`<svg class="picture logs" width=${width} height=${height}>${drawn}</svg>` };
}
