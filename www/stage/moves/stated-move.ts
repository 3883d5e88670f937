// Checks a `move` line against its steps. Only the steps are played, and anybody can edit a link's text.

import { editScenario, isRefusal } from '../../base/engine/engine.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import type { TypedPart } from './run-moves.ts';
import { clientOf, lineOf, MOVES, type Move, readMove } from './typed/kinds.ts';

/** Has every server and client that a step can name. */
export const LARGEST_CLUSTER = 'raft 1\nservers 101\nclients 9';

const canonical = (step: string): string => editScenario(LARGEST_CLUSTER, { steps: [step] });

/** An author's caption as the name of its move. It gets its full stop back where it is read as a sentence. The built-in scenarios' captions are labels. */
export const captionClause = (caption: string): Phrase => ({
  type: 'command',
  words: [`${caption.replace(/[.。]$/, '')}|caption`, []],
});

/** `null` if the line is missing or unknown, or if the steps do something else. */
export function statedMove({ words, steps }: TypedPart): Move | null {
  const [move, last] = [readMove(words), steps.at(-1)];
  if (!move || !last) return null;
  if (!MOVES[move[0]].preparation && steps.length > (clientOf(move) ? 2 : 1)) return null;
  const lines = [lineOf(move), `try ${lineOf(move)}`];
  try {
    return lines.includes(last.text) || lines.some((line) => canonical(line) === canonical(last.text))
      ? move
      : null;
  } catch (thrown) {
    if (isRefusal(thrown)) return null;
    throw thrown;
  }
}
