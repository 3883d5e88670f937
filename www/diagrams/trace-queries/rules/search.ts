// Looks through a stretch of a run for the rule behind each topic of a sentence, and chooses one.

import type { Event, LogCell, OpFrame } from '../../../generated/engine.ts';
import { serverName, serverNumber } from '../../../run/explain/format.ts';
import { isRead, operationLabel } from '../../../run/explain/operation.ts';
import { hasVotedForItself } from '../../../run/explain/rule-behind.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import { idOf } from '../excerpt.ts';
import { newlyCommitted, ruleOfCommit, ruleOfOpenEntry } from './commits.ts';
import { ruleOfSplitVote, ruleOfTransfer } from './elections.ts';
import { ruleOfEvent } from './events.ts';
import type { RuleEvidence, RuleStretch } from './evidence.ts';
import { ruleOfLostForward } from './forwarding.ts';
import { ruleOfStaleRead, ruleOfWaitingRead } from './reads.ts';
import type { RuleTopic, Subject } from './topics.ts';

/** Of the events that fit a topic, only this many are looked at. */
const MOST_CANDIDATES = 50;

/** The rule that says the most. Among equals, that of the topic that the sentence mentions first. */
export function ruleOfTopics(
  run: RuleEvidence,
  stretch: RuleStretch,
  topics: readonly RuleTopic[],
): RuleFact | null {
  let best: { fact: RuleFact; rank: number } | null = null;
  for (const topic of topics) {
    const fact = ruleOfTopic(run, stretch, topic);
    if (!fact) continue;
    const rank = rankOf(fact);
    if (rank === 0) return fact;
    if (!best || rank < best.rank) best = { fact, rank };
  }
  return best?.fact ?? null;
}

/**
 * Lower ranks come first. For “Entry 4 is committed. S4 installs a snapshot.”, a reader asks about the snapshot. For “S1 learns of
 * term 2 and steps down. The new leader overwrites x=1.”, the first sentence has its reason already.
 */
function rankOf(fact: RuleFact): number {
  if (fact.kind === 'committed' || fact.kind === 'timed-out' || fact.kind === 'pre-vote') return 2;
  return fact.kind === 'higher-term' || fact.kind === 'won' ? 1 : 0;
}

/** Whether a rule applies in nearly every run. */
export const isRoutine = (fact: RuleFact): boolean => rankOf(fact) > 0;

function ruleOfTopic(run: RuleEvidence, stretch: RuleStretch, topic: RuleTopic): RuleFact | null {
  const end = { seq: stretch.endSeq, atUs: stretch.toUs };
  switch (topic.about) {
    case 'commit':
      return commitIn(run, stretch, topic);
    case 'open-entry': {
      const index = topic.entries?.last;
      const [holder] = topic.servers ?? [];
      const term =
        topic.entries?.term ?? (index && holder && run.cell(end.seq, serverNumber(holder), index)?.term);
      if (index && term) return ruleOfOpenEntry(run, end, { index, term });
      const op = topic.op ?? operationsIn(run, stretch, topic).at(-1)?.op;
      const entry = op === undefined ? undefined : entriesOf(run, stretch, op).at(-1);
      return entry ? ruleOfOpenEntry(run, end, entry) : null;
    }
    case 'waiting-read': {
      const read = operationsIn(run, stretch, topic).findLast(({ operation }) => isRead(operation));
      return read ? ruleOfWaitingRead(run, read, end) : null;
    }
    case 'stale-read': {
      const read = operationsIn(run, stretch, topic).findLast(
        ({ stale, returnedUs }) => stale && (returnedUs ?? Infinity) <= stretch.toUs,
      );
      return read ? ruleOfStaleRead(run, read, stretch.endSeq) : null;
    }
    case 'lost-forward': {
      const write = operationsIn(run, stretch, topic).findLast(({ operation }) => !isRead(operation));
      return write ? ruleOfLostForward(run, write, stretch.endSeq) : null;
    }
    case 'split-vote':
      return ruleOfSplitVote(run, stretch);
    case 'AlreadyVoted':
      // A step can ask only the servers that are still free, and then nobody refuses.
      return eventIn(run, stretch, topic) ?? ruleOfSplitVote(run, stretch, true);
    case 'transfer':
      return ruleOfTransfer(run, stretch);
    default:
      return eventIn(run, stretch, topic);
  }
}

/** The operations that were open during the stretch, and that the topic can mean. The oldest comes first. */
function operationsIn(
  { session }: RuleEvidence,
  { fromUs, toUs, endSeq }: RuleStretch,
  topic: RuleTopic,
): OpFrame[] {
  return session
    .lanes(fromUs, toUs)
    .ops.filter(
      ({ op, client, seq }) => seq < endSeq && op === (topic.op ?? op) && client === (topic.client ?? client),
    )
    .filter(({ operation }) => topic.write === undefined || topic.write === operationLabel(operation))
    .sort((a, b) => a.op - b.op);
}

/** The entries that were written for an operation, until the end of the stretch. */
function entriesOf(
  run: RuleEvidence,
  { endSeq }: RuleStretch,
  op: number,
): Pick<LogCell, 'index' | 'term'>[] {
  const entries: Pick<LogCell, 'index' | 'term'>[] = [];
  for (const { event } of run.before(endSeq)) {
    if (event.type === 'Invoked' && event.op === op) break;
    const append = event.type === 'Written' && event.write.append;
    if (!append) continue;
    for (const [i, { term, payload }] of append.entries.entries())
      if (payload.type === 'command' && idOf(payload.text)?.endsWith(`.${op}`))
        entries.push({ index: append.first + i, term });
  }
  return entries.sort((a, b) => a.term - b.term || a.index - b.index);
}

function commitIn(run: RuleEvidence, stretch: RuleStretch, { entries, op }: RuleTopic): RuleFact | null {
  const own = op === undefined ? null : entriesOf(run, stretch, op);
  function isNamed({ index, term, kind }: LogCell): boolean {
    if (own) return own.some((entry) => entry.index === index && entry.term === term);
    return entries ? entries.first <= index && index <= entries.last : kind !== 'noop';
  }
  const lowest = own?.[0] ? Math.min(...own.map(({ index }) => index)) : (entries?.first ?? 0);
  let ordinary: RuleFact | null = null;
  let [highest, candidates] = [0, 0];
  for (const traceEvent of run.between(stretch.fromSeq, stretch.endSeq)) {
    const { event } = traceEvent;
    // The followers only repeat the leader's commit.
    if (event.type !== 'Committed' || event.through < lowest || event.through <= highest) continue;
    highest = event.through;
    const fact = ruleOfCommit(run, traceEvent, newlyCommitted(run, traceEvent).filter(isNamed));
    if (fact && fact.kind !== 'committed') return fact;
    ordinary = fact ?? ordinary;
    if (++candidates === MOST_CANDIDATES) break;
  }
  return ordinary;
}

function fits(event: Event, about: Subject): boolean {
  if (about === 'snapshot')
    return (
      event.type === 'Restored' ||
      (event.type === 'Sent' &&
        event.packet.type === 'Raft' &&
        event.packet.message.body.type === 'InstallSnapshot')
    );
  if (event.type !== 'Noted') return false;
  const { note } = event;
  if (about === 'append-refused') return note.type === 'AppendRefused';
  if (about === 'overwritten') return note.type === 'Truncated';
  if (about === 'step-down')
    return note.type === 'QuorumLost' || (note.type === 'Became' && note.role === 'follower');
  if (about === 'win') return note.type === 'Became' && note.role === 'leader';
  if (about === 'timeout')
    return note.type === 'Became' && (note.role === 'candidate' || note.role === 'preCandidate');
  return note.type === 'VoteRefused' && ['election', 'vote-refused', note.because.type].includes(about);
}

/** The server that a sentence about this event would name. */
function subjectOf(event: Event, about: Subject): number {
  if (about === 'election' && event.type === 'Noted' && event.note.type === 'VoteRefused')
    return event.note.candidate;
  return 'server' in event ? event.server : 0;
}

const isLeadersRefusal = ({ server, because }: Extract<RuleFact, { kind: 'vote-refused' }>): boolean =>
  because.type === 'HearsLeader' && because.leader !== null && serverName(because.leader) === server;

function eventIn(
  run: RuleEvidence,
  stretch: RuleStretch,
  { about, servers = [] }: RuleTopic,
): RuleFact | null {
  const events = [...run.between(stretch.fromSeq, stretch.endSeq)].filter(({ event }) => fits(event, about));
  const named = events.filter(({ event }) => servers.includes(serverName(subjectOf(event, about))));
  const isOfNamed = named.length > 0 || ['election', 'win', 'timeout'].includes(about);
  const facts = (isOfNamed ? named : events)
    .slice(0, MOST_CANDIDATES)
    .flatMap((event) => ruleOfEvent(run, event) ?? []);
  const votes = facts.filter((fact) => fact.kind === 'vote-refused');
  // A server can win several terms, and the sentence names the last one.
  if (votes.length === 0) return facts.at(about === 'win' ? -1 : 0) ?? null;
  // A log that is behind decides who can win at all. Rivals that refuse each other explain a split vote.
  // That the leader itself refuses is less obvious than that its followers do.
  return (
    votes.findLast(({ because }) => because.type === 'LogBehind') ??
    votes.findLast(hasVotedForItself) ??
    votes.findLast(isLeadersRefusal) ??
    votes.at(-1) ??
    null
  );
}
