// Draws the logs for the stage: the last entries, without scrolling, and with only the marks that a lesson has explained.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { shortened } from '../../explain/operation-result.ts';
import { leaderOf } from '../../explain/quorum.ts';
import type { Frame, LogCell, ServerFrame } from '../../generated/engine.ts';
import type { Mark } from '../../lessons/screen.ts';
import { clamp, round } from '../geometry.ts';
import { shownName, spokenName, summarize } from '../large-clusters.ts';
import { classes, isSelected } from '../selectable.ts';
import { type Dispatch, serverColour, termClass, type Ui } from '../types.ts';
import {
  columnAt,
  columns,
  commitBars,
  durabilityMark,
  emptyPlaces,
  entry,
  GAP,
  type LogsLayout,
  progressMarks,
} from './entries.ts';
import { lastIndexOf, STAGE_COLUMNS } from './layout.ts';
import { CROWN, HATCH_PATTERN, HATCHED, SOLID } from './logs.ts';
import { snapshotBlock } from './snapshot.ts';

export interface LogsLook {
  /** Whether an entry shows only its term, as in the paper's figures. Then twice as many fit. */
  readonly hasOnlyTerms: boolean;
  /** Whether the leader's nextIndex and matchIndex are drawn. */
  readonly hasIndexes: boolean;
  /** Whether each log is followed by the values that its server stores. */
  readonly hasValues?: boolean;
  /** The entries that stand out. All others fade. */
  readonly mark: Mark | null;
}

const NAMES_WIDTH = 50;
const HEADER_HEIGHT = 16;
const LEGEND_HEIGHT = 22;
const LEAST_COLUMN = 60;
const WIDEST_TERM = 48;
const HIGHEST_ROW = 50;
const VALUES_WIDTH = 46;

export function stageLogs(whole: Frame, ui: Ui, look: LogsLook, dispatch: Dispatch): TemplateResult {
  const frame = summarize(whole, ui);
  const { width, height } = ui.size.logs;
  const room = width - NAMES_WIDTH - (look.hasValues ? VALUES_WIDTH : 2);
  const count = look.hasOnlyTerms ? STAGE_COLUMNS : clamp(Math.floor(room / LEAST_COLUMN), 3, STAGE_COLUMNS);
  const column = Math.min(room / count, look.hasOnlyTerms ? WIDEST_TERM : room);
  const legendHeight = look.hasOnlyTerms ? 0 : LEGEND_HEIGHT;
  const row = clamp((height - HEADER_HEIGHT - legendHeight) / frame.servers.length, 16, HIGHEST_ROW);
  const from = Math.max(1, lastIndexOf(frame) + 1 - count);
  const layout = { left: NAMES_WIDTH, from, count, column, row, cell: round(row * 0.74) };
  const bottom = HEADER_HEIGHT + frame.servers.length * row;
  const [x, y] = [(room - count * column) / 2, Math.max(0, height - bottom - legendHeight) / 2];
  const leader = look.hasIndexes ? leaderOf(frame) : undefined;
  const logOf = (s: ServerFrame) => {
    const shown = s.log.filter(({ index }) => index >= from);
    const progress = leader?.progress.find(({ server }) => server === s.id);
    return svg`<path class="empty" d=${emptyPlaces(shown, s.snapshot?.lastIndex ?? 0, layout)} />
      ${s.snapshot === null ? nothing : snapshotBlock(s.snapshot, s, layout, dispatch)}
      ${shown.map(
        (cell) => svg`<g class=${look.mark === null ? '' : look.mark(s.id, cell) ? 'marked' : 'faded'}
          transform="translate(${round(columnAt(cell.index, layout) + GAP / 2)} ${round((row - layout.cell) / 2)})">
          ${look.hasOnlyTerms ? termBox(cell, layout) : entry(cell, s, layout, isSelected(ui.selection, s.id), ui, dispatch)}</g>`,
      )}
      ${s.twoPhase || look.hasOnlyTerms ? nothing : commitBars(s, layout)}
      ${look.hasValues ? values(s, room + 8, row) : nothing}
      ${leader && progress ? progressMarks(progress, leader, true, layout) : nothing}`;
  };
  return svg`<svg class="picture logs" width=${width} height=${height} viewBox="0 0 ${width} ${height}" role="group" aria-label="Logs">
    <defs>${HATCH_PATTERN}</defs>
    <g transform="translate(${round(x)} ${round(y)})">
      ${columns(layout).map((index) => svg`<text class="log-index" aria-hidden="true" x=${round(NAMES_WIDTH + columnAt(index, layout) + column / 2)} y="12">${index}</text>`)}
      ${look.hasValues ? svg`<text class="log-index" aria-hidden="true" x=${width - VALUES_WIDTH / 2} y="12">stores</text>` : nothing}
      ${frame.servers.map(
        (
          s,
          i,
        ) => svg`<g class=${classes('log-row', s.up ? s.role : 'crashed', serverColour(s))} role="group" aria-label="Log of ${spokenName(s)}"
          transform="translate(0 ${round(HEADER_HEIGHT + i * row)})">${serverLabel(s, row)}<g transform="translate(${NAMES_WIDTH} 0)">${logOf(s)}</g></g>`,
      )}
      ${look.hasOnlyTerms ? nothing : legend(frame, bottom + 15, width)}
    </g>
  </svg>`;
}

function serverLabel(s: ServerFrame, row: number): TemplateResult {
  const state = s.up ? (s.twoPhase ? '' : `term ${s.term}`) : 'down';
  const hasState = row >= 30 && state !== '';
  const y = round(row / 2 + (hasState ? -1 : 4.5));
  return svg`<text class="name" x="2" y=${y}>${shownName(s)}</text>
    ${s.up && s.role === 'leader' ? svg`<path class="crown" d=${CROWN} transform="translate(31 ${y - 4.5})" />` : nothing}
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

function legend({ protocol }: Frame, y: number, width: number): TemplateResult {
  const isRaft = protocol === 'raft';
  const item = (x: number, mark: TemplateResult, text: string) =>
    svg`<g transform="translate(${x} ${round(y)})">${mark}<text class="caption start" x="20">${text}</text></g>`;
  return svg`<g class="log-legend" aria-hidden="true">
    ${item(0, SOLID, isRaft ? 'committed' : 'on disk')}
    ${item(94, HATCHED, isRaft ? 'not known to be committed' : 'not on disk')}
    ${isRaft && width >= 345 ? item(280, durabilityMark('on disk', 17, -3), 'on disk') : nothing}</g>`;
}
