// What two runs have in common. Everything follows from their scenarios, and not from how far anybody has watched them.

import { identityOf, isWithoutEffect } from '../../base/engine/scenario.ts';
import type { Scenario, TimedCommand } from '../../generated/engine.ts';
import { movesOf, type RunMove } from './run-moves.ts';

/** The cluster and the seed. The number of clients is missing, because a command can raise it. */
export const clusterOf = ({ protocol, program, servers, names, voters, seed, regions }: Scenario): string =>
  identityOf([protocol, program, servers, names, voters, seed, regions]);

const isActing = ({ command }: TimedCommand): boolean =>
  !isWithoutEffect(command) && command.type !== 'steer';

/** What a move does, whenever it does that. */
const actionOf = ({ commands, typed }: RunMove): string =>
  identityOf(typed ? typed.steps.map(({ text }) => text) : commands);

const isSameMove = (a: RunMove, b: RunMove | undefined): boolean =>
  a.atUs === b?.atUs && actionOf(a) === actionOf(b);

function hasSameStart(a: Scenario, b: Scenario): boolean {
  const startOf = (one: Scenario): string => identityOf([one.settings, movesOf(one).start.filter(isActing)]);
  return clusterOf(a) === clusterOf(b) && startOf(a) === startOf(b);
}

/** How many of their first moves two runs share. `null` if they differ before the first move. */
export function sharedMoves(a: Scenario, b: Scenario): number | null {
  if (!hasSameStart(a, b)) return null;
  const [ours, theirs] = [movesOf(a).moves, movesOf(b).moves];
  const first = ours.findIndex((move, i) => !isSameMove(move, theirs[i]));
  return first < 0 ? ours.length : first;
}

/** Whether `whole` is the same run as `part`, or goes on from it. */
export const beginsWith = (whole: Scenario, part: Scenario): boolean =>
  sharedMoves(part, whole) === movesOf(part).moves.length;

/** Whether two runs differ at most in the times of their moves. */
export function hasSameMoves(a: Scenario, b: Scenario): boolean {
  const actionsOf = (one: Scenario): string => identityOf(movesOf(one).moves.map(actionOf));
  return hasSameStart(a, b) && actionsOf(a) === actionsOf(b);
}

/** Whether `after` lacks a move of `before`, or a command of its start. */
export function dropsMoves(before: Scenario, after: Scenario): boolean {
  const typedMoves = (one: Scenario): RunMove[] => movesOf(one).moves.filter(({ typed }) => typed);
  const kept = typedMoves(after);
  if (typedMoves(before).some((move, i) => !isSameMove(move, kept[i]))) return true;

  const times = new Map<string, number[]>();
  for (const { atUs, command } of after.script) {
    const identity = identityOf(command);
    if (times.get(identity)?.push(atUs) === undefined) times.set(identity, [atUs]);
  }
  // The visitor's first command replaces each range of times by the time that was drawn.
  const isKept = ({ atUs, latestUs, command }: TimedCommand): boolean =>
    times.get(identityOf(command))?.some((us) => atUs <= us && us <= latestUs) ?? false;
  return !before.script.filter(isActing).every(isKept);
}

/** The first move of `after` that `before` does not have. */
export function addedMove(before: Scenario, after: Scenario): RunMove | undefined {
  const known = new Map(movesOf(before).moves.map((move) => [move.atUs, move]));
  const added = movesOf(after).moves.filter((move) => !isSameMove(move, known.get(move.atUs)));
  // Where times were drawn, the author's moves look new too.
  return before.script.some(({ atUs, latestUs }) => atUs !== latestUs) ? added.at(-1) : added[0];
}
