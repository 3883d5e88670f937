// The built-in puzzles in `puzzles/`, whose README describes the files. Load this on demand.

import groups from 'virtual:topics/puzzles';
import type { Topic, TopicGroup } from '../../run/scenario/topics.ts';
import { type Puzzle, puzzleErrorText, readPuzzleText } from './puzzle.ts';

export interface BuiltInPuzzle {
  /** The value of the field `puzzle`. */
  readonly name: string;
  readonly title: string;
  /** The scenario, with the fields as `#|` lines. */
  readonly text: string;
  readonly topic: Topic;
  /** The slug of the answer that explains it. */
  readonly answer: string;
  /** The fewest moves, as proved by `www/test/unit/features/puzzles/puzzle-search.long.test.ts`. `null` if the search cannot go that far. */
  readonly par: number | null;
  /** The same puzzle without the rule that makes it impossible. Twins are not in `PUZZLE_GROUPS`. */
  readonly twin: string | null;
  readonly twinOf: string | null;
  /** The puzzle that follows in the list. */
  readonly next: string | null;
}

const FILES = import.meta.glob<string>(['../../../puzzles/*.md', '!**/README.md'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

const FILE = /^---\n(?<header>.*?)\n---\n+# (?<title>[^\n]+)\n+```raft\n(?<text>.*?\n)```\s*$/s;

type Placing = Pick<BuiltInPuzzle, 'topic' | 'next' | 'twinOf'>;

function parseFile(name: string, placing: Placing): BuiltInPuzzle {
  const file = FILES[`../../../puzzles/${name}.md`]?.replaceAll('\r', '') ?? '';
  const { header = '', title, text } = FILE.exec(file)?.groups ?? {};
  const field = (key: string) => new RegExp(`^${key}: (.+)$`, 'm').exec(header)?.[1] ?? null;
  const answer = field('answer');
  if (!title || !text || !answer)
    throw new Error(
      `puzzles/${name}.md: expected "answer:" between "---" lines, a "# " title and a raft block.`,
    );
  return { name, title, text, answer, par: Number(field('par')) || null, twin: field('twin'), ...placing };
}

const listedIn = ({ items }: (typeof groups)[number]): string[] =>
  items.filter(({ isListed }) => isListed).map(({ name }) => name);
const LISTED = groups.flatMap(listedIn);

function withTwin(name: string, group: (typeof groups)[number]): BuiltInPuzzle[] {
  const topic = { slug: group.slug, title: group.title };
  const next = LISTED.includes(name) ? (LISTED[LISTED.indexOf(name) + 1] ?? null) : null;
  const puzzle = parseFile(name, { topic, next, twinOf: null });
  return puzzle.twin ? [puzzle, parseFile(puzzle.twin, { topic, next, twinOf: name })] : [puzzle];
}

/** All that open by name, in the order of the list. Each is followed by its twin. */
export const BUILT_IN_PUZZLES: readonly BuiltInPuzzle[] = groups.flatMap((group) =>
  group.items.flatMap(({ name }) => withTwin(name, group)),
);

/** The listed puzzles. A twin would reveal that its puzzle is impossible, so it is in no list. */
export const PUZZLE_GROUPS: readonly TopicGroup<BuiltInPuzzle>[] = groups.map((group) => ({
  ...group,
  items: BUILT_IN_PUZZLES.filter(({ name }) => listedIn(group).includes(name)),
}));

export const builtInPuzzle = (name: string): BuiltInPuzzle | undefined =>
  BUILT_IN_PUZZLES.find((puzzle) => puzzle.name === name);

/** Needs the engine. Judge a link with `puzzle=NAME` by this puzzle, whatever its other fields and its scenario say. */
export function readBuiltIn({ name, text }: BuiltInPuzzle): Puzzle {
  const { puzzle, errors } = readPuzzleText(text);
  if (!puzzle || errors.length > 0)
    throw new Error(`puzzles/${name}.md: ${errors.map(puzzleErrorText).join(' ')}`);
  return puzzle;
}
