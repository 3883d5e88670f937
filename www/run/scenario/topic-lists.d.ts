// The lists that scripts/site/topic-lists.mjs makes from `topics/order`.

type TopicList<Item> = readonly import('./topics.ts').TopicGroup<Item>[];

declare module 'virtual:topics/figures' {
  const groups: TopicList<{ readonly name: string; readonly title: string; readonly text: string }>;
  export default groups;
}

declare module 'virtual:topics/lessons' {
  const groups: TopicList<{
    readonly name: string;
    readonly title: string;
    readonly minutes: number;
    readonly steps: number;
  }>;
  export default groups;
}

declare module 'virtual:topics/puzzles' {
  const groups: TopicList<import('./catalog-titles.ts').CatalogEntry>;
  export default groups;
}

declare module 'virtual:topics/evening' {
  const chapters: readonly import('./topics.ts').Chapter[];
  export default chapters;
}

declare module 'virtual:topics/scenarios' {
  const groups: TopicList<import('./catalog-titles.ts').CatalogEntry>;
  export default groups;
}

declare module 'virtual:topics/experiments' {
  const groups: TopicList<{ readonly name: string; readonly title: string }>;
  export default groups;
}

declare module 'virtual:topics/rules' {
  const groups: TopicList<string>;
  export default groups;
}

declare module 'virtual:topics/answers' {
  const groups: TopicList<string>;
  export default groups;
}

declare module 'virtual:topics/answer-slugs' {
  const slugs: readonly string[];
  export default slugs;
}

declare module 'virtual:topics/answer-titles' {
  const titles: Readonly<Record<string, string>>;
  export default titles;
}
