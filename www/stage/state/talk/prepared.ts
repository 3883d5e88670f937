// What a lecturer has prepared, and the way back to it from a detour.

import { startUsOf } from '../../../base/engine/scenario.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { momentBefore } from '../../moves/moments.ts';
import { movesOf } from '../../moves/run-moves.ts';
import { sharedMoves } from '../../moves/shared-moves.ts';
import { type RunHistory, switchedTo, type Variation, variationsOf } from '../history/history.ts';
import { scenarioOf } from '../history/scenarios.ts';
import { inTalk, isPrepared } from '../history/talk.ts';

/** A moment of a prepared variation. */
export interface PreparedPlace {
  readonly id: number;
  readonly atUs: number;
}

/** In the order of the talk: the variation with which it began, and then the others as they were made. */
export function preparedVariations({ present }: RunHistory): Variation[] {
  const rank = (one: Variation): number => (one.inTalk === 'first' ? -Number.MAX_SAFE_INTEGER : one.id);
  return variationsOf(inTalk(present))
    .filter(isPrepared)
    .sort((a, b) => rank(a) - rank(b));
}

/** Where the current variation has left the prepared ones. `null` if it is one of them. */
export function detourStart({ present: { current, others } }: RunHistory): PreparedPlace | null {
  if (current.inTalk !== 'detour') return null;
  const ours = scenarioOf(current.text);
  const shared = (one: Variation): number => sharedMoves(ours, scenarioOf(one.text)) ?? -1;
  // Among equals, the one that was current last stays first.
  const [nearest] = others.filter(isPrepared).sort((a, b) => shared(b) - shared(a));
  return nearest ? { id: nearest.id, atUs: lastSharedMoment(ours, scenarioOf(nearest.text)) } : null;
}

/** The moment of `to` just before it differs from `from`. */
export function lastSharedMoment(from: Scenario, to: Scenario): number {
  const shared = sharedMoves(from, to);
  if (shared === null) return to.fork?.atUs ?? startUsOf(to);
  const parting = [from, to].filter((one) => movesOf(one).moves.length > shared);
  if (parting.length === 0) return startUsOf(to);
  return Math.min(...parting.map((one) => momentBefore(shared + 1, one)));
}

/**
 * Makes a prepared variation the current one. *Undo* and a built-in scenario's captions are as before the detour, and the detour's moves
 * stay as a variation.
 */
export function withPrepared(history: RunHistory, id: number): RunHistory {
  const chosen = preparedVariations(history).find((one) => one.id === id);
  if (!chosen) return history;
  const present = switchedTo(history.present, chosen);
  const openedAt = history.undo.findLastIndex(({ change }) => change.kind === 'scenario');
  const index = history.undo.findIndex(({ change }, i) => change.isDetour && i > openedAt);
  const origin = history.undo[index]?.version.origin;
  return origin
    ? { present: { ...present, origin }, undo: history.undo.slice(0, index), redo: [] }
    : { ...history, present };
}
