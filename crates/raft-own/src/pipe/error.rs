//! What can go wrong with a process, and the sentences about it.

use super::answer::{FIELDS, shown};
use crate::host::{InterfaceError, Value, Wording};
use raft_core::NodeId;
use std::fmt::{self, Display, Formatter};
use std::io;
use std::process::ExitStatus;
use std::sync::Arc;
use std::time::Duration;

const WORDING: Wording = Wording {
    me: "",
    missing: "missing",
    texts: ", without quotation marks",
    save: "answer with \"save\":true",
};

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
    pub(super) program: String,
    pub(super) error: Arc<io::Error>,
}

/// Why an event has no answer that the world can use.
#[derive(Clone, Debug)]
pub(super) enum Error {
    /// The process does not start again.
    Spawn(SpawnError),
    Ended(ExitStatus),
    ClosedOutput,
    EndlessLine,
    /// The first answer of the process is late.
    LateStart(Duration),
    Late(Duration),
    /// The process has hung at this earlier event.
    Stopped(String),
    /// The same events had another answer before.
    Changed,
    NoObject,
    BrokenObject(Arc<serde_json::Error>),
    OtherServer(serde_json::Number),
    NoServer(NodeId),
    UnknownField(String),
    /// A message lacks its receiver or its kind.
    Unaddressed,
    /// The log begins with the entry that JavaScript has at place 0.
    TermZero,
    NoList(&'static str, Value),
    NoFlag(&'static str, Value),
    NotByPeer(&'static str, Value),
    Interface(InterfaceError),
}

impl From<InterfaceError> for Error {
    fn from(error: InterfaceError) -> Error {
        Error::Interface(error)
    }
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

impl Display for Error {
    #[rustfmt::skip] // a table: one error, one sentence
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        use Error::*;
        match self {
            Spawn(error) => error.fmt(f),
            Ended(status) => write!(f, "the program ended without an answer ({status})"),
            ClosedOutput => f.write_str("the program closed its standard output without an answer"),
            EndlessLine => f.write_str("the answer has more than 4 MB without a line break"),
            LateStart(timeout) => write!(f, "no answer within {} s. End each answer with a line break, and flush standard output. \
                If the program starts slowly, raise --timeout", timeout.as_secs()),
            Late(timeout) => write!(f, "no answer within {} s. \
                The program hangs, or it has not printed and flushed a line for this event", timeout.as_secs()),
            Stopped(event) => write!(f, "the program was stopped, because it did not answer {event}"),
            Changed => f.write_str("the program has answered the same events differently before. A run must repeat: \
                use no clock, chance or order of a hash map, and forget everything about a server at Start"),
            NoObject => f.write_str("expected a JSON object. Print everything else to standard error"),
            BrokenObject(error) => write!(f, "expected one JSON object on one line: {error}"),
            OtherServer(other) => write!(f, "the answer is for server {other}. Print exactly one line for each event"),
            NoServer(server) => write!(f, r#"the answer needs "server":{}, as in the event"#, server.0),
            UnknownField(name) => write!(f, r#""{}" means nothing to the world. An answer can have {}"#, shown(name), FIELDS.join(", ")),
            Unaddressed => f.write_str(r#"each message in send needs a receiver and a kind, as in {"to":2,"kind":"RequestVote",…}"#),
            TermZero => f.write_str("log begins with an entry of term 0. Leave it out: the first entry has index 1"),
            NoList(name, value) => write!(f, "{name} must be a list, but it is {value}"),
            NoFlag(name, value) => write!(f, "{name} must be true or false, but it is {value}"),
            NotByPeer(name, value) => write!(f, r#"{name} must hold a number for each peer, as in {{"2":1,"3":1}}, but it is {value}"#),
            Interface(error) => f.write_str(&error.sentence(&WORDING)),
        }
    }
}
