// The built-in scenarios with their texts, for unit tests.

import { readFileSync } from 'node:fs';
import { type CatalogEntry, SCENARIOS } from '../run/scenario/catalog-titles.ts';

type ScenarioText = CatalogEntry & { readonly text: string };

const ALL: readonly ScenarioText[] = SCENARIOS.map((entry) => ({
  ...entry,
  text: readFileSync(`scenarios/${entry.name}.raft`, 'utf8'),
}));
const isBroken = ({ name }: CatalogEntry): boolean => name.startsWith('broken/');

/** The scenarios that show how Raft works, in the order of their list. */
export const scenarioTexts = (): readonly ScenarioText[] => ALL.filter((entry) => !isBroken(entry));

/** The scenarios that show what breaks if a rule is off. */
export const brokenScenarioTexts = (): readonly ScenarioText[] => ALL.filter(isBroken);
