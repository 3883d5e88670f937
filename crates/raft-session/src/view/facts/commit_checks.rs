//! The leader's commit rule (§5.3, §5.4.2), applied to one entry.

use super::check::{CheckQuestion, RaftCheck};
use super::quorum::Majority;
use super::replayed::ReplayedStep;
use crate::view::names::names;
use raft_core::{Configuration, Index, NodeId, Note, Raft, Rule, Term};
use raft_trace::{needed_for, voter_lists};

/// What a leader knows about the copies of its log.
pub(crate) struct ConfirmedCopies<'a> {
    leader: &'a Raft,
    configuration: &'a Configuration,
    /// The end of the leader's own durable copy.
    synced: Index,
    /// A `matchIndex` that has changed since the state in `leader`.
    acknowledged: Option<(NodeId, Index)>,
}

impl<'a> ConfirmedCopies<'a> {
    /// Between two steps.
    pub(crate) fn of(leader: &'a Raft) -> ConfirmedCopies<'a> {
        ConfirmedCopies {
            leader,
            configuration: leader.configuration(),
            synced: leader.synced_index(),
            acknowledged: None,
        }
    }

    /// When the leader counts during a step. The state after it is too late: a commit can remove servers, including the leader.
    pub(crate) fn during(replayed: &'a ReplayedStep<'_>) -> ConfirmedCopies<'a> {
        ConfirmedCopies {
            leader: &replayed.step.before,
            configuration: replayed.configuration(),
            synced: replayed.after.synced_index(),
            acknowledged: replayed.notes().find_map(|note| match *note {
                Note::Progress {
                    follower,
                    match_index,
                    ..
                } => Some((follower, match_index)),
                _ => None,
            }),
        }
    }

    /// The servers whose copies of an entry are confirmed, the leader first.
    pub(crate) fn servers(&self, index: Index) -> Vec<NodeId> {
        let mut servers = Vec::new();
        if self.synced >= index || !self.leader.config().rules.enforces(Rule::SyncedOwnCopy) {
            servers.push(self.leader.id());
        }
        for progress in self.leader.progress() {
            let matched = match self.acknowledged {
                Some((follower, matched)) if follower == progress.server => matched,
                _ => progress.match_index,
            };
            if matched >= index {
                servers.push(progress.server);
            }
        }
        servers
    }

    /// Adds the checks of the entry of this term at this index.
    pub(crate) fn check(&self, index: Index, term: Term, checks: &mut Vec<RaftCheck>) {
        let (leader, current_term) = (self.leader, self.leader.current_term());
        if leader.log().term_at(index) != Some(term) {
            RaftCheck::add(checks, CheckQuestion::LeaderHas { index, term }, false);
            return;
        }
        let (majorities, passed) = self.count(index);
        let copies = RaftCheck::add(checks, CheckQuestion::Copies { index, majorities }, passed);
        copies.required_by(Rule::CommitMajority, leader);
        for server in self.servers(index) {
            copies.about(server, index);
        }
        let question = CheckQuestion::OwnTerm {
            index,
            term,
            current_term,
        };
        let own_term = RaftCheck::add(checks, question, term == current_term);
        own_term
            .required_by(Rule::OwnTermCommit, leader)
            .about(leader.id(), index);
        if own_term.passed || own_term.is_off {
            return;
        }
        let distance = leader
            .log()
            .iter_from(index)
            .position(|entry| entry.term == current_term);
        let index = distance.map(|distance| Index(index.0 + distance as u64));
        let (majorities, passed) = index.map(|later| self.count(later)).unwrap_or_default();
        RaftCheck::add(checks, CheckQuestion::LaterEntry { index, majorities }, passed)
            .about(leader.id(), index.unwrap_or_default());
    }

    /// The counts for an entry, and whether they suffice.
    fn count(&self, index: Index) -> (Vec<Majority>, bool) {
        let majorities = majorities(
            self.leader,
            self.configuration,
            &self.servers(index),
            Rule::CommitMajority,
        );
        let suffice = majorities
            .iter()
            .all(|one| one.counted.len() as u32 >= one.needed);
        (majorities, suffice)
    }
}

/// Counts votes or copies as this server does, with the mistakes that it makes if rules are off.
pub(super) fn majorities(
    counter: &Raft,
    configuration: &Configuration,
    servers: &[NodeId],
    rule: Rule,
) -> Vec<Majority> {
    let rules = counter.config().rules;
    let always_counts_itself = rule == Rule::CommitMajority && !rules.enforces(Rule::RemovedDoesNotCount);
    let mut majorities = Vec::new();
    for voters in voter_lists(configuration, rules) {
        let mut counted = Vec::new();
        for server in servers {
            if voters.contains(server) || (always_counts_itself && *server == counter.id()) {
                counted.push(server.to_string());
            }
        }
        majorities.push(Majority {
            voters: names(voters),
            counted,
            needed: needed_for(rule, voters.len(), rules) as u32,
        });
    }
    majorities
}
