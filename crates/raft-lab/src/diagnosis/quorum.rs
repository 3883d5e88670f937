//! Who votes, how many of them are needed, and how many more may fail.

use super::words::{are, list};
use raft_core::{Configuration, Duration, Index, NodeId};
use raft_trace::{ClusterState, Endpoint, ServerState, WorldTime};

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
    /// The voters of this configuration. They gather around the leader, or else around the server that reaches most of them.
    pub(super) fn of(
        cluster: &ClusterState,
        configuration: &Configuration,
        leader: Option<NodeId>,
    ) -> Quorum {
        let Configuration { voters, outgoing, .. } = configuration;
        let all: Vec<NodeId> = configuration.all_voters().collect();
        let present = |centre: NodeId| -> Vec<NodeId> {
            let joins = |id: &NodeId| runs(cluster, *id) && connected(cluster, centre, *id);
            all.iter().copied().filter(joins).collect()
        };
        let may_fail = |present: &[NodeId]| -> Option<usize> {
            let groups = [voters, outgoing].into_iter().filter(|group| !group.is_empty());
            let spare = groups.map(|group| {
                let there = group.iter().filter(|id| present.contains(id)).count();
                there.checked_sub(needed(group.len()))
            });
            spare.min().flatten()
        };
        let around = |centres: &[NodeId]| {
            let running = centres.iter().filter(|id| runs(cluster, **id));
            let rank = |group: &Vec<NodeId>| (may_fail(group), group.len());
            let groups = running.map(|id| present(*id));
            groups.reduce(|best, next| if rank(&next) > rank(&best) { next } else { best })
        };
        let led = leader
            .and_then(|leader| around(&[leader]))
            .filter(|group| may_fail(group).is_some());
        let best = led.or_else(|| around(&all));
        let present = best.unwrap_or_default();
        let absent = all.iter().filter(|id| !present.contains(id));
        Quorum {
            missing: absent.map(|id| absence(cluster, *id)).collect(),
            apart: None,
            may_fail: may_fail(&present),
            voters: voters.clone(),
            outgoing: outgoing.clone(),
        }
    }

    /// These voters may have a majority, although none of them knows it: each counts with other voters and reaches too few of those. Then
    /// this gives the voters of the one with the most up-to-date log.
    pub(super) fn or_known_to_voters(self, cluster: &ClusterState) -> Quorum {
        let there = || cluster.servers.iter().filter(|server| self.takes_part(server.id));
        if self.may_fail.is_none() || there().any(|server| reaches_majority(cluster, server.id)) {
            return self;
        }
        match there().max_by_key(|server| (server.log.last_term(), server.log.last_index())) {
            Some(best) => Quorum::of(cluster, &best.configuration, None),
            None => self,
        }
    }

    /// How many voters are needed.
    #[must_use]
    pub fn needed(&self) -> usize {
        needed(self.voters.len())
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
            old => format!(", and {} of the {old} before the change", needed(old)),
        };
        let voters = format!(
            "{count} voter{}, {} needed{before}",
            if count == 1 { "" } else { "s" },
            self.needed()
        );
        let mut missing = missing_text(&self.missing, true);
        if let Some((a, b)) = self.apart {
            let and = if missing.is_empty() { "" } else { ", and " };
            missing = format!("{missing}{and}{a} and {b} do not hear each other in time");
        }
        match (self.may_fail, missing.is_empty()) {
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

/// How many of these many voters are a majority.
pub(super) const fn needed(voters: usize) -> usize {
    voters / 2 + 1
}

/// Whether the process of this server runs.
pub(super) fn runs(cluster: &ClusterState, id: NodeId) -> bool {
    cluster
        .server(id)
        .is_some_and(|server| server.up && !server.paused)
}

/// The last entry that this server takes for stored.
pub(super) fn stored_through(state: &ServerState) -> Index {
    state.claimed.as_ref().unwrap_or(&state.durable).log.last_index()
}

/// Why a voter that does not answer is missing.
pub(super) fn absence(cluster: &ClusterState, server: NodeId) -> Missing {
    let because = match cluster.server(server) {
        Some(ServerState {
            up: true,
            paused: true,
            ..
        }) => Away::Paused,
        Some(ServerState { up: true, .. }) => Away::CutOff,
        _ => Away::Down,
    };
    Missing { server, because }
}

/// Whether the network lets messages pass in this direction.
#[must_use]
pub fn passes(cluster: &ClusterState, from: Endpoint, to: Endpoint) -> bool {
    let group = |endpoint| cluster.groups.iter().position(|group| group.contains(&endpoint));
    let apart = matches!((group(from), group(to)), (Some(a), Some(b)) if a != b);
    !apart && !cluster.cuts.contains(&(from, to))
}

/// Whether messages pass between two servers in both directions.
#[must_use]
pub fn connected(cluster: &ClusterState, a: NodeId, b: NodeId) -> bool {
    let (a, b) = (Endpoint::Server(a), Endpoint::Server(b));
    a == b || passes(cluster, a, b) && passes(cluster, b, a)
}

/// Whether a message has been waiting in front of this server for a quarter of this time.
pub(super) fn messages_wait(cluster: &ClusterState, id: NodeId, at: WorldTime, time: Duration) -> bool {
    cluster.in_flight.iter().any(|message| {
        let late = at.0.saturating_sub(message.arrives.0);
        message.held.is_none()
            && message.packet.to() == Endpoint::Server(id)
            && late > 0
            && 4 * late >= time.0
    })
}

/// Whether this server exchanges messages with a majority of its voters, itself included.
pub(super) fn reaches_majority(cluster: &ClusterState, id: NodeId) -> bool {
    let Some(server) = cluster.server(id) else {
        return false;
    };
    let is_there = |voter: &&NodeId| runs(cluster, **voter) && connected(cluster, id, **voter);
    let Configuration { voters, outgoing, .. } = &server.configuration;
    let has_majority = |list: &[NodeId]| list.iter().filter(is_there).count() >= needed(list.len());
    has_majority(voters) && (outgoing.is_empty() || has_majority(outgoing))
}

/// The server that a majority follows, if there is one. Of several, the one with the highest term.
pub(super) fn leader(cluster: &ClusterState) -> Option<NodeId> {
    let leads = |server: &&ServerState| {
        let follows = |id: &&NodeId| {
            let voter = cluster.server(**id).filter(|voter| voter.up && !voter.paused);
            voter.is_some_and(|voter| voter.leader == Some(server.id))
        };
        let has_majority = |voters: &Vec<NodeId>| {
            voters.is_empty() || voters.iter().filter(follows).count() >= needed(voters.len())
        };
        let Configuration { voters, outgoing, .. } = &server.configuration;
        runs(cluster, server.id)
            && server.leader == Some(server.id)
            && has_majority(voters)
            && has_majority(outgoing)
    };
    let leaders = cluster.servers.iter().filter(leads);
    leaders.max_by_key(|server| server.term).map(|server| server.id)
}
