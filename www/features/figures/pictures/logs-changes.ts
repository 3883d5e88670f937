// Finds where the logs of a storyboard differ from one panel to the next, so that those columns are not cropped.

import { committedIn, entryAt, isSameEntry, serverIn } from '../../../diagrams/changes/compare.ts';
import { lastIndexOf, STAGE_COLUMNS } from '../../../diagrams/logs/layout.ts';
import type { Frame, ServerFrame } from '../../../generated/engine.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import type { PaintRequest } from '../state/painters.ts';

/** The first and last index that each still must show, by its time. */
export type LogChanges = ReadonlyMap<number, readonly number[]>;

export function changesOfStills(scene: Scene, request: PaintRequest): LogChanges {
  const { stills = [], stillBefore, appearance } = request;
  const changes = new Map<number, number[]>();
  if (scene.logFrom !== null) return changes;
  const between = (before: Frame, after: Frame) => changedRange(before, appearance.shownPart(after));
  for (const [i, still] of stills.entries()) {
    const before = stills[i - 1] ?? stillBefore;
    const next = stills[i + 1];
    if (before) changes.set(still.atUs, between(before, still));
    else if (next) {
      // The first panel shows what is about to change.
      const [first = Infinity] = between(still, next);
      if (first < lastIndexOf(still)) changes.set(still.atUs, [first]);
    }
  }
  return changes;
}

/** Of a range that no logs have enough columns for, only its end. */
function changedRange(before: Frame, after: Frame): number[] {
  const indexes = after.servers.flatMap((server) => changedIndexes(serverIn(before, server.id), server));
  if (indexes.length === 0) return [];
  const [first, last] = [Math.min(...indexes), Math.max(...indexes)];
  return last - first < STAGE_COLUMNS ? [first, last] : [last];
}

function changedIndexes(before: ServerFrame | undefined, after: ServerFrame): number[] {
  const indexes: number[] = [];
  const oldEnd = before?.lastIndex ?? 0;
  if (after.lastIndex > oldEnd) indexes.push(oldEnd + 1, after.lastIndex);
  if (after.lastIndex < oldEnd) indexes.push(after.lastIndex + 1);
  for (const cell of after.log) {
    const old = entryAt(before, cell.index);
    if (old && !isSameEntry(old, cell)) indexes.push(cell.index);
  }
  if (before && committedIn(after) > committedIn(before)) indexes.push(committedIn(after));
  const compacted = after.snapshot?.lastIndex ?? 0;
  if (compacted <= (before?.snapshot?.lastIndex ?? 0)) return indexes;
  // A new snapshot needs two columns for its label, however many entries it replaces.
  return [Math.max(1, compacted - 1), compacted, ...indexes.filter((index) => index > compacted)];
}
