//! Complete runs, and many of them: experiments, expectations of scenarios, random scenarios, the ways to read, and determinism.

mod determinism;
mod expectations;
pub mod fault_model;
mod figures;
mod histories;
mod read_comparison;
mod reads;
mod soak;
pub mod sweep;

use crate::run::Run;
pub use determinism::{DeterminismError, DeterministicRun, check_determinism};
pub use expectations::{ExpectationResult, check_expectations, check_expectations_of, impossible_beginning};
pub use figures::{Figures, FiguresAtPlayhead, RaftFigures, RunFigures};
pub use histories::{CheckerComparison, compare_checkers, is_linearizable, long_history};
pub use read_comparison::{AnswersRow, READ_MODES, ReadComparison, ReadTable, WayRow, with_read_mode};
pub use reads::{OperationStats, ReadModeStats, ReadStats, StaleRead, mode_name};
pub use soak::{Soak, VerdictCounts, soak};
