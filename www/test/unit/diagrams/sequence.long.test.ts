// The sequence diagram: which messages belong to an operation, whether its notes are true, and whether its texts collide.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import type { Session } from '../../../base/engine/engine.ts';
import { appearanceOf } from '../../../diagrams/appearance/build.ts';
import type { Styled } from '../../../diagrams/appearance.ts';
import { type PlacedArrow, SequenceLayout } from '../../../diagrams/sequence/layout.ts';
import { OTHERS, type Sequence, type SequenceNote } from '../../../diagrams/sequence/types.ts';
import { MAX_ROWS } from '../../../diagrams/trace-queries/sequence/fold.ts';
import { sequenceOf } from '../../../diagrams/trace-queries/sequence/model.ts';
import { arrivalOf, bodyOf, isVote, opOf } from '../../../diagrams/transmission.ts';
import type { OpFrame } from '../../../generated/engine.ts';
import { serverName, serverNumber } from '../../../run/explain/format.ts';
import { isMajority } from '../../../run/explain/quorum.ts';
import { pictureLabels } from '../../../stage/state/wording.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { withoutKeptTerms } from '../../english-terms.ts';
import { inTurn, sample } from '../../sample.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';
import { randomCommand, randomOf, tryToGive } from '../../truth/interventions.ts';

beforeAll(startEngine);

function played(text: string): Session {
  const session = ENGINE.open(text);
  session.seek(session.scenario().endUs);
  return session;
}

const cluster = (lines: string, servers = 3) =>
  played(`raft 1\nservers ${servers}\n@0ms timeout S1\n${lines}\n@3s end`);
const wholeRun = (session: Session) => ({ fromUs: 0, toUs: session.atUs() });
const followed = (session: Session, nth: number) =>
  sequenceOf(session, { follow: { client: 'C1', nth }, range: wholeRun(session) });
const clip = (session: Session, fromUs: number, toUs: number) =>
  sequenceOf(session, { follow: null, range: { fromUs, toUs } });
const spoken = (sequence: Sequence, ui: Styled = {}) => new SequenceLayout(sequence, ui, 680).description;

function named(name: (n: number) => string, lang = ''): Styled {
  const ids = ['S', 'C'].flatMap((letter) => Array.from({ length: 9 }, (_, i) => `${letter}${i + 1}`));
  return {
    appearance: appearanceOf({
      names: Object.fromEntries(ids.map((id, i) => [id, name(i % 9)])),
      labels: pictureLabels({ lang }),
    }),
  };
}
const CHINESE = named((n) => `北京机房节点${n}`, 'zh');
const NAMINGS = [{}, named((n) => `replica-eu-west${n}`), CHINESE];

describe('one operation', () => {
  const READ_INDEX = '@100ms C1 put x=1 via S1\n@300ms C1 get x read-index via S3';

  test('ReadIndex at a follower', () => {
    const sequence = followed(cluster(READ_INDEX), 2);
    expect(sequence.lifelines.map(({ id }) => id)).toEqual(['C1', 'S3', 'S1', 'S2']);
    expect(spoken(sequence).split('. ')).toMatchInlineSnapshot(`
      [
        "C1 to S3: get x",
        "S3 to S1: ReadIndex?",
        "S1 to S2: heartbeat",
        "S1 to S3: heartbeat (not needed)",
        "S2 to S1: ok",
        "S1: 2 of 3: still the leader",
        "S3 to S1: ok (not needed)",
        "S1 to S3: index 2",
        "S3 to C1: x=1.",
      ]
    `);
    expect(withoutKeptTerms(spoken(sequence, CHINESE)).replaceAll('x', '')).not.toMatch(/[a-z]/i);
  });

  test('a fast disk gets a note only with the layer disks', () => {
    const session = cluster('@150ms set write 0ms;@150ms set fsync 300us;@200ms C1 put x=1 via S1');
    const request = { follow: { client: 'C1', nth: 1 }, range: { fromUs: 0, toUs: 1_000_000 } };
    expect(spoken(sequenceOf(session, request))).not.toContain('on disk');
    const text = spoken(sequenceOf(session, { ...request, hasDisks: true }));
    expect(text.match(/S\d(?=: on disk, after 300 µs)/g)?.sort()).toEqual(['S1', 'S2', 'S3']);
  });

  test('all replies of a majority count, and the others are surplus', () => {
    const text = spoken(followed(cluster('@200ms C1 put x=1 via S1', 5), 1));
    expect(text.match(/: ok\./g)).toHaveLength(2);
    expect(text.match(/append x=1 \(not needed\)/g)).toHaveLength(2);
    expect(text).toContain('S1: 3 of 5: commits entry 2.');
  });

  test('repeats are folded, and lost messages say so', () => {
    const text = spoken(followed(cluster('@200ms crash S2 S3\n@210ms C1 get x read-index via S1'), 1));
    expect(text).toMatch(/S1 to S2: heartbeat ×\d\d \(lost\)/);
    expect(text).toMatch(/C1: gives up\.$/);
    expect(text.split('. ').length).toBeLessThan(12);
  });

  test('slow disks get notes, and fast ones do not', () => {
    const session = cluster('@150ms set fsync S1 40ms\n@150ms set fsync S3 200ms\n@200ms C1 put x=1 via S1');
    expect(spoken(followed(session, 1)).match(/S\d: [^.]*disk[^.]*/g)).toEqual([
      'S1: on disk, after 40 ms',
      'S3: not on disk yet',
    ]);
  });

  test('replies are lost below the crash of their receiver', () => {
    const text = spoken(followed(cluster('@200ms C1 put x=1 via S1\n@235ms crash S1'), 1));
    expect(text).toMatch(/S1: crashed\.( S\d to S1: ok \(lost\)\.){2}/);
  });

  test('a large cluster has one lifeline for most servers', () => {
    const sequence = followed(cluster('@300ms C1 put x=1 via S1', 21), 1);
    expect(sequence.lifelines.map(({ id }) => id)).toEqual(['C1', 'S1', OTHERS]);
    expect(spoken(sequence)).toContain('others to S1: ok ×10. S1: 11 of 21: commits entry 2.');
  });

  test('an operation that does not exist is named', () => {
    expect(spoken(followed(cluster(READ_INDEX), 3))).toBe('C1 has not started operation 3.');
  });
});

describe('a clip', () => {
  test('has no idle heartbeats, but those that confirm a read', () => {
    const session = cluster('@1s C1 get x read-index via S1');
    expect(spoken(clip(session, 500_000, 900_000))).toBe('no messages to show.');
    expect(spoken(clip(session, 500_000, 2_000_000))).toBe(spoken(clip(session, 999_000, 1_100_000)));
    expect(spoken(clip(session, 500_000, 2_000_000))).toMatch(/heartbeat.*ok.*2 of 3: still the leader/);
  });

  test('a message that is overtaken leaves before the other one, and arrives after it', () => {
    const session = cluster(
      '@200ms set latency 1ms..40ms\n@200ms set inflight 8\n@200ms set client-window 8\n@200ms load C1 put every 5ms',
    );
    const layout = new SequenceLayout(clip(session, 200_000, 300_000), {}, 680);
    expect(layout.description).toContain('(overtaken)');
    for (const { arrow, points } of layout.arrows.filter(({ arrow }) => arrow.isOvertaken)) {
      const sameLink = layout.arrows.filter(
        (other) => other.arrow.from === arrow.from && other.arrow.to === arrow.to,
      );
      const [top = 0, bottom = 0] = [points[0]?.y, points.at(-1)?.y];
      expect(sameLink.some((other) => other.points.every(({ y }) => y > top && y < bottom))).toBe(true);
    }
  });

  test('shows a held message that was sent before it begins', () => {
    const session = played(readFileSync('scenarios/broken/truncate-on-conflict.raft', 'utf8'));
    const { atUs = 0 } =
      session.lanes(0, session.atUs()).marks.find(({ kind }) => kind === 'truncated') ?? {};
    expect(spoken(clip(session, atUs - 1000, atUs))).toMatch(/\(held\)\. S\d: truncates from entry/);
  });

  test('shows each step of the search for the last matching entry', () => {
    const session = played(readFileSync('lessons/05-repair/scenario.raft', 'utf8'));
    expect(
      spoken(clip(session, 600_000, 740_000))
        .match(/have entry \d|(?<=S5 to S3: )\w+/g)
        ?.join(', '),
    ).toBe('have entry 4, no, have entry 3, no, have entry 2, no, have entry 1, ok, ok');
  });

  test('the messages of a split vote cross, but stay horizontal', () => {
    const session = played(readFileSync('scenarios/split-vote.raft', 'utf8'));
    const { arrows } = new SequenceLayout(clip(session, 0, 150_000), {}, 680);
    expect(arrows.length).toBeGreaterThan(20);
    expect(arrows.filter(({ arrow, points }) => points.length > 2 && !arrow.isOvertaken)).toEqual([]);
  });

  test('shows how nextIndex goes back, and who gets a snapshot', () => {
    const repair = cluster('begin S1 log 1 1 2 3\nbegin S2 log 1 1 2 3\nbegin S3 log 1 1 1');
    expect(spoken(clip(repair, 0, 200_000)).match(/nextIndex[^.]*/g)).toEqual([
      'nextIndex[S3] = 4',
      'nextIndex[S3] = 3',
    ]);
    const lagging = cluster(
      '@90ms crash S3\n@100ms C1 put x=1 via S1\n@600ms snapshot S1\n@650ms restart S3',
    );
    expect(spoken(clip(lagging, 590_000, 900_000))).toMatch(
      /^S1: takes a snapshot ≤ 2.*S3: installs the snapshot ≤ 2/,
    );
  });

  test('that is too long says what it folds, and reaches its end', () => {
    const sequence = clip(cluster('@100ms load C1 put every 20ms'), 0, 3_000_000);
    expect(sequence.arrows.length + sequence.notes.length).toBeLessThanOrEqual(MAX_ROWS + 1);
    expect(spoken(sequence)).toMatch(/put x=1\..* \d\d more operations\./);
    expect(sequence.arrows.at(-1)?.message.sent.atUs).toBeGreaterThan(2_900_000);
  });
});

/** For each lifeline, the event at which a chain of solid arrows from the client first reaches it. */
function reachedAt({ arrows }: Sequence, op: OpFrame): Map<string, number> {
  const reached = new Map([[op.client, op.seq]]);
  for (const { from, to, message, isSurplus } of arrows) {
    if (!isSurplus && (reached.get(from) ?? Infinity) < message.sent.seq)
      reached.set(to, Math.min(reached.get(to) ?? Infinity, arrivalOf(message)));
  }
  return reached;
}

/** Holds a count against the leader's own records, which the diagram does not read. */
function checkCount(
  session: Session,
  sequence: Sequence,
  op: OpFrame,
  note: Extract<SequenceNote, { count: unknown }>,
): void {
  const [leader, seq] = [note.on ?? '', Math.floor(note.seq)];
  expect(session.roleAt(seq, serverNumber(leader))?.role).toBe('leader');
  const followers = new Set(note.count.flatMap(({ counted }) => counted).filter((id) => id !== leader));
  if (note.kind === 'commits') {
    expect(session.logAt(seq, serverNumber(leader), note.index, 1)[0]?.operation).toEqual(op.operation);
    const matched = session.events(op.seq, seq - op.seq).flatMap(({ event }) => {
      if (event.type !== 'Noted' || event.note.type !== 'Progress' || serverName(event.server) !== leader)
        return [];
      return event.note.matchIndex >= note.index ? [serverName(event.note.follower)] : [];
    });
    expect(followers).toEqual(
      new Set(matched.filter((id) => note.count.some(({ voters }) => voters.includes(id)))),
    );
  }
  if (
    sequence.lifelines.some(({ id }) => id === OTHERS) ||
    sequence.notes.some(({ kind }) => kind === 'omitted')
  )
    return;
  const solid = sequence.arrows.filter(({ isSurplus }) => !isSurplus).map(({ message }) => message);
  const askedAt = reachedAt(sequence, op).get(leader) ?? Infinity;
  for (const follower of followers) {
    const replies = solid.filter(
      (one) => one.from === follower && bodyOf(one)?.type === 'AppendEntriesReply' && arrivalOf(one) <= seq,
    );
    expect(
      replies.some(({ request }) => request && solid.includes(request) && request.sent.seq > askedAt),
      `the reply of ${follower}`,
    ).toBe(true);
  }
}

function checkOperation(session: Session, op: OpFrame): Sequence {
  const sequence = sequenceOf(session, { follow: { seq: op.seq }, range: wholeRun(session) });
  const { arrows, notes } = sequence;
  const context = `${op.text} at event ${op.seq}: ${spoken(sequence)}\n${session.text()}`;
  expect([sequence.fromUs, sequence.toUs]).toEqual([op.invokedUs, op.returnedUs]);
  expect(arrows.find(({ isEarlier }) => !isEarlier)?.message.sent.cause, context).toBe(op.seq);
  expect(
    arrows.filter(({ message }) => (opOf(message) ?? op.op) !== op.op),
    context,
  ).toEqual([]);
  const answer = arrows.find(({ to, message }) => to === op.client && message.end?.atUs === op.returnedUs);
  expect(answer, context).toBeDefined();
  if (!notes.some(({ kind }) => kind === 'omitted'))
    expect(reachedAt(sequence, op).get(answer?.from ?? ''), context).toBeLessThan(
      answer?.message.sent.seq ?? 0,
    );
  expect(
    notes.some(({ kind }) => kind === 'stale' || kind === 'misses-lost-write'),
    context,
  ).toBe(op.stale);

  const counts = notes.filter((note) => 'count' in note);
  for (const note of counts) expect(() => checkCount(session, sequence, op, note), context).not.toThrow();
  const { protocol, settings, script } = session.scenario();
  const changes = script.flatMap(({ command }) => (command.type === 'set' ? [command.setting] : []));
  if (protocol !== 'raft' || [...settings, ...changes].some(({ name }) => name === 'rule')) return sequence;
  for (const { count } of counts) expect(isMajority(count), context).toBe(true);
  const { operation } = op;
  const kinds = notes.map(({ kind }) => kind).join();
  const isAlone = session.majoritiesAt(op.seq, [], 0)[0]?.voters.length === 1;
  if (operation.type !== 'Read' && operation.type !== 'LeaderWrite') expect(kinds, context).toMatch(/commit/);
  if (operation.type === 'Read' && operation.mode === 'read-index' && !isAlone)
    expect(kinds, context).toContain('still-leader');
  return sequence;
}

function checkLayout(sequence: Sequence, ui: Styled, width: number): void {
  const { heads, notes, arrows, height } = new SequenceLayout(sequence, ui, width);
  const blocks = [...heads, ...notes]
    .map(({ block }) => block)
    .concat(arrows.flatMap(({ label }) => label ?? []));
  const faults: string[] = [];
  for (const [i, a] of blocks.entries()) {
    if (!(a.x >= 0 && a.y >= 0 && a.x + a.width <= width && a.y + a.height <= height))
      faults.push(`${a.lines} is outside`);
    for (const b of blocks.slice(0, i))
      if (a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height)
        faults.push(`${a.lines} covers ${b.lines}`);
  }
  for (const reply of arrows) {
    const request = arrows.find(({ arrow }) => arrow.message === reply.arrow.message.request);
    if ((request?.points.at(-1)?.y ?? 0) >= (reply.points[0]?.y ?? 0))
      faults.push('a reply is above its request');
  }
  for (const vote of arrows.filter(({ arrow }) => isVote(arrow.message) && arrow.from !== OTHERS)) {
    const { from, to, sent } = vote.arrow.message;
    const isTooEarly = ({ arrow: { message }, points }: PlacedArrow) =>
      bodyOf(message)?.type === 'AppendEntries' &&
      message.from === to &&
      message.to === from &&
      arrivalOf(message) > sent.seq &&
      arrivalOf(message) < Infinity &&
      (points.at(-1)?.y ?? 0) <= (vote.points[0]?.y ?? 0);
    if (arrows.some(isTooEarly)) faults.push('a vote is below the heartbeat that followed it');
  }
  expect(faults).toEqual([]);
}

/** A load has hundreds of operations that are much alike. */
const OPS_PER_RUN = 12;

function checkRun(session: Session): void {
  const answered = session.lanes(0, session.atUs()).ops.filter(({ outcome }) => outcome === 'ok');
  const sequences = sample(answered, Math.ceil(answered.length / OPS_PER_RUN)).map((op) =>
    checkOperation(session, op),
  );
  sequences.push(clip(session, 0, Math.min(session.atUs(), 1_500_000)));
  for (const [n, sequence] of sequences.entries())
    for (const ui of inTurn(NAMINGS, n)) for (const width of [680, 358]) checkLayout(sequence, ui, width);
  session.free();
}

describe('the chain from each answer leads back to its request, the notes are true, and no texts collide', () => {
  test.each(sample([...scenarioTexts(), ...brokenScenarioTexts()], 12))('$name', ({ text }) =>
    checkRun(played(text)),
  );

  const SETTINGS = [
    'loss 15%',
    'duplicate 15%',
    'latency 1ms..60ms',
    'fsync 5ms..60ms',
    'inflight 4',
    'apply 5ms',
    'forwarding on',
    'read-forwarding on',
    'stickiness on',
    'contact random',
    'client-window 3',
    'snapshot-every 4',
    'storage write-first',
  ];

  test.each(
    sample(
      Array.from({ length: 120 }, (_, seed) => seed),
      39,
    ),
  )('random run %i', (seed) => {
    const random = randomOf(seed);
    const settings = SETTINGS.filter(() => random(3) === 0).map((setting) => `set ${setting}`);
    const reads = ['log', 'read-index', 'lease', 'read-index'][seed % 4];
    const loads = ['@200ms load C1 mixed 50% every 150ms', '@200ms load C2 mixed 50% every 170ms'];
    const session = ENGINE.open(
      [
        'raft 1',
        `servers ${3 + random(4)}`,
        'clients 2',
        `seed ${seed}`,
        `set reads ${reads}`,
        ...settings,
        ...loads,
      ].join('\n'),
    );
    for (let atUs = 500_000; atUs < 2_500_000; atUs += 200_000 + random(500_000)) {
      session.seek(atUs);
      tryToGive(session, randomCommand(session.frame(1, 0), random));
    }
    session.seek(3_000_000);
    checkRun(session);
  });
});
