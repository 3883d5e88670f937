//! Finds the downtime that `availability` does not show: that measure counts any leader that a majority follows.

use raft_core::Duration;
use raft_scenario::Settings;
use raft_session::Figures;
use raft_trace::{Topology, TraceEvent, WorldTime};

/// Adds up the time without a working leader.
#[derive(Debug, Default)]
pub(super) struct Downtime {
    topology: Topology,
    /// When the current outage began.
    since: Option<WorldTime>,
    /// The total length of the earlier ones.
    ended: Duration,
    /// The start and the length of the longest one after the first election.
    longest: Option<(WorldTime, Duration)>,
}

impl Downtime {
    /// Adds the next event of the run.
    #[inline]
    pub(super) fn observe(&mut self, event: &TraceEvent, settings: &Settings) {
        if !self.topology.observe_with_loss(&event.event, &settings.loss) {
            return;
        }
        if self.topology.working_leader().is_none() {
            self.since.get_or_insert(event.at);
        } else if let Some(since) = self.since.take() {
            let length = event.at - since;
            if self.ended.0 > 0 && self.longest.is_none_or(|(_, longest)| length > longest) {
                self.longest = Some((since, length));
            }
            self.ended.0 += length.0;
        }
    }

    /// When the longest outage began, apart from the first election.
    pub(super) fn worst(&self, end: WorldTime) -> Option<WorldTime> {
        let open = self.since.map(|since| (since, end - since));
        let outages = self.longest.into_iter().chain(open);
        outages.max_by_key(|(_, length)| *length).map(|(since, _)| since)
    }

    /// A warning if the cluster was down for much longer than the figures' time without a leader.
    pub(super) fn warning(&self, figures: &Figures, end: WorldTime, settings: &Settings) -> Option<String> {
        let counted = figures.raft.as_ref()?.without_leader_us;
        let down = self.ended.0 + self.since.map_or(0, |since| (end - since).0);
        // In any failover, followers need up to an election timeout to notice. That matters only if it is a large part of the run.
        let (timeout, large_part) = (settings.election_timeouts().max.0, end.0 / 10);
        if down > counted + timeout.min(large_part) {
            return Some(format!(
                "there was no working leader for {}, but a leader that is cut off counts as available while a majority follows it",
                part_of_run(down, end)
            ));
        }
        // Clients also need time to find a new leader, so only a gap that is long in both respects counts.
        let gap = figures.longest_write_gap_us?;
        (gap > down + timeout.max(large_part)).then(|| {
            format!(
                "no write was acknowledged for {}, but a leader that serves no client counts as available",
                part_of_run(gap, end)
            )
        })
    }
}

/// `about 9 of 10 s`. The time is rounded to one or two digits, so that similar runs share a warning.
fn part_of_run(us: u64, end: WorldTime) -> String {
    let step = 10_u64.pow(us.min(end.0 / 5).max(1).ilog10());
    let rounded = ((us + step / 2) / step * step).min(end.0);
    format!("about {} of {} s", rounded as f64 / 1e6, end.0 as f64 / 1e6)
}
