//! Programs of readers who write a Raft themselves (`protocol own`). `docs/OWN.md` describes their interface.
//!
//! * [`host`] and [`js`]: `raft-program`, which hosts a program, and a record of its calls.
//! * [`pipe`]: runs a program as a process.
//! * [`course`]: the stages in which a Raft grows, their solution, and the exam that decides whether a program passes one.
//! * [`library`]: runs a Raft library behind an adapter, and judges it. `docs/LIBRARIES.md` describes its interface.
//! * [`process`]: exchanges lines with a process, for `pipe` and `library`. Browsers have none of these three.

pub mod course;
pub mod js;
#[cfg(not(target_arch = "wasm32"))]
pub mod library;
#[cfg(not(target_arch = "wasm32"))]
pub mod pipe;
#[cfg(not(target_arch = "wasm32"))]
pub mod process;
#[cfg(test)]
mod typescript;

pub use raft_program::host;

// The files in `tests/` run in the program of the unit tests.
#[cfg(test)]
extern crate self as raft_own;
#[cfg(test)]
#[path = "../tests/all.rs"]
mod tests;
