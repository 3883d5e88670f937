//! What one line of a trace says, whatever its format.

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
    pub(crate) state: Option<State<'a>>,
    /// A message that the server sent or received.
    pub(crate) message: Option<TracedMessage<'a>>,
}

/// The state of a server.
pub(crate) struct State<'a> {
    pub(crate) term: u64,
    pub(crate) role: Role,
    /// The vote in this term, `Some(None)` if there is none yet, and `None` if the line does not say.
    pub(crate) vote: Option<Option<Cow<'a, str>>>,
    pub(crate) commit: Option<u64>,
    pub(crate) log: Logged<'a>,
    pub(crate) voters: Option<Vec<Cow<'a, str>>>,
}

/// What a line says about the log.
pub(crate) enum Logged<'a> {
    /// Nothing.
    Absent,
    /// The entries as JSON.
    Entries {
        /// The index and the term of the last entry that a snapshot replaced.
        base: Option<(u64, u64)>,
        /// The index of the first entry, if it does not follow from `base`.
        from: Option<u64>,
        entries: &'a str,
    },
    /// Only the last index. The entries follow from the messages.
    Length(u64),
}

/// What a line says about a message.
pub(crate) struct TracedMessage<'a> {
    /// Whether the server sent it. Otherwise it received it.
    pub(crate) sent: bool,
    /// The server at the other end.
    pub(crate) peer: Cow<'a, str>,
    /// The name of its kind.
    pub(crate) kind: Cow<'a, str>,
    /// Tells equal messages apart.
    pub(crate) id: Option<&'a str>,
    /// The content, if the trace shows it.
    pub(crate) content: Option<Content>,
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
