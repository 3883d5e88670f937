// @vitest-environment happy-dom

// The pictures of a figure obey its names, language, hidden parts and layers.

import '../../../diagrams/appearance/all-layers.ts';
import { render, type TemplateResult } from 'lit-html';
import { beforeAll, describe, expect, test } from 'vitest';
import { type AppearanceFields, appearanceOf } from '../../../diagrams/appearance/build.ts';
import { clusterHeight } from '../../../diagrams/appearance/cluster-layout.ts';
import { labelOf, withNames } from '../../../diagrams/appearance.ts';
import { clusterDiagram, layoutOf } from '../../../diagrams/cluster/cluster.ts';
import { areApart } from '../../../diagrams/cluster/layout.ts';
import { boxesOf } from '../../../diagrams/cluster/server-room.ts';
import { overlap } from '../../../diagrams/geometry.ts';
import { DETAILS } from '../../../diagrams/logs/details.ts';
import { stageLogs } from '../../../diagrams/logs/stage-logs.ts';
import { arrowAt, arrowCount } from '../../../diagrams/message-rows.ts';
import { spaceTimeDiagram } from '../../../diagrams/space-time/space-time.ts';
import type { Spotlight } from '../../../diagrams/spotlight.ts';
import { KINDS } from '../../../generated/engine.ts';
import { pictureLabels } from '../../../stage/state/wording.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { withoutKeptTerms } from '../../english-terms.ts';
import { aClient, aFrame, aServer, aUi } from '../../frames.ts';

beforeAll(startEngine);

function drawing(template: TemplateResult) {
  const container = document.createElement('div');
  render(template, container);
  const all = (selector: string) => [...container.querySelectorAll(selector)];
  return {
    texts: (selector = 'text') => all(selector).map(({ textContent }) => textContent.trim()),
    spoken: (selector = '[aria-label]') => all(selector).map((part) => part.getAttribute('aria-label')),
  };
}

function figure(lines: string, ms: number, fields: AppearanceFields, spotlight: Spotlight = {}) {
  const session = ENGINE.open(`raft 1;${lines}`);
  const atUs = ms * 1000;
  while (session.playTo(atUs, 100) < atUs) {}
  const frame = session.frame(1, 12);
  const ui = aUi(650, 400, {
    isOnStage: true,
    atUs,
    spotlight,
    appearance: appearanceOf(fields),
    window: { fromUs: 0, toUs: atUs },
  });
  const data = {
    frame,
    arrows: session.arrows(0, atUs),
    lanes: session.lanes(0, atUs),
    chain: new Set<number>(),
  };
  return {
    arrows: data.arrows,
    layout: layoutOf(frame, ui),
    cluster: () => drawing(clusterDiagram(frame, ui, () => {})),
    logs: () =>
      drawing(stageLogs(frame, ui, { layers: DETAILS, hasIndexes: true, hasCopies: true }, () => {})),
    spaceTime: () => drawing(spaceTimeDiagram(data, ui, () => {})),
  };
}

const LED = 'servers 3;set latency 10ms;@0ms timeout S1';
const WRITE = `${LED};@100ms C1 put x=1 via S1`;
const JOINT = 'servers 4;voters 3;set latency 10ms;@0ms timeout S1;@100ms learner S4;@200ms voters S1 S2 S4';
const FAULTS = `set drift S2 5%;${WRITE};@200ms C1 del x;@260ms C1 get x;@400ms partition S1 | S2;@410ms pause S3;@420ms crash S2`;

test.each<[number, string]>([
  ...[5, 15, 115, 145, 215, 275, 450].map((ms): [number, string] => [ms, FAULTS]),
  [205, `${JOINT};@201ms partition S1 S2 | S3 S4`],
  [125, 'protocol two-phase-commit;servers 3;@100ms C1 put x=1'],
])('with Chinese labels and names, no picture has an English word or an id at %i ms', (ms, lines) => {
  const names = { S1: '甲', S2: '乙', S3: '丙', S4: '丁', C1: '客户端' };
  const fields = { names, labels: pictureLabels({ lang: 'zh-CN' }), show: ['links', 'voters', 'disks'] };
  const { cluster, logs, spaceTime } = figure(lines, ms, fields, { key: 'x', hasLeases: true });
  for (const { texts, spoken } of [cluster(), logs(), spaceTime()]) {
    expect(texts()).toContain('甲');
    expect(texts().filter((text) => /[a-z]{2}/i.test(withoutKeptTerms(text).replace(/\bms\b/, '')))).toEqual(
      [],
    );
    expect(
      [...texts('text, title'), ...spoken()].filter((text) => /\b[SC]\d(?!\.\d)/.test(text ?? '')),
    ).toEqual([]);
  }
});

test('an author’s noun holds in longer labels, and an unknown language gives English', () => {
  const ui = (lang: string) => ({
    appearance: appearanceOf({
      labels: pictureLabels({ lang, labels: { leader: 'primary', term: 'epoch' } }),
    }),
  });
  expect(labelOf(ui('de'), 'leader of term #', 2)).toBe('primary of epoch 2');
  expect(labelOf(ui('zh-TW'), 'crashed')).toBe('crashed');
  expect(labelOf(ui('zh'), 'stale leader')).toBe('旧 primary');
});

test('names replace whole ids once, and no values', () => {
  const appearance = appearanceOf({ names: { S1: 'S2', S2: '$&' } });
  expect(withNames({ appearance }, 'S1 sends x=S1 to S2 and S12.')).toBe('S2 sends x=S1 to $& and S12.');
  expect(withNames({ appearance }, 'S1 has “Upload to S1”. Write “crash S1” first.')).toBe(
    'S2 has “Upload to S1”. Write “crash S2” first.',
  );
  expect(withNames({ appearance }, 'put x=1 as "to S1" to S1')).toBe('put x=1 as "to S1" to S2');
});

describe('hide', () => {
  test.each([
    ['timers', 'cluster', '.timer'],
    ['roles', 'cluster', '.role'],
    ['term-numbers', 'cluster', '.in-term'],
    ['term-numbers', 'logs', '.in-term, .of-term'],
    ['clients', 'cluster', '.client'],
    ['clients', 'spaceTime', '.client, .op, .of-client'],
    ['legend', 'logs', '.log-legend text'],
  ] as const)('%s in the picture %s', (what, picture, selector) => {
    expect(figure(WRITE, 160, {})[picture]().texts(selector)).not.toEqual([]);
    expect(
      figure(WRITE, 160, { hide: [what] })
        [picture]()
        .texts(selector),
    ).toEqual([]);
  });

  test('heartbeats and their replies, but not commits or the replies to entries', () => {
    const messages = (ms: number, fields: AppearanceFields) =>
      figure(WRITE, ms, fields).cluster().spoken('.message');
    for (const ms of [90, 230]) {
      expect(messages(ms, {})).toHaveLength(2);
      expect(messages(ms, { hide: ['heartbeats'] })).toEqual([]);
    }
    for (const ms of [80, 128]) expect(messages(ms, { hide: ['heartbeats'] })).toHaveLength(2);
    const rows = figure(WRITE, 400, {}).arrows;
    const arrows = Array.from({ length: arrowCount(rows) }, (_, i) => arrowAt(rows, i));
    const kinds = arrows.filter(({ isHeartbeat }) => !isHeartbeat).map(({ kind }) => KINDS[kind]);
    expect(
      kinds.filter((kind) => kind === 'Heartbeat'),
      'two commits to each follower',
    ).toHaveLength(4);
    expect(kinds.filter((kind) => kind === 'AppendEntriesReply')).toHaveLength(4);
  });
});

describe('layers', () => {
  test('links work, are broken or go one way, and the spotlight marks one with its ends', () => {
    const cuts = `${LED};@50ms cut S1->S3;@50ms cut S3->S1;@50ms cut S2->S3`;
    const { texts, spoken } = figure(
      cuts,
      60,
      { show: ['links'] },
      { links: [{ from: 'S2', to: 'S1' }] },
    ).cluster();
    for (const sign of ['.works.marked', '.broken .sign', '.one-way .sign', '.glow'])
      expect(texts(sign), sign).toHaveLength(1);
    expect(texts('.server.unmarked .name')).toEqual(['S3']);
    expect(spoken('.link')).toContain('Link S1 to S2, in the spotlight');
  });

  test('a partition through a region divides it, and regions on one side reach each other', () => {
    const regions = [
      { name: 'north', members: ['S1'] },
      { name: 'south', members: ['S2', 'S3'] },
    ];
    const { cluster, layout } = figure(`${LED};@50ms partition S1 S2 | S3`, 60, {
      show: ['regions'],
      regions,
      names: { north: 'Oslo' },
    });
    expect(cluster().spoken('.island')).toEqual([
      'Side of S1: Oslo, 2 of 3, a majority',
      'Side of S2: south, 2 of 3, a majority',
      'Side of S3: south, 1 of 3, no majority',
    ]);
    expect([areApart('S1', 'S2', layout), areApart('S2', 'S3', layout)]).toEqual([false, true]);
  });

  test('joint consensus counts both sets of voters, and each configuration reads differently', () => {
    const fields = { show: ['voters'] };
    expect(figure(`${JOINT};@201ms crash S2 S4`, 260, fields).cluster().spoken('.voters')).toEqual([
      'old voters S1, S2, S3: 2 of 3 reachable ✓',
      'new voters S1, S2, S4: 1 of 3 reachable ✗ no majority',
    ]);
    expect(figure(JOINT, 210, fields).cluster().texts('.voters text')).toEqual([
      'old voters: 1 of 3 confirmed',
      'new voters: 1 of 3 confirmed',
    ]);
    const done = figure(JOINT, 300, fields);
    expect(done.cluster().spoken('.voters')).toEqual(['voters S1, S2, S4: 3 of 3 reachable ✓']);
    expect(done.logs().texts('.leader .content')).toEqual([
      'no-op',
      'learner S4',
      'voters 1,2,3→1,2,4',
      'voters 1,2,4',
    ]);
  });

  test('an entry and a vote reach the disk with the fsync, and a power failure empties the memory', () => {
    const at = (ms: number) =>
      figure(`set fsync 20ms;${WRITE};@133ms power-off S3`, ms, { show: ['disks'] }).cluster();
    expect(at(5).texts('.stores .note').slice(0, 2)).toEqual(['term 1, vote S1', 'term 0']);
    expect(at(135).spoken('.stores')).toEqual([
      'Entries of S1: 2 in memory, 2 on disk',
      'Entries of S2: 2 in memory, 1 on disk',
      'Entries of S3: 0 in memory, 1 on disk',
    ]);
    // S1's memory and disk, S2's memory and disk, and S3's disk.
    expect(at(135).texts('.stores .content').join(' ')).toBe('no-op x=1 no-op x=1 no-op x=1 no-op no-op');
  });
});

test.each([1, 2, 3, 4, 5, 7, 9, 30])(
  '%i servers fit into the height of their figure, whole and split',
  (count) => {
    const whole = aFrame(
      Array.from({ length: count }, (_, i) => aServer(i + 1)),
      { clients: [aClient(1), aClient(2)] },
    );
    const ids = [...whole.servers, ...whole.clients].map(({ id }) => id);
    const split = [ids.slice(0, 2), ids.slice(2)];
    const regions = [0, 1, 2].map((n) => ({
      name: `region ${n}`,
      members: ids.filter((_, i) => i % 3 === n),
    }));
    for (const name of ['A', 'etcd-frankfurt-1', '京'.repeat(16)])
      for (const show of [[], ['regions'], ['voters']])
        for (const width of [650, 334]) {
          const names = Object.fromEntries(ids.map((id) => [id, name]));
          const given = { isOnStage: true, appearance: appearanceOf({ names, show, regions }) };
          const ui = aUi(width, clusterHeight(whole, aUi(width, 0, given), [split]), given);
          for (const groups of [null, split]) {
            const layout = layoutOf({ ...whole, groups }, ui);
            const boxes = [...layout.servers.flatMap((at) => boxesOf(at, layout)), ...layout.clients];
            const faults = boxes.filter(
              (box, i) =>
                Math.min(
                  box.x,
                  box.y,
                  layout.size.width - box.x - box.width,
                  layout.size.height - box.y - box.height,
                ) < 0 || boxes.slice(0, i).some((other) => overlap(box, other)),
            );
            const context = `${name}, ${show}, ${width} px, ${groups}`;
            expect(faults, context).toEqual([]);
            expect(width / layout.size.width, context).toBeGreaterThan(0.84);
          }
        }
  },
);

test('in a low picture, servers with short names get small instead of the whole drawing', () => {
  const frame = aFrame(
    [1, 2, 3].map((n) => aServer(n)),
    { clients: [aClient(1)] },
  );
  const appearance = appearanceOf({ names: { S1: 'A', S2: 'B', S3: 'C' } });
  expect(layoutOf(frame, aUi(650, 100, { appearance })).size).toEqual({ width: 650, height: 100 });
});

test('on a phone, partitions of five servers keep a figure below half of the screen', () => {
  const frame = aFrame(
    [1, 2, 3, 4, 5].map((n) => aServer(n)),
    { clients: [aClient(1)] },
  );
  const partitions = ['S1 S2|S3 S4 S5', 'S1 C1|S2 S3 S4 S5'].map((text) =>
    text.split('|').map((side) => side.split(' ')),
  );
  const ui = aUi(334, 0, { isOnStage: true, appearance: appearanceOf({}) });
  expect(clusterHeight(frame, ui, partitions)).toBeLessThan(400);
});
