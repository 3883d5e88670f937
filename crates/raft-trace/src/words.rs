//! The author's words for operations, as in `put lock=A as "Ann takes the lock"`. No event has them, so they change no fingerprint.

use crate::{OpId, Operation, Text};
use raft_core::Payload;
use serde::ser::{Serialize, SerializeStruct, Serializer};
use std::fmt;

/// The words of the operations that have begun in a run, ordered by their ids.
#[derive(Clone, Debug, Default)]
pub struct OperationWords(Vec<(OpId, Text)>);

impl OperationWords {
    /// Adds the words of the latest operation.
    pub fn add(&mut self, op: OpId, words: Text) {
        self.0.push((op, words));
    }

    /// The words of an operation, if it has any.
    #[must_use]
    pub fn get(&self, op: OpId) -> Option<Text> {
        let place = self.0.binary_search_by_key(&op.0, |(id, _)| id.0).ok()?;
        Some(self.0[place].1.clone())
    }

    /// The operation with this id, and its words.
    #[must_use]
    pub fn worded(&self, op: OpId, operation: Operation) -> WordedOperation {
        let words = self.get(op);
        WordedOperation { operation, words }
    }
}

/// The content of an entry, and the words of its operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WordedPayload {
    /// The content.
    pub payload: Payload,
    /// What the author calls it.
    pub words: Option<Text>,
}

/// An operation as people get to see it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct WordedOperation {
    /// What the client asks for.
    #[cfg_attr(feature = "ts", ts(flatten))]
    pub operation: Operation,
    /// What the author calls it.
    #[cfg_attr(feature = "ts", ts(type = "string", optional))]
    pub words: Option<Text>,
}

impl WordedOperation {
    /// Whether the operation only reads.
    #[must_use]
    pub fn reads(&self) -> bool {
        self.operation.reads()
    }

    /// For a picture: the words, or else the operation as in a scenario.
    #[must_use]
    pub fn label(&self) -> String {
        match &self.words {
            Some(words) => words.to_string(),
            None => self.operation.to_string(),
        }
    }
}

/// For a sentence: `“Ann takes the lock”`, or `put x=1`.
impl fmt::Display for WordedOperation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.words {
            Some(words) => write!(f, "“{words}”"),
            None => self.operation.fmt(f),
        }
    }
}

/// The fields of the operation, and `words`. Every frame has many operations, and `#[serde(flatten)]` is slow.
impl Serialize for WordedOperation {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Some(words) = &self.words else {
            return self.operation.serialize(serializer);
        };
        let kind = match self.operation {
            Operation::Put { .. } => "Put",
            Operation::Del { .. } => "Del",
            Operation::LeaderWrite { .. } => "LeaderWrite",
            Operation::Get { .. } => "Get",
            Operation::Read { .. } => "Read",
        };
        let mut fields = serializer.serialize_struct("Operation", 4)?;
        fields.serialize_field("type", kind)?;
        fields.serialize_field("key", self.operation.key())?;
        match &self.operation {
            Operation::Put { value, .. } => fields.serialize_field("value", value)?,
            Operation::LeaderWrite { value, .. } => fields.serialize_field("value", value)?,
            Operation::Read { mode, .. } => fields.serialize_field("mode", mode)?,
            Operation::Del { .. } | Operation::Get { .. } => {}
        }
        fields.serialize_field("words", words)?;
        fields.end()
    }
}
