// The charts of the experiments, drawn from made-up results.

import { describe, expect, test } from 'vitest';
import type { Plan } from '../../../base/engine/experiment-task.ts';
import { sorted } from '../../../base/engine/samples.ts';
import { boldWidth, labelWidth, numberAxis, valueAxis } from '../../../diagrams/chart/axis.ts';
import { chart } from '../../../diagrams/chart/chart.ts';
import { type Distribution, NEVER, quantile } from '../../../diagrams/chart/distribution.ts';
import { placeLabels, spread } from '../../../diagrams/chart/labels.ts';
import { chartData, formsOf } from '../../../diagrams/chart/model.ts';
import { numberOf, quantity, shownValue } from '../../../diagrams/chart/quantities.ts';
import type { ChartData, Series } from '../../../diagrams/chart/types.ts';
import { startEngine } from '../../engine.ts';

startEngine();

const distribution = (...values: number[]): Distribution =>
  sorted({
    values: Float64Array.from(values),
    runs: Uint32Array.from(values, (_, run) => run),
    begins: new Float64Array(values.length),
  });

/** Results whose median is `middle`, from `middle / width` to `middle * width`. */
const results = (middle: number, width: number, runs = 200): Distribution => {
  const values = Array.from({ length: runs }, (_, n) => middle * width ** ((2 * n + 1) / runs - 1));
  return distribution(...values);
};

const series = (index: number, name: string, data: Distribution): Series => ({
  index,
  name,
  x: numberOf(name.replace(' ', '')),
  look: index,
  data,
});

const curves = (...all: Series[]): ChartData => ({
  form: 'curves',
  unit: 'us',
  panels: [{ title: null, series: all }],
  published: [],
});

describe('the axis of values', () => {
  test('has round numbers whose labels do not touch', () => {
    for (const width of [260, 500, 1100])
      for (const extent of [
        [80_000, 12_000_000],
        [0, 30],
        [3, 7_000_000],
        [150, 180],
      ] as const) {
        const { ticks, at } = valueAxis(extent, 'us', [0, width]);
        expect(ticks.length).toBeGreaterThan(1);
        for (const [n, tick] of ticks.slice(1).entries()) {
          const before = ticks[n];
          const room = (labelWidth(tick.text) + labelWidth(before?.text ?? '')) / 2;
          expect(tick.at - (before?.at ?? 0), `${extent} on ${width} px`).toBeGreaterThan(room);
        }
        expect(at(extent[1])).toBeCloseTo(width);
        expect(at(Infinity)).toBeCloseTo(width);
      }
  });

  test('is logarithmic only if the values ask for it', () => {
    expect(valueAxis([100_000, 10_000_000], 'us', [0, 500]).isLog).toBe(true);
    expect(valueAxis([100_000, 300_000], 'us', [0, 500]).isLog).toBe(false);
    expect(valueAxis([0, 10_000_000], 'us', [0, 500]).isLog).toBe(false);
  });

  test('gives a varied zero a place of its own in front of numbers that multiply', () => {
    const cases = [0, 1, 10, 100].map((x) => ({ x, name: String(x) }));
    const { at } = numberAxis(cases, [0, 400]);
    expect(cases.map(({ x }) => Math.round(at(x)))).toEqual([0, 100, 250, 400]);
  });

  test('keeps a cost that grows evenly a straight line', () => {
    const cases = [1, 3, 5, 9, 25, 51, 101].map((x) => ({ x, name: String(x) }));
    const { at, ticks } = numberAxis(cases, [0, 500]);
    expect(cases.map(({ x }) => at(x))).toEqual([0, 10, 20, 40, 120, 250, 500]);
    expect(ticks.map(({ text }) => text)).toEqual(['1', '9', '25', '51', '101']);
  });
});

describe('the names of curves', () => {
  const area = { x: 50, y: 10, width: 700, height: 300 };
  const rising = (name: string, from: number, width: number) => ({
    name,
    xAt: (share: number) => from + width * Math.min(1, Math.max(0, share)),
    end: 1,
  });
  const boxOf = ({ x, y, anchor }: { x: number; y: number; anchor: string }, name: string) => {
    const left = anchor === 'start' ? x : x - boldWidth(name);
    return { left, right: left + boldWidth(name), top: y - 7, bottom: y + 7 };
  };

  test('overlap neither each other nor a curve, also if the curves are close', () => {
    const all = Array.from({ length: 6 }, (_, n) =>
      rising(`150–${155 + 5 * n} ms`, 200 + 9 * n, 150 - 8 * n),
    );
    const boxes = placeLabels(all, area).map((label, n) => label && boxOf(label, all[n]?.name ?? ''));
    expect(boxes.every((box) => box !== null)).toBe(true);
    for (const [n, a] of boxes.entries()) {
      if (a === null) continue;
      for (const b of boxes.slice(n + 1))
        if (b)
          expect(a.right < b.left || b.right < a.left || a.bottom <= b.top || b.bottom <= a.top).toBe(true);
      for (const { xAt } of all) {
        const share = (y: number) => 1 - (y - area.y) / area.height;
        expect(xAt(share(a.top)) < a.left || xAt(share(a.bottom)) > a.right).toBe(true);
      }
    }
  });

  test('are left out where there is no room', () => {
    const all = Array.from({ length: 12 }, (_, n) => rising(`a very long name ${n}`, 60 + n, 20));
    const placed = placeLabels(all, { ...area, width: 150, height: 60 });
    expect(placed.filter((label) => label !== null).length).toBeLessThan(all.length);
  });

  test('are spread within their range, in their order', () => {
    expect(spread([10, 11, 12], 16, [0, 100])).toEqual([10, 26, 42]);
    expect(spread([98, 90, 99], 16, [0, 100])).toEqual([84, 68, 100]);
  });
});

describe('a chart', () => {
  const data = curves(series(0, '10 ms', results(200_000, 2)), series(1, '20 ms', results(900_000, 3)));
  const drawn = chart(data, 800, 360);

  test('finds the run under the pointer, and nothing where nothing is', () => {
    const half = drawn.move(null, 'ArrowRight');
    expect(half).toEqual({ index: 0, share: 0.5 });
    const found = drawn.markAt({ x: 240, y: 180 });
    expect(found?.index).toBe(0);
    expect(quantile(results(200_000, 2), found?.share ?? 0)).toBeGreaterThan(100_000);
    expect(drawn.markAt({ x: 790, y: 330 })).toBeNull();
  });

  test('can be explored with the arrow keys', () => {
    const start = { index: 0, share: 0.5 };
    expect(drawn.move(start, 'ArrowRight')).toEqual({ index: 0, share: 0.75 });
    expect(drawn.move(start, 'ArrowLeft')).toEqual({ index: 0, share: 0.25 });
    expect(drawn.move(start, 'ArrowDown')).toEqual({ index: 1, share: 0.5 });
    expect(drawn.move(start, 'ArrowUp')).toEqual(start);
    const trend = chart({ ...data, form: 'trend' }, 800, 360);
    expect(trend.move(start, 'ArrowRight')).toEqual({ index: 1, share: 0.5 });
    expect(trend.move(start, 'ArrowUp')).toEqual({ index: 0, share: 0.9 });
  });

  test('survives cases without results and runs without an end', () => {
    const empty = distribution();
    const never = distribution(NEVER, NEVER);
    for (const form of ['curves', 'trend', 'ranges'] as const)
      for (const all of [[empty], [never], [empty, never, results(5, 2)]]) {
        const odd = chart(
          { ...curves(...all.map((one, n) => series(n, `${n + 1} ms`, one))), form },
          300,
          270,
        );
        const numbers = (_: string, value: unknown) => (typeof value === 'number' ? String(value) : value);
        const picture = JSON.stringify(
          odd.draw({ index: 0, share: 0.5 }, () => ['a']),
          numbers,
        );
        expect(picture, form).not.toMatch(/NaN|Infinity/);
      }
  });
});

describe('the kind of chart', () => {
  const plan = (varied: Record<string, string[]>, measure: string): Plan => {
    const cases = Object.values(varied).reduce<string[][]>(
      (all, values) => all.flatMap((one) => values.map((value) => [...one, value])),
      [[]],
    );
    return { varied: Object.keys(varied), cases, runs: 10, measure };
  };

  test('follows from what varies and what is measured', () => {
    expect(formsOf(plan({ 'election-timeout': ['150ms', '150ms..300ms'] }, 'leaderless'))[0]).toBe('curves');
    expect(formsOf(plan({ servers: ['3', '5', '7'] }, 'messages-per-commit'))[0]).toBe('trend');
    expect(formsOf(plan({ 'read-mode': ['lease', 'log'] }, 'stale-reads'))[0]).toBe('ranges');
  });

  test('has one panel for each value of the second setting', () => {
    const two = plan({ latency: ['1ms', '10ms', '50ms'], servers: ['3', '5'] }, 'write-latency');
    const { panels } = chartData(two, 'trend', () => results(1, 2), []);
    expect(panels.map(({ title }) => title)).toEqual(['servers 3', 'servers 5']);
    expect(panels[1]?.series.map(({ index, name }) => [index, name])).toEqual([
      [1, '1 ms'],
      [3, '10 ms'],
      [5, '50 ms'],
    ]);
    expect(panels.map(({ series }) => new Set(series.map(({ look }) => look)).size)).toEqual([1, 1]);
  });
});

test('quantities have the digits that matter', () => {
  expect([287_123, 1_312_000, 999_700, 412, 0].map((us) => quantity(us, 'us'))).toEqual([
    '287 ms',
    '1.31 s',
    '1 s',
    '412 µs',
    '0 ms',
  ]);
  expect([quantity(99.87, 'share'), quantity(8, 'count'), quantity(1234, 'bytes')]).toEqual([
    '99.9 %',
    '8',
    '1.23 kB',
  ]);
  expect(['150ms..300ms', '10ms', 'read-index', '0.5%'].map(shownValue)).toEqual([
    '150–300 ms',
    '10 ms',
    'ReadIndex',
    '0.5 %',
  ]);
  expect(['10ms', '2s', '5', '5ms..10ms', 'lease'].map(numberOf)).toEqual([10_000, 2_000_000, 5, null, null]);
});
