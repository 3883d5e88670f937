// Compares texts by lines, and merges the changes that two texts make to a third.

import { diffArrays } from 'diff';

/** A change: `lines` replace the lines from index `from` up to, but not including, index `to`. */
export interface Hunk {
  readonly from: number;
  readonly to: number;
  readonly lines: readonly string[];
}

/** Texts that differ in more lines count as changed completely, because comparing them would take seconds. */
const MOST_CHANGES = 2000;

/** The smallest changes, in order, that turn the lines `before` into the lines `after`. */
export function diffLines(before: readonly string[], after: readonly string[]): Hunk[] {
  const changes = diffArrays([...before], [...after], { maxEditLength: MOST_CHANGES });
  if (!changes) return [{ from: 0, to: before.length, lines: after }];
  const hunks: Hunk[] = [];
  let at = 0;
  for (const { added, removed, count, value } of changes) {
    const from = at;
    if (!added) at += count;
    if (!added && !removed) continue;
    const begun = hunks.at(-1)?.to === from ? hunks.pop() : undefined;
    hunks.push({ from: begun?.from ?? from, to: at, lines: added ? value : (begun?.lines ?? []) });
  }
  return hunks;
}

/** Applies the changes from `base` to `theirs` to `mine`. If both changed the same lines, those of `mine` are kept. */
export function mergeLines(base: string, mine: string, theirs: string): string {
  const [baseLines, myLines, theirLines] = [base, mine, theirs].map((text) => text.split('\n')) as [
    string[],
    string[],
    string[],
  ];
  /** The index in `mine` of each line of `base`; `null` if `mine` does not have the line. */
  const indices: (number | null)[] = [];
  let shift = 0;
  for (const { from, to, lines } of [
    ...diffLines(baseLines, myLines),
    { from: baseLines.length, to: baseLines.length, lines: [] },
  ]) {
    while (indices.length < from) indices.push(indices.length + shift);
    while (indices.length < to) indices.push(null);
    shift += lines.length - (to - from);
  }
  const removed = new Set<number>();
  const added = new Map<number, string[]>();
  for (const { from, to, lines } of diffLines(baseLines, theirLines)) {
    const remaining = indices.slice(from, to).filter((at) => at !== null);
    if (remaining.length === 0 && lines.length === to - from && from < to) continue; // both changed these lines
    for (const at of remaining) removed.add(at);
    const before = indices.slice(0, from).findLast((at) => at !== null) ?? -1;
    added.set(before, [...(added.get(before) ?? []), ...lines]);
  }
  const merged = myLines.flatMap((line, at) => [
    ...(removed.has(at) ? [] : [line]),
    ...(added.get(at) ?? []),
  ]);
  return [...(added.get(-1) ?? []), ...merged].join('\n');
}
