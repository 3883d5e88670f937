//! Programs of readers who write a Raft themselves (`protocol own`): what the world tells such a program, the checks of what it answers, and
//! the stages in which a Raft grows. What runs the program is a [`Runner`] from outside: QuickJS, or a process.

mod call;
mod given;
mod host;
mod sent;
mod solution;
mod stages;
mod turn;

pub use call::{Call, Field, Function};
pub use given::{Fields, Given, Wording};
pub use host::{Host, Mistake, Runner};
pub use solution::{Added, Solution, solution};
pub use stages::{Judged, Stage, stages};
pub use turn::Turn;

/// The program with which a reader begins.
pub const STARTER: &str = include_str!("starter.js");
