// Draws the logs for the stage, without scrolling, and with only the marks that a lesson has explained. Of long logs it shows the end,
// and how many entries are before it.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { shortened } from '../../explain/operation-result.ts';
import { leaderOf } from '../../explain/quorum.ts';
import { recordText } from '../../explain/two-phase.ts';
import type { Frame, LogCell, ServerFrame } from '../../generated/engine.ts';
import type { Mark } from '../../lessons/screen.ts';
import { arrangementOf } from '../cluster/layout.ts';
import { zonesOf } from '../cluster/zones.ts';
import { clamp, round } from '../geometry.ts';
import { glide } from '../glide.ts';
import { shownName, spokenName, summarizeBySide } from '../large-clusters.ts';
import { classes, isSelected } from '../selectable.ts';
import { type Dispatch, serverColour, termClass, type Ui } from '../types.ts';
import {
  CROWN,
  columnAt,
  columns,
  commitBars,
  durabilityMark,
  emptyPlaces,
  entry,
  GAP,
  LETTER,
  type LogsLayout,
  paddingOf,
  progressMarks,
  sample,
} from './entries.ts';
import { lastIndexOf, STAGE_COLUMNS } from './layout.ts';
import { snapshotBlock } from './snapshot.ts';

export interface LogsLook {
  /** Whether an entry shows only its content, and a server only its name. */
  readonly isPlain?: boolean;
  /** Whether an entry shows only its term, as in the paper's figures. Then twice as many fit. */
  readonly hasOnlyTerms?: boolean;
  /** Whether the leader's nextIndex and matchIndex are drawn. */
  readonly hasIndexes?: boolean;
  /** Whether each log is followed by the values that its server stores. */
  readonly hasValues?: boolean;
  /** Whether the logs are in groups, like the islands of the cluster beside them. */
  readonly isGrouped?: boolean;
  /** The entries that stand out. All others fade. */
  readonly mark?: Mark | null;
}

/** The logs that accompany a cluster. */
export const BESIDE_CLUSTER: LogsLook = { isPlain: true, isGrouped: true };

const HEADER_HEIGHT = 16;
const LEGEND_HEIGHT = 22;
const LOWEST_ROW = 16;
/** The legend gets no room that the rows need to be this high. */
const EASY_ROW = 24;
/** The space between two groups, in rows. */
const GROUP_GAP = 0.4;
/** An entry has room for `no-op`, and for longer contents if there are any. */
const FEWEST_LETTERS = 5;
const WIDEST_TERM = 48;
const VALUES_WIDTH = 46;

/** The least height at which the logs of this many servers are not scaled down. */
export const minStageLogsHeight = (servers: number): number => HEADER_HEIGHT + servers * LOWEST_ROW;

export function stageLogs(whole: Frame, ui: Ui, look: LogsLook, dispatch: Dispatch): TemplateResult {
  const frame = summarizeBySide(whole, ui);
  const zones = zonesOf(frame);
  const groups = look.isGrouped ? zones.map(({ servers }) => servers) : [frame.servers.map(({ id }) => id)];
  const places = rowPlaces(groups);
  const rows = Math.max(...places.values()) + 1;
  const given = ui.size.logs;
  const scale = Math.max(1, minStageLogsHeight(rows) / given.height);
  const [width, height] = [given.width * scale, given.height * scale];
  const hasLegend =
    !look.hasOnlyTerms &&
    width >= 205 &&
    height >= HEADER_HEIGHT + rows * (look.isPlain ? EASY_ROW : LOWEST_ROW) + LEGEND_HEIGHT;
  const legendHeight = hasLegend ? LEGEND_HEIGHT : 0;
  const row = Math.min((height - HEADER_HEIGHT - legendHeight) / rows, look.isPlain ? 34 : 50);
  const layout = { ...columnsFor(frame, width, look), row, cell: round(row * (look.isPlain ? 0.84 : 0.74)) };
  const right = layout.left + layout.count * layout.column;
  const bottom = HEADER_HEIGHT + rows * row;
  const x = (width - right - (look.hasValues ? VALUES_WIDTH : 0)) / 2;
  const context = { frame, layout, look, ui, dispatch };
  return svg`<svg class=${classes('picture logs staged', look.isPlain && 'plain')} width=${given.width} height=${given.height} viewBox="0 0 ${round(width)} ${round(height)}"
      role="group" aria-label="Logs" .glides=${glide(ui.glides && look.isGrouped ? arrangementOf(zonesOf(whole)) : null)}>
    <g transform="translate(${round(x)} ${round((height - bottom - legendHeight) / 2)})">
      ${columns(layout).map((index) => svg`<text class="log-index" aria-hidden="true" x=${round(layout.left + columnAt(index, layout) + layout.column / 2)} y="12">${index}</text>`)}
      ${look.hasValues ? svg`<text class="log-index" aria-hidden="true" x=${round(right + VALUES_WIDTH / 2)} y="12">stores</text>` : nothing}
      ${frame.servers.map((s) => logRow(s, HEADER_HEIGHT + (places.get(s.id) ?? 0) * row, context))}
      ${hasLegend ? legend(frame, bottom + 15, width, look) : nothing}
    </g>
  </svg>`;
}

/** How many rows each log is below the first. */
function rowPlaces(groups: readonly (readonly string[])[]): Map<string, number> {
  const inOrder = groups
    .filter(({ length }) => length > 0)
    .flatMap((group, gaps) => group.map((id) => ({ id, gaps })));
  return new Map(inOrder.map(({ id, gaps }, i) => [id, i + gaps * GROUP_GAP]));
}

/** As many columns as fit if each is wide enough for the longest entry. They end with the longest log. */
function columnsFor(frame: Frame, width: number, { isPlain = false, hasOnlyTerms, hasValues }: LogsLook) {
  const { servers } = frame;
  const last = lastIndexOf(frame);
  const texts = servers.flatMap(({ log, twoPhase }) =>
    log.map(({ kind, text }) => (kind === 'configuration' ? '3 voters' : twoPhase ? recordText(text) : text)),
  );
  const letters = Math.max(FEWEST_LETTERS, ...texts.map(({ length }) => length));
  const least = letters * LETTER + paddingOf(isPlain) + GAP;
  const after = (left: number) => {
    const room = width - left - (hasValues ? VALUES_WIDTH : 2);
    const count = hasOnlyTerms ? STAGE_COLUMNS : clamp(Math.floor(room / least), 2, STAGE_COLUMNS);
    const column = Math.min(room / count, hasOnlyTerms ? WIDEST_TERM : room);
    return { left, count, column, from: Math.max(1, last + 1 - count), isPlain };
  };
  const names = isPlain ? 8 + 9 * Math.max(...servers.map((s) => shownName(s).length)) : 50;
  const whole = after(names);
  return whole.from === 1 ? whole : after(names + LETTER * `+${last}`.length + GAP);
}

interface RowContext {
  readonly frame: Frame;
  readonly layout: LogsLayout;
  readonly look: LogsLook;
  readonly ui: Ui;
  readonly dispatch: Dispatch;
}

function logRow(
  s: ServerFrame,
  y: number,
  { frame, layout, look, ui, dispatch }: RowContext,
): TemplateResult {
  const { from, row, left } = layout;
  const shown = s.log.filter(({ index }) => index >= from);
  const before = Math.min(s.lastIndex, from - 1);
  const leader = look.hasIndexes ? leaderOf(frame) : undefined;
  const progress = leader?.progress.find(({ server }) => server === s.id);
  return svg`<g class=${classes('log-row', s.up ? s.role : 'crashed', serverColour(s))} role="group"
      aria-label="Log of ${spokenName(s)}${before > 0 ? `, ${before} earlier entries not shown` : ''}" transform="translate(0 ${round(y)})">
    ${serverLabel(s, layout)}
    ${before > 0 ? svg`<text class="before" x=${round(left - 2)} y=${round(row / 2 + 4)}>+${before}</text>` : nothing}
    <g transform="translate(${round(left)} 0)">
      <path class="empty" d=${emptyPlaces(shown, s.snapshot?.lastIndex ?? 0, layout)} />
      ${s.snapshot === null ? nothing : snapshotBlock(s.snapshot, s, layout, dispatch)}
      ${shown.map(
        (cell) => svg`<g class=${!look.mark ? '' : look.mark(s.id, cell) ? 'marked' : 'faded'}
          transform="translate(${round(columnAt(cell.index, layout) + GAP / 2)} ${round((row - layout.cell) / 2)})">
          ${look.hasOnlyTerms ? termBox(cell, layout) : entry(cell, s, layout, isSelected(ui.selection, s.id), ui, dispatch)}</g>`,
      )}
      ${s.twoPhase || look.hasOnlyTerms || look.isPlain ? nothing : commitBars(s, layout)}
      ${look.hasValues ? values(s, round(layout.count * layout.column + 8), row) : nothing}
      ${leader && progress ? progressMarks(progress, leader, true, layout) : nothing}
    </g>
  </g>`;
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
      svg`<text class="value" x=${x} y=${round(row / 2 + 11 + 14 * i - 7 * lines.length)}>${line}</text>`,
  );
}

const termBox = ({ index, term }: LogCell, { column, cell }: LogsLayout): TemplateResult =>
  svg`<g class="entry only-term ${termClass(term)}" role="img" aria-label="Entry ${index}, term ${term}">
    <rect class="body" width=${round(column - GAP)} height=${cell} rx="4" />
    <text class="content" x=${round((column - GAP) / 2)} y=${round(cell / 2 + 4.5)}>${term}</text></g>`;

function legend({ protocol }: Frame, y: number, width: number, { isPlain }: LogsLook): TemplateResult {
  const isRaft = protocol === 'raft';
  const item = (x: number, mark: TemplateResult, text: string) =>
    svg`<g transform="translate(${x} ${round(y)})">${mark}<text class="caption start" x="20">${text}</text></g>`;
  return svg`<g class="log-legend" aria-hidden="true">
    ${item(0, sample('committed'), isRaft ? 'committed' : 'on disk')}
    ${item(90, sample('open'), isRaft ? `not known to be${width < 265 ? '' : ' committed'}` : 'not on disk')}
    ${isRaft && !isPlain && width >= 345 ? item(280, durabilityMark('on disk', 17, -3), 'on disk') : nothing}</g>`;
}
