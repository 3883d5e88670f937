// @vitest-environment happy-dom

// The pictures and layers for the paper's figures, and the figures in examples/figures that use them.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { ENGINE, startEngine } from '../../../engine.ts';
import { recipe as example } from '../../../figure-files.ts';
import { figure } from '../../../painted-figure.ts';
import { sample } from '../../../sample.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../../scenarios.ts';

beforeAll(startEngine);

const builtIn = (name: string): string => readFileSync(`scenarios/${name}.raft`, 'utf8');

test('in Figure 4, a server stands in its role, and the arrow that brought it there stands out', () => {
  const { draw } = figure(example('roles'));
  const xOfS2 = (ms: number) => draw(ms).servers.find(({ id }) => id === 'S2')?.x ?? 0;
  expect([430, 450, 500].map((ms) => Math.floor(xOfS2(ms) / 122))).toEqual([0, 1, 2]);
  expect(draw(450).texts('.taken text')).toEqual(['times out']);
  expect(draw(500).spoken).toBe('S2: wins a majority');
  expect(draw(450).texts('.no-role')).toEqual(['crashed']);
  expect(draw(100).texts('.no-role')).toEqual([]);
  expect(draw(100).height).toBe(draw(450).height);
});

test('Figure 4 has a state for PreVote only if the run uses it, and counts the servers that do not fit', () => {
  const states = (lines: string) => figure(`raft 1\n${lines}`, { show: 'roles' }).draw(0, 680);
  expect(states('').texts('.role-state')).toEqual(['Follower', 'Candidate', 'Leader']);
  expect(states('@1s set pre-vote on').texts('.role-state')).toContain('Pre-candidate');
  expect(states('servers 101').texts('.token .name').slice(-2)).toEqual(['S8', '+93']);
});

test('each state machine has what its server has applied', () => {
  const drawn = figure(example('state-machines')).draw();
  expect(drawn.texts('.value')).toEqual(['x=5, y=9', 'x=3, y=9', 'x=3, y=1']);
  expect(drawn.spoken).toContain('S2 has applied 3 of 4 entries: x=3, y=9');
  const many = `raft 1\nservers 1\n${[...'abcdefg'].map((key) => `@1s C1 put ${key}=1`).join('\n')}`;
  expect(figure(many, { show: 'logs state' }).draw(2000).texts('.value')).toEqual(['a=1, b=1', 'c=1 +4']);
});

const WRITE = 'raft 1\nservers 3\nset latency 10ms\n@0ms timeout S1\n@200ms C1 put x=1 via S1';

test('one round has its words on the arrows, and several have numbers and a key', () => {
  expect(figure(example('election-steps')).draw().texts('.round-label')).toEqual(
    ['vote?', 'yes', 'heartbeat', 'ok'].flatMap((text) => [text, text]),
  );
  const { draw } = figure(WRITE, { show: 'cluster arrows', clip: '200ms..250ms', hide: 'heartbeats' });
  expect(draw(250).texts('.round-label').slice(0, 4)).toEqual([
    '1. put x=1',
    '2. append x=1',
    '3. ok',
    '4. done',
  ]);
  expect(draw(250).spoken).toContain('S1 to S3: append x=1');
  expect(draw(250).height).toBe(draw(200).height);
});

test('the quorums stay as they were counted, and name who is in both', () => {
  const { draw } = figure(example('quorums'), { clip: '200ms..2s', names: 'S3=Ann' });
  expect(draw(2000).texts('.quorum text')).toEqual([
    'committed x=1: 3 of 5',
    'elected Ann: 3 of 5',
    'in both: Ann',
  ]);
  expect(draw(2000).spoken).toContain('committed x=1: 3 of 5 (S1, S2, Ann)');
});

test('a sequence numbers its steps, and shows when the followers apply a write', () => {
  const drawn = figure(example('write-steps')).draw();
  expect(
    drawn
      .texts('.step')
      .map(Number)
      .sort((a, b) => a - b),
  ).toEqual(Array.from({ length: 12 }, (_, i) => i + 1));
  expect(drawn.texts('.lifeline-note text').slice(-3)).toEqual([
    'applies x=1',
    '10',
    'commits and applies x=1',
  ]);
  expect(figure(example('write-steps'), { show: 'sequence' }).draw().markup).not.toMatch(
    /applies|class="step/,
  );
  expect(figure(example('lease-round')).draw().texts('.lifeline-note')).toEqual(['3 of 5: lease extended']);
});

test.each([
  ['cluster', '.server .name, .client .name'],
  ['logs', '.log-row .name'],
  ['sequence', '.lifeline-head'],
  ['roles', '.token .name'],
])('%s leaves out the servers and clients that are hidden', (show, names) => {
  const { draw } = figure(WRITE, { show, hide: 'S2 C1', clip: '0ms..300ms' });
  expect(draw(300).texts(names).sort()).toEqual(['S1', 'S3']);
  for (const hide of ['servers', 'S1 S2 S3'])
    expect(figure(WRITE, { show, hide }).plan.errors.join()).toContain(
      `“${show}” needs a server that is not hidden.`,
    );
});

test('a hidden server still counts', () => {
  const { draw } = figure(WRITE, { show: 'terms indexes cluster quorums', hide: 'S1' });
  expect(draw(300).texts('.quorum text')[0]).toBe('committed x=1: 2 of 3');
  expect(draw(300).texts('.progress')).toHaveLength(2);
});

test.each([
  [WRITE, { show: 'logs state values' }, 'Choose either “state” or “values”.'],
  [WRITE, { show: 'cluster voters quorums' }, 'Choose either “quorums” or “voters”.'],
  [WRITE, { show: 'sequence heartbeats', hide: 'heartbeats' }, '“hide” hides them'],
  [builtIn('two-phase-commit-blocks'), { show: 'roles' }, '“roles” needs Raft'],
])('a combination that makes no sense gets a message (%#)', (text, fields, message) => {
  expect(figure(text, fields).plan.errors.join()).toContain(message);
});

test('a still has no empty columns', () => {
  const indexes = (fields: Record<string, string>) =>
    figure(WRITE, { show: 'logs', ...fields })
      .draw(300)
      .texts('.log-index');
  expect(indexes({ controls: 'none' })).toEqual(['1', '2']);
  expect(indexes({}).length).toBeGreaterThan(2);
});

test('a write that was acknowledged and then lost is marked in words too', () => {
  const text = builtIn('power-failure-unsynced');
  const { draw } = figure(text, { show: 'cluster logs' });
  expect(draw(645).texts('.client.stale, .removed .content')).toEqual([]);
  expect(draw(1500).texts('.client.stale, .removed .content')).toEqual(['C1 x=1 · lost', 'x=1']);
  expect(draw(1500).spoken).toBe('x=1: acknowledged, then lost');
  const sequence = figure(text, { show: 'sequence', clip: '590ms..700ms' });
  expect(sequence.draw(649).texts('.of-error')).toEqual([]);
  expect(sequence.draw(650).texts('.of-error')).toEqual(['x=1 is lost']);
});

test('Chinese figures keep the names of the roles in English', () => {
  const drawn = figure(example('roles'), { lang: 'zh' }).draw(450);
  expect(drawn.texts('.role-state, .taken text')).toEqual(['Follower', 'Candidate', 'Leader', '选举超时']);
});

test.each(sample([...scenarioTexts(), ...brokenScenarioTexts()], 12))(
  'the pictures keep their height throughout $name',
  ({ text }) => {
    const endMs = Math.min(ENGINE.open(text).scenario().endUs / 1000, 3000);
    for (const show of ['roles logs state cluster arrows', 'cluster quorums sequence heartbeats numbers']) {
      const { plan, draw } = figure(text, { show, clip: `0ms..${endMs}ms` });
      expect(plan.errors.filter((error) => !error.includes('needs Raft'))).toEqual([]);
      const drawn = [0, 0.3, 0.6, 1].map((share) => draw(Math.floor(share * endMs)));
      expect(new Set(drawn.map(({ height }) => height)).size, show).toBe(1);
      for (const { markup } of drawn) expect(markup).not.toMatch(/NaN|undefined|Infinity/);
    }
  },
);
