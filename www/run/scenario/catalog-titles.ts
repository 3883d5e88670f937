// The names and titles of the built-in scenarios.

import groups from 'virtual:topics/scenarios';

export interface CatalogEntry {
  /** The path of its file in `scenarios/`, without the extension. */
  readonly name: string;
  readonly title: string;
  /** An unlisted entry opens only by its name. */
  readonly isListed: boolean;
}

export const SCENARIO_GROUPS = groups;

export const SCENARIOS: readonly CatalogEntry[] = groups.flatMap(({ items }) => items);
