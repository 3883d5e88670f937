// The twelve topics, by which every list of lessons, puzzles, answers, scenarios, rules and experiments is grouped. The build reads
// them from `topics/order`, and topic-lists.d.ts declares the lists.

export interface Topic {
  readonly slug: string;
  readonly title: string;
}

/** A topic with its content of one kind. A list leaves out the topics that have none. */
export interface TopicGroup<Item> extends Topic {
  readonly items: readonly Item[];
}

/** The topic's page, relative to the playground's own page. Embeds and the single-file page have no such pages. */
export const topicUrl = (slug: string): string => `learn/${slug}.html`;

export const topicOf = <Item extends { readonly name: string }>(
  groups: readonly TopicGroup<Item>[],
  name: string | null,
): Topic | undefined => groups.find(({ items }) => items.some((item) => item.name === name));
