// The data of the space-time diagram and the timeline.

import { expect, test } from 'vitest';
import { arrowAt, arrowCount, HEARTBEAT, REFUSED } from '../../../diagrams/message-rows.ts';
import { openSpans } from '../../../diagrams/open-spans.ts';
import { rowsOf } from '../../../diagrams/operation-rows.ts';
import { arrowEnds, drawArrows, drawnArrows, visibleArrows } from '../../../diagrams/space-time/arrows.ts';
import { arrowAtPoint } from '../../../diagrams/space-time/gestures.ts';
import { layOutSpaceTime } from '../../../diagrams/space-time/layout.ts';
import { areWritesVisible, SIGNS } from '../../../diagrams/space-time/markers.ts';
import type { SpaceTimeData } from '../../../diagrams/types.ts';
import { KINDS, type LaneSpan, type OpFrame, type PacketKind } from '../../../generated/engine.ts';
import { termsOf } from '../../../tools/judge/lanes.ts';
import { aFrame, aServer } from '../../frames.ts';
import { handmadeRun } from '../../gallery/run.ts';

const size = { width: 1068, height: 340 };
const plan = layOutSpaceTime(5, 2, size, 0, 1_000_000); // one pixel is one millisecond, after 56 px for the names
const frame = aFrame(
  [1, 2, 3, 4, 5].map((n) => aServer(n)),
  { endUs: 500_000 },
);

/** One message as the engine's row of numbers. */
const row = (
  given: Partial<Record<'from' | 'to' | 'sent' | 'end' | 'fate', number>> & {
    kind?: PacketKind;
    refused?: boolean;
    isCommit?: boolean;
  },
) => {
  const { from = 0, to = 2, kind = 'Heartbeat', sent = 100_000, end = 140_000, fate = 1 } = given;
  const column =
    KINDS.indexOf(kind) +
    (given.refused ? REFUSED : 0) +
    (kind === 'Heartbeat' && !given.isCommit ? HEARTBEAT : 0);
  return [7, 3, from, to, column, 4, sent, end, fate, 0];
};
const arrow = (given: Parameters<typeof row>[0]) => arrowAt(new Float64Array(row(given)), 0);

test('a row of the engine’s data is decoded correctly', () => {
  const { arrows } = handmadeRun();
  expect(arrowCount(arrows)).toBe(arrows.length / 10);
  expect(arrow({ kind: 'AppendEntriesReply', refused: true })).toMatchObject({
    seq: 7,
    id: 3,
    kind: KINDS.indexOf('AppendEntriesReply'),
    refused: true,
    term: 4,
    from: 0,
    to: 2,
  });
});

test('an arrow ends where its message arrived or was lost', () => {
  const [top, bottom] = [plan.lanes[0] as number, plan.lanes[2] as number];
  expect(arrowEnds(arrow({}), plan, 500_000)).toEqual([156, top, 196, bottom]);
  expect(arrowEnds(arrow({ fate: 2, end: 120_000 }), plan, 500_000), 'lost half way').toEqual([
    156,
    top,
    176,
    (top + bottom) / 2,
  ]);
  expect(arrowEnds(arrow({ fate: 3 }), plan, 500_000), 'lost on arrival').toEqual([156, top, 196, bottom]);
  expect(arrowEnds(arrow({ fate: 0 }), plan, 110_000), 'a quarter of the way').toEqual([
    156,
    top,
    166,
    top + (bottom - top) / 4,
  ]);
});

test('operations of a client that are under way at once have rows of their own', () => {
  const op = (client: string, invokedUs: number, returnedUs: number | null) =>
    ({ client, invokedUs, returnedUs }) as OpFrame;
  const rows = rowsOf([
    op('C1', 0, 50),
    op('C1', 10, null),
    op('C1', 50, 60),
    op('C2', 0, 9),
    op('C2', 9, 20),
  ]);
  expect(rows.of).toEqual([0, 1, 0, 0, 0]);
  expect([...rows.counts]).toEqual([
    ['C1', 2],
    ['C2', 1],
  ]);
});

test('a click finds the nearest message, and none that is far away', () => {
  const arrows = new Float64Array([...row({}), ...row({ sent: 200_000, end: 240_000 })]);
  const data = { frame, ...handmadeRun(), arrows };
  const middle = ((plan.lanes[0] as number) + (plan.lanes[2] as number)) / 2;
  expect(arrowAtPoint(176 + 3, middle, data, plan)?.sentUs).toBe(100_000);
  expect(arrowAtPoint(276, middle + 2, data, plan)?.sentUs).toBe(200_000);
  expect(arrowAtPoint(226, middle, data, plan)).toBeUndefined();
});

test('arrows that are too dense are left out, heartbeats first', () => {
  const rows = (count: number, kind: PacketKind) => Array.from({ length: count }, () => row({ kind })).flat();
  const run = new Float64Array([...rows(20, 'Heartbeat'), ...rows(5, 'AppendEntries')]);
  expect(visibleArrows(run, plan)).toMatchObject({ hint: null });
  expect(visibleArrows(run, plan).arrows).toHaveLength(25);
  const seconds = layOutSpaceTime(5, 2, size, 0, 20_000_000);
  expect(visibleArrows(run, seconds).arrows).toHaveLength(5);
  expect(visibleArrows(run, seconds).hint).toMatch(/heartbeats/);
  expect(visibleArrows(new Float64Array(row({ isCommit: true })), seconds).arrows).toHaveLength(1);
  const minutes = layOutSpaceTime(5, 2, size, 0, 600_000_000);
  expect(visibleArrows(run, minutes)).toEqual({ arrows: [], hint: 'zoom in to see messages' });
  expect(
    visibleArrows(new Float64Array([...rows(2000, 'Heartbeat'), ...rows(5, 'AppendEntries')]), plan).arrows,
    'too many',
  ).toHaveLength(5);
});

test('replies are dashed, and requests are solid', () => {
  const isDashed = (kind: PacketKind) => {
    const data = { arrows: new Float64Array(row({ kind })), frame } as SpaceTimeData;
    return /\banswer\b/.test(JSON.stringify(drawArrows(drawnArrows(data, plan).arrows, [])));
  };
  expect(KINDS.filter(isDashed)).toEqual(
    KINDS.filter((kind) => /Reply|Response|^Vote|Ack|Uncertain/.test(kind)),
  );
});

const span = (server: string, fromUs: number, toUs: number, given: Partial<LaneSpan>): LaneSpan => {
  return { server, fromUs, toUs, role: 'follower', term: 1, up: true, outage: null, ...given };
};

test('the last span of a server extends to the end of the known history', () => {
  const spans = [span('S1', 0, 10, {}), span('S2', 0, 20, {}), span('S1', 10, 20, { term: 2 })];
  expect(openSpans(spans, 50).map((s) => s.toUs)).toEqual([10, 50, 50]);
});

test('the timeline of a trace shows a leader while the latest term has a running one', () => {
  const spans = [
    span('S1', 0, 100, { term: 0 }),
    span('S2', 0, 90, { term: 0 }),
    span('S1', 100, 120, { role: 'candidate' }),
    span('S1', 120, 200, { role: 'leader' }),
    span('S2', 90, 300, {}),
    span('S1', 200, 400, { up: false }),
    span('S2', 300, 400, { role: 'candidate', term: 2 }),
  ];
  expect(termsOf(spans, 400)).toEqual([
    { fromUs: 0, toUs: 100, term: 0, leader: null },
    { fromUs: 100, toUs: 120, term: 1, leader: null },
    { fromUs: 120, toUs: 200, term: 1, leader: 'S1' },
    { fromUs: 200, toUs: 300, term: 0, leader: null },
    { fromUs: 300, toUs: 400, term: 2, leader: null },
  ]);
});

test('every marker has its own shape and label', () => {
  const signs = Object.values(SIGNS);
  expect(new Set(signs.map(({ path }) => path)).size).toBe(signs.length);
  expect(new Set(signs.map(({ text: words }) => words)).size).toBe(signs.length);
});

test('writes and syncs are shown separately only if the difference is visible', () => {
  expect(areWritesVisible(frame, 1 / 1000), 'one pixel per millisecond').toBe(true);
  expect(areWritesVisible(frame, 1 / 10_000)).toBe(false);
});
