//! Spells that belong together.

use super::cause::Cause;
use super::mechanism::{Measured, Mechanism};
use super::service::{Effect, Period, Service, Spell, covered};
use super::words::{list, ms, plural};
use raft_core::Duration;
use raft_trace::{ClientId, WorldTime};

/// The text lists up to this many periods. The JSON has all of them.
const MOST_LISTED: usize = 3;

/// One uninterrupted period of a trouble.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Occurrence {
    /// Its start and end.
    pub period: Period,
    /// Whether the trouble's mechanism was observed in it.
    pub is_explained: bool,
}

/// All times in which the cluster did not serve, with the same effect and the same cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// What clients or operators notice.
    pub effect: Effect,
    /// The lines of the scenario that bring it about.
    pub cause: Cause,
    /// How they act, if the events show that.
    pub mechanism: Mechanism,
    /// Whether the mechanism still acts at the end of the run.
    pub is_mechanism_current: bool,
    /// When it happened first.
    pub first: WorldTime,
    /// Until when it happened last.
    pub last: WorldTime,
    /// The clients that it concerns. Empty if it concerns all.
    pub clients: Vec<ClientId>,
    /// With [`Effect::NoAnswer`]: how many of their operations within these periods got no result.
    pub operations: u32,
    /// With [`Effect::FewAnswers`]: how many answers they got meanwhile, and how many they get in a healthy run.
    pub answers: Option<(u64, u64)>,
    /// Each time that it happened, in order. The periods do not overlap.
    pub occurrences: Vec<Occurrence>,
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
        let compared = healthy.filter(|_| *effect == Effect::FewAnswers);
        let mechanism = main_mechanism(spells, &cause, &(first..last));
        let alike = spells.iter().filter(|spell| spell.mechanism == mechanism);
        let measured = alike.map(|spell| spell.measured).reduce(Measured::max);
        let occurrences = occurrences(spells, &mechanism);
        let periods = || occurrences.iter().map(|one| &one.period);
        let answers = |service: &Service| periods().map(|period| service.answers(&clients, period)).sum();
        let answers = compared.map(|healthy| (answers(real), answers(healthy)));
        let operations = match effect {
            Effect::NoAnswer => periods().map(|period| real.failures(&clients, period)).sum(),
            _ => 0,
        };
        Trouble {
            effect: *effect,
            mechanism,
            is_mechanism_current: false,
            cause,
            first,
            last,
            clients,
            operations,
            answers,
            occurrences,
            total: covered(spells.iter(), &(first..last)),
            measured: measured.unwrap_or_default(),
            lasts: spells.iter().any(|spell| spell.lasts),
        }
    }

    pub(super) fn period(&self) -> Period {
        self.first..self.last
    }

    /// False if the trouble is about one follower, and this spell about another.
    pub(super) fn is_on_same_server(&self, spell: &Spell) -> bool {
        match (self.mechanism.follower(), spell.mechanism.follower()) {
            (Some(own), Some(other)) => own == other,
            _ => true,
        }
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
                return format!("{clients} got no result for {operations} {}", self.periods_text());
            }
            Effect::FewAnswers => {
                let (got, expected) = self.answers.unwrap_or_default();
                let what = format!("{clients} got {} instead of {expected}", plural(got, "answer"));
                return format!("{what} {}", self.periods_text());
            }
        };
        match (self.occurrences.len(), self.lasts) {
            (1, true) => format!("{what} since {first}"),
            (1, false) => format!("{what} for {total} from {first} on"),
            _ => format!("{what} {}", self.periods_text()),
        }
    }

    /// `in 300 ms from 100 ms on`, `in 2 periods, from 100 to 400 ms and from 900 to 950 ms, 350 ms in all`
    fn periods_text(&self) -> String {
        let (total, first, last) = (
            ms(self.total),
            ms(Duration(self.first.0)),
            ms(Duration(self.last.0)),
        );
        match self.occurrences.len() {
            1 if self.lasts && self.effect != Effect::NoAnswer => format!("since {first}"),
            1 => format!("in {total} from {first} on"),
            count if count <= MOST_LISTED => {
                let text = |Occurrence { period, .. }: &Occurrence| {
                    format!("from {} to {} ms", period.start.0 / 1000, period.end.0 / 1000)
                };
                let periods: Vec<String> = self.occurrences.iter().map(text).collect();
                format!("in {count} periods, {}, {total} in total", list(&periods))
            }
            count => format!("in {count} periods between {first} and {last}, {total} in total"),
        }
    }

    /// How the cause acts, if the events show that.
    #[must_use]
    pub fn mechanism_text(&self) -> Option<String> {
        let text = self.mechanism.text(&self.measured, self.is_mechanism_current)?;
        let all = self.occurrences.len();
        let explained = self.occurrences.iter().filter(|one| one.is_explained).count();
        Some(match explained < all {
            true => format!("{text} This explains {explained} of the {all} periods."),
            false => text,
        })
    }
}

/// Joins the spells that overlap, such as those of several clients.
fn occurrences(spells: &[Spell], mechanism: &Mechanism) -> Vec<Occurrence> {
    let mut spells: Vec<&Spell> = spells.iter().collect();
    spells.sort_by_key(|spell| spell.period.start);
    let mut joined: Vec<Occurrence> = Vec::new();
    for spell in spells {
        let is_explained = spell.mechanism == *mechanism;
        match joined.last_mut() {
            Some(last) if spell.period.start < last.period.end => {
                last.period.end = last.period.end.max(spell.period.end);
                last.is_explained |= is_explained;
            }
            _ => joined.push(Occurrence {
                period: spell.period.clone(),
                is_explained,
            }),
        }
    }
    joined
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
