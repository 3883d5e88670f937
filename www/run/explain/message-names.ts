// Names a message in a few words.

import type { EventLookup } from '../../base/engine/causes.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import type { Message, MessagePurpose, Packet } from '../../generated/engine.ts';
import { undescribed } from './explanation.ts';
import { clientName, serverName } from './format.ts';
import { plainCommand } from './operation.ts';
import { named, phraseOf, termOf } from './phrases.ts';
import { twoPhaseNoun } from './two-phase-messages.ts';
import { entriesOf } from './wording.ts';

/** The name of a message, such as `S1’s heartbeat`, and its receiver. */
export function messageNoun(
  packet: Packet,
  lookup?: EventLookup,
  purpose?: MessagePurpose,
): { the: Phrase; to: string } {
  const { from, noun, to } = messageParts(packet, lookup, purpose);
  return { the: phraseOf('#’s #|message', named(from), noun), to };
}

/** The sender, the receiver and the name of a message, such as `heartbeat`. `lookup` knows the author's words for a request. */
export function messageParts(
  packet: Packet,
  lookup?: EventLookup,
  purpose?: MessagePurpose,
): { from: string; noun: Phrase; to: string } {
  switch (packet.type) {
    case 'Raft':
      return {
        from: serverName(packet.message.from),
        noun: raftNoun(packet.message, purpose),
        to: serverName(packet.message.to),
      };
    case 'TwoPhase':
      return twoPhaseNoun(packet.message);
    case 'Request':
      return {
        from: clientName(packet.from),
        noun: phraseOf('request “#”', lookup?.operation(packet.op)?.words ?? plainCommand(packet.command)),
        to: serverName(packet.to),
      };
    case 'Query':
      return {
        from: clientName(packet.from),
        noun: phraseOf('request “#”', lookup?.operation(packet.op)?.words ?? `get ${packet.key}`),
        to: serverName(packet.to),
      };
    case 'Response':
      return { from: serverName(packet.from), noun: phraseOf('reply'), to: clientName(packet.to) };
    case 'Forwarded':
      return { ...messageParts(packet.packet, lookup), to: serverName(packet.to) };
    default:
      return undescribed(packet);
  }
}

function raftNoun({ term, body }: Message, purpose?: MessagePurpose): Phrase {
  switch (body.type) {
    case 'RequestVote':
      return phraseOf('RequestVote for term #', termOf(term));
    case 'RequestVoteReply':
      return phraseOf(body.granted ? 'vote in term #' : 'refusal to vote in term #', termOf(term));
    case 'AppendEntries':
      if (purpose === 'heartbeat' || purpose === 'readRound') return phraseOf('heartbeat');
      if (purpose === 'commit') return phraseOf('AppendEntries with commit index #', body.leaderCommit);
      return body.entries.length === 0
        ? phraseOf('probe for #', entriesOf(body.prevLogIndex))
        : phraseOf(
            'AppendEntries with #',
            entriesOf(body.prevLogIndex + 1, body.prevLogIndex + body.entries.length),
          );
    case 'AppendEntriesReply':
      if (body.success) return phraseOf('acknowledgement through #', entriesOf(body.index));
      return body.index > 0
        ? phraseOf('refusal of AppendEntries at #', entriesOf(body.index))
        : phraseOf('refusal of AppendEntries');
    case 'PreVote':
      return phraseOf('PreVote for term #', termOf(term + 1));
    case 'PreVoteReply':
      return phraseOf(body.granted ? 'pre-vote|reply' : 'refusal of a pre-vote');
    case 'TimeoutNow':
      return phraseOf('TimeoutNow message');
    case 'InstallSnapshot':
      return phraseOf('snapshot through #', entriesOf(body.snapshot.lastIndex));
    case 'InstallSnapshotReply':
      return body.index === 0
        ? phraseOf('refusal of a snapshot')
        : phraseOf('acknowledgement of the snapshot through #', entriesOf(body.index));
    case 'ReadIndex':
      return phraseOf('ReadIndex request');
    case 'ReadIndexReply':
      return body.index === null
        ? phraseOf('refusal of a ReadIndex request')
        : phraseOf('reply that the read index is #', body.index);
    default:
      return undescribed(body);
  }
}
