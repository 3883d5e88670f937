// The texts that an author can start from: the repository's examples, and empty clusters.

const FILES = import.meta.glob<string>('../../../examples/{figures,steps}/*.raft', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** By the name of its file. Figures come first. */
export const exampleText = (name: string): string | undefined =>
  Object.entries(FILES).find(([path]) => path.endsWith(`/${name}.raft`))?.[1];

/** What a first visit opens. */
export const FIRST_EXAMPLE = 'stale-candidate';

/** Those that *Examples* offers. A link can name any other. */
export const EXAMPLES: readonly (readonly [name: string, label: string])[] = [
  [FIRST_EXAMPLE, 'A stale log cannot win'],
  ['election-votes', 'An election'],
  ['split-vote', 'A split vote'],
  ['write', 'A write'],
  ['lock', 'A lock, in your own words'],
  ['parts-of-a-log', 'The parts of a log'],
  ['figure-8-overwritten', 'Figure 8'],
  ['stale-read', 'A stale read'],
  ['snapshot-for-new-member', 'A snapshot'],
  ['two-majorities', 'Changing members'],
  ['pre-vote', 'With and without PreVote'],
  ['roles', 'The three roles'],
  ['random-timeouts', 'Timeouts, with a slider'],
];

export const emptyCluster = (servers: number): string =>
  `servers ${[...'ABCDE'].slice(0, servers).join(' ')}\n\n`;
