// The axis of the timeline below the stage, and where a click on it leads.

import { expect, test } from 'vitest';
import {
  isWellInside,
  runAxis,
  timeOnAxis,
  windowAround,
  xOnAxis,
} from '../../../diagrams/timeline/run-axis.ts';

const HOUR_US = 3_600_000_000;

test.each([0, 1_000_000, 2_900_000, HOUR_US / 2, HOUR_US])(
  'around %i µs, the axis reaches the whole hour',
  (atUs) => {
    const window = windowAround(atUs, HOUR_US, 3_000_000);
    expect(isWellInside(atUs, window)).toBe(true);
    const axis = runAxis(window, HOUR_US, 10, 1000, 13);
    const times = Array.from({ length: 1011 }, (_, x) => timeOnAxis(axis, x));
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(times[0]).toBe(0);
    expect(times.at(-1)).toBeGreaterThanOrEqual(HOUR_US);
    expect(timeOnAxis(axis, xOnAxis(axis, atUs))).toBe(atUs);
  },
);
