// The cheat sheet is all that some authors read, so each line of it must work.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { isRefusal, parseScenario } from '../../../base/engine/engine.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { layersOf, PICTURE_NAMES } from '../../../diagrams/show.ts';
import { PICTURES } from '../../../features/figures/pictures/table.ts';
import { warningsOf } from '../../../features/figures/state/warnings.ts';
import { readFigureText } from '../../../stage/scene/figure-text.ts';
import { ALL_FIELDS } from '../../../stage/scene/scene.ts';
import { startEngine } from '../../engine.ts';

const PAGE = readFileSync('docs/CHEATSHEET.md', 'utf8');

beforeAll(startEngine);

/** The errors and warnings that an author gets. A step that fails and an expectation that does not hold are warnings. */
function complaints(text: string): string[] {
  try {
    return [...readFigureText(text).errors, ...finish(warningsOf(text))].map(({ message }) => message);
  } catch (thrown) {
    if (isRefusal(thrown)) return [thrown.message];
    throw thrown;
  }
}

const codeIn = (markdown = ''): string[] =>
  Array.from(markdown.matchAll(/`([^`\n]+)`/g), ([, code = '']) => code.replaceAll('\\|', '|'));

function section(title: string): string {
  const found = PAGE.split('\n## ').find((part) => part.startsWith(`${title}\n`));
  if (found === undefined) throw new Error(`The cheat sheet has no section “${title}”.`);
  return found;
}

/** The code in each cell of a section's table. */
function rowsOf(title: string): string[][][] {
  const lines = section(title).match(/^\| `.*/gm);
  if (lines === null) throw new Error(`“${title}” has no table.`);
  return lines.map((line) =>
    line
      .slice(1)
      .split(/(?<!\\)\|/)
      .map(codeIn),
  );
}

test('it is in ASCII, because a host may not name the encoding of its Markdown', () => {
  expect(PAGE.match(/[^\n -~]/g)).toBeNull();
});

test('each example runs without an error or a warning', () => {
  const examples = Array.from(PAGE.matchAll(/^```raft\n([^`]+)```/gm), ([, text = '']) => text);
  expect(examples.length).toBeGreaterThan(2);
  for (const text of examples) expect(complaints(text), text).toEqual([]);
  expect(complaints(`${examples[0]}expect leader C`)).toHaveLength(1);
});

test.each(rowsOf('Common mistakes').map((cells) => cells.flat()))(
  '%s is wrong, and %s is right',
  (wrong, right) => {
    const start = 'servers A B C\nleader A\n';
    expect(complaints(start + wrong)).not.toEqual([]);
    expect(complaints(start + right)).toEqual([]);
  },
);

test('each step, caption and note is valid', () => {
  const listed = ['Steps', 'Captions and notes'].flatMap((title) => section(title).match(/^\* .*/gm) ?? []);
  const inLists = listed.flatMap(codeIn).filter((code) => code.includes(' '));
  const inTable = rowsOf('Steps').flatMap(([steps = []]) => steps);
  for (const line of [...inTable, ...inLists])
    expect(() => parseScenario(`servers A B C D\nvoters 3\nleader A\n${line}`), line).not.toThrow();
});

test('each field exists, and its value is valid', () => {
  const lines = codeIn(section('Fields') + section('Scenarios with times')).filter((code) =>
    code.startsWith('#| '),
  );
  expect(lines.length).toBeGreaterThan(10);
  for (const line of lines) {
    expect(
      ALL_FIELDS.some(({ name }) => line.startsWith(`#| ${name}: `)),
      line,
    ).toBe(true);
    expect(readFigureText(`${line}\nservers A B C`).errors, line).toEqual([]);
  }
});

test('it lists each picture with its layers', () => {
  const listed = rowsOf('Pictures').map(([name = [], , layers = []]) =>
    [...name, ...layers.sort()].join(' '),
  );
  const diagrams = PICTURE_NAMES.filter((name) => PICTURES[name].paint !== 'table');
  expect(listed.sort()).toEqual(
    diagrams.map((name) => [name, ...layersOf(name).toSorted()].join(' ')).sort(),
  );
});
