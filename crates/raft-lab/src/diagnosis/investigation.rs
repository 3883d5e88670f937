//! Makes troubles of the spells of a run. Spells with the same effect and the same cause are one trouble.

use super::cause::Cause;
use super::lines::{LineKind, Lines, ScenarioLine};
use super::mechanism::Mechanism;
use super::not_judged::{NotJudged, OpenQuestion, SearchLimit};
use super::observer::Observer;
use super::reruns::{Luck, Reruns};
use super::service::{Effect, Service, Spell, length};
use super::trial::{Budget, TooLong};
use super::trouble::Trouble;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// For so many troubles, the cause is looked for.
const MOST_TRIED: usize = 50;

/// Looks for the troubles of one run, and their causes.
pub(super) struct Investigation<'a> {
    real: Service,
    /// The same run without its faults, if the answers were compared.
    healthy: Option<Service>,
    reruns: Reruns<'a>,
}

/// Spells with their cause, and the checks that its search skipped.
struct BlamedSpells {
    spells: Vec<Spell>,
    cause: Cause,
    skipped: Vec<(OpenQuestion, SearchLimit)>,
}

impl BlamedSpells {
    fn is_same_trouble(&self, other: &BlamedSpells) -> bool {
        let (a, b) = (&self.spells[0], &other.spells[0]);
        a.effect == b.effect
            && self.cause == other.cause
            && (!self.cause.sets().is_empty() || a.mechanism == b.mechanism)
    }
}

impl<'a> Investigation<'a> {
    /// `events` is the size of the real run.
    pub(super) fn new(lines: &'a Lines, real: Service, budget: Budget, events: u64) -> Investigation<'a> {
        let reruns = Reruns::new(lines, real.until, budget, events);
        Investigation {
            real,
            healthy: None,
            reruns,
        }
    }

    /// Adds the spells in which clients got far fewer answers than without the faults.
    pub(super) fn compare_answers(&mut self, observer: &Observer) -> Result<(), TooLong> {
        let faults: Vec<&ScenarioLine> = self.reruns.lines.of_kind(LineKind::Fault).collect();
        if faults.is_empty() || self.real.answers.is_empty() {
            return Ok(());
        }
        if self.reruns.affordable == 0 {
            return Err(TooLong);
        }
        let healthy = self.reruns.service(&faults, Luck::OWN, self.real.until)?;
        let slumps = self.real.slumps(&healthy).into_iter();
        let mut slumps: Vec<Spell> = slumps
            .filter_map(|slump| self.real.unexplained(slump, &healthy))
            .collect();
        for slump in &mut slumps {
            // This is reported only if the cause turns out to be a line about one of these disks.
            slump.mechanism = observer.busy_disks(&slump.period);
        }
        self.real.spells.extend(slumps);
        self.healthy = Some(healthy);
        Ok(())
    }

    /// What went wrong, in the order of [`Diagnosis::troubles`](super::Diagnosis::troubles).
    /// Adds the questions that stay open to `not_judged`.
    pub(super) fn troubles(mut self, not_judged: &mut Vec<NotJudged>) -> Vec<Trouble> {
        self.real.drop_accounted_timeouts();
        let mut merged: Vec<BlamedSpells> = Vec::new();
        for (place, spells) in self.series().into_iter().enumerate() {
            let next = self.blame(spells, place);
            match merged.iter_mut().find(|known| known.is_same_trouble(&next)) {
                Some(known) => {
                    known.spells.extend(next.spells);
                    known.skipped.extend(next.skipped);
                }
                None => merged.push(next),
            }
        }
        let mut troubles: Vec<_> = merged
            .into_iter()
            .map(|blamed| (self.trouble(&blamed.spells, blamed.cause), blamed.skipped))
            .collect();
        if self.reruns.lines.has_steps {
            troubles.retain(|(trouble, _)| !is_left_by_steps(trouble));
        }
        troubles.sort_by_key(|(trouble, _)| {
            (
                trouble.effect == Effect::Behind,
                !trouble.lasts,
                Reverse(trouble.total),
            )
        });
        for (place, (_, skipped)) in troubles.iter().enumerate() {
            for (what, because) in skipped {
                NotJudged::add(not_judged, *what, *because, Some(place));
            }
        }
        troubles.into_iter().map(|(trouble, _)| trouble).collect()
    }

    /// Searches for the cause of the series at this position.
    fn blame(&mut self, mut spells: Vec<Spell>, place: usize) -> BlamedSpells {
        let trouble = self.trouble(&spells, Cause::Untried);
        let found = if place < MOST_TRIED {
            let found = self.reruns.cause(&trouble, &self.real, self.healthy.as_ref());
            found.map_err(SearchLimit::from)
        } else {
            Err(SearchLimit::TooMany)
        };
        let skipped = std::mem::take(&mut self.reruns.skipped);
        let (cause, skipped) = match found {
            Ok(Cause::NoLine | Cause::Chance) if self.reruns.lines.has_steps => (Cause::NoStep, Vec::new()),
            Ok(cause) => (cause, skipped),
            Err(limit) => (Cause::Untried, vec![(OpenQuestion::Cause, limit)]),
        };
        if trouble.effect == Effect::FewAnswers && cause.sets().is_empty() {
            for spell in &mut spells {
                spell.mechanism = Mechanism::Unknown;
            }
        }
        BlamedSpells {
            spells,
            cause,
            skipped,
        }
    }

    /// Puts the spells together that look alike and have no fault between them. First come those that last, then the longest.
    fn series(&self) -> Vec<Vec<Spell>> {
        let faults: Vec<_> = self
            .reruns
            .lines
            .of_kind(LineKind::Fault)
            .map(|line| line.at)
            .collect();
        let mut series: BTreeMap<_, Vec<Spell>> = BTreeMap::new();
        for spell in &self.real.spells {
            let earlier = faults.partition_point(|at| *at <= Some(spell.period.start));
            let key = (
                earlier,
                spell.effect,
                spell.mechanism.name(),
                spell.mechanism.follower(),
            );
            series.entry(key).or_default().push(spell.clone());
        }
        let mut series: Vec<Vec<Spell>> = series.into_values().collect();
        series.sort_by_cached_key(|spells| {
            let total: u64 = spells.iter().map(|spell| length(&spell.period).0).sum();
            (spells.iter().all(|spell| !spell.lasts), Reverse(total))
        });
        series
    }

    fn trouble(&self, spells: &[Spell], cause: Cause) -> Trouble {
        Trouble::of(spells, cause, &self.real, self.healthy.as_ref())
    }
}

/// Steps leave operations open on purpose, and their results say so. That these wait on during a `wait` is no news.
fn is_left_by_steps(trouble: &Trouble) -> bool {
    match trouble.effect {
        Effect::NoAnswer if trouble.operations == 0 => true,
        Effect::NoAnswer | Effect::NoProgress => trouble.cause == Cause::NoStep,
        Effect::NoLeader | Effect::Behind | Effect::FewAnswers => false,
    }
}
