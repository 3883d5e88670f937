// Lays out and draws the pictures of a figure. The element, the prerendered picture, the exports and `raft picture` all use this.

import type { TemplateResult } from 'lit-html';
import { type Box, clamp } from '../../diagrams/geometry.ts';
import type { Ui } from '../../diagrams/types.ts';
import { NO_HIGHLIGHT } from '../../explain/violations.ts';
import { type Sentence, sentenceOf, type ToldMoment } from '../sentence.ts';
import { spotlightOf } from '../spotlight.ts';
import { type FigurePicture, NARROW, PADDING } from './outline.ts';
import type { FigurePlan, NamedPainting } from './plan.ts';

export interface PlacedPicture {
  readonly name: FigurePicture;
  readonly describesItself: boolean;
  readonly box: Box;
  /** An `<svg>` of the size of the box. */
  readonly svg: TemplateResult;
}

export interface FigureDrawing {
  readonly pictures: readonly PlacedPicture[];
  /** Of all pictures with their margins. It is the same at every moment. */
  readonly height: number;
  readonly sentence: Sentence;
}

/** The part of the width that the side column gets. */
const SIDE_SHARE = { least: 0.4, most: 0.46 };
/** It gets its larger share if that leaves the main column as much room as on a phone. */
const MAIN_WIDTH = 340;

export function drawFigure(plan: FigurePlan, moment: ToldMoment, width: number): FigureDrawing {
  const { frame } = moment;
  const base: Ui = {
    ...moment.ui,
    appearance: plan.appearance,
    isOnStage: true,
    // Only automatic narration explains the marks of a violation.
    ...(moment.story?.isOwn && { highlight: NO_HIGHLIGHT }),
  };
  const sentence = sentenceOf({ ...moment, ui: base });
  const ui = { ...base, spotlight: spotlightOf(sentence) };
  const inner = Math.max(1, width - 2 * PADDING);
  const sideWidth = Math.round(
    clamp(inner - PADDING - MAIN_WIDTH, inner * SIDE_SHARE.least, inner * SIDE_SHARE.most),
  );
  const pictures: PlacedPicture[] = [];
  let y = PADDING;
  for (const row of rowsOf(plan, width)) {
    const widthOf = ({ column }: NamedPainting) =>
      row.length === 1 ? inner : column === 'side' ? sideWidth : inner - sideWidth - PADDING;
    const drawn = row.map((painting) => ({
      painting,
      ...painting.draw(ui, widthOf(painting), frame, plan.room),
    }));
    const rowHeight = Math.max(...drawn.map(({ height }) => height));
    let x = PADDING;
    for (const { painting, height, svg } of drawn) {
      const { name, describesItself = false } = painting;
      const box = { x, y: y + Math.round((rowHeight - height) / 2), width: widthOf(painting), height };
      pictures.push({ name, describesItself, svg, box });
      x += box.width + PADDING;
    }
    y += rowHeight + PADDING;
  }
  return { pictures, height: y, sentence };
}

function rowsOf({ paintings }: FigurePlan, width: number): NamedPainting[][] {
  const rows: NamedPainting[][] = [];
  for (const painting of paintings) {
    const last = rows.at(-1);
    if (width >= NARROW && painting.column === 'side' && last?.at(-1)?.column === 'main') last.push(painting);
    else rows.push([painting]);
  }
  return rows;
}
