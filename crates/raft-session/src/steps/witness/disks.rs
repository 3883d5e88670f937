//! Writes that take long.

use raft_core::{Duration, Index, NodeId, WriteId};
use raft_scenario::DiskWait;
use raft_sim::World;
use raft_trace::{Event, WorldTime};

/// Every step waits for disks. That matters if a write takes longer than a message, which takes this long by default.
const ROUTINE: Duration = Duration::millis(10);

#[derive(Clone, Default)]
pub(crate) struct Disks {
    disks: Vec<DiskWork>,
    /// The slow writes that have ended in the current step, each with its last entry.
    slow_writes: Vec<(NodeId, Index, DiskWait)>,
}

#[derive(Clone, Copy, Default)]
struct DiskWork {
    has_writes: bool,
    last_write: WriteId,
    /// The last entry of the writes that are not synced, or 0.
    last_entry: Index,
    is_stalled: bool,
}

impl Disks {
    pub(super) fn begin_step(&mut self) {
        self.slow_writes.clear();
    }

    /// Returns a slow or stalled write that ends with this event, unless the step is a `wait`.
    pub(super) fn observe(
        &mut self,
        event: &Event,
        world: &World,
        acts_since: Option<WorldTime>,
    ) -> Option<(NodeId, DiskWait)> {
        match *event {
            Event::Written { server, ref write } => {
                let disk = self.of(server);
                disk.has_writes = true;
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
                        has_writes: true,
                        is_stalled: false,
                        ..work
                    };
                }
                let (whole, step_began) = (world.last_disk_batch(server), acts_since?);
                if whole > ROUTINE || work.is_stalled && work.has_writes {
                    let wait = DiskWait {
                        whole,
                        left: whole.min(world.now() - step_began),
                        syncs: !matches!(event, Event::SyncPostponed { .. }),
                    };
                    self.slow_writes.push((server, work.last_entry, wait));
                    return Some((server, wait));
                }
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
        self.slow_writes
            .iter()
            .any(|&(id, last, _)| id == server && last >= entry)
    }

    /// The slowest write of these servers in the current step.
    pub(crate) fn slowest(&self, servers: &[NodeId]) -> Option<DiskWait> {
        let own = self.slow_writes.iter().filter(|(id, ..)| servers.contains(id));
        own.map(|(.., wait)| *wait).max_by_key(|wait| wait.whole)
    }

    /// Whether a stall delays a write of this server now.
    pub(crate) fn is_stalled(&self, server: NodeId) -> bool {
        self.disks
            .get(server.0 as usize - 1)
            .is_some_and(|disk| disk.is_stalled && disk.has_writes)
    }
}
