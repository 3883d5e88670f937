//! `raft run --history`: the clients' operations as JSON Lines.

use raft_trace::linearizability::{History, Record};
use raft_trace::{ClientId, Outcome};
use serde::{Serialize, Serializer};
use std::io::{Result, Write};

/// One operation of a client.
#[derive(Serialize)]
struct Line<'a> {
    #[serde(serialize_with = "name")]
    client: ClientId,
    op: &'static str,
    key: &'a str,
    /// The value that a put writes.
    value: Option<&'a str>,
    invoke_us: u64,
    /// `None` if the outcome is unknown: such an operation can still take effect at any later time.
    return_us: Option<u64>,
    outcome: &'static str,
    /// The value that a get returned.
    result: Option<&'a str>,
}

fn name<S: Serializer>(client: &ClientId, serializer: S) -> std::result::Result<S::Ok, S::Error> {
    serializer.collect_str(client)
}

/// Writes each operation and its result as one line of JSON.
pub(crate) fn write(out: &mut impl Write, history: &History) -> Result<()> {
    for record in history.records() {
        serde_json::to_writer(&mut *out, &line(record))?;
        out.write_all(b"\n")?;
    }
    Ok(())
}

fn line(record: &Record) -> Line<'_> {
    let (op, value) = match record.operation.written() {
        Some(Some(value)) => ("put", Some(&**value)),
        Some(None) => ("del", None),
        None => ("get", None),
    };
    let (outcome, result, returned) = match &record.returned {
        Some((when, Outcome::Ok { value, .. })) => ("ok", value.as_deref(), Some(when)),
        Some((when, Outcome::Failed)) => ("failed", None, Some(when)),
        Some((_, Outcome::Unknown)) | None => ("unknown", None, None),
    };
    Line {
        client: record.client,
        op,
        key: record.operation.key(),
        value,
        invoke_us: record.invoked.at.0,
        return_us: returned.map(|when| when.at.0),
        outcome,
        result,
    }
}
