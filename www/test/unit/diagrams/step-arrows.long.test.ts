// @vitest-environment happy-dom

// The arrows of a figure with steps, and the notes on links. figure-collisions.spec.ts measures that they cover nothing.

import { beforeAll, expect, test } from 'vitest';
import { startEngine } from '../../engine.ts';
import { figure } from '../../painted-figure.ts';

beforeAll(startEngine);

const THREE = 'servers A B C\nleader A';
const FIVE = 'servers A B C D E\nleader A';
const BEHIND = `${THREE}\nput x=1 to B\ncrash A\ntry elect C`;

function lastStop(text: string, fields: Record<string, string> = {}, width = 390) {
  const { plan, draw } = figure(text, fields);
  return draw((plan.stops.at(-1)?.atUs ?? 0) / 1000, width);
}
const arrows = (text: string) => lastStop(text).spoken.split('; ').filter(Boolean).sort();
const words = ({ texts }: ReturnType<typeof lastStop>) => texts('.round-label').join(' ');

test.each([390, 680])('a lost election has its question and its reason, at %i px', (width) => {
  const drawn = lastStop(BEHIND, {}, width);
  expect(drawn.texts('.round')).toHaveLength(2);
  expect(words(drawn)).toBe('vote? (last entry 1) no: your log is behind');
});

test.each([
  [`${THREE}\nput x=1 to B`, ['A to B: append x=1', 'B to A: ok']],
  [`${THREE}\nput x=1 to nobody\nget x leader-local\nput x=1 to nobody`, ['C1 to A: put x=1']],
  [`${FIVE}\nput x=1`, [...'BCDE'].map((id) => `A to ${id}: append x=1`)],
  [FIVE, [...'BCDE'].map((id) => `${id} to A: yes`)],
  [`${THREE}\nput x=1\nget x leader-local`, ['A to C1: x=1', 'C1 to A: get x']],
  [
    `${THREE}\nput x=1\nget x read-index`,
    ['A to B: heartbeat', 'A to C1: x=1', 'A to C: heartbeat', 'C1 to A: get x'],
  ],
  [`${THREE}\nisolate A\nput x=1 via A`, ['A to B: append x=1 (lost)', 'A to C: append x=1 (lost)']],
  [`${THREE}\nisolate A\nleader B`, ['B to C: vote?', 'C to B: yes']],
  [`${THREE}\nput x=1\ncrash B`, []],
  [`${THREE}\nwait 500ms`, []],
  [`${THREE}\nwait 500ms without elections`, []],
  [
    'servers A B C D\ntimeout A to B\ntimeout C to D\nsay "Split."',
    ['A to B: vote?', 'B to A: yes', 'C to D: vote?', 'D to C: yes'],
  ],
  [`${THREE}\nput x=1 to B\ncrash C\nsay "Down."`, ['A to B: append x=1', 'B to A: ok']],
  [`${THREE}\nput x=1 to nobody\nsay "A waits."`, []],
  [`${THREE}\nput x=1\nput x=2 to nobody\nsay "A waits."`, []],
])('the arrows of %j', (text, expected) => {
  expect(arrows(text)).toEqual(expected);
});

test('a refusal stands for its heartbeat if there are many arrows', () => {
  const deposed = `${THREE}\nisolate A\nleader B\nheal\nget x read-index via A`;
  expect(arrows(deposed)).toEqual([
    'A to C1: not the leader',
    'B to A: no: your term is old',
    'C to A: no: your term is old',
    'C1 to A: get x',
  ]);
});

test.each([390, 680])(
  'among five servers, the labels of a candidate leave room for its votes, at %i px',
  (width) => {
    const { root } = lastStop(`${FIVE}\nput x=1 to B C\ncrash A\ntry elect E`, {}, width);
    const shafts = [...root.querySelectorAll('.round .shaft')];
    expect(shafts).toHaveLength(3);
    for (const shaft of shafts) {
      const numbers =
        shaft
          .getAttribute('d')
          ?.match(/[\d.]+/g)
          ?.map(Number) ?? [];
      const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = [...numbers.slice(0, 2), ...numbers.slice(-2)];
      expect(Math.hypot(x2 - x1, y2 - y1)).toBeGreaterThan(20);
    }
  },
);

test('a held message has an arrow, and keeps its words during later steps', () => {
  const held = `${THREE}\nhold all AppendEntriesReply B->A\nput x=1 to B`;
  expect(words(lastStop(held))).toContain('ok (held)');
  expect(lastStop(`${held}\ncrash C`).texts('.message.held .content')).toContain('ok (held)');
});

test('while a step runs, there are no arrows, and each message says what it is', () => {
  const { draw, session } = figure(`${THREE}\nput x=1`);
  const { fromUs = 0, toUs = 0 } = session.scenario().steps.at(-1)?.result ?? {};
  const said = new Set<string>();
  for (let i = 1; i < 10; i++) {
    const { texts } = draw((fromUs + (i * (toUs - fromUs)) / 10) / 1000);
    expect(texts('.round')).toEqual([]);
    expect(texts('.message .content')).toHaveLength(texts('.message').length);
    for (const text of texts('.message .content')) said.add(text);
  }
  expect([...said].sort()).toEqual(['commit 2', 'heartbeat', 'ok', 'x=1']);
});

test('`show` and `hide` remove the arrows, and these add no height to three servers', () => {
  const hidden = lastStop(BEHIND, { hide: 'arrows' });
  expect(hidden.texts('.round')).toEqual([]);
  expect(lastStop(BEHIND, { show: 'cluster logs' }).texts('.round')).toEqual([]);
  expect(lastStop(BEHIND).height).toBe(hidden.height);
});

test('the words follow `lang` and `labels`', () => {
  expect(words(lastStop(BEHIND, { lang: 'zh' }))).toMatch(/^投票？（最后条目 1） 拒绝.*日志落后$/);
  expect(words(lastStop(BEHIND, { labels: 'vote?=RequestVote' }))).toContain('RequestVote');
});

test.each([{}, { show: 'cluster arrows' }])('the set-up leaves no arrows: %j', (fields) => {
  expect(figure(`${THREE}\nstart\nput x=1`, fields).draw().texts('.round')).toEqual([]);
});

test('a forwarded write has an arrow for each kind, and the key says who forwards', () => {
  const { texts } = lastStop(`set forwarding on\n${THREE}\nstart\nput x=1 via C`, { show: 'cluster arrows' });
  const labels = texts('.round-label');
  expect(texts('.round')).toHaveLength(8);
  expect(labels.filter((one) => one.includes(','))).toEqual([]);
  expect(labels).toEqual(expect.arrayContaining(['2. forwards “put x=1”', '6. forwards “done”']));
});

test('a note labels the message on its link, even one that is otherwise implied', () => {
  const drawn = lastStop(`${FIVE}\nput x=1\nnote C->A "stored"`);
  expect(drawn.spoken).toContain('C to A: ok');
  expect(drawn.texts('.annotation')).toEqual(['stored']);
  expect(drawn.texts('.annotation path')).toEqual([]);
  expect(words(drawn)).not.toContain('ok');
});

test.each([390, 680])('each note on a link lies on its own arrow, at %i px', (width) => {
  const notes = `note C1->A "request"
note A->C2 "result"
note A->B "copies every entry"
note B->C "votes after a crash"`;
  const { root } = lastStop(`clients 2\n${THREE}\n${notes}`, { show: 'cluster links' }, width);
  const drawn = [...root.querySelectorAll('.annotation')];
  expect(drawn).toHaveLength(4);
  for (const note of drawn) {
    const [x = 0, y = 0, w = 0, h = 0] = ['x', 'y', 'width', 'height'].map((name) =>
      Number(note.querySelector('rect')?.getAttribute(name)),
    );
    const pieces = [
      ...(note.querySelector('path')?.getAttribute('d') ?? '').matchAll(/M(\S+) (\S+?)L(\S+) ([\d.]+)/g),
    ];
    const ends = pieces.map((piece) => piece.slice(1).map(Number) as [number, number, number, number]);
    // An arrow consists of short pieces, and a line to it would be a long one.
    expect(Math.max(...ends.map(([x1, y1, x2, y2]) => Math.hypot(x2 - x1, y2 - y1)))).toBeLessThan(12);
    expect(ends.some(([px, py]) => px > x - 6 && px < x + w + 6 && py > y - 6 && py < y + h + 6)).toBe(true);
  }
});

test('an append that repairs a log is not drawn with the refusal before it', () => {
  const drawn = arrows(`servers A B C; set heartbeat 120ms; set inflight 4; set no-op off; leader A; put x=1
    crash C; drop AppendEntries A->B; put x=2 until Request; wait 20ms; restart C; C2 get x`);
  expect(drawn.filter((one) => /^[BC] to A/.test(one))).toEqual(['B to A: ok', 'C to A: ok']);
});

test('arrows that arch over a row of servers all begin at their sender', () => {
  const steps = 'servers A B C D E F G; leader A; isolate A B C; put x=1; elect D; start; replicate via D';
  const { root } = lastStop(steps, { names: 'C1=Ann' }, 290);
  const starts = [...root.querySelectorAll('.round:not(.answer) .shaft')].map((shaft) =>
    Number.parseFloat(shaft.getAttribute('d')?.slice(1) ?? ''),
  );
  expect(starts).toHaveLength(3);
  expect(Math.max(...starts) - Math.min(...starts)).toBeLessThan(20);
});
