// The field `goal`: conditions, joined by `and` and `then`, each after an optional `never` or `not`.

import { Refusal } from '../../base/engine/refusal.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import { printed } from '../../stage/moves/typed/kinds.ts';
import { type PuzzleCluster, serverIn } from './allowed.ts';
import { type GoalContext, parseGoalCondition } from './goal-conditions.ts';
import { conditionWords, negatedWords } from './goal-words.ts';

export interface GoalPart {
  /** As its author wrote it, with `S1` for a server's name. The puzzle's ID depends on this text. */
  readonly text: string;
  /** In canonical spelling, without `never` and `not`. */
  readonly condition: string;
  /** The words of the condition, including its `not` but not its `never`. */
  readonly words: Phrase;
  /** False if the condition has an unknown form, and its words only quote it. */
  readonly isWorded: boolean;
  /** Whether the condition must not hold at any moment, from the position until the goal is reached. */
  readonly isNever: boolean;
  readonly needsEvents: boolean;
  readonly needsClock: boolean;
  /** Includes the condition's `not`, but not its `never`. */
  holds(context: GoalContext): boolean;
}

/**
 * The stages are separated by `then`. All parts of a stage must hold after the same move, and each stage needs a move of its own.
 * Only the first of several stages can be complete in the position.
 */
export type Goal = readonly (readonly GoalPart[])[];

/** A longer list would push the moves off the screen. */
const MOST_PARTS = 8;

/** Throws a refusal. */
export function parseGoal(text: string, cluster: PuzzleCluster): Goal {
  const stages = text
    .trim()
    .split(/\s+then\s+/)
    .map((stage) => stage.split(/\s+and\s+/));
  if (stages.flat().length > MOST_PARTS)
    throw new Refusal(`A goal can have at most ${MOST_PARTS} conditions.`);
  const goal = stages.map((stage) => stage.map((part) => parsePart(part, cluster)));
  if (goal.some((stage) => stage.every(({ isNever }) => isNever)))
    throw new Refusal('Join “never” to what the reader must reach, as in “term 2 and never leaders 1+”.');
  return goal;
}

export const goalText = (goal: Goal): string =>
  goal.map((stage) => stage.map(({ text }) => text).join(' and ')).join(' then ');

/** The writes that a goal names, such as `x=1`. */
export function writesIn(goal: Goal): string[] {
  const words = goal.flat().flatMap(({ condition }) => condition.split(' '));
  return [...new Set(words.filter((word) => /^[\w.-]+=[\w.-]+$/.test(word)))];
}

function parsePart(written: string, cluster: PuzzleCluster): GoalPart {
  const words = written.split(/\s+/);
  const isNever = words[0] === 'never';
  if (isNever) words.shift();
  let isNegated = false;
  while (words[0] === 'not') {
    words.shift();
    isNegated = !isNegated;
  }
  const stated = withIds(words, cluster).join(' ');
  const { condition, test, needsEvents = false, needsClock = false } = parseGoalCondition(stated, cluster);
  const known = conditionWords(condition);
  const plain = known ?? printed(condition);
  return {
    text: `${isNever ? 'never ' : ''}${isNegated ? 'not ' : ''}${stated}`,
    condition,
    words: isNegated ? negatedWords(condition, plain) : plain,
    isWorded: known !== null,
    isNever,
    needsEvents,
    needsClock,
    holds: (context) => test(context) === !isNegated,
  };
}

function withIds(words: readonly string[], cluster: PuzzleCluster): string[] {
  let areServers = false;
  return words.map((word, i) => {
    const isServer = areServers && word !== 'on' && word !== 'nobody';
    areServers ||= ['on', 'voters', 'voted-for', 'can-win'].includes(word) || (word === 'leader' && i === 0);
    return isServer && words[0] !== 'setting' ? serverIn(cluster, word) : word;
  });
}
