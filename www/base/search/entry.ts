// What the search can find. scripts/site/search-index.mjs and playground-entries.ts make the entries.

export interface SearchEntry {
  /** The slug of an answer, which its follow-up questions share, or the name of a lesson or scenario. */
  readonly name?: string;
  /** Relative to the website. */
  readonly url: string;
  readonly title: string;
  /** Shown beside the title, such as the page of a section. */
  readonly label?: string;
  /** The usual terms for its subject. */
  readonly keywords?: readonly string[];
  /** A result shows the one that fits the query best. */
  readonly passages: readonly Passage[];
  /** Searched, but never shown: headings, captions and notes. */
  readonly context?: readonly string[];
  /** Multiplies its score. The default is 1. */
  readonly weight?: number;
}

export interface Passage {
  readonly text: string;
  /** Where a lesson shows it, from 0. */
  readonly position?: { readonly step: number; readonly screen: number };
}
