// @vitest-environment happy-dom
// What the rows of the message flow say, how they fold, and the picture `flow`.

import { beforeAll, describe, expect, test } from 'vitest';
import { termOf } from '../../../diagrams/transmission.ts';
import { startEngine } from '../../engine.ts';
import { flowOf, sentences, unfolded } from '../../flow.ts';
import { figure } from '../../painted-figure.ts';

beforeAll(startEngine);

const run = (script: string, header = 'servers 3') =>
  `raft 1; ${header}; set latency 10ms; @0ms timeout S1; ${script}`;
/** Without the first election and its no-op. */
const told = (script: string, header?: string) => sentences(flowOf(run(script, header))).slice(2);

const WRITE = '@100ms C1 put x=1 via S1';

describe('rows', () => {
  test('a write takes three, and heartbeats none', () => {
    expect(told(`${WRITE}; @2s end`)).toEqual([
      'C1: put x=1; S1: arrived',
      'S1, term 1: append x=1; S1: counts itself; S2, S3: ok; committed',
      'S1: x=1 done; C1: arrived',
    ]);
  });

  test('only the first lost heartbeat gets one', () => {
    expect(told('@110ms crash S3; @2s end')).toEqual([
      'S3 crashed',
      'S1, term 1: heartbeat; S2: ok; S3: request lost',
    ]);
  });

  test('entries that are sent again after a repair do not cross the partition', () => {
    const rows = told(`@99ms isolate S3; ${WRITE}; @160ms heal; @400ms end`);
    expect(rows.filter((row) => /append|healed/.test(row))).toEqual([
      expect.stringMatching(/S2: ok; S3: request lost; committed$/),
      'network healed',
      'S1, term 1: append x=1; S3: ok; catching up',
    ]);
  });

  test('candidates that overlap are concurrent, and each refusal has its reason', () => {
    const [, second] = sentences(flowOf(run('@5ms timeout S2; @100ms end')));
    expect(second).toBe(
      'S2, term 1: vote? (concurrent); S2: counts itself; S1: no (voted for myself); S3: no (voted for S1); 1 of 3',
    );
  });

  test('an answer that arrives after a later band says so', () => {
    expect(told(`${WRITE}; @115ms crash S3; @150ms end`)[1]).toContain('S2: ok, arrives later');
  });

  test('a reply that waits for the disk stays in the row of its request', () => {
    expect(told(`@99ms set fsync 80ms; ${WRITE}; @400ms end`)).toContain(
      'S1, term 1: append x=1; S1: counts itself; S2, S3: ok; committed',
    );
  });

  test('a follower that has not answered the probe “must wait”, with the reason', () => {
    expect(told('@100ms crash S1; @101ms timeout S2; @300ms end').at(-1)).toContain(
      'S1: must wait (the leader does not know yet where their logs match)',
    );
  });

  test('an answer that comes after its client has given up is ignored', () => {
    expect(told(`${WRITE} within 35ms; @200ms end`).slice(2).sort()).toEqual([
      'C1 gives up (x=1)',
      'S1: x=1 done; C1: ignored',
    ]);
  });

  test('a learner does not count', () => {
    const rows = told(
      '@100ms learner S4; @300ms crash S2 S3; @310ms C1 put x=1 via S1; @400ms end',
      'servers 4; voters 3',
    );
    expect(rows.find((row) => row.includes('append x=1'))).toMatch(/S4: ok, not a voter; 1 of 3$/);
  });

  test('a ReadIndex read shows its confirmation', () => {
    expect(told('@100ms C1 get x via S1; @300ms end', 'servers 3; set reads read-index')[1]).toMatch(
      /still the leader\?.*; still the leader$/,
    );
  });
});

test.each([
  [
    'a heartbeat has no replies from before the row above it',
    'servers 4; voters 3; leader S1; add S4',
    /heartbeat; S4: no[^;\n]*\n/,
  ],
  [
    'a leader refuses because it is handing over',
    'servers 3; leader S1; drop all TimeoutNow S1->S2; try transfer S1->S2; try put x=2',
    /S1: x=2, handing over/,
  ],
  [
    'a follower that counts without being sent the entry has it',
    'servers 5; leader S1; put x=1 to S2; crash S1; restart S1; elect S1 by S2 S3; replicate to S2 S3 through 2',
    /term 2: append x=1.*S2: has it.*3 of 5/,
  ],
  [
    'a commit without a round names its change',
    'servers 2; leader S1; crash S2; get x read-index; remove S2',
    /S1 commits entry 2 \(removes S2\)/,
  ],
  [
    'a reply that others have overtaken arrives later',
    'servers 3; set restore 200ms; leader S1; put x=1 to S2; snapshot S1; replicate',
    /snapshot; S3: ok, arrives later/,
  ],
  [
    'an answer below a later request names its own',
    run(`${WRITE}; @115ms C1 put x=2 via S1; @200ms end`, 'servers 3; set client-window 2'),
    /put x=2.*x=1 done.*x=2 done/s,
  ],
  [
    'a large partition has ranges',
    'servers 101; @1ms partition S1..S50 C1 | S51..S101; @2ms end',
    /^partition: S1–S50, C1 \| S51–S101$/,
  ],
  [
    'a scattered side is counted',
    'servers 21; @1ms isolate S1 S3 S5 S7 S9 S11 S13 S15 S17 S19; @2ms end',
    /^partition: 10 servers.* \| 11 servers/,
  ],
])('%s', (_, text, expected) => {
  expect(sentences(flowOf(text)).join('\n')).toMatch(expected);
});

describe('folds', () => {
  const LOAD = '@100ms load C1 put every 100ms via S1';

  test('the first and the latest write stay, and a fault ends a fold', () => {
    const rows = told(`${LOAD}; @4299ms crash S3; @5299ms end`);
    expect(rows.slice(3, 8)).toEqual([
      '40 more writes',
      ...[/put/, /committed/, /done/].map((one) => expect.stringMatching(one)),
      'S3 crashed',
    ]);
    expect(rows).toContain('8 more writes');
  });

  test('ten times the load adds no row', () => {
    expect(flowOf(run(`${LOAD}; @19999ms end`))).toHaveLength(flowOf(run(`${LOAD}; @1999ms end`)).length);
  });

  test('a fold keeps whole terms, while a client retries in between', () => {
    const lines = flowOf(
      'raft 1; servers 4; set election-timeout 150ms..152ms; set latency 30ms; @0ms load C1 put every 70ms; @4s end',
    );
    const termsIn = (isFolded: boolean) =>
      unfolded(lines.filter(({ type }) => (type === 'fold') === isFolded)).flatMap((row) =>
        row.type === 'round' && row.kind === 'vote' ? [termOf(row.first)] : [],
      );
    expect(new Set(termsIn(true)).size).toBeGreaterThan(15);
    expect(termsIn(true).filter((term) => termsIn(false).includes(term))).toEqual([]);
  });
});

describe('the picture', () => {
  const drawn = (script: string, fields = {}, header?: string) =>
    figure(run(script, header), { show: 'flow', ...fields });

  test('keeps its height, and gives nothing away', () => {
    const { draw } = drawn(`${WRITE}; @200ms crash S2; @300ms end`, { clip: '90ms..300ms' });
    expect(draw(115).markup).not.toMatch(/committed|crashed|vote\?/);
    expect(draw(115).texts('.flow-mark.is-on-its-way')).toHaveLength(2);
    expect(draw(300).markup).toMatch(/committed.*crashed/);
    expect(draw(115).height).toBe(draw(300).height);
  });

  test('follows names, labels, the language and hide', () => {
    const script = `${WRITE}; @200ms crash S2; @300ms end`;
    const own = drawn(script, { names: 'A, B, C', labels: 'committed=safe', hide: 'S3 clients' }).draw();
    expect(own.texts('text')).toEqual(expect.arrayContaining(['A leads', 'safe', 'B crashed']));
    expect(own.texts('.flow-head')).toEqual(['A', 'B']);
    expect(own.root.textContent + own.root.firstElementChild?.getAttribute('aria-label')).not.toMatch(
      /\bS\d|put x/,
    );
    expect(drawn(script, { lang: 'zh' }).draw().texts('text').join().replaceAll('Leader', '')).not.toMatch(
      /[a-z]{2}/,
    );
  });

  test('gives each state of a mark its own shape', () => {
    const script =
      '@0ms hold RequestVote S1->S2; @0ms drop RequestVote S1->S3; @0ms drop RequestVoteReply S4->S1; @0ms set latency S1->S6 90ms; @5ms timeout S5; @40ms end';
    const marks = drawn(script, {}, 'servers 7')
      .draw(40, 700)
      .root.querySelector('.flow-round')
      ?.querySelectorAll('.flow-mark');
    expect(new Set(Array.from(marks ?? [], ({ innerHTML }) => innerHTML)).size).toBe(6);
  });

  test.each([360, 440, 700])('says at %i px which write has failed, and which has no answer', (width) => {
    const steps = 'servers A B C; leader A; put x=1 to nobody; put y=1 to nobody; leader B by C; replicate';
    const texts = figure(steps, { show: 'flow' }).draw(undefined, width).texts('text').join('|');
    expect(texts).toMatch(/(x=1, try B\|failed|try B\|x=1 failed).*C1 gets no answer \(y=1\)/);
  });

  test('ends a run that is too long with a whole round, and suggests a clip', () => {
    const text = 'servers 5; @0ms timeout S1; @100ms load C1 put every 100ms; @300s crash S1; @302s end';
    const { texts, markup } = figure(text, { show: 'flow' }).draw();
    expect(markup).not.toMatch(/on-its-way|no-reply-yet/);
    expect(texts('text').at(-1)).toMatch(/^Cut off at .*s\. Use “clip” for the rest\.$/);
  });

  test('groups the other servers of a large cluster', () => {
    const { texts } = drawn('@100ms end', {}, 'servers 51').draw();
    expect(texts('.flow-head')).toEqual(['S1', 'others']);
    expect(texts('.flow-mark')[0]).toBe('50 yes');
  });
});

describe('the picture of the moves', () => {
  const SCRIPT = `${WRITE}; @200ms isolate S1; @700ms C1 put x=2 via S1; @800ms heal; @1200ms end`;
  const drawn = (fields = {}) => figure(run(SCRIPT), { show: 'moves messages', ...fields });

  test.each([{}, { replay: '' }])(
    'with %o it keeps its height, lists each move, and gives nothing away',
    (fields) => {
      const { draw } = drawn(fields);
      const heightAt = (ms: number) => draw(ms).root.querySelector('svg.moves')?.getAttribute('height');
      expect(draw(210).texts('.move-outcome').join()).toMatch(/No working leader yet/);
      expect(draw(210).markup).not.toMatch(/takes over|steps down/);
      expect(draw(1200).texts('.move-title')).toEqual([
        'Start',
        'Split off the leader, S1',
        'Write x=2 at S1',
        'Heal the network',
      ]);
      expect(heightAt(210)).toBe(heightAt(1200));
    },
  );

  test('follows names, labels and the language', () => {
    const own = drawn({ show: 'moves', names: 'A, B, C', labels: 'leader=primary' }).draw(1200);
    expect(own.texts('.move-title')).toContain('Split off the primary, A');
    expect(own.texts('text').join()).not.toMatch(/\bS\d|append/);
    expect(
      drawn({ lang: 'zh' })
        .draw(1200)
        .texts('text')
        .join()
        .replace(/Leader|ms/g, ''),
    ).not.toMatch(/[a-z]{2}/);
  });
});
