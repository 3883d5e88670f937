//! The state of a run, as `raft-trace` derives it from the events.

use raft_core::NodeId;
use raft_trace::{ClusterState, Event, Operations, ServerState, Topology, TraceEvent};

#[derive(Clone, Debug, Default)]
pub(super) struct RunFacts {
    /// Who runs, reaches whom and leads.
    pub(super) topology: Topology,
    /// What clients wait for.
    pub(super) operations: Operations,
    /// Logs, timers and messages. Its key-value stores and clients are not kept up to date.
    pub(super) cluster: ClusterState,
}

impl RunFacts {
    /// Adds the next event. Returns whether the topology may have changed.
    pub(super) fn observe(&mut self, event: &TraceEvent) -> bool {
        match event.event {
            // Nothing here reads the key-value stores, and updating them is costly.
            Event::Applied { server, index } => {
                self.cluster.servers[server.0 as usize - 1].last_applied = index;
            }
            Event::Invoked { .. } | Event::Returned { .. } => {
                self.operations.observe(event);
            }
            _ => self.cluster.apply(event),
        }
        self.topology.observe(&event.event)
    }

    pub(super) fn server(&self, id: NodeId) -> Option<&ServerState> {
        self.cluster.server(id)
    }
}
