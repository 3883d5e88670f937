// The notes of a sequence diagram: what happens on a server or in the network between the messages.

import type { Note, TraceEvent } from '../../../generated/engine.ts';
import { clientName, serverName } from '../../../run/explain/format.ts';
import { staleWord } from '../../../run/explain/operation.ts';
import { statusIn } from '../../members.ts';
import type { NoteContent, SequenceNote } from '../../sequence/types.ts';
import { bodyOf, hasType, isRefusal, type Transmission } from '../../transmission.ts';
import type { Name } from '../../types.ts';
import type { TraceExcerpt } from '../excerpt.ts';
import { lostOperations } from '../lost-writes.ts';
import { confirmationsOf } from './counts.ts';

/** A leader's decision, and the replies that it counted for it. */
export interface QuorumDecision {
  readonly note: SequenceNote;
  readonly replies: readonly Transmission[];
}

/** Which copies of an entry a server knew of when it committed the entry. `null` if it is not the leader that created it. */
export function commitOf(trace: TraceExcerpt, committed: TraceEvent, index: number): QuorumDecision | null {
  const counted = confirmationsOf(trace, committed, index);
  if (!counted?.isCreator) return null;
  const { seq, atUs } = committed;
  const { on, count, replies } = counted;
  return quorumDecision({ kind: 'commits', index, count, on, seq, atUs }, replies);
}

/** Leaves out the replies of learners, which do not count. */
export function quorumDecision(
  note: Extract<SequenceNote, { count: unknown }>,
  replies: ReadonlyMap<Name, Transmission>,
): QuorumDecision {
  const voters = note.count.flatMap(({ counted }) => counted);
  return { note, replies: [...replies.values()].filter(({ from }) => voters.includes(from)) };
}

/** A faster disk takes less time than a message does by default, so it explains no wait. */
const SLOW_SYNC_US = 10_000;

/** Says when a write reached the disk, or that it has not by the end of the excerpt. A fast one gets a note only with `showsFast`. */
export function syncOf(
  { events }: TraceExcerpt,
  written: TraceEvent,
  showsFast: boolean,
): SequenceNote | null {
  const [first, last] = [events[0], events.at(-1)];
  if (written.event.type !== 'Written' || !first || !last) return null;
  const { server, write } = written.event;
  const on = serverName(server);
  for (let i = written.seq - first.seq; i < events.length; i++) {
    const { event, seq, atUs } = events[i] as TraceEvent;
    if (!('server' in event) || event.server !== server) continue;
    if (['Crashed', 'PoweredOff', 'Wiped', 'Restarted', 'SyncClaimed', 'SyncPostponed'].includes(event.type))
      return null;
    if (event.type !== 'Synced' || event.through < write.id) continue;
    const afterUs = atUs - written.atUs;
    return afterUs < SLOW_SYNC_US && !showsFast ? null : { kind: 'synced', afterUs, on, seq, atUs };
  }
  if (last.atUs - written.atUs < SLOW_SYNC_US) return null;
  return { kind: 'unsynced', on, seq: last.seq + server / 1000, atUs: last.atUs };
}

/** The note for a snapshot, or for a leader's step back after a refusal. They concern no single operation. */
export function catchUpOf(trace: TraceExcerpt, traced: TraceEvent): SequenceNote | null {
  const { seq, atUs, event } = traced;
  if (event.type === 'Written' && event.write.snapshot) {
    const trigger = trace.triggerOf(traced);
    const isReceived = trigger !== null && bodyOf(trigger)?.type === 'InstallSnapshot';
    // A server takes a snapshot when it is removed, which is only bookkeeping.
    if (!isReceived && statusIn(event.write.snapshot.configuration, event.server) === 'not a member')
      return null;
    return {
      kind: 'snapshot',
      index: event.write.snapshot.lastIndex,
      isReceived,
      on: serverName(event.server),
      seq,
      atUs,
    };
  }
  if (event.type !== 'Noted' || event.note.type !== 'Progress' || event.note.state !== 'probe') return null;
  const reply = trace.triggerOf(traced);
  if (!reply || !hasType(reply, 'AppendEntriesReply') || !isRefusal(reply)) return null;
  const { follower, nextIndex } = event.note;
  return { kind: 'backs-up', follower: serverName(follower), index: nextIndex, on: reply.to, seq, atUs };
}

/** The note for an event, if it has one. */
export function noteOf(trace: TraceExcerpt, traced: TraceEvent): SequenceNote | null {
  const { seq, atUs, event } = traced;
  const content = contentOf(trace, traced);
  if (content === null) return null;
  if ('server' in event) return { ...content, on: serverName(event.server), seq, atUs };
  return { ...content, on: 'client' in event ? clientName(event.client) : null, seq, atUs };
}

function contentOf(trace: TraceExcerpt, traced: TraceEvent): NoteContent | null {
  const { source } = trace;
  const { atUs, event } = traced;
  switch (event.type) {
    case 'Crashed': {
      const { spans } = source.lanes(atUs, atUs);
      const isRemoved = spans.some(({ server, removed }) => removed && server === serverName(event.server));
      return { kind: 'crashes', isRemoved };
    }
    case 'PoweredOff':
      return { kind: 'crashes', isUnpowered: true };
    case 'Restarted':
      return { kind: 'restarts' };
    case 'Paused':
      return { kind: 'pauses' };
    case 'Resumed':
      return { kind: 'resumes' };
    case 'Wiped':
      return { kind: 'loses-disk' };
    case 'Partitioned':
      return { kind: 'partition', groups: event.groups };
    case 'Healed':
      return { kind: 'healed' };
    case 'LinkCut':
      return { kind: 'link-cut', from: event.from, to: event.to };
    case 'LinkMended':
      return { kind: 'link-restored', from: event.from, to: event.to };
    case 'TwoPhaseNoted':
      return event.note.type === 'Blocked' ? { kind: 'blocked' } : null;
    case 'Returned': {
      if (event.outcome.type === 'Unknown') return { kind: 'gives-up' };
      const read = source.lanes(atUs, atUs).ops.find(({ op }) => op === event.op);
      if (!read?.stale) return null;
      return {
        kind: staleWord(read, lostOperations(source, 0, atUs)) === 'stale' ? 'stale' : 'misses-lost-write',
      };
    }
    case 'Recovered':
      return { kind: 'recovers', voters: event.voters };
    case 'Noted':
      return notedContent(trace, traced, event.server, event.note);
    default:
      return null;
  }
}

function notedContent(
  trace: TraceExcerpt,
  traced: TraceEvent,
  server: number,
  note: Note,
): NoteContent | null {
  const leads = () => trace.source.roleAt(traced.seq, server)?.role === 'leader';
  switch (note.type) {
    case 'Truncated':
      return { kind: 'truncates', index: note.from };
    case 'Became':
      if (note.role === 'leader') return { kind: 'elected', term: note.term };
      if (note.role === 'candidate') return { kind: 'starts-election', term: note.term };
      return leads() ? { kind: 'steps-down' } : null;
    case 'ConfigurationChanged': {
      const change = trace.memberChange(traced);
      if (!change) return null;
      if (leads()) return { kind: 'changes-members', change };
      // The arrow already says what a follower gets. It needs a note only if its own part changes.
      const status = statusIn(change.after, server);
      return status === statusIn(change.before, server) ? null : { kind: 'status', status };
    }
    case 'ChangeRefused':
      return { kind: 'refuses', what: 'change', because: note.because };
    case 'TransferRefused':
      return { kind: 'refuses', what: 'transfer', because: note.because };
    case 'TransferStarted':
      return { kind: 'transfers', to: serverName(note.to) };
    case 'TransferAborted':
      return { kind: 'aborts-transfer' };
    default:
      return null;
  }
}
