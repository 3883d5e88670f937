// Finds the commands that make a typed move while time runs, so that both get the same name. from-commands.ts goes the other way.

import { isRefusal, parseCommands } from '../../../base/engine/engine.ts';
import type { Command } from '../../../generated/engine.ts';
import { LARGEST_CLUSTER } from '../stated-move.ts';
import { lineOf, type Move, TIMED_MOVES } from './kinds.ts';

/** `null` for a move that exists only while time waits. */
export function commandsFor(move: Move): Command[] | null {
  if (!(move[0] in TIMED_MOVES)) return null;
  try {
    return parseCommands(LARGEST_CLUSTER, lineOf(move));
  } catch (thrown) {
    if (isRefusal(thrown)) return null;
    throw thrown;
  }
}
