import { beforeEach, expect, test } from 'vitest';
import type { EventLookup } from '../../../base/engine/causes.ts';
import { parseScenario } from '../../../base/engine/engine.ts';
import type { Event, Note, Operation, Packet, Refusal, TraceEvent } from '../../../generated/engine.ts';
import { describeEvent } from '../../../run/explain/events.ts';
import { refusal } from '../../../run/explain/refusals.ts';
import { ALL_ON } from '../../../run/explain/rule-history.ts';
import { offText } from '../../../run/explain/rule-sentences.ts';
import { startEngine } from '../../engine.ts';

startEngine();

/** The text of the scenario to which the events belong. */
let scenario = '';
beforeEach(() => {
  scenario = '';
});

/** Describes the last of these events. Each event is the cause of the next one. */
function describeLast(...events: Event[]) {
  const trace = events.map(
    (event, seq): TraceEvent => ({ seq, atUs: 100_000, cause: seq === 0 ? null : seq - 1, event }),
  );
  const operations = new Map<number, Operation>();
  for (const event of events) if (event.type === 'Invoked') operations.set(event.op, event.operation);
  const recall: EventLookup = {
    event: (seq) => trace[seq] ?? null,
    operation: (op) => operations.get(op) ?? null,
    purpose: () => 'heartbeat',
    scenario: () => parseScenario(scenario || 'raft 1'),
  };
  return describeEvent(trace[trace.length - 1] as TraceEvent, recall);
}

const describeNote = (note: Note) => describeLast({ type: 'Noted', server: 2, note });
const heartbeat: Packet = {
  type: 'Raft',
  message: {
    from: 1,
    to: 2,
    term: 3,
    body: { type: 'AppendEntries', prevLogIndex: 4, prevLogTerm: 2, entries: [], leaderCommit: 4, round: 1 },
  },
};
const sent: Event = { type: 'Sent', message: 7, packet: heartbeat, arrivesUs: 110_000 };

test('the events of an election are described', () => {
  expect(describeLast({ type: 'TimerSet', server: 1, timer: 'election', deadlineUs: 313_400 }).what).toBe(
    'S1 set its election timer to 213.4 ms.',
  );
  expect(describeNote({ type: 'Became', role: 'candidate', term: 2 }).what).toBe(
    'S2 is a candidate in term 2.',
  );
  expect(describeNote({ type: 'VoteGranted', candidate: 2 }).what).toBe('S2 votes for itself.');
  expect(describeNote({ type: 'VoteGranted', candidate: 1 })).toEqual({
    what: 'S2 votes for S1.',
    why: expect.stringContaining('§5.4.1'),
  });
  expect(describeNote({ type: 'Became', role: 'leader', term: 2 }).what).toBe(
    'S2 is elected leader of term 2.',
  );
});

test('an election timer that a command made expire is described as such', () => {
  const fired: Event = { type: 'TimerFired', server: 1, timer: 'election' };
  expect(describeLast(fired).what).toBe('A command made S1’s election timer expire.');
  expect(describeLast({ type: 'TimerSet', server: 1, timer: 'election', deadlineUs: 1 }, fired).what).toBe(
    'S1’s election timer expired.',
  );
});

test('a message is named when it is sent, received, lost, held, delivered and duplicated', () => {
  expect(describeLast(sent).what).toBe('S1 sends S2 a heartbeat for term 3.');
  expect(describeLast(sent, { type: 'Delivered', message: 7 }).what).toBe('S2 received S1’s heartbeat.');
  expect(describeLast(sent, { type: 'Lost', message: 7, because: 'cut' })).toEqual({
    what: 'S1’s heartbeat to S2 was lost.',
    why: 'A partition or a cut link blocked it.',
  });
  expect(describeLast(sent, { type: 'Lost', message: 7, because: 'dropped' }).why).toBe(
    'A command dropped it.',
  );
  expect(describeLast(sent, { type: 'Held', message: 7 }).what).toBe(
    'The network holds back S1’s heartbeat on its way to S2.',
  );
  expect(describeLast(sent, { type: 'Hastened', message: 7 }).what).toBe(
    'The network now delivers S1’s heartbeat to S2.',
  );
  const planned: Event = { type: 'Planned', handling: 'drop', kind: 'AppendEntries', from: 'S1', to: 'S2' };
  expect(describeLast(planned).what).toBe('The next AppendEntries from S1 to S2 will be dropped.');
  expect(describeLast({ ...planned, handling: 'duplicate', kind: null }).what).toBe(
    'The next message from S1 to S2 will be duplicated.',
  );
  const copied: Event = { type: 'Duplicated', message: 8, original: 7, arrivesUs: 120_000 };
  expect(describeLast(sent, copied).what).toBe('The network duplicated S1’s heartbeat to S2.');
  expect(describeLast(sent, copied, { type: 'Delivered', message: 8 }).what).toBe(
    'S2 received S1’s heartbeat.',
  );
});

test('a commit has different reasons on a leader and on a follower', () => {
  const committed: Event = { type: 'Committed', server: 2, through: 4 };
  expect(describeLast(sent, { type: 'Delivered', message: 7 }, committed).why).toContain(
    'The leader sends its commit index',
  );
  expect(describeLast({ type: 'Synced', server: 2, through: 9 }, committed).why).toContain(
    'once a majority has stored it',
  );
});

test('the start, the queueing and the results of a client’s operation are described', () => {
  const invoked: Event = { type: 'Invoked', client: 1, op: 0, operation: { type: 'Get', key: 'x' } };
  expect(describeLast(invoked).what).toBe('C1 wants to get x.');
  expect(
    describeLast(invoked, { type: 'Returned', client: 1, op: 0, outcome: { type: 'Ok', value: '1', tag: 4 } })
      .what,
  ).toBe('C1’s get x returned 1.');
  expect(
    describeLast(invoked, {
      type: 'Returned',
      client: 1,
      op: 0,
      outcome: { type: 'Ok', value: null, tag: null },
    }).what,
  ).toBe('C1’s get x returned nothing: no such key.');
  const queued: Event = { type: 'Queued', client: 1, operation: { type: 'Del', key: 'x' } };
  expect(describeLast(queued).what).toBe('C1 also wants to del x.');
  expect(
    describeLast(invoked, { type: 'Returned', client: 1, op: 0, outcome: { type: 'Unknown' } }).why,
  ).toContain('may have taken effect');
});

test('a command is described without the client’s number for it', () => {
  const packet: Packet = { type: 'Request', from: 1, to: 3, op: 0, command: 'C1.7 put x=1' };
  expect(describeLast({ type: 'Sent', message: 1, packet, arrivesUs: 1 }).what).toBe(
    'C1 asks S3 to put x=1.',
  );
  const again: Packet = { ...packet, command: 'C1.7+1 put x=1' };
  expect(describeLast({ type: 'Sent', message: 1, packet: again, arrivesUs: 1 }).what).toBe(
    'C1 asks S3 to put x=1.',
  );
});

test('the description of a disk write lists its contents', () => {
  const write = {
    id: 3,
    hardState: { term: 2, votedFor: 1 },
    snapshot: null,
    append: {
      first: 4,
      entries: [
        { term: 2, payload: { type: 'noop' as const } },
        { term: 2, payload: { type: 'noop' as const } },
      ],
    },
  };
  expect(describeLast({ type: 'Written', server: 1, write }).what).toBe(
    'S1 writes term 2, its vote for S1 and entries 4–5 to its disk.',
  );
});

test.each<Refusal>([
  { type: 'StaleTerm', theirs: 1, ours: 2 },
  { type: 'AlreadyVoted', candidate: 3 },
  { type: 'LogBehind', theirIndex: 1, theirTerm: 1, ourIndex: 2, ourTerm: 1 },
  { type: 'LogTooShort', prevLogIndex: 5, lastIndex: 2 },
  { type: 'TermMismatch', prevLogIndex: 5, theirs: 3, ours: 2 },
])('a refusal ($type) has a reason with a section of the paper', (because) => {
  expect(refusal(because, ALL_ON, offText)).toMatch(/§5\.\d/);
  expect(describeNote({ type: 'VoteRefused', candidate: 1, because }).why).toBe(
    refusal(because, ALL_ON, offText),
  );
});

test('a message whose sending is not known is described by its number', () => {
  expect(describeLast({ type: 'Delivered', message: 7 }).what).toBe('Message 7 arrived.');
  expect(describeLast({ type: 'Lost', message: 7, because: 'loss' }).what).toBe('Message 7 was lost.');
});

/** The election of S2 in term 3 by these voters, in a cluster of five. */
function election(...voters: number[]) {
  const requests = [1, 3, 4, 5].map(
    (to): Event => ({
      type: 'Sent',
      message: to,
      arrivesUs: 1,
      packet: {
        type: 'Raft',
        message: {
          from: 2,
          to,
          term: 3,
          body: { type: 'RequestVote', lastLogIndex: 0, lastLogTerm: 0, transfer: false },
        },
      },
    }),
  );
  const note = (note: Note): Event => ({ type: 'Noted', server: 2, note });
  return describeLast(
    note({ type: 'Became', role: 'candidate', term: 3 }),
    ...requests,
    ...voters.map((voter) => note({ type: 'VoteCounted', voter })),
    note({ type: 'Became', role: 'leader', term: 3 }),
  ).why;
}

test('the reason for an election names the votes, and claims nothing that a rule which is off would guarantee', () => {
  expect(election(2, 1, 4)).toBe(
    'Elected with 3 of 5 votes, a majority (§5.2). A server votes once per term, so no other server can win this term.',
  );
  scenario = 'raft 1\noff election-majority\n';
  expect(election(2, 1)).toBe('Elected with 2 of 5 votes, because the majority rule is off (§5.2).');
  scenario = 'raft 1\noff count-voters-once\n';
  expect(election(2, 1, 1)).toBe(
    "Elected with 2 of 5 votes (§5.2). This rule is off: a candidate counts each server's vote once, even if the vote arrives twice (§5.2).",
  );
  scenario = 'raft 1\n@50ms   off one-vote\n';
  expect(election(2, 1, 4)).toContain(
    'This rule is off: a server votes for at most one candidate in a term (§5.2).',
  );
  scenario = 'raft 1\n@200ms  off one-vote\n';
  expect(election(2, 1, 4), 'it was still on').not.toContain('This rule is off');
  scenario = 'raft 1\nset disk S1 lies\n';
  expect(election(2, 1, 4)).toBe('Elected with 3 of 5 votes, a majority (§5.2).');
});

test('a rule that is on again is no longer named', () => {
  scenario = 'raft 1\noff one-vote\n@50ms   on one-vote\n';
  expect(describeNote({ type: 'VoteGranted', candidate: 1 }).why).toContain(
    'A server votes once per term (§5.2).',
  );
});
