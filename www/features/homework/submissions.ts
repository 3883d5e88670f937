// What students have submitted, and where the lecturer's browser found it. Each submission gets a row, with or without a link.

import type { Phrase } from '../../base/translations/phrase.ts';
import { translatable } from '../../base/translations/t.ts';
import { hashOf } from '../../run/scenario/hash.ts';
import { printed } from '../../stage/moves/typed/kinds.ts';
import { EMOTICONS, findFragments, findPuzzleAddresses } from './find-links.ts';
import { readFragment } from './links.ts';
import { type WorksheetLine, worksheetLines } from './worksheet.ts';

export interface Origin {
  /** The names of the file, after those of the archives and mails around it. Empty for pasted text. */
  readonly path: readonly string[];
  /** The row of a worksheet, from 1. */
  readonly line: number | null;
  /** Who has submitted it, according to the worksheet or the mail. */
  readonly sender: string | null;
}

export const PROBLEMS = ['noLink', 'puzzleAddress', 'unread', 'tooLarge'] as const;
export type Problem = (typeof PROBLEMS)[number];

export interface Submission extends Origin {
  readonly fragment: string | null;
  /** Why there is no fragment. With a fragment, `unread` means that the rest of the file was not read. */
  readonly problem: Problem | null;
  /** Tells apart submissions that have the same origin and no fragment. Otherwise 0. */
  readonly digest: number;
}

const PASTED: Origin = { path: [], line: null, sender: null };

export const withoutLink = (origin: Origin, problem: Problem, digest: number): Submission => ({
  ...origin,
  fragment: null,
  problem,
  digest,
});

export const hasHandIn = ({ fragment }: Submission): boolean => fragment?.startsWith('hand-in=') ?? false;

/** At least one submission: one for each link, or else one that has none. */
export async function submissionsInText(text: string, origin: Origin): Promise<Submission[]> {
  const found: Submission[] = [];
  for (const fragment of await repaired(findFragments(text)))
    found.push({ ...origin, fragment, problem: null, digest: 0 });
  for (const address of findPuzzleAddresses(text))
    found.push(withoutLink(origin, 'puzzleAddress', hashOf(address)));
  // A student's reply quotes the link of the assignment.
  const handIns = found.filter(hasHandIn);
  if (origin.sender !== null && handIns.length === 1) return handIns;
  return found.length > 0 ? found : [withoutLink(origin, 'noLink', hashOf(text))];
}

export async function submissionsInLines(
  lines: readonly WorksheetLine[],
  origin: Origin,
): Promise<Submission[]> {
  const found: Submission[] = [];
  for (const { line, sender, text } of lines)
    found.push(...(await submissionsInText(text, { ...origin, line, sender })));
  return found;
}

/** A copied web page can show a link shortened, and has all of it only in its HTML. Empty if there is neither a link nor a table. */
export async function pastedSubmissions(plain: string, html = ''): Promise<Submission[]> {
  const lines = worksheetLines(plain, false);
  const inHtml = await submissionsInText(lines ? html : `${plain} ${html}`, PASTED);
  const links = inHtml.filter(({ problem }) => problem !== 'noLink');
  if (!lines) return links;
  const completed = (await submissionsInLines(lines, PASTED)).map((submission) => {
    const start = submission.fragment;
    const [whole, other] = start ? links.filter(({ fragment }) => fragment?.startsWith(start)) : [];
    return whole && !other ? { ...submission, fragment: whole.fragment } : submission;
  });
  const isInLine = (link: Submission): boolean =>
    completed.some(({ fragment, digest }) => fragment === link.fragment && digest === link.digest);
  return [...completed, ...links.filter((link) => !isInLine(link))];
}

const isReadable = (fragment: string): Promise<boolean> =>
  readFragment(fragment).then(
    () => true,
    () => false,
  );

/**
 * Copied as text, a picture of Moodle's emoticon filter becomes its name. A link's checksum shows whether the repair is right, and which
 * damaged links are only copies of a whole one.
 */
async function repaired(fragments: readonly string[]): Promise<string[]> {
  const restored = new Set<string>();
  for (const fragment of fragments) {
    const guess = fragment.replace(/(?<=\/deflate=.*)(?:surprise|dead)/g, (name) => EMOTICONS[name] ?? name);
    restored.add(guess !== fragment && (await isReadable(guess)) ? guess : fragment);
  }
  const kept: string[] = [];
  for (const copies of Map.groupBy(restored, (fragment) => fragment.split('/deflate=')[0]).values()) {
    const areWhole = copies.length > 1 ? await Promise.all(copies.map(isReadable)) : [];
    kept.push(...copies.filter((_, i) => areWhole[i] || !areWhole.includes(true)));
  }
  return kept;
}

/** Browsers number the later downloads of an export: `submissions (1).zip`. */
const placeOf = ({ path: [file = '', ...inner], sender }: Origin): string =>
  JSON.stringify([file.replace(/ ?\(\d+\)(?=\.(zip|csv)$)/i, ''), inner, sender]);

/** Equal for a submission that is added again. Lines can move between two exports of a worksheet, so their numbers do not count. */
const identityOf = (submission: Submission): string =>
  `${placeOf(submission)} ${submission.fragment ?? submission.digest}`;

/** `added` replaces what it repeats, and the lines that had no link in an earlier export of the same worksheet. */
export function withSubmissions(known: readonly Submission[], added: readonly Submission[]): Submission[] {
  const identities = new Set(added.map(identityOf));
  const places = new Set(added.map(placeOf));
  const isReplaced = (one: Submission): boolean =>
    identities.has(identityOf(one)) || (one.line !== null && !hasHandIn(one) && places.has(placeOf(one)));
  return [...known.filter((one) => !isReplaced(one)), ...added];
}

export function withoutSubmissions(
  known: readonly Submission[],
  removed: readonly Submission[],
): Submission[] {
  const exactly = (one: Submission): string => `${one.line} ${identityOf(one)}`;
  const gone = new Set(removed.map(exactly));
  return known.filter((one) => !gone.has(exactly(one)));
}

/** Such as `submissions.zip › ada_1.html`, or `grades.csv, row 3`. */
export function sourceOf({ path, line }: Origin): Phrase {
  const file = path.length > 0 ? printed(path.join(' › ')) : translatable('Pasted text');
  return line === null ? file : [translatable('#, row #'), [file, String(line)]];
}
