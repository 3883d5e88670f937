//! Searches for short runs that do harm, and shortens runs that do.
//!
//! * [`Hunt`] looks for the shortest run in which a rule of the protocol is missed.
//! * [`Around`] looks for faults and seeds that break a scenario of the user.
//! * [`tour`] looks for a wrong step of a program.
//! * [`shrink`] removes everything from a scenario that a violation does not need.
#![forbid(unsafe_code)]

mod around;
mod finding;
mod hunt;
mod label;
mod levels;
mod luck;
mod refereed;
mod report;
mod service;
mod shrink;
mod small_world;
mod trial;
mod wanted;

pub use around::{Around, Broken};
pub use finding::{Finding, NotedStep, Probe, Standard};
pub use hunt::{Found, Hunt, Progress, SEEDS};
pub use report::{FoundRun, SearchReport};
pub use shrink::{Shrunk, Test, commands, first_violation, property_to_keep, shrink, shrink_while};
pub use small_world::{
    Theme, Toured, Tried, rules_to_control, tour, try_around, try_program, violation_with_all_rules,
};
pub use trial::Trial;
pub use wanted::Wanted;
