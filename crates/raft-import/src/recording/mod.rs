//! A judged run as plain data, which a browser shows without the engine. `www/generated/recording.ts` has the same types.

mod finding;
mod logs;
mod names;
mod steps;

use crate::lines::failed_test::FailedTest;
use crate::questions::Question;
use crate::reader::Reader;
use crate::verdict::TraceVerdict;
use crate::verdict::finding::Check;
use crate::verdict::run::{BrokenLine, JudgedRun};
use crate::verdict::simulation::Simulation;
use finding::{RecordedFinding, RecordedSafeStep};
use raft_trace::majority_of;
use serde::Serialize;
use std::collections::BTreeSet;
use steps::{RecordedMessage, RecordedStep, StepRecorder};

/// So many broken lines are named. The others are mostly broken in the same way.
const MOST_NAMED: usize = 5;

/// All runs in one file, or in the files of one cluster. Steps, messages and entries are named by their positions.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Recordings {
    file: String,
    runs: Vec<Recording>,
    /// The first lines that look like a trace but cannot be read in full: the number of each, and what was expected.
    broken_lines: Vec<(u32, String)>,
    broken_count: u32,
    /// The failures of tests that printed no trace.
    other_failed_tests: Vec<FailedTest>,
}

/// Collects the [`Recordings`] of all files.
#[derive(Debug, Default)]
pub struct Recorder {
    files: Vec<Recordings>,
    /// For each file: the first file that has a server of the same cluster.
    first: Vec<usize>,
}

impl Recorder {
    /// The files with these names, before their first line.
    #[must_use]
    pub fn new(files: &[String]) -> Recorder {
        let empty = |file: &String| Recordings {
            file: file.clone(),
            ..Recordings::default()
        };
        Recorder {
            files: files.iter().map(empty).collect(),
            first: (0..files.len()).collect(),
        }
    }

    /// Adds all that a reader has found since the last call.
    pub fn take_from(&mut self, reader: &mut Reader) {
        reader
            .broken_lines()
            .iter()
            .for_each(|line| self.add_broken(line));
        reader.ended().iter().for_each(|run| self.add(run));
        reader
            .other_failures()
            .iter()
            .for_each(|failure| self.add_failure(failure));
    }

    /// Adds a run.
    pub fn add(&mut self, run: &JudgedRun) {
        let first = self.first[run.sources[0].file];
        (run.sources.iter()).for_each(|source| self.first[source.file] = first);
        self.files[first].runs.push(Recording::of(run));
    }

    /// Adds a line that could not be read in full.
    pub fn add_broken(&mut self, line: &BrokenLine) {
        let file = &mut self.files[line.file];
        file.broken_count += 1;
        if file.broken_lines.len() < MOST_NAMED {
            file.broken_lines.push((line.number, line.why.to_string()));
        }
    }

    /// Adds the failure of a test that printed no trace.
    pub fn add_failure(&mut self, failure: &FailedTest) {
        self.files[failure.file].other_failed_tests.push(failure.clone());
    }

    /// The recordings of each file. The files of one cluster share theirs.
    #[must_use]
    pub fn finish(self) -> Vec<Recordings> {
        let mut files: Vec<Option<Recordings>> = self.files.into_iter().map(Some).collect();
        for (place, first) in self
            .first
            .into_iter()
            .enumerate()
            .filter(|(place, first)| first < place)
        {
            if let (before, [other, ..]) = files.split_at_mut(place)
                && let Some(first) = &mut before[first]
                && let Some(other) = other.take()
            {
                first.include(other);
            }
        }
        files.into_iter().flatten().collect()
    }
}

impl Recordings {
    fn include(&mut self, other: Recordings) {
        let with_file = |(line, why)| (line, format!("{why} ({})", other.file));
        self.broken_lines
            .extend(other.broken_lines.into_iter().map(with_file));
        self.broken_count += other.broken_count;
        self.file = format!("{}, {}", self.file, other.file);
        self.runs.extend(other.runs);
        self.other_failed_tests.extend(other.other_failed_tests);
    }
}

/// The run of one cluster.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
struct Recording {
    /// The test, or the cluster's own name.
    name: Option<String>,
    servers: Vec<names::Named>,
    /// How many of all servers are a majority.
    majority: usize,
    lines: u32,
    /// For a trace without times: each line takes 1 ms, and this is the number of the line at time 0.
    line_at_start: Option<u32>,
    verdict: TraceVerdict,
    /// What the reader had to assume.
    notes: Vec<String>,
    /// What was not judged, why, and what to change.
    gaps: Vec<String>,
    question: Option<RecordedQuestion>,
    /// The names of the properties and step rules that were checked.
    judged: Vec<&'static str>,
    /// The names of the others, each with what it lacks.
    lacking: Vec<(&'static str, &'static str)>,
    /// What each step rule demands, by its name.
    demands: Vec<(&'static str, String)>,
    /// How many lines of killed servers were skipped.
    skipped: u32,
    failed_test: Option<FailedTest>,
    /// What had not happened when the test failed.
    observations: Vec<String>,
    /// From this step on, the trace does not show all logs.
    logs_until: Option<usize>,
    entries: Vec<logs::Linked>,
    steps: Vec<RecordedStep>,
    messages: Vec<RecordedMessage>,
    /// The first time that each check is broken, in order.
    findings: Vec<RecordedFinding>,
    /// The steps that only get a note, in order.
    safe_steps: Vec<RecordedSafeStep>,
    /// The world around the servers, if it was simulated.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    simulation: Option<Simulation>,
}

/// What the lines leave open.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct RecordedQuestion {
    text: String,
    /// Each answer as `raft judge --read` takes it, and the number that it stands for.
    answers: Vec<(String, i16)>,
}

impl RecordedQuestion {
    fn of(question: &Question) -> RecordedQuestion {
        let answers = question.answers.iter().cloned();
        RecordedQuestion {
            text: question.text.clone(),
            answers: answers.zip(question.numbers.iter().copied()).collect(),
        }
    }
}

impl Recording {
    fn of(run: &JudgedRun) -> Recording {
        let names = names::Names::of(&run.servers);
        let mut found = StepRecorder::of(run, &names);
        // A round number, because the axis of the space-time diagram counts from it.
        let counts_lines = !run.has_times && run.sources.len() == 1;
        let line_at_start = counts_lines.then(|| run.lines[0].saturating_sub(1) / 10 * 10);
        let mut simulation = run.simulation.clone();
        match &mut simulation {
            Some(simulation) => found.keep_times(simulation),
            None => found.set_times(line_at_start),
        }
        let findings = run
            .findings
            .iter()
            .map(|one| RecordedFinding::of(run, one, &names, &found));
        let checked = || run.coverage.checked.iter().copied();
        let mut all: BTreeSet<Check> = run.findings.iter().map(|found| found.check).collect();
        all.extend(checked().chain(run.coverage.lacking.iter().map(|(check, _)| *check)));
        let safe_steps = (run.safe_steps.iter()).map(|step| RecordedSafeStep::of(step, &names, &found));
        Recording {
            name: run.name.clone(),
            servers: names.in_order(),
            majority: majority_of(run.servers.len()),
            lines: run.steps,
            line_at_start,
            verdict: run.verdict(),
            notes: run
                .notes
                .iter()
                .filter(|note| !run.gaps.contains(note))
                .cloned()
                .collect(),
            gaps: run.gaps.clone(),
            question: run.question.as_ref().map(RecordedQuestion::of),
            judged: checked().map(Check::name).collect(),
            lacking: (run.coverage.lacking.iter())
                .map(|(check, needs)| (check.name(), *needs))
                .collect(),
            demands: all
                .into_iter()
                .filter_map(|check| Some((check.name(), check.demand()?)))
                .collect(),
            skipped: run.skipped,
            failed_test: run.failure.clone(),
            observations: run
                .ending
                .iter()
                .flat_map(|ending| ending.observations.clone())
                .collect(),
            logs_until: run.logs_until.map(|seq| found.step_of(seq)),
            findings: findings.collect(),
            safe_steps: safe_steps.collect(),
            entries: found.logs.entries,
            steps: found.steps,
            messages: found.messages,
            simulation,
        }
    }
}

#[cfg(test)]
mod tests {
    use raft_trace::typescript::Declarations;
    use ts_rs::TypeVisitor;

    /// After a change of the Rust types, run this test and commit the file that it writes.
    #[test]
    fn the_committed_types_are_up_to_date() {
        let mut types = Declarations::default();
        types.import::<raft_core::Role>("engine.ts");
        types.import::<raft_trace::MessageId>("engine.ts");
        types.import::<raft_trace::PacketKind>("engine.ts");
        types.visit::<super::Recordings>();
        let (most, refusal) = (crate::MOST_BYTES, crate::TooLarge::Bytes);
        let constants = format!(
            "\nexport const MOST_TRACE_BYTES = {most};\nexport const TRACE_TOO_LARGE = '{refusal}';\n"
        );
        types.assert_committed("recording.ts", "raft-import", &constants);
    }
}
