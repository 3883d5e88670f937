// *Undo* and *Redo* of a reader's changes to a figure. Each step is a whole set of changes, because a command in the past drops later ones.

import { type ChangeSet, UNVARIED } from './changes.ts';

export interface ChangedMoment {
  readonly changes: ChangeSet;
  readonly atUs: number;
}

export class ChangeHistory {
  readonly #undo: ChangedMoment[] = [];
  #redo: ChangedMoment[] = [];
  #wasSliding = false;

  /** Changes that came with a link can be undone too, although no step has recorded them. */
  canUndo(isChanged: boolean): boolean {
    return isChanged || this.#undo.length > 0;
  }

  get canRedo(): boolean {
    return this.#redo.length > 0;
  }

  /** A slider reports every position of its handle, so a series of its changes is one step. */
  record(before: ChangedMoment, isSliding: boolean): void {
    if (!isSliding || !this.#wasSliding) this.#undo.push(before);
    this.#wasSliding = isSliding;
    this.#redo = [];
  }

  undo(present: ChangedMoment): ChangedMoment {
    this.#wasSliding = false;
    this.#redo.push(present);
    return this.#undo.pop() ?? withoutLastChange(present);
  }

  redo(present: ChangedMoment): ChangedMoment {
    this.#undo.push(present);
    return this.#redo.pop() ?? present;
  }
}

function withoutLastChange({ changes, atUs }: ChangedMoment): ChangedMoment {
  const last = changes.given.at(-1);
  if (!last) return { changes: { start: null, variations: UNVARIED, given: [] }, atUs };
  return { changes: { ...changes, given: changes.given.slice(0, -1) }, atUs: last.atUs };
}
