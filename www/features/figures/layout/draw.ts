// Lays out and draws the pictures of a figure. The element, the prerendered picture, the exports and `raft picture` all use this.

import { memo } from '../../../diagrams/memo.ts';
import type { Sentence, ToldMoment } from '../../../stage/state/sentence.ts';
import { PADDING } from '../state/outline.ts';
import type { SizedDrawing } from '../state/painters.ts';
import type { FigurePlan } from '../state/plan.ts';
import { GUTTER, gridOf, mostColumns, type PanelGrid, storyboardGrid } from './columns.ts';
import { drawCaption, drawHeading, drawLegend, drawRules } from './lettering.ts';
import { type PlacedPicture, picturesOf, withoutEmptyLogs } from './panel-layout.ts';
import { captionsOfCases, type FigurePanel, panelsOf, type ShownPanels } from './panels.ts';
import { inTabs, type PictureTabs } from './picture-tabs.ts';

export type { PlacedPicture };

export interface FigureDrawing {
  readonly pictures: readonly PlacedPicture[];
  /** Of all pictures with their margins. It is the same at every moment. */
  readonly height: number;
  readonly sentence: Sentence;
  /** Whether the cases need tabs, because only one is drawn. */
  readonly hasTabs: boolean;
  readonly pictureTabs?: PictureTabs;
  /** Whether the cases have been alike so far. */
  readonly isShared: boolean;
}

export interface DrawOptions {
  readonly fixedHeight?: number | undefined;
  /** Places the pictures of a panel in another way than `picturesOf`. `top` is the height of what stands above them. */
  readonly place?: (panel: FigurePanel, width: number, top: number) => PlacedPicture[];
  /** The case to draw if they do not fit side by side. Without it, they wrap. In a narrow `replay`, the picture to draw. */
  readonly tab?: number | undefined;
}

/** A case that has ended leaves its column empty. */
type Row = readonly (FigurePanel | undefined)[];

const CAPTION_GAP = 6;

export function drawFigure(
  plan: FigurePlan,
  moment: ToldMoment,
  width: number,
  { fixedHeight, tab, place }: DrawOptions = {},
): FigureDrawing {
  const { panels, arrangement, sentence, isShared = false } = panelsOf(plan, moment);
  const inner = Math.max(1, width - 2 * PADDING);
  const isStoryboard = plan.form.kind === 'stills';
  const columns = mostColumns(plan, inner);
  const isForked = plan.form.kind === 'lockstep' && arrangement === 'grid';
  const hasTabs = isForked && columns < panels.length && tab !== undefined;
  const grid = isStoryboard ? storyboardGrid(plan, panels, inner) : gridOf(hasTabs ? 1 : columns, inner);
  const pictures: PlacedPicture[] = [];
  let y = PADDING;
  function addLine(name: 'answer' | 'rules' | 'legend', drawing: SizedDrawing): void {
    const panel = pictures[0]?.panel ?? panels[hasTabs && !isShared ? tab : 0];
    if (!panel || drawing.height === 0) return;
    pictures.push(moved({ ...lettered(name, drawing, panel, inner), describesItself: true }, PADDING, y));
    y += drawing.height;
  }

  // A story has its answer in its header, except in the image of a single stop.
  if (plan.answer && (!plan.story || (moment.ui.isStill && !isStoryboard))) {
    addLine('answer', plan.answer.draw(inner));
    y += PADDING;
  }
  if (plan.rulesOff) addLine('rules', drawRules(plan.rulesOff, inner));
  let rows = isStoryboard ? storyboardRows(panels, grid.columns) : inRows(panels, grid.columns);
  if (hasTabs) rows = [panels];
  else if (isForked && isShared && moment.ui.isStill) rows = rows.slice(0, 1);
  const isMerged = isForked && isShared && rows.length === 1;
  const look = {
    grid,
    arrangement,
    hasTabs,
    isMerged,
    fixedHeight: fixedHeight && fixedHeight - (y - PADDING),
    place: place && ((panel: FigurePanel) => place(panel, grid.width, y - PADDING)),
  };
  for (const [i, row] of rows.entries()) {
    if (i > 0 && arrangement !== 'lanes') y += 1.5 * PADDING;
    // The cases that are not shown count too, so that the height stays.
    const { cells, height } = drawRow(plan, row, look);
    const shown = isMerged || hasTabs ? [cells[isMerged ? 0 : (tab ?? 0)] ?? []] : cells;
    const left = PADDING + (isMerged ? Math.round((inner - grid.width) / 2) : 0);
    for (const [column, cell] of shown.entries())
      for (const picture of cell) pictures.push(moved(picture, left + column * (grid.width + GUTTER), y));
    y += height;
  }
  if (pictures.some(({ legend }) => legend)) {
    const items = pictures.flatMap(({ legend }) => legend?.() ?? []);
    y += CAPTION_GAP;
    addLine('legend', drawLegend(items, inner, isStoryboard));
  }
  const takesTurns = plan.isRecap && !plan.isBrief && plan.form.kind === 'run' && !grid.isWide;
  const tabbed = takesTurns && tab !== undefined && inTabs(pictures, tab);
  if (tabbed) return { ...tabbed, sentence, hasTabs, isShared };
  return { pictures, height: pictures.length > 0 ? y + PADDING : PADDING, sentence, hasTabs, isShared };
}

const inRows = (panels: readonly FigurePanel[], columns: number): Row[] =>
  Array.from({ length: Math.ceil(panels.length / columns) }, (_, i) =>
    panels.slice(i * columns, (i + 1) * columns),
  );

/** After the shared stills, the cases stand side by side. If they do not fit, one follows the other. */
function storyboardRows(panels: readonly FigurePanel[], columns: number): Row[] {
  const stillsOf = (index: number | null) => panels.filter(({ caseIndex }) => caseIndex === index);
  const rows = inRows(stillsOf(null), columns);
  const endings = panels.filter(({ heading }) => heading).map(({ caseIndex }) => stillsOf(caseIndex));
  if (endings.length === 1 || endings.length > columns)
    return [...rows, ...endings.flatMap((ending) => inRows(ending, columns))];
  for (let i = 0; endings.some(({ length }) => i < length); i++)
    rows.push(endings.map((ending) => ending[i]));
  return rows;
}

interface RowLook extends Pick<DrawOptions, 'fixedHeight'>, Pick<ShownPanels, 'arrangement'> {
  readonly grid: PanelGrid;
  readonly hasTabs: boolean;
  /** Whether the first panel stands for all. */
  readonly isMerged: boolean;
  readonly place: ((panel: FigurePanel) => PlacedPicture[]) | undefined;
}

const captionHeights = memo<number>();

/** The headings, captions and pictures of a row each begin on one line. The boxes are relative to their cell. */
function drawRow(
  plan: FigurePlan,
  row: Row,
  { grid, arrangement, hasTabs, isMerged, fixedHeight, place }: RowLook,
) {
  const { width } = grid;
  const cells = row.map((): PlacedPicture[] => []);
  let height = 0;
  function addBand(draw: (panel: FigurePanel) => PlacedPicture[], leastHeight = 0): void {
    const top = height;
    height += leastHeight;
    for (const [i, panel] of row.entries())
      for (const picture of panel ? draw(panel) : []) {
        if (!isMerged || picture.name !== 'heading') cells[i]?.push(moved(picture, 0, top));
        height = Math.max(height, top + picture.box.y + picture.box.height);
      }
  }
  function addCaptions(): void {
    if (!row.some((panel) => panel?.caption)) return;
    const highest = captionHeights(plan, [width], () =>
      Math.max(0, ...captionsOfCases(plan).map((text) => drawCaption({ text, colours: [] }, width).height)),
    );
    addBand(
      (panel) =>
        panel.caption
          ? [lettered('caption', drawCaption(panel.caption, width, isMerged && !hasTabs), panel, width)]
          : [],
      highest,
    );
    height += CAPTION_GAP;
  }

  if (!hasTabs && arrangement !== 'lanes')
    addBand((panel) =>
      panel.heading ? [lettered('heading', drawHeading(panel.heading, width), panel, width)] : [],
    );
  // A lane has its label inside, so a caption above it would seem to belong to the previous one.
  if (arrangement !== 'lanes') addCaptions();
  addBand((panel) => {
    const pictures = place?.(panel) ?? picturesOf(panel, grid, plan.room, fixedHeight);
    return plan.form.kind === 'stills' ? withoutEmptyLogs(pictures) : pictures;
  });
  if (arrangement === 'lanes') addCaptions();
  return { cells, height };
}

function lettered(
  name: PlacedPicture['name'],
  { svg, height }: SizedDrawing,
  panel: FigurePanel,
  width: number,
): PlacedPicture {
  const describesItself = panel.paintings.every((painting) => painting.describesItself);
  return { name, describesItself, svg, panel, box: { x: 0, y: 0, width, height } };
}

const moved = ({ box, ...picture }: PlacedPicture, x: number, y: number): PlacedPicture => ({
  ...picture,
  box: { ...box, x: box.x + x, y: box.y + y },
});
