// Decides what stands out in the logs of the stage: the latest entries, those that were overwritten, and a repair.

import { nothing, svg } from 'lit-html';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import { round } from '../geometry.ts';
import { selectedLeader } from '../selectable.ts';
import type { RemovedEntry } from '../spotlight.ts';
import { termClass, type Ui } from '../types.ts';
import { ENTRIES } from './entries.ts';
import { columnAt, type LogGrid } from './grid.ts';
import { lastIndexOf } from './layout.ts';
import { type LegendItem, sample } from './legend.ts';
import { isBeingRepaired, progressLayer } from './progress.ts';
import { removedColumns } from './removed.ts';
import type { LogLayer } from './rows.ts';

/** This many of the entries that all have committed keep their full colour. */
const RECENT = 2;
/** In a log of up to this many entries, all that are committed look alike. */
const SHORT_LOG = 8;
const LOWEST_MARKED_ROW = 24;

/** `frame` has the rows that are drawn of `whole`. Guided logs have only the marks that the opening has taught, unless a leader is selected. */
export function newsIn(whole: Frame, frame: Frame, ui: Ui, isGuided = false) {
  const removed = removedIn(frame, ui);
  const columns = removedColumns(removed, ui);
  const last = lastIndexOf(frame);
  const selected = selectedLeader(whole, ui);
  const leader = selected ?? leaderOf(whole);
  const isNews = (s: ServerFrame) =>
    ui.spotlight?.nextIndexOf?.includes(s.id) || (!isGuided && leader && isBeingRepaired(s, leader, whole));
  const followers = frame.servers.filter((s) => selected || isNews(s));
  const marks = progressLayer(leader, (id) => followers.some((s) => s.id === id), { hasMatch: false });
  // A selected leader's nextIndex usually points just past the longest log.
  const lastIndex = Math.max(last, ...(selected?.progress ?? []).map(({ nextIndex }) => nextIndex));
  const hasLater = ({ from, count }: LogGrid) => from + count <= lastIndex;
  /** Removed entries follow the longest log, or the counters of the later entries. */
  const leftOf = (grid: LogGrid, right: number) =>
    hasLater(grid) ? right - (columns?.width ?? 0) : columnAt(lastIndex + 1, grid);
  const progress: LogLayer = {
    // Between close rows the triangles would cover text. A selected leader's card has the same numbers.
    draw: (server, view) =>
      selected && view.grid.row < LOWEST_MARKED_ROW ? nothing : marks.draw(server, view),
    legend: () =>
      (marks.legend?.(frame, ui) ?? []).map((item) => ({ ...item, isShown: followers.length > 0 })),
  };
  const settledIndex = isGuided ? 0 : settledIndexOf(whole);
  return {
    settledIndex,
    entries: { legend: () => legendInColour(frame, ui, settledIndex, isGuided) },
    progress,
    lastIndex,
    removed,
    removedWidth: columns?.width ?? 0,
    removedLayers: (grid: LogGrid, right: number) => (columns ? [columns.layer(leftOf(grid, right))] : []),
    removedHeading: (grid: LogGrid, right: number, y: number) => columns?.heading(leftOf(grid, right), y),
  };
}

function settledIndexOf(frame: Frame): number {
  const { servers, protocol } = frame;
  // A server that has just started knows of no commit. That is no reason for all other logs to light up.
  const informed = servers.filter(
    ({ up, commitIndex, snapshot, leader }) => up && commitIndex > (leader ? 0 : (snapshot?.lastIndex ?? 0)),
  );
  if (protocol !== 'raft' || informed.length === 0 || lastIndexOf(frame) <= SHORT_LOG) return 0;
  return Math.min(...informed.map(({ commitIndex }) => commitIndex)) - RECENT;
}

/** A sample without this share of its width, so that the previous one shows on its left. */
const stripe = (look: string, share: number) =>
  svg`<g transform="translate(${round(6.5 * share)} 0) scale(${round(1 - share)} 1)">${sample(look)}</g>`;

/** The legend of the entries, in the colours of their terms. Of several terms, a sample shows the last three. */
export function legendInColour(frame: Frame, ui: Ui, settledIndex: number, isGuided: boolean): LegendItem[] {
  const [committed, open] = ENTRIES.legend?.(frame, ui) ?? [];
  if (!committed || !open || frame.protocol !== 'raft') return [...(ENTRIES.legend?.(frame, ui) ?? [])];
  const terms = { settled: new Set<number>(), committed: new Set<number>(), open: new Set<number>() };
  let latest = 1;
  for (const { log, commitIndex, committedAtStop } of frame.servers)
    for (const { index, term } of log) {
      const isCommitted = index <= (committedAtStop ?? commitIndex);
      terms[!isCommitted ? 'open' : index <= settledIndex ? 'settled' : 'committed'].add(term);
      latest = Math.max(latest, term);
    }
  const lastOf = (all: Set<number>) => (all.size > 0 ? [...all].sort((a, b) => a - b).slice(-3) : [latest]);
  const explaining = (all: Set<number>) => isGuided && { isShown: all.size > 0 };
  const stripes = (look: string, all: Set<number>) =>
    svg`${lastOf(all).map((term, i, { length }) => stripe(`${look} ${termClass(term)}`, i / length))}`;
  return [
    { ...committed, mark: stripes('committed', terms.committed), ...explaining(terms.committed) },
    ...(terms.settled.size > 0
      ? [{ mark: stripes('committed settled', terms.settled), texts: ['older'] }]
      : []),
    {
      ...open,
      mark: sample(`open ${termClass(lastOf(terms.open).at(-1) ?? latest)}`),
      ...explaining(terms.open),
    },
  ];
}

/** For each row, the entries that the sentence calls removed, or else those that were overwritten earlier. */
function removedIn({ servers }: Frame, { spotlight, overwritten = [] }: Ui): RemovedEntry[] {
  return servers.flatMap(({ id }) => {
    const isOwn = ({ server }: RemovedEntry) => server === id;
    return (spotlight?.removed?.some(isOwn) ? spotlight.removed : overwritten).filter(isOwn);
  });
}
