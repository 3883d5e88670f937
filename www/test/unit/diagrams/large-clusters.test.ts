// The summary of clusters with more than nine servers.

import { expect, test } from 'vitest';
import { layoutOf } from '../../../diagrams/cluster/cluster.ts';
import { effectOf } from '../../../diagrams/cluster/gesture-effects.ts';
import { alikeOf, namesOrCount, shownName, summarize } from '../../../diagrams/large-clusters.ts';
import { summarizeRows } from '../../../diagrams/summary-rows.ts';
import type { Frame, ServerFrame } from '../../../generated/engine.ts';
import { linesOf, startEngine } from '../../engine.ts';
import { aClient, aFrame, aMessage, aServer, aUi, flightsOf } from '../../frames.ts';

startEngine();

const ui = aUi(800, 500);
const cluster = (
  count: number,
  given: (n: number) => Partial<ServerFrame> = () => ({}),
  frame: Partial<Frame> = {},
) =>
  aFrame(
    Array.from({ length: count }, (_, i) => aServer(i + 1, given(i + 1))),
    frame,
  );
const drawn = (frame: Frame, view = ui) => summarize(frame, view).servers.map((s) => shownName(s));

test('up to nine servers are drawn one by one', () => {
  const frame = cluster(9);
  expect(summarize(frame, ui)).toBe(frame);
});

test('the leader and some examples are drawn, and one server for all others', () => {
  const frame = cluster(101, (n) => (n === 57 ? { role: 'leader' } : {}));
  expect(drawn(frame)).toEqual(['S1', 'S2', 'S3', 'S4', 'S5', 'S6', 'S7', 'S57', '+93']);
  expect(summarize(frame, ui)).toBe(summarize(frame, ui));
});

test('servers that differ are drawn, and many that differ in the same way as one', () => {
  const one = cluster(101, (n) => (n === 80 ? { up: false } : {}));
  expect(drawn(one)).toContain('S80');
  const many = cluster(101, (n) => ({ up: n > 50 }));
  expect(drawn(many)).toContain('+50');
  const all = summarize(many, ui).servers.flatMap(alikeOf);
  expect(new Set(all).size).toBe(101);
});

test('a selected server is drawn, and never more than nine', () => {
  const frame = cluster(101, (n) => ({
    role: n > 50 && n < 90 ? 'candidate' : 'follower',
    paused: n === 99,
  }));
  const view = { ...ui, selection: { type: 'server', id: 'S42' } } as const;
  expect(drawn(frame, view)).toContain('S42');
  expect(drawn(frame, view)).toHaveLength(9);
});

test('of the messages between servers, those of drawn servers remain', () => {
  const messages = [
    aMessage('AppendEntries', 'S1', 'S101', 0.5),
    aMessage('AppendEntries', 'S1', 'S50', 0.5),
    aMessage('Request', 'C1', 'S50', 0.5),
  ];
  const frame = cluster(101, (n) => (n === 1 ? { role: 'leader' } : {}), { clients: [aClient(1)], messages });
  const summary = summarize(frame, ui);
  expect(summary.messages.map(({ from, to }) => `${from}->${to}`)).toEqual(['S1->S101', 'C1->S101']);
  expect([...summarizeRows(flightsOf(frame), frame, summary)]).toEqual([...flightsOf(summary)]);
});

test('a loop around a summary separates all of its servers', () => {
  const whole = cluster(101);
  const [frame, layout] = [summarize(whole, ui), layoutOf(whole, ui)];
  const last = layout.servers.at(-1) as { x: number; y: number };
  const points = [
    [-9, -9],
    [9, -9],
    [9, 9],
    [-9, 9],
  ].map(([x = 0, y = 0]) => ({ x: last.x + x, y: last.y + y }));
  const scene = { whole, frame, layout, ui: { ...ui, partitionChoice: [] }, dispatch: () => {} };
  const action = effectOf({ type: 'loop', points }, scene)?.action;
  const command = action?.type === 'gestureDone' ? (linesOf(action.commands) ?? '') : '';
  expect(command).toMatch(/^partition S9 S10 .* S101 \| S1 S2 S3 S4 S5 S6 S7 S8$/);
  const [large = [], small = []] = command
    .split(' | ')
    .map((side) => side.replace('partition ', '').split(' '));
  expect([namesOrCount(large), namesOrCount(small)]).toEqual(['93 servers', 'S1 S2 S3 S4 S5 S6 S7 S8']);
});
