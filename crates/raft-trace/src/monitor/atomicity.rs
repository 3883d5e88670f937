//! Checks two-phase commit: all servers reach the same decision, and a transaction commits only if all servers voted
//! for it. Also measures how long servers wait for decisions.

use crate::two_phase::records;
use crate::{Event, Packet, TraceEvent, TwoPhaseEvidence, WorldTime};
use raft_core::{Duration, NodeId, SortedMap, SortedSet, WriteId};
use two_phase::{Body, Decision, Message, Record, TransactionId};

/// Tracks records that are written, records that are durable, and messages about both.
#[derive(Clone, Debug, Default)]
pub(crate) struct Atomicity {
    servers: u32,
    /// For each server: records that are written but not yet durable.
    pending: SortedMap<NodeId, Vec<(WriteId, Record)>>,
    /// For each server: records that it relies on although they are not durable, because it syncs later or its disk lies.
    cached: SortedMap<NodeId, Cached>,
    /// All yes votes.
    votes: SortedSet<(TransactionId, NodeId)>,
    /// For each transaction: the first final decision, and the server that has it.
    ends: SortedMap<TransactionId, (NodeId, Decision)>,
    /// Since when each server that voted has been waiting for a decision.
    waits_since: SortedMap<(NodeId, TransactionId), WorldTime>,
    longest: Option<Wait>,
}

/// What a power loss would erase, although the server takes it for durable.
#[derive(Clone, Debug, Default)]
struct Cached {
    /// The transactions with such records, each with its decision if that is among them.
    decisions: SortedMap<TransactionId, Option<Decision>>,
    /// The first of these transactions on which the server has sent a vote or a decision.
    told: Option<TransactionId>,
}

/// A participant's wait for a decision. It lasts from the first yes vote until the decision is on the participant's
/// disk. Crashes do not interrupt it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    /// The participant.
    pub server: NodeId,
    /// The transaction.
    pub transaction: TransactionId,
    /// The duration of the wait.
    pub lasted: Duration,
}

impl Atomicity {
    /// Creates the check for a cluster of this many servers.
    pub(crate) fn new(servers: u32) -> Atomicity {
        Atomicity {
            servers,
            ..Atomicity::default()
        }
    }

    pub(crate) fn observe(&mut self, event: &TraceEvent) -> Option<TwoPhaseEvidence> {
        match &event.event {
            Event::Written { server, write } => {
                let pending = self.pending.or_insert_with(server, Default::default);
                pending.extend(records(write).map(|record| (write.id, record)));
                let mut judged = records(write).map(|record| self.written(*server, &record));
                return judged.find_map(|evidence| evidence);
            }
            Event::Synced { server, through } => {
                let mut found = None;
                for &(transaction, decision) in
                    self.cached.remove(server).unwrap_or_default().decisions.iter()
                {
                    if let Some(decision) = decision {
                        found = found.or(self.decided(*server, transaction, decision));
                    }
                }
                return found.or(self.synced(*server, *through, event.at));
            }
            Event::SyncClaimed { server, through } | Event::SyncPostponed { server, through } => {
                self.cache(*server, *through, event.at);
            }
            Event::PoweredOff {
                server,
                through,
                entries,
            } => {
                let whole = self.synced(*server, *through, event.at);
                // Each record is a separate write, so a torn write holds either the whole record or nothing.
                let torn = self
                    .pending
                    .remove(server)
                    .and_then(|rest| rest.into_iter().next());
                let torn = torn.filter(|_| *entries > 0);
                if let Some(transaction) = self.cached.remove(server).and_then(|cached| cached.told) {
                    let server = *server;
                    return Some(TwoPhaseEvidence::ToldTooEarly { transaction, server });
                }
                return whole.or_else(|| self.on_disk(*server, &torn?.1, event.at));
            }
            Event::Sent {
                packet: Packet::TwoPhase { message },
                ..
            } => return self.told(message, event.at),
            _ => {}
        }
        None
    }

    /// The longest wait so far, including waits that have not ended.
    pub(crate) fn longest_wait(&self, now: WorldTime) -> Option<Wait> {
        let waiting = self.waits_since.iter();
        let waiting = waiting.map(|&((server, transaction), since)| Wait {
            server,
            transaction,
            lasted: now - since,
        });
        waiting.chain(self.longest).max_by_key(|wait| wait.lasted)
    }

    /// Checks that a server which decides to commit has all votes.
    fn written(&self, server: NodeId, record: &Record) -> Option<TwoPhaseEvidence> {
        let Record::Committed(transaction) = *record else {
            return None;
        };
        if self.ends.contains(&transaction) {
            return None; // checked when the decision was made
        }
        // The server that decides has prepared the transaction itself. It does not send itself a vote.
        let voted = |id: &NodeId| *id == server || self.votes.contains(&(transaction, *id));
        let without = (1..=self.servers).map(NodeId).find(|id| !voted(id))?;
        Some(TwoPhaseEvidence::DoneWithoutVote {
            transaction,
            server,
            without,
        })
    }

    fn synced(&mut self, server: NodeId, through: WriteId, at: WorldTime) -> Option<TwoPhaseEvidence> {
        let mut found = None;
        while let Some(record) = self.take_pending(server, through) {
            found = found.or(self.on_disk(server, &record, at));
        }
        found
    }

    /// The server may now act on these writes. As with Raft, that violates a property only if a power loss erases them.
    fn cache(&mut self, server: NodeId, through: WriteId, at: WorldTime) {
        while let Some(record) = self.take_pending(server, through) {
            if let Record::Ended(_) = record {
                continue;
            }
            let cached = self.cached.or_insert_with(&server, Cached::default);
            cached.decisions.insert(record.transaction(), record.decision());
            if record.decision().is_some() {
                self.wait_ends(server, record.transaction(), at);
            }
        }
    }

    /// Removes a server's oldest pending record, unless it was written after `through`.
    fn take_pending(&mut self, server: NodeId, through: WriteId) -> Option<Record> {
        let pending = self.pending.get_mut(&server)?;
        (pending.first()?.0 <= through).then(|| pending.remove(0).1)
    }

    /// Checks a record that became durable. Before that, a loss of power could still undo the decision, and no other
    /// server knows of it.
    fn on_disk(&mut self, server: NodeId, record: &Record, at: WorldTime) -> Option<TwoPhaseEvidence> {
        let (transaction, decision) = (record.transaction(), record.decision()?);
        self.wait_ends(server, transaction, at);
        self.decided(server, transaction, decision)
    }

    /// Checks a decision that is final, because it is durable or other servers know of it.
    fn decided(
        &mut self,
        server: NodeId,
        transaction: TransactionId,
        decision: Decision,
    ) -> Option<TwoPhaseEvidence> {
        match self.ends.get(&transaction).copied() {
            None => {
                self.ends.insert(transaction, (server, decision));
                None
            }
            Some((other, before)) => (before != decision).then_some(TwoPhaseEvidence::EndsDiffer {
                transaction,
                server,
                decision,
                other,
            }),
        }
    }

    fn wait_ends(&mut self, server: NodeId, transaction: TransactionId, at: WorldTime) {
        if let Some(since) = self.waits_since.remove(&(server, transaction)) {
            let lasted = at - since;
            if self.longest.is_none_or(|longest| longest.lasted < lasted) {
                self.longest = Some(Wait {
                    server,
                    transaction,
                    lasted,
                });
            }
        }
    }

    /// Checks that a vote or decision is durable before it is sent.
    fn told(&mut self, message: &Message, at: WorldTime) -> Option<TwoPhaseEvidence> {
        let Message {
            from: server,
            transaction,
            ..
        } = *message;
        let promised: fn(&Record) -> bool = match message.body {
            Body::Vote { refused: None } => {
                self.votes.add((transaction, server));
                self.waits_since.or_insert_with(&(server, transaction), || at);
                |record| matches!(record, Record::Prepared(..))
            }
            Body::Decided { .. } | Body::Acknowledged => |record| record.decision().is_some(),
            _ => return None,
        };
        let mut pending = self.pending.get(&server).into_iter().flatten();
        let early = pending.any(|(_, record)| record.transaction() == transaction && promised(record));
        if early {
            return Some(TwoPhaseEvidence::ToldTooEarly { transaction, server });
        }
        let cached = self.cached.get_mut(&server)?;
        let decision = *cached.decisions.get(&transaction)?;
        cached.told.get_or_insert(transaction);
        self.decided(server, transaction, decision?)
    }
}
