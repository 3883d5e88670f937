// @vitest-environment happy-dom
// What a reader can tell from a figure without its captions: failures, events, and the difference between two cases.

import { beforeAll, expect, test } from 'vitest';
import { drawStory } from '../../../../embed/ahead/answer.ts';
import { startEngine } from '../../../engine.ts';
import { figure } from '../../../painted-figure.ts';

beforeAll(startEngine);

function atEnd(steps: string, fields: Record<string, string> = {}) {
  const { draw, session } = figure(`servers A B C; ${steps}; say "The client"`, fields);
  return draw(session.scenario().endUs / 1000, 680);
}

test.each([
  ['crash B C', ['voters: 1 of 3 reachable ✗ no majority']],
  ['crash A B', ['voters: 1 of 3 up ✗ no majority']],
  ['crash A B; timeout C', ['voters: 1 of 3 votes ✗ no majority']],
  ['crash C', []],
  ['put x=1 until AppendEntries', []],
])('after "%s", the voters report %j', (steps, texts) => {
  expect(atEnd(`leader A; ${steps}`, { show: 'cluster voters' }).texts('.no-majority text')).toEqual(texts);
});

test.each([
  ['crash B C; put x=1', true],
  ['put x=1 to nobody; timeout B until RequestVote', true],
  ['put x=1', false],
  ['put x=1 until AppendEntries; crash C', false],
  ['put x=1 until AppendEntries', false],
  ['put x=1 until AppendEntries; wait 1ms', false],
  ['put x=1 until Response; crash A', false],
])('after "%s", a client is stuck: %s', (steps, isStuck) => {
  expect(atEnd(`leader A; ${steps}`).texts('.client.unserved')).toHaveLength(Number(isStuck));
  expect(atEnd(`leader A; ${steps}`, { show: 'flow' }).markup.includes('C1 gets no answer')).toBe(isStuck);
});

test('a refused write looks like a failure', () => {
  expect(atEnd('try put x=1 via A').texts('.client.unserved')).toEqual(['C1 x=1 · failed']);
});

test.each([
  ['leader A; say "1"; leader B', ['steps down']],
  ['leader A; say "1"; leader B; say "2"; put x=1', []],
  ['leader A; say "1"; crash A; restart A', ['restarted']],
  ['leader A; crash B; say "1"; restart B', ['restarted']],
  ['leader A; crash B; restart B; say "1"; put x=1', []],
  ['leader A; say "1"; isolate A; leader B', []],
  ['off one-vote; elect A by B; timeout C to B', ['two leaders', 'two leaders']],
])('"%s" ends with the signs %j', (steps, signs) => {
  expect(atEnd(steps).texts('.server-sign')).toEqual(signs);
});

test.each([
  ['disks', 'durable-vote', 'elect A by B', 'A, B: term 0 (on disk)'],
  ['leases', 'lease-lost-by-transfer', 'leader A; replicate; transfer A->B until TimeoutNow', 'A: no lease'],
])('cases that differ only in their %s have a mark there', async (layer, rule, steps, difference) => {
  const story = `#| show: cluster ${layer}\nservers A B C; set stickiness on; set reads lease
    case "on"; ${steps}; say "1"\ncase "off"; off ${rule}; ${steps}; say "2"`;
  const { html } = await drawStory({ slug: rule, title: 'Why?', story });
  expect(html).toContain(`Unlike the other case: ${difference}`);
});

test.each([
  ['RequestVote', 'off', 'vote?'],
  ['PreVote', 'on', 'pre-vote?'],
])('%s has one name in all pictures, and its former label still works', (type, setting, name) => {
  const steps = `set pre-vote ${setting}; timeout A until ${type}`;
  for (const show of ['cluster', 'cluster arrows', 'sequence']) {
    expect(atEnd(steps, { show }).texts('text'), show).toContain(name);
    expect(atEnd(steps, { show, labels: `${type}=me?` }).texts('text'), show).toContain('me?');
  }
});

const NOTED = 'leader A; put x=1; note A->B "on a link"; note C "on a server"';

test('the flow puts a note below its round, and keeps the room for it', () => {
  const { texts, height } = atEnd(NOTED, { show: 'flow' });
  expect(texts('.flow-label, .annotation').slice(-4)).toEqual([
    'append x=1',
    'on a link',
    'to C1: x=1 done',
    'on a server',
  ]);
  const start = figure(`servers A B C; ${NOTED}; say "The client"`, { show: 'flow' }).draw(0, 680);
  expect([start.texts('.annotation'), start.height]).toEqual([[], height]);
});

test('a note gives a routine heartbeat a row, and a disabled rule gets none', () => {
  const rows = (note: string) =>
    atEnd(`leader A; start; off one-vote; replicate${note}`, { show: 'flow' }).texts(
      '.flow-label, .flow-band',
    );
  expect(rows('')).toEqual([]);
  expect(rows('; note A->B "leaderCommit 1"')).toEqual(['heartbeat']);
});

test.each(['flow logs', 'cluster flow'])('"%s" draws each note once', (show) => {
  expect(atEnd(NOTED, { show }).texts('.annotation')).toHaveLength(2);
});
