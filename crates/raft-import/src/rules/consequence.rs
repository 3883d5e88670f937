//! Decides whether a violation follows from a wrong step. One that only comes later may have another cause.

use crate::verdict::finding::{Check, TraceFinding};
use crate::verdict::run::JudgedRun;
use raft_trace::Property::*;
use raft_trace::Seq;
use raft_trace::StepRule::*;

impl JudgedRun {
    /// The position in `findings` of the first violation that follows from this wrong step.
    #[must_use]
    pub fn consequence(&self, step: &TraceFinding) -> Option<usize> {
        self.findings.iter().position(|found| self.follows(found, step))
    }

    fn follows(&self, violation: &TraceFinding, step: &TraceFinding) -> bool {
        let (Check::Property(property), Check::Step(rule)) = (violation.check, step.check) else {
            return false;
        };
        let is_in_step = |event: Seq| self.number_of(event) == self.number_of(step.seq);
        let term = |found: &TraceFinding| found.election.as_ref().map(|(term, _)| *term);
        let is_same_election = term(violation).is_some() && term(violation) == term(step);
        let is_same_server = step
            .servers
            .iter()
            .all(|server| violation.servers.contains(server));
        let loses_entry = matches!(
            property,
            LeaderCompleteness | StateMachineSafety | Durability | MonotonicCommit
        );
        let is_same_entry = violation.index == step.index;
        let is_related = match rule {
            VoteStands => {
                is_same_election
                    && (property == ElectionSafety || property == OneVotePerTerm && is_same_server)
            }
            LeaderHasVotes => is_same_election && is_same_server,
            CommitMajority | CommitOwnTerm => loses_entry && violation.contradicts.is_some_and(is_in_step),
            RemoveOnlyConflicts => loses_entry && (is_same_entry || is_in_step(violation.seq)),
            // A trace shows no consequence of the others.
            _ => false,
        };
        is_related && (violation.seq > step.seq || is_in_step(violation.seq))
    }
}
