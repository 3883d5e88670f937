// @vitest-environment happy-dom

// The layout of the cluster with any partition, what its islands and clients say, and the logs beside it.

import { render, type TemplateResult } from 'lit-html';
import { describe, expect, test } from 'vitest';
import { clientBounds, clientLines } from '../../../diagrams/cluster/client.ts';
import { clusterDiagram, layoutOf } from '../../../diagrams/cluster/cluster.ts';
import { censusOf } from '../../../diagrams/cluster/islands.ts';
import { type ClusterLayout, groundOf } from '../../../diagrams/cluster/layout.ts';
import { pathOf } from '../../../diagrams/cluster/message-paths.ts';
import { isBlocked, sideOf } from '../../../diagrams/cluster/partition-sides.ts';
import { boxesOf } from '../../../diagrams/cluster/server-room.ts';
import { membersOf } from '../../../diagrams/cluster/zones.ts';
import { type Box, overlap } from '../../../diagrams/geometry.ts';
import { alikeOf, summarizeBySide } from '../../../diagrams/large-clusters.ts';
import { BESIDE_CLUSTER, stageLogs } from '../../../diagrams/logs/stage-logs.ts';
import type { Size } from '../../../diagrams/types.ts';
import { DEFAULT_SIZES } from '../../../features/share/export/picture.ts';
import type { Frame, ServerFrame } from '../../../generated/engine.ts';
import { splitCommand } from '../../../run/scenario/instructive.ts';
import { STORY_SHAPES } from '../../../stage/panels/stage/shapes.ts';
import { aClient, aConfiguration, aFrame, aLog, anOp, aServer, aUi } from '../../frames.ts';
import { randomOf } from '../../truth/interventions.ts';

const upTo = (n: number): number[] => Array.from({ length: n }, (_, i) => i + 1);
const sides = (text: string): string[][] => text.split(' | ').map((side) => side.split(' '));

const cluster = (
  servers: number,
  clients: number,
  given: (n: number) => Partial<ServerFrame> = () => ({}),
): Frame =>
  aFrame(
    upTo(servers).map((n) => aServer(n, given(n))),
    { clients: upTo(clients).map((n) => aClient(n)) },
  );

/** A cluster of any size, with any partition that the language can say, or without one. */
function randomFrame(seed: number): Frame {
  const below = randomOf(seed);
  const frame = cluster(
    below(8) === 0 ? 10 + below(92) : 1 + below(9),
    below(2) === 0 ? below(3) : below(10),
    () => ({ up: below(6) > 0 }),
  );
  const groups: string[][] = upTo(below(4) === 0 ? 1 + below(18) : 1 + below(3)).map(() => []);
  const unplaced = below(2);
  for (const { id } of [...frame.servers, ...frame.clients])
    groups[below(groups.length + unplaced)]?.push(id);
  const filled = groups.filter(({ length }) => length > 0);
  return { ...frame, groups: filled.length > 1 ? filled : null };
}

const contains = (outer: Box, { x, y, width, height }: Box): boolean =>
  x >= outer.x - 0.1 &&
  y >= outer.y - 0.1 &&
  x + width <= outer.x + outer.width + 0.1 &&
  y + height <= outer.y + outer.height + 0.1;

/** What is wrong with a layout. */
function faultsOf(whole: Frame, drawn: Frame, layout: ClusterLayout): string[] {
  const { names, grounds } = layout;
  const faults: string[] = [];
  const demand = (holds: boolean, what: string) => holds || faults.push(what);
  demand(
    names.join() === [...drawn.servers, ...drawn.clients].map(({ id }) => id).join(),
    'everybody is drawn',
  );
  const covered = [...layout.servers.map((at) => boxesOf(at, layout)), ...layout.clients.map((box) => [box])];
  for (const [i, ground] of grounds.entries()) {
    demand(contains({ x: 0, y: 0, ...layout.size }, ground.box), `ground ${i} is in the diagram`);
    demand(
      !grounds.slice(i + 1).some(({ box }) => overlap(box, ground.box)),
      `ground ${i} overlaps no other`,
    );
    const all = membersOf(ground).flatMap((name) => {
      const server = drawn.servers.find(({ id }) => id === name);
      return server ? alikeOf(server) : [name];
    });
    const side = sideOf(all[0] ?? '', whole);
    demand(
      all.every((name) => sideOf(name, whole) === side),
      `ground ${i} is one side`,
    );
    demand(
      side < 0 ? ground.kind !== 'island' : all.length === whole.groups?.[side]?.length,
      `ground ${i} is a whole side`,
    );
  }
  for (const [i, from] of names.entries()) {
    const { box, heading } = groundOf(from, layout) as (typeof grounds)[number];
    const others = [heading, ...covered.slice(i + 1).flat()];
    for (const part of covered[i] ?? []) {
      demand(contains(box, part), `${from} is inside its ground`);
      demand(!others.some((other) => overlap(part, other)), `${from} overlaps nothing`);
    }
    for (const to of names.slice(i + 1, i + 4)) {
      const path = pathOf(layout, { from, to });
      demand(
        path?.endsAtShore === isBlocked(from, to, whole),
        `a message from ${from} reaches ${to} if it can`,
      );
      if (path?.endsAtShore)
        demand(
          contains(box, { ...path.end, width: 0, height: 0 }),
          `${from} sends no further than the shore`,
        );
    }
  }
  return faults;
}

const ENLARGED: readonly Size[] = STORY_SHAPES.cluster.map(({ size }) => size);
/** The workbench from a phone to a large screen, embedded elements, storyboards and exported pictures. */
const PLAIN: readonly Size[] = [
  { width: 356, height: 400 },
  { width: 1100, height: 800 },
  { width: 375, height: 190 },
  { width: 250, height: 300 },
  { width: 236, height: 168 },
  DEFAULT_SIZES.cluster,
];
const SEEDS = process.env.SWEEP ? 1000 : 40;

describe.each([...ENLARGED, ...PLAIN])('at $width × $height', (size) => {
  const ui = aUi(size.width, size.height, { isEnlarged: ENLARGED.includes(size) });

  test('everybody is inside their island, and nothing overlaps', () => {
    for (const seed of upTo(SEEDS)) {
      const frame = randomFrame(seed + size.width * size.height);
      const faults = faultsOf(
        frame,
        summarizeBySide(frame, ui),
        layoutOf(frame, { ...ui, isSteady: ENLARGED.includes(size) && seed % 2 === 0 }),
      );
      expect(faults, `${frame.servers.length} servers, ${JSON.stringify(frame.groups)}`).toEqual([]);
    }
  });

  test('the usual partitions need not be scaled down', () => {
    const clients = size.width < 240 ? 0 : 2; // storyboards have no clients
    for (const text of [
      'S1 S2 C1 | S3 S4 S5 C2',
      'S1 S2 | S3 S4 S5',
      'S1 C1 | S2 S3 S4 S5 C2',
      'S1 S2 C1 | S3 | S4 S5 C2',
    ])
      expect(layoutOf({ ...cluster(5, clients), groups: sides(text) }, ui).size, text).toEqual(size);
  });
});

test('a client in no group stands between the islands', () => {
  const layout = layoutOf({ ...cluster(5, 1), groups: sides('S1 S2 | S3 S4 S5') }, aUi(550, 316));
  expect(layout.grounds.map(membersOf)).toEqual([['S1', 'S2'], ['C1'], ['S3', 'S4', 'S5']]);
  const [left = 0, middle = 0, right = 0] = layout.grounds.map(({ box }) => box.x);
  expect(left < middle && middle < right).toBe(true);
});

test('an island counts the voters that run and that it reaches', () => {
  const said = (text: string, frame: Frame) =>
    sides(text).map((side) => {
      const { counts, verdicts } = censusOf(side, { ...frame, groups: sides(text) });
      return `${counts[0]} ${verdicts[0]}`.trim();
    });
  const knowing = (voters: string, outgoing: string[] = []) => ({
    configuration: aConfiguration(voters.split(' '), outgoing),
  });
  const split = 'S1 S2 | S3 S4 S5';
  expect(said(split, cluster(5, 0))).toEqual(['2 of 5 no majority', '3 of 5 a majority']);
  expect(said('S1 S2 | S4 S5', cluster(5, 0))).toEqual(Array(2).fill('3 of 5, with S3 a majority'));
  expect(said('S1 S2 S3 S4 S5 | C1', cluster(5, 1))).toEqual(['5 of 5 a majority', 'no servers']);
  expect(
    said(
      split,
      cluster(5, 0, (n) => ({ up: n !== 4 })),
    )[1],
  ).toBe('2 of 5 up no majority');
  expect(
    said(
      split,
      cluster(5, 0, () => knowing('S1 S2 S3')),
    ),
  ).toEqual(['2 of 3 voters a majority', '1 of 3 voters no majority']);
  expect(
    said(
      split,
      cluster(5, 0, () => knowing('S3 S4 S5', ['S1', 'S2', 'S3'])),
    ),
  ).toEqual(['0 of 3 new, 2 of 3 old no majority', '3 of 3 new, 1 of 3 old no majority']);
  expect(
    said(split, {
      ...cluster(5, 0),
      sides: [{ hasMajority: true, canElect: true, canCommit: true, ...knowing('S1 S2 S3') }],
    }),
    'without joint consensus, each side may have a majority of the voters that it knows',
  ).toEqual(['2 of 3 voters a majority', '3 of 5 a majority']);
  expect(said('S1 | S2 S3', { ...cluster(3, 0), protocol: 'twoPhaseCommit' })).toEqual([
    '1 of 3 needs all',
    '2 of 3 needs all',
  ]);
});

const drawn = (template: TemplateResult, selector: string): string[] => {
  const container = document.createElement('div');
  render(template, container);
  return [...container.querySelectorAll(selector)].map(({ textContent }) => textContent.trim());
};

test('a client shows the value that it has read in the least room, and whether it is stale', () => {
  const last = anOp('C1', 'get x leader-local', { outcome: 'ok', value: '10', stale: true });
  const client = aClient(1, { last });
  for (const [width, height, lines] of [
    [140, 24, ['x=10 · stale']],
    [80, 34, ['x=10', 'stale']],
    [80, 20, ['x=10 ✗']],
  ] as const) {
    expect(clientLines(client, { x: 0, y: 0, width, height })).toEqual(lines);
    expect(clientBounds(client, { x: 0, y: 0, width, height }).width).toBeLessThanOrEqual(width);
  }
  const diagram = clusterDiagram({ ...cluster(3, 0), clients: [client] }, aUi(500, 400), () => {});
  expect(drawn(diagram, '.client.stale .operation')).toEqual(['x=10 · stale']);
});

describe('the logs beside the cluster', () => {
  const logs = (...texts: string[]) => {
    const frame = cluster(texts.length, 0, (n) => {
      const log = aLog(texts[n - 1] ?? '');
      return { log, lastIndex: log.length };
    });
    return stageLogs(frame, aUi(270, 290), BESIDE_CLUSTER, () => {});
  };

  test('show the end of long logs, and how many entries each has before it', () => {
    const long = logs(
      upTo(9)
        .map((n) => `1:x=${n}`)
        .join(' '),
      '1:x=1 1:x=2',
    );
    expect(drawn(long, '.log-index')).toEqual(['5', '6', '7', '8', '9']);
    expect(drawn(long, '.before')).toEqual(['+4', '+2']);
  });

  test('have columns that are wide enough for their values', () => {
    expect(drawn(logs('1:no-op 1:colour=green'), '.content')).toEqual(['no-op', 'colour=green']);
  });
});

test.each([3, 5, 7])('Split keeps the outermost of %i servers on their sides, whoever leads', (count) => {
  const whole = cluster(count, 2);
  const placesIn = (frame: Frame) => layoutOf(frame, aUi(550, 316)).servers.map(({ x }) => x);
  const before = placesIn(whole);
  const [left, right] = [before.indexOf(Math.min(...before)), before.indexOf(Math.max(...before))];
  for (const leader of whole.servers) {
    const servers = whole.servers.map((s) => ({
      ...s,
      role: s === leader ? ('leader' as const) : ('follower' as const),
    }));
    const [split] = splitCommand({ ...whole, servers }).filter((command) => command.type === 'partition');
    const after = placesIn({ ...whole, groups: split?.groups.map((group) => [...group]) ?? null });
    expect(after).not.toEqual(before);
    expect(after[left], leader.id).toBeLessThanOrEqual(after[right] as number);
  }
});
