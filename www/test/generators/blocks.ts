// A post with one scenario under several labels. generators.spec.ts records what each generator makes of it, for the unit tests.
// Zola is not among those generators. Its records follow the HTML renderer of Giallo, its highlighter since 0.22.

export const SCENARIO = 'raft 1\n#| names: A, B, C\n\nservers 3\n@1ms cut S1<->S2';

export const LABELS = ['raft', 'none', 'text', 'bash'] as const;
export type Label = (typeof LABELS)[number];

export const POST = LABELS.map(
  (label) => `Label ${label}\n\n\`\`\`${label === 'none' ? '' : label}\n${SCENARIO}\n\`\`\``,
).join('\n\n');

export const RECORDS = 'www/test/generators/blocks';

/** The file with the HTML of each block, by its label. */
export const recordOf = (generator: string): string =>
  `${RECORDS}/${generator.toLowerCase().replace(/\W/g, '-')}.json`;
