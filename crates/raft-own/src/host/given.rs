//! Values as a program gives them, and the checks of their types.

use super::call::{Field, joined};
use raft_core::{Command, Configuration, Entry, Index, NodeId, Payload, Snapshot, Term};
use raft_scenario::limits;
use std::fmt::{self, Display, Formatter};
use std::sync::Arc;

/// The largest term or index. It fits the integers of every language.
const LARGEST: u64 = i32::MAX as u64;

/// A value from a program that nobody has checked yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Given {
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
    List(Vec<Given>),
    /// An entry of a log: its term, command and servers.
    Entry(Box<[Given; 3]>),
    /// Anything else, as the program's language writes it.
    Other(String),
}

/// Gives the fields of a message or a snapshot. Each is asked for once, in the order of docs/OWN.md.
pub type Fields<'a> = &'a mut dyn FnMut(&'static str) -> Given;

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

impl Given {
    pub(super) fn number(&self) -> Option<u64> {
        match *self {
            Given::Number(number @ ..=LARGEST) => Some(number),
            _ => None,
        }
    }

    pub(super) fn server(&self) -> Option<NodeId> {
        let id = self.number()? as u32;
        (1..=limits::SERVERS).contains(&id).then_some(NodeId(id))
    }

    fn servers(&self) -> Option<Vec<NodeId>> {
        match self {
            Given::List(servers) => servers.iter().map(Given::server).collect(),
            _ => None,
        }
    }

    /// Reads an entry. The error follows its name.
    fn entry(&self) -> Result<Entry, String> {
        let no_term = || format!("needs a term, but is {self}");
        let Given::Entry(fields) = self else {
            return Err(no_term());
        };
        let [term, command, servers] = &**fields;
        let term = Term(term.number().ok_or_else(no_term)?);
        let payload = match (command, servers) {
            (Given::Text(command), _) => Payload::Command(Command::new(command.as_bytes())),
            (Given::Missing, Given::Missing) => Payload::Noop,
            (Given::Missing, _) => {
                let wrong = || format!("needs the servers as a list, as in [1, 2, 3], but it is {servers}");
                Payload::Configuration(Arc::new(Configuration::of(&servers.servers().ok_or_else(wrong)?)))
            }
            _ => return Err(format!("needs the command as a text, but it is {command}")),
        };
        Ok(Entry { term, payload })
    }
}

/// Reads the entries of the list with this name. The first of them has the place `first` there.
pub(super) fn entries(name: &dyn Display, first: u64, given: &[Given]) -> Result<Vec<Entry>, String> {
    let entry = |(place, one): (u64, &Given)| one.entry().map_err(|wrong| format!("{name}[{place}] {wrong}"));
    (first..).zip(given).map(entry).collect()
}

impl Display for Given {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Given::Missing => f.write_str("undefined"),
            Given::Null => f.write_str("null"),
            Given::Number(number @ ..=LARGEST) => number.fmt(f),
            Given::Number(number) => write!(f, "{number} (more than {LARGEST})"),
            Given::Flag(flag) => flag.fmt(f),
            Given::Text(text) => Field::Text(text.as_bytes()).fmt(f),
            Given::List(items) => joined(f, ['[', ']'], items, |f, item| item.fmt(f)),
            Given::Entry(fields) => write!(f, r#"{{"term":{},…}}"#, fields[0]),
            Given::Other(shown) => f.write_str(shown),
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
    fn needs(&self, name: &str, kind: &str, given: &Given) -> String {
        let given: &dyn Display = match given {
            Given::Missing => &self.wording.missing,
            _ => given,
        };
        format!("{} needs {name}, a {kind}, but it is {given}", self.of)
    }

    pub(super) fn number(&mut self, name: &'static str) -> Result<u64, String> {
        let given = (self.fields)(name);
        given.number().ok_or_else(|| self.needs(name, "number", &given))
    }

    pub(super) fn optional(&mut self, name: &'static str) -> Result<Option<u64>, String> {
        let given = (self.fields)(name);
        match given.number() {
            None if !matches!(given, Given::Missing | Given::Null) => Err(self.needs(name, "number", &given)),
            number => Ok(number),
        }
    }

    pub(super) fn flag(&mut self, name: &'static str) -> Result<bool, String> {
        match (self.fields)(name) {
            Given::Flag(flag) => Ok(flag),
            given => Err(self.needs(name, "boolean", &given)),
        }
    }

    pub(super) fn entries(&mut self, name: &'static str) -> Result<Vec<Entry>, String> {
        match (self.fields)(name) {
            Given::List(given) if given.is_empty() => Ok(Vec::new()),
            Given::List(given) => entries(&name, 0, &given),
            given => Err(self.needs(name, "list", &given)),
        }
    }

    /// The world adds the configuration.
    pub(super) fn snapshot(&mut self) -> Result<Snapshot, String> {
        Ok(Snapshot {
            last_index: Index(self.number("lastIncludedIndex")?),
            last_term: Term(self.number("lastIncludedTerm")?),
            configuration: Arc::default(),
            data: match (self.fields)("data") {
                Given::Text(data) => data.into_bytes().into(),
                given => return Err(self.needs("data", "text", &given)),
            },
        })
    }
}
