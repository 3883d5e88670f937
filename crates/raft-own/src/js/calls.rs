//! What a program has done in each call of a run, line by line. `host/watch.js` records it.

use raft_lab::Run;
use raft_program::js::watched_from;
use raft_scenario::Scenario;
use raft_trace::WorldTime;
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// Runs a scenario with a program in JavaScript, and returns the first 10,000 calls of its functions in a period. The run is the usual one, but
/// much slower in that period.
#[must_use]
pub fn calls(scenario: &Scenario, period: RangeInclusive<WorldTime>) -> Vec<Call> {
    let (from, until) = period.into_inner();
    let begun = Arc::new(AtomicBool::new(from.0 == 0));
    let mut scenario = scenario.clone();
    if let Some(program) = &mut scenario.program {
        let begun = begun.clone();
        program.engine = Arc::new(move |program| watched_from(program, begun.clone()));
    }
    let mut run = Run::new(&scenario);
    if let Some(before) = from.0.checked_sub(1) {
        run.until(WorldTime(before).min(scenario.ends_at()));
        begun.store(true, Ordering::Relaxed);
    }
    run.until(until.min(scenario.ends_at()));
    let mut calls: Vec<Call> = Vec::new();
    for line in run.console() {
        let (seq, at_us, server) = (line.cause.0, line.at.0, line.server.0);
        if !line.is_error {
            let call = |record| Call {
                seq,
                at_us,
                server,
                error: None,
                record,
            };
            calls.extend(serde_json::from_str(&line.text).ok().map(call));
        } else if let Some(last) = calls
            .last_mut()
            .filter(|last| (last.seq, last.server) == (seq, server))
        {
            last.error = Some(line.text);
        }
    }
    calls
}

/// One call of a function of the program.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Call {
    /// The event that led to the call: a message that arrived, a timer that fired, or a command. One event can lead to several calls.
    pub seq: u32,
    /// When, in µs.
    pub at_us: u64,
    /// Whose function ran.
    pub server: u32,
    /// The error that ended the call.
    pub error: Option<String>,
    /// What the function did.
    #[serde(flatten)]
    pub record: CallRecord,
}

/// What a function got and did. A line is `None` only in a call that runs thousands of them.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CallRecord {
    /// `RequestVote`
    pub name: String,
    /// The server that sent the message, if the call is about one.
    pub from: Option<u32>,
    /// What the program got, as JavaScript: `{ term: 1, lastLogIndex: 0, lastLogTerm: 0 }`. Empty if it got only `me`.
    pub argument: String,
    /// What it returned, as JavaScript. Empty if nothing.
    pub returned: String,
    /// The line in which the function begins.
    pub first_line: Option<u32>,
    /// The last line that ran in the function itself, not in one that it called. If it has returned a reply, that is the `return`.
    pub last_line: Option<u32>,
    /// The lines that ran, in their order. A line can run several times.
    pub lines: Vec<u32>,
    /// What it changed in `me`, in this order.
    pub changes: Vec<Change>,
    /// The requests that it sent, in this order.
    pub sent: Vec<Sent>,
    /// What else it asked of the world, in this order.
    pub asked: Vec<Asked>,
    /// What it printed.
    pub printed: Vec<Printed>,
}

/// What a line changed in `me`: `me.votedFor was 3, now 1`.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Change {
    /// Where.
    pub line: Option<u32>,
    /// `votedFor`, `log[2]`, `nextIndex[3]`
    pub name: String,
    /// As JavaScript; `undefined` if it was not there.
    pub was: String,
    /// The same for the new value.
    pub now: String,
}

/// A message that the program sent with `send`.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Sent {
    /// Where.
    pub line: Option<u32>,
    /// Its receiver.
    pub to: u32,
    /// `RequestVote`, `AppendEntries` or `InstallSnapshot`
    pub kind: String,
    /// Its fields, as JavaScript.
    pub fields: String,
}

/// A call of `save`, `resetElectionTimer` or `answer`.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Asked {
    /// Where.
    pub line: Option<u32>,
    /// Which of them.
    pub name: Ask,
    /// The read that it answers.
    pub read: Option<u32>,
}

/// A function of the world, but `send`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
#[allow(missing_docs, reason = "docs/OWN.md describes them")]
pub enum Ask {
    Save,
    ResetElectionTimer,
    Answer,
}

/// What a line printed with `console.log`. What the world remarks after the function has no line.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Printed {
    /// Where.
    pub line: Option<u32>,
    /// What.
    pub text: String,
}
