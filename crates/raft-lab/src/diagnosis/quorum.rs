//! Who votes, how many of them are needed, and how many more may fail.

use super::facts::RunFacts;
use super::words::{are, list};
use raft_core::{Duration, Index, NodeId, Role, Rule};
use raft_trace::server_set::contains;
use raft_trace::{Endpoint, Quorums, ServerState, WorldTime, is_quorum, majority_of, spare_voters};

/// Without one of these rules, less than a majority can elect a leader or commit an entry.
const MAJORITY_RULES: [Rule; 6] = [
    Rule::ElectionMajority,
    Rule::CountVotersOnce,
    Rule::VotesOfThisTerm,
    Rule::CommitMajority,
    Rule::BothMajorities,
    Rule::RemovedDoesNotCount,
];

/// The voters of a cluster at one moment, and whether enough of them can work together.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Quorum {
    /// The voters. During joint consensus, those before the change are in `outgoing`.
    pub voters: Vec<NodeId>,
    /// The voters before a change by joint consensus, which need a majority of their own. Otherwise empty.
    pub outgoing: Vec<NodeId>,
    /// The voters that do not take part now.
    pub missing: Vec<Missing>,
    /// Two voters that do not hear each other in time, if fewer may fail because of such pairs.
    pub apart: Option<(NodeId, NodeId)>,
    /// How many more may fail, whichever they are. `None`: there is no majority.
    pub may_fail: Option<usize>,
    /// The fewest voters without which a trial stopped committing, if the missing voters do not explain how many may fail.
    pub fatal_crashes: Option<Vec<NodeId>>,
    /// Whether more may fail, because there are too many voters to try every set of failures.
    pub is_lower_bound: bool,
    /// Whether a rule is off, so that the cluster may go on without a majority.
    pub minority_may_decide: bool,
}

/// A voter that does not take part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Missing {
    /// The server.
    pub server: NodeId,
    /// Why.
    pub because: Away,
}

/// Why a voter does not take part.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Away {
    /// It is down.
    Down,
    /// Its process is paused.
    Paused,
    /// Messages between it and the others, or the leader, do not pass.
    CutOff,
    /// Its disk or the link to it takes longer than an election timeout.
    Slow,
    /// It lacks entries that were committed an election timeout ago.
    Behind,
    /// Its disk is full, so it stops at its next write.
    DiskFull,
}

impl Quorum {
    /// The current voters, and those of them that are outside the main group.
    pub(super) fn of(facts: &RunFacts) -> Quorum {
        let RunFacts {
            topology,
            membership,
            cluster,
            ..
        } = facts;
        let rules = facts.rules;
        let configuration = membership.current(topology, Quorums { cluster, rules });
        let present = topology.main_group(configuration, membership.working_leader());
        let absent = configuration.all_voters().filter(|id| !contains(present, *id));
        Quorum {
            missing: absent.map(|id| absence(facts, id)).collect(),
            apart: None,
            fatal_crashes: None,
            is_lower_bound: false,
            minority_may_decide: !MAJORITY_RULES.iter().all(|rule| rules.enforces(*rule)),
            may_fail: spare_voters(configuration, present),
            voters: configuration.voters.clone(),
            outgoing: configuration.outgoing.clone(),
        }
    }

    /// How many voters are needed.
    #[must_use]
    pub fn needed(&self) -> usize {
        majority_of(self.voters.len())
    }

    /// What to add to "needed", so that it stays true if a rule is off.
    pub(super) fn purpose(&self) -> &'static str {
        if self.minority_may_decide {
            " for a majority"
        } else {
            ""
        }
    }

    /// Whether this server is a voter and is not missing.
    pub(super) fn takes_part(&self, id: NodeId) -> bool {
        let is_voter = self.voters.contains(&id) || self.outgoing.contains(&id);
        is_voter && self.missing.iter().all(|missing| missing.server != id)
    }

    /// The voters that are missing for this reason.
    pub(super) fn those(&self, because: Away) -> Vec<NodeId> {
        those(&self.missing, because)
    }

    /// `3 voters, 2 needed; S2 is down, so no other may fail`
    #[must_use]
    pub fn text(&self) -> String {
        let count = self.voters.len();
        let before = match self.outgoing.len() {
            0 => String::new(),
            old => format!(", and {} of the {old} before the change", majority_of(old)),
        };
        let purpose = self.purpose();
        let voters = format!(
            "{count} voter{}, {} needed{purpose}{before}",
            if count == 1 { "" } else { "s" },
            self.needed()
        );
        let mut missing = missing_text(&self.missing, true);
        if let Some((a, b)) = self.apart {
            let and = if missing.is_empty() { "" } else { ", and " };
            missing = format!("{missing}{and}{a} and {b} cannot reach each other in time");
        }
        if let (Some(more), Some(crashed)) = (self.may_fail, &self.fatal_crashes) {
            let count = match (more, missing.is_empty()) {
                (0, true) => "none".into(),
                (0, false) => format!("{missing}, and no other"),
                (_, true) => more.to_string(),
                (_, false) => format!("{missing}, and {more} more"),
            };
            let condition = match crashed[..] {
                [] => String::new(),
                _ => format!(" after {} crashed", list(crashed)),
            };
            return format!(
                "{voters}; {count} may fail: in a test, the cluster stopped committing{condition}"
            );
        }
        match (self.may_fail, missing.is_empty()) {
            (None, _) if self.minority_may_decide => format!("{voters}; {missing}, so there is no majority"),
            (Some(_), true) if self.minority_may_decide => voters,
            (Some(_), false) if self.minority_may_decide => format!("{voters}; {missing}"),
            (None, _) => format!("{voters}; {missing}, so nobody can lead"),
            (Some(0), true) => format!("{voters}; none may fail"),
            (Some(more), true) => format!("{voters}; {more} may fail"),
            (Some(0), false) if self.missing.is_empty() => format!("{voters}; {missing}, so none may fail"),
            (Some(more), false) if self.missing.is_empty() => {
                format!("{voters}; {missing}, so only {more} may fail")
            }
            (Some(0), false) => format!("{voters}; {missing}, so no other may fail"),
            (Some(more), false) => format!("{voters}; {missing}, and {more} more may fail"),
        }
    }
}

/// `S2 and S3 are down, and S4 is cut off`
pub(super) fn missing_text(missing: &[Missing], now: bool) -> String {
    let kinds = [
        (Away::Down, "down"),
        (Away::Paused, "paused"),
        (Away::CutOff, "cut off"),
        (Away::Slow, "too slow to follow"),
        (Away::Behind, "behind"),
        (Away::DiskFull, "out of disk space"),
    ];
    let parts: Vec<String> = kinds
        .iter()
        .filter_map(|(kind, word)| {
            let ids = those(missing, *kind);
            (!ids.is_empty()).then(|| format!("{} {} {word}", list(&ids), are(&ids, now)))
        })
        .collect();
    parts.join(", and ")
}

fn those(missing: &[Missing], because: Away) -> Vec<NodeId> {
    let missing = missing.iter().filter(|missing| missing.because == because);
    missing.map(|missing| missing.server).collect()
}

/// Whether this is a running leader, and only the network keeps it from a majority.
pub(super) fn is_cut_off(facts: &RunFacts, id: NodeId) -> bool {
    facts.server(id).is_some_and(|server| {
        server.role == Role::Leader
            && facts.topology.runs(id)
            && !facts.topology.reaches_majority(id)
            && is_quorum(&server.configuration, |voter| facts.topology.runs(voter))
    })
}

/// The leader that a majority follows and hears, if it does not hear a majority.
pub(super) fn deaf_leader(facts: &RunFacts) -> Option<NodeId> {
    let ServerState {
        id, configuration, ..
    } = facts.server(facts.topology.followed_leader()?)?;
    let arrives = |from, to| {
        facts.topology.runs(from)
            && facts.topology.runs(to)
            && facts
                .topology
                .passes(Endpoint::Server(from), Endpoint::Server(to))
    };
    let is_heard = is_quorum(configuration, |voter| arrives(*id, voter));
    (is_heard && !is_quorum(configuration, |voter| arrives(voter, *id))).then_some(*id)
}

/// The last entry that this server takes for stored.
pub(super) fn stored_through(state: &ServerState) -> Index {
    state.claimed.as_ref().unwrap_or(&state.durable).log.last_index()
}

/// Why a voter that does not answer is missing.
pub(super) fn absence(facts: &RunFacts, server: NodeId) -> Missing {
    let because = if facts.topology.runs(server) {
        Away::CutOff
    } else if facts.topology.is_up(server) {
        Away::Paused
    } else {
        Away::Down
    };
    Missing { server, because }
}

/// Whether a message has been waiting in front of this server for a quarter of this time.
pub(super) fn messages_wait(facts: &RunFacts, id: NodeId, at: WorldTime, time: Duration) -> bool {
    facts.cluster.in_flight.iter().any(|message| {
        let late = at.0.saturating_sub(message.arrives.0);
        message.held.is_none()
            && message.packet.to() == Endpoint::Server(id)
            && late > 0
            && 4 * late >= time.0
    })
}
