//! A vote or an acknowledgement is evidence for its receiver. So it must be true, be on disk before it leaves, and stay true.

use super::cluster::Envelope;
use super::logs::{Logs, holds};
use raft_core::*;

/// What one server has told others, also before its restarts.
#[derive(Default)]
pub(super) struct Promises {
    vote: Option<(Term, NodeId)>,
    acknowledged: (Term, Index),
    /// When the server last answered a leader, whose lease may rest on that.
    answered_leader: Option<Instant>,
}

impl Promises {
    /// Checks a reply when the server decides on it.
    pub(super) fn check_reply(&self, raft: &Raft, now: Instant, request: &Message, reply: &Message) {
        match (&request.body, &reply.body) {
            (
                &Body::RequestVote {
                    last_log_index,
                    last_log_term,
                    transfer,
                },
                Body::RequestVoteReply { granted: true },
            ) => {
                let own = (raft.log().last_term(), raft.log().last_index());
                assert!(
                    (last_log_term, last_log_index) >= own,
                    "a vote for an outdated log"
                );
                if let Some(answered) = self.answered_leader
                    && raft.config().stickiness
                    && !transfer
                {
                    assert!(
                        now.since(answered) >= raft.config().election_timeout.min,
                        "a vote during a lease"
                    );
                }
            }
            (
                Body::AppendEntries {
                    prev_log_index,
                    entries,
                    ..
                },
                Body::AppendEntriesReply {
                    success: true, index, ..
                },
            ) => {
                let covered = prev_log_index.0 + entries.len() as u64;
                assert!(
                    index.0 <= covered,
                    "an acknowledgement of entries that were not compared"
                );
            }
            _ => return,
        }
        assert_eq!(request.term, reply.term, "a request of an earlier term succeeds");
    }

    /// Checks and records a message when it leaves the server.
    pub(super) fn record(&mut self, envelope: &Envelope, disk: &Durable, logs: &Logs) {
        let Message {
            from,
            to,
            term,
            ref body,
        } = envelope.message;
        assert!(
            disk.hard_state.term >= term,
            "a term is sent before it is durable"
        );
        let is_current = disk.hard_state.term == term;
        match *body {
            Body::RequestVote { .. } | Body::RequestVoteReply { granted: true } => {
                let candidate = if body.is_reply() { to } else { from };
                let is_durable = disk.hard_state.voted_for == Some(candidate);
                assert!(is_durable || !is_current, "a vote is sent before it is durable");
                if let Some((voted_in, earlier)) = self.vote.replace((term, candidate)) {
                    assert!(voted_in < term || earlier == candidate, "two votes in a term");
                }
            }
            Body::AppendEntriesReply {
                success: true, index, ..
            }
            | Body::InstallSnapshotReply { index } => {
                let is_durable = holds(&disk.log, index, logs.term_of_entry(term, index));
                assert!(
                    is_durable || !is_current,
                    "an acknowledged entry is not on the disk"
                );
                self.acknowledged = self.acknowledged.max((term, index));
            }
            _ => {}
        }
        let answers_leader = envelope.request.is_some_and(|(asked_in, _)| asked_in == term);
        if answers_leader && matches!(body, Body::AppendEntriesReply { .. }) {
            self.answered_leader = self.answered_leader.max(Some(envelope.created.clock));
        }
    }

    /// Only the leader of a later term may remove acknowledged entries.
    pub(super) fn check_kept(&self, raft: &Raft, logs: &Logs) {
        let (term, index) = self.acknowledged;
        if raft.current_term() == term {
            assert!(
                holds(raft.log(), index, logs.term_of_entry(term, index)),
                "an acknowledged entry is gone"
            );
        }
    }
}
