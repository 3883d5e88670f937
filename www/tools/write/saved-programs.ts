// Decides which program a tab opens, and which edits become versions. A tab only overwrites records that it has created since it
// loaded, so tabs cannot destroy each other's work.

import { requestPersistence, Stored } from '../../base/browser/storage.ts';
import { legacyPrograms } from './legacy-programs.ts';
import { contentId, type ProgramRecords } from './program-records.ts';
import type { Version } from './state.ts';

/** Small edits within this time share one version, so that an hour of typing leaves a list that is short enough to read. */
const SAME_VERSION_MS = 3 * 60_000;

/** The reader's `own` program, or a `guest` that came with a link. */
type Owner = 'own' | 'guest';

/** What a reload of this tab opens. */
const inTab: Readonly<Record<Owner, Stored>> = {
  own: new Stored('raft-playground.tab-program', 'tab'),
  guest: new Stored('raft-playground.tab-guest-program', 'tab'),
};

export interface OpenedProgram {
  readonly text: string;
  /** `source`: the text comes from another tab. `newer`: it is this tab's, but another tab has stored a program since. */
  readonly otherTab: 'source' | 'newer' | null;
  /** The last program from a link that the reader has edited in this tab. */
  readonly guest: string | null;
}

export class SavedPrograms {
  readonly #records: ProgramRecords;
  readonly #starter: string;
  /** The records that this tab overwrites: on each edit, and on each verdict. */
  readonly #editIds: Record<Owner, string> = { own: randomId(), guest: randomId() };
  #checkpoint = { id: randomId(), since: 0 };

  /** `starter` is the program with which every reader begins. It is never a version. */
  constructor(records: ProgramRecords, starter: string) {
    this.#records = records;
    this.#starter = starter;
  }

  /** Newest first, and each text once. */
  get versions(): Version[] {
    const byText = new Map<string, Version>();
    for (const { text, at, passed } of this.#records.all) {
      const newest = byText.get(text) ?? { text, at, passed };
      byText.set(text, { ...newest, passed: Math.max(passed, newest.passed) });
    }
    byText.delete(this.#starter);
    return [...byText.values()];
  }

  /** The last stage that the reader has worked on. */
  get worked(): number {
    return this.#records.all.reduce((last, { worked }) => Math.max(last, worked), 0);
  }

  /** Whether closing the tab now would lose an edit. */
  get isAtRisk(): boolean {
    return Object.values(this.#editIds).some((id) => this.#records.isOnlyInMemory(id));
  }

  /** Picks up what other tabs and earlier releases have stored. */
  refresh(): Promise<void> {
    return this.#records.load(legacyPrograms());
  }

  /** This tab's program, or else the one that was edited last, or else the starter. */
  async open(): Promise<OpenedProgram> {
    await this.refresh();
    const { all } = this.#records;
    const newest = all.find(({ isDraft }) => isDraft)?.text ?? this.#starter;
    const [text, guest] = [inTab.own.read(), inTab.guest.read()];
    if (text === null) {
      if (newest === this.#starter) return { text: newest, otherTab: null, guest };
      inTab.own.write(newest);
      return { text: newest, otherTab: 'source', guest };
    }
    if (all.some((record) => record.text === text))
      return { text, otherTab: [text, this.#starter].includes(newest) ? null : 'newer', guest };
    // Saving has failed, or the tab that wrote this text has edited it since.
    this.keep(text, 0);
    return { text, otherTab: null, guest };
  }

  /** Stores the text in the editor. If an edit removes much of it, the text before stays as a version. */
  save(owner: Owner, text: string, worked: number): void {
    // After a failed write, a reload must not open the text from before.
    if (inTab[owner].write(text) !== null) inTab[owner].write(null);
    const before = this.#records.get(this.#editIds[owner]);
    if (before && !isSmallEdit(before.text, text)) this.#editIds[owner] = randomId();
    const id = this.#editIds[owner];
    this.#records.put({ id, text, at: Date.now(), passed: 0, worked, isDraft: owner === 'own' });
    requestPersistence();
  }

  /** Records how many stages a program passes. Of several small edits, the last one that passes the most stays. */
  checkpoint(text: string, passed: number): void {
    const isKnown = this.#records.all.some(
      (one) => one.text === text && !one.isDraft && one.passed >= passed,
    );
    if (isKnown || text === this.#starter) return;
    const before = this.#records.get(this.#checkpoint.id);
    if (before?.text !== text) {
      const now = performance.now(); // the wall clock can be set back
      const continues =
        before && now - this.#checkpoint.since < SAME_VERSION_MS && isSmallEdit(before.text, text);
      if (continues && passed < before.passed) return;
      if (!continues || passed > before.passed) this.#checkpoint = { id: randomId(), since: now };
    }
    this.#putVersion(this.#checkpoint.id, text, passed);
  }

  /** Stores a version that no later edit replaces. */
  keep(text: string, passed: number): void {
    const id = contentId(text);
    if (text !== this.#starter && !this.#records.get(id)) this.#putVersion(id, text, passed);
  }

  #putVersion(id: string, text: string, passed: number): void {
    this.#records.put({ id, text, at: Date.now(), passed, worked: this.worked, isDraft: false });
  }
}

/** `crypto.randomUUID` needs HTTPS. */
const randomId = (): string => crypto.getRandomValues(new Uint32Array(3)).join('-');

/** Whether four fifths of a text remain: of its lines or, which matters in a short program, of its characters. */
function isSmallEdit(before: string, after: string): boolean {
  const remaining = new Set(after.split('\n'));
  const lines = before.split('\n');
  if (lines.filter((line) => remaining.has(line)).length > 0.8 * lines.length) return true;
  const shorter = Math.min(before.length, after.length);
  let [prefix, suffix] = [0, 0];
  while (prefix < shorter && before[prefix] === after[prefix]) prefix++;
  while (prefix + suffix < shorter && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++;
  return prefix + suffix >= Math.floor(0.8 * before.length);
}
