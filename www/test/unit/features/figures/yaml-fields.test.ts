// Each field of the table is read in the ways in which YAML can write its value.

import { describe, expect, test } from 'vitest';
import { isChinese } from '../../../../base/translations/language.ts';
import { withFields } from '../../../../stage/scene/edit-figure-text.ts';
import { readFigureText } from '../../../../stage/scene/figure-text.ts';
import { FLAG } from '../../../../stage/scene/formats.ts';
import { withoutEnding } from '../../../../stage/scene/query-ending.ts';
import { ALL_FIELDS } from '../../../../stage/scene/scene.ts';

const marked = (yaml: string) => `raft 1\n${yaml.replace(/^/gm, '#| ')}\nservers 3\n`;

/** The value of the first field. */
function read(yaml: string, lineEnd = '\n'): unknown {
  const name = yaml.split(':')[0] ?? '';
  const { fields, errors } = readFigureText(marked(yaml).replaceAll('\n', lineEnd));
  expect(errors, yaml).toEqual([]);
  const text = fields.get(name);
  return text === undefined ? null : ALL_FIELDS.find((field) => field.name === name)?.format.read(text);
}

/** The items of each field that takes a list, and the attribute that says the same. */
const LISTS: Record<string, [items: string[], attribute: string]> = {
  show: [['cluster links', 'logs'], 'cluster links logs'],
  zoom: [['100ms', '1s'], '100ms..1s'],
  clip: [['100ms', '1s'], '100ms..1s'],
  names: [['Node A', '乙'], 'Node A, 乙'],
  'client-names': [['C1=Ann', 'C2=乙'], 'C1=Ann, C2=乙'],
  labels: [['leader=primary', 'vote?=ask'], 'leader=primary, vote?=ask'],
  hide: [['timers', 'S3'], 'timers S3'],
  follow: [['C1', '2'], 'C1 2'],
  modes: [['lease', 'stale'], 'lease stale'],
  buttons: [['Crash: crash S1', 'Read: C1 get x'], 'Crash: crash S1\nRead: C1 get x'],
  cases: [['Few: servers 3', 'Many: servers 5'], 'Few: servers 3\nMany: servers 5'],
  slider: [['Size: servers 3..9'], 'Size: servers 3..9'],
  answers: [['cluster', 'reads'], 'cluster reads'],
  readouts: [['quorum', 'write-latency'], 'quorum write-latency'],
  read: [['C1', 'S3', 'x'], 'C1.S3.x'],
  allow: [['elect', 'crash S1 once'], 'elect,crash S1 once'],
  solve: [['elect S2', 'crash S1'], 'elect S2;crash S1'],
  options: [['1', '3'], '1_3'],
  chosen: [['S1', 'S3'], 'S1_S3'],
  ask: [['win', 'safe'], 'win,safe'],
};
const SCALARS = ['some words', 'true', '600ms', '3', 'S2.3', '300ms.crash S1'];

describe.each(ALL_FIELDS)('$name', ({ name, format }) => {
  test('takes every style of scalar', () => {
    const sample = LISTS[name]?.[1].split('\n')[0] ?? SCALARS.find((text) => format.read(text) !== undefined);
    for (const value of format.choices ?? [sample ?? expect.unreachable('the field has no sample')]) {
      const styles = [value, `"${value}"`, `'${value}'`, `"${value}"  # why`, `\n  ${value}`];
      styles.push(...['|', '|-', '>', '>+ # why'].map((header) => `${header}\n  ${value}\n`));
      if (!format.hasFreeText) styles.push(`${value} # why`);
      for (const style of styles)
        for (const lineEnd of ['\n', '\r\n'])
          expect(read(`${name}: ${style}`, lineEnd), style).toEqual(format.read(value));
    }
    for (const none of ['null', '~']) expect(read(`${name}: ${none}`)).toBeNull();
  });

  if (format === FLAG)
    test('takes every boolean', () => {
      for (const word of ['yes', 'On', 'TRUE', 'y']) expect(read(`${name}: ${word}`)).toBe(true);
      for (const word of ['no', 'Off', 'FALSE', 'n'])
        expect(read(`${name}: ${word}`)).toBe(name === 'figure' ? null : false);
    });

  if (format.separator)
    test('takes every style of list', () => {
      const [plain, attribute] = LISTS[name] ?? expect.unreachable('the field has no sample');
      for (const quote of ['', '"', "'"]) {
        const items = plain.map((item) => quote + item + quote);
        for (const style of [
          `[${items.join(', ')}]`,
          `[ ${items.join(',')}, ] # why`,
          `[\n  ${items.join(', # why\n  ')}\n]`,
          `\n- ${items.join('\n- ')}`,
          `# why\n  - ${items.join(' # why\n\n  # why\n  - ')}`,
        ])
          expect(read(`${name}: ${style}`), style).toEqual(format.read(attribute));
      }
    });
});

test.each([
  ['names: {S1: A, C1: "a, b"}', 'names: S1=A, C1=a\\, b'],
  ['names: {"S1":"A"}', 'names: A'],
  ['names:\n  S2: node #2\n  north: 北京', 'names: S2=node #2, north=北京'],
  ['names: "A", "B"', 'names: A, B'],
  ["names: [Al's, Bo's]", "names: Al's, Bo's"],
  ['names: A, B,\n  C', 'names: A, B, C'],
  ['labels:\n  read: lesen\n  term #: 第 # 任期', 'labels: read=lesen, term #=第 # 任期'],
  ['buttons:\n  Read: C1 get x\n  Go: say "a # b"', 'buttons: Read: C1 get x\nbuttons: Go: say "a # b"'],
  ['buttons: |\n  A: heal\n  B: heal', 'buttons: [{A: heal}, {B: heal}]'],
  ['alt: |\n  One.\n  show: two', 'alt: "One.\\nshow: two"'],
  ['alt: >\n  One\n  two.\n\n  Three.', 'alt: "One two.\\nThree."'],
  ["caption: 'It''s\n  long'", "caption: It's long"],
  ['narration: off', 'narration: none'],
  ['controls: false', 'controls: none'],
  ['clip: 100ms-400ms', 'clip: 100ms..400ms'],
  ['slider: election-timeout 20ms - 600ms', 'slider: election-timeout 20ms..600ms'],
])('%j means %j', (yaml, plain) => {
  expect(read(yaml)).not.toBeNull();
  expect(read(yaml)).toEqual(read(plain));
});

test('values that only resemble YAML keep their meaning', () => {
  for (const caption of [
    '[draft]',
    '{x}',
    'no',
    'Step #2 # of 3',
    "'A' and 'B'",
    '- one',
    '> 3 servers',
    '|',
  ])
    expect(read(`caption: ${caption}`)).toBe(caption);
  expect(read('names: [A], node #2, [C]')).toEqual({ S1: '[A]', S2: 'node #2', S3: '[C]' });
  expect(read('caption: One\n    show: logs\n    loop')).toBe('One');
  expect(read('show: logs\n    because the cluster distracts')).toEqual(['logs']);
});

test('an edit treats the lines of a field as one', () => {
  const text = marked('names:\n  - A\n  - B');
  expect(withFields(text, new Map([['names', 'X']]))).toBe(marked('names: X'));
  expect(withFields(text, new Map([['show', 'logs']]))).toBe(marked('names:\n  - A\n  - B\nshow: logs'));
});

test('a locale names a language', () => {
  expect(['zh_CN', 'zh_CN.UTF-8', 'zh_Hans', 'zh_TW'].map(isChinese)).toEqual([true, true, true, false]);
});

test.each(['。', '，然后', '）。S1会崩溃，再看'])('a query ends before %s', (rest) => {
  for (const query of ['scenario=leader-crash', 'logs=112/11'])
    for (const after of [rest, encodeURI(rest)]) expect(withoutEnding(query + after)).toBe(query);
});
