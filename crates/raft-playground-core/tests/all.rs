//! The tests of the core.

extern crate raft_playground_core as raft_core;

mod allocations;
mod paper;
mod rules;
mod schedules;
mod server;
mod support;
