//! Step 4: what the caller gets. A `run` has the events of one cluster, each `finding`, and the `coverage` of the checks.
//! The other steps fill in these types.

mod conflict;
pub(crate) mod coverage;
pub(crate) mod finding;
pub(crate) mod run;
pub(crate) mod simulation;
pub(crate) mod summary;

use serde::Serialize;

/// The result of a run or a file in one word. The worst one of several counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum TraceVerdict {
    /// All lines were judged, no rule is broken, and no test failed.
    #[default]
    Holds,
    /// No rule is broken, but something was not judged.
    Incomplete,
    /// No rule is broken, but a test failed.
    Failed,
    /// A rule is broken.
    Broken,
}
