// What the list of moves shows besides the run itself. Undo restores these notes, and a reload loses them.

import type { SessionView } from '../engine/engine.ts';
import { identityOf } from '../engine/scenario.ts';
import type { Scenario } from '../generated/engine.ts';
import type { RunEdit, UnplayedMoves } from '../moves/edits.ts';
import type { MoveOutcome } from '../moves/list/outcome.ts';
import type { RuleSet } from '../moves/rule-sets.ts';
import { movesOf, type RunMove } from '../moves/run-moves.ts';

/** What undo would take back. */
export interface Undoable {
  /** An `edit` has replaced the run by another version, and `switchOn` has turned *Move by move* on without making a move. */
  readonly kind: 'command' | 'edit' | 'switchOn' | 'scenario';
  /** Only for display. */
  readonly label: string;
}

export interface MoveNotes {
  readonly unplayed: UnplayedMoves | null;
  /** The edit that has just made this run. The next command or undo clears it. */
  readonly edit: RunEdit | null;
  /** The run before the rules were changed. */
  readonly earlier: EarlierRun | null;
  /** The edit that has made this run, for *Undo*. */
  readonly undoable?: Undoable;
  /** The writes to which `edit` has given another value. */
  readonly renumbered?: readonly (readonly [before: string, after: string])[];
  /** The run before a command dropped moves, with the notes that return when that command is undone. */
  readonly beforeDrop?: { readonly text: string; readonly notes: MoveNotes };
}

export interface EarlierRun {
  readonly rules: RuleSet;
  /** The last outcome covers the run until this time. */
  readonly untilUs: number;
  readonly rows: readonly EarlierRow[];
}

export interface EarlierRow {
  /** The time of the move in the present run; `null` for the start. */
  readonly atUs: number | null;
  /** The outcome's `lengthUs` is that of the matching period in the present run. */
  readonly outcome: MoveOutcome;
  /** For each server of the earlier run, the one that takes its part in this move. A missing server keeps its part. */
  readonly servers: ReadonlyMap<string, string>;
}

export const NO_MOVE_NOTES: MoveNotes = { unplayed: null, edit: null, earlier: null };

/** A run's scenario between two commands. */
export interface RunVersion {
  readonly text: string;
  readonly scenario: Scenario;
}

export const versionOf = (session: SessionView): RunVersion => ({
  text: session.text(),
  scenario: session.scenario(),
});

/** The notes after a command was given or undone. A command or a fork in the past drops the later moves, which stay in view. */
export function notesAfter(
  known: MoveNotes,
  before: RunVersion,
  after: RunVersion,
  isUndo = false,
): MoveNotes {
  const notes = known.edit ? { ...known, edit: null } : known;
  if (notes.beforeDrop?.text === after.text) return notes.beforeDrop.notes;
  const { text } = before;
  // Typed moves are now part of a fixed start.
  if (before.scenario.fork && !after.scenario.fork) return { ...NO_MOVE_NOTES, beforeDrop: { text, notes } };
  const [old, present] = [movesOf(before.scenario).moves, movesOf(after.scenario).moves];
  const gone = missingFrom(present, old);
  const changedUs = after.scenario.fork && !isUndo ? 0 : (missingFrom(old, present)[0]?.atUs ?? Infinity);
  const moves = gone.filter(({ atUs }) => atUs >= changedUs);
  if (moves.length === 0) return notes;
  // A new typed move gets the time of the one that it replaces, but not its earlier outcome.
  const earlier = notes.earlier && {
    ...notes.earlier,
    rows: notes.earlier.rows.filter((row) => !moves.some(({ atUs }) => atUs === row.atUs)),
  };
  return { ...notes, earlier, unplayed: { moves, reason: 'dropped', text }, beforeDrop: { text, notes } };
}

function missingFrom(all: readonly RunMove[], moves: readonly RunMove[]): RunMove[] {
  const known = new Set(all.map(identityOf));
  return moves.filter((move) => !known.has(identityOf(move)));
}
