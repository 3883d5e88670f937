//! Reads what other implementations of Raft print about themselves, one line of JSON after each step, as the events of this
//! project. So the same checks judge them. `docs/TRACES.md` describes the lines.
//!
//! A [`Reader`] takes each line through four steps. Each step has a folder:
//!
//! 1. `lines` finds the line in the output of a program, reads its fields, and keeps it with the other lines of its test.
//! 2. `clusters` begins when the test has ended. It finds out what the lines mean, and replays them as the events of each cluster.
//! 3. `rules` checks the states and the events.
//! 4. `verdict` has the result for each cluster: a [`JudgedRun`] with its findings.
//!
//! `recording` turns a run into what the page shows. A simulated world needs no reader: it gives its lines to [`judge_simulated`] as values.
//!
//! ```
//! let mut reader = raft_import::Reader::default();
//! reader.line(r#"{"s":1,"term":2,"role":"leader"}"#);
//! reader.line(r#"{"s":2,"term":2,"role":"leader"}"#);
//! reader.finish();
//! let runs = reader.ended();
//! assert_eq!(runs[0].line_of(runs[0].findings[0].seq), 2);
//! ```
#![forbid(unsafe_code)]

mod clusters;
mod lines;
mod options;
mod questions;
mod reader;
mod recording;
mod rules;
mod simulated;
mod verdict;
mod words;

// The files in `tests/` run in the program of the unit tests.
#[cfg(test)]
extern crate self as raft_import;
#[cfg(test)]
#[path = "../tests/all.rs"]
mod tests;

pub use lines::error::LineError;
pub use lines::failed_test::FailedTest;
pub use lines::simulated::{Activity, SimulatedLine};
pub use lines::split::{Lines, MOST_BYTES, TooLarge};
pub use options::Options;
pub use questions::{Answer, Answers, NoAnswer, Question};
pub use reader::Reader;
pub use recording::{Recorder, Recordings};
pub use rules::state_rules::{Observed, StateRules};
pub use simulated::judge_simulated;
pub use verdict::TraceVerdict;
pub use verdict::coverage::Coverage;
pub use verdict::finding::{Check, SafeStep, TraceFinding};
pub use verdict::run::{BrokenLine, Ending, JudgedRun, LineChange, Source};
pub use verdict::simulation::{FateKind, MessageFate, RecordedFault, Simulation};
pub use verdict::summary::Summary;
