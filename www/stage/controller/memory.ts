// Remembers the visitor's run within a tab, and that they have seen the opening. Where storage is forbidden, each visit is like the first.

import { Stored } from '../../base/browser/storage.ts';

/** kept-run.ts has its format. */
export const keptRun = new Stored('raft-playground.run', 'tab');

export const seenOpening = new Stored('raft-playground.seen-opening');

/** Whether the visitor has seen the opening, or has gone on to lessons or puzzles without it. The keys are in base/browser/STORAGE.md. */
export const isPastOpening = (): boolean =>
  ['seen-opening', 'lesson-places', 'lesson-results', 'puzzle-places'].some(
    (key) => new Stored(`raft-playground.${key}`).read() !== null,
  );
