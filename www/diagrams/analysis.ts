// Draws the lines of the analysis as SVG, for figures and files.

import { svg, type TemplateResult } from 'lit-html';
import type { AnalysisLine } from '../run/explain/analysis/line.ts';
import { type ColouredRange, colouredLines } from './coloured-text.ts';
import { fitted, textWidth, wrapped } from './text-size.ts';

export interface AnalysisLook {
  readonly width: number;
  /** A question above the lines, and the moment that they are about. */
  readonly heading?: string;
  readonly moment?: string;
  /** Sets the question in smaller type. */
  readonly isBrief?: boolean;
  /** What a pointed story says above the lines, and the rule behind it. */
  readonly sentence?: { readonly text: string; readonly colours: readonly ColouredRange[] } | undefined;
  readonly rule?: string;
  /** The sender's sentence below the lines. */
  readonly comment?: string;
  /** The small print below a line. */
  detailsOf?(line: AnalysisLine): string;
  /** Gives each line the same room whatever it says, so that nothing moves while a figure plays. */
  readonly isSteady?: boolean;
}

const SIZES = { heading: 18, briefHeading: 15, sentence: 16, label: 12, text: 14, details: 13 };
const LEADING = 1.3;
/** The estimated widths are those of plain letters. A heading is bold, and a line partly so. */
const BOLD = 1.1;
/** In a narrower picture, each label stands above its line. */
const LABELS_BESIDE_FROM = 480;
/** The room for the bar before a line, and the gap between two lines. */
const [INDENT, GAP] = [12, 8];
/** A steady line has room for two rows of the usual size. A longer text gets smaller type, and at last three rows. */
const STEADY = { height: 38, sizes: [13, 12, 11], tightLeading: 1.15 };

export function analysisDiagram(
  lines: readonly AnalysisLine[],
  look: AnalysisLook,
): { svg: TemplateResult; height: number } {
  const { width, heading = '', moment = '', comment = '', sentence, rule = '', isSteady } = look;
  const drawn: TemplateResult[] = [];
  let y = 0;
  function addRows(rows: readonly unknown[], name: string, x: number, size: number, leading = LEADING): void {
    for (const row of rows) {
      drawn.push(svg`<text class=${name} font-size=${size} x=${x} y=${Math.round(y + size)}>${row}</text>`);
      y += size * leading;
    }
  }

  const headingSize = look.isBrief ? SIZES.briefHeading : SIZES.heading;
  addRows(wrapped(heading, width, headingSize * BOLD), 'finding-question', 0, headingSize);
  addRows(wrapped(moment, width, SIZES.label), 'finding-aside', 0, SIZES.label);
  if (sentence) {
    const rows = wrapped(sentence.text, width, SIZES.sentence * BOLD);
    addRows(colouredLines(sentence.text, rows, sentence.colours), 'finding-sentence', 0, SIZES.sentence);
  }
  if (rule) {
    const rows = wrapped(rule, width - 2 * INDENT, SIZES.text);
    const top = y === 0 ? 0 : Math.round(y) + GAP;
    const height = Math.ceil(rows.length * SIZES.text * LEADING) + 2 * GAP;
    drawn.push(svg`<rect class="finding-rule-box" y=${top} width=${width} height=${height} rx="8" />`);
    y = top + GAP;
    addRows(rows, 'finding-rule', INDENT, SIZES.text);
    y = top + height;
  }
  const labelWidth = Math.max(0, ...lines.map(({ label }) => textWidth(label, SIZES.label)));
  const isBeside = width >= LABELS_BESIDE_FROM && labelWidth < width / 3;
  const x = INDENT + (isBeside ? Math.ceil(labelWidth) + INDENT : 0);
  for (const line of lines) {
    const top = y === 0 ? 0 : Math.round(y) + GAP;
    y = top + (isBeside ? SIZES.text - SIZES.label : 0);
    addRows([fitted([line.label], width - INDENT, SIZES.label)], 'finding-aside', INDENT, SIZES.label);
    if (isBeside) y = top;
    const steadyEnd = y + STEADY.height;
    const { rows, size } = isSteady
      ? steadyRows(line.text, width - x)
      : rowsOf(line.text, width - x, SIZES.text);
    const leading = isSteady && rows.length > 2 ? STEADY.tightLeading : LEADING;
    addRows(colouredLines(line.text, rows, strongRanges(line)), 'finding-text', x, size, leading);
    addRows(
      wrapped(look.detailsOf?.(line) ?? '', width - x, SIZES.details),
      'finding-aside',
      x,
      SIZES.details,
    );
    if (isSteady) y = steadyEnd;
    drawn.push(
      svg`<rect class="finding-bar tone-${line.tone}" y=${top} width="3" height=${Math.round(y - top)} rx="1.5" />`,
    );
  }
  if (comment) y += GAP;
  addRows(wrapped(comment, width, SIZES.text), 'finding-comment', 0, SIZES.text);
  const height = Math.ceil(y);
  const spoken = [heading, moment, sentence?.text, rule, spokenLines(lines, look.detailsOf), comment]
    .filter(Boolean)
    .join(' ');
  return {
    height,
    svg: svg`<svg class="findings-picture" width=${width} height=${height} overflow="visible" role="img" aria-label=${spoken}>${drawn}</svg>`,
  };
}

export const spokenLines = (lines: readonly AnalysisLine[], detailsOf?: AnalysisLook['detailsOf']): string =>
  lines.map((line) => `${line.label}: ${line.text} ${detailsOf?.(line) ?? ''}`.trim()).join(' ');

interface SizedRows {
  readonly rows: string[];
  readonly size: number;
}

const rowsOf = (text: string, room: number, size: number): SizedRows => ({
  rows: wrapped(text, room, size * BOLD),
  size,
});

function steadyRows(text: string, room: number): SizedRows {
  let found = rowsOf(text, room, SIZES.text);
  for (const size of STEADY.sizes) if (found.rows.length > 2) found = rowsOf(text, room, size);
  const { rows, size } = found;
  if (rows.length > 3) rows.push(fitted([rows.splice(2).join(' ')], room, size * BOLD));
  return found;
}

function strongRanges({ parts, tone }: AnalysisLine): ColouredRange[] {
  const ranges: ColouredRange[] = [];
  let from = 0;
  for (const { text, isStrong } of parts) {
    if (isStrong) ranges.push({ from, to: from + text.length, colour: `tone-${tone}` });
    from += text.length;
  }
  return ranges;
}
