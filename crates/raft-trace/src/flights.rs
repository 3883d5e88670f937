//! The messages that are on their way.

use crate::{InFlight, MessageId};
use std::collections::VecDeque;
use std::fmt::{self, Debug, Formatter};

/// To remove a message, at most so many others are moved.
const MOST_MOVED: usize = 32;

/// Messages sorted by id. New ones are added at the back, and most leave near the front. One that leaves far from both ends is only marked,
/// because a large cluster can have 100,000 messages on their way.
#[derive(Clone, Default)]
pub struct Flights {
    /// Each message, and whether it is still on its way.
    slots: VecDeque<(InFlight, bool)>,
    marked: usize,
}

impl Flights {
    /// The messages in the order of their ids.
    pub fn iter(&self) -> impl Iterator<Item = &InFlight> {
        let slots = self.slots.iter();
        slots.filter_map(|(message, flies)| flies.then_some(message))
    }

    /// How many there are.
    #[must_use]
    pub fn len(&self) -> usize {
        self.slots.len() - self.marked
    }

    /// Whether there is none.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub(crate) fn find(&self, id: MessageId) -> Option<&InFlight> {
        Some(&self.slots[self.place(id)?].0)
    }

    pub(crate) fn find_mut(&mut self, id: MessageId) -> Option<&mut InFlight> {
        let place = self.place(id)?;
        Some(&mut self.slots[place].0)
    }

    /// Adds a message whose id is higher than all others.
    pub(crate) fn push(&mut self, message: InFlight) {
        self.slots.push_back((message, true));
    }

    pub(crate) fn remove(&mut self, id: MessageId) {
        let Some(place) = self.place(id) else { return };
        if place.min(self.slots.len() - place) <= MOST_MOVED {
            self.slots.remove(place);
        } else {
            self.slots[place].1 = false;
            self.marked += 1;
        }
        if 2 * self.marked > self.slots.len() {
            self.slots.retain(|(_, flies)| *flies);
            self.marked = 0;
        }
    }

    fn place(&self, id: MessageId) -> Option<usize> {
        let place = self.slots.binary_search_by_key(&id, |(message, _)| message.id);
        place.ok().filter(|place| self.slots[*place].1)
    }
}

impl From<Vec<InFlight>> for Flights {
    /// The messages must be sorted by id.
    fn from(messages: Vec<InFlight>) -> Flights {
        Flights {
            slots: messages.into_iter().map(|message| (message, true)).collect(),
            marked: 0,
        }
    }
}

impl PartialEq for Flights {
    fn eq(&self, other: &Flights) -> bool {
        self.iter().eq(other.iter())
    }
}

impl Eq for Flights {}

impl Debug for Flights {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Packet, Seq, WorldTime};
    use raft_core::{Body, Message, NodeId, Term};

    fn flight(id: u32) -> InFlight {
        let message = Message {
            from: NodeId(1),
            to: NodeId(2),
            term: Term(1),
            body: Body::TimeoutNow,
        };
        InFlight {
            id: MessageId(id),
            original: None,
            seq: Seq(id),
            sent_at: WorldTime(0),
            arrives: WorldTime(1),
            held: None,
            packet: Packet::Raft { message },
        }
    }

    #[test]
    fn messages_can_leave_in_any_order() {
        let mut left: Vec<InFlight> = (0..300).map(flight).collect();
        let mut flights = Flights::from(left.clone());
        for id in (0..300).map(|n| MessageId(n * 77 % 300)) {
            assert_eq!(flights.find(id), Some(&flight(id.0)));
            flights.remove(id);
            flights.remove(id);
            left.retain(|message| message.id != id);
            assert_eq!((flights.find(id), flights.len()), (None, left.len()));
            assert_eq!(flights, Flights::from(left.clone()));
            assert!(flights.slots.len() <= 2 * left.len());
        }
    }
}
