import { expect, test } from 'vitest';
import { count, duration, entries, list, percent, time } from '../../../run/explain/format.ts';

test('times and durations are formatted for the reader', () => {
  expect(time(400)).toBe('0.4 ms');
  expect(time(1_284_600)).toBe('1\u202f284.6 ms');
  expect(time(12_345_678)).toBe('12.35 s');
  expect(duration(213_400)).toBe('213.4 ms');
  expect(duration(50_000)).toBe('50 ms');
  expect(duration(900)).toBe('900 µs');
  expect(percent(25_000)).toBe('2.5 %');
});

test('numbers, entries and lists are formatted', () => {
  expect([count(1, 'server'), count(5, 'server')]).toEqual(['1 server', '5 servers']);
  expect([entries(4, 4), entries(4, 6)]).toEqual(['entry 4', 'entries 4–6']);
  expect([list([]), list(['S1']), list(['S1', 'S2', 'S3'])]).toEqual(['', 'S1', 'S1, S2 and S3']);
});
