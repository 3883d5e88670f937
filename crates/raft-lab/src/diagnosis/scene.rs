//! What the observer knows when it asks why a client waits.

use super::facts::RunFacts;
use super::hearing::Hearing;
use raft_core::NodeId;
use raft_trace::WorldTime;

/// The cluster at one moment.
#[derive(Clone, Copy)]
pub(super) struct Scene<'a> {
    pub(super) at: WorldTime,
    pub(super) facts: &'a RunFacts,
    pub(super) hearing: &'a Hearing,
    /// The working leader.
    pub(super) leader: Option<NodeId>,
    /// Since when it has been working.
    pub(super) leads_since: Option<WorldTime>,
    /// When the cluster got its first working leader.
    pub(super) first_led: Option<WorldTime>,
    /// Whether most of the time since then has a trouble of its own: there was no leader, or it served nobody.
    pub(super) is_explained: &'a dyn Fn(WorldTime) -> bool,
}
