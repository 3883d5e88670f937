//! A model checker for Raft: it visits every state that the real core can reach within given [`Bounds`].
//!
//! The model is a small cluster. Each server is the real [`raft_core::Raft`] with its disk. The rest of the state is the messages in
//! flight. From every state, the search takes every possible step: an election timer fires, a message arrives, is lost or is
//! duplicated, a write becomes durable, a client proposes a command, or a server loses power and restarts from its disk. The model has
//! no clock, so any of these steps can come next. In every state, the search checks the properties of Figure 3 in the Raft paper, and
//! that no server votes twice in one term. With [`Bounds::reads`], it also checks that no ReadIndex read is stale, and that
//! a majority has received an AppendEntries between the start of the latest read and its answer.
//!
//! Three techniques keep the search fast and small:
//!
//! * Every distinct server, message and step of the core is computed once, stored once and then referred to by number (`model`). A step
//!   changes only one server, so there are far fewer distinct servers than distinct clusters. A state of the cluster is a handful of
//!   numbers (`state`).
//! * States that differ only in the ids of their servers count as one state (`symmetry`). Of all permutations of a state, the search
//!   keeps the smallest. To permute a server, the model gives the permuted event to the permuted predecessor, so the core needs no code
//!   for permutation. The search panics if it finds that the core treats ids unequally; a debug build checks every step for this.
//! * The set of visited states stores 8 bytes per state (`tables`).
#![forbid(unsafe_code)]

mod bounds;
mod describe;
mod model;
mod permute;
mod properties;
mod search;
mod server;
mod state;
mod symmetry;
mod tables;

// The files in `tests/` run in the program of the unit tests.
#[cfg(test)]
extern crate self as raft_explore;
#[cfg(test)]
#[path = "../tests/all.rs"]
mod tests;

pub use bounds::{Bounds, UNLIMITED};
pub use properties::Violated;
pub use search::{Counterexample, Counts, ModelChecker, SearchOrder};
