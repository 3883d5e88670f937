//! The result of a run or a file in one word.

use serde::Serialize;

/// The result. The worst one of several counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "TraceVerdict"))]
pub enum Verdict {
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
