//! Generates the page's TypeScript types for searches and programs. After a change of the Rust types, run these tests and commit the files that
//! they write.
#![allow(dead_code, reason = "only the page reads the fields")]

use crate::course::{Course, SAVES_ITSELF, StageReport, solution, stages};
use crate::js::watched_engine;
use raft_hunt::{FoundRun, SearchReport};
use raft_scenario::Program;
use raft_trace::typescript::Declarations;
use serde::Deserialize;
use ts_rs::{TS, TypeVisitor};

#[test]
fn the_committed_types_of_searches_are_up_to_date() {
    let mut types = Declarations::default();
    types.visit::<SearchReport>();
    types.assert_committed("search.ts", "raft-own", "");
}

#[test]
fn the_committed_types_of_programs_are_up_to_date() {
    let mut types = Declarations::default();
    types.import::<FoundRun>("search.ts");
    types.visit::<Course>();
    types.visit::<StageReport>();
    types.visit::<Call>();
    let comment =
        "From this stage on, a program saves its state itself. Before, the world does so after each call.";
    let constants = format!("\n/** {comment} */\nexport const SAVES_ITSELF = {SAVES_ITSELF};\n");
    types.assert_committed("own.ts", "raft-own", &constants);
}

#[test]
fn a_watched_program_prints_exactly_these_types() {
    let program = solution(1)
        .program
        .replace("me.votes = [me.id];", "me.votes = [me.id]; console.log(me.id);");
    let console = stages(&Program::new(&program, false, watched_engine))[0]
        .judge()
        .console;
    let read = |line: &raft_scenario::ConsoleLine| serde_json::from_str(&line.text).expect(&line.text);
    let records: Vec<CallRecord> = console.iter().map(read).collect();
    let first = &records[0];
    assert!(!first.changes.is_empty() && !first.sent.is_empty() && !first.printed.is_empty());
    assert!(records.iter().any(|record| record.from.is_some()));
}

/// One call of a function of the program.
#[derive(TS)]
#[ts(rename_all = "camelCase")]
struct Call {
    /// The event that led to the call: a message that arrived, a timer that fired, a command, or a start.
    seq: u32,
    at_us: u64,
    server: u32,
    /// The mistake that ended the call.
    mistake: Option<String>,
    #[ts(flatten)]
    record: CallRecord,
}

/// What `js/watch.js` prints after a call.
#[derive(Deserialize, TS)]
#[serde(deny_unknown_fields)]
struct CallRecord {
    /// `RequestVote`
    name: String,
    /// The server that sent the message, if the call is about one.
    from: Option<u32>,
    /// What the program got, as JavaScript: `{ term: 1, lastLogIndex: 0, lastLogTerm: 0 }`. Empty if it got only `me`.
    argument: String,
    /// What it returned, as JavaScript. Empty if nothing.
    returned: String,
    /// The lines that ran, in their order. A line can run several times.
    lines: Vec<u32>,
    changes: Vec<Change>,
    sent: Vec<Sent>,
    printed: Vec<Printed>,
}

/// What a line changed in `me`: `me.votedFor was 3, now 1`.
#[derive(Deserialize, TS)]
#[serde(deny_unknown_fields)]
struct Change {
    line: Option<u32>,
    /// `votedFor`, `log[2]`, `nextIndex[3]`
    name: String,
    /// As JavaScript; `undefined` if it was not there.
    was: String,
    now: String,
}

/// A message that the program sent with `send`.
#[derive(Deserialize, TS)]
#[serde(deny_unknown_fields)]
struct Sent {
    line: Option<u32>,
    to: u32,
    /// `RequestVote`, `AppendEntries` or `InstallSnapshot`
    kind: String,
    /// Its fields, as JavaScript.
    fields: String,
}

/// What a line printed with `console.log`.
#[derive(Deserialize, TS)]
#[serde(deny_unknown_fields)]
struct Printed {
    line: Option<u32>,
    text: String,
}
