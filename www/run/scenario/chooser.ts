// Choosing servers by clicks: who can be chosen, and what a click does. The editor makes a line of the choice, and the stage and
// *What if…?* make a move.

import type { Frame } from '../../generated/engine.ts';
import { type PossibleActions, possibleActions } from './possible-actions.ts';

export interface Chooser {
  readonly question: string;
  /** The ids that can be chosen. */
  readonly candidates: readonly string[];
  /** How many can be chosen. A further one replaces the earliest. */
  readonly most?: number;
}

/** Selects or deselects a server. */
export function withPressed(
  { candidates, most }: Chooser,
  chosen: readonly string[],
  id: string,
): readonly string[] {
  if (chosen.includes(id)) return chosen.filter((other) => other !== id);
  return candidates.includes(id) ? [...chosen, id].slice(-(most ?? Infinity)) : chosen;
}

/** The servers for which an action is possible, or all, without those in `except`. */
export function candidatesFor(
  frame: Frame,
  action: keyof PossibleActions | 'any',
  ...except: readonly (string | undefined)[]
): string[] {
  return frame.servers
    .filter(
      (server) => !except.includes(server.id) && (action === 'any' || possibleActions(server, frame)[action]),
    )
    .map(({ id }) => id);
}
