// What the pictures say about the past, held against a plain forward reading of the trace of random runs.

import { beforeAll, expect, test } from 'vitest';
import type { Session } from '../../../../base/engine/engine.ts';
import { lostWritesIn } from '../../../../diagrams/trace-queries/lost-writes.ts';
import { quorumsIn } from '../../../../diagrams/trace-queries/quorums.ts';
import { roleChangesIn } from '../../../../diagrams/trace-queries/role-changes.ts';
import { roundsIn } from '../../../../diagrams/trace-queries/rounds.ts';
import { sequenceOf } from '../../../../diagrams/trace-queries/sequence/model.ts';
import type { Frame, Message, TraceEvent } from '../../../../generated/engine.ts';
import { ENGINE, startEngine } from '../../../engine.ts';
import { sample } from '../../../sample.ts';
import { scenarioTexts } from '../../../scenarios.ts';

beforeAll(startEngine);

const END_MS = 4000;
const SEEDS = sample(
  Array.from({ length: 100 }, (_, i) => i + 1),
  24,
);

function generator(seed: number): (below: number) => number {
  let state = seed * 7919;
  return (below) => {
    state = (state * 48271) % 2147483647;
    return state % below;
  };
}

function randomScenario(seed: number): string {
  const random = generator(seed);
  const server = () => `S${1 + random(5)}`;
  const onOrOff = () => (random(2) ? 'on' : 'off');
  const lines = [
    `raft 1\nseed ${seed}\nservers 6\nvoters 5\nset stickiness on\nset loss 3%\nset latency 5ms..25ms`,
    `set pre-vote ${onOrOff()}\nset check-quorum ${onOrOff()}\nset no-op ${onOrOff()}\nset drift S2 -10%`,
    `set snapshot-every ${random(2) ? 'never' : 6}\n@0ms load C1 put every 90ms`,
  ];
  for (let ms = 400; ms < END_MS - 400; ms += 450) {
    const [one, back] = [server(), `\n@${ms + 400}ms`];
    const others = ['S1', 'S2', 'S3', 'S4', 'S5', 'S6'].filter((id) => id !== one).join(' ');
    const faults = [
      `crash ${one}${back} restart ${one}`,
      `power-off ${one}${back} power-on ${one}`,
      `pause ${one}${back} resume ${one}`,
      `partition ${one} | ${others}${back} heal`,
      `transfer leader->${one}`,
      `timeout ${one}`,
      'add S6',
      `remove ${one}`,
    ];
    lines.push(`@${ms}ms ${faults[random(faults.length)]}`);
  }
  return `${lines.join('\n')}\n@${END_MS}ms end`;
}

function finished(text: string): { session: Session; events: TraceEvent[] } {
  const session = ENGINE.open(text);
  session.seek(session.scenario().endUs);
  return { session, events: session.events(0, session.eventCount()) };
}

/** Jumps about, and plays on for a moment after each jump. */
function* frames(session: Session, seed: number): Generator<Frame> {
  const random = generator(seed);
  for (let jump = 0; jump < 10; jump++) {
    const ms = random(END_MS);
    for (const step of [0, 15, 90, 60]) {
      session.seek((ms + step) * 1000);
      yield session.frame(1, 0);
    }
  }
}

function delivered(events: readonly TraceEvent[], { event, cause }: TraceEvent): Message | null {
  const sent = event.type === 'Delivered' && cause !== null ? events[cause]?.event : undefined;
  return sent?.type === 'Sent' && sent.packet.type === 'Raft' ? sent.packet.message : null;
}

test.each(SEEDS)('each server’s last move is the one in the trace, with seed %i', (seed) => {
  const { session, events } = finished(randomScenario(seed));
  const moves = roleChangesIn(session);
  for (const frame of frames(session, seed)) {
    const roles = new Map<number, string>();
    const expected = new Map<string, object>();
    for (const { seq, event, cause } of events.slice(0, frame.seq)) {
      if (event.type === 'Crashed' || event.type === 'PoweredOff') roles.set(event.server, 'down');
      const became = event.type === 'Noted' && event.note.type === 'Became' ? event.note.role : null;
      if (!('server' in event) || !(became || event.type === 'Restarted')) continue;
      const [from, to] = [roles.get(event.server) ?? 'follower', became ?? 'follower'];
      roles.set(event.server, to);
      const isTimeout = events[cause ?? -1]?.event.type === 'TimerFired' && /andidate/.test(to);
      if (from !== 'follower' || to !== 'follower')
        expected.set(`S${event.server}`, { from, to, seq, isTimeout });
    }
    const found = moves(frame).map(
      ({ server, from, to, seq, reason }) =>
        [server, { from, to, seq, isTimeout: /^times out/.test(reason) }] as const,
    );
    expect(new Map(found), `at ${frame.atUs}`).toEqual(expected);
  }
});

test.each([
  ['set check-quorum on\n@200ms partition S1 | S2 S3', 'S1', 'loses its majority'],
  ['@200ms remove S1', 'S1', 'is removed'],
  ['@200ms timeout S2', 'S1', 'finds a higher term'],
  ['@200ms crash S3\n@300ms restart S3', 'S3', 'restarts'],
  ['@200ms transfer S1->S2', 'S2', 'is told to take over'],
  ['set pre-vote on\n@200ms timeout S2', 'S2', 'finds a leader'],
])('after “%s”, %s %s', (lines, id, reason) => {
  const { session } = finished(`raft 1\nservers 3\nset latency 10ms\n${lines}\n@0ms timeout S1\n@1s end`);
  const moves = roleChangesIn(session);
  const reasons = Array.from({ length: 160 }, (_, i) => {
    session.seek((200 + 5 * i) * 1000);
    return moves(session.frame(1, 0)).find(({ server }) => server === id)?.reason;
  });
  expect(reasons).toContain(reason);
});

test.each(SEEDS)('the quorums are those that the leaders counted, with seed %i', (seed) => {
  const { session, events } = finished(randomScenario(seed));
  const quorums = quorumsIn(session);
  const membersOf = (quorum: { sets: readonly { counted: string[] }[] } | null) =>
    [...new Set(quorum?.sets.flatMap(({ counted }) => counted))].sort();
  for (const frame of frames(session, seed)) {
    const votes = new Map<number, string[]>();
    const matches = new Map<string, number>();
    const isWrite = new Map<number, boolean>();
    let [voters, confirmed, commitSeq, highest] = [[] as string[], [] as string[], -1, 0];
    for (const traced of events.slice(0, frame.seq)) {
      const { event, seq } = traced;
      if (event.type === 'Noted' && event.note.type === 'VoteCounted')
        votes.get(event.server)?.push(`S${event.note.voter}`);
      if (event.type === 'Noted' && event.note.type === 'Became') {
        if (event.note.role === 'leader') voters = votes.get(event.server) ?? [];
        votes.set(event.server, []);
      }
      const reply = delivered(events, traced);
      if (reply?.body.type === 'AppendEntriesReply' && reply.body.success) {
        const key = `${reply.term} ${reply.from}`;
        matches.set(key, Math.max(reply.body.index, matches.get(key) ?? 0));
      }
      if (event.type !== 'Committed' || event.through <= highest) continue;
      for (const cell of session.logAt(seq, event.server, highest + 1, event.through - highest))
        isWrite.set(cell.index, cell.kind === 'command');
      const hasWrite = [...isWrite].some(([index, is]) => is && index > highest);
      highest = event.through;
      if (!hasWrite) continue;
      const term = session.roleAt(seq, event.server)?.term;
      const all = session.majoritiesAt(seq, [], event.server).flatMap((set) => set.voters);
      confirmed = [...new Set(all)].filter((id) => (matches.get(`${term} ${id.slice(1)}`) ?? 0) >= highest);
      commitSeq = seq;
    }
    const { commit, election } = quorums(frame);
    const electorate = election?.sets.flatMap((set) => set.voters) ?? [];
    expect(membersOf(election)).toEqual(voters.filter((id) => electorate.includes(id)).sort());
    expect(commit?.seq ?? -1).toBe(commitSeq);
    expect(membersOf(commit).filter((id) => id !== commit?.leader)).toEqual(confirmed.sort());
    for (const { counted, needed } of [...(commit?.sets ?? []), ...(election?.sets ?? [])])
      expect(counted.length).toBeGreaterThanOrEqual(needed);
  }
});

test.each(SEEDS)('the arrows are the messages since the last sentence, with seed %i', (seed) => {
  const fromMs = 500 + generator(seed)(3000);
  const { session, events } = finished(`${randomScenario(seed)}\n@${fromMs}ms say "a"`);
  let ended: TraceEvent[] = [];
  for (const traced of events.filter(({ atUs }) => atUs > fromMs * 1000)) {
    if (ended.length >= 5 && traced.atUs > (ended.at(-1)?.atUs ?? 0)) break;
    if (traced.event.type === 'Delivered' || traced.event.type === 'Lost') ended = [...ended, traced];
  }
  session.seek(ended.at(-1)?.atUs ?? 0);
  const expected = ended.map(({ cause }) => {
    const sent = events[cause ?? -1]?.event;
    const packet = sent?.type === 'Sent' ? sent.packet : undefined;
    const ends = packet && ('message' in packet ? packet.message : packet);
    return `${ends?.from} ${ends?.to}`;
  });
  const rounds = roundsIn(session, {}, 0)(session.frame(1, 0), { isSubject: () => true });
  const found = rounds.flatMap(({ links }) => links.map(({ from, to }) => `${from.slice(1)} ${to.slice(1)}`));
  expect(new Set(found)).toEqual(new Set(expected));
});

test.each(SEEDS)('a sequence notes each entry applied, and each rise of a lease, with seed %i', (seed) => {
  const { session, events } = finished(randomScenario(seed));
  for (let fromUs = 350_000; fromUs < (END_MS - 100) * 1000; fromUs += 310_000) {
    const range = { fromUs, toUs: fromUs + 60_000 };
    const { notes } = sequenceOf(session, { follow: null, range, hasHeartbeats: true });
    if (notes.some(({ kind }) => kind === 'omitted')) continue;
    const within = events.filter(({ atUs }) => range.fromUs <= atUs && atUs <= range.toUs);
    const applied = within.flatMap(({ event }) =>
      event.type === 'Applied' ? `S${event.server} ${event.index}` : [],
    );
    const noted = notes.flatMap((note) =>
      note.kind === 'applies'
        ? Array.from({ length: note.entries }, (_, i) => `${note.on} ${note.index - i}`)
        : [],
    );
    expect(noted.sort()).toEqual(applied.sort());

    const leaseAt = (atUs: number, server: number) => {
      session.seek(atUs);
      return session.frame(1, 0).servers[server - 1]?.leaseLeft ?? 0;
    };
    for (const traced of within) {
      const { body, to = 0 } = delivered(events, traced) ?? {};
      if (body?.type !== 'AppendEntriesReply') continue;
      const [before, after] = [leaseAt(traced.atUs - 1, to), leaseAt(traced.atUs, to)];
      const isNoted = notes.some(({ kind, atUs }) => kind === 'lease' && atUs === traced.atUs);
      // Two rounds can start within one percent of a lease.
      if (after > before) expect(isNoted, `at ${traced.atUs}`).toBe(true);
      else if (isNoted) expect([after > 0, after], `at ${traced.atUs}`).toEqual([true, before]);
    }
  }
});

test('a write is lost from the moment in which its last copy goes', () => {
  const text = scenarioTexts().find(({ name }) => name === 'power-failure-unsynced')?.text ?? '';
  const { session } = finished(text);
  const lost = lostWritesIn(session);
  const at = (atUs: number) => {
    session.seek(atUs);
    return lost(session.frame(1, 0));
  };
  expect(at(650_000)).toMatchObject([
    { position: { servers: { 0: 'S1' }, index: 2, term: 1 }, operation: { key: 'x' } },
  ]);
  expect(at(649_999)).toEqual([]);
  expect(at(3_000_000)).toHaveLength(1);
});

test('a write that only its leader acknowledged is lost once another leader has a majority without it', () => {
  const { session } = finished(
    scenarioTexts().find(({ name }) => name === 'acknowledged-by-leader')?.text ?? '',
  );
  const lost = lostWritesIn(session);
  expect(lost(session.frame(1, 0))).toMatchObject([
    { position: { servers: { 0: 'S1' }, index: 3 }, operation: { value: 'new' } },
  ]);
  session.seek(621_000);
  expect(lost(session.frame(1, 0))).toEqual([]);
});
