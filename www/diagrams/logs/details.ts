// The layers that the drawer and the lessons add to the logs. The first visit does not load them.

import { nothing, svg } from 'lit-html';
import { clamp, round } from '../geometry.ts';
import { type EntryStorage, snapshotWidth, storageOf } from './entries.ts';
import { cellAt, columnAt, isInView, sizedFor } from './grid.ts';
import type { LegendItem } from './legend.ts';
import type { LogLayer } from './rows.ts';

const underline = (storage: EntryStorage, x: number, y: number, width: number): string =>
  `M${round(x + 2)} ${round(y)}${storage === 'claimed' ? 'q2 -3.5 4 0t4 0'.repeat(Math.max(1, (width - 4) / 8)) : `h${round(width - 4)}`}`;

export const storageItem = (storage: EntryStorage, texts: string[], isShown = true): LegendItem => ({
  mark: svg`<path class=${storage} d=${underline(storage, -8.5, 1, 17)} />`,
  texts,
  isShown,
});

/** The line under an entry is solid on disk, dotted in the page cache, and wavy if a lying disk claims it. In memory it has none. */
export const STORAGE: LogLayer = {
  draw(s, { grid }) {
    const first = cellAt(grid.from, grid);
    const y = first.y + grid.cell.height + clamp(first.y - 1, 3, 5); // clear of an entry's outline, if there is room
    const paths = { 'on-disk': '', claimed: '', 'in-cache': '' };
    const snapshot = snapshotWidth(s, grid);
    if (snapshot > 0) paths['on-disk'] = underline('on-disk', first.x, y, snapshot);
    for (const { index } of s.log) {
      const storage = storageOf(index, s);
      if (storage !== 'in-memory' && isInView(index, grid))
        paths[storage] += underline(storage, cellAt(index, grid).x, y, sizedFor(index, grid).cell.width);
    }
    return Object.entries(paths).map(([storage, d]) => svg`<path class=${storage} d=${d} />`);
  },
  legend({ protocol, servers }, { isOnStage }) {
    const isShown = !isOnStage || servers.some((s) => s.writtenIndex > s.syncedIndex);
    const cached = storageItem('in-cache', ['not on disk yet', 'not yet'], isShown);
    return protocol === 'raft' ? [storageItem('on-disk', ['on disk']), cached] : [cached];
  },
};

export const barItem = (look: string, text: string, isShown = true): LegendItem => ({
  mark: svg`<path class=${look} d="M2 -5V5" />`,
  texts: [text],
  isShown,
});

/** A bar behind the last committed entry, and a thin one behind the last applied entry if it is an earlier one. */
export const COMMIT_INDEX: LogLayer = {
  draw(s, { grid }) {
    const bar = (index: number, look: string) => {
      if (s.twoPhase || index === 0 || index + 1 < grid.from || index + 1 > grid.from + grid.count)
        return nothing;
      return svg`<path class=${look} d="M${columnAt(index + 1, grid)} ${round(cellAt(index, grid).y - 3)}v${round(grid.cell.height + 6)}" />`;
    };
    return [
      bar(s.commitIndex, 'commit-bar'),
      s.lastApplied < s.commitIndex ? bar(s.lastApplied, 'applied-bar') : nothing,
    ];
  },
  legend: ({ protocol }) => (protocol === 'raft' ? [barItem('commit-bar', 'commit index')] : []),
};

export const DETAILS: readonly LogLayer[] = [COMMIT_INDEX, STORAGE];
