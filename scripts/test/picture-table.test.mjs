// `npm run generate` writes the table of pictures into the page's keywords.

import { expect, test } from 'vitest';
import { PICTURES } from '../../www/features/figures/pictures/table.ts';
import { checkGenerated } from '../tasks/generated.mjs';

const ALL = Object.entries(PICTURES).map(([name, picture]) => ({
  ...picture,
  name,
  words: Object.keys(picture.layers),
}));
/** Tables are meant for lessons, so authors of figures are not told about them. */
const DIAGRAMS = ALL.filter(({ paint }) => paint !== 'table');

function keywords() {
  const rows = ALL.map(
    ({ name, words, traits }) => `  "${name}": ${JSON.stringify({ layers: words, ...traits })},\n`,
  );
  const items = DIAGRAMS.map(({ name }) => name);
  return `// Generated from www/features/figures/pictures/table.ts by scripts/test/picture-table.test.mjs. Do not edit.

export const PICTURE_WORDS = {\n${rows.join('')}} as const;

/** For error messages. */
export const PICTURE_LIST = "${items.slice(0, 8).join(', ')} or another";
`;
}

test('the keywords follow the table of pictures', () => {
  const file = 'www/generated/picture-words.ts';
  checkGenerated(file, keywords());
});

test('the page loads each picture by its word', async () => {
  // With outdated keywords this import can throw, which must not prevent their update.
  const { LOADERS } = await import('../../www/features/figures/pictures/load.ts');
  for (const { name } of ALL) expect(await LOADERS[name]?.load(), name).toBe(PICTURES[name]);
});

test('no layer has the word of a picture', () => {
  expect(ALL.flatMap(({ words }) => words).filter((word) => word in PICTURES)).toEqual([]);
});
