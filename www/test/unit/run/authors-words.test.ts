// @vitest-environment happy-dom

// The author's words for operations, and the columns of logs that have long entries.

import { beforeAll, expect, test } from 'vitest';
import { completionsAt, helpAt } from '../../../app/text-editor/grammar.ts';
import { editScenario, parseScenario } from '../../../base/engine/engine.ts';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import { TraceExcerpt } from '../../../diagrams/trace-queries/excerpt.ts';
import { mermaid } from '../../../features/share/export/mermaid.ts';
import { describeEvent } from '../../../run/explain/events.ts';
import { startEngine } from '../../engine.ts';
import { figure } from '../../painted-figure.ts';
import { narrationOf, told } from '../../stories.ts';

beforeAll(startEngine);

const TIMED = `raft 1
servers 3
@0ms timeout S1
@300ms put lock=A as "Ann takes the lock" via S1
@300ms put lock=A as "<b>小安</b>; #1" via S1
@900ms end`;

test.each(['logs', 'cluster', 'cluster disks', 'flow', 'sequence', 'timeline', 'space-time'])(
  'the picture %s has the words in place of the command, as text',
  (show) => {
    const { root } = figure(TIMED, { show, clip: '290ms..400ms' }).draw(400, 680);
    expect(root.textContent).toContain('<b>小');
    expect(root.textContent).not.toContain('lock=A');
    expect(root.querySelector('b')).toBeNull();
  },
);

test('the narration, the events and Mermaid quote the words', () => {
  const { session, endUs } = narrationOf(TIMED);
  const trace = new TraceReader(session);
  const excerpt = TraceExcerpt.between(session, { fromUs: 0, toUs: endUs });
  Array.from(excerpt.read());
  const events = excerpt.events.map((event) => describeEvent(event, trace).what).join(' ');
  const diagram = mermaid(session.frame(1, 0), excerpt, trace, []).text;
  for (const text of [told(TIMED).join(' '), events, diagram]) {
    expect(text).toContain('“Ann takes the lock”');
    expect(text).not.toContain('lock=A');
  }
  expect(events).toContain('C1 also wants to write “<b>小安</b>; #1”.');
  expect(diagram).toContain('entry 3 (“#60;b#62;小安#60;/b#62;#59; #35;1”)');
});

test('an edit and a command on the stage keep the words of other operations', () => {
  const { script } = parseScenario(TIMED);
  expect(editScenario(TIMED, { script: script.slice(1) })).toContain('as "<b>小安</b>; #1"');
  const { session } = narrationOf(TIMED);
  session.seek(500_000);
  session.give([{ type: 'operation', client: 'C1', operation: { type: 'Del', key: 'lock' }, words: 'free' }]);
  expect(session.text().match(/ as "/g)).toHaveLength(3);
});

test('the editor offers `as` after an operation, and explains it only there', () => {
  const offers = (text: string) =>
    completionsAt(text, text.length, { servers: 3, clients: 1, atUs: 0 })?.options.map(({ label }) => label);
  expect(offers('put x=1 to S2 ')).toContain('as');
  expect(offers('@1s get x via S2 ')).toContain('as');
  expect(offers('put x=1 as "one" ')).toContain('until');
  expect(offers('put x=1 as "o')).toBeUndefined();
  expect(helpAt('get as as "one"', 8)?.label).toBe('as');
  expect(helpAt('get as as "one"', 5)?.label).toBe('get');
});

const LOGS = 'raft 1\n#| show: logs\n#| controls: none\nset no-op off\nservers A B C\nleader A';

function firstRow(text: string, width: number, ms = 1000) {
  const { root, height } = figure(text).draw(ms, width);
  const entries = [...(root.querySelector('.log-row')?.querySelectorAll('.entry') ?? [])];
  return {
    height,
    lines: entries.map((one) => Array.from(one.querySelectorAll('.content'), (line) => line.textContent)),
    widths: entries.map((one) => Number(one.querySelector('.body')?.getAttribute('width'))),
  };
}

test.each([390, 680])('a long value widens only its own column at %i px', (width) => {
  const text = `${LOGS}\nput a=1\nput b=2\nput c=3\nput d=4\nput e=5\nput colour=green`;
  for (const note of ['', '\nnote entry 1..5 "older"']) {
    const { lines, widths } = firstRow(text + note, width);
    expect(lines.map((one) => one.join(''))).toEqual(['a=1', 'b=2', 'c=3', 'd=4', 'e=5', 'colour=green']);
    expect(new Set(widths.slice(0, 5)).size).toBe(1);
    expect(widths[5]).toBeGreaterThan(widths[0] ?? 0);
  }
});

test('long words wrap where they would hide an entry, and the figure has that height from its start', () => {
  const words = ['Ann takes the lock', 'Ann releases the lock', '小明在租约到期之后拿到了锁'];
  const text = `${LOGS}\n${words.map((one) => `put x=1 as "${one}"`).join('\n')}`;
  expect(firstRow(text, 1000).lines).toEqual(words.map((one) => [one]));
  const { lines, height } = firstRow(text, 390);
  expect(lines.map((one, i) => one.join(i < 2 ? ' ' : ''))).toEqual(words);
  expect(lines[1]).toEqual(['Ann releases', 'the lock']);
  expect(firstRow(text, 390, 0).height).toBe(height);
});
