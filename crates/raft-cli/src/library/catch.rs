//! What a hunt with a library has found.

use super::stop::StoppedBy;
use super::tally::Tally;
use raft_own::library::{LibraryFinding, LibraryRun};
use raft_scenario::Scenario;
use raft_trace::Gravity;
use std::collections::BTreeMap;
use std::process::ExitCode;

/// The result of a hunt.
pub(crate) struct Catch {
    pub(crate) find: Option<Find>,
    pub(crate) stopped_by: Option<StoppedBy>,
    pub(super) tally: Tally,
    pub(super) signal: Option<u8>,
}

/// The gravest finding, and the shortest scenario that has it.
pub(crate) struct Find {
    pub(crate) finding: LibraryFinding,
    pub(crate) scenario: Scenario,
    pub(super) seed: u64,
    pub(super) run: LibraryRun,
}

impl Catch {
    pub(crate) fn runs_and_events(&self) -> (u64, u64) {
        (self.tally.runs, self.tally.events)
    }

    /// The gravity of the find, or else that of a note if there is one.
    pub(crate) fn gravity(&self) -> Option<Gravity> {
        let of_notes = (!self.tally.notes.is_empty()).then_some(Gravity::Note);
        (self.find.as_ref().map(|find| find.finding.kind.gravity())).or(of_notes)
    }

    /// Why Progress was not judged, each reason with its number of runs.
    pub(crate) fn progress_not_judged(&self) -> BTreeMap<String, u64> {
        let reasons = self.tally.coverage.progress_not_judged.iter();
        reasons
            .map(|(reason, runs)| (reason.to_string(), *runs))
            .collect()
    }

    /// An interrupted hunt without a find has not passed. It ends as the signal would have ended it.
    pub(crate) fn status(&self) -> ExitCode {
        match (&self.find, self.signal) {
            (Some(_), _) => ExitCode::FAILURE,
            (None, Some(signal)) => ExitCode::from(128 + signal),
            (None, None) => ExitCode::SUCCESS,
        }
    }
}
