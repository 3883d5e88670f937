//! The lines of a simulated world. It hands them over as values, and they are only printed to be quoted.

use super::error::LineError;
use super::json::{LARGEST, Object};
use super::line::{Line, Service, TracedMessage};
use super::simple_format;
use raft_core::NodeId;
use raft_trace::{EnvelopeId, OpId, WorldTime};
use serde_json::value::RawValue;
use std::fmt::{self, Display, Formatter};

/// Something that a simulated world has seen a server do.
#[derive(Debug)]
pub struct SimulatedLine {
    /// When.
    pub at: WorldTime,
    /// Which server.
    pub server: NodeId,
    /// What it does.
    pub activity: Activity,
}

/// What a server does in a simulated world. Entries count from 1.
#[derive(Debug)]
#[allow(missing_docs, reason = "the variants say what their fields are")]
pub enum Activity {
    /// It reports its state, perhaps the first one since its start. The state is an object with the fields of `docs/TRACES.md`.
    Reports { state: Box<RawValue>, is_first: bool },
    /// It sends a message.
    Sends {
        to: NodeId,
        label: String,
        id: EnvelopeId,
    },
    /// It gets a message.
    Receives {
        from: NodeId,
        label: String,
        id: EnvelopeId,
    },
    /// A client's read arrives.
    BeginsRead(OpId),
    /// It answers a read from a state with all entries up to this index.
    AnswersRead { read: OpId, index: u64 },
    /// It tells a client that the write at this index is done.
    Acknowledges(u64),
}

impl SimulatedLine {
    /// The line, and the fields of its state if it has one. `None` if the state says that the server does not run.
    pub(crate) fn read(&self) -> Result<Option<(Line<'_>, Option<Object<'_>>)>, LineError> {
        let (server, at) = (self.server.0.to_string(), Some(self.at.0));
        let (message, service) = match self.activity {
            Activity::Reports { ref state, is_first } => {
                let object = serde_json::from_str(state.get()).map_err(|_| LineError::NoTerm)?;
                let Some(mut line) = simple_format::read_about(Some(server.into()), &object)? else {
                    return Ok(None);
                };
                (line.at, line.started) = (at, line.started || is_first);
                return Ok(Some((line, Some(object))));
            }
            Activity::Sends { to, ref label, id } => (Some(message(true, to, label, id)), None),
            Activity::Receives { from, ref label, id } => (Some(message(false, from, label, id)), None),
            Activity::BeginsRead(OpId(read)) => (None, Some(Service::Read(read.to_string()))),
            Activity::AnswersRead { read, index } => {
                let index = checked("answered", index)?;
                (None, Some(Service::Answered(read.0.to_string(), index)))
            }
            Activity::Acknowledges(index) => (None, Some(Service::Acked(checked("acked", index)?))),
        };
        let line = Line {
            server: server.into(),
            at,
            cluster: None,
            process: None,
            started: false,
            state: None,
            message,
            service,
            field_error: None,
        };
        Ok(Some((line, None)))
    }
}

fn message(sent: bool, peer: NodeId, label: &str, id: EnvelopeId) -> TracedMessage<'_> {
    TracedMessage {
        sent,
        peer: peer.0.to_string().into(),
        kind: label.into(),
        id: Some(id.0.to_string().into()),
        content: None,
    }
}

/// The index in the field with this name, unless it is too large for a trace.
fn checked(name: &'static str, index: u64) -> Result<i64, LineError> {
    let fitting = i64::try_from(index).ok().filter(|_| index <= LARGEST);
    fitting.ok_or_else(|| LineError::Number {
        name,
        found: index.to_string(),
    })
}

/// The same line in the format of `docs/TRACES.md`.
impl Display for SimulatedLine {
    #[rustfmt::skip] // a table
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        use Activity::*;
        let quoted = |label: &str| serde_json::Value::from(label);
        write!(f, r#"{{"t":{}.{:03},"s":{},"#, self.at.0 / 1_000, self.at.0 % 1_000, self.server.0)?;
        match &self.activity {
            Reports { state, is_first } => {
                let started = if *is_first { r#""started":true,"# } else { "" };
                write!(f, "{started}{}", state.get().trim_start_matches('{'))
            }
            Sends { to, label, id } => write!(f, r#""to":{},"msg":{},"id":{}}}"#, to.0, quoted(label), id.0),
            Receives { from, label, id } => write!(f, r#""by":{},"msg":{},"id":{}}}"#, from.0, quoted(label), id.0),
            BeginsRead(read) => write!(f, r#""read":{}}}"#, read.0),
            AnswersRead { read, index } => write!(f, r#""read":{},"answered":{index}}}"#, read.0),
            Acknowledges(index) => write!(f, r#""acked":{index}}}"#),
        }
    }
}
