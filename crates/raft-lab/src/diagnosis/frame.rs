//! The diagnosis as the page shows it.

use super::assumptions::ViolationCause;
use super::diagnose::diagnose;
use super::lines::without;
use super::observer::Observer;
use super::remedy::{Remedy, When, remedies};
use super::trouble::Trouble;
use raft_scenario::Scenario;
use raft_session::Run;
use raft_trace::WorldTime;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// How many events the run may have: less than a second in a browser.
const MOST_EVENTS: u64 = 2_000_000;
/// More troubles than this are not worth reading.
const MOST_TROUBLES: usize = 4;

/// Who votes, what went wrong until now, and what helps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct DiagnosisFrame {
    /// Who votes: `3 voters, 2 needed; 1 may fail`.
    pub voters: String,
    /// What else an operator should know, in sentences: the causes of violations, refused orders, and what was too long to try.
    pub remarks: Vec<String>,
    /// What went wrong: first what still does, then the longest.
    pub troubles: Vec<TroubleFrame>,
    /// What helps, each tried in a run of its own. The smallest change comes first.
    pub remedies: Vec<RemedyFrame>,
    /// The longest time in µs from the loss of a leader until the next one committed something.
    pub longest_change_us: Option<u64>,
}

/// Something that went wrong.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct TroubleFrame {
    /// What happened and when.
    pub effect: String,
    /// Which lines are the cause. They stand between backticks. Empty if the text has steps, and none is named.
    pub cause: String,
    /// How they act, if the events show that.
    pub mechanism: Option<String>,
    /// The scenario without these lines. `None` if no line is named.
    pub without: Option<String>,
    /// How many lines are named.
    pub lines: u32,
    /// When it happened first.
    pub first_us: u64,
    /// Whether it lasts.
    pub lasts: bool,
}

/// A setting or an action that helps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct RemedyFrame {
    /// Commands as in a scenario, without a time.
    pub commands: String,
    /// When to give them: `from the start`. A line of the scenario stands between backticks.
    pub when: String,
    /// The scenario with them, if they would have helped earlier. `None` for an action that helps now.
    pub scenario: Option<String>,
    /// What happens with it.
    pub result: String,
    /// What it can destroy or cost.
    pub risk: Option<String>,
}

impl DiagnosisFrame {
    /// Runs a scenario until a time and explains what went wrong. `None`: the servers do not run Raft, or the run is too long.
    #[must_use]
    pub fn of(scenario: &Scenario, until: WorldTime) -> Option<DiagnosisFrame> {
        let mut run = Run::new(scenario).with_max_events(MOST_EVENTS);
        let mut observer = Observer::default();
        run.observe_with_settings(until, |event, settings| observer.observe(event, settings));
        if run.limit().is_some() {
            return None;
        }
        let diagnosis = diagnose(scenario, &run, &observer, until)?;
        let remedies = remedies(scenario, &run, &diagnosis);
        let trouble = |trouble: &Trouble| {
            let lines = trouble.cause.written().concat().len() as u32;
            TroubleFrame {
                effect: trouble.effect_text(),
                cause: trouble.cause.text(),
                mechanism: trouble.mechanism_text(),
                without: (lines > 0).then(|| without(scenario, trouble.cause.lines()).to_string()),
                lines,
                first_us: trouble.first.0,
                lasts: trouble.lasts,
            }
        };
        let remedy = |remedy: &Remedy| RemedyFrame {
            commands: remedy.commands_text(),
            when: remedy.when.text(),
            scenario: (remedy.when != When::End)
                .then(|| remedy.when.apply(&remedy.commands, scenario, until).to_string()),
            result: remedy.result.clone(),
            risk: remedy.risk.clone(),
        };
        let mut remarks: Vec<String> = diagnosis
            .violation_causes
            .iter()
            .map(ViolationCause::text)
            .collect();
        remarks.extend(diagnosis.remarks(&remedies));
        let count = diagnosis.troubles.len();
        if count > MOST_TROUBLES {
            remarks.insert(
                0,
                format!("These are the first {MOST_TROUBLES} of {count} problems."),
            );
        }
        Some(DiagnosisFrame {
            voters: diagnosis.quorum.text(),
            remarks,
            troubles: diagnosis
                .troubles
                .iter()
                .take(MOST_TROUBLES)
                .map(trouble)
                .collect(),
            remedies: remedies.found.iter().map(remedy).collect(),
            longest_change_us: diagnosis.longest_change.map(|change| change.0),
        })
    }
}
