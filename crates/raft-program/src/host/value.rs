//! Values as a program gives them.

use super::call::{Argument, joined};
use raft_core::NodeId;
use raft_scenario::limits;
use std::fmt::{self, Display, Formatter};

/// The largest term or index. It fits the integers of every language.
const LARGEST: u64 = i32::MAX as u64;

/// A value from a program that nobody has checked yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// The program has left it out.
    Missing,
    /// `null`.
    Null,
    /// A whole number that is not negative.
    Number(u64),
    /// Yes or no.
    Flag(bool),
    /// A text.
    Text(String),
    /// A list.
    List(Vec<Value>),
    /// An entry of a log: its term, command and servers. If it has own fields, the fourth value is the whole entry as a text of JSON.
    Entry(Box<[Value; 4]>),
    /// In AppendEntries: so many entries of the sender's log, behind `prevLogIndex`.
    InLog(u32),
    /// Anything else, as the program's language writes it.
    Other(String),
}

impl Value {
    pub(super) fn number(&self) -> Option<u64> {
        match *self {
            Value::Number(number @ ..=LARGEST) => Some(number),
            _ => None,
        }
    }

    pub(super) fn server(&self) -> Option<NodeId> {
        let id = self.number()? as u32;
        (1..=limits::SERVERS).contains(&id).then_some(NodeId(id))
    }

    pub(super) fn servers(&self) -> Option<Vec<NodeId>> {
        match self {
            Value::List(servers) => servers.iter().map(Value::server).collect(),
            _ => None,
        }
    }
}

impl Display for Value {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Value::Missing => f.write_str("undefined"),
            Value::Null => f.write_str("null"),
            Value::Number(number @ ..=LARGEST) => number.fmt(f),
            Value::Number(number) => write!(f, "{number} (more than {LARGEST})"),
            Value::Flag(flag) => flag.fmt(f),
            Value::Text(text) => Argument::Text(text.as_bytes()).fmt(f),
            Value::List(items) => joined(f, ['[', ']'], items, |f, item| item.fmt(f)),
            Value::Entry(fields) => write!(f, r#"{{"term":{},…}}"#, fields[0]),
            Value::InLog(count) => write!(f, "{count} entries of the log"),
            Value::Other(shown) => f.write_str(shown),
        }
    }
}
