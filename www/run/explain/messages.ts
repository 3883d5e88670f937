// Describes messages: a sentence for the moment when one is sent, and a short name for later events.

import type { EventLookup } from '../../base/engine/causes.ts';
import { t, translatable } from '../../base/translations/t.ts';
import type { Message, MessagePurpose, Packet, ReadMode, Reply } from '../../generated/engine.ts';
import { type Explanation, undescribed } from './explanation.ts';
import { clientName, serverName } from './format.ts';
import { sentences, tEntries } from './in-language.ts';
import { messageNoun } from './message-names.ts';
import { plainCommand, wanted } from './operation.ts';
import { ALL_ON } from './rule-history.ts';
import { ifOn } from './rule-sentences.ts';
import type { RuleName, RulesOff } from './rules-off.ts';
import { describeTwoPhaseMessage } from './two-phase.ts';

/** Describes a message at the moment when it is sent. `off`: the rules that are off. */
export function describeMessage(
  packet: Packet,
  off: RulesOff = ALL_ON,
  lookup?: EventLookup,
  purpose?: MessagePurpose,
): Explanation {
  switch (packet.type) {
    case 'Raft':
      return describeRaftMessage(packet.message, off, purpose);
    case 'TwoPhase':
      return describeTwoPhaseMessage(packet.message);
    case 'Request': {
      const asked = lookup?.operation(packet.op);
      return {
        what: t(
          '# asks # to #.',
          clientName(packet.from),
          serverName(packet.to),
          asked?.words ? wanted(asked) : plainCommand(packet.command),
        ),
        why: null,
      };
    }
    case 'Query':
      return {
        what: t('# asks # for the value of #.', clientName(packet.from), serverName(packet.to), packet.key),
        why: readModeSummary(packet.mode, off),
      };
    case 'Response':
      return describeReply(serverName(packet.from), clientName(packet.to), packet.reply);
    case 'Forwarded':
      return describeForwarded(packet);
    default:
      return undescribed(packet);
  }
}

/** A client's request on its way to the leader, or the answer on its way back. */
function describeForwarded({ from, to, packet }: Extract<Packet, { type: 'Forwarded' }>): Explanation {
  const [sender, receiver] = [serverName(from), serverName(to)];
  return packet.type === 'Response'
    ? {
        what: t('# sends the reply for # to #.', sender, clientName(packet.to), receiver),
        why: t('# passes it on to the client.', receiver),
      }
    : {
        what: t('# sends # on to #.', sender, messageNoun(packet).the, receiver),
        why:
          packet.type === 'Query'
            ? t('Only the leader can answer a read in this mode (§8, thesis 6.4).')
            : t('Only a leader accepts commands (§8).'),
      };
}

/** What a client accepts that is answered by the leader alone. */
export const LEADER_ALONE = translatable(
  'The client did not ask for a majority. If another server becomes the leader before the entry is committed, the write is lost.',
);

function describeReply(from: string, to: string, reply: Reply): Explanation {
  switch (reply.type) {
    case 'Done':
      return {
        what:
          reply.value === null
            ? t('# replies to #: done.', from, to)
            : t('# replies to #: done, the value is #.', from, to, reply.value),
        why: null,
      };
    case 'NotLeader': {
      const leader =
        reply.leader === null
          ? t('It does not know the leader either.')
          : t('As far as it knows, # is.', serverName(reply.leader));
      return {
        what: t('# replies to # that it is not the leader.', from, to),
        why: sentences(leader, t('Only a leader accepts commands (§8).')),
      };
    }
    case 'Accepted':
      return {
        what: t('# replies to #: it has the write.', from, to),
        why: t(LEADER_ALONE),
      };
    case 'Aborted':
      return {
        what: t('# replies to # that the transaction is aborted.', from, to),
        why: t('It has no effect, now or later.'),
      };
    case 'NotCoordinator':
      return {
        what: t('# replies to # that it is not the coordinator.', from, to),
        why: t('# is.', serverName(reply.coordinator)),
      };
    default:
      return undescribed(reply);
  }
}

/** The rules behind reads that the leader confirms with a round of heartbeats. */
const ROUND_RULES: readonly RuleName[] = ['read-round', 'read-majority', 'read-round-after', 'fresh-rounds'];
/** The rules behind the promise of a lease. */
const LEASE_RULES: readonly RuleName[] = [
  'leader-stickiness',
  'lease-drift',
  'lease-from-sending',
  'lease-after-restart',
  'lease-lost-by-transfer',
];

/** How a read mode works, and what it guarantees. */
export function readModeSummary(mode: ReadMode, off: RulesOff = ALL_ON): string {
  switch (mode) {
    case 'stale':
      return t('Any server replies with what it has applied, however old (thesis 6.4).');
    case 'leader-local':
      return t(
        'A server that believes it is the leader replies without asking the others. If it is wrong, the value may be stale (§8).',
      );
    case 'read-index':
      return ifOn(
        off,
        ROUND_RULES,
        t(
          'The leader first confirms with a round of heartbeats that it is still the leader (§8, thesis 6.4).',
        ),
      );
    case 'lease':
      return t(
        'A leader with a lease replies without asking the others. #',
        ifOn(
          off,
          LEASE_RULES,
          t('The lease is meant to expire before another server can be elected (thesis 6.4.1).'),
        ),
      );
    default:
      return undescribed(mode);
  }
}

function describeRaftMessage(message: Message, off: RulesOff, purpose?: MessagePurpose): Explanation {
  const { body, term } = message;
  const [from, to] = [serverName(message.from), serverName(message.to)];
  switch (body.type) {
    case 'AppendEntries':
    case 'AppendEntriesReply':
      return describeReplicationMessage(from, to, term, body, off, purpose);
    case 'InstallSnapshot':
    case 'InstallSnapshotReply':
      return describeSnapshotMessage(from, to, body);
    case 'RequestVote':
      return {
        what: t('# asks # for its vote in term #.', from, to, term),
        why: t(
          '# #|sentences',
          endOfLog(body.lastLogIndex, body.lastLogTerm),
          ifOn(off, ['up-to-date-vote'], t('# compares this with its own log (§5.4.1).', to)),
        ),
      };
    case 'RequestVoteReply':
      return body.granted
        ? {
            what: t('# sends # its vote for term #.', from, to, term),
            why: ifOn(
              off,
              ['durable-vote', 'synced-vote'],
              t(
                'A server writes its vote to disk before it sends it, so that a restart does not erase the vote (Figure 2, thesis 3.8).',
              ),
            ),
          }
        : { what: t('# tells # that it will not vote for it in term #.', from, to, term), why: null };
    case 'PreVote':
      return {
        what: t('# asks # whether it would vote for it in term #.', from, to, term + 1),
        why: t(
          '# A pre-vote does not change any term, so it does not disturb a working leader (thesis 9.6).',
          endOfLog(body.lastLogIndex, body.lastLogTerm),
        ),
      };
    case 'PreVoteReply':
      return {
        what: t(
          body.granted ? '# tells # that it would vote for it.' : '# tells # that it would not vote for it.',
          from,
          to,
        ),
        why: t('This is not yet a vote, so it does not bind the server (thesis 9.6).'),
      };
    case 'TimeoutNow':
      return {
        what: t('# tells # to start an election at once.', from, to),
        why: ifOn(
          off,
          ['transfer-caught-up'],
          t(
            'A leader does this to transfer its leadership, once the other server has its whole log (thesis 3.10).',
          ),
        ),
      };
    case 'ReadIndex':
    case 'ReadIndexReply':
      return describeReadIndex(from, to, body, off);
    default:
      return undescribed(body);
  }
}

function describeReadIndex(
  from: string,
  to: string,
  body: BodyOf<'ReadIndex' | 'ReadIndexReply'>,
  off: RulesOff,
): Explanation {
  if (body.type === 'ReadIndex')
    return {
      what: t('# asks # for the commit index, to answer a read.', from, to),
      why: t(
        'A follower can answer a read once it has applied all entries through the leader’s commit index (thesis 6.4).',
      ),
    };
  if (body.index === null)
    return {
      what: t('# tells # that it cannot confirm the read.', from, to),
      why: t('It is not the leader (thesis 6.4).'),
    };
  return {
    what: t('# tells # that it can answer the read once it has applied entry #.', from, to, body.index),
    why: ifOn(
      off,
      [...ROUND_RULES, 'own-term-read'],
      t('The leader has confirmed that it was still the leader after the read began (thesis 6.4).'),
    ),
  };
}

type BodyOf<T extends Message['body']['type']> = Extract<Message['body'], { type: T }>;

function describeReplicationMessage(
  from: string,
  to: string,
  term: number,
  body: BodyOf<'AppendEntries' | 'AppendEntriesReply'>,
  off: RulesOff,
  purpose?: MessagePurpose,
): Explanation {
  switch (body.type) {
    case 'AppendEntries': {
      const { prevLogIndex, prevLogTerm } = body;
      const condition =
        prevLogIndex === 0
          ? t('There is no previous entry, so any log matches (§5.3).')
          : ifOn(
              off,
              ['log-check'],
              t(
                '# accepts this message only if its log has entry # with term # (§5.3).',
                to,
                prevLogIndex,
                prevLogTerm,
              ),
            );
      if (purpose === 'heartbeat' || purpose === 'readRound')
        return {
          what: t('# sends # a heartbeat for term #.', from, to, term),
          why: t(
            'A heartbeat is an AppendEntries without entries. It is meant to prevent elections (§5.2), and the reply shows whether the logs match (§5.3). #',
            condition,
          ),
        };
      if (purpose === 'commit')
        return {
          what: t('# tells # that the commit index is #.', from, to, body.leaderCommit),
          why: condition,
        };
      if (body.entries.length === 0)
        return {
          what: t('# asks # whether their logs match through entry #.', from, to, prevLogIndex),
          why: condition,
        };
      return {
        what: t('# sends # #.', from, to, tEntries(prevLogIndex + 1, prevLogIndex + body.entries.length)),
        why: condition,
      };
    }
    case 'AppendEntriesReply':
      if (body.success)
        return {
          what: t('# tells # that their logs match through entry #.', from, to, body.index),
          why: ifOn(
            off,
            ['synced-ack'],
            t(
              'A follower acknowledges entries only after its disk has reported them as synced (Figure 2, thesis 3.8).',
            ),
          ),
        };
      // The built-in Raft refuses an old term in this way, but a user's program may have any reason.
      if (body.index === 0)
        return {
          what: t('# tells # that it has refused its AppendEntries.', from, to),
          why: t('The refusal names no entry, so the leader learns only the sender’s term (§5.1).'),
        };
      return {
        what: t('# refuses AppendEntries from # at entry #.', from, to, body.index),
        why:
          body.conflict === null
            ? t('If # is still the leader, it retries from an earlier entry (§5.3).', to)
            : t(
                'Their logs can match through entry # of term # at most, so the leader skips the entries after it (§5.3).',
                body.conflict.index,
                body.conflict.term,
              ),
      };
  }
}

function describeSnapshotMessage(
  from: string,
  to: string,
  body: BodyOf<'InstallSnapshot' | 'InstallSnapshotReply'>,
): Explanation {
  switch (body.type) {
    case 'InstallSnapshot':
      return {
        what: t('# sends # its snapshot through entry #.', from, to, body.snapshot.lastIndex),
        why: t('The leader’s log no longer has the entries that the follower needs (§7).'),
      };
    case 'InstallSnapshotReply':
      return body.index === 0
        ? {
            what: t('# refuses the snapshot from #.', from, to),
            why: t('It comes from an earlier term (§5.1).'),
          }
        : {
            what: t(
              '# tells # that their logs match through entry #, the end of the snapshot.',
              from,
              to,
              body.index,
            ),
            why: t('Replication continues after this entry (§7).'),
          };
  }
}

const endOfLog = (index: number, term: number): string =>
  index === 0 ? t('Its log is empty.') : t('Its log ends at entry # of term #.', index, term);
