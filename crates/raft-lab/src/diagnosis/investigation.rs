//! Makes troubles of the spells of a run. Spells with the same effect and the same cause are one trouble.

use super::cause::Cause;
use super::lines::{LineKind, Lines, ScenarioLine};
use super::mechanism::Mechanism;
use super::reruns::{Luck, Reruns};
use super::service::{Effect, Service, Spell, length};
use super::trial::{Budget, TooLong};
use super::trouble::Trouble;
use raft_core::NodeId;
use raft_trace::WorldTime;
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
    pub(super) fn compare_answers(
        &mut self,
        leader_before: impl Fn(WorldTime) -> Option<NodeId>,
    ) -> Result<(), TooLong> {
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
            // This is told only if the cause turns out to be a line about this disk.
            let leader =
                leader_before(slump.period.start).filter(|id| leader_before(slump.period.end) == Some(*id));
            slump.mechanism = leader.map_or(Mechanism::Unknown, |leader| Mechanism::HungDisk { leader });
        }
        self.real.spells.extend(slumps);
        self.healthy = Some(healthy);
        Ok(())
    }

    /// What went wrong, in the order of [`Diagnosis::troubles`](super::Diagnosis::troubles).
    pub(super) fn troubles(mut self) -> Vec<Trouble> {
        let mut merged: Vec<(Vec<Spell>, Cause)> = Vec::new();
        for (place, mut spells) in self.series().into_iter().enumerate() {
            let trouble = self.trouble(&spells, Cause::Untried);
            let found =
                (place < MOST_TRIED).then(|| self.reruns.cause(&trouble, &self.real, self.healthy.as_ref()));
            let cause = found.and_then(Result::ok).unwrap_or(Cause::Untried);
            if trouble.effect == Effect::FewAnswers && cause.sets().is_empty() {
                spells
                    .iter_mut()
                    .for_each(|spell| spell.mechanism = Mechanism::Unknown);
            }
            let is_same = |(others, known): &&mut (Vec<Spell>, Cause)| {
                let (a, b) = (&others[0], &spells[0]);
                a.effect == b.effect
                    && *known == cause
                    && (!cause.sets().is_empty() || a.mechanism == b.mechanism)
            };
            match merged.iter_mut().find(is_same) {
                Some((others, _)) => others.extend(spells),
                None => merged.push((spells, cause)),
            }
        }
        let mut troubles: Vec<Trouble> = merged
            .into_iter()
            .map(|(spells, cause)| self.trouble(&spells, cause))
            .collect();
        troubles.sort_by_key(|trouble| {
            (
                trouble.effect == Effect::Behind,
                !trouble.lasts,
                Reverse(trouble.total),
            )
        });
        troubles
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
            let key = (earlier, spell.effect, spell.mechanism.name());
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
