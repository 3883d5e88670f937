//! The stages in which a Raft grows, their solution, and the exam that decides whether a program passes one.

mod exam;
mod report;
mod search;
mod solution;
mod stages;

pub use exam::Exam;
pub use report::{ConsoleFrame, Course, StageReport, StageState, course};
pub use solution::{Solution, SolutionPart, solution};
pub use stages::{Judged, SAVES_ITSELF, Stage, stages};

/// The program with which a reader begins.
pub const STARTER: &str = include_str!("starter.js");
