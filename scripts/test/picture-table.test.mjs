// Writes the table of pictures into the page's keywords and into the manual. It fails once to say so.

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { PICTURES } from '../../www/pictures/table.ts';

const ALL = Object.entries(PICTURES).map(([name, picture]) => ({
  ...picture,
  name,
  words: Object.keys(picture.layers),
}));
/** Tables are meant for lessons, so authors of figures are not told about them. */
const DIAGRAMS = ALL.filter(({ paint }) => paint !== 'table');

const code = (words) => words.map((word) => `\`${word}\``).join(', ');

function keywords() {
  const rows = ALL.map(
    ({ name, words, traits }) => `  "${name}": ${JSON.stringify({ layers: words, ...traits })},\n`,
  );
  const items = DIAGRAMS.map(({ name, words }) =>
    words.length > 0 ? `${name} (${words.join(', ')})` : name,
  );
  return `// Generated from www/pictures/table.ts by scripts/test/picture-table.test.mjs. Do not edit.

export const PICTURE_WORDS = {\n${rows.join('')}} as const;

/** For error messages. */
export const PICTURE_LIST = "${items.slice(0, -1).join(', ')} or ${items.at(-1)}";
`;
}

const pictureRows = () =>
  DIAGRAMS.map(({ name, about, words }) => `| \`${name}\` | ${about} | ${code(words)} |\n`).join('');

/** A layer that several pictures share has one row. */
function layerRows() {
  const rows = new Set();
  for (const [word, layer] of DIAGRAMS.flatMap(({ layers }) => Object.entries(layers))) {
    const owners = DIAGRAMS.filter(({ layers }) => layers[word] === layer).map(({ name }) => name);
    rows.add(`| \`${word}\` | ${code(owners)} | ${layer.about} |\n`);
  }
  return [...rows].join('');
}

const TABLE_BODY = /(?<=<!-- Generated from www\/pictures.*\n\n.*\n.*\n)(\|.*\n)+/;

test.each([
  ['www/generated/picture-words.ts', /.*/s, keywords()],
  ['docs/EMBEDDING.md', TABLE_BODY, pictureRows()],
  ['docs/LAYERS.md', TABLE_BODY, layerRows()],
])('%s follows the table of pictures', (file, place, generated) => {
  const before = readFileSync(file, 'utf8');
  expect(before).toMatch(place);
  const after = before.replace(place, () => generated);
  if (after !== before) writeFileSync(file, after);
  expect(after === before, `${file} was out of date. Check and commit it.`).toBe(true);
});

test('the page loads each picture by its word', async () => {
  // With outdated keywords this import can throw, which must not prevent their update.
  const { LOADERS } = await import('../../www/pictures/load.ts');
  for (const { name } of ALL) expect(await LOADERS[name]?.load(), name).toBe(PICTURES[name]);
});

test('no layer has the word of a picture', () => {
  expect(ALL.flatMap(({ words }) => words).filter((word) => word in PICTURES)).toEqual([]);
});
