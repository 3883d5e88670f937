//! Estimates how many more voters may fail, whichever they are, and says why. Only those count that could take the place of the others.
//! `crashes.rs` then checks the number.
//!
//! With broken links between followers and more than 12 voters, the number is a lower bound. A voter does not count if:
//!
//! * its disk is full, or its disk or link takes longer than an election timeout;
//! * its link loses 80 % or more, or cannot carry the heartbeats;
//! * it lacks entries committed an election timeout ago.

use super::facts::RunFacts;
use super::hearing::Hearing;
use super::quorum::{Away, Missing, Quorum, stored_through};
use raft_core::{Duration, Index, NodeId};
use raft_scenario::{DiskMode, Ppm, Settings};
use raft_trace::{Endpoint, WorldTime, majority_of};
use std::collections::VecDeque;

/// A link that loses this share of its messages carries no election.
const HOPELESS_LOSS: Ppm = Ppm(800_000);
/// With more voters than this, not every set of failures is tried.
const MOST_TRIED: usize = 12;

/// Remembers what was committed one election timeout ago. A voter that lacks it is behind.
#[derive(Clone, Debug, Default)]
pub(super) struct Reserve {
    /// Some commits, oldest first. Only the first one can be older than an election timeout.
    commits: VecDeque<(WorldTime, Index)>,
}

impl Reserve {
    /// The cluster has committed its log up to a new index.
    pub(super) fn committed(&mut self, at: WorldTime, through: Index, timeout: Duration) {
        // After a loss of data, a leader commits the same indexes again.
        if self.commits.back().is_some_and(|(_, last)| through <= *last) {
            self.commits.clear();
        }
        let before_last = self.commits.iter().rev().nth(1);
        if before_last.is_some_and(|(then, _)| 8 * (at - *then).0 < timeout.0) {
            self.commits.pop_back();
        }
        self.commits.push_back((at, through));
        while self.commits.get(1).is_some_and(|(then, _)| at - *then >= timeout) {
            self.commits.pop_front();
        }
    }

    /// Leaves out the voters that run and are connected, but could not vote or store entries in time.
    pub(super) fn count(
        &self,
        quorum: &mut Quorum,
        (facts, hearing): (&RunFacts, &Hearing),
        settings: &Settings,
        now: WorldTime,
    ) {
        if quorum.may_fail.is_none() {
            return;
        }
        let timeout = settings.election_timeouts().max;
        let mut old = self.commits.iter().filter(|(then, _)| now - *then >= timeout);
        let mut committed = old.next_back().map_or(Index(0), |(_, index)| *index);
        let leader = facts.topology.followed_leader();
        if let Some(leader) = leader.and_then(|id| facts.server(id)) {
            committed = committed.min(leader.log.last_index());
        }
        let mut able = Vec::new();
        for state in facts
            .cluster
            .servers
            .iter()
            .filter(|state| quorum.takes_part(state.id))
            .collect::<Vec<_>>()
        {
            let server = state.id;
            let disk = settings.write.of(server).usual.min.0 + settings.fsync.of(server).usual.min.0;
            let because = if *settings.disk.of(server) == DiskMode::Full {
                Away::DiskFull
            } else if disk >= timeout.0 && settings.sync_every == Duration(0)
                || hearing.is_held_up(server, now, timeout)
            {
                Away::Slow
            } else if stored_through(state) < committed && leader != Some(server) {
                Away::Behind
            } else {
                able.push(server);
                continue;
            };
            quorum.missing.push(Missing { server, because });
        }
        let talk = |a, b| facts.topology.connected(a, b) && carries_votes(settings, (a, b), timeout);
        let spare = may_fail(quorum, &able, &talk);
        if spare < may_fail(quorum, &able, &|_, _| true) {
            let mut pairs = able.iter().flat_map(|a| able.iter().map(move |b| (*a, *b)));
            quorum.apart = pairs.find(|(a, b)| !talk(*a, *b));
            quorum.is_lower_bound = able.len() > MOST_TRIED;
        }
        quorum.may_fail = Some(spare);
    }
}

/// Whether a request and its reply can pass between two servers within an election timeout, and the links keep up with heartbeats.
fn carries_votes(settings: &Settings, (a, b): (NodeId, NodeId), timeout: Duration) -> bool {
    let (a, b) = (Endpoint::Server(a), Endpoint::Server(b));
    let links = [(a, b), (b, a)];
    let latency = links.map(|(from, to)| settings.latency.of(from, to).usual.min.0);
    let loses = links
        .iter()
        .any(|(from, to)| settings.loss.of(*from, *to).0 >= HOPELESS_LOSS.0);
    let sending = links.map(|(from, to)| {
        let rate = settings.bandwidth.of(from, to);
        rate.map_or(0, |rate| raft_sim::HEADER * 1_000_000 / u64::from(rate.0))
    });
    let keeps_up = sending.iter().all(|time| *time <= settings.heartbeat.0);
    a == b || !loses && keeps_up && latency.iter().chain(&sending).sum::<u64>() < timeout.0
}

/// The largest number of these voters that can fail, such that one of the others still talks with a majority.
fn may_fail(quorum: &Quorum, able: &[NodeId], talk: &dyn Fn(NodeId, NodeId) -> bool) -> usize {
    let spare = |there: &[NodeId]| {
        let lists = [&quorum.voters, &quorum.outgoing].into_iter();
        let of = |list: &Vec<NodeId>| {
            let count = list.iter().filter(|id| there.contains(id)).count();
            count.checked_sub(majority_of(list.len()))
        };
        lists.filter(|list| !list.is_empty()).map(of).min().flatten()
    };
    let around = |centre: NodeId, there: &[NodeId]| -> Vec<NodeId> {
        there.iter().copied().filter(|id| talk(centre, *id)).collect()
    };
    let hubs = able
        .iter()
        .copied()
        .filter(|id| around(*id, able).len() == able.len());
    let hubs: Vec<NodeId> = hubs.collect();
    if hubs.len() == able.len() {
        return spare(able).unwrap_or(0);
    }
    if able.len() > MOST_TRIED {
        // A server that talks with all others can lead them. One of these must be left.
        return spare(able).unwrap_or(0).min(hubs.len().saturating_sub(1));
    }
    let stops = |failed: &u32| {
        let left = (0..able.len()).filter(|n| failed >> n & 1 == 0);
        let left: Vec<NodeId> = left.map(|n| able[n]).collect();
        !left.iter().any(|centre| spare(&around(*centre, &left)).is_some())
    };
    let fewest = (0..1u32 << able.len()).filter(stops).map(u32::count_ones).min();
    fewest.unwrap_or(0).saturating_sub(1) as usize
}
