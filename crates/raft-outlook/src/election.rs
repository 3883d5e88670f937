//! Who can win the next election (§5.4.1).

use crate::question::LogsQuestion;
use raft_core::NodeId;
use serde::Serialize;

/// What happens if one server asks all voters for their votes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Candidacy {
    /// The candidate.
    pub server: NodeId,
    /// Whether its votes are a majority.
    pub wins: bool,
    /// Who would vote for it, itself included. A learner does not ask, so it has neither votes nor refusals.
    pub votes: Vec<NodeId>,
    /// Who would refuse.
    pub refusals: Vec<RefusedVote>,
}

/// A voter whose log is more up to date than the candidate's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RefusedVote {
    /// The voter.
    pub server: NodeId,
    /// Why its log is more up to date.
    pub because: RefusedBecause,
}

/// Why a voter's log is more up to date than the candidate's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum RefusedBecause {
    /// Its last entry has a later term.
    LaterTerm,
    /// The last terms are equal, and its log is longer.
    LongerLog,
}

impl LogsQuestion {
    /// The servers that can win the next election.
    pub fn winners(&self) -> impl Iterator<Item = NodeId> {
        self.servers().filter(|server| self.wins(*server))
    }

    pub(crate) fn wins(&self, candidate: NodeId) -> bool {
        self.votes(candidate).count() >= self.majority()
    }

    pub(crate) fn votes(&self, candidate: NodeId) -> impl Iterator<Item = NodeId> {
        self.asked_by(candidate)
            .filter(move |voter| self.end(*voter) <= self.end(candidate))
    }

    fn asked_by(&self, candidate: NodeId) -> impl Iterator<Item = NodeId> {
        let stands = self.is_voter(candidate);
        self.voters().filter(move |_| stands)
    }

    /// The [candidacy](Self::candidacy) while these servers stay down. They neither vote nor stand, and the majority stays the same.
    #[must_use]
    pub fn candidacy_without(&self, candidate: NodeId, down: &[NodeId]) -> Candidacy {
        let answers = |voter: &NodeId| !down.contains(voter) && !down.contains(&candidate);
        let mut candidacy = self.candidacy(candidate);
        candidacy.votes.retain(answers);
        candidacy.refusals.retain(|refusal| answers(&refusal.server));
        candidacy.wins = candidacy.votes.len() >= self.majority();
        candidacy
    }

    /// What happens if one of the [servers](Self::servers) stands for election.
    #[must_use]
    pub fn candidacy(&self, candidate: NodeId) -> Candidacy {
        let end = self.end(candidate);
        let refusal = |server| RefusedVote {
            server,
            because: match self.end(server).term > end.term {
                true => RefusedBecause::LaterTerm,
                false => RefusedBecause::LongerLog,
            },
        };
        let ahead = self.asked_by(candidate).filter(|voter| self.end(*voter) > end);
        Candidacy {
            server: candidate,
            wins: self.wins(candidate),
            votes: self.votes(candidate).collect(),
            refusals: ahead.map(refusal).collect(),
        }
    }
}
