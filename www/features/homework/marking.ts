// Marks hand-ins. Only their names, moves and chosen rules count, and the moves are played again in the key's own puzzles.

import { type Engine, isRefusal, parseScenario } from '../../base/engine/engine.ts';
import { translatable } from '../../base/translations/t.ts';
import { RULES } from '../../generated/rules.ts';
import { PuzzleJudge } from '../puzzles/judge.ts';
import { choseAmongFour } from './built-in.ts';
import {
  type AssignmentKey,
  type HandIn,
  isHandInFor,
  type KeyPuzzle,
  NO_ANSWER,
  nameInDamaged,
  readFragment,
  type StudentAnswer,
} from './links.ts';
import { playable, runOf, type StudentMark, stageFragment } from './puzzles.ts';

const MARKS = {
  solved: 'right',
  rightRule: 'right',
  wrongRule: 'wrong',
  /** The key knows one rule that prevents the goal, but other rules may prevent it too. */
  undecided: 'undecided',
  acceptedRule: 'right',
  rejectedRule: 'wrong',
  possible: 'wrong',
  unsolved: 'wrong',
  forbidden: 'wrong',
  blank: 'wrong',
} as const satisfies Record<string, StudentMark['mark']>;

export type AnswerResult = keyof typeof MARKS;

export interface MarkedAnswer {
  readonly outcome: AnswerResult;
  /** How many moves count. */
  readonly moves: number;
  /** Opens the student's run on the stage. `null` if there is none. */
  readonly fragment: string | null;
  /** What a named rule becomes if another student solves the puzzle, and so disproves the key. */
  readonly ifPossible?: MarkedAnswer;
  /** Present if the lecturer decides: the student's rule, and what the answer becomes. */
  readonly question?: {
    readonly rule: string;
    readonly accepted: MarkedAnswer;
    readonly rejected: MarkedAnswer;
  };
}

export interface MarkedLink {
  /** The name that the student has typed, as far as the link has it. */
  readonly name: string | null;
  /** `null` if the link cannot be marked. */
  readonly handIn: HandIn | null;
  /** Empty if the link cannot be marked. */
  readonly answers: readonly MarkedAnswer[];
  /** A label that says why the link cannot be marked. */
  readonly note: string | null;
}

const OTHER_ASSIGNMENT = translatable('This hand-in is for another assignment.');
const NO_HAND_IN = translatable('This is the link of an assignment, and has no answers.');

export const markOf = ({ outcome }: MarkedAnswer): StudentMark['mark'] => MARKS[outcome];

export const isRight = (answer: MarkedAnswer): boolean => markOf(answer) === 'right';

const unmarked = (name: string | null, note: string): MarkedLink => ({
  name,
  handIn: null,
  answers: [],
  note,
});

export class Marker {
  readonly #engine: Engine;
  readonly #key: AssignmentKey;
  readonly #puzzles: readonly { readonly set: KeyPuzzle; readonly judge: PuzzleJudge }[];

  /** Throws a refusal if one of the key's puzzles cannot be played. */
  constructor(engine: Engine, key: AssignmentKey) {
    this.#engine = engine;
    this.#key = key;
    this.#puzzles = key.puzzles.map((set) => ({ set, judge: new PuzzleJudge(playable(set)) }));
  }

  /** `pause` is awaited before each answer, so that the page can draw. */
  async mark(fragment: string, pause?: () => Promise<void>): Promise<MarkedLink> {
    const link = await readFragment(fragment).catch((thrown: Error) => thrown);
    if (link instanceof Error) return unmarked(await nameInDamaged(fragment), link.message);
    if (link.kind !== 'hand-in') return unmarked(null, NO_HAND_IN);
    const handIn = link.content;
    const { name } = handIn;
    if (!isHandInFor(this.#key, handIn)) return unmarked(name, OTHER_ASSIGNMENT);
    const answers: MarkedAnswer[] = [];
    for (const [i, { set, judge }] of this.#puzzles.entries()) {
      await pause?.();
      answers.push(this.#markAnswer(set, judge, handIn.answers[i] ?? NO_ANSWER, name));
    }
    return { name, handIn, answers, note: null };
  }

  #markAnswer(set: KeyPuzzle, judge: PuzzleJudge, answer: StudentAnswer, student: string): MarkedAnswer {
    const { rule } = answer;
    if (answer.moves.length === 0 && rule === null) return { outcome: 'blank', moves: 0, fragment: null };
    try {
      const text = runOf(judge.puzzle.position, answer);
      const { isSolved, freePlay, moves } = judge.progress({ text, scenario: parseScenario(text) });
      const marked = (outcome: AnswerResult): MarkedAnswer => ({
        outcome,
        moves: moves.length,
        fragment: stageFragment(this.#engine, set, text, rule, { student, mark: MARKS[outcome] }),
      });
      if (isSolved) return marked('solved');
      if (freePlay) return marked('forbidden');
      if (rule === null) return marked('unsolved');
      const ifPossible = marked('possible');
      if (set.impossible === null) return ifPossible;
      if (rule === set.impossible) return { ...marked('rightRule'), ifPossible };
      if (choseAmongFour(set, answer) || !RULES.some(([name]) => name === rule))
        return { ...marked('wrongRule'), ifPossible };
      const question = { rule, accepted: marked('acceptedRule'), rejected: marked('rejectedRule') };
      return { ...marked('undecided'), ifPossible, question };
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      return { outcome: 'forbidden', moves: 0, fragment: null };
    }
  }
}
