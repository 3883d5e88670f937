//! A leader that is elected or commits an entry claims to have a majority. The next state of each other server confirms or refutes that.

use super::Observed;
use crate::verdict::finding::{Check, TraceFinding};
use crate::words::listed;
use raft_core::NodeId;
use raft_trace::{Seq, StepRule};

/// A set of servers, one bit each.
type ServerSet = u128;

/// Of fewer servers, a trace mostly shows only a part of the cluster.
const FEWEST: u32 = 3;

fn bit(server: NodeId) -> ServerSet {
    1 << (server.0 - 1)
}

fn set(servers: &[NodeId]) -> ServerSet {
    servers.iter().fold(0, |set, server| set | bit(*server))
}

/// The first so many servers.
fn first(count: u32) -> ServerSet {
    ServerSet::MAX.checked_shr(ServerSet::BITS - count).unwrap_or(0)
}

/// What a majority must have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    Votes,
    Entry { index: u64, term: u64 },
}

#[derive(Debug)]
pub(super) struct Claim {
    pub(super) subject: Subject,
    pub(super) leader: NodeId,
    pub(super) term: u64,
    seq: Seq,
    /// The voters before and after the leader's step. It may have counted either. Empty if all servers vote.
    voters: [ServerSet; 2],
    agree: ServerSet,
    refuse: ServerSet,
    /// The servers that had shown a state before.
    printed: ServerSet,
    /// Whether it had a majority of the servers that were known then. The others may have joined later.
    had_majority: bool,
}

/// A majority that cannot be checked, because servers that first print later may not have been members yet.
pub(crate) struct UncheckedMajority {
    pub(crate) check: Check,
    pub(crate) seq: Seq,
    /// What the leader did, and who printed late.
    pub(crate) why: String,
    /// Whether the rule is broken if they were members.
    pub(crate) is_suspect: bool,
}

impl Claim {
    pub(super) fn new(now: &Observed, subject: Subject, voters_before: &[NodeId]) -> Claim {
        let after = set(now.voters);
        Claim {
            subject,
            leader: now.server,
            term: now.term,
            seq: now.seq,
            voters: [
                if voters_before.is_empty() {
                    after
                } else {
                    set(voters_before)
                },
                after,
            ],
            agree: bit(now.server),
            refuse: 0,
            printed: 0,
            had_majority: false,
        }
    }

    /// Notes what a server has shown. If it has agreed once, that counts.
    pub(super) fn note(&mut self, server: NodeId, agrees: bool) {
        *(if agrees { &mut self.agree } else { &mut self.refuse }) |= bit(server);
    }

    fn lists(&self, all: ServerSet) -> [ServerSet; 2] {
        self.voters.map(|voters| if voters == 0 { all } else { voters })
    }

    pub(super) fn has_majority(&self, servers: u32) -> bool {
        let is_enough = |voters: &ServerSet| 2 * (voters & self.agree).count_ones() > voters.count_ones();
        self.lists(first(servers)).iter().any(is_enough)
    }

    /// `late` are the servers that have shown their first state after this claim.
    fn unchecked(&self, all: ServerSet, late: ServerSet) -> Option<UncheckedMajority> {
        let (late, count) = (late & all & !self.agree, all.count_ones());
        let doubtful = (self.refuse | late) & all & !self.agree;
        if self.voters[1] != 0 || late == 0 || 2 * doubtful.count_ones() < count {
            return None;
        }
        let (leader, agree) = (self.leader, (self.agree & all).count_ones());
        let (rule, step) = match self.subject {
            Subject::Votes => (
                StepRule::LeaderHasVotes,
                format!("leads term {} with {agree} of {count} votes", self.term),
            ),
            Subject::Entry { index, .. } => (
                StepRule::CommitMajority,
                format!("commits entry {index} with {agree} of {count} copies"),
            ),
        };
        let late = listed(
            (1..=ServerSet::BITS)
                .map(NodeId)
                .filter(|server| late & bit(*server) != 0),
        );
        Some(UncheckedMajority {
            check: Check::Step(rule),
            seq: self.seq,
            why: format!(
                "{leader} {step}, as far as the lines show. {late} first printed later, and may not have joined yet"
            ),
            is_suspect: self.finding(all).is_some(),
        })
    }

    fn finding(&self, all: ServerSet) -> Option<TraceFinding> {
        let (lists, against) = (self.lists(all), self.refuse & !self.agree);
        let is_blocked = |voters: &ServerSet| 2 * (voters & against).count_ones() >= voters.count_ones();
        if !lists.iter().all(is_blocked) || self.voters[1] == 0 && all.count_ones() < FEWEST {
            return None;
        }
        let others = (1..=ServerSet::BITS)
            .map(NodeId)
            .filter(|server| lists[1] & against & bit(*server) != 0);
        let (leader, term, others) = (self.leader, self.term, listed(others));
        let count = lists[1].count_ones();
        let of = match self.voters[1] {
            0 => format!("The trace has {count} servers. If only some of them vote, print `voters`."),
            _ => format!("It has {count} voters."),
        };
        Some(match self.subject {
            Subject::Votes => {
                let why = format!(
                    "{leader} became leader of term {term} without a majority: {others} had not voted for it. {of}"
                );
                TraceFinding {
                    election: Some((term, vec![leader])),
                    ..TraceFinding::new(Check::Step(StepRule::LeaderHasVotes), self.seq, leader, why)
                }
            }
            Subject::Entry { index, .. } => {
                let why = format!(
                    "{leader} committed entry {index} without a majority: {others} did not have it. {of}"
                );
                TraceFinding {
                    index: Some(index),
                    ..TraceFinding::new(Check::Step(StepRule::CommitMajority), self.seq, leader, why)
                }
            }
        })
    }
}

/// All claims that were not confirmed at once.
#[derive(Debug, Default)]
pub(super) struct Claims {
    is_ordered: bool,
    all: Vec<Claim>,
    /// For each server that has shown a state: how many claims it has answered.
    answered: Vec<usize>,
    learners: ServerSet,
    printed: ServerSet,
    /// How many servers will have shown a state in the end.
    pub(super) expected: u32,
}

impl Claims {
    pub(super) fn new(is_ordered: bool) -> Claims {
        Claims {
            is_ordered,
            ..Claims::default()
        }
    }

    pub(super) fn add(&mut self, mut claim: Claim) {
        let servers = (self.answered.len() as u32).max(FEWEST); // at most 128
        (claim.printed, claim.had_majority) = (self.printed, claim.has_majority(servers));
        if !claim.has_majority(servers.max(self.expected)) {
            self.all.push(claim);
        }
    }

    /// Lets the state of a server answer the claims since its last one. `agrees` is `None` if the state does not tell.
    pub(super) fn hear(&mut self, now: &Observed, agrees: impl Fn(&Claim) -> Option<bool>) {
        let at = now.server.0 as usize - 1;
        if self.answered.len() <= at {
            self.answered.resize(at + 1, 0);
        }
        self.printed |= bit(now.server);
        if now.is_learner {
            self.learners |= bit(now.server);
        }
        for claim in &mut self.all[self.answered[at]..] {
            let agrees = agrees(claim);
            // Without a common order, a state is known to be later only if its term is.
            if !self.is_ordered && now.term <= claim.term && agrees != Some(true) {
                return;
            }
            self.answered[at] += 1;
            // A restart can lose what was never printed. A server in term 0 may not have joined the cluster yet.
            let can_refute = !now.restarted && (now.term > 0 || claim.voters[1] != 0);
            if let Some(agrees) = agrees.filter(|agrees| *agrees || can_refute) {
                claim.note(now.server, agrees);
            }
        }
    }

    /// The claims that depend on servers that printed late. The suspect ones come first.
    pub(super) fn unchecked(&self, servers: u32) -> Vec<UncheckedMajority> {
        let all = first(servers) & !self.learners;
        let claims = self
            .all
            .iter()
            .filter(|claim| self.is_ordered || claim.had_majority);
        let mut found: Vec<_> = claims
            .filter_map(|claim| claim.unchecked(all, self.printed & !claim.printed))
            .collect();
        found.sort_by_key(|unchecked| !unchecked.is_suspect);
        found
    }

    /// The first claim of each kind that too many servers have refuted.
    pub(super) fn refuted(&self, servers: u32) -> impl Iterator<Item = TraceFinding> {
        let all = first(servers) & !self.learners;
        [true, false].into_iter().filter_map(move |is_election| {
            let mut of_kind = self
                .all
                .iter()
                .filter(|claim| !claim.had_majority && (claim.subject == Subject::Votes) == is_election);
            of_kind.find_map(|claim| claim.finding(all))
        })
    }
}
