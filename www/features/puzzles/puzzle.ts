// Reads a puzzle: a scenario that ends at `move-by-move`, and the scene's fields for its task, goal, allowed moves and solution.

import { editScenario, isRefusal, parseScenario } from '../../base/engine/engine.ts';
import { Refusal } from '../../base/engine/refusal.ts';
import { allServers } from '../../base/engine/scenario.ts';
import type { Rule } from '../../generated/engine.ts';
import { RULES } from '../../generated/rules.ts';
import { serverName } from '../../run/explain/format.ts';
import { hashOf } from '../../run/scenario/hash.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import { NO_PUZZLE, readScene, type Scene } from '../../stage/scene/scene.ts';
import { type Allowance, allowedText, type PuzzleCluster, parseAllowed } from './allowed.ts';
import { type Goal, goalText, parseGoal } from './goal.ts';
import { positionLines } from './played-steps.ts';

export type PuzzleFields = Pick<Scene, 'task' | 'goal' | 'allow' | 'clue' | 'solve' | 'point' | 'impossible'>;

export interface Puzzle {
  /** What a link must state, unless the puzzle is built in. Damaged fields are `null`. */
  readonly fields: PuzzleFields;
  /** The scenario before the first move, in canonical form. It ends with the fork. */
  readonly position: string;
  readonly cluster: PuzzleCluster;
  readonly goal: Goal;
  readonly allowed: readonly Allowance[];
  /** The rule that prevents the goal, by the author's claim. */
  readonly impossible: Rule | null;
  /** The same for puzzles with the same position, goal and allowed moves, such as `3F9A-21C4`. */
  readonly code: string;
}

export interface PuzzleError {
  /** The field that is wrong. An error in the position is given to `goal`, which makes the scenario a puzzle. */
  readonly field: keyof PuzzleFields;
  readonly message: string;
}

export interface ReadPuzzle {
  /** `null` if there is no goal, or if the position, the goal or the allowed moves are damaged. */
  readonly puzzle: Puzzle | null;
  readonly errors: readonly PuzzleError[];
}

/** Pictures group the servers of a larger cluster, so a reader could not pick them. */
const MOST_SERVERS = 9;

/** `text` is the scenario, with or without the reader's moves. The solution is checked only when it is needed: see solution.ts. */
export function readPuzzle(stated: PuzzleFields, text: string): ReadPuzzle {
  const errors: PuzzleError[] = [];
  function attempt<Value>(field: keyof PuzzleFields, read: (value: string) => Value): Value | null {
    try {
      return read(stated[field] ?? '');
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      errors.push({ field, message: thrown.message });
      return null;
    }
  }
  const start = stated.goal === null ? null : attempt('goal', () => readPosition(text));
  if (!start) return { puzzle: null, errors };
  const goal = attempt('goal', (value) => parseGoal(value, start.cluster));
  const allowed = attempt('allow', (value) => parseAllowed(value, start.cluster));
  const impossible = stated.impossible === null ? null : attempt('impossible', parseRule);
  if (!goal || !allowed) return { puzzle: null, errors };
  const { task, allow, clue, point } = stated;
  // The solution of an impossible puzzle is that of its twin, so it is of no use without the rule.
  const solve = stated.impossible !== null && impossible === null ? null : stated.solve;
  const fields = { task, goal: stated.goal, allow, clue, solve, point, impossible };
  const code = shortCode([...positionLines(start.position), goalText(goal), allowedText(allowed)].join('\n'));
  return { puzzle: { ...start, fields, goal, allowed, impossible, code }, errors };
}

/** Reads a puzzle whose fields are `#|` lines. */
export const readPuzzleText = (text: string): ReadPuzzle =>
  readPuzzle({ ...NO_PUZZLE, ...readScene(readFigureText(text).fields).stated }, text);

/** Such as `The puzzle’s “allow” is wrong. There is no move “fly”. …` */
export const puzzleErrorText = ({ field, message }: PuzzleError): string =>
  `The puzzle’s “${field}” is wrong. ${message}`;

function readPosition(text: string): Pick<Puzzle, 'position' | 'cluster'> {
  const scenario = parseScenario(text);
  const { fork, steps, script, names } = scenario;
  if (scenario.protocol !== 'raft' || scenario.program !== null)
    throw new Refusal('A puzzle needs the built-in Raft.');
  if (scenario.cases) throw new Refusal('A puzzle cannot have cases.');
  if (!fork && steps.length === 0 && script.length > 0)
    throw new Refusal('A puzzle with times must end with a line such as “@500ms move-by-move”.');
  const before = fork ? steps.slice(0, fork.step + 1) : steps.filter(({ kind }) => kind !== 'end');
  if (before.some(({ result }) => result?.stopsRun))
    throw new Refusal('A step of the position fails, so the puzzle never begins.');
  const lines = before.map((step) => step.text);
  const position = editScenario(text, { steps: fork ? lines : [...lines, 'move-by-move'] });
  const servers = allServers(parseScenario(position));
  if (servers > MOST_SERVERS) throw new Refusal(`A puzzle can have at most ${MOST_SERVERS} servers.`);
  return { position, cluster: { ids: Array.from({ length: servers }, (_, i) => serverName(i + 1)), names } };
}

function parseRule(text: string): Rule {
  const rule = RULES.find(([name]) => name === text.trim());
  if (!rule) throw new Refusal(`Expected a rule such as up-to-date-vote, found “${text}”.`);
  return rule[0];
}

/** The code reveals an edit, but is no signature. */
function shortCode(text: string): string {
  const digits = hashOf(text).toString(16).toUpperCase().padStart(8, '0');
  return `${digits.slice(0, 4)}-${digits.slice(4)}`;
}
