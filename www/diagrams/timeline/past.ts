// Removes the future from a timeline, for a run that the user steers. The engine may have simulated beyond the playhead.

import type { Lanes, OpFrame, TimelineLanes } from '../../generated/engine.ts';
import type { Window } from '../geometry.ts';

function cutAt<T extends Window>(nowUs: number, periods: readonly T[], unfinished: Partial<T> = {}): T[] {
  return periods
    .filter(({ fromUs }) => fromUs <= nowUs)
    .map((period) => (period.toUs > nowUs ? { ...period, ...unfinished, toUs: nowUs } : period));
}

export function lanesUntil(lanes: Lanes, nowUs: number): Lanes {
  const soFar = (op: OpFrame): OpFrame =>
    (op.returnedUs ?? 0) > nowUs
      ? { ...op, returnedUs: null, outcome: 'waiting', value: null, stale: false }
      : op;
  return {
    ...lanes,
    spans: cutAt(nowUs, lanes.spans),
    walls: cutAt(nowUs, lanes.walls),
    marks: lanes.marks.filter(({ atUs }) => atUs <= nowUs),
    ops: lanes.ops.filter(({ invokedUs }) => invokedUs <= nowUs).map(soFar),
  };
}

/** The window of `data` must end at `nowUs` or before, because it decides which writes are lost. */
export function pastOf(data: TimelineLanes, nowUs: number): TimelineLanes {
  return {
    lanes: lanesUntil(data.lanes, nowUs),
    terms: cutAt(nowUs, data.terms),
    outages: cutAt(nowUs, data.outages, { continues: true }),
    isolations: cutAt(nowUs, data.isolations),
    timers: cutAt(nowUs, data.timers, { fired: false }),
    leases: cutAt(nowUs, data.leases).map((lease) =>
      (lease.successorUs ?? 0) > nowUs ? { ...lease, successorUs: null } : lease,
    ),
    lostWrites: data.lostWrites,
    knownUs: Math.min(data.knownUs, nowUs),
  };
}
