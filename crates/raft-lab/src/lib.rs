//! What people and tests do with simulated clusters, on top of [`Run`], in four modules:
//!
//! * [`session`]: one run that a person plays, rewinds, steers and branches.
//! * [`view`]: what the page and the terminal show of a run.
//! * [`experiments`]: runs and random scenarios in bulk, with every property checked.
//! * [`diagnosis`]: what went wrong in a run, which lines are the cause, and what helps.
#![forbid(unsafe_code)]

pub mod diagnosis;
mod expected;
mod expected_at_start;
mod expected_logs;
pub mod experiments;
mod orders;
mod run;
pub mod session;
mod shorten;
pub mod view;

pub use expected_at_start::missing_time_notes;
pub use run::{MAX_EVENTS, Observer, Run, Totals};
pub use shorten::shorten;

#[cfg(test)]
mod typescript;
