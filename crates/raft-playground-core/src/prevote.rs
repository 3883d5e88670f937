//! PreVote (thesis 9.6): a server asks whether it could win an election before it raises its term. Otherwise a server that was disconnected
//! would depose a working leader when it returns.
//!
//! Pre-vote messages commit no server to anything: a request does not change any term, and a reply does not have to be written to disk.

use crate::{Body, IgnoredBecause, Index, NodeId, Note, Output, Raft, Refusal, Role, Rule, Term};
use alloc::vec::Vec;

impl Raft {
    /// Asks the other voters whether they would vote for this server.
    pub(crate) fn start_pre_vote(&mut self, out: &mut Vec<Output>) {
        self.become_role(Role::PreCandidate, self.term, out);
        self.count_vote(self.id, out);
        if self.role == Role::PreCandidate {
            let peers: Vec<NodeId> = self.other_voters().collect();
            for peer in peers {
                let (last_log_index, last_log_term) = (self.log.last_index(), self.log.last_term());
                let body = Body::PreVote {
                    last_log_index,
                    last_log_term,
                };
                self.send_when_term_durable(peer, body, out);
            }
        }
    }

    /// Handles a PreVote: the sender asks whether this server would vote for it in the term after `term`.
    pub(crate) fn on_pre_vote(
        &mut self,
        candidate: NodeId,
        term: Term,
        last_log: (Term, Index),
        out: &mut Vec<Output>,
    ) {
        // The refusal carries this server's term. Without it, a server with an old term would repeat its request in that term forever.
        if term.next().is_none_or(|next| next < self.term) && !self.enforces(Rule::PreVoteAnswered) {
            return self.ignore(candidate, IgnoredBecause::StaleTerm, out);
        }
        let refusal = self.reason_to_refuse_pre_vote(candidate, term, last_log);
        let granted = refusal.is_none();
        out.push(Output::Note(match refusal {
            None => Note::PreVoteGranted { candidate },
            Some(because) => Note::VoteRefused { candidate, because },
        }));
        let body = Body::PreVoteReply {
            granted,
            asked_in: term,
        };
        self.send_when_term_durable(candidate, body, out);
    }

    fn reason_to_refuse_pre_vote(
        &self,
        candidate: NodeId,
        term: Term,
        last_log: (Term, Index),
    ) -> Option<Refusal> {
        // The sender would ask for the vote in the term after its own. That may be the current term of this server.
        let next = term.next().unwrap_or(term);
        if next < self.term {
            return Some(Refusal::StaleTerm {
                theirs: term,
                ours: self.term,
            });
        }
        if next == self.term
            && let Some(other) = self.voted_for
            && other != candidate
        {
            return Some(Refusal::AlreadyVoted { candidate: other });
        }
        if self.sticks_to_leader(candidate) && self.enforces(Rule::PreVoteStickiness) {
            return Some(Refusal::HearsLeader { leader: self.leader });
        }
        self.reason_to_refuse_candidate(last_log)
    }

    /// Handles the reply to this server's PreVote. Returns whether the reply started an election.
    pub(crate) fn on_pre_vote_reply(
        &mut self,
        from: NodeId,
        asked_in: Term,
        granted: bool,
        out: &mut Vec<Output>,
    ) -> bool {
        if asked_in < self.term {
            self.ignore(from, IgnoredBecause::StaleTerm, out);
        } else if self.role != Role::PreCandidate {
            self.ignore(from, IgnoredBecause::NotWaiting, out);
        } else if granted {
            self.count_vote(from, out);
            return self.role == Role::Candidate;
        }
        false
    }

    /// Sets whether a follower that knows a leader refuses other candidates until its own election timer fires, as in hashicorp/raft. An
    /// election then succeeds only after a majority has timed out. By default it refuses them for the shortest election timeout.
    ///
    /// This applies to pre-votes, and with [`stickiness`](crate::Config::stickiness) to votes. It is not stored: set it after each start.
    pub fn stay_sticky_until_timeout(&mut self, sticky: bool) {
        self.sticky_until_timeout = sticky;
    }

    /// Whether [`Raft::stay_sticky_until_timeout`] applies to this candidate now.
    #[must_use]
    pub fn refuses_until_timeout(&self, candidate: NodeId) -> bool {
        let follows_another = self.leader.is_some_and(|leader| leader != candidate);
        self.sticky_until_timeout && follows_another && self.last_leader_contact.is_some()
    }

    /// Whether this server leads, or heard from a leader too recently to support this candidate.
    pub(crate) fn sticks_to_leader(&self, candidate: NodeId) -> bool {
        if self.role == Role::Leader {
            return true;
        }
        let Some(heard) = self.last_leader_contact else {
            return false;
        };
        self.now.since(heard) < self.config.election_timeout.min || self.refuses_until_timeout(candidate)
    }
}
