//! The leases of leaders over time, for the [`Timeline`](super::Timeline). They come from the world, because no event reports them.

use super::periods::{Period, Periods};
use raft_core::{NodeId, Note, Role, SharedVec, Term};
use raft_sim::{Lease, World};
use raft_trace::{Event, Seq, TraceEvent, WorldTime};

#[derive(Clone, Debug, Default)]
pub(crate) struct Leases {
    /// For each server, each change of its lease, and the first position at which it shows.
    changes: Vec<SharedVec<(Seq, Option<Lease>)>>,
    /// For each server, the periods in which it held a lease. The last one can end in the future.
    pub(super) held: Vec<Periods<Holder>>,
    /// Only these servers are inspected, so that a large cluster costs no more than a small one.
    leaders: Vec<(NodeId, Holder)>,
}

/// The leader that holds a lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Holder {
    pub(super) term: Term,
    /// When another server was first elected in a later term.
    pub(super) successor: Option<WorldTime>,
}

impl Holder {
    fn note_election(&mut self, term: Term, at: WorldTime) {
        if self.term < term {
            self.successor.get_or_insert(at);
        }
    }
}

impl Leases {
    pub(super) fn push(&mut self, event: &TraceEvent) {
        match event.event {
            Event::Began { servers, .. } | Event::ServersAdded { servers } => {
                self.changes.resize(servers as usize, SharedVec::default());
                self.held.resize(servers as usize, Periods::default());
            }
            Event::Noted {
                server,
                note: Note::Became { role, term },
            } => {
                self.leaders.retain(|(leader, _)| *leader != server);
                if let Some(last) = self.held[server.0 as usize - 1].last_mut() {
                    last.to = last.to.min(event.at);
                }
                if role == Role::Leader {
                    self.note_election(server, term, event.at);
                }
            }
            _ => {}
        }
    }

    fn note_election(&mut self, winner: NodeId, term: Term, at: WorldTime) {
        for (id, held) in (1..).zip(&mut self.held) {
            if let Some(last) = held.last_mut().filter(|_| id != winner.0) {
                last.value.note_election(term, at);
            }
        }
        for (_, holder) in &mut self.leaders {
            holder.note_election(term, at);
        }
        self.leaders.push((
            winner,
            Holder {
                term,
                successor: None,
            },
        ));
    }

    /// Records the leases that the last moment has changed.
    pub(crate) fn inspect(&mut self, world: &World) {
        for &(leader, holder) in &self.leaders {
            let (lane, lease) = (leader.0 as usize - 1, world.lease(leader));
            let changes = &mut self.changes[lane];
            if lease == changes.last().and_then(|&(_, last)| last) {
                continue;
            }
            changes.push((world.seq(), lease));
            let now = world.now();
            let to = lease.map_or(now, Lease::held_until).max(now);
            match self.held[lane].last_mut() {
                Some(last) if last.to >= now && last.value.term == holder.term => last.to = to,
                _ if to > now => self.held[lane].push(Period {
                    from: now,
                    to,
                    value: holder,
                }),
                _ => {}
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
            + self.held.iter().map(Periods::heap_bytes).sum::<u64>()
    }
}
