// Draws the logs: one row per server, one column per index. Colour shows the term. A server knows that a solid entry is
// committed. It does not know this of a dashed one. The line under an entry shows where it is stored, the upright bar is the
// commit index. Only the visible entries are requested and drawn.

import { noChange, nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { repeat } from 'lit-html/directives/repeat.js';
import { leaderOf } from '../../explain/quorum.ts';
import { downReason } from '../../explain/server-down.ts';
import type { Frame, LogCell, ProgressFrame, ServerFrame } from '../../generated/engine.ts';
import { clamp, round } from '../geometry.ts';
import { shownName, spokenName, summarize } from '../large-clusters.ts';
import { classes, dispatching, isSelected, selectedLeader } from '../selectable.ts';
import { type Dispatch, type LogsDiagram, newestTerm, serverColour, termClass, type Ui } from '../types.ts';
import {
  CROWN,
  cellHeight,
  columnAt,
  columns,
  commitBars,
  durabilityMark,
  emptyPlaces,
  entry,
  GAP,
  type LogsLayout,
  MATCH_SHAPE,
  NEXT_SHAPE,
  PROGRESS_SHAPES,
  progressMarks,
  sample,
} from './entries.ts';
import type { LogRange } from './layout.ts';
import { firstIndexAtEnd, HEADER_HEIGHT, MIN_ROW_HEIGHT, minLogsHeight, namesWidth } from './layout.ts';
import { followSwitch, overview, scrollListeners } from './scroll.ts';
import { snapshotBlock } from './snapshot.ts';

const LEGEND_HEIGHT = 24;
const MAX_COLUMN_WIDTH = 74;

/** What the functions below need to draw. */
interface DrawContext {
  readonly frame: Frame;
  readonly ui: Ui;
  readonly dispatch: Dispatch;
  readonly layout: LogsLayout;
  /** The leader whose progress is drawn: the selected one, otherwise the newest. */
  readonly leader: ServerFrame | undefined;
}

export const logsDiagram: LogsDiagram = (whole, ui, dispatch) => {
  const frame = summarize(whole, ui);
  const { width, height } = ui.size.logs;
  const left = namesWidth(width);
  const count = ui.logCount;
  const column = Math.min(MAX_COLUMN_WIDTH, (width - left - 6) / Math.max(1, count));
  // If space is short, readable rows matter more than the legend.
  const hasLegend = height >= minLogsHeight(frame.servers.length) + LEGEND_HEIGHT;
  const available = height - HEADER_HEIGHT - (hasLegend ? LEGEND_HEIGHT : 2);
  const row = clamp(available / Math.max(1, frame.servers.length), MIN_ROW_HEIGHT, 76);
  const layout: LogsLayout = { left, from: ui.logFrom, count, column, row, cell: cellHeight(row) };
  const range: LogRange = {
    from: ui.logFrom,
    maxFrom: firstIndexAtEnd(frame, count),
    count,
    columnWidth: column,
  };
  const context = { frame, ui, dispatch, layout, leader: selectedLeader(frame, ui) ?? leaderOf(frame) };
  const listeners = scrollListeners(range, dispatch);
  return svg`<svg class="picture logs" width=${width} height=${height} viewBox="0 0 ${width} ${height}" role="group" aria-label="Logs"
      @click=${{ handleEvent: listeners.click, capture: true }} @wheel=${listeners.wheel}
      @pointerdown=${listeners.down} @pointermove=${listeners.move} @pointerup=${listeners.up} @pointercancel=${listeners.up}>
    <rect class="hit" width=${width} height=${height} @click=${dispatching(dispatch, { type: 'selectionCleared' })} />
    ${followSwitch(ui, range, left - 10, dispatch)}${overview(frame, range, left, width - left - 8, dispatch)}
    <svg class="indices" x=${left} width=${round(count * column)} height=${round(HEADER_HEIGHT + frame.servers.length * row)}>
    ${ui.selection?.type === 'entry' ? svg`<rect class="column-ground" x=${columnAt(ui.selection.index, layout)} y=${HEADER_HEIGHT - 16} width=${round(column)} height=${round(16 + frame.servers.length * row)} rx="6" />` : nothing}
    ${columns(layout).map(
      (index) =>
        svg`<text class="log-index" x=${round(columnAt(index, layout) + column / 2)} y="30">${index}</text>`,
    )}</svg>
    ${frame.servers.map((server, i) => logRow(server, HEADER_HEIGHT + i * row, context))}
    ${hasLegend ? legend(context) : nothing}
  </svg>`;
};

/** How far marks may extend to the left of the first column. */
const OVERHANG = 3;

const logRow = (s: ServerFrame, y: number, context: DrawContext): TemplateResult => {
  const { ui, layout, dispatch } = context;
  const isSelectedRow =
    isSelected(ui.selection, s.id) || (ui.selection?.type === 'entry' && ui.selection.server === s.id);
  const top = (layout.row - layout.cell) / 2;
  const shown = s.log.filter(({ index }) => index > ui.logFrom - 1 && index < ui.logFrom + ui.logCount);
  // Each entry keeps its element while it scrolls. During playback elements are bound to columns instead, and a column
  // without an entry keeps its hidden content, because creating elements is the most expensive step.
  const isByColumn = ui.flights !== null && !isSelectedRow;
  const cells: readonly (LogCell | undefined)[] = isByColumn
    ? columns(layout).map((_, i) => shown[i])
    : shown;
  const keyOf = (cell: LogCell | undefined, i: number): number =>
    ui.flights || !cell ? i : cell.index % (ui.logCount + 1);
  const progress = context.leader?.progress.find(({ server }) => server === s.id);
  return svg`<g class=${classes('log-row', s.up ? s.role : 'crashed', serverColour(s), isSelectedRow && 'selected')} transform="translate(0 ${round(y)})">
    <rect class="row-ground" x="2" y="1" width=${ui.size.logs.width - 4} height=${round(layout.row - 2)} rx="6" />
    ${serverLabel(s, progress, context)}
    <svg x=${layout.left - OVERHANG} width=${round(layout.count * layout.column + OVERHANG + 2)} height=${round(layout.row)}><g transform="translate(${OVERHANG} 0)">
      <path class="empty" d=${emptyPlaces(shown, s.snapshot?.lastIndex ?? 0, layout)} />
      ${s.snapshot === null ? nothing : snapshotBlock(s.snapshot, s, layout, dispatch)}
      ${repeat(cells, keyOf, (cell) => {
        const x = cell ? round(columnAt(cell.index, layout) + GAP / 2) : -999;
        return svg`<g aria-hidden=${cell ? nothing : true} transform="translate(${x} ${top})">${cell ? entry(cell, s, layout, isSelectedRow, ui, dispatch) : noChange}</g>`;
      })}
      ${s.twoPhase ? nothing : commitBars(s, layout)}
      ${progress && context.leader ? progressMarks(progress, context.leader, isSelected(ui.selection, context.leader.id) || isSelectedRow, layout) : nothing}
    </g></svg>
  </g>`;
};

/**
 * The name and term of a server. A leader has a crown. A follower shows how the leader sends to it and how many of
 * these messages are in flight.
 */
const serverLabel = (
  s: ServerFrame,
  progress: ProgressFrame | undefined,
  { layout, dispatch, leader }: DrawContext,
): TemplateResult => {
  const select = dispatching(dispatch, { type: 'serverSelected', id: s.id });
  const isTall = layout.row >= 30;
  const middle = round(layout.row / 2);
  const inFlight = progress?.flying ?? 0;
  const sending =
    progress && leader
      ? `${leader.id} ${PROGRESS_SHAPES[progress.state].text}, ${inFlight === 1 ? '1 message' : `${inFlight} messages`} in flight`
      : '';
  const label = [
    `Log of ${spokenName(s)}`,
    ...(s.up ? [] : [downReason(s)]),
    ...(sending ? [sending] : []),
  ].join(', ');
  const side = round(middle - (isTall ? 5.5 : 0));
  const longer = 10 * (shownName(s).length - 2); // S10 and +93 need more room than S1
  return svg`<g class="row-name" role="button" tabindex="0" aria-label=${label} @click=${select} @keydown=${select}>
      <rect class="focus" x="3" y="2" width=${layout.left - 8} height=${round(layout.row - 4)} rx="5" />
      <rect class="hit" x="2" y="1" width=${layout.left - 6} height=${round(layout.row - 2)} />
      <text class="name" x="8" y=${middle + (isTall ? -1 : 4.5)}>${shownName(s)}</text>
      ${s.up && s.role === 'leader' ? svg`<path class="crown" d=${CROWN} transform="translate(${36 + longer} ${side})" />` : nothing}
      ${
        progress && leader && s.role !== 'leader'
          ? svg`<g class="sending ${termClass(leader.term)}" transform="translate(${33 + longer} ${side})"><path d="M0 0${PROGRESS_SHAPES[progress.state].path}" />
            ${inFlight > 0 && layout.left > 50 && longer === 0 ? svg`<text x="7" y="3.5">${inFlight}</text>` : nothing}</g>`
          : nothing
      }
      ${isTall ? svg`<text class="in-term" x="8" y=${middle + 12}>${s.up ? termText(s) : downReason(s)}</text>` : nothing}
      ${sending ? svg`<title>${sending}</title>` : nothing}
    </g>`;
};

const termText = (s: ServerFrame): string => (s.twoPhase ? '' : `term ${s.term}`);

/** A mark, its meaning, and whether it is visible at present. */
type LegendItem = readonly [mark: TemplateResult, text: string, isVisible?: boolean];

/** The legend. Each mark has a fixed place, so that rare marks can appear and disappear without moving the others. */
const legend = ({ frame, ui, leader }: DrawContext): TemplateResult => {
  const { servers } = frame;
  const isRaft = frame.protocol === 'raft';
  const leaderColour = leader ? termClass(leader.term) : '';
  const lowered = (mark: TemplateResult) => svg`<g transform="translate(0 -1)">${mark}</g>`;
  const progressItem = (state: ProgressFrame['state'], text: string): LegendItem => [
    svg`<g class="sending ${leaderColour}"><path d="M9 -4${PROGRESS_SHAPES[state].path}" /></g>`,
    text,
    leader?.progress.some((progress) => progress.state === state) ?? false,
  ];
  const mark = (name: string, d: string) =>
    svg`<path class="${name} ${leaderColour}" d=${d} transform="translate(9 -4)" />`;
  const progress: LegendItem[] = isRaft
    ? [
        [mark('next', NEXT_SHAPE), 'next index'],
        [mark('match', MATCH_SHAPE), 'match index'],
      ]
    : [];
  const bar = (name: string) => svg`<line class=${name} x1="10" x2="10" y1="-10" y2="2" />`;
  const onDisk: LegendItem = [lowered(durabilityMark('on disk', 17, 0)), 'on disk'];
  const state: LegendItem[] = [
    [sample('committed'), isRaft ? 'committed' : 'on disk'],
    [sample('open'), isRaft ? 'not known to be committed' : 'not on disk'],
    ...(isRaft ? [onDisk] : []),
    ...(isRaft ? [[bar('commit-bar'), 'commit index'] as const] : []),
    [lowered(durabilityMark('only in the page cache', 17, 0)), 'page cache'],
  ];
  const rare: LegendItem[] = [
    progressItem('replicate', 'replicates'),
    progressItem('probe', 'probes'),
    [bar('applied-bar'), 'last applied', servers.some((s) => s.lastApplied < s.commitIndex)],
    [
      lowered(durabilityMark('relied on, but not on disk', 17, 0)),
      'not on disk, but relied on',
      servers.some(({ claimedIndex }) => claimedIndex !== null),
    ],
    progressItem('snapshot', 'sends a snapshot'),
  ];
  const { width, height } = ui.size.logs;
  const usual = [...(selectedLeader(frame, ui) ? [...progress, ...state] : [...state, ...progress]), ...rare];
  const all = ui.isRecorded ? state.filter(([, text]) => text.includes('commit')) : usual;
  // The legend has the colour of the newest entry: there may be no entry of the newest term yet.
  const written = Math.max(0, ...frame.servers.map(({ log }) => log.at(-1)?.term ?? 0));
  const termColour = termClass((frame.protocol === 'raft' && written) || newestTerm(frame));
  const draw = (): TemplateResult => {
    let x = 8;
    const items = all.map(([mark, text, isVisible = true]) => {
      const from = x;
      x += text.length * 5.7 + text.split('m').length * 4 + 25; // an m is wide
      if (!isVisible || x > width) return nothing;
      return svg`<g transform="translate(${round(from)} ${height - 9})">${mark}<text class="caption start" x="20" y="0">${text}</text></g>`;
    });
    return svg`<g class="log-legend ${termColour}" aria-hidden="true">${items}</g>`;
  };
  const visible = all.map(([, text, isVisible = true]) => isVisible && text).join();
  return svg`${guard([visible, width, height, termColour, leaderColour], draw)}`;
};
