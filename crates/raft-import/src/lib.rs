//! Reads what other implementations of Raft print about themselves, one line of JSON after each step, as the events of this
//! project. So the same checks judge them. `docs/TRACES.md` describes the lines.
//!
//! ```
//! let mut reader = raft_import::Reader::default();
//! reader.line(r#"{"s":1,"term":2,"role":"leader"}"#);
//! reader.line(r#"{"s":2,"term":2,"role":"leader"}"#);
//! reader.finish();
//! let runs = reader.ended();
//! let broken = runs[0].judge();
//! assert_eq!(runs[0].line_of(broken[0].seq), 2);
//! ```
#![forbid(unsafe_code)]

mod cluster;
mod contradiction;
mod entries;
mod error;
mod etcd;
mod judge;
mod lengths;
mod line;
mod marker;
mod messages;
mod object;
mod reader;
mod recording;
mod run;
mod server;
mod simple;
mod text;

pub use error::LineError;
pub use judge::JUDGED;
pub use reader::{BrokenLine, Reader};
pub use recording::Recordings;
pub use run::{Run, Step};
pub use text::Lines;
