//! The one scale of all verdicts on somebody else's Raft: a program, a trace or a library.

use serde::Serialize;

/// How grave a finding is. The gravest is the least, so it comes first in a sorted list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Gravity {
    /// The run violates a property.
    Violation,
    /// A step breaks a lemma that the proof of a property needs.
    WrongStep,
    /// A step departs from Figure 2, and is safe in this form.
    Note,
}

impl Gravity {
    /// The name in JSON: `wrong-step`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Gravity::Violation => "violation",
            Gravity::WrongStep => "wrong-step",
            Gravity::Note => "note",
        }
    }

    /// Whether such a finding fails a Raft.
    #[must_use]
    pub const fn fails(self) -> bool {
        !matches!(self, Gravity::Note)
    }
}
