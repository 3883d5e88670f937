//! What a stale read is. The diagrams and the statistics of reads both use this definition.
//!
//! A read is stale if it returns an older value although a newer write was acknowledged before the read began. The value is older if its
//! own write was acknowledged before the newer write began, or if the key has no value.
//!
//! A run with a stale read is not linearizable. A run without one can still be not linearizable.

use raft_core::SortedMap;
use raft_trace::{OpId, Operation, Seq, Text};

/// Of the acknowledged writes to a key, the one that began last.
#[derive(Clone, Debug)]
pub(crate) struct NewestWrite<T> {
    /// The event with which it began.
    pub(crate) invoked: Seq,
    /// What else the caller keeps about it.
    pub(crate) details: T,
}

/// The newest write of each key.
#[derive(Clone, Debug)]
pub(crate) struct NewestWrites<T>(SortedMap<Text, NewestWrite<T>>);

impl<T> Default for NewestWrites<T> {
    fn default() -> Self {
        NewestWrites(SortedMap::default())
    }
}

impl<T: Clone> NewestWrites<T> {
    /// Notes that a client has been told of the success of a write.
    pub(crate) fn acknowledge(&mut self, key: &Text, invoked: Seq, details: T) {
        if self.0.get(key).is_none_or(|newest| newest.invoked < invoked) {
            self.0.insert(key.clone(), NewestWrite { invoked, details });
        }
    }

    /// The write that an operation must not miss if it begins now. Only a read can have one.
    pub(crate) fn owed_to(&self, operation: &Operation) -> Option<&NewestWrite<T>> {
        self.0.get(operation.key()).filter(|_| operation.reads())
    }
}

/// Whether a read is stale. The write that it must not miss began at `owed`, and it returns the value of the write `tag`.
/// `acknowledged` gives the event at which a write was acknowledged.
pub(crate) fn is_stale(owed: Seq, tag: Option<OpId>, acknowledged: impl FnOnce(OpId) -> Option<Seq>) -> bool {
    tag.is_none_or(|tag| acknowledged(tag).is_some_and(|seq| seq < owed))
}
