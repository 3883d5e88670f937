//! Complete runs, and many of them: experiments, random scenarios, and determinism.

mod determinism;
pub mod fault_model;
mod histories;
mod soak;
pub mod sweep;

pub use determinism::{DeterminismError, DeterministicRun, check_determinism};
pub use histories::{CheckerComparison, compare_checkers, is_linearizable, long_history};
use raft_session::Run;
pub use raft_session::{
    AnswersRow, ExpectationResult, Figures, FiguresAtPlayhead, OperationStats, READ_MODES, RaftFigures,
    ReadComparison, ReadModeStats, ReadStats, ReadTable, RunFigures, StaleRead, WayRow, check_expectations,
    check_expectations_of, impossible_beginning, mode_name, with_read_mode,
};
pub use soak::{Soak, VerdictCounts, soak};
