//! The bounds of a search.

use crate::state::{KINDS, MAX_MESSAGES, MAX_SERVERS};
use raft_core::{Config, NodeId};
use std::fmt;

/// A count in [`Bounds`] without a limit.
pub const UNLIMITED: u8 = u8::MAX;

/// The kinds of steps. Each kind can have a budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TransitionKind {
    /// An election timer fires.
    Timeout,
    /// A leader's heartbeat timer fires.
    Heartbeat,
    /// A client proposes a command to a leader.
    Propose,
    /// A server's oldest write becomes durable.
    Sync,
    /// A server loses power and every write that is not durable, and restarts.
    Crash,
    /// A message arrives.
    Deliver,
    /// A message is lost.
    Drop,
    /// A message is duplicated.
    Duplicate,
    /// A leader is told to transfer leadership (thesis 3.10).
    Transfer,
    /// A leader is told to change the configuration (thesis 4).
    Change,
    /// A server takes a snapshot of its committed entries (§7).
    Compact,
    /// A client reads from a server with ReadIndex (thesis 6.4).
    Read,
}

/// What a search covers. It visits every state that the cluster can reach without a step that exceeds a bound.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The number of servers, from 1 to 5.
    pub servers: u32,
    /// The highest term, at most 15.
    pub max_term: u64,
    /// The largest number of messages in flight, at most 8. It includes messages that wait until a write is durable.
    pub messages: u32,
    /// The number of commands that clients propose.
    pub entries: u8,
    /// The number of heartbeats that all leaders send together. Each heartbeat has its own number, so without a limit the number of
    /// states is infinite.
    pub heartbeats: u8,
    /// The number of crashes.
    pub crashes: u8,
    /// The number of lost messages.
    pub drops: u8,
    /// The number of duplicated messages.
    pub duplicates: u8,
    /// Whether a message can overtake an earlier one on the same link.
    pub reorder: bool,
    /// Whether every write is durable at once. Otherwise a write becomes durable in a step of its own, and a crash before that loses it.
    pub instant_disk: bool,
    /// Whether states that differ only in the ids of their servers count as one.
    pub symmetry: bool,
    /// The number of servers, counted from the last, that do not belong to the cluster at first.
    pub spare: u32,
    /// The number of times that a leader is told to transfer leadership.
    pub transfers: u8,
    /// The number of configuration changes that a leader is told to make. Each is tried in every form: add or remove any one server, or
    /// replace the voters by any other set.
    pub changes: u8,
    /// The number of snapshots.
    pub snapshots: u8,
    /// The number of ReadIndex reads, each at a leader or at a follower. Every read starts a round, so it cannot be [`UNLIMITED`].
    pub reads: u8,
    /// The configuration of the servers. The search ignores its `voters`, which follow from `servers` and `spare`, and every duration.
    pub config: Config,
}

impl Bounds {
    /// Elections and replication among three servers on a network that loses messages: three terms, one entry, one heartbeat and at most
    /// three messages in flight, which arrive in order on each link. Writes are durable at once and no server crashes. About 20 million
    /// states with symmetry reduction.
    #[must_use]
    pub fn lossy() -> Bounds {
        Bounds {
            servers: 3,
            max_term: 3,
            messages: 3,
            entries: 1,
            heartbeats: 1,
            crashes: 0,
            drops: UNLIMITED,
            duplicates: 0,
            reorder: false,
            instant_disk: true,
            symmetry: true,
            spare: 0,
            transfers: 0,
            changes: 0,
            snapshots: 0,
            reads: 0,
            config: Config::paper(Vec::new()),
        }
    }

    /// Every fault of disks and the network among three servers: two terms, one entry and at most three messages in flight. Messages can be
    /// lost or reordered, and one of them duplicated. One crash loses the writes that are not durable. No heartbeats. About 143 million
    /// states with symmetry reduction.
    #[must_use]
    pub fn rough() -> Bounds {
        Bounds {
            max_term: 2,
            heartbeats: 0,
            crashes: 1,
            duplicates: 1,
            reorder: true,
            instant_disk: false,
            ..Bounds::lossy()
        }
    }
}

impl fmt::Display for Bounds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "servers: {}, terms: {}", self.servers, self.max_term)?;
        write!(f, ", messages in flight: {}", self.messages)?;
        for (count, what) in [
            (self.entries, "commands"),
            (self.heartbeats, "heartbeats"),
            (self.crashes, "crashes"),
            (self.drops, "lost messages"),
            (self.duplicates, "duplicated messages"),
            (self.transfers, "leadership transfers"),
            (self.changes, "configuration changes"),
            (self.snapshots, "snapshots"),
            (self.reads, "reads"),
        ] {
            match count {
                0 => {}
                UNLIMITED => write!(f, ", {what}: any")?,
                _ => write!(f, ", {what}: {count}")?,
            }
        }
        if self.spare > 0 {
            write!(f, ", spare servers: {}", self.spare)?;
        }
        let Config {
            pre_vote,
            stickiness,
            rules,
            ..
        } = &self.config;
        for (holds, what) in [
            (self.reorder, "reordering"),
            (self.instant_disk, "instant disks"),
            (*pre_vote, "pre-vote"),
            (*stickiness, "leader stickiness"),
            (self.symmetry, "symmetry reduction"),
        ] {
            if holds {
                write!(f, ", {what}")?;
            }
        }
        rules
            .off()
            .try_for_each(|rule| write!(f, ", without {}", rule.name()))
    }
}

impl Bounds {
    /// Checks that a [`ModelState`](crate::state::ModelState) has room for everything within these bounds.
    ///
    /// # Panics
    /// When it has not.
    pub(crate) fn validate(&self) {
        let servers = 1..=MAX_SERVERS as u32;
        assert!(
            servers.contains(&self.servers),
            "{servers:?} servers are possible"
        );
        assert!(self.spare < self.servers, "the cluster needs at least one server");
        assert!(
            self.messages as usize <= MAX_MESSAGES,
            "at most {MAX_MESSAGES} messages are possible"
        );
        assert!(self.max_term <= 15, "at most 15 terms are possible");
        assert!(self.reads != UNLIMITED, "the number of reads needs a limit");
    }

    /// How many steps of each kind the cluster can take.
    pub(crate) fn budget(&self) -> [u8; KINDS] {
        let mut budget = [UNLIMITED; KINDS];
        for (kind, count) in [
            (TransitionKind::Heartbeat, self.heartbeats),
            (TransitionKind::Propose, self.entries),
            (TransitionKind::Crash, self.crashes),
            (TransitionKind::Drop, self.drops),
            (TransitionKind::Duplicate, self.duplicates),
            (TransitionKind::Transfer, self.transfers),
            (TransitionKind::Change, self.changes),
            (TransitionKind::Compact, self.snapshots),
            (TransitionKind::Read, self.reads),
        ] {
            budget[kind as usize] = count;
        }
        budget
    }

    pub(crate) fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.servers).map(NodeId)
    }

    /// The voters of the first configuration.
    pub(crate) fn voters(&self) -> impl Iterator<Item = NodeId> {
        self.ids().take((self.servers - self.spare) as usize)
    }
}
