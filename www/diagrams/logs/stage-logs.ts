// Draws the logs for the stage, without scrolling, and with only the marks that a lesson has explained. Of long logs it shows the end or
// the entries in the spotlight, and how many entries are left out.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { shortened } from '../../explain/operation-result.ts';
import { leaderOf } from '../../explain/quorum.ts';
import type { Frame, LogCell, ProgressFrame, ServerFrame } from '../../generated/engine.ts';
import { arrangementOf } from '../cluster/layout.ts';
import { zonesOf } from '../cluster/zones.ts';
import { clamp, round } from '../geometry.ts';
import { glide } from '../glide.ts';
import { shownName, spokenName, summarizeBySide } from '../large-clusters.ts';
import { classes, dispatching, isSelected } from '../selectable.ts';
import { emphasisOfEntry, isNamed, type RemovedEntry, spokenEmphasis } from '../spotlight.ts';
import { type Dispatch, serverColour, termClass, type Ui } from '../types.ts';
import {
  CROWN,
  columnAt,
  columns,
  commitBars,
  emptyPlaces,
  entry,
  GAP,
  type LogsLayout,
  progressMarks,
} from './entries.ts';
import { lastIndexOf } from './layout.ts';
import { snapshotBlock } from './snapshot.ts';
import { columnsFor } from './stage-columns.ts';
import { drawLegend, LEGEND_LINE, legendItems, legendWidth, placeLegend } from './stage-legend.ts';
import { areReplaced, LABEL_LINE, nextIndexLabel, REMOVED_LINE, removedEntry } from './stage-marks.ts';

export interface LogsLook {
  /** Whether an entry shows only its content and term, and a server only its name. */
  readonly isPlain?: boolean;
  /** Whether an entry shows only its term, as in the paper's figures. Then twice as many fit. */
  readonly hasOnlyTerms?: boolean;
  /** Whether the leader's nextIndex and matchIndex are drawn. */
  readonly hasIndexes?: boolean;
  /** Whether each log is followed by the values that its server stores. */
  readonly hasValues?: boolean;
  /** Whether the logs are in groups, like the islands of the cluster beside them. */
  readonly isGrouped?: boolean;
}

/** The logs that accompany a cluster. */
export const BESIDE_CLUSTER: LogsLook = { isPlain: true, isGrouped: true };

const HEADER_HEIGHT = 16;
const LOWEST_ROW = 16;
/** The legend gets no room that the rows need to be this high. */
const EASY_ROW = 24;
/** The space between two groups, in rows. */
const GROUP_GAP = 0.4;
/** The space between two entries that the triangles of nextIndex and matchIndex need. */
const TRIANGLES = 8;
const VALUES_WIDTH = 46;
const VALUE_LINE = 14;

/** The least height at which the logs of this many servers are not scaled down. */
export const minStageLogsHeight = (servers: number): number => HEADER_HEIGHT + servers * LOWEST_ROW;

/** A server's log, and what the spotlight adds to it. */
interface Row {
  readonly server: ServerFrame;
  /** How many rows it is below the first. */
  readonly place: number;
  readonly removed: readonly RemovedEntry[];
  /** What the leader knows about the server, if that is drawn. */
  readonly progress: ProgressFrame | undefined;
  /** The heights of the added lines. */
  readonly above: number;
  readonly below: number;
}

export function stageLogs(whole: Frame, ui: Ui, look: LogsLook, dispatch: Dispatch): TemplateResult {
  const frame = summarizeBySide(whole, ui);
  const rows = rowsOf(frame, ui, look);
  const { layout, width, height, x, y, right, legend, legendTop } = planFor(frame, rows, ui, look);
  const given = ui.size.logs;
  const isShown = isNamed('logs', ui.spotlight);
  const context = { frame, layout, look, ui, dispatch };
  const topOf = (row: Row) =>
    HEADER_HEIGHT +
    row.place * layout.row +
    row.above +
    addedHeight(rows.filter(({ place }) => place < row.place));
  const arrangement = `${look.isGrouped ? arrangementOf(zonesOf(whole)) : ''} ${rows.map(({ above, below }) => above + below)}`;
  const content = () => svg`<g transform="translate(${round(x)} ${round(y)})">
      ${columns(layout).map((index) => svg`<text class="log-index" aria-hidden="true" x=${round(layout.left + columnAt(index, layout) + layout.column / 2)} y="11">${index}</text>`)}
      ${look.hasValues ? svg`<text class="log-index" aria-hidden="true" x=${round(right + VALUES_WIDTH / 2)} y="11">stores</text>` : nothing}
      ${rows.map((row) => logRow(row, topOf(row), right, context))}
      ${lastIndexOf(frame) > 0 && isNamed('commits', ui.spotlight) ? drawLegend(legend, legendTop) : nothing}
    </g>`;
  return svg`<svg class=${classes('picture logs staged', look.isPlain && 'plain', !isShown && 'unnamed')} width=${given.width} height=${given.height} viewBox="0 0 ${round(width)} ${round(height)}"
      role="group" aria-label="Logs" .glides=${glide(ui.glides ? arrangement : null)}>${isShown ? content() : nothing}</svg>`;
}

function rowsOf(frame: Frame, { spotlight }: Ui, { isGrouped, hasIndexes }: LogsLook): Row[] {
  const groups = isGrouped
    ? zonesOf(frame).map(({ servers }) => servers)
    : [frame.servers.map(({ id }) => id)];
  const inOrder = groups
    .filter(({ length }) => length > 0)
    .flatMap((group, gaps) => group.map((id) => ({ id, gaps })));
  const places = new Map(inOrder.map(({ id, gaps }, i) => [id, i + gaps * GROUP_GAP]));
  const known = leaderOf(frame)?.progress ?? [];
  return frame.servers.map((server) => {
    const removed = spotlight?.removed?.filter((one) => one.server === server.id) ?? [];
    const isLabelled = spotlight?.nextIndexOf?.includes(server.id);
    const progress = hasIndexes || isLabelled ? known.find((one) => one.server === server.id) : undefined;
    const [above, below] = [
      isLabelled && progress ? LABEL_LINE : 0,
      areReplaced(removed, server) ? REMOVED_LINE : 0,
    ];
    return { server, place: places.get(server.id) ?? 0, removed, progress, above, below };
  });
}

const addedHeight = (rows: readonly Row[]): number =>
  rows.reduce((sum, { above, below }) => sum + above + below, 0);

/** The indexes that the spotlight is on, as far as the frame has their entries. */
function subjectsOf(rows: readonly Row[], { spotlight }: Ui): number[] {
  const first = Math.min(
    ...rows.map(({ server }) => (server.snapshot ? Infinity : (server.log[0]?.index ?? Infinity))),
  );
  const indexes = rows.flatMap(({ server, removed, progress, above }) => [
    ...server.log
      .filter((cell) => emphasisOfEntry(server.id, cell, spotlight) === 'marked')
      .map(({ index }) => index),
    ...removed.map(({ index }) => index),
    ...(progress && above > 0 ? [progress.nextIndex] : []),
  ]);
  return Number.isFinite(first) ? indexes.filter((index) => index >= first) : indexes;
}

/** The sizes and places of everything. The drawing is larger than the diagram, and so scaled down, if it does not fit otherwise. */
function planFor(frame: Frame, rows: readonly Row[], ui: Ui, look: LogsLook) {
  const { isPlain = false, hasOnlyTerms = false, hasValues } = look;
  const given = ui.size.logs;
  const count = Math.max(...rows.map(({ place }) => place)) + 1;
  const [added, valuesWidth] = [addedHeight(rows), hasValues ? VALUES_WIDTH : 0];
  const hasIndexes = rows.some(({ progress }) => progress) || (look.hasIndexes ?? false);
  const triangles = hasIndexes ? TRIANGLES : 0;
  const hasTwoValues = hasValues && frame.servers.some(({ state }) => state.length > 1);
  const lowestRow = hasTwoValues ? 2 * VALUE_LINE : LOWEST_ROW + Math.max(0, triangles - 3);
  const items = legendItems(frame, { isPlain, hasOnlyTerms, hasIndexes }, ui.spotlight);
  const subjects = subjectsOf(rows, ui);
  const at = (scale: number) => {
    const [width, height] = [given.width * scale, given.height * scale];
    const free = height - HEADER_HEIGHT - added;
    const easyRow = Math.max(lowestRow, isPlain || hasIndexes ? EASY_ROW : LOWEST_ROW + 4);
    const lines = Math.floor((free - count * easyRow - 3) / LEGEND_LINE);
    const legend = placeLegend(items, width, lines);
    const legendHeight = legend.length > 0 ? ((legend.at(-1)?.line ?? 0) + 1) * LEGEND_LINE + 3 : 0;
    const row = Math.min((free - legendHeight) / count, isPlain ? 36 : 50);
    const cell = round(Math.max(13, Math.min(row * (isPlain ? 0.84 : 0.74), row - triangles)));
    const { after, needed, ...chosen } = columnsFor(frame, {
      width: width - valuesWidth,
      cell,
      isPlain,
      hasOnlyTerms,
      subjects,
    });
    const layout: LogsLayout = { ...chosen, row, cell, isPlain, isStaged: true };
    const right = layout.left + layout.count * layout.column + after;
    const legendTop = HEADER_HEIGHT + count * row + added + 2;
    const spare = free - count * row - legendHeight;
    // The added lines push the later rows down, and leave the earlier ones where they are.
    const y = clamp((spare + added) / 2, 0, spare);
    const x = (width - Math.max(right + valuesWidth, legendWidth(legend))) / 2;
    return { layout, width, height, x, y, right, legend, legendTop, needed: needed + valuesWidth };
  };
  const plan = at(Math.max(1, (HEADER_HEIGHT + added + count * lowestRow) / given.height));
  return plan.needed > plan.width ? at(plan.needed / given.width) : plan;
}

interface RowContext {
  readonly frame: Frame;
  readonly layout: LogsLayout;
  readonly look: LogsLook;
  readonly ui: Ui;
  readonly dispatch: Dispatch;
}

function logRow(
  { server: s, removed, progress, above, below }: Row,
  y: number,
  right: number,
  context: RowContext,
): TemplateResult {
  const { frame, layout, look, dispatch } = context;
  const { from, count, row, left } = layout;
  const isInView = ({ index }: { index: number }) => index >= from && index < from + count;
  const shown = s.log.filter(isInView);
  const [before, after] = [Math.min(s.lastIndex, from - 1), s.lastIndex + 1 - from - count];
  const leader = progress && leaderOf(frame);
  const counter = (name: string, n: number, x: number) =>
    n > 0 ? svg`<text class=${name} x=${round(x)} y=${round(row / 2 + 4)}>+${n}</text>` : nothing;
  return svg`<g class=${classes('log-row', s.up ? s.role : 'crashed', serverColour(s))} role="group"
      aria-label="Log of ${spokenName(s)}${before > 0 ? `, ${before} earlier entries not shown` : ''}${after > 0 ? `, ${after} later entries not shown` : ''}" transform="translate(0 ${round(y)})">
    ${serverLabel(s, layout)}
    ${counter('before', before, left - 2)}${counter('after', after, right)}
    <g transform="translate(${round(left)} 0)">
      <path class="empty" d=${emptyPlaces([...shown, ...removed], s.snapshot?.lastIndex ?? 0, layout)} />
      ${s.snapshot === null ? nothing : snapshotBlock(s.snapshot, s, layout, dispatch)}
      ${shown.map((cell) => placedEntry(cell, s, context))}
      ${removed.filter(isInView).map((one) => removedEntry(one, below > 0, layout))}
      ${s.twoPhase || look.hasOnlyTerms || look.isPlain ? nothing : commitBars(s, layout)}
      ${look.hasValues ? values(s, round(right - left + 8), row) : nothing}
      ${leader ? progressMarks(progress, leader, layout.cell > 20, layout) : nothing}
      ${leader && above > 0 ? nextIndexLabel(progress, leader, layout) : nothing}
    </g>
  </g>`;
}

function placedEntry(
  cell: LogCell,
  s: ServerFrame,
  { layout, look, ui, dispatch }: RowContext,
): TemplateResult {
  const emphasis = emphasisOfEntry(s.id, cell, ui.spotlight);
  const width = round(layout.column - GAP);
  const termBox =
    () => svg`<g class="entry only-term ${termClass(cell.term)}" role="img" aria-label="Entry ${cell.index}, term ${cell.term}${spokenEmphasis(emphasis)}"
      @click=${dispatching(dispatch, { type: 'entrySelected', server: s.id, index: cell.index })}>
    <rect class="body" width=${width} height=${layout.cell} rx="4" />
    <text class="content" x=${round(width / 2)} y=${round(layout.cell / 2 + 4.5)}>${cell.term}</text></g>`;
  return svg`<g class=${emphasis ?? ''} transform="translate(${round(columnAt(cell.index, layout) + GAP / 2)} ${round((layout.row - layout.cell) / 2)})">
    ${look.hasOnlyTerms ? termBox() : entry(cell, s, layout, isSelected(ui.selection, s.id), ui, dispatch)}</g>`;
}

function serverLabel(s: ServerFrame, { row, isPlain }: LogsLayout): TemplateResult {
  const state = s.up ? (s.twoPhase ? '' : `term ${s.term}`) : 'down';
  const hasState = row >= 30 && state !== '' && !isPlain;
  const y = round(row / 2 + (hasState ? -1 : 4.5));
  return svg`<text class="name" x="2" y=${y}>${shownName(s)}</text>
    ${s.up && s.role === 'leader' && !isPlain ? svg`<path class="crown" d=${CROWN} transform="translate(31 ${y - 4.5})" />` : nothing}
    ${hasState ? svg`<text class="in-term" x="2" y=${y + 13}>${state}</text>` : nothing}`;
}

/** The values of a server, in at most two lines. */
function values({ state, up }: ServerFrame, x: number, row: number): TemplateResult[] {
  const pairs = up ? state.map(({ key, value }) => shortened(`${key}=${value}`, 5)) : [];
  const lines = pairs.length > 2 ? [pairs[0], '…'] : pairs;
  return lines.map(
    (line, i) =>
      svg`<text class="value" x=${x} y=${round(row / 2 + 11 + VALUE_LINE * (i - lines.length / 2))}>${line}</text>`,
  );
}
