//! How to recognise a trouble in another run.

use super::mechanism::Mechanism;
use super::service::{Effect, Period, Service, Spell, covered, length, overlap};
use super::trouble::Trouble;
use raft_core::Duration;
use raft_trace::WorldTime;

/// A trouble that begins so much later still begins at the same time.
const SHORT_DELAY: Duration = Duration::millis(500);

/// What a trial must show to have the same trouble.
#[derive(Clone)]
pub(super) struct Sign<'a> {
    trouble: &'a Trouble,
    /// The run without faults, if answers are counted.
    healthy: Option<&'a Service>,
    /// Where to look.
    pub(super) period: Period,
    /// Whether chance decides when it happens. Then all spells count that begin in the period.
    pub(super) is_erratic: bool,
    /// Whether the same trouble of another follower counts too.
    pub(super) on_any_server: bool,
    /// Whether only spells with the same mechanism count.
    pub(super) needs_mechanism: bool,
    /// The first part of the period, if the trial must have the trouble there too. So a later fault cannot stand for an earlier one.
    onset: Option<Period>,
    /// An outage that began before this time is another one. So an earlier fault cannot stand for a later one.
    earliest: WorldTime,
    /// The least [harm](Sign::harm).
    enough: u64,
}

impl<'a> Sign<'a> {
    /// Looks where the trouble was.
    pub(super) fn at_same_time(
        trouble: &'a Trouble,
        real: &Service,
        healthy: Option<&'a Service>,
    ) -> Sign<'a> {
        let delay = SHORT_DELAY.max(Duration(length(&trouble.period()).0 / 10));
        Sign {
            trouble,
            healthy: healthy.filter(|_| trouble.effect == Effect::FewAnswers),
            period: trouble.period(),
            is_erratic: false,
            on_any_server: false,
            needs_mechanism: false,
            onset: Some(trouble.first..trouble.first + delay),
            earliest: earliest_start(trouble, real),
            enough: 1,
        }
    }

    /// Looks from the end of the spell before the trouble to the end of the real run.
    pub(super) fn at_any_time(self, real: &Service) -> Sign<'a> {
        let ends = self.spells(real).into_iter().map(|spell| spell.period.end);
        let before = ends.filter(|end| *end <= self.trouble.first).max();
        Sign {
            period: before.unwrap_or(WorldTime(0))..real.until,
            is_erratic: true,
            onset: None,
            ..self
        }
    }

    /// Demands what is typical of these runs, which have all lines but different seeds: two thirds of their median harm.
    pub(super) fn typical_of(mut self, runs: &[Service]) -> Sign<'a> {
        let mut harms: Vec<u64> = runs.iter().map(|run| self.harm(run)).collect();
        harms.retain(|harm| *harm > 0);
        harms.sort_unstable();
        let median = harms.get(harms.len().saturating_sub(1) / 2);
        self.enough = median.map_or(1, |harm| (2 * harm).div_ceil(3));
        if !runs.iter().all(|run| self.begins_in_time(run)) {
            self.onset = None;
        }
        self
    }

    /// The same, but the trouble may begin late.
    pub(super) fn without_onset(&self) -> Sign<'a> {
        Sign {
            onset: None,
            ..self.clone()
        }
    }

    /// Whether this run has any of the trouble.
    pub(super) fn has_trace_in(&self, run: &Service) -> bool {
        self.shows(run, &self.period)
    }

    pub(super) fn is_in(&self, run: &Service) -> bool {
        self.harm(run) >= self.enough && self.begins_in_time(run) && !self.is_older_outage(run)
    }

    fn is_older_outage(&self, run: &Service) -> bool {
        let is_new = |spell: &Spell| (self.earliest..self.period.end).contains(&spell.period.start);
        self.trouble.effect == Effect::NoLeader && !self.is_erratic && !self.spells(run).iter().any(is_new)
    }

    fn begins_in_time(&self, run: &Service) -> bool {
        self.onset.as_ref().is_none_or(|onset| self.shows(run, onset))
    }

    /// Whether a run has some of the trouble in this period. Of few answers, that is if a quarter is missing.
    fn shows(&self, run: &Service, period: &Period) -> bool {
        let answers = |run: &Service| run.answers(&self.trouble.clients, period);
        match self.healthy {
            Some(healthy) if !self.is_erratic => 4 * answers(run) <= 3 * answers(healthy),
            _ => self.harm_of_spells(run, period) > 0,
        }
    }

    /// How much of the trouble a run has: missing answers, or else µs.
    fn harm(&self, run: &Service) -> u64 {
        let answers = |run: &Service| run.answers(&self.trouble.clients, &self.period);
        match self.healthy {
            // A run with 51 % of the answers has no slump, but nearly the trouble of one with 49 %.
            Some(healthy) if !self.is_erratic => answers(healthy).saturating_sub(answers(run)),
            _ => self.harm_of_spells(run, &self.period),
        }
    }

    fn harm_of_spells(&self, run: &Service, period: &Period) -> u64 {
        let mut spells = self.spells(run);
        spells.retain(|spell| !self.is_erratic || spell.period.start >= period.start);
        let Some(healthy) = self.healthy else {
            return covered(spells.iter(), period).0;
        };
        let missing = |spell: &Spell| {
            let answers =
                |run: &Service| run.answers(spell.client.as_slice(), &overlap(&spell.period, period));
            answers(healthy).saturating_sub(answers(run))
        };
        spells.iter().map(missing).sum()
    }

    /// The spells of a run that are like those of the trouble.
    fn spells(&self, run: &Service) -> Vec<Spell> {
        let Trouble { effect, clients, .. } = self.trouble;
        let mut spells = self
            .healthy
            .map_or_else(|| run.spells.clone(), |healthy| run.slumps(healthy));
        spells.retain(|spell| match effect {
            Effect::NoProgress | Effect::NoAnswer => spell.stops(clients),
            Effect::NoLeader | Effect::Behind | Effect::FewAnswers => {
                spell.effect == *effect && spell.concerns(clients)
            }
        });
        spells.retain(|spell| self.on_any_server || self.trouble.is_on_same_server(spell));
        spells
            .retain(|spell| !self.needs_mechanism || spell.mechanism.name() == self.trouble.mechanism.name());
        spells
    }
}

/// The sudden loss of a leader has the time of its fault. Other outages can shift, but not into the one before them.
fn earliest_start(trouble: &Trouble, real: &Service) -> WorldTime {
    if let Mechanism::LeaderStopped { disk_full: false, .. }
    | Mechanism::LeaderPaused { .. }
    | Mechanism::LeaderCutOff { .. } = trouble.mechanism
    {
        return trouble.first;
    }
    let outages = real
        .spells
        .iter()
        .filter(|spell| spell.effect == Effect::NoLeader);
    let ends = outages.map(|spell| spell.period.end);
    ends.filter(|end| *end <= trouble.first).max().unwrap_or_default()
}
