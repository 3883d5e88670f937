// Keeps what comes before the first move of a link that cannot be played.

import { parseScenario } from '../../base/engine/engine.ts';
import { withForkMoves, writtenMoves } from '../../base/engine/fork.ts';
import { outlineOf } from '../../base/engine/outline.ts';
import { prepareInSlices } from '../../base/engine/prepare.ts';
import { movesOf } from '../moves/run-moves.ts';
import { statedMove } from '../moves/stated-move.ts';
import type { Problem } from '../state/problems.ts';

/** The scenario language allows no more. */
const MAX_STEPS = 500;

/** `isCut` says that the end of the text is missing. Returns `null` if the text is damaged before its moves. */
export async function repairedRun(
  linked: string,
  isCut: boolean,
): Promise<{ text: string; problem: Problem } | null> {
  const { statements, errors } = outlineOf(linked);
  const damaged = statements.find(({ line }) => errors.some((error) => error.line === line));
  const text = linked.slice(0, damaged?.from);
  if (outlineOf(text).errors.length > 0) return null;
  await prepareInSlices(text);
  const scenario = parseScenario(text);
  const { fork, steps } = scenario;
  if (!fork) return null;

  const moves = writtenMoves(scenario);
  const stop = steps.findIndex(({ result }) => result?.stopsRun);
  if (stop >= 0) moves.length = fork.moves.filter(({ endStep }) => endStep <= stop).length;
  else {
    // What is left of a move can be valid, and yet do something else: `crash S1` of `crash S1 S2`.
    const last = movesOf(scenario).moves.at(-1)?.typed;
    if (moves.at(-1)?.steps.length === 0 || !last || !statedMove(last)) moves.pop();
  }

  const kept = withForkMoves(text, scenario, moves);
  const next = `move ${movesOf(parseScenario(kept)).moves.length + 1}`;
  let reason = `This link ${isCut ? 'was cut off' : 'is damaged'} at ${next}.`;
  if (stop >= 0) reason = `This run stops at ${next}: ${steps[stop]?.result?.sentence}`;
  else if (steps.length >= MAX_STEPS) reason = `This run is too long from ${next} on.`;
  return {
    text: kept,
    problem: { type: 'linkUnreadable', reason: `${reason} Everything before that is shown.` },
  };
}
