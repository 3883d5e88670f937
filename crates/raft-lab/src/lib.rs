//! What people and tests do with simulated clusters, on top of [`Run`], in four modules:
//!
//! * [`session`]: one run that a person plays, rewinds, steers and branches.
//! * [`view`]: what the page and the terminal show of a run.
//! * [`experiments`]: runs and random scenarios in bulk, with every property checked.
//! * [`diagnosis`]: why a cluster had no leader or made no progress, and what helps.
#![forbid(unsafe_code)]

pub mod diagnosis;
mod expected;
mod expected_logs;
pub mod experiments;
mod run;
pub mod session;
mod stale_read;
pub mod view;

pub use run::{MAX_EVENTS, Observer, Run, Totals};

#[cfg(test)]
mod typescript;
