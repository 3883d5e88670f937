//! Runs in which a remedy is tried.

use super::{Effect, Finding, Observer};
use crate::experiments::{Figures, RunFigures};
use crate::run::Run;
use raft_core::Duration;
use raft_scenario::Scenario;
use raft_trace::{Property, Violation, WorldTime};

/// What happened in one such run.
pub(super) struct Trial {
    pub(super) figures: Figures,
    /// What went wrong in the part of the run that matters.
    pub(super) findings: Vec<Finding>,
    pub(super) violated: Vec<Property>,
}

impl Trial {
    /// Runs a scenario and looks at what happens from one time to another. `None`: it takes more events than are left.
    pub(super) fn of(
        scenario: &Scenario,
        from: WorldTime,
        until: WorldTime,
        left: &mut u64,
    ) -> Option<Trial> {
        let mut run = Run::new(scenario).with_max_events(*left);
        let (mut figures, mut observer) = (RunFigures::default(), Observer::default());
        let mut before = (from == WorldTime(0)).then(Vec::new);
        run.observe_until(until, |event| {
            if before.is_none() && event.at > from {
                before = Some(observer.findings(from));
            }
            figures.observe(event);
            observer.observe(event);
        });
        *left = left.saturating_sub(run.events());
        if run.limit().is_some() {
            return None;
        }
        Some(Trial {
            figures: figures.until(until),
            findings: since(observer.findings(until), &before?, from),
            violated: run.violations().iter().map(Violation::property).collect(),
        })
    }

    /// How long the findings with these effects lasted.
    pub(super) fn harm(&self, counts: impl Fn(Effect) -> bool) -> Duration {
        let findings = self.findings.iter().filter(|finding| counts(finding.effect));
        Duration(findings.map(|finding| finding.total.0).sum())
    }
}

/// Leaves only what has happened since the earlier findings of the same run, which were made at `from`.
fn since(mut findings: Vec<Finding>, earlier: &[Finding], from: WorldTime) -> Vec<Finding> {
    for finding in &mut findings {
        let is_same = |known: &&Finding| known.effect == finding.effect && known.cause == finding.cause;
        let known = earlier.iter().find(is_same).map_or(0, |known| known.total.0);
        // A time without a leader can get another cause while it goes on.
        let most = finding.last.0.saturating_sub(from.0);
        finding.total.0 = finding.total.0.saturating_sub(known).min(most);
    }
    findings
}
