//! Hosts a user's program as the servers of a run (`protocol own`). `docs/OWN.md` describes its interface.
//!
//! * [`host`]: what the world tells a program, and the checks of what it answers, in any language.
//! * [`js`]: runs a program in JavaScript with QuickJS, natively and in browsers.

pub mod host;
pub mod js;
#[cfg(not(target_arch = "wasm32"))]
pub mod stopwatch;

// The files in `tests/` run in the program of the unit tests.
#[cfg(test)]
extern crate self as raft_program;
#[cfg(test)]
#[path = "../tests/all.rs"]
mod tests;
