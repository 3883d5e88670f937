// Writes the fields of the scene into the manual, the package's types and the editor's help. It fails once to say so.

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FIELDS } from '../../www/scene/fields.ts';
import { FLAG } from '../../www/scene/formats.ts';

const source = readFileSync('www/scene/fields.ts', 'utf8');

/** The comment above a key of the table. */
function commentOf(key, indent) {
  const comment = new RegExp(`^${indent}/\\*\\* (.*) \\*/\\n${indent}${key}:`, 'm').exec(source)?.[1];
  if (!comment) throw new Error(`“${key}” in www/scene/fields.ts needs a comment of one line.`);
  return comment;
}

const rowsOf = (section) =>
  Object.entries(FIELDS[section]).map(([key, field]) => ({ ...field, meaning: commentOf(key, '    ') }));
const choicesOf = ({ format }) => format.choices?.map(format.write);

function table(section) {
  const rows = rowsOf(section).map((row) => {
    const alias = row.inFragment ? ` (\`${row.inFragment}\` after \`#\`)` : '';
    const choices = choicesOf(row)?.map((word) => `\`${word}\``);
    return `| \`${row.name}\`${alias} | ${row.meaning}${choices ? ` Values: ${choices.join(', ')}.` : ''} |\n`;
  });
  return `### ${commentOf(section, '  ')}\n\n| field | meaning |\n|---|---|\n${rows.join('')}\n`;
}

function attribute(row) {
  const choices = choicesOf(row)?.map((word) => `'${word}'`);
  const type = row.format === FLAG ? "boolean | ''" : (choices?.join(' | ') ?? 'string');
  const key = row.name.includes('-') ? `'${row.name}'` : row.name;
  return `  /** ${row.meaning} */\n  ${key}?: ${type};\n`;
}

const help = ({ name, meaning }) => `  '${name}': ${JSON.stringify(meaning.replace(/[`*]/g, ''))},\n`;

test.each([
  [
    'docs/SCENE.md',
    /(?<=<!-- Generated.*\n\n)[\s\S]*/,
    `${Object.keys(FIELDS).map(table).join('').trim()}\n`,
  ],
  [
    'www/embed/raft-playground.d.ts',
    /(?<=\/\/ Generated.*\n)[^}]*/,
    Object.keys(FIELDS).flatMap(rowsOf).map(attribute).join(''),
  ],
  [
    'www/generated/field-help.ts',
    /(?<== \{\n)[\s\S]*(?=\};)/,
    ['common', 'figureMode', 'figure', 'play'].flatMap(rowsOf).map(help).join(''),
  ],
])('%s has every field of the scene', (file, place, generated) => {
  const before = readFileSync(file, 'utf8');
  expect(before).toMatch(place);
  const after = before.replace(place, () => generated);
  if (after !== before) writeFileSync(file, after);
  expect(after === before, `${file} was out of date. Check and commit it.`).toBe(true);
});
