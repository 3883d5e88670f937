// The logs of the drawer, the judge and the exports: a grid that scrolls. Only the visible entries are requested and drawn.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import type { Frame, ProgressFrame, ServerFrame } from '../../generated/engine.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import { downReason } from '../../run/explain/server-down.ts';
import { nameOf } from '../appearance.ts';
import { round } from '../geometry.ts';
import { shownName, spokenName, summarize } from '../large-clusters.ts';
import { dispatching, selectedLeader } from '../selectable.ts';
import { textWidth } from '../text-size.ts';
import { type LogsDiagram, termClass } from '../types.ts';
import { barItem, COMMIT_INDEX, STORAGE, storageItem } from './details.ts';
import { ENTRIES, isSelectedRow } from './entries.ts';
import { clipped, columnAt, indexHeader, type LogGrid, label, nameEnd, translate } from './grid.ts';
import { DETAILS_FONT, firstIndexAtEnd, HEADER_HEIGHT, LEGEND_HEIGHT, rowsIn } from './layout.ts';
import { type LegendItem, logLegend } from './legend.ts';
import { followSwitch, overview } from './overview.ts';
import { progressLayer } from './progress.ts';
import { GAP, headWidth, type LogsView, legendItems, logRow, serverHead, styledLegend } from './rows.ts';
import { scrollListeners } from './scroll.ts';

const MAX_COLUMN_WIDTH = 84;
const FONT_SIZE = DETAILS_FONT.size;

export const logsDiagram: LogsDiagram = (whole, ui, dispatch) => {
  const frame = summarize(whole, ui);
  const { width, height } = ui.size.logs;
  const { logFrom: from, logCount: count, selection } = ui;
  const left = headWidth(frame, true, ui) + DETAILS_FONT.widerHead;
  const column = Math.min(MAX_COLUMN_WIDTH, (width - left - 6) / Math.max(1, count));
  const { row, cellHeight, hasLegend } = rowsIn(height, frame.servers.length);
  const cell = { width: round(column - GAP), height: cellHeight };
  const grid: LogGrid = { left, from, count, column, row, cell, fontSize: FONT_SIZE, scrolls: true };
  const range = { from, maxFrom: firstIndexAtEnd(frame, count), count, columnWidth: column };
  const listeners = scrollListeners(range, dispatch);

  const selected = selectedLeader(frame, ui);
  const leader = selected ?? leaderOf(frame);
  // A trace shows neither disks nor what a leader knows about its followers.
  const state = ui.isRecorded ? [ENTRIES, COMMIT_INDEX] : [ENTRIES, COMMIT_INDEX, STORAGE];
  const progress = frame.protocol === 'raft' && !ui.isRecorded ? [progressLayer(leader, () => true)] : [];
  const view: LogsView = { grid, layers: [...state, ...progress], ui, dispatch };
  const items = legendItems(selected ? [...progress, ...state] : view.layers, frame, ui);
  if (!ui.isRecorded) items.push(...rareItems(frame, leader));
  const shownItems = items.map(({ texts, isShown = true }) => isShown && texts[0]).join();
  const legend = () =>
    logLegend(styledLegend(items, ui), width - 8, 1, FONT_SIZE).draw(
      translate({ x: 4, y: height - LEGEND_HEIGHT + 3 }),
    );

  return svg`<svg class="picture logs" width=${width} height=${height} viewBox="0 0 ${width} ${height}" role="group" aria-label="Logs"
      @click=${{ handleEvent: listeners.click, capture: true }} @wheel=${listeners.wheel}
      @pointerdown=${listeners.down} @pointermove=${listeners.move} @pointerup=${listeners.up} @pointercancel=${listeners.up}>
    <rect class="hit" width=${width} height=${height} @click=${dispatching(dispatch, { type: 'selectionCleared' })} />
    ${followSwitch(ui, range, left - 10, dispatch)}${overview(frame, range, left, width - left - 8, dispatch)}
    ${selection?.type === 'entry' ? clipped(svg`<rect class="band" x=${columnAt(selection.index, grid)} y=${HEADER_HEIGHT - 16} width=${round(column)} height=${round(16 + frame.servers.length * row)} rx="6" />`, height, grid) : nothing}
    ${indexHeader(grid, HEADER_HEIGHT - 8)}
    ${frame.servers.map((s, i) => logRow(s, HEADER_HEIGHT + i * row, headButton(s, leader, view), spokenName(s, ui), view))}
    ${hasLegend ? guard([shownItems, ui.appearance, width, height], legend) : nothing}
  </svg>`;
};

/** A row head that selects its server. A follower's badge shows how the leader sends to it, and how many messages are in flight. */
function headButton(
  s: ServerFrame,
  leader: ServerFrame | undefined,
  { grid, ui, dispatch }: LogsView,
): TemplateResult {
  const progress = leader?.progress.find(({ server }) => server === s.id);
  let sending = '';
  let badge: TemplateResult | undefined;
  if (leader && progress) {
    const { state, flying } = progress;
    const hasCount =
      flying > 0 &&
      nameEnd(shownName(s, ui), FONT_SIZE) + 15 + textWidth(String(flying), FONT_SIZE) < grid.left;
    sending = `${nameOf(ui, leader.id)} ${PROGRESS_SHAPES[state].text}, ${flying === 1 ? '1 message' : `${flying} messages`} in flight`;
    badge = svg`<g class=${termClass(leader.term)}>${sendingMark(state)}${hasCount ? label(String(flying), { x: 7, y: 0 }, FONT_SIZE, 'in-flight start') : nothing}</g>`;
  }
  const name = [`Log of ${spokenName(s, ui)}`, !s.up && downReason(s), sending].filter(Boolean).join(', ');
  const select = dispatching(dispatch, { type: 'serverSelected', id: s.id });
  const height = round(grid.row - 2);
  return svg`${isSelectedRow(s, ui) ? svg`<rect class="band" y="1" width=${ui.size.logs.width - 2} height=${height} rx="6" />` : nothing}
    <g class="row-name" role="button" tabindex="0" aria-label=${name} @click=${select} @keydown=${select}>
      <rect class="focus" x="1" y="1" width=${grid.left - 3} height=${height} rx="5" />
      <rect class="hit" y="1" width=${grid.left - 2} height=${height} />
      ${serverHead(s, grid, ui, badge)}${sending ? svg`<title>${sending}</title>` : nothing}
    </g>`;
}

/** The signs that the legend explains only while they are drawn. */
function rareItems({ servers }: Frame, leader: ServerFrame | undefined): LegendItem[] {
  const sending = (state: ProgressFrame['state'], text: string): LegendItem => ({
    mark: sendingMark(state),
    texts: [text],
    isShown: leader?.progress.some((progress) => progress.state === state) ?? false,
  });
  const isApplying = servers.some((s) => s.lastApplied < s.commitIndex);
  const hasLyingDisk = servers.some((s) => s.claimedIndex !== null);
  return [
    sending('replicate', 'replicates'),
    sending('probe', 'probes'),
    barItem('applied-bar', 'last applied', isApplying),
    storageItem('claimed', ['not on disk, but relied on'], hasLyingDisk),
    sending('snapshot', 'sends a snapshot'),
  ];
}

const sendingMark = (state: ProgressFrame['state']): TemplateResult =>
  svg`<path class="sending" d="M0 0${PROGRESS_SHAPES[state].path}" />`;

/** How a leader sends to a follower, by the state of its progress. */
export const PROGRESS_SHAPES: Record<
  ProgressFrame['state'],
  { readonly path: string; readonly text: string }
> = {
  probe: {
    path: 'm-2.2 -2c0 -3 4.6 -3 4.6 -0.2c0 1.6 -2.3 1.6 -2.3 3.4m0 2.2v0.4',
    text: 'probes where their logs match, one message at a time',
  },
  replicate: {
    path: 'm-4 -3.5l3.5 3.5l-3.5 3.5m4.5 -7l3.5 3.5l-3.5 3.5',
    text: 'knows where their logs match and sends new entries',
  },
  snapshot: { path: 'm-3.5 -3.5h7v7h-7zm1.5 -2.2h4', text: 'sends a snapshot first' },
};
