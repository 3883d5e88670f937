// Stores a student's work on an assignment. Each change reads the record first, so tabs with different puzzles keep each other's answers.

import { isStudentAnswer, NO_ANSWER, type StudentAnswer } from '../homework/links.ts';
import { readMove } from '../moves/typed/kinds.ts';
import { translatable } from '../translations/t.ts';
import { type StorageFailure, Stored } from './storage.ts';

export interface SavedAnswer extends StudentAnswer {
  /** For the student's own list. Marking does not see it. */
  readonly isSolved: boolean;
}

export interface Homework {
  /** The fragment of the students' link. Empty if this browser has not opened it. */
  readonly link: string;
  readonly name: string;
  /** By the puzzle's place in the assignment, from 0. */
  readonly answers: readonly SavedAnswer[];
}

const UNANSWERED: SavedAnswer = { ...NO_ANSWER, isSolved: false };

const isReadable = (value: unknown): value is StudentAnswer =>
  isStudentAnswer(value) && value.moves.every((words) => readMove(words.split(' ')));

const storedOf = (id: string): Stored => new Stored(`raft-playground.homework.${id}`);

export function readHomework(id: string): Homework {
  const { link, name, answers } = Object(storedOf(id).readJson());
  return {
    link: typeof link === 'string' ? link : '',
    name: typeof name === 'string' ? name : '',
    answers: Array.isArray(answers)
      ? answers.map((one) => (isReadable(one) ? { ...UNANSWERED, ...one } : UNANSWERED))
      : [],
  };
}

export const answerAt = ({ answers }: Homework, place: number): SavedAnswer => answers[place] ?? UNANSWERED;

export const isAnswered = ({ isSolved, rule }: SavedAnswer): boolean => isSolved || rule !== null;

export const changeHomework = (id: string, changes: Partial<Homework>): StorageFailure | null =>
  storedOf(id).write(JSON.stringify({ ...readHomework(id), ...changes }));

/** Only another solution replaces a solution, so a student can look back or start over without losing it. */
export function saveAnswer(id: string, place: number, answer: SavedAnswer): StorageFailure | null {
  const answers = [...readHomework(id).answers];
  if (answers[place]?.isSolved && !answer.isSolved) return null;
  answers[place] = answer;
  return changeHomework(id, { answers });
}

export const NOT_STORED: Readonly<Record<StorageFailure, string>> = {
  full: translatable('The browser has no space to store your answers, so you cannot hand them in.'),
  blocked: translatable('The browser does not let this page store your answers, so you cannot hand them in.'),
};
