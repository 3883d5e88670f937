// The texts that an author can start from: the files of `figures/`, other recipes, the stories of the answers, and empty clusters.

import groups from 'virtual:topics/figures';
import { Lazy } from '../../base/engine/lazy.ts';

/** Those of `steps/` are not listed. They remain for released links. */
const FILES = import.meta.glob<string>(
  ['../../../examples/{figures,steps}/*.raft', '../../../examples/puzzle.raft'],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
);

export const FIGURES = groups.flatMap(({ items }) => items);

/** Released links have these names. Each opens the figure that has replaced its example. */
const RETIRED: Readonly<Record<string, string>> = {
  'election-steps': 'election',
  'lost-write': 'fsync',
  repair: 'log-repair',
};

/** By the name of its file. */
export function exampleText(name: string): string | undefined {
  const figure = FIGURES.find((one) => one.name === (RETIRED[name] ?? name));
  return figure?.text ?? Object.entries(FILES).find(([path]) => path.endsWith(`/${name}.raft`))?.[1];
}

export const ANSWER_STORIES = new Lazy(() => import('../../run/scenario/answer-stories.ts'));

/** What `?editor=NAME` opens: an example, or `questions/SLUG`. Rejects if it cannot be loaded. */
export async function namedText(name: string): Promise<string | undefined> {
  const [, slug] = /^questions\/(.+)/.exec(name) ?? [];
  if (slug === undefined) return exampleText(name);
  return (await ANSWER_STORIES.load()).answerStory(slug)?.text;
}

/** What a first visit opens. */
export const FIRST_EXAMPLE = 'stale-candidate';

/** The recipes that *Examples* offers. A link can name any other. */
export const EXAMPLES: readonly (readonly [name: string, label: string])[] = [
  [FIRST_EXAMPLE, 'A stale log cannot win'],
  ['election-votes', 'An election'],
  ['write', 'A write'],
  ['lock', 'A lock, in your own words'],
  ['parts-of-a-log', 'The parts of a log'],
  ['two-majorities', 'Changing members'],
  ['roles', 'The three roles'],
  ['random-timeouts', 'Timeouts, with a slider'],
  ['puzzle', 'A puzzle for your readers'],
];

export const emptyCluster = (servers: number): string =>
  `servers ${[...'ABCDE'].slice(0, servers).join(' ')}\n\n`;
