//! The order in which messages leave the network.

use raft_trace::{MessageId, WorldTime};

/// When a message leaves the network, its id (which decides the order at equal times) and its slot. All three are
/// packed into one number, because that is faster to move and compare. The id fits in 32 bits: no run has more than
/// about 20 million events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Arrival(u128);

impl Arrival {
    pub(crate) fn new(at: WorldTime, message: MessageId, slot: u32) -> Arrival {
        Arrival(u128::from(at.0) << 64 | u128::from(message.0) << 32 | u128::from(slot))
    }

    pub(crate) fn at(self) -> WorldTime {
        WorldTime((self.0 >> 64) as u64)
    }

    pub(crate) fn slot(self) -> u32 {
        self.0 as u32 // the slot is in the lowest 32 bits
    }
}
