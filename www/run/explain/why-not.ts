// Answers "why not?": why an entry is not committed, why a request was refused, why an operation is not done. The answers come from the
// state at the playhead and from the events before it, and name the paper's section.

import type { EventLookup } from '../../base/engine/causes.ts';
import { t } from '../../base/translations/t.ts';
import type {
  Frame,
  LogCell,
  Obstacle,
  OpFrame,
  Packet,
  Protocol,
  Reply,
  ServerFrame,
  TraceEvent,
  Uncommitted,
} from '../../generated/engine.ts';
import { whyLost } from './event-details.ts';
import { describeEvent } from './events.ts';
import { capitalized, clientName, serverName } from './format.ts';
import { sentences, tList } from './in-language.ts';
import { describeMessage } from './messages.ts';
import { refusal } from './refusals.ts';
import { rulesOffAt } from './rule-history.ts';
import { ifOn, offText } from './rule-sentences.ts';
import { type RulesOff, rulesOffIn } from './rules-off.ts';
import { waitsForDisk } from './server-health.ts';
import { countText, neededText } from './tallies.ts';

export interface Answer {
  readonly text: string;
  /** The event that proves the answer, if there is one. */
  readonly seq: number | null;
}

/** How many events back the search for an operation's last message goes. Such a message is recent, because clients retry. */
const SEARCH_LIMIT = 4_000;

/** The engine's reason why a server does not know that its entry is committed, in words. */
export function whyNotCommitted(
  why: Uncommitted | null,
  frame: Frame,
  owner: ServerFrame,
  cell: LogCell,
): string | null {
  if (why === null) return null;
  const { copies, synced, informed } = why;
  const leader = frame.servers.find(({ id }) => id === why.leader) ?? null;
  const notTold = t(
    '# does not know this yet: it learns the commit index from AppendEntries (§5.3).',
    owner.id,
  );
  const where = t('It is on #', countText(copies, frame));
  switch (why.reason) {
    case 'notTold':
      return t('It is committed on #, but #', tList(informed), notTold);
    case 'inSnapshot':
      return t(
        'The entry committed at # is part of the snapshot of #. #',
        cell.index,
        informed[0] ?? '',
        notTold,
      );
    case 'replaced':
      return leader && whyReplaced(where, owner, leader, cell);
    case 'tooFewCopies':
      return t(
        '#; # (§5.3#). #',
        where,
        neededText(copies),
        copies.length > 1 ? ', §6' : '',
        whyMissing(why, frame, leader),
      );
    case 'noLeader':
      return t(
        '#, but #. #',
        where,
        why.staleLeader ? needsNewLeader(why.staleLeader) : t('there is no leader to commit it'),
        ifOn(
          rulesOffIn(frame),
          ['own-term-commit'],
          t(
            'A new leader that has this entry commits it together with the first entry of its own term (§5.4.2).',
          ),
        ),
      );
    case 'earlierTerm':
      return t(
        '#, but it is from term # and the leader is in term #. A leader counts copies only for entries of its own term. This entry is committed together with the next one of those (§5.4.2).',
        where,
        cell.term,
        leader?.term ?? '',
      );
    case 'notSynced': {
      const counts = tList(synced.map(({ counted }) => String(counted.length)));
      return t(
        '#, but only # of them synced it to disk; # (§5.3, Figure 2).',
        where,
        counts,
        neededText(synced),
      );
    }
    case 'notAcknowledged':
    case 'ready':
      return leader && whyNotCounted(why, frame, leader, where);
  }
}

const needsNewLeader = (stale: string): string => t('it needs a new leader: #’s term is over', stale);

/** The leader does not have this entry, so its own entry at this index replaces it. */
function whyReplaced(where: string, owner: ServerFrame, leader: ServerFrame, { index }: LogCell): string {
  const other = leader.log.find((entry) => entry.index === index);
  const name = t('#, the leader of term #,', leader.id, leader.term);
  return other
    ? t(
        '#, but # has a different entry at #, from term #. When # receives that entry, it replaces this one (§5.3).',
        where,
        name,
        index,
        other.term,
        owner.id,
      )
    : t(
        '#, but # does not have it. The next entry that # receives at # replaces it (§5.3).',
        where,
        name,
        owner.id,
        index,
      );
}

const missingBecause = ({ missing }: Uncommitted, wanted: Obstacle | null): string[] =>
  missing.filter(({ obstacle }) => obstacle === wanted).map(({ server }) => server);

/** Why the leader has not committed an entry that a majority has synced. */
function whyNotCounted(why: Uncommitted, frame: Frame, leader: ServerFrame, where: string): string {
  const off = rulesOffIn(frame);
  const stored =
    off.has('synced-ack') || off.has('synced-own-copy') || off.has('sync-every')
      ? where
      : t('#, and enough disks report it as synced', where);
  if (leader.paused) return t('#, but #, the leader, is paused.', stored, leader.id);
  if (waitsForDisk(leader, frame))
    return t('#, but #, the leader, is waiting for its disk.', stored, leader.id);
  if (why.reason === 'ready')
    return t('#, and # knows it. It can commit the entry in its next step.', where, leader.id);
  const unreachable = missingBecause(why, 'unreachable');
  const reason =
    unreachable.length > 0
      ? t('messages from # do not reach it', tList(unreachable))
      : t('it has no acknowledgement from #', tList(missingBecause(why, null)));
  return t('#, but # does not know this yet: # (§5.3).', stored, leader.id, reason);
}

/** Why voters that do not have an entry do not receive it now. Voters of a set that has its majority are left out. */
function whyMissing(why: Uncommitted, frame: Frame, leader: ServerFrame | null): string {
  if (why.staleLeader) return capitalized(t('#.', needsNewLeader(why.staleLeader)));
  if (leader === null) return t('There is no leader to send it.');
  const down = missingBecause(why, 'down');
  const cutOff = missingBecause(why, 'unreachable');
  const paused = missingBecause(why, 'paused');
  const behind = missingBecause(why, 'needsSnapshot');
  const missing = missingBecause(why, null);

  const reasons = [
    ...(leader.paused ? [t('#, the leader, is paused', leader.id)] : []),
    ...(waitsForDisk(leader, frame) ? [t('#, the leader, is waiting for its disk', leader.id)] : []),
    ...(down.length > 0 ? [t(down.length === 1 ? '# is down' : '# are down', tList(down))] : []),
    ...(cutOff.length > 0 ? [t('# cannot reach #', leader.id, tList(cutOff))] : []),
    ...(paused.length > 0 ? [t(paused.length === 1 ? '# is paused' : '# are paused', tList(paused))] : []),
    ...(behind.length > 0 ? [t('# must receive a snapshot first', tList(behind))] : []),
  ];
  return reasons.length === 0
    ? t(missing.length === 1 ? '# has not received it yet.' : '# have not received it yet.', tList(missing))
    : capitalized(t('#.', reasons.join(t(', and '))));
}

/** Whether a packet is a reply that refuses a request. */
export function isRefusal(packet: Packet): boolean {
  if (packet.type === 'Response') return packet.reply.type !== 'Done';
  if (packet.type === 'TwoPhase') {
    const { body } = packet.message;
    return body.type === 'Vote' && body.refused !== null;
  }
  if (packet.type !== 'Raft') return false;
  const { body } = packet.message;
  switch (body.type) {
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return !body.granted;
    case 'AppendEntriesReply':
      return !body.success;
    case 'ReadIndexReply':
      return body.index === null;
    case 'InstallSnapshotReply':
      return body.index === 0;
    default:
      return false;
  }
}

/** Why the reply that this event sends is a refusal. `null` if it is none, or if the reason is not known. */
export function whyRefused(sent: TraceEvent, lookup: EventLookup): Answer | null {
  if (sent.event.type !== 'Sent' || !isRefusal(sent.event.packet)) return null;
  const received = requestOf(sent, lookup);
  for (let seq = (received?.seq ?? sent.seq) + 1; seq < sent.seq; seq += 1) {
    const event = lookup.event(seq);
    if (event?.event.type !== 'Noted' || event.cause !== received?.seq) continue;
    const { note } = event.event;
    if (note.type === 'VoteRefused' || note.type === 'AppendRefused')
      return { text: refusal(note.because, rulesOffAt(event, lookup), offText), seq };
    const { why } = describeEvent(event, lookup);
    if (note.type.endsWith('Refused') && why) return { text: why, seq };
  }
  const { packet } = sent.event;
  const request = received?.cause == null ? null : lookup.event(received.cause)?.event;
  if (packet.type === 'Response' && request?.type === 'Sent' && request.packet.type === 'Query')
    return {
      text: sentences(
        leaderText(packet.reply),
        t('Only the leader can answer a read in this mode (§8, thesis 6.4).'),
      ),
      seq: received?.seq ?? null,
    };
  const { why } = describeMessage(packet, rulesOffAt(sent, lookup));
  return why === null ? null : { text: why, seq: null };
}

const leaderText = (reply: Reply): string =>
  reply.type === 'NotLeader' && reply.leader !== null
    ? t('It is not the leader. As far as it knows, # is.', serverName(reply.leader))
    : t('It is not the leader, and does not know the leader either.');

/** The arrival of the request that a reply belongs to. There can be disk events between the two. */
function requestOf(sent: TraceEvent, lookup: EventLookup): TraceEvent | null {
  let event: TraceEvent | null = sent;
  for (let step = 0; event !== null && step < 6; step += 1) {
    if (event.event.type === 'Delivered') return event;
    event = event.cause === null ? null : lookup.event(event.cause);
  }
  return null;
}

/** Why an operation is not done: what happened to its last message before the event `now`. `null` if it is done. */
export function whyNotDone(
  op: OpFrame,
  now: number,
  lookup: EventLookup,
  protocol: Protocol = 'raft',
): Answer | null {
  if (op.outcome === 'ok') return null;
  for (let seq = now - 1; seq > op.seq && seq > now - SEARCH_LIMIT; seq -= 1) {
    const event = lookup.event(seq);
    if (event?.event.type !== 'Sent' || !belongsTo(event.event.packet, op.op)) continue;
    const end = endOfMessage(event.event.message, seq, now, lookup);
    const text = statusText(event.event.packet, end, rulesOffAt(event, lookup), lookup, protocol);
    return { text, seq: end?.seq ?? seq };
  }
  return null;
}

const belongsTo = (packet: Packet, op: number): boolean => 'op' in packet && packet.op === op;

/** The event by which a message arrived or was lost, if that happened before the event `now`. */
function endOfMessage(message: number, seq: number, now: number, lookup: EventLookup): TraceEvent | null {
  for (let at = seq + 1; at < now; at += 1) {
    const event = lookup.event(at);
    const type = event?.event.type;
    if (event && (type === 'Delivered' || type === 'Lost') && event.event.message === message) return event;
  }
  return null;
}

/** The state of an operation, judged by its last message and how that ended. */
function statusText(
  packet: Packet,
  end: TraceEvent | null,
  off: RulesOff,
  lookup: EventLookup,
  protocol: Protocol,
): string {
  if (packet.type === 'Raft' || packet.type === 'TwoPhase' || packet.type === 'Forwarded') return '';
  const [from, to] =
    packet.type === 'Response'
      ? [serverName(packet.from), clientName(packet.to)]
      : [clientName(packet.from), serverName(packet.to)];
  if (end?.event.type === 'Lost')
    return sentences(
      t('The last message about it, from # to #, was lost.', from, to),
      whyLost(end.event.because, to),
    );
  if (packet.type === 'Response' && packet.reply.type !== 'NotLeader') {
    const { what, why } = describeMessage(packet, off);
    return why === null ? what : sentences(what, why);
  }
  if (packet.type === 'Response')
    return t('# replied to # that it is not the leader. Only a leader accepts commands (§8).', from, to);
  if (end === null) return t('Its request is on the way to #.', to);
  if (protocol !== 'raft')
    return t(
      '# has received the request. A transaction needs the vote of every server, and a read waits while a transaction has locked its key.',
      to,
    );
  if (packet.type === 'Query')
    return t(
      '# has received the request. #',
      to,
      ifOn(
        off,
        ['read-round', 'read-majority', 'read-round-after', 'fresh-rounds'],
        t(
          'It can reply once a majority has answered a new round of heartbeats and it has applied all entries that were committed before (§8, thesis 6.4).',
        ),
      ),
    );
  if (lookup.operation(packet.op)?.type === 'LeaderWrite')
    return t('# has received the request. It can reply once its own log has the write.', to);
  return t(
    '# has received the request. It can reply once the command is committed and applied (§5.3, §8).',
    to,
  );
}
