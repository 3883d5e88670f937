//! What people and tests do with simulated clusters, in four modules:
//!
//! * [`session`]: one run that a person plays, rewinds, steers and branches.
//! * [`view`]: what the page and the terminal show of a run.
//! * [`experiments`]: runs and random scenarios in bulk, with every property checked.
//! * [`diagnosis`]: why a cluster had no leader or made no progress, and what helps.
#![forbid(unsafe_code)]

pub mod diagnosis;
mod expected;
pub mod experiments;
pub mod session;
pub mod view;

#[cfg(test)]
mod typescript;
