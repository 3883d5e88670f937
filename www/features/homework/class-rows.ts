// The rows of a class's table: each submission with its marks, the lecturer's decisions, and notes on how the rows relate.

import type { Phrase } from '../../base/translations/phrase.ts';
import { translatable } from '../../base/translations/t.ts';
import { listOf, printed } from '../../stage/moves/typed/kinds.ts';
import type { AssignmentKey, HandIn } from './links.ts';
import { isRight, type MarkedAnswer, type MarkedLink } from './marking.ts';
import { type Origin, type Problem, type Submission, sourceOf } from './submissions.ts';

/** Whether a rule that is not the key's counts for a puzzle, by `decisionKey`. A missing one is undecided. */
export type Decisions = Readonly<Record<string, boolean>>;

/** `place` counts from 0. */
export const decisionKey = (place: number, rule: string): string => `${place} ${rule}`;

export interface ClassRow {
  /** The name that the student has typed, or else the sender's or the file's. */
  readonly name: string | null;
  readonly origin: Origin;
  /** Several if equal links count once. */
  readonly submissions: readonly Submission[];
  /** `null` if nothing can be marked. Then `answers` is empty. */
  readonly handIn: HandIn | null;
  readonly answers: readonly MarkedAnswer[];
  readonly notes: readonly Phrase[];
}

/** A rule that students have named for a puzzle, and that the key cannot judge. */
export interface RuleQuestion {
  readonly place: number;
  readonly rule: string;
  /** How many rows have it. */
  readonly count: number;
}

type HandInRow = ClassRow & { readonly handIn: HandIn; readonly notes: Phrase[] };

const PROBLEM_NOTES: Readonly<Record<Problem, string>> = {
  noLink: translatable('There is no hand-in link in this submission.'),
  puzzleAddress: translatable('This is the address of a puzzle, not the link from “Hand in”.'),
  unread: translatable('This file cannot be read. Open it, and paste its link here.'),
  tooLarge: translatable('This file was not read, because it exceeds the limit of 100 MB at a time.'),
};
const PARTLY_READ = translatable(
  'This file’s format is not supported, so it may hold more submissions. Paste its text or its cells here.',
);

/** A note names at most this many other rows. */
const MAX_NAMED = 3;

/** Sorted by name, with a student's latest hand-in first. `marked` must have each submission's fragment. */
export function classRows(
  key: AssignmentKey,
  submissions: readonly Submission[],
  marked: ReadonlyMap<string, MarkedLink>,
  decisions: Decisions,
): ClassRow[] {
  const links = submissions.map(({ fragment }) => marked.get(fragment ?? ''));
  const disproved = disprovedPlaces(key, links);
  const settled = (answer: MarkedAnswer, place: number): MarkedAnswer =>
    disproved.includes(place) ? (answer.ifPossible ?? answer) : decided(answer, place, decisions);
  const all = submissions.map((one, i) => rowOf(one, links[i], links[i]?.answers.map(settled) ?? []));
  const handIns: HandInRow[] = [];
  const byContent = Map.groupBy(all.filter(isHandInRow), ({ handIn }) => contentOf(handIn));
  const versions = Array.from(byContent.values(), countedOnce);
  for (const copies of versions) {
    noteShared(copies);
    handIns.push(...copies);
  }
  for (const named of Map.groupBy(versions, ([row]) => plainName(row?.name ?? '')).values()) noteOrder(named);
  noteSameWork(handIns);
  for (const place of disproved) for (const row of handIns) noteDisproved(key, place, row);
  const { compare } = new Intl.Collator(undefined, { numeric: true });
  return [...handIns, ...all.filter((row) => !isHandInRow(row))].sort(
    (a, b) =>
      compare(plainName(a.name ?? ''), plainName(b.name ?? '')) ||
      (b.handIn?.at ?? 0) - (a.handIn?.at ?? 0) ||
      compare(placeOf(a.origin), placeOf(b.origin)),
  );
}

/** The least and the most points that a row can get. They differ while an answer is undecided. */
export function totalOf({ answers }: ClassRow): { least: number; most: number } {
  const least = answers.filter(isRight).length;
  return { least, most: least + answers.filter(({ outcome }) => outcome === 'undecided').length };
}

/** Decided or not, in the order of the puzzles. */
export function ruleQuestions(rows: readonly ClassRow[]): RuleQuestion[] {
  const questions = new Map<string, RuleQuestion>();
  for (const { answers } of rows) {
    for (const [place, { question }] of answers.entries()) {
      if (!question) continue;
      const id = decisionKey(place, question.rule);
      questions.set(id, { place, rule: question.rule, count: (questions.get(id)?.count ?? 0) + 1 });
    }
  }
  return [...questions.values()].sort((a, b) => a.place - b.place || a.rule.localeCompare(b.rule));
}

const isHandInRow = (row: ClassRow): row is HandInRow => row.handIn !== null;

function rowOf(
  submission: Submission,
  link: MarkedLink | undefined,
  answers: readonly MarkedAnswer[],
): ClassRow {
  const { problem, sender, path } = submission;
  const notes: Phrase[] = link?.note ? [link.note] : [];
  if (problem) notes.push(link ? PARTLY_READ : PROBLEM_NOTES[problem]);
  return {
    name: link?.name ?? sender ?? path.at(-1) ?? null,
    origin: submission,
    submissions: [submission],
    handIn: link?.handIn ?? null,
    answers,
    notes,
  };
}

function decided(answer: MarkedAnswer, place: number, decisions: Decisions): MarkedAnswer {
  const { question } = answer;
  const isAccepted = question && decisions[decisionKey(place, question.rule)];
  if (!question || isAccepted === undefined) return answer;
  return { ...(isAccepted ? question.accepted : question.rejected), question };
}

/** Case and spacing make no difference. */
const plainName = (name: string): string => name.normalize('NFKC').toLowerCase().replace(/\s/g, '');

const placeOf = ({ path, line }: Origin): string => JSON.stringify([path, line]);

const isLoose = ({ path, line }: Origin): boolean => path.length === 0 && line === null;

/** Equal for hand-ins that count once. A hand-in without a time got a new nonce whenever its page was opened. */
function contentOf({ name, answers, at, nonce }: HandIn): string {
  const given = answers.map(({ moves, rule }) => [moves, rule]);
  return JSON.stringify([plainName(name), given, at === null ? null : nonce]);
}

/** One row for each file or line that has this hand-in. Pasted text may repeat any of them, so it needs a row only if there is no other. */
function countedOnce(equal: readonly HandInRow[]): HandInRow[] {
  const placed = equal.find(({ origin }) => !isLoose(origin));
  const byPlace = Map.groupBy(equal, ({ origin }) =>
    placeOf(placed && isLoose(origin) ? placed.origin : origin),
  );
  return Array.from(byPlace.values(), (rows) => {
    const latest = rows.reduce((a, b) => ((b.handIn.at ?? 0) > (a.handIn.at ?? 0) ? b : a));
    const { origin, notes } = rows.find((row) => !isLoose(row.origin)) ?? latest;
    const links = new Set(rows.map(({ handIn }) => handIn.nonce)).size;
    // Two students can have the same name and the same answers.
    if (links > 1)
      notes.push([translatable('# links with this name and these answers count once.'), [String(links)]]);
    return { ...latest, origin, notes, submissions: rows.flatMap(({ submissions }) => submissions) };
  });
}

function noteShared(copies: readonly HandInRow[]): void {
  if (copies.length === 1) return;
  for (const row of copies) {
    const others = copies.slice(0, MAX_NAMED + 1).filter((other) => other !== row);
    if (copies.length - 1 > MAX_NAMED)
      row.notes.push([translatable('# submissions share this hand-in.'), [String(copies.length)]]);
    else
      for (const { origin } of others)
        row.notes.push([translatable('The same hand-in is also in #.'), [sourceOf(origin)]]);
  }
}

/** `versions` are the different hand-ins with one name, each with its rows. */
function noteOrder(versions: readonly (readonly HandInRow[])[]): void {
  if (versions.length === 1) return;
  const times = versions.map((rows) => Math.max(...rows.map(({ handIn }) => handIn.at ?? Number.NaN)));
  const latest = Math.max(...times);
  const isKnown = times.filter((at) => at === latest).length === 1;
  for (const [i, rows] of versions.entries()) {
    let note: Phrase = translatable(
      'This name occurs more than once, and the links do not say which is later.',
    );
    if (isKnown && times[i] === latest)
      note = [translatable('The latest of # hand-ins with this name.'), [String(versions.length)]];
    else if (isKnown) note = translatable('A later hand-in has this name.');
    for (const { notes } of rows) notes.push(note);
  }
}

/** A student's work keeps its nonce, also if they correct their name. */
function noteSameWork(rows: readonly HandInRow[]): void {
  const timed = rows.filter(({ handIn }) => handIn.at !== null);
  for (const related of Map.groupBy(timed, ({ handIn }) => handIn.nonce).values()) {
    const names = new Map(related.map(({ handIn: { name } }) => [plainName(name), name]));
    if (names.size === 1) continue;
    for (const { handIn, notes } of related) {
      const others = [...names].filter(([plain]) => plain !== plainName(handIn.name)).slice(0, MAX_NAMED);
      const list = listOf(others.map(([, name]) => name));
      notes.push([translatable('The same saved work was also handed in under another name: #.'), [list]]);
    }
  }
}

/** The places of the puzzles that the key calls impossible, but that a hand-in solves. Nothing proves a lecturer's own puzzle impossible. */
function disprovedPlaces({ puzzles }: AssignmentKey, links: readonly (MarkedLink | undefined)[]): number[] {
  const isSolved = (place: number): boolean =>
    links.some((link) => link?.answers[place]?.outcome === 'solved');
  return puzzles.flatMap(({ impossible }, place) => (impossible !== null && isSolved(place) ? place : []));
}

function noteDisproved({ puzzles }: AssignmentKey, place: number, { answers, notes }: HandInRow): void {
  const title = printed(puzzles[place]?.title ?? '');
  const outcome = answers[place]?.outcome;
  if (outcome === 'solved')
    notes.push([translatable('This solves “#”, which the key calls impossible.'), [title]]);
  if (outcome === 'possible')
    notes.push([translatable('The key calls “#” impossible too, but another hand-in solves it.'), [title]]);
}
