// Stores a student's work on an assignment. Each change reads the record first, so tabs with different puzzles keep each other's answers.

import {
  requestPersistence,
  type StorageFailure,
  Stored,
  storedWithPrefix,
} from '../../../base/browser/storage.ts';
import { translatable } from '../../../base/translations/t.ts';
import { readMove } from '../../../stage/moves/typed/kinds.ts';
import { isStudentAnswer, isTime, MOST_PUZZLES, NO_ANSWER, type StudentAnswer } from '../links.ts';

export interface SavedAnswer extends StudentAnswer {
  /** For the student's own pages. Marking does not see it. */
  readonly isSolved: boolean;
}

export interface Homework {
  /** The fragment of the students' link. Empty if this browser has not opened it. */
  readonly link: string;
  readonly name: string;
  /** As in a hand-in. They are stored, so that unchanged work always gives the same link. */
  readonly nonce: string;
  readonly at: number | null;
  /** By the puzzle's place in the assignment, from 0. */
  readonly answers: readonly SavedAnswer[];
}

/** The answers that a change does not name stay as they are. */
type HomeworkChanges = Partial<Omit<Homework, 'answers'>> & {
  readonly answers?: Readonly<Record<number, SavedAnswer>>;
};

export const UNANSWERED: SavedAnswer = { ...NO_ANSWER, isSolved: false };

const PREFIX = 'raft-playground.homework.';

/**
 * The changes that localStorage has refused, by the assignment's ID. Each puzzle loads a new page, and a browser that blocks localStorage
 * blocks sessionStorage too. Only the window's name then lasts as long as the tab.
 */
function unsavedChanges(): Record<string, HomeworkChanges> {
  try {
    return window.name.startsWith(PREFIX) ? Object(JSON.parse(window.name.slice(PREFIX.length))) : {};
  } catch {
    return {};
  }
}

function keepUnsaved(id: string, changes: HomeworkChanges | null): void {
  const { [id]: before, ...all } = unsavedChanges();
  if (!changes && !before) return;
  if (changes) all[id] = changes;
  window.name = Object.keys(all).length > 0 ? PREFIX + JSON.stringify(all) : '';
}

const combined = (
  first: HomeworkChanges | undefined,
  second: HomeworkChanges | undefined,
): HomeworkChanges => ({
  ...first,
  ...second,
  answers: { ...first?.answers, ...second?.answers },
});

const isReadable = (value: unknown): value is StudentAnswer =>
  isStudentAnswer(value) && value.moves.every((words) => readMove(words.split(' ')));

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

function withChanges(id: string, changes: HomeworkChanges | undefined): Homework {
  const {
    link,
    name,
    nonce,
    at,
    answers = {},
  } = combined(Object(new Stored(PREFIX + id).readJson()), changes);
  const all = Array.from({ length: MOST_PUZZLES }, (_, place) => answers[place]);
  const given = all.slice(0, all.findLastIndex(Boolean) + 1);
  return {
    link: textOf(link),
    name: textOf(name),
    nonce: textOf(nonce),
    at: isTime(at) ? at : null,
    answers: given.map((one) => (isReadable(one) ? { ...UNANSWERED, ...one } : UNANSWERED)),
  };
}

export const readHomework = (id: string): Homework => withChanges(id, unsavedChanges()[id]);

/** The IDs of all assignments that have a record. */
export function homeworkIds(): string[] {
  const stored = storedWithPrefix(PREFIX).map(({ key }) => key.slice(PREFIX.length));
  return [...new Set([...stored, ...Object.keys(unsavedChanges())])];
}

/** If the browser refuses the record, this tab still has it. */
export function changeHomework(id: string, changes: HomeworkChanges): StorageFailure | null {
  const unsaved = combined(unsavedChanges()[id], changes);
  const failure = new Stored(PREFIX + id).write(JSON.stringify(withChanges(id, unsaved)));
  keepUnsaved(id, failure ? unsaved : null);
  return failure;
}

/** Changes what a hand-in contains. Its time increases even if the clock goes back. */
export function changeHandIn(id: string, changes: HomeworkChanges): StorageFailure | null {
  requestPersistence();
  return changeHomework(id, { ...changes, at: Math.max(Date.now(), (readHomework(id).at ?? 0) + 1) });
}

export const answerAt = ({ answers }: Homework, place: number): SavedAnswer => answers[place] ?? UNANSWERED;

export const isAnswered = ({ isSolved, rule }: SavedAnswer): boolean => isSolved || rule !== null;

export const isStarted = ({ moves, rule }: StudentAnswer): boolean => moves.length > 0 || rule !== null;

export const hasWork = ({ name, answers }: Homework): boolean =>
  name.trim() !== '' || answers.some(isStarted);

/** A solution replaces any answer. Other moves replace none, so a student can go on trying, or start over. */
export function withMoves(answer: SavedAnswer, moves: readonly string[], isSolved: boolean): SavedAnswer {
  if (isSolved) return { moves, rule: null, isSolved };
  return answer.isSolved ? answer : { ...answer, moves };
}

/** A rule replaces any answer. The moves of a solution go too, because marking would prefer them. */
export const withRule = (answer: SavedAnswer, rule: string, isAmongFour: boolean): SavedAnswer => ({
  moves: answer.isSolved ? [] : answer.moves,
  rule,
  ...(isAmongFour && { isAmongFour }),
  isSolved: false,
});

/** Calls `changed` when another tab may have changed the work, or when *Back* returns to the page without loading it. */
export function watchHomework(changed: () => void, signal: AbortSignal): void {
  for (const type of ['storage', 'pageshow']) window.addEventListener(type, changed, { signal });
}

export const NOT_STORED: Readonly<Record<StorageFailure, string>> = {
  full: translatable('The browser has no space to store your work. Hand it in before you close this tab.'),
  blocked: translatable(
    'The browser does not let this page store your work. Hand it in before you close this tab.',
  ),
};
