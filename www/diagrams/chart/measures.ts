// What an experiment can measure, in words.

import type { MEASURES as NAMES } from '../../generated/language.ts';
import { countWithin, type Distribution, quantile } from './distribution.ts';
import { quantity, type Unit, wholePercent } from './quantities.ts';
import type { Mark } from './types.ts';

export interface Measure {
  readonly unit: Unit;
  /** The title above curves, which show shares. */
  readonly share: string;
  /** The title above a trend, which shows values. */
  readonly value: string;
  /** What has one value each. */
  readonly things: 'runs' | 'writes' | 'reads';
  /** Whether a larger value is worse. */
  readonly isCost: boolean;
  /** What an infinite value means. */
  readonly never: string;
  /** How many of the units of the command line's files one unit is. */
  readonly raw: number;
}

const latency = (what: 'write' | 'read'): Measure => ({
  unit: 'us',
  share: `Percentage of ${what}s answered within a given time`,
  value: `How long a ${what} takes`,
  things: `${what}s`,
  isCost: true,
  never: 'not answered',
  raw: 1,
});

const MEASURES: Readonly<Record<(typeof NAMES)[number], Measure>> = {
  leaderless: {
    unit: 'us',
    share: 'Percentage of crashes followed by a new leader',
    value: 'Time without a leader',
    things: 'runs',
    isCost: true,
    never: 'no new leader',
    raw: 1,
  },
  elections: cost('count', 'elections', 'Elections per run'),
  'write-latency': latency('write'),
  'read-latency': latency('read'),
  'messages-per-commit': {
    ...cost('count', 'messages per commit', 'Messages per committed entry'),
    raw: 1000,
  },
  'bytes-per-commit': cost('bytes', 'bytes per commit', 'Bytes per committed entry'),
  throughput: gain('per-second', 'operations per second', 'Successful operations per second', 1000),
  availability: gain(
    'share',
    'uptime of the leader',
    'Percentage of time with a leader (requests can still fail)',
    10_000,
  ),
  'stale-reads': cost('count', 'stale reads', 'Stale reads per run'),
  'lost-writes': cost('count', 'lost writes', 'Lost writes per run'),
};

function cost(unit: Unit, name: string, value: string): Measure {
  const share = `Percentage of runs with at most this many ${name}`;
  return { unit, share, value, things: 'runs', isCost: true, never: 'no value', raw: 1 };
}

function gain(unit: Unit, name: string, value: string, raw: number): Measure {
  return {
    ...cost(unit, name, value),
    share: `Percentage of runs at or below a given ${name}`,
    isCost: false,
    raw,
  };
}

/** A measure by its name in the scenario language. */
export const measureOf = (name: string): Measure => MEASURES[name as keyof typeof MEASURES];

const SHARES = new Map([
  [0.1, '1 of 10'],
  [0.5, 'half'],
  [0.9, '9 of 10'],
  [1, 'all'],
]);

/** What a place in a chart means: `half within 287 ms`, `47 % at most 12`. */
export function meaning({ share }: Mark, data: Distribution, { unit, never }: Measure): string {
  const value = quantile(data, share);
  if (!Number.isFinite(value)) {
    const ended = countWithin(data, Number.MAX_VALUE);
    return `${wholePercent(data.values.length - ended, data.values.length)}: ${never}`;
  }
  const part = SHARES.get(share) ?? wholePercent(countWithin(data, value), data.values.length);
  return `${part} ${unit === 'us' ? 'within' : 'at most'} ${quantity(value, unit)}`;
}
