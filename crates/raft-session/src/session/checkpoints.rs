//! Checkpoints of a history, from which a session reaches any position quickly.

use super::simulation::Simulation;
use raft_trace::Seq;
use std::sync::Arc;

/// The distance between two checkpoints at first, in events. Simulating this many events takes about a millisecond.
const SPACING: u32 = 8_192;

/// With more checkpoints than this, every second one is deleted and the distance doubles. This bounds the memory, while the distance grows with
/// the length of the run. In a run of an hour, simulating that many events takes a few milliseconds.
const MAX_COUNT: usize = 256;

/// The same happens if all checkpoints together are [estimated](raft_sim::World::estimated_bytes) to take more bytes than this. Usual scenarios stay
/// far below.
const MAX_BYTES: u64 = 32_000_000;

/// The checkpoints of one history, by position. The first one, after the first moment, is never deleted. Branches share the checkpoints before
/// their start.
#[derive(Debug)]
pub(crate) struct Checkpoints<T = Simulation> {
    entries: Vec<Entry<T>>,
    spacing: u32,
}

#[derive(Debug)]
struct Entry<T> {
    position: Seq,
    estimated_bytes: u64,
    checkpoint: Arc<T>,
}

impl<T> Clone for Entry<T> {
    fn clone(&self) -> Entry<T> {
        Entry {
            checkpoint: self.checkpoint.clone(),
            ..*self
        }
    }
}

impl<T> Clone for Checkpoints<T> {
    fn clone(&self) -> Checkpoints<T> {
        self.until(Seq(u32::MAX))
    }
}

impl<T> Default for Checkpoints<T> {
    fn default() -> Checkpoints<T> {
        Checkpoints {
            entries: Vec::new(),
            spacing: SPACING,
        }
    }
}

impl<T> Checkpoints<T> {
    /// Whether the end of the history, at `position`, is far enough from the last checkpoint for another one.
    pub(crate) fn is_due(&self, position: Seq) -> bool {
        let last = self.entries.last();
        last.is_none_or(|last| position.0 - last.position.0 >= self.spacing)
    }

    /// Adds a checkpoint at the end of the history.
    pub(crate) fn add(&mut self, position: Seq, estimated_bytes: u64, checkpoint: T) {
        self.entries.push(Entry {
            position,
            estimated_bytes,
            checkpoint: Arc::new(checkpoint),
        });
        while self.entries.len() > MAX_COUNT || self.entries.len() > 1 && self.estimated_bytes() > MAX_BYTES {
            let mut number = 0;
            self.entries.retain(|_| {
                number += 1;
                number % 2 == 1
            });
            self.spacing = self.spacing.saturating_mul(2);
        }
    }

    /// An estimate of the memory that all checkpoints take.
    pub(crate) fn estimated_bytes(&self) -> u64 {
        self.entries.iter().map(|entry| entry.estimated_bytes).sum()
    }

    /// The last checkpoint at or before a position.
    pub(crate) fn before(&self, position: Seq) -> &T {
        let after = self.entries.partition_point(|entry| entry.position <= position);
        &self.entries[after.saturating_sub(1)].checkpoint
    }

    /// The last checkpoint, if it is at this position.
    pub(crate) fn last_at(&self, position: Seq) -> Option<&T> {
        let last = self.entries.last().filter(|last| last.position == position);
        last.map(|last| &*last.checkpoint)
    }

    /// The checkpoints at or before a position.
    pub(crate) fn until(&self, position: Seq) -> Checkpoints<T> {
        let after = self.entries.partition_point(|entry| entry.position <= position);
        Checkpoints {
            entries: self.entries[..after].to_vec(),
            spacing: self.spacing,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_of_any_length_has_few_and_evenly_spaced_checkpoints() {
        let mut list = Checkpoints::default();
        list.add(Seq(10), 1, 10);
        for seq in (20..8_000_000).step_by(1_000).filter(|seq| seq % 3 != 0) {
            if list.is_due(Seq(seq)) {
                list.add(Seq(seq), 1, seq);
            }
            assert!(list.entries.len() <= MAX_COUNT);
            let distance = seq - list.before(Seq(seq));
            let share = seq / (MAX_COUNT as u32 / 2) + 4_000;
            assert!(
                distance <= SPACING + 4_000 || distance <= share,
                "{distance} events to {seq}"
            );
        }
        assert_eq!(*list.before(Seq(10)), 10);
        let last = *list.until(Seq(1_000_000)).before(Seq(4_000_000));
        assert_eq!(last, *list.before(Seq(1_000_000)));
    }

    #[test]
    fn large_checkpoints_are_fewer_and_the_first_is_never_deleted() {
        for bytes in [1_000_000, 10_000_000, 100_000_000] {
            let mut list = Checkpoints::default();
            for seq in (10..4_000_000).step_by(1_000) {
                if list.is_due(Seq(seq)) {
                    list.add(Seq(seq), bytes, seq);
                }
                assert!(
                    list.estimated_bytes() <= MAX_BYTES.max(bytes),
                    "{} bytes",
                    list.estimated_bytes()
                );
            }
            assert_eq!(*list.before(Seq(10)), 10);
            let least = MAX_BYTES / bytes / 4;
            assert!(
                list.entries.len() as u64 >= least,
                "{} checkpoints of {bytes} bytes",
                list.entries.len()
            );
        }
    }
}
