//! Everything from which the page's data is computed.

use super::timeline::Timeline;
use raft_outlook::RunMoment;
use raft_scenario::Scenario;
use raft_sim::SettingChange;
use raft_trace::linearizability::Verdict;
use raft_trace::{ClusterState, Monitor, OperationWords, Seq, Trace, Violation, WorldTime};

/// One branch of a session, and the playhead on it.
pub(crate) struct View<'a> {
    /// The id of the branch.
    pub(crate) branch: u32,
    pub(crate) scenario: &'a Scenario,
    /// The whole known history.
    pub(crate) trace: &'a Trace,
    /// The index of `trace`.
    pub(crate) timeline: &'a Timeline,
    /// The changes of settings in `trace`.
    pub(crate) setting_changes: &'a [SettingChange],
    /// What the author calls the operations in `trace`.
    pub(crate) words: &'a OperationWords,
    /// Every violation in `trace`.
    pub(crate) violations: &'a [Violation],
    /// Whether the results of clients in `trace` are linearizable.
    pub(crate) linearizable: &'a Verdict,
    pub(crate) known_until: WorldTime,
    /// If the history has reached its maximum size: a sentence that says so.
    pub(crate) limit: Option<String>,
    /// The cluster at the playhead.
    pub(crate) cluster: &'a ClusterState,
    /// What has checked the whole known history.
    pub(crate) monitor: &'a Monitor,
    /// The position of the playhead.
    pub(crate) seq: Seq,
    /// The time of the playhead.
    pub(crate) at: WorldTime,
    /// The violations before the playhead.
    pub(crate) violations_so_far: &'a [Violation],
    /// Whether the results of clients before the playhead are linearizable.
    pub(crate) linearizable_so_far: &'a Verdict,
}

impl<'a> View<'a> {
    /// The moment at the playhead.
    pub(crate) fn moment(&self) -> RunMoment<'a> {
        RunMoment {
            scenario: self.scenario,
            at: self.at,
            cluster: self.cluster,
            monitor: self.monitor,
        }
    }
}
