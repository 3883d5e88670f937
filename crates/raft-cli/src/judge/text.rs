//! What `raft judge` prints for people.

use super::report::Report;
use crate::out::{outln, safe};
use raft_import::{Check, FailedTest, JudgedRun, TraceFinding, TraceVerdict};
use std::collections::{BTreeMap, BTreeSet};

/// Prints one line. Names, commands and messages in it come from the trace, so they must not reach the terminal as they are.
macro_rules! say {
    ($($text:tt)*) => {
        outln!("{}", safe(&format!($($text)*)))
    };
}

/// Prints each run when it ends, and in the end the verdicts.
#[derive(Default)]
pub(super) struct Printer {
    files: Vec<String>,
    runs: usize,
    /// The sentences that have been printed. Most are the same in all tests of a program.
    said: BTreeSet<(usize, String)>,
    checked: BTreeSet<Check>,
    /// In how many runs a check lacked something, by what it lacked.
    lacking: BTreeMap<&'static str, BTreeMap<Check, usize>>,
}

impl Printer {
    pub(super) fn new(files: &[String]) -> Printer {
        Printer {
            files: files.into(),
            ..Printer::default()
        }
    }

    /// `a.log: TestBackup: `. The file is named only if there are several.
    fn prefix(&self, file: Option<usize>, test: Option<&str>) -> String {
        let file = file
            .filter(|_| self.files.len() > 1)
            .map(|file| self.files[file].as_str());
        file.into_iter()
            .chain(test)
            .map(|name| format!("{name}: "))
            .collect()
    }

    pub(super) fn run(&mut self, run: &JudgedRun) {
        let file = run.sources[0].file;
        let name = self.prefix(Some(file).filter(|_| run.sources.len() == 1), run.name.as_deref());
        // The first wrong step and the first violation are shown in full. The others are mostly their consequences.
        let first_violation = run
            .findings
            .iter()
            .position(|found| matches!(found.check, Check::Property(_)));
        for (place, found) in run.findings.iter().enumerate() {
            if place == 0 || Some(place) == first_violation {
                finding(&name, run, found);
            } else {
                say!("  later: {}, {}", found.check.name(), run.place_of(found.seq));
            }
        }
        if let Some(failure) = &run.failure {
            let file = Some(failure.file);
            output(&self.prefix(file, run.name.as_deref()), failure);
            ending(run);
        }
        let question = run.question.iter().map(|question| {
            let flags: Vec<String> = question
                .answers
                .iter()
                .map(|answer| format!("--read {answer}"))
                .collect();
            format!("{} Answer with {}.", question.text, flags.join(" or "))
        });
        for sentence in run.notes.iter().cloned().chain(question) {
            if self.said.insert((file, sentence.clone())) {
                say!("{name}{sentence}");
            }
        }
        self.runs += 1;
        self.checked.extend(&run.coverage.checked);
        for (check, needs) in &run.coverage.lacking {
            *self.lacking.entry(needs).or_default().entry(*check).or_default() += 1;
        }
    }

    pub(super) fn other_failure(&self, failure: &FailedTest) {
        output(&self.prefix(Some(failure.file), failure.test.as_deref()), failure);
    }

    pub(super) fn verdicts(&self, reports: &[Report]) {
        for report in reports.iter().filter(|report| !report.clusters.is_empty()) {
            let lines: u32 = report.clusters.iter().map(|cluster| cluster.lines).sum();
            say!(
                "{}: {} of traces, {}",
                report.file,
                counted(lines as usize),
                verdict(report)
            );
            if report.skipped_lines > 0 {
                say!(
                    "Skipped: {} of killed servers",
                    counted(report.skipped_lines as usize)
                );
            }
        }
        let checked: Vec<&str> = self.checked.iter().map(|check| check.name()).collect();
        say!("Checked: {}", checked.join(", "));
        for (needs, checks) in &self.lacking {
            let name = |(check, runs): (&Check, &usize)| match self.checked.contains(check) {
                true => format!("{} (in {runs} of {} runs)", check.name(), self.runs),
                false => check.name().into(),
            };
            say!(
                "Not checked without {needs}: {}",
                checks.iter().map(name).collect::<Vec<_>>().join(", ")
            );
        }
        say!("Not judged, because a trace does not show them: disks, timers, cut links");
    }
}

fn counted(lines: usize) -> String {
    format!("{lines} line{}", if lines == 1 { "" } else { "s" })
}

fn verdict(report: &Report) -> String {
    let clusters = || report.clusters.iter();
    let broken = clusters()
        .filter(|cluster| cluster.verdict == TraceVerdict::Broken)
        .count();
    let mut limits = Vec::new();
    if report.has_failed_test() {
        limits.push("a test failed".into());
    }
    if !report.broken_lines.is_empty() {
        limits.push(format!(
            "{} could not be read in full",
            counted(report.broken_lines.len())
        ));
    }
    if clusters().any(|cluster| cluster.question.is_some()) {
        limits.push("the question above needs an answer".into());
    }
    if clusters().any(|cluster| !cluster.gaps.is_empty()) {
        limits.push("not all was judged (see above)".into());
    }
    if report.error.is_some() {
        limits.push("the rest of the file was not read".into());
    }
    let (rules, joint) = match (report.clusters.len(), broken) {
        (1, 0) => ("no broken rule in this run".into(), ", but "),
        (1, _) => ("a rule is broken".into(), ", and "),
        (all, 0) => (format!("no broken rule in these {all} runs"), ", but "),
        (all, broken) => (format!("a rule is broken in {broken} of {all} runs"), ", and "),
    };
    match limits.is_empty() {
        true => rules,
        false => rules + joint + &limits.join(", and "),
    }
}

fn finding(name: &str, run: &JudgedRun, found: &TraceFinding) {
    let place = run.place_of(found.seq);
    say!("{name}{} is violated in {place}", found.check.name());
    say!("  {}", run.with_names(&found.why));
    if let Some(conflict) = run.conflict(found) {
        say!("  {}", run.with_names(&conflict));
    }
    if let Some(demand) = found.check.demand() {
        say!("  {demand}");
    }
    if let Some((event, step)) = found
        .contradicts
        .and_then(|event| Some((event, run.step(event)?)))
    {
        say!("  {} in {}: {}", step.server, run.place_of(event), step.after);
    }
    if let Some(step) = run.step(found.seq) {
        say!("  {} before {place}: {}", step.server, step.before);
        say!("  {} in {place}: {}", step.server, step.after);
    }
}

fn output(name: &str, failure: &FailedTest) {
    let what = if failure.test.is_some() { "test" } else { "program" };
    say!("{name}The {what} failed in line {}", failure.line);
    failure.output.iter().for_each(|line| say!("  | {line}"));
}

fn ending(run: &JudgedRun) {
    let Some(ending) = &run.ending else { return };
    say!("  The cluster at that moment:");
    ending
        .servers
        .iter()
        .for_each(|(server, state)| say!("    {server}: {state}"));
    if run.findings.is_empty() && !ending.observations.is_empty() {
        say!(
            "  Observations. The test may have cut links or stopped servers, and a trace does not show that:"
        );
        ending.observations.iter().for_each(|text| say!("    * {text}"));
    }
}
