//! Connections, for a library that expects TCP. Messages arrive in order and once. A loss ends the connection, and both servers are told.

use raft_core::NodeId;
use raft_trace::EnvelopeId;
use std::collections::BTreeMap;

/// Where a message stands: in which connection between its two servers, and behind how many others.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Place {
    connection: u32,
    number: u32,
}

/// One direction between two servers.
#[derive(Debug, Default)]
struct Link {
    /// How many connections have ended. The other direction has the same number.
    ended: u32,
    is_up: bool,
    /// The connection that the sender believes to be up.
    told: Option<u32>,
    sent: u32,
    delivered: u32,
    /// Messages that have overtaken another one, by their number in the connection.
    early: BTreeMap<u32, EnvelopeId>,
}

#[derive(Debug, Default)]
pub(super) struct Connections(BTreeMap<(NodeId, NodeId), Link>);

impl Connections {
    /// Says whether two servers can be connected from now on.
    pub(super) fn set(&mut self, one: NodeId, other: NodeId, is_up: bool) {
        if !is_up {
            self.end(one, other);
        }
        for link in [(one, other), (other, one)] {
            self.0.entry(link).or_default().is_up = is_up;
        }
    }

    /// Ends the connection between two servers. If they can be connected, a new one begins.
    pub(super) fn end(&mut self, one: NodeId, other: NodeId) {
        for link in [(one, other), (other, one)] {
            let link = self.0.entry(link).or_default();
            *link = Link {
                ended: link.ended + 1,
                is_up: link.is_up,
                told: link.told,
                ..Link::default()
            };
        }
    }

    /// A server starts, and knows of no connection.
    pub(super) fn start(&mut self, server: NodeId, peer: NodeId) {
        self.end(server, peer);
        self.0.entry((server, peer)).or_default().told = None;
    }

    /// The next thing to tell a server about a peer: that the connection is up, or that it is down.
    pub(super) fn news(&mut self, server: NodeId, peer: NodeId) -> Option<bool> {
        let link = self.0.get_mut(&(server, peer))?;
        let current = link.is_up.then_some(link.ended);
        if link.told == current {
            return None;
        }
        link.told = current.filter(|_| link.told.is_none());
        Some(link.told.is_some())
    }

    /// The place of a new message. `None` if its sender has no connection.
    pub(super) fn send(&mut self, from: NodeId, to: NodeId) -> Option<Place> {
        let link = self
            .0
            .get_mut(&(from, to))
            .filter(|link| link.is_up && link.told == Some(link.ended))?;
        link.sent += 1;
        Some(Place {
            connection: link.ended,
            number: link.sent - 1,
        })
    }

    /// A message has crossed the network. Returns those that its receiver gets now.
    pub(super) fn arrive(
        &mut self,
        (from, to): (NodeId, NodeId),
        place: Place,
        message: EnvelopeId,
    ) -> Vec<EnvelopeId> {
        let is_awaited = |link: &&mut Link| link.ended == place.connection && place.number >= link.delivered;
        let Some(link) = self.0.get_mut(&(from, to)).filter(is_awaited) else {
            return Vec::new();
        };
        link.early.insert(place.number, message);
        let next = || {
            link.early
                .remove(&link.delivered)
                .inspect(|_| link.delivered += 1)
        };
        std::iter::from_fn(next).collect()
    }

    /// The network has lost a message.
    pub(super) fn lose(&mut self, (from, to): (NodeId, NodeId), place: Place) {
        if self
            .0
            .get(&(from, to))
            .is_some_and(|link| link.ended == place.connection)
        {
            self.end(from, to);
        }
    }
}
