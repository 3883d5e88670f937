// The built-in scenarios with the comments at the top of their files.

import { TEXTS } from './catalog-files.ts';
import { type CatalogEntry, SCENARIO_GROUPS } from './catalog-titles.ts';
import type { TopicGroup } from './topics.ts';

export interface DescribedScenario extends CatalogEntry {
  /** The comment at the top of its file. */
  readonly about: string;
}

function described(entry: CatalogEntry): DescribedScenario {
  const [comment = ''] = /^(?:#.*\n)+/.exec(TEXTS[`../../../scenarios/${entry.name}.raft`] ?? '') ?? [];
  return { ...entry, about: comment.replace(/^# ?/gm, '').replace(/\s+/g, ' ').trim() };
}

const groupsOf = (isWanted: (entry: CatalogEntry) => boolean): TopicGroup<DescribedScenario>[] =>
  SCENARIO_GROUPS.map((group) => ({ ...group, items: group.items.filter(isWanted).map(described) }));

/** The scenarios of the gallery. */
export const GROUPS = groupsOf(({ isListed }) => isListed);

/** The scenarios with a rule off. The gallery leaves them out, because the answers explain the rules. */
export const BROKEN_GROUPS = groupsOf(({ name }) => name.startsWith('broken/'));
