//! What can go wrong with a process that answers in lines of JSON, and the sentences about it.

use std::fmt::{self, Display, Formatter};
use std::io;
use std::process::ExitStatus;
use std::sync::Arc;
use std::time::Duration;

/// How many letters of a line a sentence shows.
const SHOWN: usize = 400;

/// The beginning of a line, without anything that a terminal would carry out.
pub(crate) fn shown(line: &str) -> String {
    let mut letters = line
        .chars()
        .map(|letter| if letter.is_control() { ' ' } else { letter });
    let beginning: String = letters.by_ref().take(SHOWN).collect();
    beginning + letters.next().map_or("", |_| "…")
}

/// Why a command does not start.
#[derive(Debug)]
pub enum StartError {
    /// A quotation mark is not closed.
    OpenQuote,
    /// The command has no words.
    Empty,
    /// The system does not start the program.
    Spawn(SpawnError),
}

/// The system does not start a program.
#[derive(Clone, Debug)]
pub struct SpawnError {
    pub(crate) program: String,
    pub(crate) error: Arc<io::Error>,
}

/// Why a process gives no answer to an event, or one that is no object about this event.
#[derive(Clone, Debug)]
pub(crate) enum ProcessError {
    Ended(ExitStatus),
    ClosedOutput,
    EndlessLine,
    /// The first answer of the process is late.
    LateStart(Duration),
    Late(Duration),
    /// The same events had another answer before.
    Changed,
    NoObject,
    BrokenObject(Arc<serde_json::Error>),
    OtherServer(serde_json::Number),
}

impl Display for StartError {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        const EXPECTED: &str = "expected a command, such as './my-raft'";
        match self {
            StartError::OpenQuote => f.write_str("a quotation mark is not closed"),
            StartError::Empty => f.write_str(EXPECTED),
            StartError::Spawn(error) => write!(f, "{error}: {EXPECTED} or 'python3 my-raft.py'"),
        }
    }
}

impl std::error::Error for StartError {}

impl Display for SpawnError {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{} does not start: {}", self.program, self.error)
    }
}

impl Display for ProcessError {
    #[rustfmt::skip] // a table: one error, one sentence
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        use ProcessError::*;
        match self {
            Ended(status) => write!(f, "the program ended without an answer ({status})"),
            ClosedOutput => f.write_str("the program closed its standard output without an answer"),
            EndlessLine => f.write_str("the answer has more than 4 MB without a line break"),
            LateStart(timeout) => write!(f, "no answer within {} s. End each answer with a line break, and flush standard output. \
                If the program starts slowly, raise --timeout", timeout.as_secs()),
            Late(timeout) => write!(f, "no answer within {} s. \
                The program is hanging, or it has not printed and flushed a line for this event", timeout.as_secs()),
            Changed => f.write_str("the program has answered the same events differently before. Runs must be deterministic: \
                do not depend on clocks, randomness or hash map order, and forget everything about a server at Start"),
            NoObject => f.write_str("expected a JSON object. Print everything else to standard error"),
            BrokenObject(error) => write!(f, "expected one JSON object on one line: {error}"),
            OtherServer(other) => write!(f, "the answer is for server {other}. Print exactly one line for each event"),
        }
    }
}
