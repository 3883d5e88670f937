//! Checks Monotonic Commit: while a server runs, its commit index never decreases, and entries that it knows to be
//! committed stay in its log (Figure 2, §5.4).

use super::chain::{ChainLink, HashChain};
use super::{MonitoredServer, position};
use crate::{Event, Evidence};
use raft_core::{Index, NodeId};

/// Tracks what each server knows to be committed.
#[derive(Clone, Debug, Default)]
pub(super) struct Commits {
    /// For each server: its commit index, and its log entry at that index.
    servers: Vec<(Index, Option<ChainLink>)>,
}

impl Commits {
    /// The server's commit index.
    pub(super) fn index(&self, server: NodeId) -> Index {
        self.servers[position(server)].0
    }

    /// Whether the server knows the entry at `index` to be committed and its log has not changed there since.
    pub(super) fn covers(&self, server: NodeId, index: Index, log: &HashChain) -> bool {
        let (committed, there) = self.servers[position(server)];
        index <= committed && there.is_some() && log.get(committed) == there
    }

    /// Resets all servers at the start of a run, and one server when it stops. The commit index is not persistent.
    pub(super) fn start_or_stop(&mut self, event: &Event) {
        match event {
            Event::Began { servers, .. } | Event::ServersAdded { servers } => {
                self.servers.resize(*servers as usize, Default::default());
            }
            Event::Crashed { server } | Event::PoweredOff { server, .. } => {
                self.servers[position(*server)] = Default::default();
            }
            _ => {}
        }
    }

    /// Records a new commit index.
    pub(super) fn commit(&mut self, id: NodeId, to: Index, server: &MonitoredServer) -> Option<Evidence> {
        let known = &mut self.servers[position(id)];
        let (from, _) = std::mem::replace(known, (to, server.log.get(to)));
        (to < from).then_some(Evidence::CommitWentBack { server: id, from, to })
    }

    /// Checks a log that changed from index `first` on, or entirely if `first` is `None`.
    pub(super) fn log_changed(
        &self,
        id: NodeId,
        server: &MonitoredServer,
        first: Option<Index>,
    ) -> Option<Evidence> {
        let (committed, there) = self.servers[position(id)];
        let untouched = first.is_some_and(|first| first > committed);
        if untouched || there.is_none() || server.log.get(committed) == there {
            return None;
        }
        let from = first.unwrap_or(server.log.last_index().next());
        Some(Evidence::CommittedRemoved {
            server: id,
            from: from.min(committed),
            committed,
        })
    }
}
