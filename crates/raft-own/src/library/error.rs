//! What ends a run with a library early, and the sentences about it. Each names the event.

use crate::process::{ProcessError, StartError, shown};
use raft_trace::WorldTime;
use std::fmt::{self, Display, Formatter};
use std::process::ExitStatus;

/// Of what a process has printed before its end, so many last lines are shown.
const PRINTED: usize = 12;

const FOR_STAGES: &str = "this program leaves timers and messages to the simulator, so test it with `raft own --program`. \
    An adapter for a library answers Start with electionTimeout";

/// Why a run with a library does not go on.
#[derive(Debug)]
#[allow(missing_docs, reason = "the variants say what their fields are")]
pub enum AdapterError {
    /// The command does not start.
    Start(StartError),
    /// The program was written for the stages.
    ForStages,
    /// The scenario needs something that libraries do not offer.
    Unfit(String),
    /// The user wants no more runs.
    Stopped,
    /// The run has made so many steps by this time, and may make no more.
    TooLong(u64, WorldTime),
    /// The library has given up at this event, with this text.
    Panic { event: String, text: String },
    /// The process has ended at this event, and has printed these lines before.
    Ended {
        event: String,
        status: ExitStatus,
        printed: Vec<String>,
    },
    /// So many events came before this one within one election timeout.
    Flood { event: String, events: u64 },
    /// There is no answer to this event, or the world cannot use it.
    Nonsense {
        why: String,
        event: String,
        answer: String,
    },
    /// Two runs of one scenario differ first in the answer to this event.
    Changed { event: String, answers: [String; 2] },
}

impl AdapterError {
    pub(super) fn nonsense(why: String, event: &str, answer: &str) -> AdapterError {
        let (event, answer) = (event.into(), answer.into());
        AdapterError::Nonsense { why, event, answer }
    }
}

impl Display for AdapterError {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let (sentence, details): (String, Vec<(&str, &String)>) = match self {
            AdapterError::Start(error) => return error.fmt(f),
            AdapterError::TooLong(steps, at) => {
                return write!(
                    f,
                    "a run with a library has at most {steps} steps. This one was stopped at {} ms",
                    at.0 / 1_000
                );
            }
            AdapterError::Stopped => return f.write_str("the run was stopped"),
            AdapterError::ForStages => return f.write_str(FOR_STAGES),
            AdapterError::Unfit(what) => return write!(f, "a run with a library cannot have {what}"),
            AdapterError::Panic { event, text } => (
                format!("the library panicked: {}", shown(text)),
                vec![("event:  ", event)],
            ),
            AdapterError::Ended {
                event,
                status,
                printed,
            } => {
                let last = printed[printed.len().saturating_sub(PRINTED)..]
                    .iter()
                    .map(|line| ("printed:", line));
                (
                    ProcessError::Ended(*status).to_string(),
                    [("event:  ", event)].into_iter().chain(last).collect(),
                )
            }
            AdapterError::Flood { event, events } => (
                format!("the library floods the network: {events} events within one election timeout"),
                vec![("event:  ", event)],
            ),
            AdapterError::Nonsense { why, event, answer } => {
                (shown(why), vec![("event:  ", event), ("answer: ", answer)])
            }
            AdapterError::Changed {
                event,
                answers: [first, second],
            } => (
                ProcessError::Changed.to_string(),
                vec![("event:  ", event), ("answer: ", second), ("before: ", first)],
            ),
        };
        f.write_str(&sentence)?;
        let mut details = details.into_iter().filter(|(_, text)| !text.is_empty());
        details.try_for_each(|(name, text)| write!(f, "\n    {name} {}", shown(text)))
    }
}

impl std::error::Error for AdapterError {}
