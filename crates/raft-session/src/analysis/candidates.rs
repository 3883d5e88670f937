//! Whether a server can be the next to win an election, and then commit. It may need several attempts, and luck with the timing.

use super::{ExclusionReason, Prospects};
use raft_core::{Body, Index, Role, Rule, Term};
use raft_trace::server_set::{ServerSet, contains, only};
use raft_trace::{ServerState, uncommitted_configurations};

/// The servers that never time out.
#[derive(Default)]
pub(super) struct Loyalty<'a> {
    /// The leaders that do not step down.
    leaders: ServerSet,
    /// The leaders that stay in office, and the followers that keep hearing them.
    loyal: ServerSet,
    /// One of these leaders that has such followers.
    pub(super) holdout: Option<&'a ServerState>,
}

impl<'a> Prospects<'a> {
    pub(super) fn loyalty(&self) -> Loyalty<'a> {
        let mut loyalty = Loyalty::default();
        for leader in self.members(self.running(&|server| server.role == Role::Leader)) {
            let followers = self.lasting_followers(leader);
            loyalty.loyal |= followers;
            loyalty.leaders |= followers & only(leader.id);
            if followers & !only(leader.id) != 0 {
                loyalty.holdout = Some(leader);
            }
        }
        loyalty
    }

    /// Why a server cannot be the next leader, and the servers that are in its way. `None` if it can.
    pub(super) fn exclusion(
        &self,
        server: &ServerState,
        loyalty: &Loyalty<'_>,
    ) -> Option<(ExclusionReason, ServerSet)> {
        let reason = if !server.up {
            ExclusionReason::Down
        } else if server.paused {
            ExclusionReason::Paused
        } else if !self.quorums.may_lead(server) && !is_being_promoted(server) {
            ExclusionReason::NotVoter
        } else if self.has_full_disk(server) {
            ExclusionReason::DiskFull
        } else if self.has_votes_coming(server) {
            return None;
        } else if self.is_stalled(server) {
            ExclusionReason::Stalled
        } else {
            return self.obstacle_to_campaign(server, loyalty);
        };
        Some((reason, 0))
    }

    fn obstacle_to_campaign(
        &self,
        server: &ServerState,
        loyalty: &Loyalty<'_>,
    ) -> Option<(ExclusionReason, ServerSet)> {
        let lacking = |votes| {
            self.quorums
                .lacking(&server.configuration, votes, Rule::ElectionMajority)
        };
        let mut votes = ServerSet::MAX;
        for (reason, willing) in [
            (ExclusionReason::NoMajority, self.voters(server)),
            (
                ExclusionReason::LogBehind,
                self.quorums.accepting(self.best_log_end(server)),
            ),
            (ExclusionReason::LateVotes, self.prompt_voters(server)),
        ] {
            let missing = lacking(votes & willing);
            if missing != 0 {
                return Some((reason, missing & votes));
            }
            votes &= willing;
        }
        if contains(loyalty.loyal, server.id) || self.is_protected() && lacking(votes & !loyalty.loyal) != 0 {
            return Some((ExclusionReason::HearsLeader, loyalty.leaders));
        }
        (!self.is_quorum(server, self.replicas(server))).then_some((ExclusionReason::CannotCommit, 0))
    }

    /// Whether a candidate can win its present election. Votes count even if their voters have stopped since.
    pub(super) fn has_votes_coming(&self, candidate: &ServerState) -> bool {
        if candidate.role != Role::Candidate {
            return false;
        }
        let mut votes = if self.is_stalled(candidate) {
            0
        } else {
            only(candidate.id)
        };
        for voter in candidate.votes.keys() {
            votes |= only(*voter);
        }
        for message in self.inbox(candidate) {
            if message.term == candidate.term
                && matches!(message.body, Body::RequestVoteReply { granted: true })
            {
                votes |= only(message.from);
            }
        }
        // A vote can also wait for its voter's disk.
        votes |= self.voters(candidate)
            & self.running(&|voter| {
                (voter.term, voter.voted_for) == (candidate.term, Some(candidate.id))
                    && !voter.pending.is_empty()
            });
        let in_term = self.running(&|server| server.term <= candidate.term);
        self.quorums
            .lacking(&candidate.configuration, votes, Rule::ElectionMajority)
            == 0
            && self.is_quorum(candidate, self.replicas(candidate) & in_term)
    }

    /// Where a server's log ends if the entries on their way to it arrive.
    fn best_log_end(&self, server: &ServerState) -> (Term, Index) {
        let mut best = (server.log.last_term(), server.log.last_index());
        // The last index that the messages of one term have brought so far.
        let mut received = (Term(0), Index(0));
        for message in self.inbox(server) {
            let end = match &message.body {
                _ if message.term < server.term => continue,
                Body::InstallSnapshot { snapshot } => (snapshot.last_term, snapshot.last_index),
                Body::AppendEntries {
                    prev_log_index,
                    prev_log_term,
                    entries,
                    ..
                } => {
                    let fits = server.log.term_at(*prev_log_index) == Some(*prev_log_term)
                        || *prev_log_index < server.log.base().0
                        || message.term == received.0 && *prev_log_index <= received.1;
                    let Some(last) = entries.last().filter(|_| fits) else {
                        continue;
                    };
                    (last.term, Index(prev_log_index.0 + entries.len() as u64))
                }
                _ => continue,
            };
            received = received.max((message.term, end.1));
            best = best.max(end);
        }
        best
    }
}

/// With `membership when-applied`, a learner that has stored its promotion is one message away from being a voter.
fn is_being_promoted(server: &ServerState) -> bool {
    uncommitted_configurations(server).any(|configuration| configuration.is_voter(server.id))
}
