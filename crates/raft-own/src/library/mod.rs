//! Runs a library that was not written for the stages. An *adapter* puts it behind the lines of `docs/LIBRARIES.md`.
//!
//! The world is the usual one, but it reads no message. The states that the adapter reports form a trace, and the judge of traces checks it.
//!
//! * `run` runs one scenario and judges it. `faults` has the random scenarios, and `unfit` refuses others that a library cannot run.
//! * `driver` steps the world. `progress` judges whether it commits between its faults, and `witness` notes these for the page.
//!   `delivery` tells `progress` whether the network and the disks were good enough.
//! * `host` stands between the world and the `adapter`. It sends each `event`, reads the `answer`, and keeps the `connections`.

mod adapter;
mod answer;
mod connections;
mod delivery;
mod driver;
mod error;
mod event;
mod faults;
mod host;
mod progress;
mod run;
mod unfit;
mod witness;

pub use adapter::Adapter;
pub use error::AdapterError;
pub use progress::ProgressNotJudged;
pub use run::{FindingKind, LibraryFinding, LibraryNote, LibraryRun, as_test};
