//! Where each operation is in a server's log, including the part that a snapshot has replaced.

use crate::hash::{mix, mix_bytes};
use crate::{ClusterState, Event, OpId, Request, ServerState, TraceEvent};
use raft_core::{Entry, Index, Log, NodeId, Payload, Snapshot, SortedMap};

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
    /// The log from which the snapshot was taken. It shares its entries with the server's.
    log: Log,
    through: Index,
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

    /// Visits the entries that this server has in its log and its snapshot, from the last to the first.
    pub fn visit_backwards(&self, server: &ServerState, visit: &mut dyn FnMut(Index, &Entry)) {
        let (mut log, mut through) = (&server.log, server.log.last_index());
        let mut snapshot = server.snapshot.as_deref().map(identity);
        loop {
            for index in (log.base().0.next().0..through.next().0).rev().map(Index) {
                if let Some(entry) = log.get(index) {
                    visit(index, entry);
                }
            }
            let Some(compacted) = snapshot.and_then(|key| self.covered.get(&key)) else {
                return;
            };
            (log, through, snapshot) = (&compacted.log, compacted.through, compacted.previous_snapshot);
        }
    }

    /// The operations that this server has in its snapshot and its log, sorted by id. A retried one can have several indexes.
    #[must_use]
    pub fn of(&self, server: &ServerState) -> Vec<(OpId, Index)> {
        let mut positions = Vec::new();
        self.visit_backwards(server, &mut |index, entry| {
            if let Payload::Command(command) = &entry.payload
                && let Some((_, op, _)) = Request::decode_origin(command)
            {
                positions.push((op, index));
            }
        });
        positions.sort_unstable();
        positions
    }

    /// The first server to write a snapshot has made it from its own log. Others may have received it.
    fn remember(&mut self, id: NodeId, snapshot: &Snapshot) {
        if let Some(server) = self.cluster.server(id) {
            self.covered.or_insert_with(&identity(snapshot), || Compacted {
                previous_snapshot: server.snapshot.as_deref().map(identity),
                log: server.log.clone(),
                through: snapshot.last_index,
            });
        }
    }
}

/// Index and term are not enough: after disks are wiped, the same pair can stand for another history.
fn identity(snapshot: &Snapshot) -> u64 {
    let position = mix(mix(0, snapshot.last_index.0), snapshot.last_term.0);
    mix_bytes(position, &snapshot.data)
}
