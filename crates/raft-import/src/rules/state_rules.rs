//! Decides the step rules for which the states of the servers are enough. Its input is one [`Observed`] after each step, from any source.
//!
//! What a server has not shown is unknown. So a leader is blamed for a missing vote or copy only when the other server shows, after the
//! leader's step, that it does not have it.

mod log_terms;
mod quorum;

use crate::verdict::finding::{Check, SafeStep, TraceFinding};
use log_terms::LogTerms;
use quorum::{Claim, Claims, Subject};
use raft_core::{NodeId, Role};
use raft_trace::{SafeForm, Seq, StepRule, vote_may_change};
use std::collections::{BTreeMap, BTreeSet};

pub(crate) use quorum::UncheckedMajority;

/// The state of a server after a step.
#[derive(Clone, Debug)]
pub struct Observed<'a> {
    /// The server: 1 to 128.
    pub server: NodeId,
    /// Names the step in findings.
    pub seq: Seq,
    /// Whether the server has restarted since its last state.
    pub restarted: bool,
    /// Its term.
    pub term: u64,
    /// Its role.
    pub role: Role,
    /// Whether it says that it has no vote.
    pub is_learner: bool,
    /// Its vote in this term: `Some(None)` if it has given none, and `None` if that is unknown.
    pub vote: Option<Option<NodeId>>,
    /// Its commit index, if that is known.
    pub commit: Option<u64>,
    /// Its log, if that is known: how many entries it has kept from its last known log, and the terms of those that follow.
    pub log: Option<(u64, &'a [u64])>,
    /// The servers that vote. Empty if all do.
    pub voters: &'a [NodeId],
}

/// Follows the states of one cluster.
#[derive(Debug, Default)]
pub struct StateRules {
    servers: Vec<Known>,
    /// The first leader of each term, and its last known log in that term.
    leaders: BTreeMap<u64, (NodeId, LogTerms)>,
    /// All votes: the term, the voter and the candidate.
    votes: BTreeSet<(u64, NodeId, NodeId)>,
    /// The highest commit index of any server.
    committed: u64,
    claims: Claims,
    found: Vec<TraceFinding>,
    /// The first vote that changes after its term has a leader.
    late_vote: Option<TraceFinding>,
    /// Commits of an earlier term's entry, with the number of servers that had it. Each has fewer than the one before.
    old_commits: Vec<(usize, TraceFinding)>,
}

/// The last known state of a server.
#[derive(Clone, Debug, Default)]
struct Known {
    term: u64,
    role: Role,
    /// Its vote in this term, and the step that gave it.
    vote: Option<(NodeId, Seq)>,
    commit: u64,
    log: LogTerms,
    voters: Vec<NodeId>,
}

impl StateRules {
    /// `is_ordered` says that the states come in the order in which they arose. Otherwise only those of each server do.
    #[must_use]
    pub fn new(is_ordered: bool) -> StateRules {
        StateRules {
            claims: Claims::new(is_ordered),
            ..StateRules::default()
        }
    }

    /// Says how many servers will show a state, so that a majority of the first few does not settle anything.
    pub(crate) fn expecting(mut self, servers: usize) -> StateRules {
        self.claims.expected = servers.min(128) as u32;
        self
    }

    pub(crate) fn unchecked_majorities(&self, servers: u32) -> Vec<UncheckedMajority> {
        self.claims.unchecked(servers)
    }

    /// Checks the next state.
    pub fn observe(&mut self, now: &Observed) {
        let at = now.server.0 as usize - 1;
        if self.servers.len() <= at {
            self.servers.resize_with(at + 1, Known::default);
        }
        if !now.restarted {
            self.check_nothing_falls(now, at);
            self.check_vote(now, at);
        }
        self.follow_vote(now, at);
        self.follow_log(now, at);
        let (log, votes) = (now.log.map(|_| &self.servers[at].log), &self.votes);
        self.claims.hear(now, |claim| match claim.subject {
            Subject::Votes if votes.contains(&(claim.term, now.server, claim.leader)) => Some(true),
            Subject::Votes => {
                (now.term < claim.term || now.term == claim.term && now.vote.is_some()).then_some(false)
            }
            Subject::Entry { index, term } => log.map(|log| log.term_at(index) == Some(term)),
        });
        if now.role == Role::Leader {
            self.check_election(now, at);
            self.check_commit(now, at);
        }
        let known = &mut self.servers[at];
        (known.term, known.role) = (now.term, now.role);
        known.commit = now.commit.unwrap_or(if now.restarted { 0 } else { known.commit });
        now.voters.clone_into(&mut known.voters);
        self.committed = self.committed.max(known.commit);
    }

    /// The first step that breaks each rule, and the first one of each safe form, in order. `servers` is the number of servers, with those
    /// that never showed a state.
    #[must_use]
    pub fn finish(mut self, servers: u32) -> (Vec<TraceFinding>, Vec<SafeStep>) {
        // A single server may commit whatever it has. A trace of two may lack the third one.
        let (everywhere, by_counting): (Vec<_>, Vec<_>) = (self.old_commits.into_iter())
            .filter(|_| servers > 1)
            .partition(|(holders, _)| *holders == servers as usize && servers > 2);
        let first = |commits: Vec<(usize, TraceFinding)>| commits.into_iter().next().map(|(_, found)| found);
        self.found.extend(first(by_counting));
        self.found.extend(self.claims.refuted(servers));
        self.found.sort_by_key(|found| found.seq);
        let safe = [
            (SafeForm::VoteAfterElection, self.late_vote),
            (SafeForm::StoredEverywhere, first(everywhere)),
        ];
        let is_wrong_too = |form: SafeForm| {
            self.found
                .iter()
                .any(|found| found.check == Check::Step(form.rule()))
        };
        let safe = safe.into_iter().filter(|(form, _)| !is_wrong_too(*form));
        let mut safe: Vec<SafeStep> = safe
            .filter_map(|(form, found)| {
                Some(SafeStep {
                    form,
                    finding: found?,
                })
            })
            .collect();
        safe.sort_by_key(|step| step.finding.seq);
        (self.found, safe)
    }

    /// Adds a finding, unless its rule is broken already.
    fn report(
        &mut self,
        rule: StepRule,
        now: &Observed,
        why: impl FnOnce() -> String,
    ) -> Option<&mut TraceFinding> {
        let check = Check::Step(rule);
        if self.found.iter().any(|found| found.check == check) {
            return None;
        }
        self.found
            .push(TraceFinding::new(check, now.seq, now.server, why()));
        self.found.last_mut()
    }

    fn check_nothing_falls(&mut self, now: &Observed, at: usize) {
        let (server, Known { term, commit, .. }) = (now.server, &self.servers[at]);
        let (term, commit) = (*term, *commit);
        if now.term < term {
            let why = || format!("{server} went back from term {term} to term {}.", now.term);
            self.report(StepRule::TermNeverFalls, now, why);
        }
        if let Some(lower) = now.commit.filter(|lower| *lower < commit) {
            let why = || format!("{server} lowered its commit index from {commit} to {lower}.");
            self.report(StepRule::CommitNeverFalls, now, why);
        }
    }

    fn check_vote(&mut self, now: &Observed, at: usize) {
        let (server, term, known) = (now.server, now.term, &self.servers[at]);
        let (Some((first, given)), Some(second)) = (known.vote, now.vote) else {
            return;
        };
        if term != known.term || term == 0 || second == Some(first) {
            return;
        }
        let leader = self.leaders.get(&term).map(|(leader, _)| *leader);
        let what = || match second {
            None => format!("{server} erased its vote for {first} within term {term}"),
            Some(second) => format!("{server} changed its vote in term {term} from {first} to {second}"),
        };
        if let Some(leader) = leader.filter(|_| vote_may_change(first, leader)) {
            let why = || format!("{}, after {leader} had won that term.", what());
            let check = Check::Step(StepRule::VoteStands);
            self.late_vote
                .get_or_insert_with(|| TraceFinding::new(check, now.seq, server, why()));
            return;
        }
        let why = || {
            what()
                + if second.is_none() {
                    ", so it can vote again."
                } else {
                    "."
                }
        };
        if let Some(found) = self.report(StepRule::VoteStands, now, why) {
            (found.contradicts, found.election) = (Some(given), Some((term, Vec::new())));
        }
    }

    fn follow_vote(&mut self, now: &Observed, at: usize) {
        let known = &mut self.servers[at];
        if now.term != known.term
            || now
                .vote
                .is_some_and(|vote| vote != known.vote.map(|(vote, _)| vote))
        {
            known.vote = now.vote.flatten().map(|vote| (vote, now.seq));
            (self.votes).extend(now.vote.flatten().map(|vote| (now.term, now.server, vote)));
        }
    }

    fn follow_log(&mut self, now: &Observed, at: usize) {
        let Some((kept, terms)) = now.log else { return };
        let (server, known) = (now.server, &mut self.servers[at]);
        let removed = known.log.replace(kept, terms);
        // What a leader removes breaks Leader Append-Only. An entry that another one replaces was in conflict.
        let is_free =
            now.restarted || now.role == Role::Leader || known.role == Role::Leader && known.term == now.term;
        let Some((index, term)) = removed.filter(|(index, _)| !is_free && *index > known.log.len()) else {
            return;
        };
        let leader = self
            .leaders
            .get(&now.term)
            .filter(|(_, log)| log.term_at(index) == Some(term));
        let whose = match leader {
            Some((leader, _)) => format!("{leader}, the leader of its term {}, has that entry", now.term),
            None if term == now.term => format!("that entry comes from the leader of its own term {term}"),
            None => return,
        };
        let why = || format!("{server} removed its entries from index {index} on, although {whose}.");
        if let Some(found) = self.report(StepRule::RemoveOnlyConflicts, now, why) {
            found.index = Some(index);
        }
    }

    fn check_election(&mut self, now: &Observed, at: usize) {
        let known = &self.servers[at];
        let (leader, log) = self
            .leaders
            .entry(now.term)
            .or_insert((now.server, LogTerms::default()));
        if *leader == now.server {
            log.follow(&known.log);
        }
        if (known.role, known.term) == (Role::Leader, now.term) || now.vote.is_none() {
            return;
        }
        let mut claim = Claim::new(now, Subject::Votes, &known.voters);
        let given = self
            .votes
            .range((now.term, NodeId(0), NodeId(0))..(now.term + 1, NodeId(0), NodeId(0)));
        given.for_each(|(_, voter, candidate)| claim.note(*voter, *candidate == now.server));
        self.claims.add(claim);
    }

    fn check_commit(&mut self, now: &Observed, at: usize) {
        let (server, known) = (now.server, &self.servers[at]);
        let index = now
            .commit
            .filter(|commit| *commit > self.committed && now.log.is_some());
        let Some((index, term)) = index.and_then(|index| Some((index, known.log.term_at(index)?))) else {
            return;
        };
        let copies = |index, term| {
            let mut claim = Claim::new(now, Subject::Entry { index, term }, &known.voters);
            let holders = self
                .servers
                .iter()
                .zip(1..)
                .filter(|(other, _)| other.log.term_at(index) == Some(term));
            holders.for_each(|(_, holder)| claim.note(NodeId(holder), true));
            claim
        };
        // A follower learns of commits, and a leader may move its commit index towards an entry of its own term one by one.
        let counts = !now.restarted && known.term == now.term && known.role != Role::Follower;
        let is_covered = || {
            let own = known.log.first_of(now.term);
            own.is_some_and(|own| copies(own, now.term).has_majority(self.servers.len() as u32)) // at most 128
        };
        let is_old = counts && term < now.term && now.voters.len() != 1 && !is_covered();
        self.claims.add(copies(index, term));
        let holders = || {
            (self.servers.iter())
                .filter(|other| other.log.term_at(index) == Some(term))
                .count()
        };
        let is_fewer = |holders: &usize| self.old_commits.last().is_none_or(|(before, _)| holders < before);
        if let Some(holders) = is_old.then(holders).filter(is_fewer) {
            let own = now.term;
            let why = format!(
                "{server}, the leader of term {own}, committed entry {index} of term {term}, before an entry of its own term."
            );
            let found = TraceFinding {
                index: Some(index),
                ..TraceFinding::new(Check::Step(StepRule::CommitOwnTerm), now.seq, server, why)
            };
            self.old_commits.push((holders, found));
        }
    }
}
