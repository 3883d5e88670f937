// Checks a message flow against the raw trace and the engine's frames. It shares no code with the flow's reader.

import assert from 'node:assert/strict';
import type { Session } from '../../base/engine/engine.ts';
import {
  type FlowLine,
  type FlowMark,
  type FlowRound,
  markState,
  tallyAt,
} from '../../diagrams/flow/types.ts';
import { lineText } from '../../diagrams/flow/words.ts';
import type { Packet, TraceEvent } from '../../generated/engine.ts';
import { unfolded } from '../flow.ts';

const FAULT = /^(Crashed|PoweredOff|Restarted|Wiped|Paused|Resumed|Partitioned|Healed|LinkCut|LinkMended)$/;

const numberOf = (name: string) => Number(name.slice(1));
const bodyIn = (packet: Packet) => (packet.type === 'Raft' ? packet.message.body : undefined);
const termIn = (packet: Packet) => (packet.type === 'Raft' ? packet.message.term : undefined);
const roundsIn = (lines: readonly FlowLine[]) => unfolded(lines).filter((row) => row.type === 'round');

function endsIn(packet: Packet): string {
  const { from, to } = 'message' in packet ? packet.message : packet;
  return `${/Request|Query/.test(packet.type) ? 'C' : 'S'}${from} ${packet.type === 'Response' ? 'C' : 'S'}${to}`;
}

/** The servers of `S1, S3–S5`. */
function serversIn(text: string): string[] {
  const servers: string[] = [];
  for (const [, first, last = first] of text.matchAll(/S(\d+)(?:–S(\d+))?/g))
    for (let id = Number(first); id <= Number(last); id++) servers.push(`S${id}`);
  return servers;
}

function saysNo(packet: Packet): boolean {
  const body = bodyIn(packet);
  if (body?.type === 'InstallSnapshotReply') return body.index === 0;
  return /"(granted|success)":false|"index":null/.test(JSON.stringify(body ?? ''));
}

interface Traced {
  packet: Packet;
  sent: TraceEvent;
  end?: TraceEvent;
  effects: TraceEvent[];
}

export class FlowOracle {
  readonly #session: Session;
  readonly #events: TraceEvent[];
  readonly #faults: TraceEvent[];
  /** By their ids. */
  readonly #messages: Traced[] = [];
  readonly #replies = new Map<number, Traced>();
  readonly #returns = new Map<number, number>();
  readonly #configurations: { seq: number; members: number[] }[] = [];
  readonly #facts;

  /** The session must be at the end of its run. */
  constructor(session: Session) {
    this.#session = session;
    this.#events = session.events(0, session.seq());
    this.#faults = this.#events.filter(({ event }) => FAULT.test(event.type));
    this.#facts = new Map(session.messages(0, session.seq()).map((one) => [one.seq, one]));
    for (const traced of this.#events) {
      const { event, cause, seq } = traced;
      if (event.type === 'Sent' || event.type === 'Duplicated') {
        const { packet } = event.type === 'Sent' ? event : this.#message(event.original);
        this.#messages[event.message] = { packet, sent: traced, effects: [] };
        const answers = this.#facts.get(seq)?.answers;
        if (answers && packet.type === 'Raft' && !this.#replies.has(answers))
          this.#replies.set(answers, this.#message(event.message));
      }
      if (event.type === 'Delivered' || event.type === 'Lost') this.#message(event.message).end = traced;
      if (event.type === 'Returned') this.#returns.set(event.op, seq);
      if (event.type === 'Noted' && event.note.type === 'ConfigurationChanged')
        this.#configurations.push({ seq, members: Object.values(event.note.configuration).flat() });
      const trigger = this.#events[cause ?? -1]?.event;
      if (trigger?.type === 'Delivered') this.#message(trigger.message).effects.push(traced);
    }
  }

  #message(id: number): Traced {
    return this.#messages[id] ?? assert.fail(`There is no message ${id}.`);
  }

  #hasFault(afterSeq: number, beforeSeq: number): boolean {
    return this.#faults.some(({ seq }) => seq > afterSeq && seq < beforeSeq);
  }

  #wasRemoved(server: number, afterSeq: number, beforeSeq: number): boolean {
    return this.#configurations.some(
      ({ seq, members }) => seq > afterSeq && seq < beforeSeq && !members.includes(server),
    );
  }

  /** Each message is in exactly one row or fold, or is a routine heartbeat. Each fault has a band, and none is in a fold. */
  checkCoverage(lines: readonly FlowLine[]): void {
    const shown = new Set<number>();
    const lossyLinks = new Set<string>();
    for (const round of roundsIn(lines))
      for (const { request, reply, to } of round.marks) {
        for (const { id } of reply ? [request, reply] : [request]) {
          assert(!shown.has(id), `message ${id} is in two rows`);
          shown.add(id);
        }
        const { packet, sent, end } = this.#message(request.id);
        const purpose = (one: Packet) => [
          bodyIn(one)?.type,
          termIn(one),
          Reflect.get(bodyIn(one) ?? {}, 'entries'),
        ];
        assert.equal(endsIn(packet), `${round.first.from} ${to}`);
        assert.deepEqual(purpose(packet), purpose(round.first.packet));
        assert(!this.#hasFault(round.id, sent.seq), `row ${round.id} takes a request after a fault`);
        assert(
          round.results.every(({ seq }) => seq > sent.seq),
          `row ${round.id} takes a request after its result`,
        );
        if (end?.event.type === 'Lost') lossyLinks.add(endsIn(packet));
      }
    for (const [id, message] of this.#messages.entries())
      if (!shown.has(id))
        assert(this.#isRoutine(message, lossyLinks), `message ${id} is missing: ${JSON.stringify(message)}`);
    const inBands = lines.flatMap((line) => (line.type === 'band' ? line.events : []));
    assert.deepEqual(
      inBands.filter(({ type }) => FAULT.test(type)),
      this.#faults.map(({ event }) => event),
    );
    const order = unfolded(lines).map(({ seq }) => seq);
    assert.deepEqual(
      order,
      order.toSorted((a, b) => a - b),
    );
  }

  /** An empty AppendEntries or its acknowledgement, which removes no entry, and is not the first to be lost on its link. */
  #isRoutine({ packet, sent, end, effects }: Traced, lossyLinks: ReadonlySet<string>): boolean {
    const body = bodyIn(packet);
    if (effects.some(({ event }) => event.type === 'Noted' && event.note.type === 'Truncated')) return false;
    if (body?.type === 'AppendEntriesReply')
      return body.success && this.#facts.get(sent.seq)?.isHeartbeat === true;
    if (body?.type !== 'AppendEntries' || body.entries.length > 0) return false;
    if (!/heartbeat|commit/.test(this.#facts.get(sent.seq)?.purpose ?? '')) return false;
    if (
      end?.event.type !== 'Lost' ||
      end.event.because === 'suppressed' ||
      this.#facts.get(end.seq)?.stepLoss
    )
      return true;
    const isAcrossBand = this.#events
      .slice(sent.seq, end.seq)
      .some(({ event }) => FAULT.test(event.type) || /Setting|Stalled|Jumped/.test(event.type));
    return isAcrossBand || lossyLinks.has(endsIn(packet));
  }

  /** Each result is true, and each election, step down, leader's commit and truncation is some row's result. */
  checkResults(lines: readonly FlowLine[]): void {
    const session = this.#session;
    const told = new Set(unfolded(lines).flatMap((row) => (row.type === 'aside' ? row.seq : [])));
    const results = roundsIn(lines).flatMap((round) => round.results.map((result) => ({ round, result })));
    for (const { round, result } of results.sort((a, b) => a.result.seq - b.result.seq)) {
      told.add(result.seq);
      assert(this.#holds(round, result), `row ${round.id}: ${JSON.stringify(result)} is false`);
    }
    for (const { seq, event } of this.#events) {
      const note = event.type === 'Noted' ? event.note : null;
      if (
        !('server' in event) ||
        (event.type !== 'Committed' && note?.type !== 'Became' && note?.type !== 'Truncated')
      )
        continue;
      const leads = [seq, seq + 1].some((at) => session.roleAt(at, event.server)?.role === 'leader');
      if (leads || note?.type === 'Truncated')
        assert(told.has(seq), `no row tells ${seq}: ${JSON.stringify(event)}`);
    }
  }

  #holds(round: FlowRound, result: FlowRound['results'][number]): boolean {
    const { seq } = result;
    const session = this.#session;
    const { event, atUs } = this.#events[seq] as TraceEvent;
    const server = numberOf('server' in result ? result.server : round.first.from);
    const roles = () => [seq, seq + 1].map((at) => session.roleAt(at, server)?.role).join(' ');
    const body = bodyIn(round.first.packet);
    switch (result.kind) {
      case 'leads':
        return roles() === 'candidate leader';
      case 'steps-down':
        return /^leader (?!leader)/.test(roles());
      case 'withdraws':
        return roles() === 'candidate follower';
      case 'wins-pre-vote':
        return roles() === 'preCandidate candidate';
      case 'commits':
        return event.type === 'Committed' && event.server === server && event.through === result.index;
      case 'committed':
        return (
          event.type === 'Committed' &&
          event.server === server &&
          body?.type === 'AppendEntries' &&
          event.through >= body.prevLogIndex + body.entries.length
        );
      case 'still-leader': {
        const replied = round.marks.filter(({ reply }) => {
          const { end, packet } = reply ? this.#message(reply.id) : {};
          return (
            packet &&
            end?.event.type === 'Delivered' &&
            end.seq <= seq &&
            termIn(packet) === termIn(round.first.packet)
          );
        });
        const servers = [server, ...replied.map(({ to }) => numberOf(to))];
        return (
          roles() === 'leader leader' &&
          session.majoritiesAt(seq, servers, server).every((set) => set.counted.length >= set.needed)
        );
      }
      case 'replaces': {
        if (event.type !== 'Noted' || event.note.type !== 'Truncated') return false;
        const { from, through } = event.note;
        const [old] = session.logAt(this.#events[seq]?.cause ?? seq, event.server, from, 1);
        return result.count === through - from + 1 && old?.text === result.cells[0]?.text;
      }
      case 'failed':
        return event.type === 'Returned' && event.outcome.type === 'Failed';
      case 'stale':
        return session.lanes(atUs, atUs).ops.some(({ stale, returnedUs }) => stale && returnedUs === atUs);
    }
  }

  /** The marks and tallies agree with the engine's frame at the session's playhead. */
  checkPlayhead(lines: readonly FlowLine[]): void {
    const { seq, messages, servers } = this.#session.frame(1, 0);
    const held = new Set(messages.filter(({ heldUs }) => heldUs !== null).map((one) => one.seq));
    const rounds = roundsIn(lines).filter((round) => round.seq < seq);
    for (const round of rounds) {
      for (const mark of round.marks.filter(({ request }) => request.seq < seq))
        assert.match(
          markState(round, mark, seq),
          this.#expectedState(mark, seq, held),
          `row ${round.id} to ${mark.to} at ${seq} is ${markState(round, mark, seq)}`,
        );
      const sender = servers.find(({ id }) => id === round.first.from);
      const body = bodyIn(round.first.packet);
      if (!sender?.up || sender.term !== termIn(round.first.packet) || this.#hasFault(round.id, seq))
        continue;
      for (const { voters, counted } of tallyAt(round, seq)) {
        if (body?.type === 'RequestVote' && sender.role === 'candidate') {
          const votes: string[] = this.#session.roleAt(seq, numberOf(sender.id))?.votes ?? [];
          assert.deepEqual(
            counted,
            voters.filter((voter) => votes.includes(voter)),
            `the votes of row ${round.id}`,
          );
        }
        if (body?.type !== 'AppendEntries' || body.entries.length === 0 || sender.role !== 'leader') continue;
        const last = body.prevLogIndex + body.entries.length;
        for (const { server: to, matchIndex } of sender.progress.filter((one) =>
          voters.includes(one.server),
        )) {
          // A leader forgets what a removed server has, but the row keeps what was counted then.
          if (this.#wasRemoved(numberOf(to), round.id, seq)) continue;
          const hasAccepted = round.marks.some(
            (mark) => mark.to === to && markState(round, mark, seq) === 'accepted',
          );
          if (hasAccepted || matchIndex < last)
            assert.equal(counted.includes(to), matchIndex >= last, `the copy of ${to} in row ${round.id}`);
        }
        if (voters.includes(sender.id) && sender.syncedIndex >= last)
          assert(counted.includes(sender.id), `the own copy in row ${round.id}`);
      }
    }
    for (const { id, first, tally } of rounds.slice(-3))
      if (tally)
        assert.deepEqual(
          tally.sets,
          this.#session.majoritiesAt(id, [], numberOf(first.from)),
          `the voters of row ${id}`,
        );
  }

  /** A reader who counts the marks of a row gets the number at its right. */
  checkCounts(lines: readonly FlowLine[], seq = Infinity): void {
    for (const round of roundsIn(lines)) {
      const sentence = lineText({}, round, seq);
      const parts = sentence.split('; ').slice(1);
      const counts = parts.flatMap((part) => /^(\d+) of \d+/.exec(part)?.[1] ?? []);
      const marked = parts
        .filter((part) => /: (ok|yes)(, arrives later)?$|[:,] (counts itself|has it|counted)$/.test(part))
        .flatMap((part) => serversIn(part.split(':')[0] ?? ''));
      for (const [i, count] of counts.entries()) {
        // Only during joint consensus does the reader have to know who votes.
        const own =
          counts.length > 1 ? marked.filter((id) => round.tally?.sets[i]?.voters.includes(id)) : marked;
        assert.equal(own.length, Number(count), `the count disagrees with the marks: ${sentence}`);
      }
    }
  }

  /** Each answer names its operation, whose request has a row above it. Only a leader in a transfer is “handing over”. */
  checkAnswers(lines: readonly FlowLine[]): void {
    const requests = new Map<number, string>();
    for (const round of roundsIn(lines)) {
      const { packet: outer, sent } = this.#message(round.marks[0]?.request.id ?? -1);
      const packet = outer.type === 'Forwarded' ? outer.packet : outer;
      if (!('op' in packet)) continue;
      const label = /: ([^;]*)/.exec(lineText({}, round, round.seq))?.[1] ?? '';
      if (packet.type !== 'Response') {
        requests.set(packet.op, label);
        continue;
      }
      const request = requests.get(packet.op) ?? assert.fail(`“${label}” has no request above it`);
      const [subject, key] = [request.replace(/^put /, ''), /^get (\S+)$/.exec(request)?.[1]];
      const isNamed = [`${subject} `, `${subject},`, `“${request}”`, `${key}=`, `no ${key}`].some((start) =>
        label.startsWith(start),
      );
      assert(isNamed, `“${label}” does not name its request “${request}”`);
      if (!label.endsWith('handing over')) continue;
      const latest = this.#events.findLast(
        ({ seq, event }) =>
          seq < sent.seq &&
          event.type === 'Noted' &&
          event.server === packet.from &&
          /Became|Transfer(Started|Aborted)/.test(event.note.type),
      );
      assert.match(JSON.stringify(latest), /TransferStarted/, `row ${round.id} is not handing over`);
    }
  }

  #expectedState(mark: FlowMark, seq: number, held: ReadonlySet<number>): RegExp {
    const isIgnored = ({ effects }: Traced) =>
      effects.some(({ event }) => event.type === 'Noted' && event.note.type === 'Ignored');
    const request = this.#message(mark.request.id);
    if (!request.end || request.end.seq >= seq) return held.has(request.sent.seq) ? /^held$/ : /^on its way$/;
    if (request.end.event.type === 'Lost') return /^request lost$/;
    const reply = this.#replies.get(request.end.seq);
    if (!reply || reply.sent.seq >= seq) {
      const { packet, end } = request;
      const isTooLate = packet.type === 'Response' && (this.#returns.get(packet.op) ?? Infinity) < end.seq;
      if (isIgnored(request) || isTooLate) return /^ignored$/;
      if (/^$|Reply|TimeoutNow/.test(bodyIn(request.packet)?.type ?? '')) return /^arrived$/;
      return this.#hasFault(request.end.seq, seq) && !reply ? /^no reply/ : /^no reply yet$/;
    }
    if (!reply.end || reply.end.seq >= seq)
      return held.has(reply.sent.seq) ? /^reply held$/ : /^reply on its way$/;
    if (reply.end.event.type === 'Lost') return /^reply lost$/;
    if (!saysNo(reply.packet)) return isIgnored(reply) ? /^(accepted|reply ignored)$/ : /^accepted$/;
    const reasons = request.effects.flatMap(({ event }) =>
      event.type === 'Noted' && 'because' in event.note ? [event.note.because] : [],
    );
    if (mark.refusal) assert.deepEqual(mark.refusal, reasons[0]);
    return /^refused$/;
  }
}
