//! Warnings and corrections, as the page gets them.

use raft_scenario::{Correction, TextWarning};
use serde::Serialize;

/// A message for the author of a text. The text still runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LineWarning {
    /// From 1.
    pub line: u32,
    /// One or more sentences.
    pub message: String,
    /// The same without a quotation of the line, to stand beside it. Warnings that the page adds quote nothing, and lack this.
    #[cfg_attr(test, ts(as = "Option<String>", optional))]
    pub brief: String,
    /// What the author probably meant to write.
    #[cfg_attr(test, ts(optional = nullable))]
    pub correction: Option<CorrectionFrame>,
}

/// Valid statements to write in place of a part of the text. Offsets count UTF-16 code units.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Correction"))]
pub struct CorrectionFrame {
    from: u32,
    to: u32,
    text: String,
    /// The same on one line, for a button.
    pub label: String,
}

impl LineWarning {
    pub(crate) fn new(line: u32, message: String, brief: String) -> LineWarning {
        LineWarning {
            line,
            message,
            brief,
            correction: None,
        }
    }
}

impl From<&TextWarning> for LineWarning {
    fn from(warning: &TextWarning) -> LineWarning {
        LineWarning {
            line: warning.line,
            message: warning.message.clone(),
            brief: warning.message.clone(),
            correction: warning.correction.as_ref().map(Into::into),
        }
    }
}

impl From<&Correction> for CorrectionFrame {
    fn from(correction: &Correction) -> CorrectionFrame {
        CorrectionFrame {
            from: correction.range.from,
            to: correction.range.to,
            text: correction.text.clone(),
            label: correction.label(),
        }
    }
}
