//! Checks Read Freshness: a linearizable read sees every write that was acknowledged before the read began (§8).

use crate::{Event, Evidence, OpId, Outcome, Packet, Reply};
use raft_core::{Index, NodeId};

/// Tracks which writes have been acknowledged to clients and reports a read that misses one of them (§8).
#[derive(Clone, Debug, Default)]
pub(crate) struct Freshness {
    /// The highest index that an answer received by a client depended on.
    acknowledged: Index,
    applied: Vec<Index>,
    /// The linearizable operations that are under way.
    waiting: Vec<Waiting>,
}

/// An operation that a client is waiting for.
#[derive(Clone, Debug)]
struct Waiting {
    op: OpId,
    /// Whether it is a read.
    reads: bool,
    /// The value of `acknowledged` when the operation began.
    floor: Index,
    /// How far the answering server had applied its log.
    answered: Index,
    /// The followers that pass on a leader's answer. There are several if the client has retried.
    followers: Vec<NodeId>,
}

impl Freshness {
    pub(crate) fn observe(&mut self, event: &Event) -> Option<Evidence> {
        match event {
            Event::Began { servers, .. } | Event::ServersAdded { servers } => {
                self.applied.resize(*servers as usize, Index(0));
            }
            Event::Crashed { server } | Event::PoweredOff { server, .. } => *self.applied(*server) = Index(0),
            Event::Applied { server, index } => *self.applied(*server) = *index,
            Event::Restored { server, through } => *self.applied(*server) = *through,
            Event::Invoked { op, operation, .. } if operation.is_linearizable() => {
                self.waiting.push(Waiting {
                    op: *op,
                    reads: operation.reads(),
                    floor: self.acknowledged,
                    answered: Index(0),
                    followers: Vec::new(),
                });
            }
            Event::Sent { packet, .. } => {
                let (answer, follower) = match packet {
                    Packet::Forwarded { to, packet, .. } => (&**packet, Some(*to)),
                    _ => (packet, None),
                };
                let Packet::Response {
                    from,
                    to,
                    op,
                    reply: Reply::Done { .. },
                } = answer
                else {
                    return None;
                };
                let applied = *self.applied(*from);
                let waiting = self.waiting.iter_mut().find(|waiting| waiting.op == *op)?;
                if follower.is_none() && waiting.followers.contains(from) {
                    return None; // it only passes on what the leader answered
                }
                waiting.followers.extend(follower);
                waiting.answered = waiting.answered.max(applied);
                let floor = waiting.floor;
                return (waiting.reads && applied < floor).then_some(Evidence::ReadStale {
                    server: *from,
                    client: *to,
                    op: *op,
                    applied,
                    acknowledged: floor,
                });
            }
            Event::Returned { op, outcome, .. } => {
                let place = self.waiting.iter().position(|waiting| waiting.op == *op)?;
                let waiting = self.waiting.swap_remove(place);
                if matches!(outcome, Outcome::Ok { .. }) {
                    self.acknowledged = self.acknowledged.max(waiting.answered);
                }
            }
            _ => {}
        }
        None
    }

    fn applied(&mut self, id: NodeId) -> &mut Index {
        &mut self.applied[(id.0 as usize).wrapping_sub(1)]
    }
}
