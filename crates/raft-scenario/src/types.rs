//! The small types that commands and settings share.

use raft_core::{NodeId, Span};
use raft_trace::Endpoint;

/// Stands in a command for the server that leads when the command is carried out.
pub const LEADER: NodeId = NodeId(u32::MAX);

/// One direction between two different endpoints. At least one of them is a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Link {
    /// Messages from this endpoint …
    pub from: Endpoint,
    /// … to this one.
    pub to: Endpoint,
}

/// A share in millionths: 0 to 1,000,000.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ppm(pub u32);

impl Ppm {
    /// 100 %.
    pub const ALL: Ppm = Ppm(1_000_000);
}

/// How long a message travels or a disk works: `1ms..3ms`, or `1ms..3ms sometimes 2s..5s 0.1%`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Delay {
    /// How long it usually takes.
    pub usual: Span,
    /// How long it sometimes takes, and in which share of the cases.
    pub rare: Option<(Span, Ppm)>,
}

impl From<Span> for Delay {
    fn from(usual: Span) -> Delay {
        Delay { usual, rare: None }
    }
}

/// A bandwidth in bytes per second: 100 to 1,000,000,000.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rate(pub u32);

/// The server that a client asks first for a new operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Contact {
    /// The server that the client believes to be the leader: the one that it asked last or was referred to.
    Leader,
    /// A random server for each operation.
    Random,
    /// The server to which the client's link has the lowest latency, for each operation.
    Nearest,
}

/// How a disk behaves.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum DiskMode {
    /// `honest`: writes that it reports as synced are durable.
    #[default]
    Honest,
    /// `lies`: it reports writes as synced that a loss of power would still erase.
    Lies,
    /// `full`: it has no room for new writes. It still syncs earlier ones.
    Full,
}

/// What a server does while its disk writes and syncs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Storage {
    /// `parallel`: everything that does not depend on the write. A leader sends entries while it writes them (thesis
    /// 10.2.1).
    #[default]
    Parallel,
    /// `write-first`: a leader sends entries only when its own disk has them. Heartbeats and everything else go on.
    WriteFirst,
    /// `blocking`: nothing. Timers, heartbeats and received messages wait.
    Blocking,
}
