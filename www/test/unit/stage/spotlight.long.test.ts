// @vitest-environment happy-dom

// The cluster and the logs of the stage draw a sign for each field of the spotlight.

import { render, type TemplateResult } from 'lit-html';
import { describe, expect, test, vi } from 'vitest';
import { clusterDiagram } from '../../../diagrams/cluster/cluster.ts';
import { BESIDE_CLUSTER, stageLogs } from '../../../diagrams/logs/stage-logs.ts';
import type { Spotlight } from '../../../diagrams/spotlight.ts';
import type { Frame, ServerFrame } from '../../../generated/engine.ts';
import type { Statement } from '../../../run/explain/claims.ts';
import { spotlightOf } from '../../../stage/state/spotlight.ts';
import { startEngine } from '../../engine.ts';
import { aClient, aFrame, aLog, aMessage, anOp, aServer, aUi, timer } from '../../frames.ts';
import { stage } from '../../stage.ts';

const upTo = (n: number): number[] => Array.from({ length: n }, (_, i) => i + 1);

function drawing(template: TemplateResult) {
  const container = document.createElement('div');
  render(template, container);
  const all = (selector: string) => [...container.querySelectorAll(selector)];
  return {
    texts: (selector: string) => all(selector).map(({ textContent }) => textContent.trim()),
    values: (selector: string, name: string) => all(selector).map((part) => part.getAttribute(name)),
  };
}

const cluster = (frame: Frame, spotlight: Spotlight = {}) =>
  drawing(clusterDiagram(frame, aUi(550, 316, { isOnStage: true, isEnlarged: true, spotlight }), () => {}));
const logs = (frame: Frame, spotlight: Spotlight = {}) =>
  drawing(stageLogs(frame, aUi(270, 290, { isOnStage: true, spotlight }), BESIDE_CLUSTER, () => {}));

const led = (leader: Partial<ServerFrame>, others: Partial<ServerFrame> = {}, count = 5): Frame =>
  aFrame(
    upTo(count).map((n) =>
      aServer(n, { term: 1, ...(n === 1 ? { role: 'leader', ...leader } : { ...timer(0.5), ...others }) }),
    ),
    { clients: [aClient(1)] },
  );
const withLog = (words: string): Partial<ServerFrame> => ({
  log: aLog(words),
  lastIndex: aLog(words).length,
});
const WRITES = upTo(10)
  .map((n) => `1:x=${n}`)
  .join(' ');

describe('the cluster', () => {
  test('highlights the named servers and clients', () => {
    const drawn = cluster(led({}), { names: ['S2', 'S4'] });
    expect(drawn.texts('.unmarked .name')).toEqual(['S1', 'S3', 'S5', 'C1']);
    expect(drawn.values('.marked', 'aria-label')).toEqual(
      ['S2', 'S4'].map((id) => `${id}, term 1, follower, in the spotlight`),
    );
    expect(drawn.texts('.highlighted .name')).toEqual(['S2', 'S4']);
    expect(cluster(led({})).texts('.unmarked, .marked, .highlighted')).toEqual([]);
    expect(cluster(led({}, {}, 2), { names: ['S1', 'S2'] }).texts('.highlighted')).toEqual([]);
  });

  test('shows a value below its server, and can keep the room for it', () => {
    const storing = (n: number) => ({ lastApplied: n, state: [{ key: 'x', value: String(n) }] });
    const frame = led(storing(2), storing(1), 3);
    const drawn = cluster(frame, { key: 'x', unnamed: ['terms'] });
    expect(drawn.texts('.value')).toEqual(['x=2', 'x=1', 'x=1']);
    expect(drawn.texts('.old, .stored, .in-term')).toEqual([]);
    const without = cluster(frame, { keptLines: 1 });
    expect(drawn.values('.server', 'transform')).toEqual(without.values('.server', 'transform'));
  });

  test('can show all values of a server', () => {
    const state = [
      { key: 'x', value: '3' },
      { key: 'y', value: '2' },
    ];
    const frame = led({ state }, { state }, 2);
    expect(cluster(frame, { key: 'x', hasAllKeys: true }).texts('.value')).toEqual(['x=3 y=2', 'x=3 y=2']);
  });

  test('shows each running server’s value of the latest key beside its term', () => {
    const storing = (value: string) => ({
      state: [
        { key: 'x', value: '1' },
        { key: 'y', value },
      ],
    });
    const frame = aFrame([
      aServer(1, { term: 1, role: 'leader', ...storing('3') }),
      aServer(2, { term: 1, ...storing('2') }),
      aServer(3, { term: 1, state: [{ key: 'x', value: '1' }] }),
      aServer(4, { term: 1, up: false }),
    ]);
    const drawn = drawing(
      clusterDiagram(frame, aUi(550, 316, { isEnlarged: true, latestKey: 'y' }), () => {}),
    );
    expect(drawn.texts('.latest')).toEqual(['y=3', 'y=2', 'x=1']);
    expect(drawn.texts('.in-term')).toHaveLength(4);
    expect(drawn.values('.server', 'transform')).toEqual(cluster(frame).values('.server', 'transform'));
  });

  test('names all servers of a side, also those that are drawn as one', () => {
    const ids = upTo(12).map((n) => `S${n}`);
    const frame = { ...led({}, {}, 12), clients: [], groups: [ids.slice(0, 11), ids.slice(11)] };
    const sides = cluster(frame).values('.island', 'aria-label');
    const side = sides.find((one) => one?.startsWith('Side of S1 ')) ?? '';
    const [, singles = '', more] = /^Side of (.+) and (\d+) more servers: /.exec(side) ?? [];
    expect(singles.split(' ').length + Number(more)).toBe(11);
  });

  test('shows the vote of a server in the spotlight before its fault', () => {
    const frame = led({}, { votedFor: 'S1', leader: null, stalled: true }, 3);
    expect(cluster(frame, { names: ['S2'] }).texts('.marked .detail')).toEqual([
      'voted for S1',
      'disk stalls',
    ]);
  });

  test('counts no votes before the candidate’s own is on disk', () => {
    expect(cluster(led({ role: 'candidate', votes: [] })).texts('.detail')).toEqual(['votes for itself']);
    expect(cluster(led({ role: 'candidate', votes: ['S1'] })).texts('.detail')).toEqual(['1 of 5 votes']);
  });

  test('draws a named server of a large cluster by itself', () => {
    expect(cluster(led({}, {}, 50), { names: ['S37'] }).texts('.marked .name')).toEqual(['S37']);
  });

  test('leaves out what is not named yet, and the servers keep their places', () => {
    const frame = { ...led({}), messages: [aMessage('Request', 'C1', 'S1', 0.5)] };
    const [calm, whole] = [cluster(frame, { unnamed: ['clients', 'timers', 'terms'] }), cluster(frame)];
    for (const part of ['.client', '.message', '.timer', '.in-term']) {
      expect(calm.texts(part), part).toEqual([]);
      expect(whole.texts(part), part).not.toEqual([]);
    }
    expect(calm.values('.server', 'transform')).toEqual(whole.values('.server', 'transform'));
  });

  test('shows the votes that elected a leader', () => {
    const frame = led({ votes: ['S1', 'S2', 'S5'] });
    expect(cluster(frame).texts('.vote')).toEqual([]);
    const drawn = cluster(frame, { votesOf: ['S1'] });
    expect(drawn.texts('.vote.given')).toHaveLength(3);
    expect(drawn.values('.leader', 'aria-label')[0]).toContain('3 of 5 votes');
  });

  test('shows a lease as a bar that runs out', () => {
    const bar = (leader: Partial<ServerFrame>) => cluster(led(leader), { hasLeases: true });
    const length = (leaseLeft: number) =>
      Number(bar({ leaseLeft }).values('.lease:not(.over) .left', 'width')[0]);
    expect(length(25)).toBeCloseTo(length(100) / 4, 0);
    expect(length(25)).toBeGreaterThan(5);
    expect(bar({}).texts('.lease.over text')).toEqual(['no lease']);
    expect(cluster(led({ leaseLeft: 50 })).texts('.lease')).toEqual([]);
  });

  test('marks a value as old if a later entry has replaced it', () => {
    const has = (value: string, lastApplied: number) => ({ state: [{ key: 'x', value }], lastApplied });
    const drawn = cluster(led(has('10', 2), has('12', 4), 3), { key: 'x' });
    expect(drawn.texts('.value:not(.old)')).toEqual(['x=12', 'x=12']);
    expect(drawn.texts('.value.old')).toEqual([expect.stringMatching(/^x=10 /)]);
    expect(cluster(led(has('10', 2), has('10', 4)), { key: 'x' }).texts('.old')).toEqual([]);
  });

  test('shows only the links that carry a message or are cut', () => {
    const frame = {
      ...led({}),
      messages: [aMessage('Heartbeat', 'S1', 'S3', 0.5)],
      cuts: [{ from: 'S4', to: 'S2' }],
    };
    expect(cluster(frame).values('.link:not(.idle)', 'aria-label')).toEqual([
      'Link S1 to S3',
      'Link S2 to S4, cut in the other direction',
    ]);
  });

  test('keeps a stale answer in sight while the next operation of its client runs', () => {
    const last = anOp('C1', 'get x', { outcome: 'ok', value: '1', stale: true, returnedUs: 9 });
    const said = (invokedUs: number) =>
      cluster({
        ...led({}),
        clients: [aClient(1, { last, current: anOp('C1', 'put x=3', { invokedUs }) })],
      }).texts('.operation');
    expect([said(9), said(10)]).toEqual([['x=1 · stale'], ['x=3 · waits']]);
  });
});

describe('the logs', () => {
  test('give each entry its term, once terms are named', () => {
    const frame = led(withLog('2:x=1 4:x=2 5:no-op'));
    expect(logs(frame).texts('.entry .of-term')).toEqual(['2', '4', '5']);
    expect(logs(frame, { unnamed: ['terms'] }).texts('.of-term, .term-sample')).toEqual([]);
  });

  test('scroll to marked and removed entries, and say how many follow', () => {
    const frame = led(withLog(WRITES));
    const marked = logs(frame, { entries: (_, { text }) => text === 'x=2' });
    expect(marked.texts('.marked .content')).toEqual(['x=2']);
    expect(marked.texts('.unmarked .content')).toEqual(['x=3', 'x=4', 'x=5']);
    expect(marked.texts('.after')).toEqual(['+5']);
    const removed = logs(frame, { removed: [{ server: 'S1', index: 3, term: 1, text: 'y=11' }] });
    expect(removed.texts('.removed')).toEqual(['y=11']);
    expect(removed.texts('.log-index')[0]).toBe('3');
  });

  test('show only terms if that brings all subjects into view, or if no entry has a content', () => {
    const all = (count: number) => upTo(count).map(String);
    expect(
      logs(led(withLog(WRITES)), { entries: () => true })
        .texts('.log-index')
        .slice(0, 10),
    ).toEqual(all(10));
    const figure7 = logs(
      led(
        withLog([1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7].map((term, i) => `${term}:k${i + 1}=${term}`).join(' ')),
      ),
    );
    expect(figure7.texts('.log-index')).toEqual(all(12));
    expect(figure7.texts('.of-term').join('')).toBe('111445566677');
  });

  test('show initial entries as terms, also if there is room for their contents', () => {
    const drawn = logs(led(withLog('1:k1=1 3:k2=3 4:no-op')));
    expect(drawn.texts('.entry text')).toEqual(['1', '3', '4']);
  });

  test('put the term above the content, or before it in low rows', () => {
    const frame = led(withLog('12:x=10'));
    const high = logs(frame);
    expect(high.values('.of-term', 'x')).toEqual(high.values('.content', 'x'));
    expect(Number(high.values('.content', 'y')[0]) - Number(high.values('.of-term', 'y')[0])).toBeGreaterThan(
      10,
    );
    const drawn = drawing(stageLogs(frame, aUi(270, 110, { isOnStage: true }), BESIDE_CLUSTER, () => {}));
    const divider = Number.parseFloat(drawn.values('.term-divider', 'd')[0]?.slice(1) ?? '');
    expect(drawn.texts('.entry text')).toEqual(['12', 'x=10']);
    expect(Number(drawn.values('.of-term', 'x')[0])).toBeLessThan(divider);
    expect(Number(drawn.values('.content', 'x')[0])).toBeGreaterThan(divider);
  });

  test('count the voters of a configuration, whatever its label says', () => {
    const configuration = { voters: ['S1', 'S2', 'S3'], outgoing: [], learners: [] };
    const cell = {
      index: 1,
      term: 1,
      kind: 'configuration',
      text: '北京→上海、广州、深圳',
      configuration,
    } as const;
    expect(logs(led({ log: [cell], lastIndex: 1 })).texts('.content')).toEqual(['3 voters']);
  });

  test('label one nextIndex, and explain its triangle', () => {
    const progress = ['S2', 'S3'].map(
      (server) => ({ server, nextIndex: 3, matchIndex: 0, state: 'probe', flying: 0 }) as const,
    );
    const drawn = logs(led({ ...withLog('1:x=1 1:x=2'), progress }), { nextIndexOf: ['S3'] });
    expect(drawn.texts('[aria-label="Log of S3"] .next-index')).toEqual(['nextIndex 3']);
    expect(drawn.texts('.next-index')).toHaveLength(1);
    expect(drawn.texts('.log-legend text')).toContain('nextIndex');
  });

  test('have a legend once there is an entry', () => {
    expect(logs(led({})).texts('.log-legend')).toEqual([]);
    expect(logs(led(withLog('1:x=1'))).texts('.log-legend .start')).toEqual([
      'committed',
      'not known to be committed',
      'term of the entry',
    ]);
  });

  test('explain the term without a digit, which would read as a value', () => {
    expect(logs(led(withLog('1:x=1 2:x=2 10:x=3'))).texts('.term-sample')).toEqual(['n']);
  });

  test('draw the entries of a crashed server as it knew them when it stopped', () => {
    const drawn = logs(led({ ...withLog('1:no-op 1:x=1'), up: false, role: 'follower', committedAtStop: 1 }));
    expect([drawn.texts('.committed .content'), drawn.texts('.open .content')]).toEqual([['no-op'], ['x=1']]);
  });
});

test('the stage shows a removed entry that is far from the end of the logs', async () => {
  await startEngine();
  const script = `raft 1;servers 3;clients 2
    @0ms timeout S1;@100ms partition S1 C1 | S2 S3 C2;@110ms C1 put y=1 via S1;@120ms timeout S2
    @200ms load C2 put every 60ms;@1700ms load C2 stop;@2500ms heal;@4s end`;
  const { dispatch, view } = stage(script, 2_500_000);
  const removes = ({ claims }: Statement) => claims?.some(({ type }) => type === 'removed');
  const step = await vi.waitUntil(() => view().narration?.steps.find(removes), {
    interval: 0,
    timeout: 60_000,
  });
  dispatch({ type: 'stepChosen', atUs: step.atUs, playing: false });
  const { frame } = view();
  expect(frame.servers[1]?.lastIndex).toBeGreaterThan(20);
  const drawn = logs(frame, spotlightOf(step));
  expect(drawn.texts('.removed')).toEqual(['y=1']);
  expect(drawn.texts('[aria-label^="Log of S2"] .content')[0]).toBe('no-op');
});

test('the legend of an exported cluster names copies and held messages only if there are any', () => {
  const legend = (marks = {}) => {
    const frame = { ...led({}), messages: [aMessage('RequestVote', 'S1', 'S2', 0.5, marks)] };
    return drawing(clusterDiagram(frame, aUi(700, 400), () => {}))
      .texts('.legend')
      .join();
  };
  expect(legend()).not.toMatch(/copy|held/);
  expect(legend({ copy: true })).toContain('copy');
  expect(legend({ heldUs: 0 })).toContain('held');
});
