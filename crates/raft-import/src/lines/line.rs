//! What one line of a trace says, whatever its format.

use super::error::LineError;
use raft_core::Role;
use std::borrow::Cow;

/// One line of a trace.
pub(crate) struct Line<'a> {
    /// The server that printed the line.
    pub(crate) server: Cow<'a, str>,
    /// The time in µs, from any start.
    pub(crate) at: Option<u64>,
    /// The cluster, if the line names it.
    pub(crate) cluster: Option<Cow<'a, str>>,
    /// Tells the starts of one server apart.
    pub(crate) process: Option<Cow<'a, str>>,
    /// Whether the server has just started.
    pub(crate) started: bool,
    /// The state of the server.
    pub(crate) state: Option<PrintedState<'a>>,
    /// A message that the server sent or received.
    pub(crate) message: Option<TracedMessage<'a>>,
    /// What the server does for a client.
    pub(crate) service: Option<Service>,
    /// Why a part of the line could not be read.
    pub(crate) field_error: Option<LineError>,
}

/// The first entries of the next `log` of a process. Several processes can share a pipe only with short lines.
pub(crate) struct LogPart<'a> {
    pub(crate) server: Cow<'a, str>,
    pub(crate) process: Option<Cow<'a, str>>,
    pub(crate) cluster: Option<Cow<'a, str>>,
    /// The entries as JSON, without the brackets around them.
    pub(crate) entries: &'a str,
}

/// A message of a logger with a server and a term, but no role.
pub(crate) struct WithoutRole<'a> {
    pub(crate) server: Cow<'a, str>,
    pub(crate) term: u64,
    /// Whether it has the field `s` of traces, or seems to say who leads.
    pub(crate) looks_like_state: bool,
}

/// What a server does for a client.
#[derive(Clone, Debug)]
pub(crate) enum Service {
    /// The read with this id arrives.
    Read(String),
    /// It answers this read from a state with all entries up to this index.
    Answered(String, i64),
    /// It tells a client that the write at this index is done.
    Acked(i64),
}

/// A role as it is printed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PrintedRole {
    Named(Role),
    /// A follower without a vote.
    Learner,
    Number(i16),
}

/// The state of a server.
pub(crate) struct PrintedState<'a> {
    pub(crate) term: u64,
    pub(crate) role: PrintedRole,
    /// The vote in this term, `Some(None)` if there is none yet, and `None` if the line does not say.
    pub(crate) vote: Option<Option<Cow<'a, str>>>,
    /// As the program counts.
    pub(crate) commit: Option<i64>,
    pub(crate) log: Logged<'a>,
    pub(crate) voters: Option<Vec<Cow<'a, str>>>,
}

/// What a line says about the log.
pub(crate) enum Logged<'a> {
    /// Nothing.
    Absent,
    /// Something that cannot be read.
    Unreadable,
    /// The entries as JSON, after the first `same` ones of the server's line before.
    Entries {
        bounds: Bounds,
        same: u64,
        entries: Cow<'a, str>,
    },
    /// Only the last index. The entries follow from the messages.
    Length(u64),
}

/// Where the printed entries begin, as the program counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Bounds {
    /// The index of the last entry that a snapshot replaced.
    pub(crate) base: i64,
    /// The term of that entry. 0 if there is none, or the line does not say.
    pub(crate) base_term: u64,
    /// The value of `from`.
    pub(crate) from: Option<u64>,
    /// Whether the line names a message. Then `from` may be its sender.
    pub(crate) names_message: bool,
}

impl Bounds {
    /// Whether the server has a snapshot.
    pub(crate) fn has_snapshot(&self) -> bool {
        self.base > 0 || self.base == 0 && self.base_term > 0
    }
}

/// What a line says about a message.
#[derive(Debug)]
pub(crate) struct TracedMessage<'a> {
    /// Whether the server sent it. Otherwise it received it.
    pub(crate) sent: bool,
    /// The server at the other end.
    pub(crate) peer: Cow<'a, str>,
    /// The name of its kind.
    pub(crate) kind: Cow<'a, str>,
    /// Tells equal messages apart.
    pub(crate) id: Option<Cow<'a, str>>,
    /// The content, if the trace shows it.
    pub(crate) content: Option<Content>,
}

impl TracedMessage<'_> {
    /// A copy that outlives its line.
    pub(crate) fn kept(&self) -> TracedMessage<'static> {
        TracedMessage {
            sent: self.sent,
            peer: self.peer.to_string().into(),
            kind: self.kind.to_string().into(),
            id: self.id.as_ref().map(|id| id.to_string().into()),
            content: self.content,
        }
    }
}

/// The content of a message, as etcd/raft traces it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Content {
    pub(crate) term: u64,
    /// The index and the term of the entry before the new ones, or of the last entry of a candidate.
    pub(crate) last: (u64, u64),
    /// How many entries it carries.
    pub(crate) entries: u64,
    pub(crate) commit: u64,
    pub(crate) refused: bool,
}
