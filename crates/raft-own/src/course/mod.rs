//! The stages in which a Raft grows, their solution, and the exam that decides whether a program passes one.

mod exam;
mod goals;
mod interface;
mod report;
mod search;
mod solution;
mod stages;
mod wrong_step;

pub use exam::Exam;
pub use goals::Judged;
pub use interface::{Need, needs};
pub use report::{ConsoleFrame, Course, StageReport, StageState, course};
pub use solution::{Solution, SolutionPart, solution};
pub use stages::{SAVES_ITSELF, Stage, stage_of, stages};
pub use wrong_step::{NoteFrame, WrongStepFrame};

/// The program with which a reader begins.
pub const STARTER: &str = include_str!("starter.js");
