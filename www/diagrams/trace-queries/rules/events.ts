// The rules that one event shows: a refusal, a change of role, an overwritten entry, a snapshot.

import { packetOf } from '../../../base/engine/causes.ts';
import type { Event, Message, TraceEvent } from '../../../generated/engine.ts';
import { serverName } from '../../../run/explain/format.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import { ruleOfCampaign, ruleOfWin } from './elections.ts';
import type { RuleEvidence } from './evidence.ts';

export function ruleOfEvent(run: RuleEvidence, traceEvent: TraceEvent): RuleFact | null {
  const { event } = traceEvent;
  if (event.type === 'Noted') return ruleOfNote(run, traceEvent, event);
  if (event.type === 'Sent' && event.packet.type === 'Raft') return snapshotIn(event.packet.message);
  if (event.type === 'Restored') return snapshotIn(messageBehind(run, traceEvent));
  return null;
}

function messageBehind({ trace }: RuleEvidence, { cause }: TraceEvent): Message | null {
  const packet = packetOf(cause, trace);
  return packet?.type === 'Raft' ? packet.message : null;
}

function snapshotIn(message: Message | null): RuleFact | null {
  if (message?.body.type !== 'InstallSnapshot') return null;
  const [server, follower] = [serverName(message.from), serverName(message.to)];
  return { kind: 'snapshot', server, follower, through: message.body.snapshot.lastIndex };
}

function ruleOfNote(
  run: RuleEvidence,
  traceEvent: TraceEvent,
  { server: id, note }: Extract<Event, { type: 'Noted' }>,
): RuleFact | null {
  const { seq, atUs } = traceEvent;
  const server = serverName(id);
  switch (note.type) {
    case 'VoteRefused': {
      const { because } = note;
      const term = run.session.roleAt(seq, id)?.term;
      const request = messageBehind(run, traceEvent);
      if (term === undefined || !request) return null;
      if (because.type === 'LogBehind' && run.isAnyOff(atUs, 'term-before-index')) return null;
      const isPreVote = request.body.type === 'PreVote';
      return {
        kind: 'vote-refused',
        server,
        candidate: serverName(note.candidate),
        because,
        term,
        isPreVote,
      };
    }
    case 'AppendRefused':
      return { kind: 'append-refused', server, leader: serverName(note.leader), because: note.because };
    case 'QuorumLost':
      return { kind: 'check-quorum', server, sets: run.voterSets(seq, id) };
    case 'Became': {
      if (note.role === 'leader') return ruleOfWin(run, traceEvent, id);
      if (note.role !== 'follower') return ruleOfCampaign(run, traceEvent, id, note);
      const before = run.session.roleAt(seq, id);
      if (before?.role !== 'leader' || !before.isUp || before.term >= note.term) return null;
      const message = messageBehind(run, traceEvent);
      if (message?.term !== note.term) return null;
      const sender = serverName(message.from);
      return { kind: 'higher-term', server, led: before.term, sender, term: note.term };
    }
    case 'Truncated': {
      const message = messageBehind(run, traceEvent);
      if (message?.body.type !== 'AppendEntries') return null;
      const ours = run.cell(seq, id, note.from)?.term;
      const theirs = message.body.entries[note.from - message.body.prevLogIndex - 1]?.term;
      if (ours === undefined || theirs === undefined || ours === theirs) return null;
      return {
        kind: 'overwritten',
        server,
        leader: serverName(message.from),
        index: note.from,
        ours,
        theirs,
        isUncommitted: isUncommitted(run, seq, note.from, ours),
      };
    }
    default:
      return null;
  }
}

/**
 * Whether the events since its term began show that no server has committed an entry. `wasCommittedAt` knows only the first entry
 * that was committed at an index, and with a rule off there can be a second.
 */
function isUncommitted(run: RuleEvidence, endSeq: number, index: number, term: number): boolean {
  for (const { event, seq } of run.before(endSeq)) {
    if (
      event.type === 'Committed' &&
      event.through >= index &&
      run.cell(seq, event.server, index)?.term === term
    )
      return false;
    const note = event.type === 'Noted' ? event.note : null;
    if (note?.type === 'Became' && note.role === 'leader' && note.term === term)
      return !run.session.wasCommittedAt(endSeq, index, term);
  }
  return false;
}
