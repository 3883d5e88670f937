//! The cases of a text with `case` lines.
//!
//! Such a text is one [`Scenario`](crate::Scenario). Its fields are those of one case, so whatever runs it sees an ordinary scenario. It
//! carries the other cases along and prints all of them, so whatever passes its text on keeps them.

use crate::{Setting, ToldStep};

/// The cases of a scenario, in the order of its text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CaseList {
    pub(crate) labels: Vec<String>,
    /// That of the shown case is empty, because the scenario itself has it.
    pub(crate) bodies: Vec<CaseBody>,
    pub(crate) shown: usize,
    pub(crate) shared_steps: usize,
}

/// The fields of a scenario in which its cases can differ. They include the shared lines.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct CaseBody {
    pub(crate) clients: u32,
    pub(crate) settings: Vec<Setting>,
    pub(crate) steps: Vec<ToldStep>,
}

impl CaseList {
    /// One for each case.
    #[must_use]
    pub fn labels(&self) -> &[String] {
        &self.labels
    }

    /// The position of the case that the scenario plays.
    #[must_use]
    pub fn shown(&self) -> usize {
        self.shown
    }

    /// How many steps stand before the first case.
    #[must_use]
    pub fn shared_steps(&self) -> usize {
        self.shared_steps
    }
}
