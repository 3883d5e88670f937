//! Sums up runs with a library.

use raft_import::{Activity, Check};
use raft_own::library::{FindingKind, LibraryNote, LibraryRun, ProgressNotJudged};
use raft_trace::{Property, SafeForm};
use std::collections::BTreeMap;

pub(super) const PROGRESS: Check = Check::Property(Property::Progress);

/// What the runs have shown.
#[derive(Default)]
pub(super) struct Tally {
    pub(super) runs: u64,
    pub(super) events: u64,
    /// In so many runs, all servers committed something new after the last fault.
    pub(super) recovered: u64,
    /// In so many others, a majority did, while the rest stayed down or cut off.
    pub(super) recovered_in_part: u64,
    /// For each kind of finding: its first seed, its sentence there, and the number of runs that had it.
    pub(super) findings: BTreeMap<FindingKind, (u64, String, u64)>,
    /// The same for each form of a note.
    pub(super) notes: BTreeMap<SafeForm, (u64, LibraryNote, u64)>,
    /// The run with the gravest finding, and its seed. Among equally grave ones, it has its finding earliest.
    pub(super) gravest: Option<(u64, LibraryRun)>,
    pub(super) coverage: Coverage,
}

/// What the runs have judged, and what not.
#[derive(Default)]
pub(super) struct Coverage {
    /// The checks that were made, each with its number of runs.
    pub(super) checked: BTreeMap<Check, u64>,
    /// The checks that a run did not allow, each with what it lacked.
    pub(super) lacking: BTreeMap<Check, &'static str>,
    /// The first sentence about a part of a run that was not judged, and the number of such runs.
    pub(super) gaps: Option<(String, u64)>,
    /// Why Progress was not judged, each reason with its number of runs.
    pub(super) progress_not_judged: BTreeMap<ProgressNotJudged, u64>,
    /// Whether any write of a client has succeeded. Otherwise no read can be stale.
    pub(super) has_write: bool,
}

impl Tally {
    pub(super) fn add(&mut self, seed: u64, run: LibraryRun) {
        self.runs += 1;
        self.events += run.exchanges.len() as u64;
        self.recovered += u64::from(run.has_recovered);
        self.recovered_in_part += u64::from(run.has_majority_recovered && !run.has_recovered);
        for finding in &run.findings {
            let first = || (seed, finding.sentence.clone(), 0);
            self.findings.entry(finding.kind).or_insert_with(first).2 += 1;
        }
        for note in &run.notes {
            let first = || (seed, note.clone(), 0);
            self.notes.entry(note.form).or_insert_with(first).2 += 1;
        }
        self.coverage.add(&run);
        let weight = |run: &LibraryRun| run.worst().map(|worst| (worst.kind.rank(), worst.at));
        let known = self.gravest.as_ref().and_then(|(_, run)| weight(run));
        if weight(&run).is_some_and(|new| known.is_none_or(|known| new < known)) {
            self.gravest = Some((seed, run));
        }
    }

    /// The kinds of findings, the gravest first.
    pub(super) fn in_order(&self) -> Vec<(&FindingKind, &(u64, String, u64))> {
        let mut all = Vec::from_iter(&self.findings);
        all.sort_by_key(|(kind, _)| kind.rank());
        all
    }
}

impl Coverage {
    pub(super) fn of(run: &LibraryRun) -> Coverage {
        let mut coverage = Coverage::default();
        coverage.add(run);
        coverage
    }

    fn add(&mut self, run: &LibraryRun) {
        let LibraryRun { trace, lines, .. } = run;
        match run.progress_not_judged {
            Some(reason) => *self.progress_not_judged.entry(reason).or_default() += 1,
            None => *self.checked.entry(PROGRESS).or_default() += 1,
        }
        for check in &trace.coverage.checked {
            *self.checked.entry(*check).or_default() += 1;
        }
        self.lacking.extend(trace.coverage.lacking.iter().copied());
        if let Some(sentence) = trace.gaps.first() {
            self.gaps.get_or_insert_with(|| (sentence.clone(), 0)).1 += 1;
        }
        self.has_write |= (lines.iter()).any(|line| matches!(line.activity, Activity::Acknowledges(_)));
    }
}
