// The moments of a run that belong to its moves. Moves count from 1, and 0 is the start.

import { isMoveByMove } from '../../base/engine/scenario.ts';
import type { Scenario } from '../../generated/engine.ts';
import { movesOf } from './run-moves.ts';

/** The number of the last move up to a time. */
export const numberAt = (atUs: number, scenario: Scenario): number =>
  movesOf(scenario).moves.findLastIndex((move) => move.atUs <= atUs) + 1;

/** Where a click on a move goes. Move by move, that is the position from which the next move is made. */
export function momentAfter(number: number, scenario: Scenario): number {
  const { moves } = movesOf(scenario);
  const move = moves[number - 1];
  if (move) return move.typed?.endUs ?? move.atUs;
  return scenario.fork && moves.every(({ typed }) => typed) ? scenario.fork.atUs : 0;
}

/** Where another move takes the place of this one. */
export function momentBefore(number: number, scenario: Scenario): number {
  const { moves } = movesOf(scenario);
  const move = moves[number - 1];
  if (!move?.typed) return Math.max(0, (move?.atUs ?? 0) - 1);
  return moves[number - 2]?.typed?.endUs ?? scenario.fork?.atUs ?? 0;
}

/** The moment after move `number` of the run `to` that matches a moment of the run `from`. */
export function matchingMoment(atUs: number, from: Scenario, number: number, to: Scenario): number {
  const { moves } = movesOf(to);
  if (moves[number - 1]?.typed || (isMoveByMove(to) && atUs >= (from.fork?.atUs ?? Infinity)))
    return momentAfter(number, to);
  const elapsedUs = atUs - (movesOf(from).moves[numberAt(atUs, from) - 1]?.atUs ?? 0);
  const nextUs = moves[number]?.atUs ?? to.fork?.atUs ?? Infinity;
  return Math.min((moves[number - 1]?.atUs ?? 0) + elapsedUs, nextUs - 1);
}
