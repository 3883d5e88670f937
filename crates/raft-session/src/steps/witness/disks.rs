//! Writes that take long.

use raft_core::{Duration, Index, NodeId, WriteId};
use raft_trace::{Event, WorldTime};

/// Every step waits for disks. That matters if a write takes longer than a message, which takes this long by default.
const ROUTINE: Duration = Duration::millis(10);

#[derive(Clone, Default)]
pub(crate) struct Disks {
    disks: Vec<DiskWork>,
    /// The slow writes that have ended in the current step, each with its last entry.
    slow_entries: Vec<(NodeId, Index)>,
}

#[derive(Clone, Copy, Default)]
struct DiskWork {
    /// Since when it has been working on its current batch.
    since: Option<WorldTime>,
    last_write: WriteId,
    /// The last entry of the writes that are not synced, or 0.
    last_entry: Index,
    is_stalled: bool,
}

#[derive(Clone)]
pub(super) struct SlowWrite {
    pub(super) server: NodeId,
    pub(super) since: WorldTime,
}

impl Disks {
    pub(super) fn begin_step(&mut self) {
        self.slow_entries.clear();
    }

    /// Returns a slow or stalled write that ends with this event.
    pub(super) fn observe(&mut self, event: &Event, at: WorldTime) -> Option<SlowWrite> {
        match *event {
            Event::Written { server, ref write } => {
                let disk = self.of(server);
                disk.since.get_or_insert(at);
                disk.last_write = write.id;
                if let Some(append) = &write.append {
                    disk.last_entry = Index(append.first.0 + append.entries.len() as u64 - 1);
                }
            }
            Event::DiskStalled { server, .. } => self.of(server).is_stalled = true,
            Event::Crashed { server } | Event::PoweredOff { server, .. } => {
                *self.of(server) = DiskWork::default();
            }
            Event::Synced { server, through }
            | Event::SyncClaimed { server, through }
            | Event::SyncPostponed { server, through } => {
                let disk = self.of(server);
                let work = std::mem::take(disk);
                if through < work.last_write {
                    *disk = DiskWork {
                        since: Some(at),
                        is_stalled: false,
                        ..work
                    };
                }
                let since = work
                    .since
                    .filter(|since| work.is_stalled || at - *since > ROUTINE)?;
                self.slow_entries.push((server, work.last_entry));
                return Some(SlowWrite { server, since });
            }
            _ => {}
        }
        None
    }

    fn of(&mut self, server: NodeId) -> &mut DiskWork {
        if self.disks.len() < server.0 as usize {
            self.disks.resize(server.0 as usize, DiskWork::default());
        }
        &mut self.disks[server.0 as usize - 1]
    }

    /// Whether the current step has seen this server sync this entry slowly.
    pub(crate) fn was_slow(&self, server: NodeId, entry: Index) -> bool {
        self.slow_entries
            .iter()
            .any(|&(id, last)| id == server && last >= entry)
    }

    /// Whether a stall delays a write of this server now.
    pub(crate) fn is_stalled(&self, server: NodeId) -> bool {
        self.disks
            .get(server.0 as usize - 1)
            .is_some_and(|disk| disk.is_stalled && disk.since.is_some())
    }
}
