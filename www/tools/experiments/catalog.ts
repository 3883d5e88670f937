// The built-in experiments: the files in `scenarios/experiments/`.

import groups from 'virtual:topics/experiments';
import type { TopicGroup } from '../../run/scenario/topics.ts';
import { introduction, titleIn } from './text.ts';

export interface BuiltIn {
  /** The name in the page's address. */
  readonly name: string;
  readonly title: string;
  readonly question: string;
  /** What to look for in the chart. */
  readonly lookFor: string;
  readonly text: string;
}

const FILES: Readonly<Record<string, string>> = import.meta.glob('../../../scenarios/experiments/*.raft', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export const EXPERIMENT_GROUPS: readonly TopicGroup<BuiltIn>[] = groups.map((group) => ({
  ...group,
  items: group.items.map(({ name, title }) => {
    const text = FILES[`../../../scenarios/experiments/${name}.raft`] ?? '';
    return { name, title, ...introduction(text), text };
  }),
}));

export const BUILT_IN: readonly BuiltIn[] = EXPERIMENT_GROUPS.flatMap(({ items }) => items);

/** The line `title` as a sentence. A changed copy of a built-in experiment has none, because its title may no longer be true. */
export function ownTitle(text: string): string | null {
  const title = titleIn(text);
  if (!title || BUILT_IN.some((one) => one.title === title)) return null;
  return /[.?!。？！]$/.test(title) ? title : `${title}.`;
}
