// The links of homework: an assignment for the students, its key, and a hand-in. Each is deflated JSON, which docs/reference/links.md
// describes. Their errors are labels, for `t`.

import { Refusal } from '../engine/refusal.ts';
import { hashOf } from '../scenario/hash.ts';
import { compress, decompress, decompressStart, LONGEST_TEXT } from '../scenario/link-compression.ts';
import { translatable } from '../translations/t.ts';

export const MOST_PUZZLES = 12;
/** In one answer. */
export const MOST_MOVES = 200;
/** Of an assignment's title, a puzzle's title and a student's name. */
export const LONGEST_NAME = 100;
/** Some programs do not accept a longer link. */
const LONGEST_FRAGMENT = 8000;

/** All that a student gets of a puzzle. */
export interface SetPuzzle {
  readonly title: string;
  readonly position: string;
  readonly task: string | null;
  readonly goal: string;
  readonly allow: string;
  readonly clue: string | null;
}

export interface KeyPuzzle extends SetPuzzle {
  /** The rule that prevents the goal. `null` if the puzzle can be solved. */
  readonly impossible: string | null;
}

export interface Assignment<Puzzle = SetPuzzle> {
  readonly title: string;
  readonly puzzles: readonly Puzzle[];
}

export type AssignmentKey = Assignment<KeyPuzzle>;

export interface StudentAnswer {
  /** Each is the words of a `Move`, such as `elect S3`. */
  readonly moves: readonly string[];
  /** The rule that the student has chosen under *It cannot be done*. */
  readonly rule: string | null;
}

export interface HandIn {
  readonly name: string;
  /** The ID of the assignment. */
  readonly assignment: string;
  /** Random, so that two students with the same name and the same answers still have two links. */
  readonly nonce: string;
  /** One for each puzzle. */
  readonly answers: readonly StudentAnswer[];
}

export type HomeworkLink =
  | { readonly kind: 'assignment'; readonly content: Assignment }
  | { readonly kind: 'key'; readonly content: AssignmentKey }
  | { readonly kind: 'hand-in'; readonly content: HandIn };

export const NO_ANSWER: StudentAnswer = { moves: [], rule: null };

const CUT_SHORT = translatable('This link was cut short. Copy all of it, or ask for it again.');
const DAMAGED = translatable('This link is damaged. Copy it again, or ask for a new one.');
const TOO_NEW = translatable('This link needs a later release of Raft Playground.');
const TOO_LONG = translatable('This is too much for one link, which has at most 8,000 characters.');

const hexHash = (text: string): string => hashOf(text).toString(16).padStart(8, '0');

/** The ID covers nothing secret, because a student could try each rule until the ID fits. Adding clues does not change it. */
export const idOf = ({ title, puzzles }: Assignment): string =>
  hexHash(JSON.stringify([title, puzzles.map(({ position, goal, allow }) => [position, goal, allow])]));

/** Names each field that students may see, so that a new field of the key stays secret. */
export const forStudents = ({ title, puzzles }: AssignmentKey): Assignment => ({
  title,
  puzzles: puzzles.map(({ title, position, task, goal, allow, clue }) => ({
    title,
    position,
    task,
    goal,
    allow,
    clue,
  })),
});

/** The part of a link after its `#`. Throws a refusal if it would be too long. */
export async function writeFragment({ kind, content }: HomeworkLink): Promise<string> {
  const text = JSON.stringify(content);
  // Deflate has no checksum, so a changed letter could otherwise pass for another move.
  const fragment = `${kind}=1/is=${hexHash(text)}/${await compress(text)}`;
  if (fragment.length > LONGEST_FRAGMENT || new Blob([text]).size > LONGEST_TEXT) throw new Refusal(TOO_LONG);
  return fragment;
}

const WHOLE = /^(assignment|key|hand-in)=(\d+)\/is=(\w+)\/deflate=([\w=-]+)\/length=(\d+)/;

/** Throws a refusal unless the link is whole and within the limits. */
export async function readFragment(fragment: string): Promise<HomeworkLink> {
  const [, kind, version, check, deflated = '', length = ''] = WHOLE.exec(fragment) ?? [];
  if (Number(version ?? /^[\w-]+=(\d+)\//.exec(fragment)?.[1]) > 1) throw new Refusal(TOO_NEW);
  if (!kind) throw new Refusal(/\/length=\d/.test(fragment) ? DAMAGED : CUT_SHORT);
  const text = await decompress(deflated, Number(length));
  if (text === null) {
    // The cut can be within the digits of the length.
    const isWholeText = hexHash(await decompressStart(deflated)) === check;
    throw new Refusal(isWholeText ? CUT_SHORT : DAMAGED);
  }
  const content = hexHash(text) === check ? parsed(text) : null;
  if (kind === 'assignment' && isAssignment(content, isSetPuzzle)) return { kind, content };
  if (kind === 'key' && isAssignment(content, isKeyPuzzle)) return { kind, content };
  if (kind === 'hand-in' && isHandIn(content)) return { kind, content };
  throw new Refusal(DAMAGED);
}

/** The name comes first in a hand-in, so a link that has lost its end mostly still has it. */
export async function nameInDamaged(fragment: string): Promise<string | null> {
  const start = await decompressStart(/\/deflate=([\w=-]+)/.exec(fragment)?.[1] ?? '');
  const name = parsed(/^\{"name":("(?:[^"\\]|\\.)*")/.exec(start)?.[1] ?? '');
  return isName(name) ? name : null;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

const fieldsOf = (value: unknown): Record<string, unknown> => Object(value);
const isText = (value: unknown): value is string => typeof value === 'string';
const isOptionalText = (value: unknown): boolean => value === null || isText(value);
const isName = (value: unknown): value is string =>
  isText(value) && value.trim() !== '' && value.length <= LONGEST_NAME;
const isList = (value: unknown, most: number, isItem: (item: unknown) => boolean): value is unknown[] =>
  Array.isArray(value) && value.length <= most && value.every(isItem);

function isSetPuzzle(value: unknown): value is SetPuzzle {
  const { title, position, task, goal, allow, clue } = fieldsOf(value);
  return isName(title) && [position, goal, allow].every(isText) && [task, clue].every(isOptionalText);
}

const isKeyPuzzle = (value: unknown): value is KeyPuzzle =>
  isOptionalText(fieldsOf(value).impossible) && isSetPuzzle(value);

function isAssignment<Puzzle>(
  value: unknown,
  isPuzzle: (item: unknown) => item is Puzzle,
): value is Assignment<Puzzle> {
  const { title, puzzles } = fieldsOf(value);
  return isName(title) && isList(puzzles, MOST_PUZZLES, isPuzzle) && puzzles.length > 0;
}

export function isStudentAnswer(value: unknown): value is StudentAnswer {
  const { moves, rule } = fieldsOf(value);
  return isList(moves, MOST_MOVES, isText) && isOptionalText(rule);
}

function isHandIn(value: unknown): value is HandIn {
  const { name, assignment, answers } = fieldsOf(value);
  return isName(name) && isText(assignment) && isList(answers, MOST_PUZZLES, isStudentAnswer);
}
