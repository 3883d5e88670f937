//! Values as a program gives them, and the checks of their types.

use super::call::{Argument, joined};
use raft_core::{Command, Configuration, Entry, Index, NodeId, Payload, Snapshot, Term};
use raft_scenario::limits;
use std::fmt::{self, Display, Formatter};
use std::sync::Arc;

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
    /// An entry of a log: its term, command and servers.
    Entry(Box<[Value; 3]>),
    /// Anything else, as the program's language writes it.
    Other(String),
}

/// Gives the fields of a message or a snapshot. Each is asked for once, in the order of docs/OWN.md.
pub type Fields<'a> = &'a mut dyn FnMut(&'static str) -> Value;

/// The words in which the sentences about mistakes differ between kinds of programs.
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

    fn servers(&self) -> Option<Vec<NodeId>> {
        match self {
            Value::List(servers) => servers.iter().map(Value::server).collect(),
            _ => None,
        }
    }

    /// Reads an entry. The error follows its name.
    fn entry(&self) -> Result<Entry, String> {
        let no_term = || format!("needs a term, but is {self}");
        let Value::Entry(fields) = self else {
            return Err(no_term());
        };
        let [term, command, servers] = &**fields;
        let term = Term(term.number().ok_or_else(no_term)?);
        let payload = match (command, servers) {
            (Value::Text(command), _) => Payload::Command(Command::new(command.as_bytes())),
            (Value::Missing, Value::Missing) => Payload::Noop,
            (Value::Missing, _) => {
                let wrong = || format!("needs the servers as a list, as in [1, 2, 3], but it is {servers}");
                Payload::Configuration(Arc::new(Configuration::of(&servers.servers().ok_or_else(wrong)?)))
            }
            _ => return Err(format!("needs the command as a text, but it is {command}")),
        };
        Ok(Entry { term, payload })
    }
}

/// Reads the entries of the list with this name. The first of them has the place `first` there.
pub(super) fn entries(name: &dyn Display, first: u64, value: &[Value]) -> Result<Vec<Entry>, String> {
    let entry = |(place, one): (u64, &Value)| one.entry().map_err(|wrong| format!("{name}[{place}] {wrong}"));
    (first..).zip(value).map(entry).collect()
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
            Value::Other(shown) => f.write_str(shown),
        }
    }
}

/// Reads the fields of a message or a snapshot.
pub(super) struct Reader<'a> {
    /// What has these fields.
    pub(super) of: &'a str,
    pub(super) fields: Fields<'a>,
    pub(super) wording: &'a Wording,
}

impl Reader<'_> {
    #[cold]
    fn needs(&self, name: &str, kind: &str, value: &Value) -> String {
        let value: &dyn Display = match value {
            Value::Missing => &self.wording.missing,
            _ => value,
        };
        format!("{} needs {name}, a {kind}, but it is {value}", self.of)
    }

    pub(super) fn number(&mut self, name: &'static str) -> Result<u64, String> {
        let value = (self.fields)(name);
        value.number().ok_or_else(|| self.needs(name, "number", &value))
    }

    pub(super) fn optional(&mut self, name: &'static str) -> Result<Option<u64>, String> {
        let value = (self.fields)(name);
        match value.number() {
            None if !matches!(value, Value::Missing | Value::Null) => Err(self.needs(name, "number", &value)),
            number => Ok(number),
        }
    }

    pub(super) fn flag(&mut self, name: &'static str) -> Result<bool, String> {
        match (self.fields)(name) {
            Value::Flag(flag) => Ok(flag),
            value => Err(self.needs(name, "boolean", &value)),
        }
    }

    pub(super) fn entries(&mut self, name: &'static str) -> Result<Vec<Entry>, String> {
        match (self.fields)(name) {
            Value::List(value) if value.is_empty() => Ok(Vec::new()),
            Value::List(value) => entries(&name, 0, &value),
            value => Err(self.needs(name, "list", &value)),
        }
    }

    /// The world adds the configuration.
    pub(super) fn snapshot(&mut self) -> Result<Snapshot, String> {
        Ok(Snapshot {
            last_index: Index(self.number("lastIncludedIndex")?),
            last_term: Term(self.number("lastIncludedTerm")?),
            configuration: Arc::default(),
            data: match (self.fields)("data") {
                Value::Text(data) => data.into_bytes().into(),
                value => return Err(self.needs("data", "text", &value)),
            },
        })
    }
}
