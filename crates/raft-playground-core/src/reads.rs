//! Reads that do not need a log entry (§8, thesis 6.4). The core determines the index up to which the host must apply the log before it
//! answers.

use crate::rounds::Round;
use crate::types::number;
use crate::{Body, Duration, Index, Instant, NodeId, Output, Raft, Role, Rule, Term};
use alloc::vec::Vec;

number! {
    /// The caller's id for a read, which is returned with the answer. Ids must be unique for a server, even across crashes, because an
    /// answer may arrive late.
    ReadId(u64)
}

/// How current the answer to a read must be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "kebab-case"))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum ReadMode {
    /// The state that this server has applied, whether it leads or not. It may be arbitrarily old.
    Stale,
    /// The state that a server has committed while it believes that it leads. It is old if another server leads by now.
    LeaderLocal,
    /// Linearizable: the leader first confirms with a round of heartbeats that it still leads (thesis 6.4). A follower asks its leader, and if
    /// that loses its leadership, the next one.
    ReadIndex,
    /// Linearizable as long as clocks drift by no more than [`Config::clock_drift`](crate::Config). A leader with a valid lease answers
    /// without a round of heartbeats (thesis 6.4.1). Without a lease it proceeds as for `ReadIndex`.
    Lease,
}

/// A read that waits for a round of heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PendingRead {
    id: ReadId,
    /// This server, or the follower whose client sent the read.
    requested_by: NodeId,
    /// The first round that started after the read arrived.
    needs_round: Round,
}

/// Reads of this server's clients that a leader was asked about and has not answered yet. If another server leads before it does, that one is
/// asked again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct ForwardedReads {
    /// In the order in which they were forwarded.
    ids: Vec<ReadId>,
    /// The term in which they were last forwarded.
    term: Term,
}

impl Raft {
    /// Whether this leader has reads that it cannot answer yet.
    #[must_use]
    pub fn has_pending_reads(&self) -> bool {
        !self.reads.is_empty()
    }

    /// Handles a read from a client of this server.
    pub(crate) fn read(&mut self, id: ReadId, mode: ReadMode, out: &mut Vec<Output>) {
        let (leads, index) = (self.role == Role::Leader, self.commit_index);
        match (mode, self.leader) {
            (ReadMode::Stale, _) => out.push(Output::ReadReady { id, index }),
            (ReadMode::LeaderLocal, _) if leads => out.push(Output::ReadReady { id, index }),
            (ReadMode::Lease, _) if leads && self.has_lease() && self.may_serve_reads() => {
                out.push(Output::ReadReady { id, index });
            }
            (ReadMode::ReadIndex | ReadMode::Lease, _) if leads => self.wait_for_round(id, self.id, out),
            (ReadMode::ReadIndex, Some(leader)) => {
                self.forwarded.ids.push(id);
                self.forwarded.term = self.term;
                self.send_when_term_durable(leader, Body::ReadIndex { id }, out);
            }
            (_, leader) => out.push(Output::ReadRefused { id, leader }),
        }
    }

    /// Handles a read that a follower forwarded for its client.
    pub(crate) fn on_read_index(&mut self, from: NodeId, id: ReadId, out: &mut Vec<Output>) {
        if self.role == Role::Leader {
            self.wait_for_round(id, from, out);
        } else {
            self.send_when_term_durable(from, Body::ReadIndexReply { id, index: None }, out);
        }
    }

    /// Handles the reply to a read that this server forwarded. A late reply is still valid, because its index was current at some time after
    /// the read began. If the other server does not lead any more, the read waits for the next leader.
    pub(crate) fn on_read_index_reply(&mut self, id: ReadId, index: Option<Index>, out: &mut Vec<Output>) {
        if index.is_none() {
            return;
        }
        // A leader answers reads in order. If an earlier one has no answer yet, a message was lost, or the answer is still on its way.
        if let Some(place) = self.forwarded.ids.iter().position(|forwarded| *forwarded == id) {
            self.forwarded.ids.drain(..=place);
        }
        self.answer(self.id, id, index, out);
    }

    /// Asks the leader of a new term about the reads that its predecessor has not answered.
    pub(crate) fn forward_reads_again(&mut self, out: &mut Vec<Output>) {
        let Some(leader) = self.leader else { return };
        if self.forwarded.ids.is_empty() || self.forwarded.term == self.term {
            return;
        }
        self.forwarded.term = self.term;
        if leader == self.id {
            for id in core::mem::take(&mut self.forwarded.ids) {
                self.wait_for_round(id, leader, out);
            }
        } else {
            for id in self.forwarded.ids.clone() {
                self.send_when_term_durable(leader, Body::ReadIndex { id }, out);
            }
        }
    }

    fn wait_for_round(&mut self, id: ReadId, requested_by: NodeId, out: &mut Vec<Output>) {
        if !self.enforces(Rule::FreshRounds) {
            self.reuse_round();
            self.send_heartbeats(out);
            let needs_round = self.rounds.latest;
            return self.reads.push_back(PendingRead {
                id,
                requested_by,
                needs_round,
            });
        }
        // A reply to a message that was sent before the read arrived does not prove that this server still leads.
        let next = Round(self.rounds.latest.0 + 1);
        let in_progress = self.rounds.latest.max(Round(self.rounds.confirmed.0 + 1));
        let needs_round = if self.enforces(Rule::ReadRoundAfter) {
            next
        } else {
            in_progress
        };
        self.reads.push_back(PendingRead {
            id,
            requested_by,
            needs_round,
        });
    }

    /// Answers all waiting reads that can be answered. If this server no longer leads, it refuses them all. If reads remain that need a new
    /// round, it starts one for all of them, but not before the previous round that it started for reads is confirmed. So a read takes one
    /// round trip if it is alone, and under load there is at most one such round per round trip. Rounds of the heartbeat timer do not count:
    /// on slow links, one of them is always in progress.
    pub(crate) fn advance_reads(&mut self, out: &mut Vec<Output>) {
        if self.reads.is_empty() {
            return;
        }
        self.answer_reads(out);
        // The last read in the queue needs the latest round.
        let needs_new_round = self
            .reads
            .back()
            .is_some_and(|read| read.needs_round > self.rounds.latest);
        if needs_new_round && self.rounds.confirmed >= self.rounds.for_reads {
            self.start_round();
            self.rounds.for_reads = self.rounds.latest;
            self.send_heartbeats(out);
            if self.rounds.confirmed >= self.rounds.latest {
                self.answer_reads(out); // a single server is its own majority
            }
        }
    }

    fn answer_reads(&mut self, out: &mut Vec<Output>) {
        let leads = self.role == Role::Leader;
        while let Some(read) = self.reads.front()
            && (!leads || self.may_answer(read))
        {
            let PendingRead { id, requested_by, .. } = *read;
            self.reads.pop_front();
            self.answer(requested_by, id, leads.then_some(self.commit_index), out);
        }
    }

    fn may_answer(&self, read: &PendingRead) -> bool {
        (read.needs_round <= self.rounds.confirmed || !self.enforces(Rule::ReadRound))
            && self.may_serve_reads()
    }

    fn answer(&mut self, requested_by: NodeId, id: ReadId, index: Option<Index>, out: &mut Vec<Output>) {
        if requested_by != self.id {
            return self.send_when_term_durable(requested_by, Body::ReadIndexReply { id, index }, out);
        }
        out.push(match index {
            Some(index) => Output::ReadReady { id, index },
            None => Output::ReadRefused {
                id,
                leader: self.leader,
            },
        });
    }

    /// A new leader does not know which entries of earlier terms are committed until it has committed an entry of its own term (§8).
    fn may_serve_reads(&self) -> bool {
        self.log.term_at(self.commit_index) == Some(self.term) || !self.enforces(Rule::OwnTermRead)
    }

    /// Whether a majority confirmed this leader so recently that none of those servers can have voted for another candidate since.
    fn has_lease(&self) -> bool {
        self.lease()
            .is_some_and(|(start, length)| self.now.since(start) < length)
    }

    /// The start and the length of this leader's latest lease, on its own clock (thesis 6.4.1). The lease may have run out since.
    #[must_use]
    pub fn lease(&self) -> Option<(Instant, Duration)> {
        let rounds = &self.rounds;
        let is_granted = self.role == Role::Leader
            && rounds.confirmed > rounds.no_lease_through
            && !rounds.lease_lost
            && self.config.stickiness;
        is_granted.then(|| (rounds.confirmed_started_at, self.lease_duration()))
    }
}
