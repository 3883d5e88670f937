// What a lecturer's browser stores: the draft of an assignment, and a class's submissions. www/base/browser/STORAGE.md lists the formats.

import { hashOf } from '../../../run/scenario/hash.ts';
import { builtInPuzzle } from '../../puzzles/catalog.ts';
import type { Decisions } from '../class-rows.ts';
import { type AssignmentKey, idOf, isKeyPuzzle, type KeyPuzzle, MOST_PUZZLES } from '../links.ts';
import { PROBLEMS, type Submission } from '../submissions.ts';

export interface AssignmentDraft {
  readonly title: string;
  readonly hasClues: boolean;
  readonly own: readonly KeyPuzzle[];
  /** In the order in which they were ticked: a built-in puzzle's name, or a place in `own`. */
  readonly chosen: readonly (string | number)[];
  /** The text that has not been added as a puzzle yet. */
  readonly pasted: string;
  /** The assignment's ID when the students' link was last copied. Empty if it has not been. */
  readonly copiedLink: string;
  /** The ID when the key was last copied. */
  readonly copiedKey: string;
}

/** Marks are not stored: each visit plays the moves again. */
export interface ClassRecord {
  readonly submissions: readonly Submission[];
  readonly decisions: Decisions;
}

export const DRAFT_KEY = 'raft-playground.new-assignment';

/** Two classes can get the same puzzles. Under different titles, each has its own table. */
export const classKey = (key: AssignmentKey): string =>
  `raft-playground.marking.${idOf(key)}.${hashOf(key.title).toString(16)}`;

const isText = (value: unknown): value is string => typeof value === 'string';
const textIn = (value: unknown): string => (isText(value) ? value : '');
const listIn = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

export function readDraft(json: unknown): AssignmentDraft {
  const { title, hasClues, own, chosen, pasted, copiedLink, copiedKey } = Object(json);
  const stated = listIn(own);
  const puzzles = stated.every(isKeyPuzzle) ? stated : [];
  const exists = (one: unknown): one is string | number =>
    isText(one) ? builtInPuzzle(one) !== undefined : typeof one === 'number' && one in puzzles;
  return {
    title: textIn(title),
    hasClues: hasClues === true,
    own: puzzles,
    chosen: listIn(chosen).filter(exists).slice(0, MOST_PUZZLES),
    pasted: textIn(pasted),
    copiedLink: textIn(copiedLink),
    copiedKey: textIn(copiedKey),
  };
}

export function readClass(json: unknown): ClassRecord {
  const { submissions, decisions } = Object(json);
  const decided = Object.entries(Object(decisions)).filter(
    (entry): entry is [string, boolean] => typeof entry[1] === 'boolean',
  );
  return { submissions: listIn(submissions).filter(isSubmission), decisions: Object.fromEntries(decided) };
}

function isSubmission(value: unknown): value is Submission {
  const { path, line, sender, fragment, problem, digest } = Object(value);
  return (
    Array.isArray(path) &&
    path.every(isText) &&
    (line === null || Number.isInteger(line)) &&
    (sender === null || isText(sender)) &&
    (fragment === null ? problem !== null : isText(fragment)) &&
    (problem === null || PROBLEMS.includes(problem)) &&
    Number.isInteger(digest)
  );
}
