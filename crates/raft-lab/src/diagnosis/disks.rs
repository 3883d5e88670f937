//! When each server waited for its disk.

use super::mechanism::Mechanism;
use super::service::{Period, length, overlap};
use raft_core::{Configuration, Duration, NodeId};
use raft_trace::{ClusterState, Event, TraceEvent, WorldTime, is_quorum};

/// Healthy disks are faster than this, so a healthy run stores no waits.
const LONG_WAIT: Duration = Duration::millis(10);

#[derive(Clone, Debug, Default)]
pub(super) struct DiskWaits {
    disks: Vec<WaitsOfDisk>,
    /// The longest finished wait since the leader was last lost.
    pub(super) slowest: Duration,
}

#[derive(Clone, Debug, Default)]
struct WaitsOfDisk {
    /// When the current batch of writes began.
    busy_since: Option<WorldTime>,
    /// How long the last batch took.
    last: Duration,
    /// How much longer the current batch takes, or the next one.
    stall: Duration,
    /// The finished batches that took long, in order.
    long: Vec<Period>,
}

impl DiskWaits {
    /// Processes an event. `cluster` is the state before it.
    pub(super) fn observe(&mut self, event: &TraceEvent, cluster: &ClusterState) {
        let at = event.at;
        match event.event {
            Event::Began { servers, .. } | Event::ServersAdded { servers } => {
                self.disks.resize(servers as usize, WaitsOfDisk::default());
            }
            Event::DiskStalled { server, by } => self.disk_mut(server).stall.0 += by.0,
            Event::Written { server, .. } => {
                self.disk_mut(server).busy_since.get_or_insert(at);
            }
            Event::Synced { server, through }
            | Event::SyncClaimed { server, through }
            | Event::SyncPostponed { server, through } => {
                self.end_wait(server, at);
                let newest = cluster.server(server).and_then(|state| state.pending.last());
                if newest.is_some_and(|write| write.id > through) {
                    self.disk_mut(server).busy_since = Some(at);
                }
            }
            Event::Crashed { server } | Event::PoweredOff { server, .. } | Event::Restarted { server } => {
                self.end_wait(server, at);
                self.disk_mut(server).last = Duration(0);
            }
            _ => {}
        }
    }

    fn end_wait(&mut self, id: NodeId, at: WorldTime) {
        let disk = self.disk_mut(id);
        disk.stall = Duration(0);
        let Some(since) = disk.busy_since.take() else {
            return;
        };
        disk.last = at - since;
        if disk.last >= LONG_WAIT {
            disk.long.push(since..at);
        }
        self.slowest = self.slowest.max(at - since);
    }

    /// The long waits of this server that overlap this period, and the one that has not ended by `now`.
    fn waits(&self, id: NodeId, period: &Period, now: WorldTime) -> impl Iterator<Item = Period> {
        let WaitsOfDisk { long, busy_since, .. } = self.disk(id);
        let ended = long[long.partition_point(|wait| wait.end <= period.start)..]
            .iter()
            .cloned();
        ended
            .chain(busy_since.map(|since| since..now))
            .take_while(|wait| wait.start < period.end)
    }

    /// The longest wait of this server that overlaps this period.
    pub(super) fn longest_wait(&self, id: NodeId, period: &Period, now: WorldTime) -> Option<Period> {
        self.waits(id, period, now).max_by_key(length)
    }

    /// The slow disks that were busy for much of this period: those of followers that the majority needs, or else the leader's.
    pub(super) fn busy(
        &self,
        leader: NodeId,
        configuration: &Configuration,
        period: &Period,
    ) -> Option<Mechanism> {
        let is_busy = |id| {
            let busy: u64 = self
                .waits(id, period, period.end)
                .map(|wait| length(&overlap(&wait, period)).0)
                .sum();
            // A leader that writes first takes turns with its followers, so each is busy for less than half of the time.
            3 * busy > length(period).0
        };
        let servers: Vec<NodeId> = configuration
            .all_voters()
            .filter(|id| *id != leader && is_busy(*id))
            .collect();
        if !is_quorum(configuration, |id| !servers.contains(&id)) {
            return Some(Mechanism::SlowFollowers { servers });
        }
        is_busy(leader).then_some(Mechanism::HungDisk { leader })
    }

    pub(super) fn busy_since(&self, id: NodeId) -> Option<WorldTime> {
        self.disk(id).busy_since
    }

    fn busy_for(&self, id: NodeId, at: WorldTime) -> Duration {
        self.busy_since(id).map_or(Duration(0), |since| at - since)
    }

    /// How long this disk needs: for its current writes so far, or for the last ones if they took longer.
    pub(super) fn takes(&self, id: NodeId, at: WorldTime) -> Duration {
        self.disk(id).last.max(self.busy_for(id, at))
    }

    /// The longest wait since the leader was last lost, finished or not.
    pub(super) fn slowest_until(&self, at: WorldTime) -> Duration {
        let busy = self.disks.iter().filter_map(|disk| disk.busy_since);
        busy.map(|since| length(&(since..at)))
            .fold(self.slowest, Ord::max)
    }

    /// Whether this disk is at work, and needs at least half of this time.
    pub(super) fn is_slow(&self, id: NodeId, at: WorldTime, time: Duration) -> bool {
        self.busy_since(id).is_some() && 2 * self.takes(id, at).0 >= time.0
    }

    /// Whether the current or next batch of this disk takes at least this time.
    pub(super) fn hangs(&self, id: NodeId, at: WorldTime, time: Duration) -> bool {
        self.busy_for(id, at).max(self.disk(id).stall) >= time
    }

    fn disk(&self, id: NodeId) -> &WaitsOfDisk {
        &self.disks[id.0 as usize - 1]
    }

    fn disk_mut(&mut self, id: NodeId) -> &mut WaitsOfDisk {
        &mut self.disks[id.0 as usize - 1]
    }
}
