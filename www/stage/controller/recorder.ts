// Writes what happens to the run into its history. Call it before the page shows the change, because it also saves what the page showed.

import { OPENING } from '../../run/scenario/catalog.ts';
import { movesOf } from '../moves/run-moves.ts';
import { addedMove } from '../moves/shared-moves.ts';
import { isPresenting } from '../scene/screen.ts';
import { problem } from '../state/actions.ts';
import { afterChange, withMove, withOthers, withText } from '../state/history/changes.ts';
import {
  type Change,
  newVariation,
  nextId,
  type RunHistory,
  surplusOf,
  type Variation,
  type Version,
} from '../state/history/history.ts';
import { scenarioOf } from '../state/history/scenarios.ts';
import { asDetour, inTalk } from '../state/history/talk.ts';
import { type MoveNotes, NO_MOVE_NOTES } from '../state/move-notes.ts';
import type { Store } from './store.ts';

export class Recorder {
  readonly #store: Store;
  /** How far the current variation has been watched. It changes in every frame, so it enters the history only when that is read. */
  #seenUs = 0;

  constructor(store: Store) {
    this.#store = store;
  }

  /** The history, with the playhead and whatever else has changed without a step. */
  get history(): RunHistory {
    const { history, scene, preset, written, questionDraft, commentDraft } = this.#store.state;
    const { asked, answers, answeredUs, isBrief, isPointed, comment, atUs, watchedUs } = scene;
    const { opened: _, ...text } = written;
    const { current, others } = history.present;
    const present: Version = {
      current: {
        ...current,
        seenUs: Math.max(this.#seenUs, watchedUs ?? 0),
        ...((asked !== null || answers !== null || comment !== null) && {
          question: { asked, answers, answeredUs, isBrief, isPointed, comment },
        }),
      },
      others,
      atUs,
      origin: { preset, written: text, draft: null, questionDraft, commentDraft },
    };
    return { ...history, present: isPresenting(this.#store.state) ? inTalk(present) : present };
  }

  set history(history: RunHistory) {
    const { present } = history;
    const surplus = surplusOf(present);
    const others = present.others.filter((one) => !surplus.includes(one));
    this.#seenUs = present.current.seenUs;
    this.#store.apply({ type: 'historyChanged', history: { ...history, present: { ...present, others } } });
    const names = surplus.flatMap(({ name }) => name ?? []);
    // Showing the change would dismiss the notice.
    if (surplus.length > 0)
      queueMicrotask(() => this.#store.apply(problem({ type: 'tooManyVariations', names })));
  }

  saw(atUs: number): void {
    this.#seenUs = Math.max(this.#seenUs, atUs);
  }

  /** Enters what the page shows into the history. */
  save(): void {
    this.amend((present) => present);
  }

  /** Changes the present version without a step of undo. */
  amend(next: (present: Version) => Version): void {
    const { history } = this;
    this.history = { ...history, present: next(history.present) };
  }

  /** `before` says what *Undo* restores, where that differs from what the page shows. */
  record(change: Change, next: (present: Version) => Version, before: Partial<Version> = {}): void {
    const { history } = this;
    const from = { ...history, present: { ...history.present, ...before } };
    // A change of rules plays the prepared moves.
    const isDetour =
      isPresenting(this.#store.state) && change.kind !== 'replay' && change.kind !== 'scenario';
    this.history = isDetour
      ? afterChange(from, { ...change, isDetour }, (present) => asDetour(present, next(present)))
      : afterChange(from, change, next);
  }

  /** Another scenario has opened, with these variations. Without a `change`, it takes the place of the present one. */
  opened([text = '', ...others]: readonly string[], change: Change | null, draft: string | null): void {
    // A new id keeps its name out of the run that *Undo* returns to.
    const id = change ? nextId(this.history.present) : 0;
    const added = others.map((other) => newVariation(id, other));
    const next = (present: Version): Version =>
      withOthers({ ...present, current: newVariation(id, text), others: [] }, added);
    if (change) this.record(change, next, { origin: { ...this.history.present.origin, draft } });
    else this.amend(next);
  }

  /** *Start over* has left only this variation. What was typed into *Share* stays with the earlier run, to which *Undo* returns. */
  startedOver(variation: Variation, change: Change): void {
    this.record(change, (present) => ({
      ...present,
      current: { ...variation, id: nextId(present) },
      others: [],
    }));
    this.#store.apply({ type: 'remarksEdited', drafts: { questionDraft: null, commentDraft: null } });
  }

  /** The current variation has become another text, and the earlier one is left to *Undo*. */
  edited(text: string, change: Change, notes: MoveNotes = NO_MOVE_NOTES): void {
    this.record(change, (present) => withText(present, text, notes));
  }

  /** The text takes the place of the run and its moves, as when a figure starts again. */
  replaced(text: string): void {
    const { present, undo } = this.history;
    const scenarios = undo.slice(0, undo.findLastIndex(({ change }) => change.kind === 'scenario') + 1);
    this.history = {
      present: { ...withText(present, text, NO_MOVE_NOTES), others: [] },
      undo: scenarios,
      redo: [],
    };
  }

  /** The visitor has made a move. *Undo* returns to `beforeUs`. */
  moveMade(text: string, change: Change, beforeUs: number): void {
    const { state } = this.#store;
    const { current } = state.history.present;
    const move = addedMove(scenarioOf(current.text), scenarioOf(text));
    // One click can make several typed moves, which only its label names together.
    const isNamed = move && (!move.typed || move === movesOf(scenarioOf(text)).moves.at(-1));
    // A visitor who takes over from the opening has not made its later moves.
    const leavesOpening = state.preset === OPENING && current.text === state.written.canonicalAtOpening;
    const keepsMoves = !leavesOpening && change.kind !== 'preview';
    this.record(
      isNamed ? { ...change, moveUs: move.atUs } : change,
      (present) => (keepsMoves ? withMove(present, text) : withText(present, text, NO_MOVE_NOTES)),
      { atUs: beforeUs },
    );
  }
}
