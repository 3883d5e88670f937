//! Ids of events, messages, clients and operations, and other small types that most modules use.

use raft_core::{Duration, NodeId};
use serde::Serialize;
use std::fmt;
use std::ops::{Add, Sub};
use std::sync::Arc;

macro_rules! number {
    ($(#[$doc:meta])* $name:ident($inner:ty)) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
        #[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(type = "number"))]
        pub struct $name(pub $inner);
    };
}

number! {
    /// The position of an event in the trace, from 0.
    Seq(u32)
}
number! {
    /// A time in the simulated world, in µs since the start of the run. In addition, every server has its own clock.
    WorldTime(u64)
}
number! {
    /// A message on the network, numbered from 0 in the order of sending. A duplicate has its own id.
    MessageId(u32)
}
number! {
    /// The content of a library's message. The library chooses this number, and keeps the content. A duplicate has the same one.
    EnvelopeId(u32)
}
number! {
    /// A client. `ClientId(1)` is shown as `C1`.
    ClientId(u32)
}
number! {
    /// An operation of a client. All operations are numbered together from 0, in the order in which they began.
    OpId(u32)
}

impl OpId {
    /// The first number of operations from before the run. No run has so many operations of its own.
    pub const BEFORE_RUN: u32 = 1 << 31;
}

impl ClientId {
    /// Stands for all clients from before the run.
    pub const BEFORE_RUN: ClientId = ClientId(0);

    /// No client has a higher id, so higher ones can tell apart the sessions of a client.
    const SESSIONS: u32 = 1_000;

    /// The name under which the servers know this client's operations that take turns (thesis 6.3). A client with
    /// several operations under way needs a session for each one. The first session has the client's own name.
    #[must_use]
    pub const fn session(self, number: u32) -> ClientId {
        ClientId(self.0 + number * ClientId::SESSIONS)
    }

    /// The client that has this session.
    #[must_use]
    pub const fn of_session(self) -> ClientId {
        ClientId(self.0 % ClientId::SESSIONS)
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "C{}", self.0)
    }
}

impl Add<Duration> for WorldTime {
    type Output = WorldTime;
    fn add(self, d: Duration) -> WorldTime {
        WorldTime(self.0 + d.0)
    }
}

impl Sub for WorldTime {
    type Output = Duration;
    fn sub(self, earlier: WorldTime) -> Duration {
        Duration(self.0 - earlier.0)
    }
}

/// The protocol that the servers run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Protocol {
    /// Raft.
    #[default]
    Raft,
    /// Two-phase commit. S1 is the coordinator, and all servers participate.
    TwoPhaseCommit,
}

impl Protocol {
    /// The name in the scenario language.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Protocol::Raft => "raft",
            Protocol::TwoPhaseCommit => "two-phase-commit",
        }
    }
}

/// A sender or receiver of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Endpoint {
    /// A server.
    Server(NodeId),
    /// A client.
    Client(ClientId),
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Endpoint::Server(id) => id.fmt(f),
            Endpoint::Client(id) => id.fmt(f),
        }
    }
}

/// Serializes the name as it is shown: `"S1"`, `"C2"`.
impl Serialize for Endpoint {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// How an operation ended for its client.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(tag = "type", rename_all_fields = "camelCase")]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Outcome {
    /// The operation succeeded.
    Ok {
        /// The value that a get read. `None` for a missing key and for other operations.
        #[cfg_attr(feature = "ts", ts(type = "string | null"))]
        value: Option<Text>,
        /// The write that left the state that a get read, whether it left a value or deleted it. `None` if the key was
        /// never written, and for other operations.
        tag: Option<OpId>,
    },
    /// The operation had no effect and never will: every request was refused.
    Failed,
    /// The operation may have taken effect or may still do so: at least one request was not answered.
    Unknown,
}

/// A key or a value: 1–32 characters of `[A-Za-z0-9_.-]`. The scenario parser enforces this.
pub type Text = Arc<str>;

/// A running timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerState {
    /// When it was set.
    pub set_at: WorldTime,
    /// When it will fire.
    pub deadline: WorldTime,
}
