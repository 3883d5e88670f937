// Answers to "why not?", taken from real runs.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import { initSync, Session } from '../../../pkg/raft_wasm.js';
import { serverNumber } from '../../../run/explain/format.ts';
import { whyNotCommitted, whyNotDone, whyRefused } from '../../../run/explain/why-not.ts';
import { scenarioTexts } from '../../scenarios.ts';

beforeAll(() => {
  initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
});

const open = (text: string): Session => Session.open(text);
const preset = (title: RegExp): Session =>
  open(scenarioTexts().find((one) => title.test(one.title))?.text ?? `no ${title}`);

const answerAt = (session: Session, server: string, index: number): string | null => {
  const frame = session.frame(1, 40);
  const owner = frame.servers.find(({ id }) => id === server);
  const cell = owner?.log.find((entry) => entry.index === index);
  if (!owner || !cell) throw new Error(`no entry ${index} of ${server}`);
  return whyNotCommitted(session.whyUncommitted(serverNumber(server), index), frame, owner, cell);
};

test('an entry on a minority names the unreachable servers, and later its replacement', () => {
  const session = preset(/only the majority commits/);
  session.playTo(870_000, 1e6);
  expect(answerAt(session, 'S1', 3)).toBe(
    'It is on 2 of 5 servers; 3 are needed (§5.3). S1 cannot reach S3, S4 and S5.',
  );
  expect(answerAt(session, 'S1', 2)).toBeNull();
  session.playTo(940_000, 1e6);
  expect(answerAt(session, 'S1', 3)).toContain(
    'has a different entry at 3, from term 2. When S1 receives that entry, it replaces this one',
  );
});

test('an entry of an earlier term is not committed by counting copies', () => {
  const session = preset(/Figure 8/);
  const answers = new Set<string>();
  for (let n = 0; n < 3_000 && session.stepForward(); n += 1) {
    const frame = session.frame(1, 20);
    for (const server of frame.servers)
      for (const cell of server.log) {
        const why = session.whyUncommitted(serverNumber(server.id), cell.index);
        const answer = whyNotCommitted(why, frame, server, cell);
        if (answer) answers.add(answer);
      }
  }
  const reasons = [...answers].filter((answer) => answer.includes('§5.4.2'));
  expect(reasons.join('\n')).toMatch(
    /It is on 3 of 5 servers, but it is from term \d and the leader is in term \d\. A leader counts copies only for entries of its own term/,
  );
});

/** The reason why an entry is not committed at a time of a scenario. */
const reasonFor = (script: string, ms: number, server: string, index: number): string | null => {
  const session = open(`raft 1\n${script.replace('@', 'set latency 10ms\n@0ms timeout S1\n@')}@20s end\n`);
  session.playTo(ms * 1000, 1e6);
  return answerAt(session, server, index);
};

test('only voters count: spare servers and learners do not', () => {
  const script = 'servers 6\nvoters 3\n@100ms learner S4\n@300ms crash S2 S3\n@310ms C1 put x=1 via S1\n';
  const answer = 'It is on 1 of 3 voters; 2 are needed (§5.3). S2 and S3 are down.';
  expect([reasonFor(script, 400, 'S1', 3), reasonFor(script, 400, 'S4', 3)]).toEqual([answer, answer]);
});

test('during joint consensus, both majorities are needed', () => {
  const script = 'servers 5\nvoters 3\n@100ms crash S4\n@200ms voters S1 S4 S5\n';
  expect(reasonFor(script, 201, 'S1', 2)).toBe(
    'It is on 1 of 3 new voters and 1 of 3 old voters; 2 and 2 are needed (§5.3, §6). S4 is down.',
  );
});

test('servers that are paused, unreachable or waiting for a snapshot are named', () => {
  const paused = 'servers 3\n@100ms pause S2\n@100ms crash S3\n@110ms C1 put x=1 via S1\n';
  expect(reasonFor(paused, 150, 'S1', 2)).toBe(
    'It is on 1 of 3 servers; 2 are needed (§5.3). S3 is down, and S2 is paused.',
  );
  const still = 'servers 3\n@100ms C1 put x=1 via S1\n@111ms pause S1\n';
  expect(reasonFor(still, 112, 'S1', 2)).toContain('S1, the leader, is paused');
  const snapshot =
    'servers 3\nset snapshot-every 3\n@100ms crash S3\n@110ms C1 put x=1 via S1\n@200ms C1 put x=2 via S1\n@300ms C1 put x=3 via S1\n' +
    '@440ms restart S3\n@441ms set latency S1->S3 110ms\n@590ms crash S2\n@600ms C1 put x=4 via S1\n';
  expect(reasonFor(snapshot, 640, 'S1', 5)).toBe(
    'It is on 1 of 3 servers; 2 are needed (§5.3). S2 is down, and S3 must receive a snapshot first.',
  );
});

test('an entry that is committed on another server has this reason, also if it is in a snapshot', () => {
  const cut = 'servers 3\n@100ms C1 put x=1 via S1\n@112ms crash S2\n';
  expect(reasonFor(cut, 135, 'S3', 2)).toMatch(/^It is committed on S1, but S3 does not know this yet/);
  const compacted = `${cut.replace('servers 3', 'servers 3\nset snapshot-every 2')}`;
  expect(reasonFor(compacted, 135, 'S3', 2)).toMatch(
    /^The entry committed at 2 is part of the snapshot of S1/,
  );
});

test('missing syncs and lost acknowledgements are named as reasons', () => {
  const disks = 'servers 3\n@90ms set fsync S2 1s\n@90ms set fsync S3 1s\n@100ms C1 put x=1 via S1\n';
  expect(reasonFor(disks, 140, 'S1', 2)).toBe(
    'It is on 3 of 3 servers, but only 1 of them synced it to disk; 2 are needed (§5.3, Figure 2).',
  );
  const under = 'servers 3\n@100ms C1 put x=1 via S1\n';
  expect(reasonFor(under, 125, 'S1', 2)).toMatch(/it has no acknowledgement from S2 and S3 \(§5\.3\)\.$/);
  const mute = `${under}@122ms cut S2->S1\n@122ms cut S3->S1\n`;
  expect(reasonFor(mute, 125, 'S1', 2)).toBe(
    'It is on 3 of 3 servers, and enough disks report it as synced, but S1 does not know this yet: messages from S2 and S3 do not reach it (§5.3).',
  );
  expect(reasonFor(`${under}@124ms pause S1\n`, 125, 'S1', 2)).toMatch(/but S1, the leader, is paused\.$/);
});

test('an entry that the leader does not have will be replaced', () => {
  const script =
    'servers 3\n@100ms partition S1 C1 | S2 S3\n@110ms load C1 put every 12ms queue 9 via S1 within 10ms\n@150ms timeout S2\n';
  expect(reasonFor(script, 250, 'S1', 2)).toBe(
    'It is on 1 of 3 servers, but S2, the leader of term 2, has a different entry at 2, from term 2. When S1 receives that entry, it replaces this one (§5.3).',
  );
  expect(reasonFor(script, 250, 'S1', 3)).toBe(
    'It is on 1 of 3 servers, but S2, the leader of term 2, does not have it. The next entry that S1 receives at 3 replaces it (§5.3).',
  );
});

test('without a leader, no entry is committed', () => {
  const alone = 'servers 3\n@100ms C1 put x=1 via S1\n@124ms crash S1\n';
  expect(reasonFor(alone, 140, 'S2', 2)).toMatch(
    /^It is on 3 of 3 servers, but there is no leader to commit it/,
  );
});

test('a refusal has a reason and the event that decided it', () => {
  const kinds = new Map<string, string>();
  let decided = 0;
  for (const { text } of scenarioTexts()) {
    const session = open(text);
    session.playTo(3_000_000, 1e6);
    const reader = new TraceReader(session);
    for (let seq = 0; seq < session.eventCount(); seq += 1) {
      const event = reader.event(seq);
      if (event?.event.type !== 'Sent') continue;
      const { packet } = event.event;
      const answer = whyRefused(event, reader);
      if (!answer) continue;
      const kind =
        packet.type === 'Raft' || packet.type === 'TwoPhase' ? packet.message.body.type : packet.type;
      kinds.set(`${kind} ${answer.text.includes('read') ? 'of a read' : ''}`, answer.text);
      if (answer.seq === null) continue;
      expect(reader.event(answer.seq)?.event.type).toMatch(/Noted|Delivered/);
      decided += 1;
    }
  }
  expect(decided).toBeGreaterThan(10);
  expect(kinds.get('RequestVoteReply ')).toMatch(/§5/);
  expect(kinds.get('AppendEntriesReply ')).toMatch(/§5/);
  expect(kinds.get('Response of a read')).toMatch(
    /^It is not the leader.* Only the leader can answer a read in this mode \(§8/,
  );
  expect(kinds.get('Response ')).toMatch(/Only a leader accepts commands \(§8\)|no effect, now or later/);
});

test('a read that waits for a round of heartbeats has this reason', () => {
  const session = open(
    'raft 1\nservers 3\nset latency 10ms\n@0ms timeout S1\n@100ms partition S1 C1 | S2 S3\n@110ms C1 get x read-index via S1\n@4s end\n',
  );
  session.playTo(140_000, 1e6);
  const frame = session.frame(1, 5);
  const op = frame.clients[0]?.current;
  expect(op && whyNotDone(op, frame.seq, new TraceReader(session))?.text).toMatch(
    /^S1 has received the request\. It can reply once a majority has answered a new round of heartbeats/,
  );
});

test('an operation without a reply names the fate of its last message', () => {
  const session = open(
    'raft 1\nservers 3\nset latency 10ms\n@0ms timeout S1\n@300ms partition C1 | S1 S2 S3\n@310ms C1 put x=1\n@600ms heal\n@4s end\n',
  );
  const ask = () => {
    const frame = session.frame(1, 5);
    const op = frame.clients[0]?.current ?? frame.clients[0]?.last;
    return op ? whyNotDone(op, frame.seq, new TraceReader(session)) : null;
  };
  session.playTo(330_000, 1e6);
  expect(ask()?.text).toMatch(/was lost/);
  session.playTo(4_000_000, 1e6);
  expect(ask()).toBeNull();
});

test('a snapshot is a copy of the committed entry at an index, and of no other', () => {
  const steps = 'leader S1;put x=1;isolate S1;put x=2;leader S2;put x=3;snapshot S2 S3';
  const session = open(`raft 1;servers 3;${steps}`);
  session.seek(session.scenario().endUs);
  const { holders, onDisk } = session.copiesAt(session.seq(), 2, 1);
  expect([holders, onDisk].map(String)).toEqual(['S1,S2,S3', 'S1,S2,S3']);
  expect(session.copiesAt(session.seq(), 3, 1).holders).toEqual(['S1']);
});
