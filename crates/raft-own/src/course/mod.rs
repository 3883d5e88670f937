//! The stages in which a Raft grows, their solution, and the exam that decides whether a program passes one.

mod exam;
mod goals;
mod report;
mod search;
mod solution;
mod stages;

pub use exam::Exam;
pub use goals::Judged;
pub use report::{ConsoleFrame, Course, StageReport, StageState, course};
pub use solution::{Solution, SolutionPart, solution};
pub use stages::{SAVES_ITSELF, Stage, stage_of, stages};

/// The program with which a reader begins.
pub const STARTER: &str = include_str!("starter.js");
