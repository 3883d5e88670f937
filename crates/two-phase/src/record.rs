//! The records of the write-ahead log.

use crate::{Change, Decision, TransactionId};
use alloc::format;
use alloc::string::String;
use raft_core::{Command, Entry, Payload, Term};

/// A record in a server's log. It is stored as readable text, such as `prepared C1.7 x=1`, in an entry of term 0, because this protocol has
/// no terms.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Record {
    /// This server has locked the key and voted yes. From then on only the coordinator decides.
    Prepared(TransactionId, Change),
    /// The transaction is committed. In the coordinator's log, this record is the decision.
    Committed(TransactionId),
    /// The transaction is aborted.
    Aborted(TransactionId),
    /// All servers have the commit decision on disk, so no server will ask the coordinator for it again.
    Ended(TransactionId),
}

impl Record {
    /// The transaction that this record belongs to.
    #[must_use]
    pub fn transaction(&self) -> TransactionId {
        match self {
            Record::Prepared(id, _) | Record::Committed(id) | Record::Aborted(id) | Record::Ended(id) => *id,
        }
    }

    /// The decision that this record contains, if any.
    #[must_use]
    pub fn decision(&self) -> Option<Decision> {
        match self {
            Record::Committed(_) => Some(Decision::Commit),
            Record::Aborted(_) => Some(Decision::Abort),
            Record::Prepared(..) | Record::Ended(_) => None,
        }
    }

    /// The log entry for this record.
    #[must_use]
    pub fn encode(&self) -> Entry {
        let id = self.transaction();
        let text: String = match self {
            Record::Prepared(_, change) => format!("prepared {id} {change}"),
            Record::Committed(_) => format!("committed {id}"),
            Record::Aborted(_) => format!("aborted {id}"),
            Record::Ended(_) => format!("ended {id}"),
        };
        Entry {
            term: Term(0),
            payload: Payload::Command(Command::new(text.as_bytes())),
        }
    }

    /// Reads a record from a log entry. `None` if [`Record::encode`] did not create the entry.
    #[must_use]
    pub fn decode(entry: &Entry) -> Option<Record> {
        let Payload::Command(command) = &entry.payload else {
            return None;
        };
        let text = core::str::from_utf8(command.as_bytes()).ok()?;
        let (kind, rest) = text.split_once(' ')?;
        let (id, change) = match rest.split_once(' ') {
            Some((id, change)) => (id, Some(change)),
            None => (rest, None),
        };
        let id = transaction(id)?;
        match (kind, change) {
            ("prepared", Some(text)) => Some(Record::Prepared(id, parse_change(text)?)),
            ("committed", None) => Some(Record::Committed(id)),
            ("aborted", None) => Some(Record::Aborted(id)),
            ("ended", None) => Some(Record::Ended(id)),
            _ => None,
        }
    }
}

fn transaction(text: &str) -> Option<TransactionId> {
    let (client, number) = text.strip_prefix('C')?.split_once('.')?;
    let (client, number) = (client.parse().ok()?, number.parse().ok()?);
    let id = TransactionId { client, number };
    (format!("{id}") == text).then_some(id)
}

fn parse_change(text: &str) -> Option<Change> {
    if let Some(key) = text.strip_prefix("del ") {
        let (key, value) = (key.into(), None);
        return Some(Change { key, value });
    }
    let (key, value) = text.split_once('=')?;
    Some(Change {
        key: key.into(),
        value: Some(value.into()),
    })
}
