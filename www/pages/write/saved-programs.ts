// Keeps the program and its earlier versions in the browser. All tabs share them, so each change begins with what is stored now.

import { type StorageFailure, Stored } from '../../shell/storage.ts';
import type { Version } from './state.ts';

const stored = new Stored('raft-playground.own-raft');

export const MOST_VERSIONS = 100;
/** Within this time, a version replaces the one before, unless it passes another number of stages. */
const SAME_VERSION_MS = 3 * 60_000;

/** The program in an editor. */
export interface Draft {
  readonly text: string;
  /** When it was last changed, in milliseconds since 1970. Release 0.2.0 did not store this. */
  readonly at: number;
  /** The last stage that the reader has worked on. */
  readonly worked: number;
}

/** The newest program, and the versions with the newest one first. */
export interface Work extends Draft {
  readonly versions: readonly Version[];
}

/** The stored work, as one tab changes it. A tab replaces only what it has stored itself. */
export class SavedPrograms {
  /** Why the last change is not stored. */
  failure: StorageFailure | null = null;
  readonly #starter: string;
  /** The changes that are not stored yet. Each try to store applies all of them. */
  readonly #pending = new Map<unknown, (work: Work) => Work>();
  /** The program and the version that this tab has stored last. */
  #ownText: string | null = null;
  #ownVersion: string | null = null;
  /** The time of the program that was stored when this tab opened. */
  readonly #openedAt = readWork()?.at ?? 0;

  /** `starter` is the program with which every reader begins. It is never a version. */
  constructor(starter: string) {
    this.#starter = starter;
  }

  get work(): Work {
    const work = readWork() ?? { text: this.#starter, at: 0, worked: 0, versions: [] };
    return [...this.#pending.values()].reduce((changed, change) => change(changed), work);
  }

  /** Stores the program of this tab. If another tab has stored a different one, the older of the two becomes a version. */
  save(draft: Draft): void {
    const ownText = this.#ownText;
    this.#change('draft', (work) => {
      const isEdited = draft.at > 0;
      const [newer, older] = isEdited && draft.at >= work.at ? [draft, work] : [work, draft];
      const isReplaced = older === work && older.text === ownText;
      const isKept = [this.#starter, newer.text, ...work.versions.map(({ text }) => text)].includes(
        older.text,
      );
      const version = { at: older.at || newer.at, passed: 0, text: older.text };
      const versions = isReplaced || isKept ? work.versions : withVersion(work.versions, version);
      return { text: newer.text, at: newer.at, worked: Math.max(work.worked, draft.worked), versions };
    });
    // A text that this tab has only opened may be open in the tab that wrote it.
    if (this.failure === null && draft.at > this.#openedAt) this.#ownText = draft.text;
  }

  /** Adds a version. */
  keep(version: Version): void {
    if (version.text === this.#starter) return;
    const replaceable = this.#ownVersion;
    const isNew = this.work.versions.every(({ text }) => text !== version.text);
    if (isNew) this.#ownVersion = version.text;
    this.#change(version, (work) => ({
      ...work,
      versions: withVersion(work.versions, version, replaceable),
    }));
  }

  #change(key: unknown, change: (work: Work) => Work): void {
    this.#pending.set(key, change);
    const { work } = this;
    // A reader who has written nothing gets the starter of a later release. Writing nothing still shows whether storage is blocked.
    const isUntouched = work.text === this.#starter && work.versions.length === 0 && stored.read() === null;
    this.failure = stored.write(isUntouched ? null : JSON.stringify(work));
    if (this.failure === null) this.#pending.clear();
  }

  /** Calls `changed` when another tab has stored something. */
  listen(changed: () => void, signal: AbortSignal): void {
    window.addEventListener('storage', ({ key }) => key === stored.key && changed(), { signal });
  }
}

/** The versions with this one. It replaces an equal text, and the version `replaceable` if it is only a small step from there. */
export function withVersion(
  versions: readonly Version[],
  version: Version,
  replaceable: string | null = null,
): readonly Version[] {
  const isReplaced = ({ at, passed, text }: Version) =>
    text === version.text ||
    (text === replaceable &&
      passed === version.passed &&
      version.at - at < SAME_VERSION_MS &&
      isStep(text, version.text));
  return [version, ...versions.filter((other) => !isReplaced(other))]
    .sort((a, b) => b.at - a.at)
    .slice(0, MOST_VERSIONS);
}

/** Whether one text continues the other: most of its lines are the same. Another program never replaces a version. */
function isStep(before: string, after: string): boolean {
  const known = new Set(after.split('\n'));
  const lines = before.split('\n');
  return lines.filter((line) => known.has(line)).length > 0.8 * lines.length;
}

function readWork(): Work | null {
  const { text, at, worked, versions } = (stored.readJson() ?? {}) as Partial<Work>;
  if (typeof text !== 'string') return null;
  const known = Array.isArray(versions) ? versions.filter(isVersion) : [];
  return { text, at: Number(at) || 0, worked: Number(worked) || 0, versions: known };
}

const isVersion = (version: Partial<Version> | null): boolean =>
  typeof version?.text === 'string' && typeof version.at === 'number' && typeof version.passed === 'number';
