// The editor's help with the `#|` lines of a figure.

import { Text } from '@codemirror/state';
import { beforeAll, expect, test } from 'vitest';
import { highlightedParts } from '../../../app/text-editor/decorations.ts';
import { fieldErrorsIn } from '../../../app/text-editor/field-errors.ts';
import { fieldCompletions, fieldHelp } from '../../../app/text-editor/field-lines.ts';
import { readFigureText } from '../../../stage/scene/figure-text.ts';
import { startEngine } from '../../engine.ts';

beforeAll(startEngine);

const CONTEXT = { servers: 3, clients: 2, atUs: 0 };

const completions = (typed: string, above = 'raft 1') =>
  fieldCompletions(typed, '', `${above}\n${typed}`, CONTEXT);
const labels = (typed: string, above?: string) =>
  completions(typed, above)?.options.map(({ label }) => label) ?? [];

test('the name of a field stands out, and any other line with #| is a comment', () => {
  const kinds = (line: string) =>
    highlightedParts(Text.of([line])).map(([from, to, kind]) => `${line.slice(from, to)}=${kind}`);
  expect(kinds('#| show: logs # 1')).toEqual(['#| =comment', 'show=field', ': =comment']);
  expect(kinds('#| loop')).toEqual(['#| =comment', 'loop=field']);
  expect(kinds('#| a remark')).toEqual(['#| a remark=comment']);
  expect(kinds('heal #| loop')).toEqual(['heal=word', '#| loop=comment']);
});

test('names are offered with their colon, once, except for lists', () => {
  expect(completions('#|')?.options[0]).toMatchObject({ label: 'show', apply: ' show: ' });
  const offered = labels('#| ', '#| show: logs\n#| buttons: A: heal');
  expect(offered).toEqual(expect.arrayContaining(['buttons', 'alt', 'at', 'read']));
  expect(offered).not.toContain('show');
  expect(offered).not.toContain('tab');
});

test('a field with choices offers them', () => {
  expect(labels('#| ')).toContain('stops');
  expect(labels('#| stops: ')).toEqual(['say', 'all']);
});

test('show offers the layers of the latest picture, and the pictures that it lacks', () => {
  expect(labels('#| show: ')).not.toContain('links');
  const offered = labels('#| show: cluster values logs indexes ');
  expect(offered).toEqual(expect.arrayContaining(['values', 'sequence']));
  for (const word of ['links', 'indexes', 'cluster', 'logs']) expect(offered).not.toContain(word);
  expect(completions('#| show: cluster,li')?.from).toBe('#| show: cluster,'.length);
});

test('a button completes the commands after its label', () => {
  expect(labels('#| buttons: Cra')).toEqual([]);
  expect(labels('#| buttons: Go: heal; cr')).toContain('crash');
  expect(labels('#| cases: Go: pre')).toContain('preset');
  expect(labels('#| cases: Go: preset ')).toContain('etcd');
  expect(labels('#| buttons: Go: crash ')).toEqual(expect.arrayContaining(['S3', 'leader']));
});

test('every offered name has help, and the parser accepts every offered value', () => {
  const withValues = [];
  for (const name of labels('#| ')) {
    expect(fieldHelp(`#| ${name}:`)?.description, name).toBeTruthy();
    const values = labels(`#| ${name}: `);
    if (values.length > 0) withValues.push(name);
    for (const value of values)
      expect(readFigureText(`#| ${name}: ${value}${name === 'slider' ? ' 1..2' : ''}`).errors).toEqual([]);
  }
  expect(withValues).toEqual(
    expect.arrayContaining(['show', 'hide', 'modes', 'loop', 'theme', 'chart', 'slider']),
  );
});

test('an error marks the wrong value, or else the name', () => {
  const doc = Text.of([
    'raft 1',
    '#| at: soon ',
    ' #| nmaes: A',
    '#| show logs',
    '#| clip:',
    '#| loop: true',
  ]);
  const marked = fieldErrorsIn(doc).map(({ from, to, message }) => [
    doc.sliceString(from, to),
    message.slice(0, 6),
  ]);
  expect(marked).toEqual([
    ['soon', 'Line 2'],
    ['nmaes', 'Line 3'],
    ['show', 'Line 4'],
    ['clip', 'Line 5'],
  ]);
});

test('fields offer and accept the names of the servers', () => {
  const header = 'servers Ann Bob Cy';
  expect(labels('#| hide: ann ', header)).toEqual(expect.arrayContaining(['timers', 'Bob', 'Cy', 'C2']));
  expect(labels('#| hide: ann ', header)).not.toContain('Ann');
  expect(labels('#| select: ', header)).toContain('Ann');
  expect(labels('#| slider: fsync ', header)).toEqual(['Ann', 'Bob', 'Cy']);
  expect(labels('#| buttons: Go: crash Ann ', header)).toContain('Bob');
  const errors = fieldErrorsIn(Text.of(['#| hide: Cy', '#| select: Dan', header]));
  expect(errors.map(({ message }) => message)).toEqual([expect.stringContaining('Line 2')]);
});
