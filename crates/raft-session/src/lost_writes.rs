//! The writes that were acknowledged and then lost. Experiments count them, and pictures of timed runs mark them.

use raft_trace::{LogPositions, OpId, Operations, ServerState, Topology, TraceEvent};

/// Which writes were acknowledged, and which logs have them. It needs every event from the start.
#[derive(Clone, Debug, Default)]
pub struct LostWrites {
    topology: Topology,
    operations: Operations,
    positions: LogPositions,
}

impl LostWrites {
    /// Adds the next event.
    pub fn observe(&mut self, event: &TraceEvent) {
        self.topology.observe(&event.event);
        self.operations.observe(event);
        self.positions.observe(event);
    }

    /// What the snapshots so far have replaced.
    pub(crate) fn positions(&self) -> &LogPositions {
        &self.positions
    }

    /// The acknowledged writes that the leader lacks. If no majority follows one, the most up-to-date log counts.
    /// `servers` are the states after the last event.
    #[must_use]
    pub fn among(&self, servers: &[ServerState]) -> Vec<OpId> {
        let leader = self.topology.followed_leader();
        let rank = |server: &&ServerState| {
            (
                Some(server.id) == leader,
                server.log.last_term(),
                server.log.last_index(),
            )
        };
        let best = servers.iter().rev().max_by_key(rank); // of equals, the lowest id
        let kept = best.map(|server| self.positions.of(server)).unwrap_or_default();
        self.operations
            .acknowledged_writes()
            .filter(|id| kept.binary_search_by_key(id, |(op, _)| *op).is_err())
            .collect()
    }
}
