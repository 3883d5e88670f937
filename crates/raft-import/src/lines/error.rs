//! Why a line that looks like a line of a trace is none.

use std::fmt::{self, Display, Formatter};

/// What is wrong with a line. It prints as what was expected. A text in it is the JSON that was found, shortened.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants say what their fields are")]
pub enum LineError {
    /// Names stand in single quotes, as Python prints them.
    SingleQuotes,
    /// The object does not end.
    Incomplete,
    /// The state has no server.
    NoServer,
    /// The state has no term.
    NoTerm,
    /// The state has no role.
    NoRole,
    /// This is no role.
    Role(String),
    /// The field with this name is no whole number.
    Number { name: &'static str, found: String },
    /// `voters` is no list.
    Voters,
    /// `log` is no list. Without a text, it only begins like one.
    Log(Option<String>),
    /// The entry with this index has no term.
    Entry { index: u64, found: String },
    /// An entry is `{}`.
    EmptyEntry,
    /// `same` counts more entries than the line before had.
    Same { most: usize },
    /// A read is answered that has not begun.
    ReadNotBegun(String),
    /// `base` is no pair of an index and a term.
    Base,
    /// `from` is no index from `least` to `most`.
    From { least: u64, most: u64, found: u64 },
    /// The cluster has the most servers already, and this is one more.
    TooManyServers { most: usize, name: String },
    /// An event of etcd/raft lacks a part of the state.
    EtcdState,
}

impl Display for LineError {
    #[rustfmt::skip] // a table: one error, one sentence
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        use LineError::*;
        f.write_str("expected ")?;
        match self {
            SingleQuotes => f.write_str("JSON, with names in double quotes"),
            Incomplete => f.write_str("a complete JSON object"),
            NoServer => f.write_str("`s`, the server"),
            NoTerm => f.write_str("`term`, the server's current term"),
            NoRole => f.write_str("`role`: follower, candidate or leader"),
            Role(found) => write!(f, "`role` to be follower, candidate or leader, found {found}"),
            Number { name, found } => write!(f, "`{name}` to be a whole number, found {found}"),
            Voters => f.write_str("`voters` to be a list of servers"),
            Log(None) => f.write_str("`log` to be a list of [term, command]"),
            Log(Some(found)) => write!(f, "`log` to be a list of [term, command], found {found}"),
            Entry { index, found } => write!(f, "[term, command] at index {index} of `log`, found {found}"),
            EmptyEntry => f.write_str("[term, command] in `log`, found {}. Go prints no unexported fields: name them Term and Command"),
            Same { most } => write!(f, "`same` to be at most {most}, the number of known entries in the server's previous line"),
            ReadNotBegun(read) => write!(f, "an earlier line of this server in which read {read} begins"),
            Base => f.write_str("`base` to be [index, term] of the last entry in the snapshot"),
            From { least, most, found } => write!(f, "`from` to be between {least} and {most}, where the known log ends, found {found}"),
            TooManyServers { most, name } => write!(f, "at most {most} servers in a cluster, found one more: {name}"),
            EtcdState => f.write_str("an event of etcd/raft with `state`, `role` and `log`"),
        }
    }
}

impl std::error::Error for LineError {}
