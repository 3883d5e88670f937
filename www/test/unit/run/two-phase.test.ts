import { expect, test } from 'vitest';
import type { EventLookup } from '../../../base/engine/causes.ts';
import { NO_SCENARIO } from '../../../base/engine/scenario.ts';
import type { Event, TraceEvent, TwoPhaseFrame } from '../../../generated/engine.ts';
import { describeEvent } from '../../../run/explain/events.ts';
import { recordText, twoPhaseState } from '../../../run/explain/two-phase-names.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { aFrame, aServer } from '../../frames.ts';

const traceEvent = (event: Event, seq = 9): TraceEvent => ({ seq, atUs: 0, cause: null, event });

const lookupWith = (second: Event): EventLookup => ({
  event: (seq) => (seq === 1 ? traceEvent(second, 1) : null),
  operation: () => null,
  purpose: () => 'other',
  scenario: () => NO_SCENARIO,
});

const raft = lookupWith({ type: 'Healed' });
const twoPhase = lookupWith({ type: 'ProtocolChosen', protocol: 'twoPhaseCommit' });

test('events of both protocols have their own reasons in two-phase commit', () => {
  const began = traceEvent({ type: 'Began', servers: 3, voters: 3, clients: 1 }, 0);
  expect(describeEvent(began, raft).why).toContain('follower');
  expect(describeEvent(began, twoPhase).why).toBeNull();
  const operation = { type: 'Put', key: 'x', value: '1' } as const;
  const asked = traceEvent({ type: 'Invoked', client: 1, op: 0, operation });
  expect(describeEvent(asked, raft).why).toContain('leader');
  expect(describeEvent(asked, twoPhase).why).toContain('every server must vote');
});

test('a log record is shortened to fit into a cell', () => {
  startEngine();
  const session = ENGINE.open('raft 1;protocol two-phase-commit;@0ms C1 put x=1;@1s crash S2;@1s C1 del x');
  session.seek(3_000_000);
  const records = session.frame(1, 20).servers.flatMap(({ log }) => log);
  expect(new Set(records.map(recordText))).toEqual(new Set(['x=1?', 'del x?', 'commit', 'abort', 'end']));
});

test('the state of a blocked participant comes first, with the time since it voted', () => {
  const frame = aFrame([aServer(1), aServer(2), aServer(3)]); // at 1 s
  const state = (given: Partial<TwoPhaseFrame>): TwoPhaseFrame => ({
    coordinates: false,
    prepared: [],
    ballots: [],
    reminder: null,
    ...given,
  });
  const x = { transaction: 'C1.7', key: 'x', text: 'x=1', decision: null, blocked: false, sinceUs: 200_000 };
  expect(twoPhaseState(state({}), frame)).toEqual(['participant']);
  expect(twoPhaseState(state({ prepared: [x] }), frame)).toEqual(['prepared', 'x locked']);
  const [blocked] = twoPhaseState(state({ prepared: [{ ...x, blocked: true }] }), frame);
  expect(blocked).toBe('blocked 0.8 s');
  const ballot = { transaction: 'C1.7', text: 'x=1', votes: ['S1'], committed: false, acknowledged: [] };
  expect(twoPhaseState(state({ coordinates: true, ballots: [ballot] }), frame)).toEqual([
    'coordinator',
    '1 of 3 votes',
  ]);
});
