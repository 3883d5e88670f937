// Carries out *Undo*, *Redo* and the actions on variations. Each computes another history, and lets the run show it.

import { isMoveByMove } from '../../base/engine/scenario.ts';
import { translatable } from '../../base/translations/t.ts';
import type { Scenario } from '../../generated/engine.ts';
import { matchingMoment, momentAfter, numberAt } from '../moves/moments.ts';
import { movesOf } from '../moves/run-moves.ts';
import { sharedMoves } from '../moves/shared-moves.ts';
import { isPresenting } from '../scene/screen.ts';
import type { Action } from '../state/actions.ts';
import { isContained } from '../state/history/changes.ts';
import {
  type Change,
  type RunHistory,
  redone,
  switchedTo,
  undone,
  withChange,
  withName,
  withoutVariation,
} from '../state/history/history.ts';
import { branchName } from '../state/state.ts';
import { type PreparedPlace, withPrepared } from '../state/talk/prepared.ts';
import type { Run } from './run.ts';
import type { Store } from './store.ts';

const DELETION: Change = { kind: 'edit', label: translatable('deleting the variation') };

export class HistoryActions {
  readonly #store: Store;
  readonly #run: Run;

  constructor(store: Store, run: Run) {
    this.#store = store;
    this.#run = run;
  }

  carryOut(action: Action): void {
    if (this.#run.session === null) return;
    if (action.type === 'undoRequested') this.#undo();
    else if (action.type === 'redoRequested') this.#redo();
    else if (action.type === 'branchChosen') this.#switchTo(action.id, action.keepsTime ?? false);
    else if (action.type === 'preparedChosen') this.#showPrepared(action);
    else if (action.type === 'branchRemoved') this.#delete(action.id);
    else if (action.type === 'branchNamed')
      this.#run.recorder.history = withName(this.#run.recorder.history, action.id, branchName(action.name));
  }

  #undo(): void {
    const history = undone(this.#run.recorder.history);
    const change = history?.redo.at(-1)?.change;
    if (history && change) this.#flip(history, change, 'undo');
  }

  #redo(): void {
    const history = redone(this.#run.recorder.history);
    const change = history?.undo.at(-1)?.change;
    if (history && change) this.#flip(history, change, 'redo');
  }

  /** Shows the version on the other side of a change. Before and after a replay, the playhead is at the same move. */
  #flip(history: RunHistory, change: Change, direction: 'undo' | 'redo'): void {
    const from = this.#run.scenario;
    const fromUs = this.#store.state.scene.atUs;
    const savedUs = history.present.atUs;
    // Undo can also return from another variation, whose moves mean nothing here.
    const isSameVariation = history.present.current.id === this.#store.state.history.present.current.id;
    this.#run.showHistory(history, (to) => {
      let atUs = savedUs;
      if (change.kind === 'replay' && isSameVariation) {
        const [here, saved] = [numberAt(fromUs, from), numberAt(savedUs, to)];
        const there = numberIn(to, here, change, direction);
        const isSameMove = saved === there || numberIn(from, saved, change, opposite(direction)) === here;
        if (!isSameMove) atUs = matchingMoment(fromUs, from, there, to);
      }
      // The visitor's later moves would otherwise play by themselves. A built-in story goes on.
      const isOwn = change.kind !== 'scenario' && history.present.origin.preset === null;
      const hasLaterMoves = isOwn && numberAt(atUs, to) < movesOf(to).moves.length;
      const pauses = isMoveByMove(to) || hasLaterMoves;
      if (pauses) this.#store.apply({ type: 'paused' });
      return atUs;
    });
  }

  /** Shows the position after the first move that differs. The comparison of two variations needs the same time instead. */
  #switchTo(id: number, keepsTime: boolean): void {
    const { history } = this.#run.recorder;
    const { current, others, atUs } = history.present;
    const chosen = others.find((one) => one.id === id);
    if (!chosen) return;
    let present = switchedTo(history.present, chosen);
    // Without a move of its own, the variation that the visitor leaves would be an empty row. But a talk returns to it.
    const isEmpty = current.name === null && isContained(current, others);
    if (isEmpty && !keepsTime && !isPresenting(this.#store.state))
      present = withoutVariation(present, current.id);
    const from = this.#run.scenario;
    if (!keepsTime) this.#store.apply({ type: 'paused' });
    this.#run.showHistory({ ...history, present }, (to) =>
      keepsTime ? atUs : partingMoment(atUs, from, to),
    );
  }

  #showPrepared({ id, atUs }: PreparedPlace): void {
    const history = withPrepared(this.#run.recorder.history, id);
    this.#run.showHistory(history, () => atUs);
  }

  #delete(id: number): void {
    const { history } = this.#run.recorder;
    const { current, others, atUs } = history.present;
    if (others.length === 0) return;
    if (id !== current.id) {
      this.#run.recorder.record(DELETION, (present) => withoutVariation(present, id));
      return;
    }
    const from = this.#run.scenario;
    const next = withChange(history, DELETION, withoutVariation(history.present, id));
    this.#store.apply({ type: 'paused' });
    this.#run.showHistory(next, (to) => partingMoment(atUs, from, to));
  }
}

const opposite = (direction: 'undo' | 'redo'): 'undo' | 'redo' => (direction === 'undo' ? 'redo' : 'undo');

/** The number that a move has on the other side of a replay, in the run `to`. */
function numberIn(to: Scenario, number: number, { leftOut }: Change, direction: 'undo' | 'redo'): number {
  let shift = 0;
  if (leftOut !== undefined && number >= leftOut) shift = direction === 'undo' ? 1 : -1;
  return Math.min(number + shift, movesOf(to).moves.length);
}

/** Runs that differ from their start on are shown at the same move. */
function partingMoment(atUs: number, from: Scenario, to: Scenario): number {
  const count = movesOf(to).moves.length;
  const shared = sharedMoves(from, to);
  if (shared !== null) return momentAfter(Math.min(shared + 1, count), to);
  const number = movesOf(from).moves.length === 0 ? count : Math.min(numberAt(atUs, from), count);
  return matchingMoment(atUs, from, number, to);
}
