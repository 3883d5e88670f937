//! Converts a leader's lease from its own clock to simulated time. No event reports a lease, so a picture asks the world for it.

use crate::World;
use raft_core::{Duration, NodeId};
use raft_trace::WorldTime;

/// A lease in simulated time. It holds until the leader renews the lease or its clock changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lease {
    ends: WorldTime,
    /// How long a whole lease takes on this clock.
    length: Duration,
    /// Since when the clock stands still.
    frozen: Option<WorldTime>,
}

impl Lease {
    /// How many percent are left at this time, rounded up. A clock that has jumped back can leave more than the whole lease: that is 100.
    #[must_use]
    pub fn percent_left(self, at: WorldTime) -> u32 {
        let left = self.ends.0.saturating_sub(self.frozen.unwrap_or(at).0);
        (left * 100).div_ceil(self.length.0.max(1)).min(100) as u32
    }

    /// The first time at which nothing is left. A lease on a clock that stands still never runs out.
    #[must_use]
    pub fn held_until(self) -> WorldTime {
        match self.frozen {
            Some(since) if since < self.ends => WorldTime(u64::MAX),
            _ => self.ends,
        }
    }
}

impl World {
    /// The latest lease of a leader, which may have run out. Only the Raft of `raft-core` has leases.
    #[must_use]
    pub fn lease(&self, leader: NodeId) -> Option<Lease> {
        let server = &self.servers[leader.0 as usize - 1];
        let (start, length) = server.process.raft()?.lease()?;
        Some(Lease {
            ends: server.clock.time_of(start + length),
            length: server.clock.world_duration(length),
            frozen: server.frozen.map(|shown| server.clock.time_of(shown)),
        })
    }
}
