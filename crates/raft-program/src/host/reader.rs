//! Reads entries, messages and snapshots from the values of a program, and checks their types.

use super::interface_error::{EntryPart, InterfaceError, Name};
use super::value::Value;
use raft_core::{Command, Configuration, Entries, Entry, Index, Log, Payload, Snapshot, Term};
use std::sync::Arc;

/// Gives the fields of a message or a snapshot. Each is asked for once, in the order of docs/OWN.md.
pub type Fields<'a> = &'a mut dyn FnMut(&'static str) -> Value;

/// Reads the entries of a list. The first of them has the place `first` there.
pub(super) fn entries(list: Name, first: u64, values: &[Value]) -> Result<Vec<Entry>, InterfaceError> {
    let read = |(place, value)| {
        entry(value).map_err(|(part, value)| InterfaceError::Entry {
            list,
            place,
            part,
            value: value.clone(),
        })
    };
    (first..).zip(values).map(read).collect()
}

/// Reads an entry. The error has the wrong part, and the value to show.
fn entry(value: &Value) -> Result<Entry, (EntryPart, &Value)> {
    let Value::Entry(fields) = value else {
        return Err((EntryPart::Term, value));
    };
    let [term, command, servers, _] = &**fields;
    let term = Term(term.number().ok_or((EntryPart::Term, value))?);
    let payload = match (command, servers) {
        (Value::Text(command), _) => Payload::Command(Command::new(command.as_bytes())),
        (Value::Missing, Value::Missing) => Payload::Noop,
        (Value::Missing, _) => {
            let servers = servers.servers().ok_or((EntryPart::Servers, servers))?;
            Payload::Configuration(Arc::new(Configuration::of(&servers)))
        }
        _ => return Err((EntryPart::Command, command)),
    };
    Ok(Entry { term, payload })
}

/// Reads the fields of a message or a snapshot.
pub(super) struct Reader<'a> {
    /// What has these fields.
    pub(super) of: Name,
    pub(super) fields: Fields<'a>,
}

impl Reader<'_> {
    #[cold]
    fn needs(&self, name: &'static str, expected: &'static str, value: Value) -> InterfaceError {
        InterfaceError::Field {
            of: self.of,
            name,
            expected,
            value,
        }
    }

    pub(super) fn number(&mut self, name: &'static str) -> Result<u64, InterfaceError> {
        let value = (self.fields)(name);
        value.number().ok_or_else(|| self.needs(name, "number", value))
    }

    pub(super) fn optional(&mut self, name: &'static str) -> Result<Option<u64>, InterfaceError> {
        let value = (self.fields)(name);
        match value.number() {
            None if !matches!(value, Value::Missing | Value::Null) => Err(self.needs(name, "number", value)),
            number => Ok(number),
        }
    }

    pub(super) fn flag(&mut self, name: &'static str) -> Result<bool, InterfaceError> {
        match (self.fields)(name) {
            Value::Flag(flag) => Ok(flag),
            value => Err(self.needs(name, "boolean", value)),
        }
    }

    /// The entries of a request. The first one has this index in the sender's log.
    pub(super) fn entries(
        &mut self,
        name: &'static str,
        log: &Log,
        first: Index,
    ) -> Result<Entries, InterfaceError> {
        match (self.fields)(name) {
            Value::InLog(0) => Ok(Entries::NONE),
            Value::InLog(count) => Ok(log.entries(first, count)),
            Value::List(values) => Ok(entries(Name::Message(name), 0, &values)?.into()),
            value => Err(self.needs(name, "list", value)),
        }
    }

    /// The world adds the configuration.
    pub(super) fn snapshot(&mut self) -> Result<Snapshot, InterfaceError> {
        Ok(Snapshot {
            last_index: Index(self.number("lastIncludedIndex")?),
            last_term: Term(self.number("lastIncludedTerm")?),
            configuration: Arc::default(),
            data: match (self.fields)("data") {
                Value::Text(data) => data.into_bytes().into(),
                value => return Err(self.needs("data", "text", value)),
            },
        })
    }
}
