// Reads a puzzle that a lecturer has pasted: its link, or its text. Needs the engine.

import { type Engine, parseScenario } from '../engine/engine.ts';
import { Refusal } from '../engine/refusal.ts';
import { builtInPuzzle, readBuiltIn } from '../puzzles/catalog.ts';
import { puzzleErrorText, readPuzzle } from '../puzzles/puzzle.ts';
import { solutionOf } from '../puzzles/solution.ts';
import { openLink } from '../scenario/links.ts';
import { readFigureText } from '../scene/figure-text.ts';
import { NO_PUZZLE, readScene } from '../scene/scene.ts';
import { fieldsIn, splitUrl } from '../scene/url.ts';
import { translatable } from '../translations/t.ts';
import { type KeyPuzzle, LONGEST_NAME } from './links.ts';
import { keyPuzzle } from './puzzles.ts';

const NO_GOAL = translatable('This is not a puzzle. Open yours, press Share, and copy its link.');
const NO_SOLUTION = translatable(
  'This puzzle has no solution, so the key could not mark it. In Share, untick “Without the solution”.',
);

/** Throws a refusal unless the key can mark it. */
export async function pastedPuzzle(engine: Engine, pasted: string): Promise<KeyPuzzle> {
  const { text, fields } = await textAndFields(engine, pasted.trim());
  const builtIn = builtInPuzzle(fields.get('puzzle') ?? '');
  if (builtIn) return keyPuzzle(builtIn.title, readBuiltIn(builtIn));
  if (!fields.has('goal')) throw new Refusal(NO_GOAL);
  const { stated } = readScene(fields, parseScenario(text).names);
  const { puzzle, errors } = readPuzzle({ ...NO_PUZZLE, ...stated }, text);
  if (!puzzle || errors.length > 0) throw new Refusal(errors.map(puzzleErrorText).join(' ') || NO_GOAL);
  if (puzzle.impossible === null && solutionOf(puzzle) === null) throw new Refusal(NO_SOLUTION);
  const title = parseScenario(text).title.trim() || puzzle.fields.task || 'Puzzle';
  return keyPuzzle(title.length > LONGEST_NAME ? `${title.slice(0, LONGEST_NAME - 1)}…` : title, puzzle);
}

async function textAndFields(
  engine: Engine,
  pasted: string,
): Promise<{ text: string; fields: ReadonlyMap<string, string> }> {
  if (pasted.includes('#|')) return { text: pasted, fields: readFigureText(pasted).fields };
  const { query, fragment } = splitUrl(pasted);
  const link = await openLink(engine, `#${fragment}`);
  if (link && !link.isWhole)
    throw new Refusal('This link was cut short. Copy all of it, or ask for it again.');
  const text = link?.text ?? '';
  const linked = fieldsIn(new URLSearchParams(query), link?.notes ?? {});
  return { text, fields: new Map([...readFigureText(text).fields, ...linked]) };
}
