//! A finding, with the steps, servers and entry that it involves.

use super::names::{Name, Names};
use super::steps::StepRecorder;
use crate::verdict::finding::{SafeStep, TraceFinding};
use crate::verdict::run::JudgedRun;
use crate::words::renamed;
use raft_core::NodeId;
use serde::Serialize;

/// A violation or a wrong step in a trace.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct RecordedFinding {
    /// The name of the property or of the step rule.
    property: &'static str,
    text: String,
    /// A sentence that quotes the entries that differ.
    conflict: Option<String>,
    /// For a wrong step: what can follow from it. A violation has none.
    risk: Option<&'static str>,
    /// For a wrong step: the position of the violation that follows from it, among the findings of the run.
    leads_to: Option<usize>,
    step: usize,
    /// The earlier step that this one contradicts.
    contradicts: Option<usize>,
    servers: Vec<Name>,
    /// The index of the entry that it is about.
    index: Option<u64>,
    /// The election that it is about.
    election: Option<Election>,
}

/// An election that went wrong.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct Election {
    term: u64,
    candidates: Vec<Name>,
}

impl RecordedFinding {
    pub(super) fn of(
        run: &JudgedRun,
        found: &TraceFinding,
        names: &Names,
        steps: &StepRecorder,
    ) -> RecordedFinding {
        let all = |servers: &[NodeId]| servers.iter().map(|server| names.get(*server)).collect();
        let with_names = |sentence: &str| renamed(sentence, |server| names.get(server).to_string());
        RecordedFinding {
            property: found.check.name(),
            text: with_names(&found.why),
            conflict: run.conflict(found).as_deref().map(with_names),
            risk: found.check.risk(),
            leads_to: run.consequence(found),
            step: steps.step_of(found.seq),
            contradicts: found.contradicts.map(|seq| steps.step_of(seq)),
            servers: all(&found.servers),
            index: found.index,
            election: (found.election.as_ref()).map(|(term, candidates)| Election {
                term: *term,
                candidates: all(candidates),
            }),
        }
    }
}

/// A step that departs from a rule in a form that is safe.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct RecordedSafeStep {
    rule: &'static str,
    text: String,
    /// Why it is safe.
    reason: &'static str,
    /// What it can cost.
    cost: &'static str,
    step: usize,
}

impl RecordedSafeStep {
    pub(super) fn of(
        SafeStep { form, finding }: &SafeStep,
        names: &Names,
        steps: &StepRecorder,
    ) -> RecordedSafeStep {
        RecordedSafeStep {
            rule: form.rule().name(),
            text: renamed(&finding.why, |server| names.get(server).to_string()),
            reason: form.reason(),
            cost: form.cost(),
            step: steps.step_of(finding.seq),
        }
    }
}
