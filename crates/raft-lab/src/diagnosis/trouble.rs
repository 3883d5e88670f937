//! Spells that belong together.

use super::cause::Cause;
use super::mechanism::{Measured, Mechanism};
use super::service::{Effect, Period, Service, Spell, covered};
use super::words::{list, ms, plural};
use raft_core::Duration;
use raft_trace::{ClientId, WorldTime};

/// All times in which the cluster did not serve, with the same effect and the same cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// What clients or operators notice.
    pub effect: Effect,
    /// The lines of the scenario that bring it about.
    pub cause: Cause,
    /// How they act, if the events show that.
    pub mechanism: Mechanism,
    /// How many of the times they acted in this way.
    pub explained: u32,
    /// When it happened first.
    pub first: WorldTime,
    /// Until when it happened last.
    pub last: WorldTime,
    /// The clients that it concerns. Empty if it concerns all.
    pub clients: Vec<ClientId>,
    /// With [`Effect::NoAnswer`]: how many of their operations ended without a result.
    pub operations: u32,
    /// With [`Effect::FewAnswers`]: how many answers they got meanwhile, and how many they get without the faults.
    pub answers: Option<(u64, u64)>,
    /// How often it happened.
    pub times: u32,
    /// How long it lasted altogether.
    pub total: Duration,
    /// What was measured while they did.
    pub measured: Measured,
    /// Whether it lasts.
    pub lasts: bool,
}

impl Trouble {
    /// Sums up spells of one effect. There is at least one.
    pub(super) fn of(spells: &[Spell], cause: Cause, real: &Service, healthy: Option<&Service>) -> Trouble {
        let Spell { effect, period, .. } = &spells[0];
        let first = spells
            .iter()
            .map(|spell| spell.period.start)
            .fold(period.start, Ord::min);
        let last = spells
            .iter()
            .map(|spell| spell.period.end)
            .fold(period.end, Ord::max);
        let mut clients: Vec<ClientId> = spells.iter().filter_map(|spell| spell.client).collect();
        clients.sort_unstable();
        clients.dedup();
        let answers = |service: &Service| -> u64 {
            let during = |spell: &Spell| service.answers(spell.client.as_slice(), &spell.period);
            spells.iter().map(during).sum()
        };
        let compared = healthy.filter(|_| *effect == Effect::FewAnswers);
        let mechanism = main_mechanism(spells, &cause, &(first..last));
        let alike = || spells.iter().filter(|spell| spell.mechanism == mechanism);
        let measured = alike().map(|spell| spell.measured).reduce(Measured::max);
        let explained = alike().count() as u32;
        Trouble {
            effect: *effect,
            mechanism,
            explained,
            cause,
            first,
            last,
            clients,
            operations: spells.iter().map(|spell| spell.operations).sum(),
            answers: compared.map(|healthy| (answers(real), answers(healthy))),
            times: spells.len() as u32,
            total: covered(spells.iter(), &(first..last)),
            measured: measured.unwrap_or_default(),
            lasts: spells.iter().any(|spell| spell.lasts),
        }
    }

    pub(super) fn period(&self) -> Period {
        self.first..self.last
    }

    /// What happened and when: `no working leader for 208 ms from 600 ms on`.
    #[must_use]
    pub fn effect_text(&self) -> String {
        let (total, first, clients) = (ms(self.total), ms(Duration(self.first.0)), list(&self.clients));
        let what = match self.effect {
            Effect::NoLeader => "no working leader",
            Effect::NoProgress => "clients waited",
            Effect::Behind => "a follower stayed behind",
            Effect::NoAnswer => {
                let operations = plural(self.operations.into(), "operation");
                return format!("{clients} got no result for {operations} from {first} on");
            }
            Effect::FewAnswers => {
                let (got, expected) = self.answers.unwrap_or_default();
                let what = format!("{clients} got {} instead of {expected}", plural(got, "answer"));
                return match self.lasts {
                    true => format!("{what} since {first}"),
                    false => format!("{what} in {total} from {first} on"),
                };
            }
        };
        match (self.times, self.lasts) {
            (1, true) => format!("{what} since {first}"),
            (1, false) => format!("{what} for {total} from {first} on"),
            (times, _) => format!("{what} {times} times from {first} on, {total} in all"),
        }
    }

    /// How the cause acts, if the events show that.
    #[must_use]
    pub fn mechanism_text(&self) -> Option<String> {
        let text = self.mechanism.text(&self.measured, self.lasts)?;
        let counts_times = matches!(self.effect, Effect::NoLeader | Effect::NoProgress);
        Some(match counts_times && self.explained < self.times {
            true => format!(
                "{text} This explains {} of the {} times.",
                self.explained, self.times
            ),
            false => text,
        })
    }
}

/// Of the mechanisms that agree with the cause, the one that took most time.
fn main_mechanism(spells: &[Spell], cause: &Cause, period: &Period) -> Mechanism {
    let mut agreeing: Vec<&Mechanism> = Vec::new();
    for Spell { mechanism, .. } in spells {
        if !agreeing.contains(&mechanism) && cause.agrees_with(mechanism) {
            agreeing.push(mechanism);
        }
    }
    let time = |mechanism: &&Mechanism| {
        covered(
            spells.iter().filter(|spell| spell.mechanism == **mechanism),
            period,
        )
    };
    agreeing
        .into_iter()
        .max_by_key(time)
        .map_or(Mechanism::Unknown, Clone::clone)
}
