// Lays out and draws the pictures of a figure. The element, the prerendered picture, the exports and `raft picture` all use this.

import { type Box, clamp } from '../../diagrams/geometry.ts';
import type { Sentence, ToldMoment } from '../sentence.ts';
import { lettering } from './lettering.ts';
import { NARROW, PADDING } from './outline.ts';
import type { NamedPainting, SizedDrawing } from './painters.ts';
import { type Panel, panelsInGrid, panelsOf } from './panels.ts';
import type { FigurePlan } from './plan.ts';

export interface PlacedPicture extends Omit<SizedDrawing, 'height'> {
  readonly name: NamedPainting['name'] | 'heading' | 'caption' | 'rules';
  readonly describesItself: boolean;
  readonly box: Box;
  readonly panel: Panel;
}

export interface FigureDrawing {
  readonly pictures: readonly PlacedPicture[];
  /** Of all pictures with their margins. It is the same at every moment. */
  readonly height: number;
  readonly sentence: Sentence;
}

/** The part of the width that the side column gets. */
const SIDE_SHARE = { least: 0.4, most: 0.46 };
/** It gets its larger share if that leaves the main column this much room. */
const MAIN_WIDTH = 290;
/** Unless a picture knows better, a panel is about as wide as on a phone. */
const PANEL_WIDTH = 300;
const CAPTION_GAP = 6;

export function drawFigure(
  plan: FigurePlan,
  moment: ToldMoment,
  width: number,
  fixedHeight?: number,
): FigureDrawing {
  const { panels, arrangement, sentence } = panelsOf(plan, moment);
  const inner = Math.max(1, width - 2 * PADDING);
  const columns = arrangement === 'grid' ? columnCount(plan, panels.length, inner) : 1;
  const panelWidth = Math.floor((inner - (columns - 1) * PADDING) / columns);
  const gap = arrangement === 'lanes' ? 0 : 1.5 * PADDING;
  const pictures: PlacedPicture[] = [];
  let top = 0;
  if (plan.rulesOff && panels[0]) {
    const { svg, height } = lettering('rules', plan.rulesOff, inner, false);
    const box = { x: PADDING, y: PADDING, width: inner, height };
    pictures.push({ name: 'rules', describesItself: true, svg, box, panel: panels[0] });
    top = height;
  }
  let bottom = top;
  for (let first = 0; first < panels.length; first += columns) {
    const y = bottom + (first === 0 ? PADDING : gap);
    for (const [i, panel] of panels.slice(first, first + columns).entries()) {
      const place = { x: PADDING + i * (panelWidth + PADDING), y, width: panelWidth };
      for (const picture of drawPanel(plan, panel, place, columns > 1, fixedHeight && fixedHeight - top)) {
        pictures.push(picture);
        bottom = Math.max(bottom, picture.box.y + picture.box.height);
      }
    }
  }
  return { pictures, height: bottom + PADDING, sentence };
}

const leastPanelWidth = ({ paintings }: FigurePlan): number =>
  Math.max(...paintings.map(({ leastWidth = PANEL_WIDTH }) => leastWidth));

/** As few rows as fit, and then as evenly filled as possible. */
function columnCount(plan: FigurePlan, panels: number, width: number): number {
  const most = clamp(Math.floor((width + PADDING) / (leastPanelWidth(plan) + PADDING)), 1, panels);
  return Math.ceil(panels / Math.ceil(panels / most));
}

/** The least width at which as many panels stand side by side as at this one. */
export function leastDrawnWidth(plan: FigurePlan, width: number): number {
  const columns = columnCount(plan, panelsInGrid(plan), width - 2 * PADDING);
  return columns > 1 ? columns * (leastPanelWidth(plan) + PADDING) + PADDING : 0;
}

function drawPanel(
  plan: FigurePlan,
  panel: Panel,
  place: Omit<Box, 'height'>,
  isInGrid: boolean,
  fixedHeight?: number,
): PlacedPicture[] {
  const { heading, caption, frame, ui, paintings } = panel;
  const { width } = place;
  const sideWidth = Math.round(
    clamp(width - PADDING - MAIN_WIDTH, width * SIDE_SHARE.least, width * SIDE_SHARE.most),
  );
  const pictures: PlacedPicture[] = [];
  let { y } = place;
  function addTitle(name: 'heading' | 'caption', text: string, leastHeight = 0): void {
    const { height: needed, svg } = lettering(
      name,
      text,
      width,
      isInGrid || name === 'caption',
      caption?.colours,
    );
    const height = Math.max(needed, leastHeight);
    const describesItself = paintings.every((painting) => painting.describesItself);
    pictures.push({ name, describesItself, svg, panel, box: { ...place, y, height } });
    y += height;
  }

  if (heading !== undefined && !paintings.every(({ labelsItsCase }) => labelsItsCase))
    addTitle('heading', heading);
  const rows = rowsOf(paintings, width);
  for (const [i, row] of rows.entries()) {
    // Of a fixed height, the first row gets twice as much as each other one.
    const share = (i === 0 ? 2 : 1) / (rows.length + 1);
    const room = fixedHeight
      ? { ...plan.room, height: Math.floor(share * (fixedHeight - (rows.length + 1) * PADDING)) }
      : plan.room;
    if (i > 0) y += PADDING;
    const widthOf = ({ column }: NamedPainting) =>
      row.length === 1 ? width : column === 'side' ? sideWidth : width - sideWidth - PADDING;
    const drawn = row.map((painting) => ({
      painting,
      ...painting.draw(ui, widthOf(painting), frame, room),
    }));
    const rowHeight = Math.max(...drawn.map(({ height }) => height));
    let { x } = place;
    for (const { painting, height, ...drawing } of drawn) {
      const { name, describesItself = false } = painting;
      const box = { x, y: y + Math.round((rowHeight - height) / 2), width: widthOf(painting), height };
      pictures.push({ ...drawing, name, describesItself, box, panel });
      x += box.width + PADDING;
    }
    y += rowHeight;
  }
  if (caption) {
    y += CAPTION_GAP;
    addTitle('caption', caption.text, lettering('caption', caption.longest, width, true).height);
  }
  return pictures;
}

/** Each panel in words: its title, its servers, and what its pictures add. */
export function inWords(pictures: readonly PlacedPicture[], serversOf: (panel: Panel) => string): string {
  const panels = [...new Set(pictures.map(({ panel }) => panel))];
  const parts = panels.flatMap((panel) => {
    const own = pictures.filter((picture) => picture.panel === panel);
    const descriptions = own.flatMap(({ description = [], annotations = [] }) =>
      [description, annotations].flat(),
    );
    const isComplete = descriptions.length > 0 && own.every(({ describesItself }) => describesItself);
    return [
      panel.heading ?? '',
      panel.caption?.text ?? '',
      isComplete ? '' : serversOf(panel),
      ...descriptions,
    ].filter((part) => part !== '');
  });
  return parts
    .map((part, i) => (i === parts.length - 1 || /[.!?。！？]$/.test(part) ? part : `${part}.`))
    .join(' ');
}

/** An author's own description, and the notes that it cannot know of at every moment. */
export const withAnnotations = (text: string, pictures: readonly PlacedPicture[]): string =>
  [text, pictures.flatMap(({ annotations = [] }) => annotations).join('; ')].join(' ').trim();

function rowsOf(paintings: readonly NamedPainting[], width: number): NamedPainting[][] {
  const isWide = width + 2 * PADDING >= NARROW;
  const rows: NamedPainting[][] = [];
  for (const painting of paintings) {
    const last = rows.at(-1);
    if (isWide && painting.column === 'side' && last?.at(-1)?.column === 'main') last.push(painting);
    else rows.push([painting]);
  }
  return rows;
}
