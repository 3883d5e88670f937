//! A state of the whole cluster. Servers, messages and committed entries are numbers in the model's tables, so a state is small.

use crate::tables::WordHasher;

/// The largest number of servers in a search.
pub(crate) const MAX_SERVERS: usize = 5;
/// The largest number of messages in flight.
pub(crate) const MAX_MESSAGES: usize = 8;
/// The length of [`ModelState::budget`]: at least the number of step kinds, and a multiple of 8 for hashing.
pub(crate) const KINDS: usize = 16;

/// Marks an unused place for a server or message.
pub(crate) const NONE: u32 = u32::MAX;

/// The cluster between two steps.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ModelState {
    /// The number of each server in the model's table, followed by `NONE`.
    pub(crate) servers: [u32; MAX_SERVERS],
    /// The numbers of the messages in flight, in the order that the model defines, followed by `NONE`.
    pub(crate) messages: [u32; MAX_MESSAGES],
    /// The number of the list of entries that any server considers committed.
    pub(crate) committed: u32,
    /// The leader of each term, in four bits per term: 0 for no leader, otherwise the server's place + 1.
    pub(crate) leaders: u64,
    /// One bit for each place whose server has received no AppendEntries since the latest read began. 0 if that read is confirmed.
    pub(crate) unasked: u8,
    /// How many more steps of each kind the bounds allow.
    pub(crate) budget: [u8; KINDS],
}

impl ModelState {
    pub(crate) fn message_count(&self) -> usize {
        self.messages.iter().take_while(|m| **m != NONE).count()
    }

    pub(crate) fn remove_message(&mut self, place: usize) {
        self.messages.copy_within(place + 1.., place);
        self.messages[MAX_MESSAGES - 1] = NONE;
    }

    pub(crate) fn leader_of(&self, term: u64) -> Option<usize> {
        (self.leaders >> (4 * term) & 0xf)
            .checked_sub(1)
            .map(|place| place as usize)
    }

    pub(crate) fn set_leader(&mut self, term: u64, place: usize) {
        self.leaders |= (place as u64 + 1) << (4 * term);
    }

    /// A hash of 128 bits.
    pub(crate) fn hash(&self) -> (u64, u64) {
        let mut hasher = WordHasher::new();
        let pair = |a: u32, b: u32| u64::from(a) << 32 | u64::from(b);
        hasher.word(pair(self.servers[0], self.servers[1]));
        hasher.word(pair(self.servers[2], self.servers[3]));
        hasher.word(pair(self.servers[4], self.committed));
        for two in self.messages.as_chunks::<2>().0 {
            if two[0] == NONE {
                break;
            }
            hasher.word(pair(two[0], two[1]));
        }
        hasher.word(self.leaders);
        hasher.word(self.unasked.into());
        for budget in self.budget.as_chunks::<8>().0 {
            hasher.word(u64::from_le_bytes(*budget));
        }
        hasher.lanes()
    }
}
