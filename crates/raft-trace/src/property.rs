//! The safety properties that every run is checked for: the five of the paper's Figure 3, and others that the rest of
//! the paper implies.

use raft_core::Protects;
use serde::Serialize;
use std::fmt;

/// A property that every run must satisfy: one of Figure 3, or one that the rest of the paper implies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Property {
    /// At most one leader is elected in a term (§5.2).
    ElectionSafety,
    /// A leader never overwrites or deletes entries in its log. It only appends new entries (§5.3).
    LeaderAppendOnly,
    /// If two logs contain an entry with the same index and term, the logs are identical in all entries up to that
    /// index (§5.3).
    LogMatching,
    /// If an entry is committed in a term, it is present in the logs of the leaders of all later terms (§5.4).
    LeaderCompleteness,
    /// If a server has applied an entry at an index, no other server ever applies a different entry at that index
    /// (§5.4.3).
    StateMachineSafety,
    /// A server remembers after a crash or a loss of power what it has told other servers: its term, its vote and the
    /// entries that it acknowledged (§5.2, thesis 3.8).
    Durability,
    /// A linearizable read sees every write that was acknowledged before the read began (§8).
    ReadFreshness,
    /// A majority that is up and connected has a leader that lasts and serves clients (§5.2, §5.6).
    Progress,
    /// A client's operation takes effect at most once, no matter how often the client sends it (§8, thesis 6.3).
    ExactlyOnce,
    /// A server's term never decreases. After a crash it is at least the highest term that the server told others
    /// (§5.1).
    MonotonicTerm,
    /// A server votes for at most one candidate in a term (§5.2). Once the term has its leader, a vote for another
    /// server may change.
    OneVotePerTerm,
    /// While a server is running, its commit index never decreases, and entries that it knows to be committed stay in
    /// its log (Figure 2).
    MonotonicCommit,
    /// A committed entry is on the disks of a majority of the configuration that committed it, from the commit on
    /// (§5.3, thesis 3.8).
    QuorumDurability,
    /// Every majority of a configuration shares a server with every majority of the next one. A leader changes the
    /// configuration only after the previous change and an entry of its own term are committed (§6, thesis 4.1).
    ConfigurationOverlap,
    /// In two-phase commit, all servers reach the same decision about a transaction, and a transaction commits only if
    /// all servers voted for it.
    Atomicity,
    /// Each operation appears to take effect at a single instant between its start and its end (§8). Reads in modes
    /// that may return stale data are not checked.
    Linearizability,
}

impl Property {
    /// All properties. Those of Figure 3 come first, in the paper's order.
    pub const ALL: [Property; 16] = [
        Property::ElectionSafety,
        Property::LeaderAppendOnly,
        Property::LogMatching,
        Property::LeaderCompleteness,
        Property::StateMachineSafety,
        Property::Durability,
        Property::ReadFreshness,
        Property::Progress,
        Property::ExactlyOnce,
        Property::MonotonicTerm,
        Property::OneVotePerTerm,
        Property::MonotonicCommit,
        Property::QuorumDurability,
        Property::ConfigurationOverlap,
        Property::Atomicity,
        Property::Linearizability,
    ];

    /// The name in the scenario language: `ElectionSafety`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Property::ElectionSafety => "ElectionSafety",
            Property::LeaderAppendOnly => "LeaderAppendOnly",
            Property::LogMatching => "LogMatching",
            Property::LeaderCompleteness => "LeaderCompleteness",
            Property::StateMachineSafety => "StateMachineSafety",
            Property::Durability => "Durability",
            Property::ReadFreshness => "ReadFreshness",
            Property::Progress => "Progress",
            Property::ExactlyOnce => "ExactlyOnce",
            Property::MonotonicTerm => "MonotonicTerm",
            Property::OneVotePerTerm => "OneVotePerTerm",
            Property::MonotonicCommit => "MonotonicCommit",
            Property::QuorumDurability => "QuorumDurability",
            Property::ConfigurationOverlap => "ConfigurationOverlap",
            Property::Atomicity => "Atomicity",
            Property::Linearizability => "Linearizability",
        }
    }
}

/// What a rule protects, as a property.
impl From<Protects> for Property {
    fn from(protects: Protects) -> Property {
        match protects {
            Protects::ElectionSafety => Property::ElectionSafety,
            Protects::LogMatching => Property::LogMatching,
            Protects::LeaderCompleteness => Property::LeaderCompleteness,
            Protects::StateMachineSafety => Property::StateMachineSafety,
            Protects::QuorumDurability => Property::QuorumDurability,
            Protects::ReadFreshness => Property::ReadFreshness,
            Protects::ExactlyOnce => Property::ExactlyOnce,
            Protects::Progress => Property::Progress,
        }
    }
}

impl fmt::Display for Property {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
