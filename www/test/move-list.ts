// Reads the list of moves of a scenario, for tests.

import type { Styled } from '../diagrams/appearance.ts';
import { moveText } from '../diagrams/moves/heading.ts';
import { type ListNotes, MoveList } from '../stage/moves/list/move-list.ts';
import { ENGINE } from './engine.ts';
import { readFlow } from './flow.ts';

/** The whole run is read, even if the visitor has seen it only until `seenUs`. */
export function listOf(
  text: string,
  { seenUs, notes, ui = {} }: { seenUs?: number; notes?: ListNotes; ui?: Styled } = {},
): string[] {
  const session = ENGINE.open(text);
  const scenario = session.scenario();
  session.seek(scenario.endUs);
  const moves = new MoveList(readFlow(session).journal, scenario, notes).seenUntil(seenUs ?? scenario.endUs);
  session.free();
  return moves.map((move) => moveText(ui, move));
}
