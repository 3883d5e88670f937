// The commands that divide the network: the buttons for common partitions, and moves from one side to another.

import { expect, test } from 'vitest';
import { moveCommand } from '../../../run/scenario/partition.ts';
import { partitions } from '../../../stage/panels/controls/network.ts';
import { linesOf, startEngine } from '../../engine.ts';
import { aClient, aFrame, aServer } from '../../frames.ts';

startEngine();

const names = (n: number) => Array.from({ length: n }, (_, i) => `S${i + 1}`);
const buttons = (n: number, leader: string) =>
  Object.fromEntries(
    partitions(names(n), leader).map(({ name, commands }) => [name, linesOf(commands) ?? '']),
  );
const moved = (...args: Parameters<typeof moveCommand>) => linesOf(moveCommand(...args));
const lines = (text: string | undefined) => (text ? text.split('\n') : []);

test('each button partitions five servers as its label says', () => {
  const commands = buttons(5, 'S3');
  expect(commands['Leader split off']).toBe('partition S3 | S1 S2 S4 S5');
  expect(commands['Leader in minority']).toBe('partition S3 S1 | S2 S4 S5');
  expect(lines(commands['Leader cannot receive'])).toEqual([
    'cut S1->S3',
    'cut S2->S3',
    'cut S4->S3',
    'cut S5->S3',
  ]);
  expect(lines(commands['Leader cannot send'])).toEqual([
    'cut S3->S1',
    'cut S3->S2',
    'cut S3->S4',
    'cut S3->S5',
  ]);
  // One server reaches both sides. It need not be the leader.
  const bridge = lines(commands.Bridge);
  expect(bridge).toHaveLength(8);
  expect(bridge.some((line) => /\bS1\b/.test(line))).toBe(false);
  expect(lines(commands.Ring)).toHaveLength(10);
  expect(lines(commands.Ring)).not.toContain('cut S5->S1');
});

test('the buttons partition clusters of any size, and do nothing if there is nothing to partition', () => {
  for (let n = 2; n <= 9; n += 1) {
    const commands = buttons(n, 'S1');
    const [few = [], many = []] = (commands['Leader in minority'] ?? '')
      .replace('partition ', '')
      .split(' | ')
      .map((side) => side.split(' '));
    expect(few.length).toBeLessThanOrEqual(many.length);
    expect(new Set([...few, ...many]).size).toBe(n);
    expect(few).toContain('S1');
  }
  expect(buttons(2, 'S1').Bridge).toBe('');
  expect(buttons(3, 'S1').Ring).toBe('');
});

test('a server or client moves to another side, to a side of its own, or between the sides', () => {
  const whole = aFrame(
    [1, 2, 3].map((n) => aServer(n)),
    { clients: [aClient(1)] },
  );
  expect(moved(whole, ['S2'], 'alone')).toBe('partition S1 S3 C1 | S2');
  expect(moved(whole, ['C1'], 'between')).toBeNull();
  const split = { ...whole, groups: [['S3', 'C1', 'S1'], ['S2']] };
  expect(moved(split, ['S1'], 1)).toBe('partition S3 C1 | S1 S2');
  expect(moved(split, ['S1'], 'alone')).toBe('partition S3 C1 | S2 | S1');
  expect(moved(split, ['C1'], 'between')).toBe('partition S1 S3 | S2');
  expect(moved(split, ['S1'], 0)).toBeNull();
  expect(moved(split, ['S2'], 'alone')).toBeNull();
  expect(moved(split, ['S2'], 0)).toBe('heal');
  expect(moved({ ...split, cuts: [{ from: 'S1', to: 'S3' }] }, ['S2'], 0)).toBe('heal\ncut S1->S3');
});
