//! How a server differs after a step.

use raft_core::{Configuration, Index, Role, Term};
use raft_trace::WordedPayload;

/// A change of a server that its step does not imply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerChange {
    /// It is down.
    Stops,
    /// It is up again.
    Restarts,
    /// It has this role in this term.
    Becomes(Role, Term),
    /// It is in this later term.
    TermRises(Term),
    /// It is in this earlier term.
    TermFalls(Term),
    /// It no longer has these entries.
    Loses(EntryRange),
    /// The same, because others have taken their place.
    Discards(EntryRange),
    /// The same, because of a power failure.
    LosesUnsynced(EntryRange),
    /// The same, and its disk lies about what it has synced.
    LosesToLyingDisk(EntryRange),
    /// A power failure or a backup has brought back these entries, which it had earlier.
    Regains(EntryRange),
    /// It has created these entries.
    Appends(EntryRange),
    /// It has received these entries.
    Gets(EntryRange),
    /// Its commit index now covers these entries, as that of another server did before the step.
    MarksCommitted(EntryRange),
    /// It has this lower commit index.
    CommitFalls(Index),
    /// It uses this configuration.
    Reconfigures(Configuration),
    /// The same, in place of the joint configuration that led to it.
    LeavesJoint(Configuration),
}

/// Consecutive entries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryRange {
    /// The first of them.
    pub first: Index,
    /// The last of them.
    pub last: Index,
    /// Their term, if they share one.
    pub term: Option<Term>,
    /// The content of a single one.
    pub payload: Option<WordedPayload>,
}

impl EntryRange {
    /// One entry.
    #[must_use]
    pub fn single(index: Index, term: Term, payload: Option<WordedPayload>) -> EntryRange {
        EntryRange {
            first: index,
            last: index,
            term: Some(term),
            payload,
        }
    }
}
