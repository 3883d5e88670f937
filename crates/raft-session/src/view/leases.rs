//! The leases of leaders over time, for the [`Timeline`](super::Timeline). They come from the world, because no event reports them.

use raft_core::{NodeId, Note, Role, SharedVec};
use raft_sim::{Lease, World};
use raft_trace::{Event, Seq};

#[derive(Clone, Debug, Default)]
pub(crate) struct Leases {
    /// For each server, each change of its lease, and the first position at which it shows.
    changes: Vec<SharedVec<(Seq, Option<Lease>)>>,
    /// Only these servers are inspected, so that a large cluster costs no more than a small one.
    leaders: Vec<NodeId>,
}

impl Leases {
    pub(super) fn push(&mut self, event: &Event) {
        match event {
            Event::Began { servers, .. } => self.changes.resize(*servers as usize, SharedVec::default()),
            Event::Noted {
                server,
                note: Note::Became { role, .. },
            } => {
                self.leaders.retain(|leader| leader != server);
                if *role == Role::Leader {
                    self.leaders.push(*server);
                }
            }
            _ => {}
        }
    }

    /// Records the leases that the last moment has changed.
    pub(crate) fn inspect(&mut self, world: &World) {
        for &leader in &self.leaders {
            let (changes, lease) = (&mut self.changes[leader.0 as usize - 1], world.lease(leader));
            if lease != changes.last().and_then(|&(_, last)| last) {
                changes.push((world.seq(), lease));
            }
        }
    }

    /// The lease of a server that leads at this position.
    pub(super) fn at(&self, leader: NodeId, position: Seq) -> Option<Lease> {
        let changes = &self.changes[leader.0 as usize - 1];
        let count = changes.partition_point(|(from, _)| *from <= position);
        changes.get(count.checked_sub(1)?)?.1
    }

    pub(super) fn heap_bytes(&self) -> u64 {
        self.changes.iter().map(SharedVec::len).sum::<u64>() * size_of::<(Seq, Option<Lease>)>() as u64
    }
}
