//! The basic terms of the paper: servers, terms, indexes and roles.

use core::fmt;

macro_rules! number {
    ($(#[$doc:meta])* $name:ident($inner:ty)) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
        #[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(type = "number"))]
        pub struct $name(pub $inner);
    };
}
pub(crate) use number;

number! {
    /// The id of a server. `NodeId(1)` is shown as `S1`.
    NodeId(u32)
}
number! {
    /// A term: Raft's logical clock (§5.1). A server's term never decreases.
    Term(u64)
}
number! {
    /// A position in the log. The first entry has index 1. Index 0 means "before the first entry".
    Index(u64)
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.0)
    }
}

impl Term {
    /// The next term. `None` after the highest possible term. No cluster reaches that term, but any message can claim it.
    #[must_use]
    pub const fn next(self) -> Option<Term> {
        match self.0.checked_add(1) {
            Some(term) => Some(Term(term)),
            None => None,
        }
    }
}

impl Index {
    /// The next position.
    #[must_use]
    pub const fn next(self) -> Index {
        Index(self.0 + 1)
    }

    /// The position `n` entries later.
    #[must_use]
    pub(crate) const fn plus(self, n: usize) -> Index {
        Index(self.0 + n as u64)
    }

    /// The previous position. 0 stays 0.
    #[must_use]
    pub const fn prev(self) -> Index {
        Index(self.0.saturating_sub(1))
    }
}

/// The role of a server in its current term (§5.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Role {
    /// Answers requests and sends none.
    #[default]
    Follower,
    /// Asks the other servers whether it would get their votes, without raising its term (PreVote, thesis 9.6).
    PreCandidate,
    /// Asks the other servers for their votes.
    Candidate,
    /// Takes commands from clients and replicates them.
    Leader,
}

#[cfg(test)]
mod tests {
    use super::NodeId;
    use std::string::ToString;

    #[test]
    fn servers_are_called_s1_s2() {
        assert_eq!([NodeId(1), NodeId(12)].map(|id| id.to_string()), ["S1", "S12"]);
    }
}
