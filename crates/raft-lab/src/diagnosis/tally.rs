//! Adds up how long each cause had its effect.

use super::mechanism::Mechanism;
use raft_core::Duration;

/// More causes than this are counted with the first one of the same kind.
const MOST_CAUSES: usize = 32;

/// Causes, each with a time.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally(Vec<(Mechanism, Duration)>);

impl Tally {
    pub(super) fn add(&mut self, cause: Mechanism, time: Duration) {
        let is_full = self.0.len() >= MOST_CAUSES;
        let is_same = |known: &Mechanism| *known == cause || is_full && known.name() == cause.name();
        match self.0.iter_mut().find(|(known, _)| is_same(known)) {
            Some((_, total)) => total.0 += time.0,
            None => self.0.push((cause, time)),
        }
    }

    /// The cause with the longest time among those of the kind with the longest time, and the time of that kind.
    pub(super) fn longest(&self) -> Option<(Mechanism, Duration)> {
        let of_kind = |cause: &Mechanism| {
            let same = self.0.iter().filter(|(other, _)| other.name() == cause.name());
            Duration(same.map(|(_, time)| time.0).sum())
        };
        let (cause, _) = self
            .0
            .iter()
            .max_by_key(|(cause, time)| (of_kind(cause), *time))?;
        Some((cause.clone(), of_kind(cause)))
    }
}
