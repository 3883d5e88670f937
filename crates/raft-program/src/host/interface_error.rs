//! What can be wrong in the answer of a program in any language, and the sentences about it.
//!
//! A broken rule of Raft is no error: the run goes on, and its checks name the rule.

use super::value::Value;
use raft_core::NodeId;
use std::fmt::{self, Display, Formatter};

/// An answer that the world cannot use. It ends the server's process.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants say what their fields are")]
pub enum InterfaceError {
    /// `role` is no role.
    Role(Value),
    /// `currentTerm` is no number.
    Term(Value),
    /// `currentTerm` is lower than it was.
    TermWentBack { old: u64, new: u64 },
    /// `votedFor` is neither a server nor `null`.
    Vote(Value),
    /// `commitIndex` is no number.
    CommitIndex(Value),
    /// `commitIndex` lies behind the end of the log.
    CommitBeyondLog { index: u64, end: u64 },
    /// `votes` holds something that is no server.
    Voter(Value),
    /// `nextIndex` or `matchIndex` of a peer is no number, or less than `least`.
    Progress {
        name: &'static str,
        peer: NodeId,
        least: u64,
        value: Value,
    },
    /// `logFrom` is no index from `least` to `most`.
    LogFrom { least: u64, most: u64, value: Value },
    /// A part of the entry at this place of a list is wrong.
    Entry {
        list: Name,
        place: u64,
        part: EntryPart,
        value: Value,
    },
    /// An entry names no servers, or one that a world with so many servers does not have.
    Members { servers: u32 },
    /// A snapshot includes entries behind the end of the log.
    SnapshotBeyondLog { index: u64, end: u64 },
    /// A snapshot has replaced entries, and is not saved.
    UnsavedSnapshot,
    /// A field of a message or a snapshot is not of the expected type.
    Field {
        of: Name,
        name: &'static str,
        expected: &'static str,
        value: Value,
    },
    /// The receiver of a message is no other server.
    Receiver(Value),
    /// There is no request of this kind.
    Kind(String),
    /// The program replies although it got no request.
    NoRequest,
    /// The program answers something that is no read.
    Read(Value),
    /// Messages multiply without end.
    Storm,
}

/// The name of something that a program has written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Name {
    /// A part of the server's state.
    State(&'static str),
    /// A message, or a part of one.
    Message(&'static str),
}

/// A part of an entry of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryPart {
    /// `term`
    Term,
    /// `command`
    Command,
    /// `servers`
    Servers,
}

/// The words in which the sentences about errors differ between kinds of programs.
#[derive(Clone, Copy, Debug)]
pub struct Wording {
    /// What stands before the name of a part of the state.
    pub me: &'static str,
    /// What a value is that is not there.
    pub missing: &'static str,
    /// How a program saves, as an order.
    pub save: &'static str,
    /// How a server becomes a text by mistake. It follows "A server is a number".
    pub texts: &'static str,
}

impl InterfaceError {
    /// The sentence about this error, without a full stop.
    #[must_use]
    pub fn sentence(&self, wording: &Wording) -> String {
        Sentence(self, wording).to_string()
    }
}

struct Sentence<'a>(&'a InterfaceError, &'a Wording);

impl Sentence<'_> {
    fn name(&self, f: &mut Formatter<'_>, name: Name) -> fmt::Result {
        match name {
            Name::State(name) => write!(f, "{}{name}", self.1.me),
            Name::Message(name) => f.write_str(name),
        }
    }
}

impl Display for Sentence<'_> {
    #[rustfmt::skip] // a table: one error, one sentence
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        use InterfaceError::*;
        let Wording { me, missing, save, texts } = self.1;
        match self.0 {
            Role(value) => write!(f, "{me}role is {value}, not follower, candidate or leader"),
            Term(value) => write!(f, "{me}currentTerm must be a number, but it is {value}"),
            TermWentBack { old, new } => write!(f, "{me}currentTerm went back from {old} to {new}"),
            Vote(value) => write!(f, "{me}votedFor is {value}, neither a server nor null"),
            CommitIndex(value) => write!(f, "{me}commitIndex must be an index, but it is {value}"),
            CommitBeyondLog { index, end } => write!(f, "{me}commitIndex is {index}, but the log ends at {end}"),
            Voter(value) => write!(f, "{me}votes must hold the numbers of servers, but it has {value}"),
            Progress { name, peer, least, value } => write!(f, "{me}{name}[{}] must be {least} or more, but it is {value}", peer.0),
            LogFrom { least, most, value } => write!(f, "logFrom must be an index from {least} to {most}, but it is {value}"),
            Entry { list, place, part, value } => {
                let needs = match part {
                    EntryPart::Term => "a term, but is",
                    EntryPart::Command => "the command as a string, but it is",
                    EntryPart::Servers => "the servers as a list, as in [1, 2, 3], but it is",
                };
                self.name(f, *list)?;
                write!(f, "[{place}] needs {needs} {value}")
            }
            Members { servers } => write!(f, "the servers in an entry must be some of 1 to {servers}"),
            SnapshotBeyondLog { index, end } => write!(f, "the snapshot has lastIncludedIndex {index}, but the log ends at {end}"),
            UnsavedSnapshot => write!(f, "{me}snapshot is not on disk, but the entries that it replaces are gone: {save}"),
            Field { of, name, expected, value } => {
                let value: &dyn Display = if matches!(value, Value::Missing) { missing } else { value };
                self.name(f, *of)?;
                write!(f, " needs {name}, a {expected}, but it is {value}")
            }
            Receiver(value @ Value::Text(_)) => write!(f, "send: there is no other server {value}. A server is a number{texts}"),
            Receiver(value) => write!(f, "send: there is no other server {value}"),
            Kind(kind) => write!(f, "there is no message \"{kind}\": send RequestVote, AppendEntries or InstallSnapshot"),
            NoRequest => f.write_str("only RequestVote, AppendEntries and InstallSnapshot have a reply"),
            Read(value) => write!(f, "answer: expected the number of a read, not {value}"),
            Storm => f.write_str("each message triggers more messages, thousands per second. \
                After a reply, send only to its sender, and only if it lacks entries"),
        }
    }
}
