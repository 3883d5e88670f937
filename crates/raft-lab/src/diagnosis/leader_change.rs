//! Measures how long it takes to replace a leader.

use raft_core::{Duration, NodeId, Term};
use raft_trace::{ServerState, WorldTime};

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct LeaderChanges {
    /// The leader that was lost, if no successor is ready yet.
    lost: Option<(NodeId, Term)>,
    /// When it was lost. `None` if this change does not count.
    since: Option<WorldTime>,
    pub(super) longest: Option<Duration>,
}

impl LeaderChanges {
    /// A leader stopped working. If it was never ready, the change before it goes on.
    pub(super) fn begin(&mut self, leader: NodeId, term: Term, at: WorldTime) {
        if self.lost.is_none() {
            (self.lost, self.since) = (Some((leader, term)), Some(at));
        }
    }

    pub(super) fn is_in_progress(&self) -> bool {
        self.lost.is_some()
    }

    /// The current change had to wait for a majority, so its length depends on when the servers came back.
    pub(super) fn exclude(&mut self) {
        self.since = None;
    }

    /// Ends the change if this working leader has committed its first entry, or has none to commit.
    pub(super) fn end_if_ready(&mut self, leader: &ServerState, at: WorldTime) {
        let Some(lost) = self.lost else { return };
        if lost == (leader.id, leader.term) {
            self.lost = None;
        } else if leader.log.term_at(leader.commit_index) == Some(leader.term)
            || leader.log.last_term() < leader.term
        {
            self.lost = None;
            self.longest = self.longest.max(self.since.map(|since| at - since));
        }
    }
}
