// Marks hand-ins. Only their names, moves and chosen rules count, and the moves are played again in the key's own puzzles.

import { type Engine, isRefusal, parseScenario } from '../engine/engine.ts';
import { PuzzleJudge } from '../puzzles/judge.ts';
import { translatable } from '../translations/t.ts';
import {
  type AssignmentKey,
  isHandInFor,
  type KeyPuzzle,
  NO_ANSWER,
  nameInDamaged,
  readFragment,
  type StudentAnswer,
} from './links.ts';
import { playable, runOf, stageFragment } from './puzzles.ts';

export type AnswerResult =
  'solved' | 'rightRule' | 'wrongRule' | 'possible' | 'unsolved' | 'forbidden' | 'blank';

export interface MarkedAnswer {
  readonly outcome: AnswerResult;
  /** How many moves count. */
  readonly moves: number;
  /** Opens the student's run on the stage. `null` if there is none. */
  readonly fragment: string | null;
}

export interface MarkedRow {
  readonly name: string;
  /** Empty if the link cannot be marked. */
  readonly answers: readonly MarkedAnswer[];
  /** A label that says what is wrong with the row. */
  readonly note: string | null;
}

const NOTES = {
  otherAssignment: translatable('This hand-in is for another assignment.'),
  noHandIn: translatable('This is the link of an assignment, and has no answers.'),
  sameName: translatable('This name occurs more than once.'),
};

export const isRight = ({ outcome }: MarkedAnswer): boolean =>
  outcome === 'solved' || outcome === 'rightRule';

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

  /** `source` stands in for a name that the link does not have. `pause` is awaited before each answer, so that the page can draw. */
  async mark(fragment: string, source: string, pause?: () => Promise<void>): Promise<MarkedRow> {
    const link = await readFragment(fragment).catch((thrown: Error) => thrown);
    if (link instanceof Error)
      return { name: (await nameInDamaged(fragment)) ?? source, answers: [], note: link.message };
    if (link.kind !== 'hand-in') return { name: source, answers: [], note: NOTES.noHandIn };
    const { name, answers } = link.content;
    if (!isHandInFor(this.#key, link.content)) return { name, answers: [], note: NOTES.otherAssignment };
    const marked: MarkedAnswer[] = [];
    for (const [i, { set, judge }] of this.#puzzles.entries()) {
      await pause?.();
      marked.push(this.#markAnswer(set, judge, answers[i] ?? NO_ANSWER));
    }
    return { name, answers: marked, note: null };
  }

  #markAnswer(set: KeyPuzzle, judge: PuzzleJudge, answer: StudentAnswer): MarkedAnswer {
    const { rule } = answer;
    if (answer.moves.length === 0 && rule === null) return { outcome: 'blank', moves: 0, fragment: null };
    try {
      const text = runOf(judge.puzzle.position, answer);
      const { isSolved, freePlay, moves } = judge.progress({ text, scenario: parseScenario(text) });
      let outcome: AnswerResult;
      if (isSolved) outcome = 'solved';
      else if (freePlay) outcome = 'forbidden';
      else if (rule === null) outcome = 'unsolved';
      else if (set.impossible === null) outcome = 'possible';
      else outcome = rule === set.impossible ? 'rightRule' : 'wrongRule';
      return { outcome, moves: moves.length, fragment: stageFragment(this.#engine, set, text, rule) };
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      return { outcome: 'forbidden', moves: 0, fragment: null };
    }
  }
}

/** Sorts the rows by name, and notes each name that several hand-ins have. Case and spacing make no difference. */
export function classRows(rows: readonly MarkedRow[]): MarkedRow[] {
  const plain = ({ name }: MarkedRow) => name.normalize('NFKC').toLowerCase().replace(/\s/g, '');
  const byName = Map.groupBy(
    rows.filter(({ note }) => note === null),
    plain,
  );
  const isRepeated = (row: MarkedRow) => row.note === null && byName.get(plain(row))?.length !== 1;
  const { compare } = new Intl.Collator(undefined, { numeric: true });
  return rows
    .map((row) => (isRepeated(row) ? { ...row, note: NOTES.sameName } : row))
    .sort((a, b) => compare(a.name, b.name));
}
