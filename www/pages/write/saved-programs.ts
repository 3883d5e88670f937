// Keeps the program and its earlier versions in the browser.

import type { Version } from './state.ts';

const STORAGE = 'raft-playground.own-raft';
const MOST_VERSIONS = 40;
/** Within this time, a version replaces the one before, unless it passes another number of stages. */
const SAME_VERSION_MS = 3 * 60_000;

export interface Work {
  readonly text: string;
  /** The last stage that the reader has worked on. */
  readonly worked: number;
  readonly versions: readonly Version[];
}

/** The versions with this one. An equal text moves to the front. */
export function withVersion(versions: readonly Version[], version: Version): readonly Version[] {
  const others = versions.filter(({ text }) => text !== version.text);
  const [last] = others;
  const replaces =
    last !== undefined &&
    last.passed === version.passed &&
    version.at - last.at < SAME_VERSION_MS &&
    isStep(last.text, version.text);
  return [version, ...(replaces ? others.slice(1) : others)].slice(0, MOST_VERSIONS);
}

/** Whether one text continues the other: most of its lines are the same. Another program never replaces a version. */
function isStep(before: string, after: string): boolean {
  const known = new Set(after.split('\n'));
  const lines = before.split('\n');
  return lines.filter((line) => known.has(line)).length > 0.8 * lines.length;
}

/** The work of the last visit; `null` if there is none. */
export function storedWork(): Work | null {
  try {
    const { text, worked, versions } = JSON.parse(localStorage.getItem(STORAGE) ?? 'null') as Work;
    return { text: String(text), worked: Number(worked) || 0, versions: versions.filter(isVersion) };
  } catch {
    return null;
  }
}

const isVersion = (version: Partial<Version> | null): boolean =>
  typeof version?.text === 'string' && typeof version.at === 'number' && typeof version.passed === 'number';

/** The text that this page stored last. Another text in the storage is the work of another tab. */
let own: string | null = null;

/** Stores the work. What another tab has stored meanwhile becomes an earlier version. Returns all versions. */
export function storeWork(work: Work, now: number): readonly Version[] {
  const stored = storedWork();
  let { versions } = work;
  if (stored !== null && own !== null && stored.text !== own && stored.text !== work.text)
    versions = [
      ...versions.slice(0, 1),
      ...withVersion(versions.slice(1), { at: now, passed: stored.worked, text: stored.text }),
    ];
  own = work.text;
  try {
    localStorage.setItem(STORAGE, JSON.stringify({ ...work, versions }));
  } catch {
    // Storage is forbidden or full. The reader can still save a file.
  }
  return versions;
}
