// Reads a puzzle that a lecturer has pasted: its link, or its text. Needs the engine.

import { type Engine, parseScenario } from '../../base/engine/engine.ts';
import { Refusal } from '../../base/engine/refusal.ts';
import { translatable } from '../../base/translations/t.ts';
import { openLink } from '../../run/scenario/links.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import { NO_PUZZLE, readScene } from '../../stage/scene/scene.ts';
import { fieldsIn, splitUrl } from '../../stage/scene/url.ts';
import { builtInPuzzle, readBuiltIn } from '../puzzles/catalog.ts';
import { errorsInPlay } from '../puzzles/mistakes.ts';
import { puzzleErrorText, readPuzzle } from '../puzzles/puzzle.ts';
import { type KeyPuzzle, LONGEST_NAME } from './links.ts';
import { keyPuzzle } from './puzzles.ts';

const NO_GOAL = translatable(
  'This is not a puzzle. Paste a text that has a line “#| goal:”, or a link to a puzzle.',
);
const LINK_WITHOUT_SOLUTION = translatable(
  'This link leaves out the solution, so the key could not mark the puzzle. Paste its text instead: in the editor, press “Copy Markdown”.',
);
const TEXT_WITHOUT_SOLUTION = translatable(
  'This puzzle has no solution, so the key could not mark it. Add a line “#| solve:” or “#| impossible:”.',
);

/** What the editor's *Copy Markdown* puts around a text. */
const CODE_BLOCK = /^(`{3,}).*\n(?<text>[\s\S]*)\n\1$/;

/** Throws a refusal unless the key can mark it, and for the mistakes that `raft check` finds. */
export async function pastedPuzzle(engine: Engine, pasted: string): Promise<KeyPuzzle> {
  const isText = pasted.includes('#|');
  const { text, fields } = isText ? inText(pasted.trim()) : await inLink(engine, pasted.trim());
  const builtIn = builtInPuzzle(fields.get('puzzle') ?? '');
  if (builtIn) return keyPuzzle(builtIn.title, readBuiltIn(builtIn));
  if (!fields.has('goal')) throw new Refusal(NO_GOAL);
  const { stated } = readScene(fields, parseScenario(text).names);
  const { puzzle, errors } = readPuzzle({ ...NO_PUZZLE, ...stated }, text);
  // A link from the stage can have its sender's moves, which are no mistake.
  const mistakes =
    puzzle && errors.length === 0 ? errorsInPlay(puzzle, isText ? text : puzzle.position) : errors;
  if (!puzzle || mistakes.length > 0) throw new Refusal(mistakes.map(puzzleErrorText).join(' ') || NO_GOAL);
  if (puzzle.impossible === null && puzzle.fields.solve === null)
    throw new Refusal(isText ? TEXT_WITHOUT_SOLUTION : LINK_WITHOUT_SOLUTION);
  const title = parseScenario(text).title.trim() || puzzle.fields.task || 'Puzzle';
  const shortTitle = title.length > LONGEST_NAME ? `${title.slice(0, LONGEST_NAME - 1)}…` : title;
  return keyPuzzle(shortTitle, puzzle, stated);
}

interface PuzzleSource {
  readonly text: string;
  readonly fields: ReadonlyMap<string, string>;
}

function inText(pasted: string): PuzzleSource {
  const text = CODE_BLOCK.exec(pasted)?.groups?.text ?? pasted;
  const { fields, errors } = readFigureText(text);
  if (errors.length > 0) throw new Refusal(errors.map(({ message }) => message).join(' '));
  return { text, fields };
}

async function inLink(engine: Engine, pasted: string): Promise<PuzzleSource> {
  const { query, fragment } = splitUrl(pasted);
  const link = await openLink(engine, `#${fragment}`);
  if (link && !link.isWhole)
    throw new Refusal('This link was cut short. Copy all of it, or ask for it again.');
  const text = link?.text ?? '';
  const linked = fieldsIn(new URLSearchParams(query), link?.notes ?? {});
  return { text, fields: new Map([...readFigureText(text).fields, ...linked]) };
}
