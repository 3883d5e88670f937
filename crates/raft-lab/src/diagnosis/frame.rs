//! The diagnosis as the page shows it.

use super::{Diagnosis, Observer, Remedy, Trouble, remedies};
use crate::experiments::RunFigures;
use crate::run::Run;
use raft_scenario::Scenario;
use raft_trace::WorldTime;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// How many events the run and all trials may have together: less than a second in a browser.
const MOST_EVENTS: u64 = 2_000_000;

/// Who votes, what went wrong until now, and what helps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct DiagnosisFrame {
    /// Who votes: `3 voters, 2 needed; 1 may fail`.
    pub voters: String,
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
    /// Why.
    pub cause: String,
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
    /// Whether it is a setting that would have helped from the start. Otherwise it is an action that helps now.
    pub is_setting: bool,
    /// What happens with it.
    pub result: String,
    /// What it can destroy.
    pub risk: Option<String>,
}

impl DiagnosisFrame {
    /// Runs a scenario until a time and explains what went wrong. `None`: the servers do not run Raft, or the run is too long.
    #[must_use]
    pub fn of(scenario: &Scenario, until: WorldTime) -> Option<DiagnosisFrame> {
        let mut run = Run::new(scenario).with_max_events(MOST_EVENTS);
        let (mut figures, mut observer) = (RunFigures::default(), Observer::default());
        run.observe_until(until, |event| {
            figures.observe(event);
            observer.observe(event);
        });
        if run.limit().is_some() {
            return None;
        }
        let diagnosis = observer.until(until, run.world().settings())?;
        let left = MOST_EVENTS - run.events();
        let remedies = remedies(
            scenario,
            until,
            &diagnosis,
            (&figures.until(until), run.violations()),
            left,
        );
        Some(DiagnosisFrame::new(&diagnosis, remedies))
    }

    fn new(diagnosis: &Diagnosis, remedies: Vec<Remedy>) -> DiagnosisFrame {
        let trouble = |trouble: &Trouble| TroubleFrame {
            effect: trouble.effect_text(),
            cause: trouble.cause_text(),
            first_us: trouble.first.0,
            lasts: trouble.lasts,
        };
        let remedy = |remedy: Remedy| RemedyFrame {
            commands: remedy.commands,
            is_setting: remedy.is_setting,
            result: remedy.result,
            risk: remedy.risk,
        };
        DiagnosisFrame {
            voters: diagnosis.quorum.text(),
            troubles: diagnosis.troubles.iter().map(trouble).collect(),
            remedies: remedies.into_iter().map(remedy).collect(),
            longest_change_us: diagnosis.longest_change.map(|change| change.0),
        }
    }
}
