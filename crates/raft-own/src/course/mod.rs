//! The stages in which a Raft grows, their solution, and the exam that decides whether a program passes one.

mod exam;
mod search;
mod solution;
mod stages;

pub use exam::Exam;
pub use solution::{Added, Solution, solution};
pub use stages::{Judged, Stage, stages};

/// The program with which a reader begins.
pub const STARTER: &str = include_str!("starter.js");
