//! Runs in which a remedy is tried.

use crate::diagnosis::{Effect, Observer, Trouble};
use crate::experiments::{Figures, RunFigures};
use crate::run::Run;
use raft_core::Duration;
use raft_scenario::Scenario;
use raft_trace::{Property, Violation, WorldTime};

/// What happened in one such run.
pub(super) struct Trial {
    pub(super) figures: Figures,
    /// What went wrong in the part of the run that matters.
    pub(super) troubles: Vec<Trouble>,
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
                before = Some(observer.troubles(from));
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
            troubles: since(observer.troubles(until), &before?, from),
            violated: run.violations().iter().map(Violation::property).collect(),
        })
    }

    /// How long the troubles with these effects lasted.
    pub(super) fn time_lost(&self, counts: impl Fn(Effect) -> bool) -> Duration {
        let troubles = self.troubles.iter().filter(|trouble| counts(trouble.effect));
        Duration(troubles.map(|trouble| trouble.total.0).sum())
    }
}

/// Leaves only what has happened since the earlier troubles of the same run, which were made at `from`.
fn since(mut troubles: Vec<Trouble>, earlier: &[Trouble], from: WorldTime) -> Vec<Trouble> {
    for trouble in &mut troubles {
        let is_same = |known: &&Trouble| known.effect == trouble.effect && known.cause == trouble.cause;
        let known = earlier.iter().find(is_same).map_or(0, |known| known.total.0);
        // A time without a leader can get another cause while it goes on.
        let most = trouble.last.0.saturating_sub(from.0);
        trouble.total.0 = trouble.total.0.saturating_sub(known).min(most);
    }
    troubles
}
