import { expect, test } from 'vitest';
import { layOutCluster } from '../../../diagrams/cluster/layout.ts';
import { arc, edgePoint, pathAround, pointOnPath, shorten, usAt, xOf } from '../../../diagrams/geometry.ts';
import { layOutSpaceTime, minSpaceTimeHeight, ticks } from '../../../diagrams/space-time/layout.ts';

const names = (letter: string, count: number) => Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);
const layOut = (servers: number, clients: number, width: number, height: number) =>
  layOutCluster([{ kind: 'whole', servers: names('S', servers), clients: names('C', clients) }], {
    width,
    height,
  });

/** The diagram in embedded elements and on a laptop. */
const SMALL_SIZES = [
  [375, 190],
  [300, 220],
  [250, 300],
] as const;

test('nine servers and their clients fit without being scaled down', () => {
  for (const [width, height] of SMALL_SIZES) {
    expect(layOut(9, 1, width, height).r, `${width} × ${height}`).toBeGreaterThan(14); // there is room for the term below the name
    expect(layOut(9, 3, width, height).size).toEqual({ width, height });
  }
  expect(layOut(9, 9, 356, 400).size).toEqual({ width: 356, height: 400 });
});

test('the cluster diagram uses all the space it has', () => {
  const [small, large] = [layOut(5, 2, 356, 400), layOut(5, 2, 1100, 800)];
  expect(small.r).toBeGreaterThan(22);
  expect(large.r).toBeGreaterThan(small.r);
  const heights = large.servers.map(({ y }) => y);
  expect(Math.max(...heights) - Math.min(...heights)).toBeGreaterThan(500);
});

test('S1 is at the top, and the others follow clockwise', () => {
  const { servers } = layOut(4, 0, 500, 500);
  expect(servers[0]?.x).toBeCloseTo(250);
  expect(servers[0]?.y).toBeLessThan(200);
  expect(servers[1]?.x).toBeGreaterThan(300);
  expect(servers[3]?.x).toBeLessThan(200);
});

test('a timer arc can be full, half or empty', () => {
  expect(arc(10, 1)).toBe('M0 -10A10 10 0 1 1 0 10A10 10 0 1 1 0 -10');
  expect(arc(10, 0.99999)).toBe(arc(10, 1));
  expect(arc(10, 0.5)).toBe('M0 -10A10 10 0 0 1 0 10');
  expect(arc(10, 0.75)).toBe('M0 -10A10 10 0 1 1 -10 0');
  expect(arc(10, 0)).toBe('');
});

test('a message path ends at the circles of its servers and is shifted to the right', () => {
  const [start, end] = shorten({ x: 0, y: 0 }, { x: 100, y: 0 }, 10, 20, 5);
  expect(start).toEqual({ x: 10, y: 5 });
  expect(end).toEqual({ x: 80, y: 5 });
});

test('links end at the edge of a client’s box', () => {
  expect(edgePoint({ x: 0, y: 0, width: 100, height: 40 }, { x: 50, y: 500 })).toEqual({ x: 50, y: 40 });
  expect(edgePoint({ x: 0, y: 0, width: 100, height: 40 }, { x: 500, y: 20 })).toEqual({ x: 100, y: 20 });
});

test('converting time to pixels and back gives the same time', () => {
  const scale = { fromUs: 900_000, toUs: 1_400_000, left: 56, right: 1328 };
  expect(xOf(scale, 900_000)).toBe(56);
  expect(xOf(scale, 1_400_000)).toBe(1328);
  expect(usAt(scale, xOf(scale, 1_284_600))).toBeCloseTo(1_284_600);
});

test('ticks have round values and enough space for their labels', () => {
  const scale = { fromUs: 903_000, toUs: 1_400_000, left: 0, right: 1000 };
  const { stepUs, at } = ticks(scale, 84);
  expect(stepUs).toBe(50_000);
  expect(at[0]).toBe(950_000);
  expect(at).toHaveLength(10);
  expect(ticks({ ...scale, toUs: 903_400 }, 84).stepUs).toBe(50);
  expect(ticks({ ...scale, toUs: 60_903_000 }, 84).stepUs).toBe(10_000_000);
});

test('the lanes of the space-time diagram fit into its height', () => {
  for (const [servers, clients] of [
    [1, 0],
    [5, 1],
    [5, 2],
    [9, 9],
  ] as const) {
    for (const more of [0, 40, 300]) {
      const height = minSpaceTimeHeight(servers, clients) + more;
      const plan = layOutSpaceTime(servers, clients, { width: 800, height }, 0, 1);
      expect(plan.lanes).toHaveLength(servers + clients);
      expect(Math.max(...plan.lanes) + plan.barHeight / 2, `${servers} + ${clients}`).toBeLessThanOrEqual(
        plan.bottom,
      );
      expect(plan.lanes.every((y, i) => i === 0 || y - (plan.lanes[i - 1] as number) >= 17.9)).toBe(true);
    }
  }
});

test('a message path goes around a server in its way, on the shorter side', () => {
  const [start, end] = [
    { x: 0, y: 0 },
    { x: 200, y: 0 },
  ];
  const free = pathAround(start, end, [{ x: 100, y: 60 }], 40);
  expect(pointOnPath(free, 0.5)).toEqual({ x: 100, y: 0, turn: 0 });
  const bent = pathAround(start, end, [{ x: 100, y: 10 }], 40);
  expect(pointOnPath(bent, 0.5)).toEqual({ x: 100, y: -30, turn: 0 });
  expect(pointOnPath(bent, 0)).toMatchObject(start);
  expect(pointOnPath(bent, 1)).toMatchObject(end);
  const other = pathAround(start, end, [{ x: 60, y: -5 }], 40);
  expect(
    pointOnPath(other, 0.3).y,
    'the path passes below a server that is above the straight line',
  ).toBeGreaterThan(30);
});
