//! What `raft judge` has found in one file, as `--json` prints it.

use raft_import::{
    BrokenLine, FailedTest, JudgedRun, LineError, Question, SafeStep, Source, Summary, TraceFinding,
    TraceVerdict,
};
use raft_trace::Gravity;
use serde::{Serialize, Serializer};

#[derive(Default, Serialize)]
pub(super) struct Report {
    pub(super) file: String,
    pub(super) verdict: TraceVerdict,
    /// The gravest thing that was found.
    gravity: Option<Gravity>,
    /// The clusters, in the order in which they ended.
    pub(super) clusters: Vec<Cluster>,
    pub(super) broken_lines: Vec<Broken>,
    /// How many lines came from killed servers.
    pub(super) skipped_lines: u32,
    /// The failures of tests that printed no trace.
    pub(super) other_failures: Vec<FailedTest>,
    /// Why the file was not read to its end.
    pub(super) error: Option<String>,
}

#[derive(Serialize)]
pub(super) struct Cluster {
    /// The test, or the cluster's own name.
    name: Option<String>,
    servers: Vec<String>,
    pub(super) lines: u32,
    pub(super) verdict: TraceVerdict,
    gravity: Option<Gravity>,
    /// The violations, and then the wrong steps.
    violations: Vec<FindingJson>,
    safe_steps: Vec<SafeStepJson>,
    notes: Vec<String>,
    pub(super) gaps: Vec<String>,
    pub(super) question: Option<Question>,
    checked: Vec<&'static str>,
    not_checked: Vec<NotChecked>,
    failure: Option<FailedTestJson>,
    /// All files that have servers of the cluster.
    files: Vec<String>,
}

/// A broken rule, with the server that printed the line before and after it.
#[derive(Serialize)]
struct FindingJson {
    property: &'static str,
    gravity: Gravity,
    line: u32,
    why: String,
    server: Option<String>,
    before: Option<Summary>,
    after: Option<Summary>,
    /// The earlier line that this one contradicts.
    contradicts: Option<Earlier>,
    /// What a step rule demands.
    rule: Option<String>,
    /// The property whose violation follows from this wrong step.
    leads_to: Option<&'static str>,
}

/// A step that gets a note.
#[derive(Serialize)]
struct SafeStepJson {
    rule: &'static str,
    line: u32,
    server: String,
    sentence: String,
    reason: &'static str,
    cost: &'static str,
}

#[derive(Serialize)]
struct Earlier {
    file: String,
    line: u32,
    server: String,
    after: Summary,
}

#[derive(Serialize)]
struct NotChecked {
    property: &'static str,
    needs: &'static str,
}

#[derive(Serialize)]
struct FailedTestJson {
    #[serde(flatten)]
    failure: FailedTest,
    servers: Vec<LastStateJson>,
    observations: Vec<String>,
}

#[derive(Serialize)]
struct LastStateJson {
    server: String,
    state: Summary,
}

#[derive(Serialize)]
pub(super) struct Broken {
    line: u32,
    #[serde(serialize_with = "as_text")]
    expected: LineError,
}

fn as_text<S: Serializer>(why: &LineError, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(why)
}

impl Report {
    pub(super) fn new(file: &str) -> Report {
        Report {
            file: file.into(),
            ..Report::default()
        }
    }

    /// Adds a run that has lines in this file, which is `source`.
    pub(super) fn add(&mut self, run: &JudgedRun, source: &Source) {
        let is_here = |found: &&TraceFinding| run.source_of(found.seq).file == source.file;
        let violations = run.gravest_first().into_iter().filter(is_here);
        let safe_steps = run.safe_steps.iter().filter(|step| is_here(&&step.finding));
        let safe_steps: Vec<SafeStepJson> = safe_steps.map(|step| SafeStepJson::of(run, step)).collect();
        let as_sentences = (safe_steps.iter())
            .map(|step| format!("In line {}, {} {}", step.line, step.sentence, step.reason));
        let lacking = run.coverage.lacking.iter().map(|&(check, needs)| NotChecked {
            property: check.name(),
            needs,
        });
        self.clusters.push(Cluster {
            name: run.name.clone(),
            servers: run.servers.clone(),
            lines: if run.sources.len() == 1 {
                run.steps
            } else {
                source.lines
            },
            verdict: run.verdict(),
            violations: violations.map(|found| FindingJson::of(run, found)).collect(),
            gravity: run.gravity(),
            notes: as_sentences.chain(run.notes.iter().cloned()).collect(),
            safe_steps,
            gaps: run.gaps.clone(),
            question: run.question.clone(),
            checked: run.coverage.checked.iter().map(|check| check.name()).collect(),
            not_checked: lacking.collect(),
            failure: FailedTestJson::of(run),
            files: run.sources.iter().map(|source| source.name.clone()).collect(),
        });
        self.verdict = self.verdict.max(run.verdict());
        self.gravity = self.gravity.into_iter().chain(run.gravity()).min();
        if source.file == run.sources[0].file {
            self.skipped_lines += run.skipped;
        }
    }

    pub(super) fn add_broken(&mut self, BrokenLine { number, why, .. }: BrokenLine) {
        self.broken_lines.push(Broken {
            line: number,
            expected: why,
        });
        self.verdict = self.verdict.max(TraceVerdict::Incomplete);
    }

    pub(super) fn add_failure(&mut self, failure: FailedTest) {
        self.other_failures.push(failure);
        self.verdict = self.verdict.max(TraceVerdict::Failed);
    }

    /// Notes that the rest of the file cannot be read.
    pub(super) fn stop(&mut self, error: String) {
        self.error = Some(error);
        self.verdict = self.verdict.max(TraceVerdict::Incomplete);
    }

    pub(super) fn has_failed_test(&self) -> bool {
        !self.other_failures.is_empty() || self.clusters.iter().any(|cluster| cluster.failure.is_some())
    }
}

impl FindingJson {
    fn of(run: &JudgedRun, found: &TraceFinding) -> FindingJson {
        let step = run.step(found.seq);
        let earlier = |event| {
            let step = run.step(event)?;
            Some(Earlier {
                file: run.source_of(event).name.clone(),
                line: run.line_of(event),
                server: step.server,
                after: step.after,
            })
        };
        FindingJson {
            property: found.check.name(),
            gravity: found.check.gravity(),
            line: run.line_of(found.seq),
            why: run.with_names(&found.why),
            server: step.as_ref().map(|step| step.server.clone()),
            before: step.as_ref().map(|step| step.before.clone()),
            after: step.map(|step| step.after),
            contradicts: found.contradicts.and_then(earlier),
            rule: found.check.demand(),
            leads_to: run
                .consequence(found)
                .map(|place| run.findings[place].check.name()),
        }
    }
}

impl SafeStepJson {
    fn of(run: &JudgedRun, SafeStep { form, finding }: &SafeStep) -> SafeStepJson {
        SafeStepJson {
            rule: form.rule().name(),
            line: run.line_of(finding.seq),
            server: run.name_of(finding.servers[0]),
            sentence: run.with_names(&finding.why),
            reason: form.reason(),
            cost: form.cost(),
        }
    }
}

impl FailedTestJson {
    fn of(run: &JudgedRun) -> Option<FailedTestJson> {
        let (failure, ending) = (run.failure.clone()?, run.ending.clone()?);
        let servers = ending.servers.into_iter();
        Some(FailedTestJson {
            failure,
            servers: servers
                .map(|(server, state)| LastStateJson { server, state })
                .collect(),
            observations: ending.observations,
        })
    }
}
