//! What can go wrong with a program that runs as a process, and the sentences about it.

use crate::host::{InterfaceError, Value, Wording};
use crate::process::{ProcessError, SpawnError, shown};
use raft_core::NodeId;
use std::fmt::{self, Display, Formatter};

const WORDING: Wording = Wording {
    me: "",
    missing: "missing",
    texts: ", without quotation marks",
    save: "answer with \"save\":true",
};

/// Why an event has no answer that the world can use.
#[derive(Clone, Debug)]
pub(super) enum Error {
    /// The process does not start again.
    Spawn(SpawnError),
    Process(ProcessError),
    /// The process has hung at this earlier event.
    Stopped(String),
    NoServer(NodeId),
    /// An answer has this field, which is none of those.
    UnknownField(String, &'static [&'static str]),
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

impl Display for Error {
    #[rustfmt::skip] // a table: one error, one sentence
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        use Error::*;
        match self {
            Spawn(error) => error.fmt(f),
            Process(error) => error.fmt(f),
            Stopped(event) => write!(f, "the program was stopped, because it did not answer {event}"),
            NoServer(server) => write!(f, r#"the answer needs "server":{}, as in the event"#, server.0),
            UnknownField(name, known) => write!(f, r#""{}" is unknown to the simulator. An answer can have {}"#, shown(name), known.join(", ")),
            Unaddressed => f.write_str(r#"each message in send needs a receiver and a kind, as in {"to":2,"kind":"RequestVote",…}"#),
            TermZero => f.write_str("log begins with an entry of term 0. Leave it out: the first entry has index 1"),
            NoList(name, value) => write!(f, "{name} must be a list, but it is {value}"),
            NoFlag(name, value) => write!(f, "{name} must be true or false, but it is {value}"),
            NotByPeer(name, value) => write!(f, r#"{name} must hold a number for each peer, as in {{"2":1,"3":1}}, but it is {value}"#),
            Interface(error) => f.write_str(&error.sentence(&WORDING)),
        }
    }
}
