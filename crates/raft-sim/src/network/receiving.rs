//! The end of a message's way. Once it has arrived, it shares the fate of its receiver and no longer that of its link: it survives a cut,
//! waits during a pause, and is lost in a crash.

use super::{InTransit, Network};
use crate::arrival::Arrival;
use raft_core::{Duration, NodeId};
use raft_trace::{Endpoint, LostBecause, WorldTime};
use std::cmp::Reverse;
use std::mem;

/// How far a message has got.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    OnLink,
    /// The receiver's machine has the message, but its process has spent no time on it.
    Arrived,
    /// The process is working through its queue, and [`Network::arrivals`] says when it will have handled this message.
    Queued,
}

impl Network {
    /// Removes the next message that is delivered or lost; `drop_reason` tells which. Returns `None` if the message must wait for its
    /// receiver, which needs the time `cost` to handle each message.
    pub(crate) fn pop(&mut self, cost: Duration, is_up: impl Fn(NodeId) -> bool) -> Option<InTransit> {
        let (slot, at) = match self.released.pop_front() {
            Some(slot) => (slot, self.released_at),
            None => {
                let Reverse(first) = self.arrivals.pop()?;
                (first.slot(), first.at())
            }
        };
        let in_transit = self.in_transit[slot as usize].as_mut()?;
        if in_transit.phase == Phase::OnLink {
            in_transit.phase = Phase::Arrived;
            if !self.links[in_transit.link as usize].open {
                in_transit.drop_reason.get_or_insert(LostBecause::Cut);
            }
        }
        if let (None, Endpoint::Server(receiver)) = (in_transit.drop_reason, in_transit.packet.to()) {
            if !is_up(receiver) {
                in_transit.drop_reason = Some(LostBecause::ReceiverDown);
            } else if self.not_receiving & 1 << receiver.0 != 0 {
                self.undelivered.push(slot);
                return None;
            } else if cost > Duration(0) && in_transit.phase == Phase::Arrived {
                in_transit.phase = Phase::Queued;
                let free_at = &mut self.free_at[receiver.0 as usize - 1];
                *free_at = at.max(*free_at) + cost;
                self.arrivals
                    .push(Reverse(Arrival::new(*free_at, in_transit.message, slot)));
                return None;
            }
        }
        self.remove(slot)
    }

    /// Stops the delivery of messages to a server, and its work on those that it has. It will start over with the interrupted one.
    pub(crate) fn stop_delivery(&mut self, server: NodeId, now: WorldTime) {
        self.not_receiving |= 1 << server.0;
        if mem::take(&mut self.free_at[server.0 as usize - 1]) < now {
            return;
        }
        let mut arrivals = mem::take(&mut self.arrivals);
        while let Some(Reverse(arrival)) = arrivals.pop() {
            match &mut self.in_transit[arrival.slot() as usize] {
                Some(queued)
                    if queued.phase == Phase::Queued && queued.packet.to() == Endpoint::Server(server) =>
                {
                    queued.phase = Phase::Arrived;
                    self.undelivered.push(arrival.slot());
                }
                _ => self.arrivals.push(Reverse(arrival)),
            }
        }
    }

    /// A server's process has ended. The messages that waited for it are lost, even if it restarts at once.
    pub(crate) fn receiver_stopped(&mut self, server: NodeId, now: WorldTime) {
        self.stop_delivery(server, now);
        self.resume_delivery(server, now);
        for &slot in &self.released {
            if let Some(waiting) = &mut self.in_transit[slot as usize]
                && waiting.packet.to() == Endpoint::Server(server)
            {
                waiting.drop_reason = Some(LostBecause::ReceiverDown);
            }
        }
    }

    /// Sorts the messages that wait for a server by the rank of their links. Those of one link keep their order.
    pub(crate) fn reorder_waiting(&mut self, server: NodeId, rank: impl Fn(u32) -> u64) {
        let key = |slot: &u32| match &self.in_transit[*slot as usize] {
            Some(waiting) if waiting.packet.to() == Endpoint::Server(server) => rank(waiting.link),
            _ => 0,
        };
        self.undelivered.sort_by_cached_key(key);
    }

    /// Delivers the messages that waited for a server, in order.
    pub(crate) fn resume_delivery(&mut self, server: NodeId, now: WorldTime) {
        self.not_receiving &= !(1 << server.0);
        let is_there = |slot: &u32| self.receiver(*slot) == Some(Endpoint::Server(server));
        let (enter, stay) = self.undelivered.iter().partition(|slot| is_there(slot));
        self.undelivered = stay;
        self.released_at = now;
        self.released.extend::<Vec<u32>>(enter);
    }

    fn receiver(&self, slot: u32) -> Option<Endpoint> {
        self.in_transit[slot as usize]
            .as_ref()
            .map(|in_transit| in_transit.packet.to())
    }
}
