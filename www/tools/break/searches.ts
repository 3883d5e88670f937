// The searches of the page: one for the rule that the reader has switched off, and one that goes through all other rules if the reader wants.

import { messageOf } from '../../base/browser/errors.ts';
import { Stored } from '../../base/browser/storage.ts';
import { RULES } from '../../generated/rules.ts';
import { type SearchReport, startSearch } from './search.ts';

/** Where finished searches are kept while the tab is open, so that going back shows them at once. */
const finished = new Stored('raft-playground.broken-rules', 'tab');

interface Running {
  readonly rule: string;
  readonly stop: () => void;
}

export class Searches {
  /** What each search has found so far, by rule. */
  readonly reports = new Map<string, SearchReport>();
  /** Why the last search failed. */
  failure: string | null = null;
  readonly #changed: () => void;
  readonly #version: string;
  #chosen: Running | null = null;
  #sweep: Running | null = null;

  /** `version` is the release of the engine. Another one can find other runs. */
  constructor(version: string, changed: () => void) {
    this.#version = version;
    this.#changed = changed;
    for (const [rule, report] of restored(version)) this.reports.set(rule, report);
  }

  /** Whether the search for this rule is running. */
  isSearching = (rule: string): boolean => [this.#chosen, this.#sweep].some((one) => one?.rule === rule);

  /** Whether the searches for all rules are running, one after another. */
  get isSweeping(): boolean {
    return this.#sweep !== null;
  }

  /** Searches without this rule, instead of the rule chosen before. */
  choose(rule: string | null): void {
    this.#chosen?.stop();
    this.#chosen = null;
    this.failure = null;
    if (rule !== null && !this.reports.get(rule)?.done && !this.isSearching(rule)) {
      const stop = this.#search(rule, () => {
        this.#chosen = null;
      });
      this.#chosen = { rule, stop };
    }
    this.#changed();
  }

  /** Stops the search for the chosen rule. What it has found stays. */
  stopChosen(): void {
    this.#chosen?.stop();
    this.#chosen = null;
    this.#changed();
  }

  /** Searches without each rule that has no result yet, one after another. */
  sweep(): void {
    const next = RULES.find(([rule]) => !this.reports.get(rule)?.done && !this.isSearching(rule));
    this.#sweep = null;
    if (next !== undefined) {
      const stop = this.#search(next[0], () => this.sweep());
      this.#sweep = { rule: next[0], stop };
    }
    this.#changed();
  }

  stopSweep(): void {
    this.#sweep?.stop();
    this.#sweep = null;
    this.#changed();
  }

  #search(rule: string, ended: () => void): () => void {
    return startSearch(
      { type: 'without', rule },
      {
        reported: (report) => {
          this.reports.set(rule, report);
          if (report.done) {
            this.#keep();
            ended();
          }
          this.#changed();
        },
        failed: (thrown) => {
          console.error(thrown);
          this.failure = messageOf(thrown);
          this.#chosen = this.#sweep = null;
          this.#changed();
        },
      },
    );
  }

  #keep(): void {
    const done = [...this.reports].filter(([, report]) => report.done);
    finished.write(JSON.stringify({ version: this.#version, done })); // if that fails, the page searches again
  }
}

function restored(version: string): readonly (readonly [string, SearchReport])[] {
  const kept = finished.readJson() as { version?: string; done?: [string, SearchReport][] } | null;
  return kept?.version === version ? (kept.done ?? []) : [];
}
