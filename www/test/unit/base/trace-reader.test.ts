import { expect, test } from 'vitest';
import { NO_SCENARIO } from '../../../base/engine/scenario.ts';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import type { Event, TraceEvent } from '../../../generated/engine.ts';

const minor: Event = { type: 'TimerSet', server: 1, timer: 'heartbeat', deadlineUs: 1 };
const notable: Event = { type: 'Crashed', server: 1 };
const message: Event = { type: 'Delivered', message: 1 };

/** A trace that can grow, and that records the requests for its events. */
function source(events: Event[]) {
  const requests: number[] = [];
  return {
    requests,
    push: (...more: Event[]) => events.push(...more),
    messages: () => [],
    eventCount: () => events.length,
    scenario: () => ({ ...NO_SCENARIO, title: `${events.length} events` }),
    operation: (op: number) => (op === 4 ? ({ type: 'Del', key: 'x' } as const) : null),
    events: (fromSeq: number, count: number): TraceEvent[] => {
      requests.push(fromSeq);
      return events
        .slice(fromSeq, fromSeq + count)
        .map((event, i) => ({ seq: fromSeq + i, atUs: fromSeq + i, cause: null, event }));
    },
  };
}

const seqs = (events: readonly TraceEvent[]) => events.map(({ seq }) => seq);

test('each level also shows the events of the levels before it', () => {
  const reader = new TraceReader(source([notable, minor, message, minor, notable]));
  expect(seqs(reader.before(5, 'story', 10))).toEqual([0, 4]);
  expect(seqs(reader.before(5, 'messages', 10))).toEqual([0, 2, 4]);
  expect(seqs(reader.before(5, 'everything', 10))).toEqual([0, 1, 2, 3, 4]);
});

test('the past ends before the playhead, and the future begins at it', () => {
  const reader = new TraceReader(source([notable, notable, notable, notable]));
  expect(seqs(reader.before(2, 'story', 10))).toEqual([0, 1]);
  expect(seqs(reader.before(3, 'story', 2))).toEqual([1, 2]);
  expect(seqs(reader.from(2, 'story', 1))).toEqual([2]);
  expect(seqs(reader.from(4, 'story', 9))).toEqual([]);
});

test('known events are fetched once, and new events when they are needed', () => {
  const trace = source(Array.from({ length: 300 }, () => notable));
  const reader = new TraceReader(trace);
  reader.before(300, 'story', 300);
  const first = trace.requests.length;
  reader.before(300, 'story', 300);
  expect(trace.requests.length).toBe(first);
  trace.push(notable);
  expect(reader.event(300)?.seq).toBe(300);
  expect(trace.requests.length).toBe(first + 1);
  expect(reader.event(301)).toBeNull();
});

test('a search through events that are not shown is limited', () => {
  const trace = source([notable, ...Array.from({ length: 50_000 }, () => minor)]);
  expect(new TraceReader(trace).before(50_001, 'story', 10)).toEqual([]);
  expect(trace.requests.length).toBeLessThan(100);
});

test('a search can start at a given event', () => {
  const trace = source(Array.from({ length: 1000 }, () => notable));
  expect(seqs(new TraceReader(trace).before(1000, 'story', 20, 995))).toEqual([995, 996, 997, 998, 999]);
  expect(trace.requests).toEqual([992]);
});

test('an operation is found by its number, and a message’s fate after its sending', () => {
  const reader = new TraceReader(source([notable, minor, message, minor]));
  expect(reader.operation(4)).toEqual({ type: 'Del', key: 'x' });
  expect(reader.operation(5)).toBeNull();
  expect(reader.fateOf(1, 0)?.seq).toBe(2);
  expect(reader.fateOf(1, 2)).toBeNull();
});
