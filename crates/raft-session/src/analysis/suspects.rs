//! What in the state may explain a veto. Each suspect is a fact about the disks or the settings, whether or not it is the cause.

use super::Prospects;
use raft_core::{NodeId, Rule};
use raft_scenario::{Absence, Ppm, Reason, Storage};
use raft_trace::ServerState;
use raft_trace::server_set::ServerSet;

/// A loss is heavy if it takes three heartbeats in a row this often, as 20 % does, or all those of a shorter election timeout.
const HEAVY_SILENCE: Ppm = Ppm(8_000);

/// A caption has room for this many.
const MAX_SUSPECTS: usize = 2;

impl Prospects<'_> {
    /// The likeliest causes first. `leader` is the one that failed the trial.
    pub(super) fn suspects(&self, leader: Option<NodeId>) -> Vec<Reason> {
        let leader = leader.and_then(|id| self.quorums.cluster.server(id));
        if let Some(leader) = leader
            && let Some(absence) = self.disk_failure(leader)
        {
            let effect = match (absence, self.settings.storage) {
                (Absence::DiskFull, _) => Reason::StopsAtNextWrite(leader.id),
                (_, Storage::Blocking) => Reason::BlockedByDisk(leader.id),
                _ => Reason::SendsFromDisk(leader.id),
            };
            return vec![Reason::Absent(vec![leader.id], absence), effect];
        }
        let configuration = leader.map_or(self.best_known_configuration(), |leader| &leader.configuration);
        let voters = self.running(&|server| configuration.is_voter(server.id));
        let mut suspects = self.timing_troubles(voters);
        // On a network that is too slow, even the usual range of timeouts is narrower than a message's delay.
        let is_network_slow = suspects.contains(&Reason::SlowRoundTrip);
        if leader.is_none() && !is_network_slow && self.have_similar_timeouts(voters) {
            suspects.push(Reason::SimilarTimeouts);
        }
        if let Some(threat) = leader.and_then(|leader| self.threat(leader))
            && !suspects.contains(&threat)
        {
            suspects.push(threat);
        }
        suspects.truncate(MAX_SUSPECTS);
        suspects
    }

    /// What can keep one of so many candidates from winning, although another one wins in the trial.
    pub(super) fn handicaps(&self, candidates: usize) -> Vec<Reason> {
        let voters = self.running(&|server| self.quorums.may_lead(server));
        let mut handicaps = self.timing_troubles(voters);
        if handicaps.is_empty() && candidates > 1 && self.is_race_uneven(voters) {
            handicaps.push(Reason::UnevenRace);
        }
        handicaps.truncate(MAX_SUSPECTS);
        handicaps
    }

    /// What is wrong with a leader's disk, if that keeps it from replicating. With parallel writes, it commits without its own copy.
    pub(super) fn disk_failure(&self, leader: &ServerState) -> Option<Absence> {
        if self.has_full_disk(leader) {
            Some(Absence::DiskFull)
        } else if self.is_stalled(leader) && self.settings.storage != Storage::Parallel {
            Some(Absence::Stalled)
        } else {
            None
        }
    }

    /// What is too slow or too unreliable for the timers of these servers.
    fn timing_troubles(&self, voters: ServerSet) -> Vec<Reason> {
        let (settings, servers) = (self.settings, self.members(voters));
        let timeout = settings.election_timeouts().min.0;
        let (mut round_trip, mut is_congested) = (0, false);
        for &from in &servers {
            for &to in servers.iter().filter(|to| to.id != from.id) {
                round_trip = round_trip.max(self.latency(from, to).max.0 + self.latency(to, from).max.0);
                is_congested |= self.is_congested(from, to);
            }
        }
        let slow_disks = self.ids(voters & self.running(&|server| self.longest_sync(server) >= timeout));
        let replies = voters.count_ones().saturating_sub(1);
        let has_short_quorum_timeout = settings.check_quorum
            && self.enforces(Rule::CheckQuorum)
            && settings
                .quorum_timeout
                .is_some_and(|limit| limit.0 <= round_trip.max(settings.heartbeat.0));
        let loss = self.heavy_loss(voters);

        let mut troubles = Vec::new();
        for (applies, reason) in [
            (is_congested, Reason::LowBandwidth),
            (round_trip >= timeout, Reason::SlowRoundTrip),
            (!slow_disks.is_empty(), Reason::SlowDisks(slow_disks)),
            (self.is_overloaded_by(replies), Reason::Overloaded),
            (has_short_quorum_timeout, Reason::ShortQuorumTimeout),
            (loss > 0, Reason::HeavyLoss(loss)),
        ] {
            if applies {
                troubles.push(reason);
            }
        }
        troubles
    }

    /// Whether the servers time out so close together that no request for a vote arrives in between.
    fn have_similar_timeouts(&self, voters: ServerSet) -> bool {
        let servers = self.members(voters);
        let [first, second, ..] = servers[..] else {
            return false;
        };
        let (mut shortest, mut longest) = (u64::MAX, 0);
        for server in &servers {
            let timeout = self.election_timeout(server);
            (shortest, longest) = (shortest.min(timeout.min.0), longest.max(timeout.max.0));
        }
        longest - shortest < self.latency(first, second).max.0
    }

    /// The loss on the worst link between these servers in percent if it is heavy, or else 0. A link that loses everything counts as cut.
    pub(super) fn heavy_loss(&self, voters: ServerSet) -> u32 {
        let (servers, mut worst) = (self.members(voters), 0);
        for &from in &servers {
            for &to in &servers {
                let loss = self.loss(from, to);
                if from.id != to.id && loss < Ppm::ALL {
                    worst = worst.max(loss.0);
                }
            }
        }
        let heartbeats = self.settings.election_timeouts().min.0 / self.settings.heartbeat.0;
        let mut silence = u64::from(worst);
        for _ in 1..heartbeats.min(3) {
            silence = silence * u64::from(worst) / u64::from(Ppm::ALL.0);
        }
        if silence < u64::from(HEAVY_SILENCE.0) {
            return 0;
        }
        (worst / (Ppm::ALL.0 / 100)).max(1)
    }
}
