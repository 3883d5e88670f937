// The built-in puzzles in homework: a link only names them, and a student chooses among four rules. Needs the engine.

import { BUILT_IN_PUZZLES, type BuiltInPuzzle, builtInPuzzle, readBuiltIn } from '../puzzles/catalog.ts';
import { type RuleChoice, ruleChoices } from '../puzzles/claims.ts';
import type { KeyPuzzle, SetPuzzle, StudentAnswer } from './puzzle-types.ts';
import { keyPuzzle } from './puzzles.ts';

/** A built-in puzzle in a link. Its texts are those of the release that opens the link. Its position, goal and moves never change. */
interface NamedPuzzle {
  readonly builtIn: string;
  readonly hasClue: boolean;
}

const knownPuzzles = new Map<BuiltInPuzzle, KeyPuzzle>();

function inKey(builtIn: BuiltInPuzzle): KeyPuzzle {
  const puzzle = knownPuzzles.get(builtIn) ?? keyPuzzle(builtIn.title, readBuiltIn(builtIn));
  knownPuzzles.set(builtIn, puzzle);
  return puzzle;
}

/** Compares the content, because the links of release 0.15.0 do not name their puzzles. */
function builtInOf({ title, position, goal, allow }: SetPuzzle): BuiltInPuzzle | undefined {
  const builtIn = BUILT_IN_PUZZLES.find((one) => one.title === title);
  if (!builtIn) return undefined;
  const own = inKey(builtIn);
  return own.position === position && own.goal === goal && own.allow === allow ? builtIn : undefined;
}

/** The four rules that a built-in puzzle offers. `null` for a lecturer's own puzzle, which offers all rules. */
export function fourRules(puzzle: SetPuzzle): RuleChoice[] | null {
  const builtIn = builtInOf(puzzle);
  return builtIn ? ruleChoices(readBuiltIn(builtIn)) : null;
}

/**
 * Whether the student chose among four rules, of which the puzzles' search shows that only the key's prevents the goal. Otherwise a rule
 * that differs from the key's may be right too.
 */
export function choseAmongFour(puzzle: KeyPuzzle, answer: StudentAnswer): boolean {
  const builtIn = builtInOf(puzzle);
  return (
    answer.isAmongFour === true && builtIn !== undefined && inKey(builtIn).impossible === puzzle.impossible
  );
}

/** The puzzle as a link has it: its name, unless the lecturer has changed something. */
export function shortened(puzzle: SetPuzzle): SetPuzzle | NamedPuzzle {
  const builtIn = builtInOf(puzzle);
  if (!builtIn) return puzzle;
  const { title, position, goal, allow, task, clue, ...others } = puzzle;
  const own = inKey(builtIn);
  if (task !== own.task || (clue !== null && clue !== own.clue)) return puzzle;
  return { builtIn: builtIn.name, hasClue: clue !== null, ...others };
}

/** Reverses `shortened` for an item of a link, which is not validated yet. `null` if this release has no puzzle of that name. */
export function expanded(item: unknown): object | null {
  const { builtIn: name, hasClue, ...others } = Object(item);
  if (typeof name !== 'string') return others;
  const builtIn = builtInPuzzle(name);
  if (!builtIn) return null;
  const { title, position, task, goal, allow, clue } = inKey(builtIn);
  return { ...others, title, position, task, goal, allow, clue: hasClue ? clue : null };
}
