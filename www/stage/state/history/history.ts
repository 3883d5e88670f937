// The history of a run, as one immutable value. A *variation* is a whole scenario. A *version* is all variations at one moment of the
// visitor's work, and *Undo* and *Redo* are two stacks of versions. This file only rearranges values: it never looks into a scenario.
//
// `Recorder` enters each change. `Run.showHistory` shows any such value, from a recent session or in slices, so *Undo*, *Redo*, a
// switch, *Back* and a reload all take one path.

import type { Scene } from '../../scene/scene.ts';
import { type MoveNotes, NO_MOVE_NOTES } from '../move-notes.ts';
import type { ScenarioText } from '../scenario-text.ts';

export interface Variation {
  /** Ids rise in the order in which the variations were made. */
  readonly id: number;
  readonly text: string;
  /** The name that the visitor has given it. */
  readonly name: string | null;
  /** Whether they have undone its last moves, and not looked at it since. It stays in the list, but is neither shared nor presented. */
  readonly isUndone: boolean;
  /** A talk begins with its `first` variation. A `detour` was made during the talk, and all others are prepared. */
  readonly inTalk?: 'first' | 'detour' | undefined;
  /** How far they have watched it. Its outcomes stay in the list up to this time. */
  readonly seenUs: number;
  readonly notes: MoveNotes;
  /** The question of a shared link, which is about this very run. */
  readonly question:
    | (Pick<Scene, 'asked' | 'answers' | 'answeredUs'> &
        Partial<Pick<Scene, 'isBrief' | 'isPointed' | 'comment'>>)
    | null;
}

/** The scenario as it was opened, and what the visitor has typed about it. */
export interface Origin {
  readonly preset: string | null;
  readonly written: Omit<ScenarioText, 'opened'>;
  readonly draft: string | null;
  readonly questionDraft: string | null;
  readonly commentDraft: string | null;
}

export interface Version {
  readonly current: Variation;
  /** The one that was current last comes first. */
  readonly others: readonly Variation[];
  readonly atUs: number;
  readonly origin: Origin;
}

/** What *Undo* takes back. */
export interface Change {
  /**
   * A `command` is a move, and a `preview` one that *Compare reads* only tries. A `replay` plays the same moves in another way. An `edit` is
   * any other change of the run, such as *Start over*. `switchOn` turns *Move by move* on without a move.
   */
  readonly kind: 'command' | 'preview' | 'replay' | 'edit' | 'switchOn' | 'scenario';
  /** Only for display. */
  readonly label: string;
  /** The time of the move that it has made. */
  readonly moveUs?: number;
  /** The number of the move that a replay has left out. */
  readonly leftOut?: number;
  /** Whether it has begun or continued a detour of a talk. */
  readonly isDetour?: boolean | undefined;
}

/** On the stack of *Undo*, `version` is the one before the change. On that of *Redo*, it is the one after it. */
export interface HistoryStep {
  readonly change: Change;
  readonly version: Version;
}

export interface RunHistory {
  readonly present: Version;
  readonly undo: readonly HistoryStep[];
  readonly redo: readonly HistoryStep[];
}

export const MOST_STEPS = 200;
export const MOST_VARIATIONS = 50;

export function newVariation(id: number, text: string): Variation {
  return { id, text, name: null, isUndone: false, seenUs: 0, notes: NO_MOVE_NOTES, question: null };
}

export const variationsOf = ({ current, others }: Version): Variation[] => [current, ...others];

export const nextId = (version: Version): number =>
  Math.max(...variationsOf(version).map(({ id }) => id)) + 1;

export const keptOthers = ({ others }: Version): Variation[] => others.filter(({ isUndone }) => !isUndone);

/** The first variation, which a lecturer has prepared. From there, it is the one that was current last. */
export function wayBack(version: Version): Variation | undefined {
  const { current } = version;
  const others = keptOthers(version);
  const [first] = others.toSorted((a, b) => a.id - b.id);
  return first && first.id < current.id ? first : others[0];
}

export function withChange({ present, undo }: RunHistory, change: Change, next: Version): RunHistory {
  return { present: next, undo: [...undo, { change, version: present }].slice(-MOST_STEPS), redo: [] };
}

/** `null` if there is nothing to undo. */
export function undone({ present, undo, redo }: RunHistory): RunHistory | null {
  const step = undo.at(-1);
  if (!step) return null;
  return { present: step.version, undo: undo.slice(0, -1), redo: [...redo, { ...step, version: present }] };
}

export function redone({ present, undo, redo }: RunHistory): RunHistory | null {
  const step = redo.at(-1);
  if (!step) return null;
  return { present: step.version, undo: [...undo, { ...step, version: present }], redo: redo.slice(0, -1) };
}

/** Returns to the version before the last change of this kind, as if neither it nor any later change had been made. */
export function retracted({ undo }: RunHistory, kind: Change['kind']): RunHistory | null {
  const index = undo.findLastIndex(({ change }) => change.kind === kind);
  const step = undo[index];
  return step ? { present: step.version, undo: undo.slice(0, index), redo: [] } : null;
}

/** Makes a variation the current one, whether it is new or one of the others. */
export function switchedTo(version: Version, current: Variation): Version {
  const others = variationsOf(version).filter(({ id }) => id !== current.id);
  return { ...version, current: { ...current, isUndone: false }, others };
}

export function withVariationChanged(version: Version, id: number, changes: Partial<Variation>): Version {
  const changed = (one: Variation): Variation => (one.id === id ? { ...one, ...changes } : one);
  return { ...version, current: changed(version.current), others: version.others.map(changed) };
}

/** Naming is no step, so the name also enters the versions that *Undo* and *Redo* lead to, as far as they have this variation. */
export function withName({ present, undo, redo }: RunHistory, id: number, name: string | null): RunHistory {
  function named(steps: readonly HistoryStep[]): HistoryStep[] {
    // Beyond a version without the variation, its id can belong to another one.
    const lacking = steps.findLastIndex(({ version }) => !variationsOf(version).some((one) => one.id === id));
    return steps.map((step, i) =>
      i > lacking ? { ...step, version: withVariationChanged(step.version, id, { name }) } : step,
    );
  }
  return { present: withVariationChanged(present, id, { name }), undo: named(undo), redo: named(redo) };
}

/** The variations beyond the limit: those that were current longest ago, and named ones only if no others are left. */
export function surplusOf({ others }: Version): Variation[] {
  const named = others.filter(({ name }) => name !== null);
  return [...named, ...others.filter(({ name }) => name === null)].slice(MOST_VARIATIONS - 1);
}

/** The last variation cannot be removed. */
export function withoutVariation(version: Version, id: number): Version {
  const [current, ...others] = variationsOf(version).filter((one) => one.id !== id);
  return current ? { ...version, current, others } : version;
}

/** The variations with the moves that only *Redo* can bring back. Those in another scenario are not among them. */
export function undoneVariations({ present, redo }: RunHistory): Variation[] {
  const texts = new Set(variationsOf(present).map(({ text }) => text));
  const steps = redo.toReversed();
  const found: Variation[] = [];
  for (const [i, { change, version }] of steps.entries()) {
    if (change.kind === 'scenario') break;
    // A move drops nothing, so the version after a series of moves has them all.
    if (change.kind !== 'command' || steps[i + 1]?.change.kind === 'command') continue;
    for (const variation of variationsOf(version)) {
      if (!texts.has(variation.text)) found.push({ ...variation, isUndone: true });
      texts.add(variation.text);
    }
  }
  return found;
}

/** Whether two versions have a variation in common. Those before and after *Start over* have none. */
export function isSameRun(a: Version, b: Version): boolean {
  const ids = [a.current, ...a.others].map(({ id }) => id);
  return [b.current, ...b.others].some(({ id }) => ids.includes(id));
}
