// A student's work on an assignment as a whole: opening it, handing it in, restoring it from a hand-in, and starting afresh. Needs the engine.

import type { StorageFailure } from '../../../base/browser/storage.ts';
import { type Assignment, type HandIn, idOf, isHandInFor, readFragment } from '../links.ts';
import { countedMoves } from '../puzzles.ts';
import {
  answerAt,
  changeHandIn,
  changeHomework,
  type Homework,
  hasWork,
  homeworkIds,
  isAnswered,
  isStarted,
  readHomework,
  type SavedAnswer,
  UNANSWERED,
  withMoves,
} from './work.ts';

export interface StoredAssignment {
  readonly assignment: Assignment;
  /** The fragment of the students' link. */
  readonly link: string;
}

const newNonce = (): string => Math.random().toString(36).slice(2, 8);

/** `null` unless this browser has opened the students' link. */
export async function storedAssignment(id: string): Promise<StoredAssignment | null> {
  const { link } = readHomework(id);
  const read = await readFragment(link).catch(() => null);
  return read?.kind === 'assignment' ? { assignment: read.content, link } : null;
}

/** Prepares the record of an assignment. Returns why the browser does not store it. */
export async function openWork({ assignment, link }: StoredAssignment): Promise<StorageFailure | null> {
  const id = idOf(assignment);
  const former = homeworkIds().includes(id) ? null : await formerWork(assignment);
  const work = former ?? readHomework(id);
  // A hand-in does not say which of its answers are solutions, and it can be restored before its assignment is known.
  const answers: Record<number, SavedAnswer> = {};
  for (const [place, puzzle] of assignment.puzzles.entries()) {
    const answer = answerAt(work, place);
    if (answer.isSolved || answer.moves.length === 0) continue;
    const { moves, isSolved } = countedMoves(puzzle, answer);
    if (isSolved || moves.length !== answer.moves.length) answers[place] = withMoves(answer, moves, isSolved);
  }
  return changeHomework(id, {
    ...former,
    link,
    ...(work.nonce === '' && { nonce: newNonce() }),
    ...(work.at === null && { at: Date.now() }),
    answers: { ...former?.answers, ...answers },
  });
}

/** The record of release 0.15.0 for the same puzzles. Its ID covered the title, so there can be several: the one with most answers counts. */
async function formerWork(assignment: Assignment): Promise<Homework | null> {
  const found: Homework[] = [];
  for (const id of homeworkIds()) {
    const stored = await storedAssignment(id);
    const isSame = stored
      ? idOf(stored.assignment) === idOf(assignment)
      : isHandInFor(assignment, { assignment: id });
    if (isSame && hasWork(readHomework(id))) found.push(readHomework(id));
  }
  const answered = ({ answers }: Homework): number => answers.filter(isAnswered).length;
  return found.sort((a, b) => answered(b) - answered(a))[0] ?? null;
}

export function handInOf(assignment: Assignment, work: Homework): HandIn {
  const answers = assignment.puzzles.map((_, place) => {
    const { moves, rule, isAmongFour } = answerAt(work, place);
    return { moves, rule, ...(isAmongFour && { isAmongFour }) };
  });
  return { name: work.name.trim(), assignment: idOf(assignment), nonce: work.nonce, at: work.at, answers };
}

/** Removes the name and the answers, for the next student at this computer. */
export const startAfresh = (assignment: Assignment): StorageFailure | null =>
  changeHandIn(idOf(assignment), {
    name: '',
    nonce: newNonce(),
    answers: assignment.puzzles.map(() => UNANSWERED),
  });

/** `null` unless this browser has opened the students' link. */
export async function assignmentOf(handIn: HandIn): Promise<StoredAssignment | null> {
  for (const id of homeworkIds()) {
    const stored = await storedAssignment(id);
    if (stored && isHandInFor(stored.assignment, handIn)) return stored;
  }
  return null;
}

const plainName = (name: string): string => name.normalize('NFKC').toLowerCase().replace(/\s/g, '');

/** Work without a name counts as the student's own. */
export const isSomebodyElses = (work: Homework, handIn: HandIn): boolean =>
  work.nonce !== handIn.nonce && work.name.trim() !== '' && plainName(work.name) !== plainName(handIn.name);

/** Stores a hand-in's name and answers under `id`. The student's own work on the puzzles that it leaves blank stays. */
export function restoreHandIn(id: string, handIn: HandIn): StorageFailure | null {
  const { name, nonce, at } = handIn;
  const work = readHomework(id);
  const answers: SavedAnswer[] = [];
  let keepsWork = false;
  for (const [place, answer] of handIn.answers.entries()) {
    const own = answerAt(work, place);
    const keeps = !isStarted(answer) && isStarted(own) && !isSomebodyElses(work, handIn);
    answers.push(keeps ? own : { ...answer, isSolved: false });
    keepsWork ||= keeps;
  }
  // The same work keeps its time, and so its link.
  if (at !== null && !keepsWork) return changeHomework(id, { name, nonce, at, answers });
  return changeHandIn(id, { name, nonce, answers });
}
