// The links of homework: an assignment for the students, its key, and a hand-in. Each is deflated JSON, which docs/reference/links.md
// describes. Their errors are labels, for `t`. Needs the engine.

import { Refusal } from '../../base/engine/refusal.ts';
import { translatable } from '../../base/translations/t.ts';
import { hashOf } from '../../run/scenario/hash.ts';
import { compress, decompress, decompressStart, LONGEST_TEXT } from '../../run/scenario/link-compression.ts';
import { PUZZLE_GROUPS } from '../puzzles/catalog.ts';
import { expanded, shortened } from './built-in.ts';
import type { KeyPuzzle, SetPuzzle, StudentAnswer } from './puzzle-types.ts';

export type { KeyPuzzle, SetPuzzle, StudentAnswer };

export const MOST_PUZZLES = 12;
/** In one answer. */
export const MOST_MOVES = 200;
/** Of an assignment's title, a puzzle's title and a student's name. */
export const LONGEST_NAME = 100;
/** Some programs do not accept a longer link. */
const LONGEST_FRAGMENT = 8000;
const VERSION = 2;

export interface Assignment<Puzzle = SetPuzzle> {
  readonly title: string;
  readonly puzzles: readonly Puzzle[];
}

export type AssignmentKey = Assignment<KeyPuzzle>;

export interface HandIn {
  readonly name: string;
  /** The ID of the assignment. */
  readonly assignment: string;
  /** Random, so that two students with the same name and the same answers still have two links. */
  readonly nonce: string;
  /** When the name or an answer last changed, in Unix milliseconds by the student's clock. `null` in release 0.15.0. */
  readonly at: number | null;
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

const contentOf = ({ puzzles }: Assignment): string[][] =>
  puzzles.map(({ position, goal, allow }) => [position, goal, allow]);

/** The ID covers nothing secret, because a student could try each rule until the ID fits. Titles, tasks and clues do not change it. */
export const idOf = (assignment: Assignment): string => hexHash(JSON.stringify(contentOf(assignment)));

/** The titles that the form of release 0.15.0 suggested. A lecturer may have copied the students' link before typing their own. */
const SUGGESTED_TITLES = ['Raft homework', 'Raft 作业', ...PUZZLE_GROUPS.map(({ title }) => title)];

/** The IDs that release 0.15.0 can have given these puzzles. They covered the title. */
const formerIdsOf = (assignment: Assignment): string[] =>
  [assignment.title, ...SUGGESTED_TITLES].map((title) =>
    hexHash(JSON.stringify([title, contentOf(assignment)])),
  );

export const isHandInFor = (assignment: Assignment, handIn: Pick<HandIn, 'assignment'>): boolean =>
  handIn.assignment === idOf(assignment) || formerIdsOf(assignment).includes(handIn.assignment);

/** Names each field that students may see, so that a new field of the key stays secret. */
export const forStudents = ({ title, puzzles }: AssignmentKey): Assignment => ({
  title,
  puzzles: puzzles.map(({ title, position, task, goal, allow, clue, names }) => ({
    title,
    position,
    task,
    goal,
    allow,
    clue,
    ...(names !== undefined && { names }),
  })),
});

/** Moodle replaces `8-o` and `xx-P` by pictures, and mails give `=` a meaning. So the base64 of a link has only letters and digits. */
const ESCAPED_SIGNS = 'Z-=';

const escaped = (base64: string): string =>
  base64.replace(/[Z=-]/g, (sign) => `Z${ESCAPED_SIGNS.indexOf(sign)}`);

/** Version 1 has no escapes. */
const base64Of = (deflated: string, version: number): string =>
  version === 1 ? deflated : deflated.replace(/Z([0-2])/g, (_, i) => ESCAPED_SIGNS.charAt(Number(i)));

const versionOf = (fragment: string): number => Number(/^[\w-]+=(\d+)\//.exec(fragment)?.[1]);

/** The part of a link after its `#`. Throws a refusal if it would be too long. */
export async function writeFragment({ kind, content }: HomeworkLink): Promise<string> {
  const text = JSON.stringify(
    kind === 'hand-in' ? content : { ...content, puzzles: content.puzzles.map(shortened) },
  );
  const compressed = (await compress(text)).replace(/(?<=^deflate=)[^/]*/, escaped);
  // Deflate has no checksum, so a changed letter could otherwise pass for another move.
  const fragment = `${kind}=${VERSION}/is=${hexHash(text)}/${compressed}`;
  if (fragment.length > LONGEST_FRAGMENT || new Blob([text]).size > LONGEST_TEXT) throw new Refusal(TOO_LONG);
  return fragment;
}

const WHOLE = /^(assignment|key|hand-in)=\d+\/is=(\w+)\/deflate=([\w=-]+)\/length=(\d+)/;

/** Throws a refusal unless the link is whole and within the limits. */
export async function readFragment(fragment: string): Promise<HomeworkLink> {
  const [, kind, check, written = '', length = ''] = WHOLE.exec(fragment) ?? [];
  const version = versionOf(fragment);
  if (version > VERSION) throw new Refusal(TOO_NEW);
  if (!kind) throw new Refusal(/\/length=\d/.test(fragment) ? DAMAGED : CUT_SHORT);
  const deflated = base64Of(written, version);
  const text = await decompress(deflated, Number(length));
  if (text === null) {
    // The cut can be within the digits of the length.
    const isWholeText = hexHash(await decompressStart(deflated)) === check;
    throw new Refusal(isWholeText ? CUT_SHORT : DAMAGED);
  }
  const stated = fieldsOf(hexHash(text) === check ? parsed(text) : null);
  const content = kind === 'hand-in' ? { ...stated, at: stated.at ?? null } : withBuiltIn(stated);
  if (kind === 'assignment' && isAssignment(content, isSetPuzzle)) return { kind, content };
  if (kind === 'key' && isAssignment(content, isKeyPuzzle)) return { kind, content };
  if (kind === 'hand-in' && isHandIn(content)) return { kind, content };
  throw new Refusal(DAMAGED);
}

function withBuiltIn(stated: Record<string, unknown>): unknown {
  if (!Array.isArray(stated.puzzles) || stated.puzzles.length > MOST_PUZZLES) return null;
  const puzzles = stated.puzzles.map(expanded);
  if (puzzles.includes(null)) throw new Refusal(TOO_NEW);
  return { ...stated, puzzles };
}

/** The name comes first in a hand-in, so a link that has lost its end mostly still has it. */
export async function nameInDamaged(fragment: string): Promise<string | null> {
  const written = /\/deflate=([\w=-]+)/.exec(fragment)?.[1] ?? '';
  const start = await decompressStart(base64Of(written, versionOf(fragment)));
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
  const { title, position, task, goal, allow, clue, names = '' } = fieldsOf(value);
  return isName(title) && [position, goal, allow, names].every(isText) && [task, clue].every(isOptionalText);
}

export const isKeyPuzzle = (value: unknown): value is KeyPuzzle =>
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

export const isTime = (value: unknown): value is number =>
  typeof value === 'number' && !Number.isNaN(new Date(value).getTime());

function isHandIn(value: unknown): value is HandIn {
  const { name, assignment, at, answers } = fieldsOf(value);
  return (
    isName(name) &&
    isText(assignment) &&
    (at === null || isTime(at)) &&
    isList(answers, MOST_PUZZLES, isStudentAnswer)
  );
}
