// The axis of the timeline below the stage, and where a click on it leads.

import { beforeAll, expect, test } from 'vitest';
import {
  isWellInside,
  runAxis,
  timeOnAxis,
  windowAround,
  xOnAxis,
} from '../../diagrams/timeline/run-axis.ts';
import { causeUs } from '../../trace-queries/band-causes.ts';
import { ENGINE, startEngine } from '../engine.ts';

beforeAll(startEngine);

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

test('a band leads to the command that caused it, in its own lane and in the shared one', () => {
  const session = ENGINE.open('raft 1\n@0ms timeout S1\n@600ms crash S1\n@700ms timeout S3\n');
  session.seek(1_500_000);
  const causes = (server: string | null) =>
    [300_000, 650_000, 705_000, 1_200_000].map((atUs) => causeUs(session, atUs, server));
  expect(causes('S1')).toEqual([0, 600_000, 600_000, 600_000]);
  expect(causes('S3')).toEqual([null, 600_000, 700_000, 700_000]);
  expect(causes(null)).toEqual([0, 600_000, 700_000, 700_000]);
});
