// Sentences that explain Raft or two-phase commit in general. They state what the protocol does, so they are true only while its rules are on.

import { RULES } from '../../generated/rules.ts';
import { always, areOn, isOff, type Kinds, type Predicate, syncsLater } from './sentences.ts';

const isTwoPhase: Predicate = (_, { frame }) => frame.protocol === 'twoPhaseCommit';

/** The rules behind reads that a round of heartbeats confirms. */
const ROUNDS = ['read-round', 'read-majority', 'read-round-after', 'fresh-rounds'];

/** Whether no rule was ever off and no data wait for a sync. */
const isSound: Predicate = (_, { frame }) =>
  frame.settings.every(({ name, value }) => !(name === 'rule' && value === 'off') && value !== 'lies') &&
  !syncsLater(frame);

export const RAFT_KINDS: Kinds = {
  'This rule is off: {any} ({any}).': ([text = '', section], moment) =>
    RULES.some(
      ([name, where, , sentence]) =>
        isOff(moment, name) && where === section && sentence.slice(1) === `${text.slice(1)}.`,
    ),
  'Every server starts as a follower and waits to hear from a leader (§5.2).': always,
  'A server that sees a higher term adopts it and becomes a follower (§5.1).': always,
  'It asks the other voters whether it could win, and increments its term only if a majority says yes.':
    areOn('pre-vote', 'election-majority'),
  'This way it does not disturb a working leader (thesis 9.6).': areOn('pre-vote-stickiness'),
  'It has incremented its term and asks the other voters for their votes (§5.2).': always,
  'A candidate becomes leader when it has the votes of a majority (§5.2).': areOn('election-majority'),
  'It starts an election when a majority would vote for it (thesis 9.6).': areOn('election-majority'),
  'A candidate’s own vote counts once its disk has reported it as synced (Figure 2, thesis 3.8).': (
    parts,
    moment,
  ) => areOn('durable-vote')(parts, moment) && !syncsLater(moment.frame),
  'Servers sync only periodically in this run, so a power loss can erase what they rely on.': (
    _,
    { frame },
  ) => syncsLater(frame),
  'A power loss no longer erases them.': (_, { frame }) => syncsLater(frame),
  'Every candidate does (§5.2).': always,
  'A server votes once per term (§5.2).': areOn('one-vote', 'durable-vote', 'synced-vote'),
  'The leader sends its commit index in AppendEntries (§5.3).': always,
  'A snapshot covers only committed entries (§7).': always,
  'A leader commits an entry of its own term, and all entries before it, once a majority has stored it (§5.3, §5.4.2).':
    areOn('commit-majority', 'own-term-commit', 'synced-own-copy', 'synced-ack'),
  'Only a leader accepts commands, so the client must find it (§8).': always,
  'Only a leader accepts commands (§8).': always,
  'The server that replied had marked its entry as committed and applied it (§5.3).': always,
  'Every server that the client asked refused it, so it never takes effect.': always,
  'The client timed out.': always,
  'The operation may have taken effect, or may still do so.': always,
  'The client is still waiting for the results of earlier operations, so this one begins later.': always,
  // Timers, disks and processes.
  'A voter that does not hear from a leader in this time tries to become the leader.': always,
  'The timeout is randomised, so servers rarely start elections at the same time (§5.2).': always,
  'A leader sends regular heartbeats, so that no other server starts an election (§5.2).': always,
  'A timer follows its server’s own clock, and that clock has changed.': always,
  'A leader does not wait for another leader.': always,
  'Only a leader sends heartbeats.': always,
  'The leader now sends heartbeats, so that no other server starts an election (§5.2).': always,
  'The contents of its memory are lost.': always,
  'The client did not ask for a majority.': always,
  'If another server becomes the leader before the entry is committed, the write is lost.': always,
  'It has forgotten its term, its vote and its log.': (_, { event }) => event?.event.type === 'Wiped',
  'Raft assumes that disks keep what they acknowledged (Figure 2): without that, a vote can be given twice, and a committed entry can be lost.':
    always,
  'The operating system still has everything that the server wrote.': always,
  'So its term, vote and log survive (Figure 2).': areOn('durable-vote'),
  'Data that was written but not synced can be lost.': always,
  'This is why a server syncs its vote and its entries before it replies (Figure 2).': areOn(
    'durable-vote',
    'synced-vote',
    'synced-ack',
  ),
  'It reads from its disk what is left of its term, vote and log, and starts as a follower.': always,
  'It first syncs what was written but not synced.': always,
  'Its process is suspended without noticing.': always,
  'This happens when a virtual machine is migrated or suspended.': always,
  'Its timers do not run either.': always,
  'It was frozen along with the machine.': (_, { event }) =>
    event?.event.type === 'ClockJumped' && event.cause !== null,
  'A leader with a lease cannot notice that the lease has expired (thesis 6.4.1).': always,
  'The backup has everything that the disk has synced so far.': always,
  'It has forgotten what it has written and promised since then.': always,
  'Its process is suspended without noticing, as in a long garbage collection pause.': always,
  'Its clock keeps running.': always,
  'It first handles the timers and disk operations that are due, then the messages that arrived.': always,
  'A leader that was paused may not know yet that it has been replaced.': always,
  'Its timers follow this clock.': always,
  'Raft stays safe with any clock error, except for lease reads (thesis 6.4.1).': isSound,
  'Replies that depend on this write wait until it is synced (Figure 2).': areOn('synced-vote', 'synced-ack'),
  'The server can send the replies that were waiting for it.': always,
  'It sends the replies that were waiting.': always,
  'The server believes it and sends the replies that were waiting.': always,
  'A power loss would erase the data that these replies promise.': always,
  'A server must not promise what it cannot write, so it stops itself.': always,
  'Its current operation, or else the next one, takes this much longer.': always,
  'Replies that depend on it are delayed.': always,
  // The log, snapshots and membership.
  'A server applies an entry after it has marked it as committed (§5.3).': always,
  'The snapshot replaces all entries through this one.': always,
  'The log continues after them (§7).': always,
  'The snapshot stores the state that the applied entries produced, so the log no longer needs these entries (§7).':
    always,
  'A membership change is an entry in the log.': always,
  'In the paper, a server uses it as soon as its log has the entry (§6, thesis 4.1).':
    areOn('effective-when-appended'),
  'The new leader then takes over without waiting for an election timeout (thesis 3.10).': always,
  'Until the change is complete, every decision needs a majority of the voters and a majority of the old voters (§6, thesis 4.3).':
    areOn('both-majorities'),
  'In the paper, a server uses the latest configuration in its log, committed or not (§6, thesis 4.1).':
    areOn('effective-when-appended', 'roll-back-configuration', 'configuration-from-disk'),
  'A follower removes entries that conflict with the leader’s log (§5.3).': areOn('truncate-on-conflict'),
  'Only a leader sends entries and heartbeats (§5.2).': always,
  'It is not hearing from a leader, and the candidate’s log is at least as up to date as its own.': areOn(
    'pre-vote-stickiness',
    'up-to-date-vote',
    'term-before-index',
  ),
  'This is not yet a vote (thesis 9.6).': always,
  'Another server may already be the leader.': always,
  'So it steps down, and its clients can look for that leader (thesis 6.2).': areOn('check-quorum'),
  'A leader accepts no commands during the transfer, so that the other server can catch up with its log (thesis 3.10).':
    areOn('transfer-refuses-proposals'),
  'Only another voter can become the leader (thesis 3.10).': always,
  'It did not hear of a successor within the minimum election timeout.': areOn('transfer-aborts'),
  'The leader accepts commands again (thesis 3.10).': areOn('transfer-refuses-proposals'),
  // Refusals.
  'It is not the leader.': always,
  'It is transferring its leadership (thesis 3.10).': always,
  'The previous change is not complete, and only one can be in progress (thesis 4.1).': always,
  'It has not committed an entry of its own term yet, so an earlier leader’s change may still be in progress (erratum to thesis 4.1).':
    areOn('own-term-change'),
  'The cluster would have no voters.': always,
  'The cluster already has these members.': always,
  'That learner does not have all committed entries yet (thesis 4.2.1).': areOn('promote-caught-up'),
  'Its own log is more up to date: it ends in a later term (§5.4.1).': areOn(
    'up-to-date-vote',
    'term-before-index',
  ),
  'Its own log is more up to date: it is longer (§5.4.1).': areOn('up-to-date-vote', 'term-before-index'),
  'It is not a voter in the configuration that it uses (thesis 4.2.1).': always,
  'It heard from a leader recently, or may have done so just before it restarted.': always,
  'No election is needed (thesis 4.2.3, 9.6).': always,
  'The leader will retry from an earlier entry (§5.3).': always,
  'The message belongs to an earlier term (§5.1).': always,
  'The server is no longer waiting for this reply.': always,
  'The message says nothing new: it is a duplicate, a later one overtook it, or it answers an old request.':
    always,
  'Such a message cannot occur while every server follows the rules.': always,
  'The sender is not a member of the cluster.': always,
  // Messages.
  'A server writes its vote to disk before it sends it, so that a restart does not erase the vote (Figure 2, thesis 3.8).':
    areOn('durable-vote', 'synced-vote'),
  'A pre-vote does not change any term, so it does not disturb a working leader (thesis 9.6).': always,
  'This is not yet a vote, so it does not bind the server (thesis 9.6).': always,
  'A leader does this to transfer its leadership, once the other server has its whole log (thesis 3.10).':
    areOn('transfer-caught-up'),
  'A follower can answer a read once it has applied all entries through the leader’s commit index (thesis 6.4).':
    always,
  'It is not the leader (thesis 6.4).': always,
  'The leader has confirmed that it was still the leader after the read began (thesis 6.4).': areOn(
    ...ROUNDS,
  ),
  'A heartbeat is an AppendEntries without entries.': always,
  'It is meant to prevent elections (§5.2), and the reply shows whether the logs match (§5.3).': always,
  'A follower acknowledges entries only after its disk has reported them as synced (Figure 2, thesis 3.8).':
    areOn('synced-ack'),
  'The leader’s log no longer has the entries that the follower needs (§7).': always,
  'It comes from an earlier term (§5.1).': always,
  'Replication continues after this entry (§7).': always,
  'Any server replies with what it has applied, however old (thesis 6.4).': always,
  'A server that believes it is the leader replies without asking the others.': always,
  'If it is wrong, the value may be stale (§8).': always,
  'The leader first confirms with a round of heartbeats that it is still the leader (§8, thesis 6.4).': areOn(
    ...ROUNDS,
  ),
  'A leader with a lease replies without asking the others.': always,
  'The lease is meant to expire before another server can be elected (thesis 6.4.1).': areOn(
    'leader-stickiness',
    'lease-drift',
    'lease-from-sending',
    'lease-after-restart',
    'lease-lost-by-transfer',
  ),
  'Only the leader can answer a read in this mode (§8, thesis 6.4).': always,
  // The network.
  'The network loses some messages at random.': always,
  'The link was full: too many messages were already on it.': always,
  'A command dropped it.': always,
  'The message waits on the link until it is delivered or dropped.': always,
  'No message gets from one group to another.': always,
  'At most one group can contain a majority.': always,
  'The partition is healed and all cut links are restored.': always,
  'Messages in this direction are lost.': always,
  'The other direction is not affected.': always,
};

/** The sentences about events of two-phase commit name a transaction. The rules of Raft do not apply to them. */
export const TWO_PHASE_KINDS: Kinds = Object.fromEntries(
  [
    'The servers run two-phase commit.',
    'S1 is the coordinator.',
    'Every server takes part in every transaction, and one that votes against it is enough to abort it.',
    '{S} set a retry timer to {time}.',
    'Messages can be lost, so unanswered ones are sent again.',
    '{S}’s retry timer expired.',
    'It checks for missing replies and sends those messages again.',
    '{S} starts transaction {tx}: {any}.',
    'Every server takes part and must vote for it.',
    '{S} counts its own vote for {tx}.',
    '{S} counts the vote from {S} for {tx}.',
    'The coordinator needs the vote of every server.',
    'A majority is not enough.',
    '{S} decides to abort {tx}.',
    '{S} voted against it, and one such vote is enough.',
    'Some votes did not arrive in time.',
    'Its disk has no decision, so the transaction counts as aborted (presumed abort).',
    '{S}’s decision to commit {tx} is on disk.',
    'From this moment the transaction is committed, whatever fails later.',
    '{S} knows that {S} has committed {tx}.',
    'The coordinator can forget the transaction when every server has committed it.',
    '{S} is blocked: it voted for {tx} and has not received the decision.',
    'It cannot commit, because another server may have voted against it.',
    'It cannot abort, because others may have committed.',
    'The key stays locked until it learns the decision.',
    '{S} delays a read of {any}.',
    '{tx} has locked the key, and this server does not know the decision yet.',
    '{S} asks {S} to vote on {tx}: {any}.',
    'This is the first phase.',
    'The coordinator commits a transaction only if every server votes for it.',
    '{S} tells {S} that it votes for {tx}.',
    'Its vote is on disk.',
    'From now on it must not decide alone: it waits for the decision.',
    '{S} tells {S} that it votes against {tx}.',
    '{tx} has locked the key.',
    'That server has already aborted the transaction.',
    '{S} tells {S} to commit {tx}.',
    'This is the second phase.',
    'Every server voted for it, and the decision was on disk before the first server was told.',
    '{S} tells {S} to abort {tx}.',
    'This message needs no acknowledgement: a server that misses it asks for the decision.',
    '{S} tells {S} that it has committed {tx}.',
    'The decision is on its disk, so it never has to ask for it again.',
    '{S} asks {S} for the decision on {tx}.',
    'It voted for the transaction, so it must not decide alone.',
    'Another server may know the decision, or may not have voted yet.',
    '{S} tells {S} that it does not know the decision on {tx}.',
    'It also voted for the transaction, and has not received the decision.',
    'It reads its votes and the known decisions from its log.',
    'It asks other servers for the missing decisions.',
    'A record has no effect until it is synced.',
    'These records are now durable, so the server can tell others about them.',
    'The transaction is committed, and the decision is on disk.',
    'Any server answers from its own store, unless the key is locked.',
    'This is a transaction: S1 coordinates it, and every server must vote for it.',
    'The transaction is aborted, so it never takes effect.',
    'It has no effect, now or later.',
  ].map((form) => [form, isTwoPhase]),
);
