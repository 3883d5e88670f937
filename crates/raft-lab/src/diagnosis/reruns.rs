//! Runs a scenario again without some of its lines.

use super::lines::{LineKind, Lines, ScenarioLine, without};
use super::not_judged::{OpenQuestion, SearchLimit};
use super::service::Service;
use super::trial::{Budget, TooLong, Trial};
use raft_trace::WorldTime;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

/// The random values of a trial: from this time on, those of the seed that is so much higher than the scenario's.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Luck(pub(super) WorldTime, pub(super) u64);

impl Luck {
    pub(super) const OWN: Luck = Luck(WorldTime(0), 0);
}

/// The runs without some lines. Each is made once, and only as far as it is needed.
pub(super) struct Reruns<'a> {
    pub(super) lines: &'a Lines,
    pub(super) until: WorldTime,
    budget: Budget,
    /// For how many whole runs the budget was enough at first.
    pub(super) affordable: u64,
    pub(super) first_fault: Option<WorldTime>,
    /// The run up to that fault. Most trials go on from here.
    before_faults: Option<Trial>,
    /// The trials, by the places of the lines that they lack.
    known: BTreeMap<(Vec<usize>, Luck), Trial>,
    /// The checks that the search for the current cause had to skip.
    pub(super) skipped: Vec<(OpenQuestion, SearchLimit)>,
}

impl<'a> Reruns<'a> {
    /// The real run goes until this time, and has so many events.
    pub(super) fn new(lines: &'a Lines, until: WorldTime, budget: Budget, events: u64) -> Reruns<'a> {
        Reruns {
            lines,
            until,
            affordable: budget.0 / events.max(1),
            budget,
            first_fault: lines.of_kind(LineKind::Fault).find_map(|line| line.at),
            before_faults: None,
            known: BTreeMap::new(),
            skipped: Vec::new(),
        }
    }

    /// What clients get without these lines, at least until this time.
    pub(super) fn service(
        &mut self,
        absent: &[&ScenarioLine],
        luck: Luck,
        until: WorldTime,
    ) -> Result<Service, TooLong> {
        let mut places: Vec<usize> = absent.iter().map(|line| line.place).collect();
        places.sort_unstable();
        let trial = match self.known.entry((places, luck)) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(place) => {
                let (whole, Luck(from, other)) = (&self.lines.scenario, luck);
                let scenario = without(whole, absent.iter().copied());
                let is_shared = |fault: &WorldTime| {
                    *fault <= until
                        && (other == 0 || *fault <= from)
                        && absent.iter().all(|line| line.at >= Some(*fault))
                };
                let mut trial = match self.first_fault.filter(is_shared) {
                    Some(fault) => {
                        let shared = self.before_faults.get_or_insert_with(|| Trial::new(whole));
                        shared.advance_to_just_before(fault, &mut self.budget)?;
                        shared.branch(&scenario.script)
                    }
                    None => Trial::new(&scenario),
                };
                if other > 0 {
                    trial.advance_to_just_before(from, &mut self.budget)?;
                    trial.reseed(whole.seed.wrapping_add(other));
                }
                place.insert(trial)
            }
        };
        trial.advance(until, &mut self.budget)?;
        Ok(trial.service())
    }
}
