// Draws the logs for the stage, with only the marks that a lesson has explained. Of long logs it shows the end, the entries in the
// spotlight or those that the user has scrolled to, and how many entries are left out.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import { leftToRight } from '../../run/scenario/partition.ts';
import type { LogAnnotations } from '../annotations/types.ts';
import { isHidden, labelOf } from '../appearance.ts';
import { arrangementOf } from '../cluster/layout.ts';
import { zonesOf } from '../cluster/zones.ts';
import { clamp, round } from '../geometry.ts';
import { glide } from '../glide.ts';
import { shownName, spokenName, summarizeBySide } from '../large-clusters.ts';
import { classes } from '../selectable.ts';
import { emphasisOfEntry, isNamed } from '../spotlight.ts';
import { fitted } from '../text-size.ts';
import type { Dispatch, Ui } from '../types.ts';
import { CELL_LINE } from './cell-text.ts';
import { COUNT_WIDTH, countsLayer, leadersCounts } from './copies.ts';
import { ENTRIES } from './entries.ts';
import {
  columnAt,
  indexHeader,
  isInView,
  type LogGrid,
  label,
  rowHead,
  STACKED_CELL,
  translate,
} from './grid.ts';
import { lastIndexOf } from './layout.ts';
import { LEGEND_LINE, type LegendItem, logLegend } from './legend.ts';
import { legendInColour, newsIn } from './news.ts';
import { progressLayer } from './progress.ts';
import { hasReplaced, REMOVED, REPLACED_LINE, removedFrom } from './removed.ts';
import {
  FONT_SIZE,
  GAP,
  type LogAside,
  type LogLayer,
  type LogsView,
  legendItems,
  logRow,
  serverHead,
  styledLegend,
} from './rows.ts';
import { columnsFor, type Demands } from './stage-columns.ts';
import { stageScroll } from './stage-scroll.ts';

export interface LogsLook {
  /** Whether the rows are compact, and a server shows only its name. */
  readonly isPlain?: boolean;
  /** What is drawn on top of the entries. */
  readonly layers?: readonly LogLayer[];
  /** Draws behind all rows, and takes no room. */
  readonly backdrop?: (grid: LogGrid, rows: readonly { server: ServerFrame; y: number }[]) => unknown;
  /** Draws above all rows. */
  readonly overlay?: LogsLook['backdrop'];
  /** The height that the overlay needs below the last row. */
  readonly footer?: number;
  /** Whether an entry shows only its term, as in the paper's figures. Then twice as many fit. */
  readonly hasOnlyTerms?: boolean;
  /** Whether the leader's nextIndex and matchIndex are drawn. */
  readonly hasIndexes?: boolean;
  /** Into how many lines long entries are broken. The rows are high enough for them. */
  readonly lines?: number;
  readonly aside?: LogAside;
  /** In a storyboard, the first and last index that differ from the previous panel. */
  readonly changed?: readonly number[] | undefined;
  /** Replaces the legend's usual items for entries. */
  readonly entries?: Pick<LogLayer, 'legend'>;
  /** Whether the figure draws one legend for several logs. */
  readonly sharesLegend?: boolean;
  /** Whether the logs are in groups, like the islands of the cluster beside them. */
  readonly isGrouped?: boolean;
  /** Whether a cluster is shown too, which takes the notes on servers. */
  readonly hasCluster?: boolean;
  /** Whether a leader's row counts the confirmations of its last entry. */
  readonly hasCopies?: boolean;
  /** Whether the user can scroll long logs. */
  readonly scrolls?: boolean;
  /** Whether old entries are pale, so that what is new stands out. Such logs grow from the left in columns of a constant width. */
  readonly showsNews?: boolean;
  /** Whether the logs have few marks, and a legend of only those that are drawn. Without room below short logs, it stands beside them. */
  readonly isGuided?: boolean;
  /** Whether short logs have larger entries, so that they fill their area. */
  readonly fills?: boolean;
  readonly narrowed?: Demands['narrowed'];
  /** Stands above the servers' names. */
  readonly title?: string;
}

/** The logs that accompany a cluster. */
export const BESIDE_CLUSTER: LogsLook = { isPlain: true, isGrouped: true, hasCluster: true, hasCopies: true };

export const ON_STAGE: LogsLook = { ...BESIDE_CLUSTER, scrolls: true, showsNews: true };

const NEWS_COLUMN = 41;
/** The largest entries of logs that fill their area, and how many of them fit. */
const FILLING = { column: 58, row: 42, count: 5 };
const HEADER_HEIGHT = 16;
const LOWEST_ROW = 16;
/** The legend gets no room that the rows need to be this high. */
const EASY_ROW = 24;
/** Logs rather get this much smaller while they have gaps and added lines, than change the form of their entries. */
const LEAST_STACKED_SCALE = 0.85;
/** The space between two groups, in rows. */
export const GROUP_GAP = 0.4;
/** The space between two entries that the triangles of nextIndex and matchIndex need. */
const TRIANGLES = 8;
/** The height of the line above a log for the label of its nextIndex. */
const ADDED_LINE = 18;

/** The least height at which the logs of this many servers are not scaled down. */
export const minStageLogsHeight = (servers: number): number => HEADER_HEIGHT + servers * LOWEST_ROW;

/** A server's log, and what the spotlight adds to it. */
interface Row {
  readonly server: ServerFrame;
  /** How many rows it is below the first. */
  readonly place: number;
  /** The leader's nextIndex for the server, if it has a label. */
  readonly nextIndex: number | undefined;
  /** The heights of the added lines. */
  readonly above: number;
  readonly below: number;
}

/** Where everything goes, and what a legend has to explain. */
export function layOutLogs(whole: Frame, ui: Ui, look: LogsLook) {
  const frame = summarizeBySide(whole, ui);
  const notes = ui.annotations?.inLogs(frame, ui, look.hasCluster ?? false);
  const rows = rowsOf(frame, leaderOf(whole), ui, look, notes);
  const news = look.showsNews ? newsIn(whole, frame, ui, look.isGuided) : null;
  const { layers, items, hasIndexes } = layersOf(frame, leaderOf(whole), rows, ui, look, news);
  const { removedWidth = 0, lastIndex = lastIndexOf(frame) } = news ?? {};
  const planWith = (margin: number) =>
    planFor(frame, rows, look.sharesLegend ? [] : styledLegend(items, ui), ui, {
      ...look,
      hasIndexes,
      margin,
      removedWidth,
      lastIndex,
      notes,
    });
  const { plan, counts } = withCounts(whole, ui, look, planWith, news?.removed);
  return { frame, notes, rows, news, layers, items, lastIndex, hasIndexes, plan, counts };
}

export function stageLogs(whole: Frame, ui: Ui, look: LogsLook, dispatch: Dispatch): TemplateResult {
  const layout = layOutLogs(whole, ui, look);
  const { frame, notes, rows, news, layers, lastIndex, plan, counts } = layout;
  const { aside } = look;
  const { isNarrow, width, height, right, asideWidth } = plan;
  const scroll = look.scrolls ? stageScroll(lastIndex, plan, ui, dispatch) : null;
  const grid = scroll ? { ...plan.grid, from: scroll.from } : plan.grid;
  const shownCounts = counts.filter(({ entry }) => isInView(entry.index, grid));
  const view = {
    grid,
    layers: [
      ...(aside?.entries ? [aside.entries] : [ENTRIES, ...(news?.removedLayers(grid, right) ?? [REMOVED])]),
      ...layers,
      countsLayer(shownCounts, frame),
    ],
    hasOnlyTerms: isNarrow,
    settledIndex: news?.settledIndex ?? 0,
    ui,
    dispatch,
  };
  const given = ui.size.logs;
  const topOf = (row: Row) =>
    HEADER_HEIGHT +
    row.place * grid.row +
    row.above +
    addedHeight(rows.filter(({ place }) => place < row.place));
  const extentOf = (row: Row) => ({
    id: row.server.id,
    top: topOf(row) - row.above,
    bottom: topOf(row) + grid.row + row.below,
  });
  const arrangement = `${look.isGrouped ? arrangementOf(zonesOf(whole)) : ''} ${rows.map(({ above, below }) => above + below)}`;
  const used =
    news || (look.isGuided && !layout.hasIndexes)
      ? clamp(lastIndex + 1 - grid.from, 1, grid.count)
      : grid.count;
  const hasHeader = !ui.isTerse || grid.from > 1 || ui.spotlight?.hasIndexes || ui.selection !== null;
  const placed = rows.map((row) => ({ server: row.server, y: topOf(row) }));
  const content = svg`<g transform=${translate(plan)}>
      ${look.backdrop?.(grid, placed)}${scroll?.slider ?? nothing}${hasHeader ? indexHeader({ ...grid, count: used }, 7) : nothing}${news?.removedHeading(grid, right, 7)}
      ${look.title && grid.from === 1 ? label(look.title, { x: 0, y: 7 }, FONT_SIZE, 'log-index start') : nothing}
      ${aside?.heading ? label(fitted([labelOf(ui, aside.heading)], asideWidth), { x: right + (asideWidth + (aside.inset ?? 0)) / 2, y: 7 }, FONT_SIZE, 'log-index') : nothing}
      ${rows.map((row) => stageRow(row.server, topOf(row), plan, look, view))}${look.overlay?.(grid, placed)}
      ${lastIndexOf(frame) > 0 && isNamed('commits', ui.spotlight) ? legendOf(layout, ui, look) : nothing}
      ${notes?.draw({ grid, rows: rows.map(extentOf), left: -plan.x, bottom: plan.legendTop + plan.legend.height })}
    </g>`;
  return svg`<svg class=${classes('picture logs', scroll && 'scrolls')} width=${given.width} height=${given.height} viewBox="0 0 ${round(width)} ${round(height)}"
      role="group" aria-label=${t('Logs')} @click=${scroll?.click} @wheel=${scroll?.wheel} @pointerdown=${scroll?.down} @pointermove=${scroll?.move} @pointerup=${scroll?.up} @pointercancel=${scroll?.up}
      .glides=${glide(ui.glides ? arrangement : null)}>${content}</svg>`;
}

function legendOf(
  { plan, items, lastIndex, news }: ReturnType<typeof layOutLogs>,
  ui: Ui,
  { isGuided, aside }: LogsLook,
): TemplateResult {
  const { legend, legendLeft, legendTop, grid } = plan;
  const width = plan.width - plan.x;
  const below = translate({ x: legendLeft, y: legendTop });
  if (!isGuided) return legend.draw(below);
  const shown = styledLegend(items, ui).filter(({ isShown }) => isShown !== false);
  if (legend.height > 0 || aside)
    return logLegend(shown, plan.width, legend.height / LEGEND_LINE).draw(below);
  const x = columnAt(lastIndex + 1, grid) + Math.max(COUNT_WIDTH, news?.removedWidth ?? 0) + GAP;
  const beside = logLegend(shown, width - x, Math.floor((legendTop - HEADER_HEIGHT) / LEGEND_LINE));
  return beside.draw(translate({ x: width - beside.width, y: legendTop - beside.height - GAP }));
}

/** What is drawn on top of the entries, and the legend. The marks of `news` come and go, so the rows keep no room for them. */
function layersOf(
  frame: Frame,
  leader: ServerFrame | undefined,
  rows: readonly Row[],
  ui: Ui,
  look: LogsLook,
  news: ReturnType<typeof newsIn> | null,
) {
  const passing = news?.progress;
  const labelled = rows.filter(({ nextIndex }) => nextIndex !== undefined).map(({ server }) => server.id);
  const hasIndexes = !passing && (look.hasIndexes || labelled.length > 0);
  const progress = hasIndexes
    ? [progressLayer(leader, (id) => look.hasIndexes || labelled.includes(id))]
    : [];
  const others = [...(look.layers ?? []), ...(passing ? [passing] : [])];
  const entries = look.isGuided ? { legend: () => legendInColour(frame, ui, 0, true) } : look.entries;
  const items = legendItems([...progress, news?.entries ?? entries ?? ENTRIES, look.aside ?? {}], frame, ui);
  if (frame.protocol === 'raft' && !look.hasOnlyTerms && !ui.isTerse) items.push(termItem(ui, look));
  items.push(...legendItems(others, frame, ui));
  const worded = ui.isTerse ? items.map((item) => ({ ...item, texts: item.texts.slice(-1) })) : items;
  return { layers: [...others, ...progress], items: worded, hasIndexes };
}

/** The leaders' counts, and a plan that has room for them. */
function withCounts(
  frame: Frame,
  ui: Ui,
  { hasCopies }: LogsLook,
  planWith: (margin: number) => Plan,
  removed = ui.spotlight?.removed,
) {
  const isCounting = hasCopies && frame.protocol === 'raft';
  const counts = (isCounting ? leadersCounts(frame, ui) : []).filter(
    ({ leader }) => !removed?.some(({ server }) => server === leader),
  );
  // A picture that moves keeps the room, so that a count does not shift its columns.
  const keepsRoom = ui.isStill ? ui.series?.some((one) => leadersCounts(one, ui).length > 0) : ui.isOnStage;
  if (counts.length > 0 || (isCounting && keepsRoom)) {
    const plan = planWith(COUNT_WIDTH);
    // A figure's text must not shrink.
    if (!ui.appearance || plan.needed <= ui.size.logs.width) return { plan, counts };
  }
  return { plan: planWith(0), counts: [] };
}

function rowsOf(
  frame: Frame,
  leader: ServerFrame | undefined,
  ui: Ui,
  { isGrouped, showsNews }: LogsLook,
  notes?: LogAnnotations,
): Row[] {
  const groups = isGrouped
    ? zonesOf(frame).map(({ servers }) => servers)
    : [frame.servers.map(({ id }) => id)];
  const inOrder = (ui.appearance && frame.groups ? leftToRight(groups) : groups)
    .filter(({ length }) => length > 0)
    .flatMap((group, gaps) => group.map((id) => ({ id, gaps })));
  const places = new Map(inOrder.map(({ id, gaps }, i) => [id, i + gaps * GROUP_GAP]));
  const known = leader?.progress ?? [];
  return frame.servers.map((server) => {
    const isLabelled = ui.spotlight?.nextIndexOf?.includes(server.id);
    const nextIndex = isLabelled ? known.find((one) => one.server === server.id)?.nextIndex : undefined;
    const above = (nextIndex === undefined ? 0 : ADDED_LINE) + (notes?.above(server.id) ?? 0);
    const below =
      (!showsNews && hasReplaced(server, ui) ? REPLACED_LINE : 0) + (notes?.below(server.id) ?? 0);
    return { server, place: places.get(server.id) ?? 0, nextIndex, above, below };
  });
}

const addedHeight = (rows: readonly Row[]): number =>
  rows.reduce((sum, { above, below }) => sum + above + below, 0);

/** The indexes that the spotlight is on, as far as the frame has their entries. */
function subjectsOf(
  rows: readonly Row[],
  ui: Ui,
  { showsNews, changed = [] }: LogsLook,
  noted: readonly number[] = [],
): number[] {
  const first = Math.min(
    ...rows.map(({ server }) => (server.snapshot ? Infinity : (server.log[0]?.index ?? Infinity))),
  );
  const indexes = rows.flatMap(({ server, nextIndex }) => [
    ...server.log
      .filter((cell) => emphasisOfEntry(server.id, cell, ui.spotlight) === 'marked')
      .map(({ index }) => index),
    ...(showsNews ? [] : removedFrom(server, ui).map(({ index }) => index)),
    ...(nextIndex === undefined ? [] : [nextIndex]),
  ]);
  indexes.push(...noted, ...changed);
  return Number.isFinite(first) ? indexes.filter((index) => index >= first) : indexes;
}

/** The least height of a cell with its term above its lines. A figure of a fixed height may have no room for all of them. */
const stackedHeight = (room: number, { lines = 1 }: LogsLook): number =>
  STACKED_CELL + CELL_LINE * clamp(Math.floor((room - STACKED_CELL) / CELL_LINE), 0, lines - 1);

function columnLimits({
  showsNews,
  fills,
  lastIndex,
}: LogsLook & Pick<Demands, 'lastIndex'>): Pick<Demands, 'widestColumn' | 'mostColumns'> {
  if (fills && lastIndex <= FILLING.count)
    return { widestColumn: FILLING.column, mostColumns: FILLING.count };
  return { widestColumn: showsNews ? NEWS_COLUMN : Infinity };
}

type Plan = ReturnType<typeof planFor>;

/** The sizes and places of everything. The drawing is larger than the diagram, and so scaled down, if it does not fit otherwise. */
function planFor(
  frame: Frame,
  rows: readonly Row[],
  items: readonly LegendItem[],
  ui: Ui,
  look: LogsLook &
    Pick<Demands, 'margin' | 'removedWidth' | 'lastIndex'> & { readonly notes: LogAnnotations | undefined },
) {
  const { isPlain = false, hasOnlyTerms = false, aside, hasIndexes, showsNews, fills, notes } = look;
  const { top = 0, bottom = 0, beforeLegend = 0 } = notes ?? {};
  const [given, footer] = [ui.size.logs, look.footer ?? 0];
  const count = Math.max(...rows.map(({ place }) => place)) + 1;
  const [added, asideWidth] = [addedHeight(rows) + top + bottom + footer, aside?.width(given.width) ?? 0];
  const triangles = hasIndexes ? TRIANGLES : 0;
  const between = Math.max(triangles, aside?.spaceBetween ?? 0);
  // A line under an entry needs more space than its outline.
  const space = Math.max(between, isPlain && !look.layers?.length ? 3 : 7);
  const stackedCell = stackedHeight((given.height - HEADER_HEIGHT - added) / count - space, look);
  const stackedRow = stackedCell + space;
  const isStacked =
    !hasOnlyTerms &&
    frame.protocol === 'raft' &&
    HEADER_HEIGHT + rows.length * stackedRow <= given.height &&
    (HEADER_HEIGHT + added + count * stackedRow) * (ui.appearance ? 1 : LEAST_STACKED_SCALE) <= given.height;
  const lowestRow = Math.max(
    aside?.lowestRow(frame) ?? 0,
    isStacked ? stackedRow : LOWEST_ROW + Math.max(0, triangles - 3),
  );
  const subjects = subjectsOf(rows, ui, look, notes?.subjects);
  const leastHeight = HEADER_HEIGHT + added + count * lowestRow;
  const highestRow = fills ? FILLING.row : isPlain ? 36 : 50;
  const at = (scale: number) => {
    const [width, height] = [given.width * scale, given.height * scale];
    const free = height - HEADER_HEIGHT - added;
    const easyRow = Math.max(lowestRow, isPlain || hasIndexes ? EASY_ROW : LOWEST_ROW + 4);
    const lines = Math.floor((free - count * easyRow - 3) / LEGEND_LINE);
    const legend = logLegend(items, width, showsNews ? Math.min(lines, 3) : lines);
    const legendHeight = legend.height > 0 ? legend.height + 3 : 0;
    const row = Math.min((free - legendHeight) / count, Math.max(lowestRow, highestRow));
    const cellHeight = round(
      Math.max(isStacked ? stackedCell : 13, Math.min(row * (isPlain ? 0.84 : 0.74), row - between)),
    );
    const demands = {
      ...look,
      width: width - asideWidth,
      ...columnLimits(look),
      isPlain,
      hasOnlyTerms,
      isStacked,
      cellLines: Math.floor(cellHeight / CELL_LINE),
      subjects,
      ui,
    };
    const { after, extra, needed, isNarrow = false, hasLongText, ...chosen } = columnsFor(frame, demands);
    const cell = { width: round(chosen.column - GAP), height: cellHeight };
    const grid: LogGrid = { ...chosen, row, cell, fontSize: FONT_SIZE };
    const right = grid.left + grid.count * grid.column + extra + after;
    const legendTop = HEADER_HEIGHT + count * row + addedHeight(rows) + footer + beforeLegend + 3.5;
    const spare = free - count * row - legendHeight;
    // The added lines push the later rows down, and leave the earlier ones where they are. So does a legend that wraps beside a card.
    const y = top + clamp((spare + added + (showsNews ? legendHeight - LEGEND_LINE : 0)) / 2, 0, spare);
    const x = showsNews ? 0 : (width - Math.max(right + asideWidth, ui.isStill ? 0 : legend.width)) / 2;
    const legendLeft = ui.isStill ? (width - legend.width) / 2 - x : 0;
    return {
      grid,
      isNarrow,
      width,
      height,
      x,
      y,
      right,
      legend,
      legendLeft,
      legendTop,
      needed: needed + asideWidth,
    };
  };
  const plan = at(Math.max(1, leastHeight / given.height));
  return { ...(plan.needed > plan.width ? at(plan.needed / given.width) : plan), asideWidth };
}

/** A row, with the numbers of the entries that are left out on both sides. */
function stageRow(
  s: ServerFrame,
  y: number,
  { right, asideWidth }: Plan,
  look: LogsLook,
  view: LogsView,
): TemplateResult {
  const { from, count, row, left } = view.grid;
  const compacted = s.snapshot?.lastIndex ?? 0;
  const before = Math.min(s.lastIndex, from - 1) - compacted;
  const after = s.lastIndex - Math.max(compacted, from + count - 1);
  // A snapshot has no entries to count, but a log with one out of view must not look empty.
  const hiddenSnapshot =
    compacted > 0 && before === 0 ? label('…', { x: left - 2, y: row / 2 }, FONT_SIZE, 'soft end') : nothing;
  const counter = (side: string, n: number, x: number) =>
    n > 0
      ? label(`+${n}`, { x, y: row / 2 }, FONT_SIZE, `${side} soft ${side === 'before' ? 'end' : 'start'}`)
      : nothing;
  const name = t(
    'Log of ###',
    spokenName(s, view.ui),
    before > 0 ? t(', # earlier entries not shown', before) : '',
    after > 0 ? t(', # later entries not shown', after) : '',
  );
  const head = svg`${look.isPlain ? rowHead(shownName(s, view.ui), view.grid) : serverHead(s, view.grid, view.ui)}
    ${hiddenSnapshot}${counter('before', before, left - 2)}${counter('after', after, columnAt(from + count, view.grid) + 2)}${look.aside?.draw(s, right, asideWidth, view)}`;
  return logRow(s, y, head, name, view);
}

/** A digit as its mark would be read as the value of the item before it. */
const termItem = (ui: Ui, { isPlain, fills, isGuided }: LogsLook): LegendItem => ({
  mark: svg`<rect class="body" x="-6.5" y="-6" width="13" height="12" rx="2" />${label('n', { x: 0, y: -1 }, FONT_SIZE, 'term-sample soft strong')}`,
  texts: isPlain && !fills && !isGuided ? ['term of the entry', 'term'] : ['term'],
  isShown: !isHidden(ui, 'term-numbers'),
});
