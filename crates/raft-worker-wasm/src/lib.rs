//! The JavaScript interface of the work that takes many runs: searches for runs that do harm, experiments, what helps against the
//! troubles of a run, and its retelling in steps. The page loads it only for such work, and runs it in workers.

mod diagnosis;
mod experiment;
mod javascript;
mod long_history;
mod own;
mod retelling;
mod search;

pub use diagnosis::diagnose;
pub use experiment::{Experiment, MeasuredRuns};
pub use long_history::LongHistory;
pub use own::{Judging, calls_in, course};
pub use retelling::RunRetelling;
pub use search::{RunSearch, shrink_run};
