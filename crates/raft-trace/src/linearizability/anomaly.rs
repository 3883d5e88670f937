//! Explains why a history is not linearizable: the smallest set of operations that contradict one another, and one
//! sentence.

use super::history::Record;
use crate::{OpId, Operation, Text, WorldTime};
use serde::Serialize;
use std::fmt;
use std::sync::Arc;

/// A read whose result is impossible in a linearizable history. Its `Display` text is one sentence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Anomaly {
    /// The read.
    pub read: Arc<Record>,
    /// What its result contradicts.
    pub although: Contradiction,
    /// Whether the write that was read was applied a second time.
    pub twice: bool,
    /// The ids of the operations that contradict one another. Without any one of them the others could be linearizable,
    /// provided that a write that was read but is not listed may have happened at any time.
    pub guilty: Vec<OpId>,
}

/// What contradicts the result of a read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all_fields = "camelCase")]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Contradiction {
    /// A later write had been acknowledged before the read began.
    Acknowledged {
        /// That write.
        write: Arc<Record>,
    },
    /// Another read had returned the result of a later write before this read began.
    Read {
        /// That earlier read.
        earlier: Arc<Record>,
    },
    /// The value comes from a write that failed and therefore had no effect.
    Failed {
        /// That write.
        write: Arc<Record>,
    },
    /// The value comes from a write that no client had begun.
    Unwritten,
}

impl fmt::Display for Anomaly {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Anomaly { read, although, .. } = self;
        let found = left(read);
        match found {
            Some(value) => write!(f, "{} returned {value} at {}", read.operation, ended(read))?,
            None => write!(f, "{} found no value at {}", read.operation, ended(read))?,
        }
        match although {
            Contradiction::Acknowledged { write } => {
                let (what, by) = match write.operation.clone() {
                    Operation::LeaderWrite { key, value } => {
                        let plain = match value {
                            Some(value) => Operation::Put { key, value },
                            None => Operation::Del { key },
                        };
                        (plain, " by the leader alone")
                    }
                    other => (other, ""),
                };
                write!(f, ", although {what} was acknowledged{by} at {}", ended(write))?;
                if let Some(value) = found.filter(|_| left(write) == found) {
                    write!(f, " and this {value} is from an earlier write")?;
                }
            }
            Contradiction::Read { earlier } => {
                let (who, at) = (earlier.client, ended(earlier));
                write!(f, ", although {who}'s {} had ", earlier.operation)?;
                match left(earlier) {
                    Some(value) => write!(f, "already returned the later value {value} at {at}")?,
                    None => write!(f, "already seen its later deletion at {at}")?,
                }
            }
            Contradiction::Failed { write } => write!(f, ", although {} failed", write.operation)?,
            Contradiction::Unwritten => f.write_str(", a value that no client had begun to write")?,
        }
        f.write_str(match self.twice {
            true => " (the write was applied twice).",
            false => ".",
        })
    }
}

/// The value of the key after this operation.
fn left(record: &Record) -> Option<&Text> {
    match record.operation.written() {
        Some(value) => value,
        None => record.found()?.0,
    }
}

fn ended(record: &Record) -> Milliseconds {
    let returned = record.returned.as_ref();
    Milliseconds(returned.map_or(record.invoked.at, |(when, _)| when.at))
}

/// Formats a time in whole milliseconds, like the other times in a report.
struct Milliseconds(WorldTime);

impl fmt::Display for Milliseconds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ms", self.0.0 / 1_000)
    }
}
