// @vitest-environment happy-dom

// What the cluster shows when it stands still.

import { beforeAll, expect, test } from 'vitest';
import { startEngine } from '../../../engine.ts';
import { recipe as example } from '../../../figure-files.ts';
import { figure } from '../../../painted-figure.ts';

beforeAll(startEngine);

const STILL = { show: 'cluster', controls: 'none' };
const ARROWS = { ...STILL, show: 'cluster arrows' };

test('a still has heartbeats only if it is about them', () => {
  const text = 'raft 1\nservers 3\nset latency 10ms\nset write 0ms\nset fsync 1ms\n@0ms timeout S1';
  const count = (line: string, fields: Record<string, string>) =>
    figure(`${text}\n${line}`, fields).draw(227).texts('.message').length;
  expect(count('', { show: 'cluster' })).toBe(2);
  expect(count('', STILL)).toBe(0);
  expect(count('@200ms say "S1 sends heartbeats."', { ...STILL, narration: 'own' })).toBe(2);
  expect(count('@200ms note S1->S2 "still here"', STILL)).toBe(1);
});

test('a still of a step has no crosses of lost messages', () => {
  expect(
    figure('raft 1\nservers 3\nleader S1\ncrash S1\ntimeout S2', STILL).draw().texts('.message.lost'),
  ).toEqual([]);
});

test('arrows include the messages in flight', () => {
  const { spoken, texts } = figure(example('write')).draw();
  expect(spoken).toBe('C1 to A: put x=2; A to B: append x=2 (in flight); A to C: append x=2 (in flight)');
  expect(texts('.message')).toEqual([]);
});

test('the arrows of a write leave out heartbeats, and those of a read keep them', () => {
  const text = 'raft 1\nservers 3\nleader S1\nput x=1';
  expect(
    figure(text, ARROWS)
      .draw()
      .texts('.round-label')
      .filter((one) => one.includes('.')),
  ).toEqual(['1. put x=1', '2. append x=1', '3. ok', '4. done']);
  expect(figure(`${text}\nget x read-index`, ARROWS).draw().spoken).toContain('S1 to S2: heartbeat');
});

test('an election step shows the answers, and gives a reason once', () => {
  const text = 'raft 1\nservers A B C D E\nleader A\nput x=1 to B C\ncrash A\ntry elect E';
  const { texts } = figure(text, ARROWS).draw();
  expect(texts('.round')).toHaveLength(3);
  expect(texts('.round-label').sort()).toEqual(['no', 'no: your log is behind', 'yes']);
});

test('a snapshot is larger than an entry', () => {
  const height = (name: string) =>
    Number(
      figure(example(name), STILL)
        .draw(undefined, 680)
        .root.querySelector('rect.glyph')
        ?.getAttribute('height'),
    );
  expect(height('snapshot-for-new-member')).toBeGreaterThan(1.5 * height('write'));
  expect(figure(example('snapshot-for-new-member')).draw().texts('.round.bulky')).toHaveLength(1);
});

test.each([
  'cluster',
  'cluster logs',
  'cluster voters',
  'cluster voters arrows',
  'cluster quorums',
  'cluster disks',
])('no label is cut in %s', (show) => {
  for (const servers of [4, 5, 7]) {
    const { draw } = figure(`raft 1\nservers ${servers}\nvoters 3\nleader S1`, { ...STILL, show });
    for (const width of [358, 390, 680]) {
      const labels = draw(undefined, width).texts('.server :is(.role, .detail)').join(' ');
      expect(labels.match(/not a member/g), `${labels} at ${width} px`).toHaveLength(servers - 3);
    }
  }
});

test('a long role breaks at its hyphen', () => {
  const text = 'voters 4\nset pre-vote on\nleader S1\nremove S2 to S3 S4\ntimeout S2 to nobody';
  const labels = figure(text, { ...STILL, show: 'cluster voters' })
    .draw(undefined, 390)
    .texts('.server :is(.role, .detail)');
  expect(labels).toEqual(expect.arrayContaining(['pre-', 'candidate']));
});
