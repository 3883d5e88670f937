// The rules of reading: why a server holds a read back, and why an answer is stale.

import { packetOf, sendingOf } from '../../../base/engine/causes.ts';
import type { OpFrame, TraceEvent } from '../../../generated/engine.ts';
import { serverName, serverNumber } from '../../../run/explain/format.ts';
import { isMajority } from '../../../run/explain/quorum.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import { staleCause, standingIn } from '../../../run/explain/stale-answer.ts';
import { MOST_EVENTS, type RuleEvidence } from './evidence.ts';

/** Why this read, which ended before `endSeq`, was stale. `null` unless its server answered without asking another one. */
export function ruleOfStaleRead(run: RuleEvidence, read: OpFrame, endSeq: number): RuleFact | null {
  const { session, trace } = run;
  for (const { event, cause } of run.between(read.seq, endSeq)) {
    if (event.type !== 'Returned' || event.op !== read.op) continue;
    const answer = sendingOf(cause, trace);
    const query = answer && packetOf(answer.cause, trace);
    if (!answer || query?.type !== 'Query' || query.op !== read.op || query.mode === 'read-index')
      return null;
    const server = serverName(query.to);
    if (query.mode === 'stale') return { kind: 'stale-copy', server };
    const why = staleCause(server, query.mode, standingIn(session.lanes(answer.atUs, answer.atUs)), (ids) =>
      isMajority(session.majoritiesAt(answer.seq, Uint32Array.from(ids, serverNumber), query.to)),
    );
    if (why.kind === 'behind') return query.mode === 'lease' ? null : { kind: 'stale-copy', server };
    return { kind: why.kind === 'lease' ? 'stale-lease' : 'stale-leader', server, successor: why.successor };
  }
  return null;
}

/** Why a server has not answered this read before an event. */
export function ruleOfWaitingRead(
  run: RuleEvidence,
  read: OpFrame,
  { seq, atUs }: Pick<TraceEvent, 'seq' | 'atUs'>,
): RuleFact | null {
  const { operation } = read;
  if (operation.type !== 'Read' || (operation.mode !== 'read-index' && operation.mode !== 'lease'))
    return null;
  const holder = holderOf(run, read, seq);
  if (!holder) return ruleOfReadAtFollower(run, read, seq);
  const { id, term } = holder;
  const server = serverName(id);
  const commitIndex = commitIndexOf(run, id, seq);
  if (commitIndex === null) return null;
  if (!run.session.wasCommittedAt(seq, commitIndex, term) && !run.isAnyOff(atUs, 'own-term-read'))
    return { kind: 'read-needs-commit', server, term };
  if (run.isAnyOff(atUs, 'read-round', 'read-majority', 'both-majorities')) return null;
  const hasNoLease = operation.mode === 'lease';
  return { kind: 'read-needs-majority', server, sets: run.voterSets(seq, id), hasNoLease };
}

/** A follower has the leader's read index for this read, and waits until it has applied that entry. */
function ruleOfReadAtFollower(run: RuleEvidence, read: OpFrame, endSeq: number): RuleFact | null {
  if (endSeq - read.seq > MOST_EVENTS) return null;
  let asked: { server: number; id: number } | null = null;
  let index: number | null = null;
  for (const { event, cause } of run.between(read.seq, endSeq)) {
    const packet = packetOf(cause, run.trace);
    const sent = event.type === 'Sent' ? event.packet : null;
    const isForRead = packet?.type === 'Query' && packet.op === read.op;
    if (isForRead && sent?.type === 'Raft' && sent.message.body.type === 'ReadIndex')
      [asked, index] = [{ server: sent.message.from, id: sent.message.body.id }, null];
    if (!asked) continue;
    const reply = event.type === 'Delivered' && packet?.type === 'Raft' ? packet.message : null;
    if (reply?.to === asked.server && reply.body.type === 'ReadIndexReply' && reply.body.id === asked.id)
      index = reply.body.index;
    const isAnswered = sent?.type === 'Response' && sent.op === read.op && sent.from === asked.server;
    const stops = (event.type === 'Crashed' || event.type === 'PoweredOff') && event.server === asked.server;
    if (isAnswered || stops) asked = null;
  }
  // A follower answers in the instant in which it applies the entry, so without an answer it has not applied it.
  return asked && index !== null
    ? { kind: 'read-needs-index', server: serverName(asked.server), index }
    : null;
}

/** The leader that has received a read, has not answered it, and still leads the same term. */
function holderOf(run: RuleEvidence, read: OpFrame, endSeq: number): { id: number; term: number } | null {
  if (endSeq - read.seq > MOST_EVENTS) return null;
  const arrivals = new Map<number, number>();
  for (const { event, cause, seq } of run.between(read.seq, endSeq)) {
    const arrived = event.type === 'Delivered' ? packetOf(cause, run.trace) : null;
    if (arrived?.type === 'Query' && arrived.op === read.op) arrivals.set(arrived.to, seq);
    // A follower asks its leader for the read index.
    const relayed =
      arrived?.type === 'Raft' && arrived.message.body.type === 'ReadIndex' ? arrived.message : null;
    if (relayed && arrivals.has(relayed.from)) arrivals.set(relayed.to, seq);
    const sent = event.type === 'Sent' && event.packet.type === 'Raft' ? event.packet.message : null;
    if (sent?.body.type === 'ReadIndexReply' && arrivals.has(sent.to)) arrivals.delete(sent.from);
    if (event.type === 'Sent' && event.packet.type === 'Response' && event.packet.op === read.op) {
      if (event.packet.reply.type === 'Done') return null;
      arrivals.delete(event.packet.from);
    }
  }
  for (const [id, seq] of arrivals) {
    const [then, now] = [run.session.roleAt(seq, id), run.session.roleAt(endSeq, id)];
    if (then?.role === 'leader' && now?.role === 'leader' && now.isUp && now.term === then.term)
      return { id, term: now.term };
  }
  return null;
}

/** From the leader's latest commit or AppendEntries. */
function commitIndexOf(run: RuleEvidence, leader: number, endSeq: number): number | null {
  for (const { event } of run.before(endSeq)) {
    if (event.type === 'Committed' && event.server === leader) return event.through;
    const message = event.type === 'Sent' && event.packet.type === 'Raft' ? event.packet.message : null;
    if (message?.from === leader && message.body.type === 'AppendEntries') return message.body.leaderCommit;
  }
  return null;
}
