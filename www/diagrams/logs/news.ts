// Decides what stands out in the logs of the stage: the latest entries, those that were overwritten, and a repair.

import { leaderOf } from '../../explain/quorum.ts';
import type { Frame } from '../../generated/engine.ts';
import { selectedLeader } from '../selectable.ts';
import type { RemovedEntry } from '../spotlight.ts';
import type { Ui } from '../types.ts';
import { columnAt, type LogGrid } from './grid.ts';
import { lastIndexOf } from './layout.ts';
import { isBeingRepaired, progressLayer } from './progress.ts';
import { removedColumns } from './removed.ts';
import type { LogLayer } from './rows.ts';

/** This many of the entries that all have committed keep their full colour. */
const RECENT = 2;

/** `frame` has the rows that are drawn of `whole`. */
export function newsIn(whole: Frame, frame: Frame, ui: Ui) {
  const removed = removedIn(frame, ui);
  const columns = removedColumns(removed, ui);
  const last = lastIndexOf(frame);
  const selected = selectedLeader(whole, ui);
  const leader = selected ?? leaderOf(whole);
  const followers = frame.servers.filter(
    (s) =>
      selected || ui.spotlight?.nextIndexOf?.includes(s.id) || (leader && isBeingRepaired(s, leader, whole)),
  );
  const marks = progressLayer(leader, (id) => followers.some((s) => s.id === id), { hasMatch: false });
  // A selected leader's nextIndex usually points just past the longest log.
  const lastIndex = Math.max(last, ...(selected?.progress ?? []).map(({ nextIndex }) => nextIndex));
  const hasLater = ({ from, count }: LogGrid) => from + count <= lastIndex;
  /** Removed entries follow the longest log, or the counters of the later entries. */
  const leftOf = (grid: LogGrid, right: number) =>
    hasLater(grid) ? right - (columns?.width ?? 0) : columnAt(lastIndex + 1, grid);
  const progress: LogLayer = {
    draw: marks.draw,
    legend: () =>
      (marks.legend?.(frame, ui) ?? []).map((item) => ({ ...item, isShown: followers.length > 0 })),
  };
  return {
    settledIndex: settledIndexOf(whole),
    progress,
    lastIndex,
    removed,
    removedWidth: columns?.width ?? 0,
    removedLayers: (grid: LogGrid, right: number) => (columns ? [columns.layer(leftOf(grid, right))] : []),
    removedHeading: (grid: LogGrid, right: number, y: number) => columns?.heading(leftOf(grid, right), y),
  };
}

function settledIndexOf({ servers, protocol }: Frame): number {
  // A server that has just started knows of no commit. That is no reason for all other logs to light up.
  const informed = servers.filter(
    ({ up, commitIndex, snapshot, leader }) => up && commitIndex > (leader ? 0 : (snapshot?.lastIndex ?? 0)),
  );
  if (protocol !== 'raft' || informed.length === 0) return 0;
  return Math.min(...informed.map(({ commitIndex }) => commitIndex)) - RECENT;
}

/** For each row, the entries that the sentence calls removed, or else those that were overwritten earlier. */
function removedIn({ servers }: Frame, { spotlight, overwritten = [] }: Ui): RemovedEntry[] {
  return servers.flatMap(({ id }) => {
    const isOwn = ({ server }: RemovedEntry) => server === id;
    return (spotlight?.removed?.some(isOwn) ? spotlight.removed : overwritten).filter(isOwn);
  });
}
