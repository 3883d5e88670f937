//! Reads what other implementations of Raft print about themselves, one line of JSON after each step, as the events of this
//! project. So the same checks judge them. `docs/TRACES.md` describes the lines.
//!
//! The way of a line:
//!
//! 1. `text`, `unwrap` and `scan` find it in the output, and `simple` or `etcd` reads its fields.
//! 2. `program` gives it to the `transcript` of its test, which keeps it as a `row`.
//! 3. When the test has ended, `reading` finds out what the rows mean: `roles`, `lives`, `moments`, `style` and `order`.
//! 4. `cluster` turns the rows into the events of a `run`. `judge`, `state_rules` and `reads` check them, and `ending` describes a failure.
//! 5. `recording` turns the run into what the page shows.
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

mod cluster;
mod contradiction;
mod coverage;
mod ending;
mod entries;
mod error;
mod etcd;
mod failure;
mod finding;
mod judge;
mod lengths;
mod line;
mod lists;
mod lives;
mod marker;
mod messages;
mod moments;
mod object;
mod options;
mod order;
mod program;
mod reader;
mod reading;
mod reads;
mod recording;
mod roles;
mod row;
mod run;
mod scan;
mod server;
mod simple;
mod simulation;
mod state_rules;
mod style;
mod summary;
mod text;
mod together;
mod transcript;
mod unwrap;
mod verdict;

// The files in `tests/` run in the program of the unit tests.
#[cfg(test)]
extern crate self as raft_import;
#[cfg(test)]
#[path = "../tests/all.rs"]
mod tests;

pub use coverage::Coverage;
pub use ending::Ending;
pub use error::LineError;
pub use failure::TestFailure;
pub use finding::{Check, Finding};
pub use options::Options;
pub use reader::Reader;
pub use recording::{Recorder, Recordings};
pub use run::{BrokenLine, Run, Source, Step};
pub use simulation::{FateKind, Fault, MessageFate, Simulation};
pub use state_rules::{Observed, StateRules};
pub use style::{Answer, Answers, NoAnswer, Question};
pub use summary::Summary;
pub use text::{Lines, MOST_BYTES, TooLarge};
pub use verdict::Verdict;
