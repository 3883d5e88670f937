//! Where each operation is in a server's log, including the part that a snapshot has replaced.

use crate::hash::{mix, mix_bytes};
use crate::{ClusterState, Event, OpId, Request, ServerState, TraceEvent};
use raft_core::{Entry, Index, NodeId, Payload, Snapshot, SortedMap};

/// Remembers which entries each snapshot covers. The snapshot itself cannot tell: it has only the last operation of each session, and
/// an earlier one may have been lost.
#[derive(Clone, Debug, Default)]
pub struct LogPositions {
    /// Only its logs, snapshots and disks are up to date.
    cluster: ClusterState,
    /// By the snapshot's [`identity`].
    covered: SortedMap<u64, Compacted>,
}

/// What a snapshot replaced.
#[derive(Clone, Debug)]
struct Compacted {
    previous_snapshot: Option<u64>,
    entries: Vec<(Index, Entry)>,
}

impl LogPositions {
    /// Adds the next event.
    #[inline]
    pub fn observe(&mut self, event: &TraceEvent) {
        match &event.event {
            Event::Written { server, write } => {
                if let Some(snapshot) = &write.snapshot {
                    self.remember(*server, snapshot);
                }
            }
            Event::Began { .. }
            | Event::ServersAdded { .. }
            | Event::BeganWith { .. }
            | Event::Kept { .. }
            | Event::Synced { .. }
            | Event::SyncClaimed { .. }
            | Event::SyncPostponed { .. }
            | Event::Crashed { .. }
            | Event::PoweredOff { .. }
            | Event::Wiped { .. }
            | Event::BackupRestored { .. } => {}
            _ => return,
        }
        self.cluster.apply(event);
    }

    /// The entries that this server has in its snapshot and its log, in the order of the log.
    #[must_use]
    pub fn entries<'a>(&'a self, server: &'a ServerState) -> Vec<(Index, &'a Entry)> {
        let mut entries = Vec::new();
        let mut snapshot = server.snapshot.as_deref().map(identity);
        // The latest snapshot leads to the earlier ones, so this collects their entries backwards.
        while let Some(compacted) = snapshot.and_then(|key| self.covered.get(&key)) {
            for (index, entry) in compacted.entries.iter().rev() {
                entries.push((*index, entry));
            }
            snapshot = compacted.previous_snapshot;
        }
        entries.reverse();
        entries.extend(in_log(server, server.log.last_index()));
        entries
    }

    /// The operations that this server has in its snapshot and its log, sorted by id. A retried one can have several indexes.
    #[must_use]
    pub fn of(&self, server: &ServerState) -> Vec<(OpId, Index)> {
        let mut positions = Vec::new();
        for (index, entry) in self.entries(server) {
            if let Payload::Command(command) = &entry.payload
                && let Some((_, op, _)) = Request::decode_origin(command)
            {
                positions.push((op, index));
            }
        }
        positions.sort_unstable();
        positions
    }

    /// The first server to write a snapshot has made it from its own log. Others may have received it.
    fn remember(&mut self, id: NodeId, snapshot: &Snapshot) {
        if let Some(server) = self.cluster.server(id) {
            self.covered.or_insert_with(&identity(snapshot), || Compacted {
                previous_snapshot: server.snapshot.as_deref().map(identity),
                entries: in_log(server, snapshot.last_index)
                    .map(|(index, entry)| (index, entry.clone()))
                    .collect(),
            });
        }
    }
}

/// Index and term are not enough: after disks are wiped, the same pair can stand for another history.
fn identity(snapshot: &Snapshot) -> u64 {
    let position = mix(mix(0, snapshot.last_index.0), snapshot.last_term.0);
    mix_bytes(position, &snapshot.data)
}

fn in_log(server: &ServerState, through: Index) -> impl Iterator<Item = (Index, &Entry)> {
    let first = server.log.base().0.next();
    (first.0..=through.0).map(Index).zip(server.log.iter_from(first))
}
