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

/** A lesson or puzzle of *Raft in one evening*. */
export interface EveningItem {
  readonly kind: 'lesson' | 'puzzle';
  readonly name: string;
  readonly minutes: number;
}

export interface Chapter extends TopicGroup<EveningItem> {
  /** The rules that its lesson teaches. */
  readonly rules: readonly string[];
}

export const LEARN_URL = 'learn/';
/** *Raft on one page*, with which the evening ends. */
export const SUMMARY_URL = 'learn/one-page.html';

/** A puzzle with `evening` in its URL leads on to the evening's next item. */
export const eveningUrl = ({ kind, name }: EveningItem): string =>
  kind === 'lesson' ? `?lesson=${name}` : `?puzzle=${name}&evening`;

/** The topic's page, relative to the playground's own page. Embeds and the single-file page have no such pages. */
export const topicUrl = (slug: string): string => `learn/${slug}.html`;

export const topicOf = <Item extends { readonly name: string }>(
  groups: readonly TopicGroup<Item>[],
  name: string | null,
): Topic | undefined => groups.find(({ items }) => items.some((item) => item.name === name));
