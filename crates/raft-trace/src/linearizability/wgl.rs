//! A second, independent linearizability check, used to test the first one. It is the search of Wing and Gong (1993)
//! for a valid order of the operations, with Lowe's cache of visited states (2017). It can compare reads by value and
//! so does not need to know which write a read saw. Its time may grow exponentially with the number of writes of
//! unknown outcome, so it has a budget.

use super::Record;
use crate::{OpId, Outcome, Seq, Text};
use std::collections::BTreeSet;

/// How a read is compared with writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum By {
    /// By the write whose value it saw. Nothing is the same whether the key was deleted or never written.
    Tags,
    /// By the value that it saw. Writes of equal values are interchangeable.
    Values,
}

/// Whether the operations of one key are linearizable. `None` if this is still unknown after trying `budget` states. No
/// two times in the records may be equal.
#[must_use]
pub fn is_linearizable(records: &[&Record], by: By, budget: u64) -> Option<bool> {
    let mut accesses: Vec<Access> = records.iter().filter_map(|record| access(record, by)).collect();
    // The page's engine already has the code that sorts by a cached u64. Another sort would add 2 kB to it.
    accesses.sort_by_cached_key(|access| u64::from(access.invoked.0));
    OrderSearch {
        done: vec![0; accesses.len().div_ceil(64)],
        missing: accesses.iter().filter(|access| access.returned < NEVER).count(),
        accesses: &accesses,
        seen: BTreeSet::new(),
        budget,
    }
    .run()
}

/// The state of the key: its last write or its value.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct KeyState(Option<OpId>, Option<Text>);

/// An operation that took effect, or may have.
#[derive(Clone, Debug)]
struct Access {
    invoked: Seq,
    /// [`NEVER`] for an operation that need not have taken effect.
    returned: Seq,
    writes: bool,
    /// The state that a write leaves or that a read saw.
    state: KeyState,
}

const NEVER: Seq = Seq(u32::MAX);

/// Converts a record. `None` if the operation cannot matter: a write that failed, or a read without an answer.
fn access(record: &Record, by: By) -> Option<Access> {
    let written = record.operation.written();
    let writes = written.is_some();
    let (value, tag) = match written {
        Some(value) => (value, Some(record.op)),
        None => record.found()?,
    };
    let state = match by {
        By::Tags => KeyState(tag.filter(|_| value.is_some()), None),
        By::Values => KeyState(None, value.cloned()),
    };
    let returned = match &record.returned {
        Some((_, Outcome::Failed)) => return None,
        Some((when, Outcome::Ok { .. })) => when.seq,
        Some((_, Outcome::Unknown)) | None => NEVER,
    };
    Some(Access {
        invoked: record.invoked.seq,
        returned,
        writes,
        state,
    })
}

struct OrderSearch<'a> {
    /// All operations, sorted by start.
    accesses: &'a [Access],
    /// One bit per operation: whether it has taken effect on the current path.
    done: Vec<u64>,
    /// How many operations that ended successfully have not taken effect on the current path.
    missing: usize,
    /// The visited states: which operations have taken effect, and the state of the key.
    seen: BTreeSet<(Vec<u64>, KeyState)>,
    budget: u64,
}

/// An operation on the current path, and the state before it.
struct Taken {
    access: usize,
    before: KeyState,
}

impl OrderSearch<'_> {
    fn run(mut self) -> Option<bool> {
        let (mut state, mut path, mut from) = (KeyState::default(), Vec::new(), 0);
        while self.missing > 0 {
            if let Some(access) = self.next(&state, from) {
                let before = state.clone();
                self.take(access, true);
                if self.accesses[access].writes {
                    state = self.accesses[access].state.clone();
                }
                path.push(Taken { access, before });
                from = 0;
                if !self.seen.insert((self.done.clone(), state.clone())) {
                    from = self.accesses.len(); // this state was visited before
                }
                self.budget = self.budget.checked_sub(1)?;
            } else {
                let Some(Taken { access, before }) = path.pop() else {
                    return Some(false);
                };
                self.take(access, false);
                state = before;
                from = access + 1;
            }
        }
        Some(true)
    }

    /// The next operation from position `from` on that may take effect now: it matches the state, and no pending
    /// operation ended before it began.
    fn next(&self, state: &KeyState, from: usize) -> Option<usize> {
        let mut deadline = NEVER;
        for (i, access) in self.accesses.iter().enumerate() {
            if access.invoked > deadline {
                break;
            }
            if self.done[i / 64] >> (i % 64) & 1 == 1 {
                continue;
            }
            if i >= from && (access.writes || access.state == *state) {
                return Some(i);
            }
            deadline = deadline.min(access.returned);
        }
        None
    }

    fn take(&mut self, access: usize, takes: bool) {
        self.done[access / 64] ^= 1 << (access % 64);
        if self.accesses[access].returned < NEVER {
            self.missing = if takes { self.missing - 1 } else { self.missing + 1 };
        }
    }
}
