//! What `raft judge` prints for people.

use super::report::Report;
use crate::out::{outln, safe};
use raft_import::{Check, FailedTest, JudgedRun, SafeStep, TraceFinding, TraceVerdict};
use raft_trace::Gravity;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

/// Prints one line. Names, commands and messages in it come from the trace, so they must not reach the terminal as they are.
macro_rules! say {
    ($($text:tt)*) => {
        outln!("{}", safe(&format!($($text)*)))
    };
}

/// Of the runs that break one rule, so many are named.
const MOST_NAMED: usize = 8;

/// Prints violations and failed tests when their runs end. All else waits for the end, so that it hides nothing and is said once.
#[derive(Default)]
pub(super) struct Printer {
    files: Vec<String>,
    runs: usize,
    /// The rules that runs have broken or departed from, the gravest first.
    rules: BTreeMap<(Gravity, Check), Repeated>,
    /// What is said about how the lines were read: the name of the first run that it concerns, and the sentence.
    sentences: Vec<(String, String)>,
    /// The same sentences, each with its file. Most are the same in all tests of a program.
    said: BTreeSet<(usize, String)>,
    checked: BTreeSet<Check>,
    /// In how many runs a check lacked something, by what it lacked.
    lacking: BTreeMap<&'static str, BTreeMap<Check, usize>>,
}

/// A rule that one or more runs break.
#[derive(Default)]
struct Repeated {
    /// The lines about the first run, unless they have been printed.
    unsaid: Vec<String>,
    /// The later runs, each with its line.
    others: Vec<String>,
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
        let name = self.prefix((run.sources.len() == 1).then_some(file), run.name.as_deref());
        self.findings(&name, run);
        if let Some(failure) = &run.failure {
            let test = failure.test.as_deref().or(run.name.as_deref());
            output(&self.prefix(Some(failure.file), test), failure);
            ending(run);
        }
        for step in &run.safe_steps {
            self.defer(Gravity::Note, &name, run, &step.finding, || {
                note(&name, run, step)
            });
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
                self.sentences.push((name.clone(), sentence));
            }
        }
        self.runs += 1;
        self.checked.extend(&run.coverage.checked);
        for (check, needs) in &run.coverage.lacking {
            *self.lacking.entry(needs).or_default().entry(*check).or_default() += 1;
        }
    }

    /// Prints the violations of a run, and the wrong steps from which they follow.
    fn findings(&mut self, name: &str, run: &JudgedRun) {
        let is_new = |found: &&TraceFinding| !self.rules.contains_key(&(Gravity::Violation, found.check));
        let violations = || {
            run.findings
                .iter()
                .filter(|found| found.check.gravity() == Gravity::Violation)
        };
        // A violation may be why the test failed, so it is not left out there.
        let is_shown = run.failure.is_some() && violations().next().is_some()
            || violations().any(|found| is_new(&found));
        for (place, found) in run.gravest_first().into_iter().enumerate() {
            let gravity = found.check.gravity();
            if !is_shown || gravity != Gravity::Violation && run.consequence(found).is_none() {
                self.defer(gravity, name, run, found, || finding(name, run, found));
                continue;
            }
            let is_known = self.rules.contains_key(&(gravity, found.check));
            self.rules.entry((gravity, found.check)).or_default();
            if gravity == Gravity::Violation && place > 0 {
                // It is mostly a consequence of the first one.
                say!("  later: {}, {}", found.check.name(), run.place_of(found.seq));
            } else {
                let lines = finding(name, run, found).into_iter();
                lines
                    .take(if is_known { 2 } else { usize::MAX })
                    .for_each(|line| say!("{line}"));
            }
        }
    }

    /// Keeps a finding for the end. Only the first one about a rule gets its `lines`.
    fn defer(
        &mut self,
        gravity: Gravity,
        name: &str,
        run: &JudgedRun,
        found: &TraceFinding,
        lines: impl FnOnce() -> Vec<String>,
    ) {
        match self.rules.entry((gravity, found.check)) {
            Entry::Vacant(first) => first.insert(Repeated::default()).unsaid = lines(),
            Entry::Occupied(known) => {
                (known.into_mut().others).push(format!("{name}{}", run.place_of(found.seq)));
            }
        }
    }

    /// Prints what has waited for the end.
    fn deferred(&self) {
        for ((gravity, check), Repeated { unsaid, others }) in &self.rules {
            unsaid.iter().for_each(|line| say!("{line}"));
            let what = match gravity {
                _ if others.is_empty() => continue,
                _ if !unsaid.is_empty() => "  The same happens".into(),
                Gravity::Violation => format!("{} is also violated", check.name()),
                Gravity::WrongStep | Gravity::Note => format!("{} is also broken", check.name()),
            };
            let named = others[..others.len().min(MOST_NAMED)].join("; ");
            let more = if others.len() > MOST_NAMED { "; …" } else { "" };
            say!("{what} in {} ({named}{more})", counted(others.len(), "other run"));
        }
        (self.sentences.iter()).for_each(|(name, sentence)| say!("{name}{sentence}"));
    }

    pub(super) fn other_failure(&self, failure: &FailedTest) {
        output(&self.prefix(Some(failure.file), failure.test.as_deref()), failure);
    }

    pub(super) fn verdicts(&self, reports: &[Report]) {
        self.deferred();
        for report in reports.iter().filter(|report| !report.clusters.is_empty()) {
            let lines: u32 = report.clusters.iter().map(|cluster| cluster.lines).sum();
            say!(
                "{}: {} of traces, {}",
                report.file,
                counted(lines as usize, "line"),
                verdict(report)
            );
            if report.skipped_lines > 0 {
                say!(
                    "Skipped: {} of killed servers",
                    counted(report.skipped_lines as usize, "line")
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

fn counted(count: usize, thing: &str) -> String {
    format!("{count} {thing}{}", if count == 1 { "" } else { "s" })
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
            counted(report.broken_lines.len(), "line")
        ));
    }
    if clusters().any(|cluster| cluster.question.is_some()) {
        limits.push("the question above needs an answer".into());
    }
    if clusters().any(|cluster| !cluster.gaps.is_empty()) {
        limits.push("not everything was judged (see above)".into());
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

fn finding(name: &str, run: &JudgedRun, found: &TraceFinding) -> Vec<String> {
    let (check, place) = (found.check.name(), run.place_of(found.seq));
    let title = match found.check {
        Check::Property(_) => format!("{name}{check} is violated in {place}"),
        Check::Step(_) => format!("{name}Wrong step: {check} is broken in {place}"),
    };
    let mut lines = vec![run.with_names(&found.why)];
    lines.extend(run.conflict(found).map(|conflict| run.with_names(&conflict)));
    lines.extend(run.vote_for_older_log(found).map(|vote| run.with_names(&vote)));
    lines.extend(found.check.demand());
    lines.extend(match run.consequence(found).map(|place| &run.findings[place]) {
        Some(later) => Some(format!(
            "Consequence: {} is violated in {}.",
            later.check.name(),
            run.place_of(later.seq)
        )),
        None => found
            .check
            .risk()
            .map(|risk| format!("Possible consequence: {risk}")),
    });
    if let Some((event, step)) = (found.contradicts).and_then(|event| Some((event, run.step(event)?))) {
        lines.push(format!(
            "{} in {}: {}",
            step.server,
            run.place_of(event),
            step.after
        ));
    }
    if let Some(step) = run.step(found.seq) {
        lines.push(format!("{} before {place}: {}", step.server, step.before));
        lines.push(format!("{} in {place}: {}", step.server, step.after));
    }
    [title]
        .into_iter()
        .chain(lines.iter().map(|line| format!("  {line}")))
        .collect()
}

fn note(name: &str, run: &JudgedRun, SafeStep { form, finding }: &SafeStep) -> Vec<String> {
    vec![
        format!(
            "{name}Note on {}: {}",
            run.place_of(finding.seq),
            run.with_names(&finding.why)
        ),
        format!("  Why it is safe: {}", form.reason()),
        format!("  What it can cost: {}", form.cost()),
    ]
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
    if !ending.observations.is_empty() {
        say!(
            "  Observations. The test may have cut links or stopped servers, and a trace does not show that:"
        );
        ending.observations.iter().for_each(|text| say!("    * {text}"));
    }
}
