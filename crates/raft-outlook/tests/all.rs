//! The tests of this crate. Those that need the engine are in `raft-session/tests/outlook.rs`.

mod answers;
mod every_retry;
mod every_run;
mod model;
mod retry_model;
