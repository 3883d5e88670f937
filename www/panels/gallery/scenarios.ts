// The built-in scenarios with the comments at the top of their files.

import { TEXTS } from '../../scenario/catalog-files.ts';
import { type CatalogEntry, SCENARIO_GROUPS } from '../../scenario/catalog-titles.ts';

export interface DescribedScenario extends CatalogEntry {
  /** The comment at the top of its file. */
  readonly about: string;
}

function described(entry: CatalogEntry): DescribedScenario {
  const [comment = ''] = /^(?:#.*\n)+/.exec(TEXTS[`../../scenarios/${entry.name}.raft`] ?? '') ?? [];
  return { ...entry, about: comment.replace(/^# ?/gm, '').replace(/\s+/g, ' ').trim() };
}

/** All scenarios, by the question that they answer. */
export const GROUPS = SCENARIO_GROUPS.map(({ question, scenarios }) => ({
  question,
  scenarios: scenarios.map(described),
}));

/** The groups of scenarios with a broken rule begin with this question, and go on with their topic. */
export const RULES_QUESTION = 'What breaks if a rule is off?';
