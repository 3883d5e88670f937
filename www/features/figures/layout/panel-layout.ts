// Places the pictures of one panel.

import { type Box, clamp } from '../../../diagrams/geometry.ts';
import { NARROW, PADDING } from '../state/outline.ts';
import type { FigureRoom, NamedPainting, SizedDrawing } from '../state/painters.ts';
import type { FigurePanel } from './panels.ts';

export interface PlacedPicture extends Omit<SizedDrawing, 'height'> {
  readonly name: NamedPainting['name'] | 'heading' | 'caption' | 'answer' | 'rules' | 'legend';
  readonly describesItself: boolean;
  readonly box: Box;
  readonly panel: FigurePanel;
}

export interface PanelShape {
  readonly width: number;
  /** Whether the logs stand beside the cluster, instead of below it. */
  readonly isWide: boolean;
}

/** The part of the width that the side column gets. */
const SIDE_SHARE = { least: 0.4, most: 0.46 };
/** It gets its larger share if that leaves the main column this much room. */
const MAIN_WIDTH = 290;

export const usualShape = (width: number): PanelShape => ({ width, isWide: width + 2 * PADDING >= NARROW });

/** Their boxes are relative to the panel. */
export function picturesOf(
  panel: FigurePanel,
  { width, isWide }: PanelShape,
  figureRoom: FigureRoom,
  fixedHeight?: number,
): PlacedPicture[] {
  const { frame, ui, paintings } = panel;
  const sideWidth = Math.round(
    clamp(width - PADDING - MAIN_WIDTH, width * SIDE_SHARE.least, width * SIDE_SHARE.most),
  );
  const pictures: PlacedPicture[] = [];
  let y = 0;
  const rows = rowsOf(paintings, isWide);
  for (const [i, row] of rows.entries()) {
    // Of a fixed height, the first row gets twice as much as each other one.
    const share = (i === 0 ? 2 : 1) / (rows.length + 1);
    const room = fixedHeight
      ? { ...figureRoom, height: Math.floor(share * (fixedHeight - (rows.length + 1) * PADDING)) }
      : figureRoom;
    if (i > 0) y += PADDING;
    const widthOf = ({ column }: NamedPainting) =>
      row.length === 1 ? width : column === 'side' ? sideWidth : width - sideWidth - PADDING;
    const drawn = row.map((painting) => ({
      painting,
      ...painting.draw(ui, widthOf(painting), frame, room),
    }));
    const rowHeight = Math.max(...drawn.map(({ height }) => height));
    let x = 0;
    for (const { painting, height, ...drawing } of drawn) {
      const { name, describesItself = false } = painting;
      const box = { x, y: y + Math.round((rowHeight - height) / 2), width: widthOf(painting), height };
      pictures.push({ ...drawing, name, describesItself, box, panel });
      x += box.width + PADDING;
    }
    y += rowHeight;
  }
  return pictures;
}

/** In a still before the first entry, the logs after another picture are only a puzzling list of names. */
export function withoutEmptyLogs(pictures: PlacedPicture[]): PlacedPicture[] {
  const last = pictures.at(-1);
  const isEmpty = last?.name === 'logs' && last.panel.frame.servers.every(({ lastIndex }) => lastIndex === 0);
  return isEmpty && !last.changes?.deleted.length && pictures.length > 1 ? pictures.slice(0, -1) : pictures;
}

export function rowsOf(paintings: readonly NamedPainting[], isWide: boolean): NamedPainting[][] {
  const rows: NamedPainting[][] = [];
  for (const painting of paintings) {
    const last = rows.at(-1);
    if (isWide && painting.column === 'side' && last?.at(-1)?.column === 'main') last.push(painting);
    else rows.push([painting]);
  }
  return rows;
}
