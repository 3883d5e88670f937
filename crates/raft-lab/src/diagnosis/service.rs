//! What the clients of a run got: their answers, and the spells in which the cluster did not serve them.

use super::mechanism::{Measured, Mechanism};
use raft_core::Duration;
use raft_trace::{ClientId, WorldTime};
use std::collections::BTreeMap;
use std::ops::Range;

/// Nobody notices a shorter time with few answers.
const SHORTEST_SLUMP: Duration = Duration::millis(500);
/// The same beside another spell. After each of them, clients need some time to find the leader.
const SHORTEST_REST: Duration = Duration::millis(1_500);
/// So many missing answers are no chance.
const MANY_ANSWERS: i64 = 5;

pub(super) type Period = Range<WorldTime>;

/// What clients or operators notice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Effect {
    /// There was no working leader: one that a majority follows, and that exchanges messages with a majority.
    NoLeader,
    /// Clients waited although there was a leader.
    NoProgress,
    /// A follower did not reach the leader's log.
    Behind,
    /// Clients mostly got no answer, although the cluster may have gone on.
    NoAnswer,
    /// Clients got less than half the answers that they get in the same run without its faults.
    FewAnswers,
}

/// One stretch of time with one effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Spell {
    pub(super) effect: Effect,
    pub(super) mechanism: Mechanism,
    pub(super) period: Period,
    /// Whether it has not ended.
    pub(super) lasts: bool,
    /// The client that it concerns. `None`: all of them.
    pub(super) client: Option<ClientId>,
    /// Whether it is only one or two timeouts of a client that mostly gets answers.
    pub(super) is_sporadic: bool,
    pub(super) measured: Measured,
}

impl Spell {
    pub(super) fn new(effect: Effect, mechanism: Mechanism, period: Period, lasts: bool) -> Spell {
        Spell {
            effect,
            mechanism,
            period,
            lasts,
            client: None,
            is_sporadic: false,
            measured: Measured::default(),
        }
    }

    /// Whether it concerns one of these clients. An empty list stands for all clients.
    pub(super) fn concerns(&self, clients: &[ClientId]) -> bool {
        self.client
            .is_none_or(|client| clients.is_empty() || clients.contains(&client))
    }

    /// Whether one of these clients gets no answers meanwhile.
    pub(super) fn stops(&self, clients: &[ClientId]) -> bool {
        matches!(
            self.effect,
            Effect::NoLeader | Effect::NoProgress | Effect::NoAnswer
        ) && self.concerns(clients)
    }
}

/// How a run served its clients up to some time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Service {
    pub(super) until: WorldTime,
    pub(super) spells: Vec<Spell>,
    /// When each client that asked got an answer.
    pub(super) answers: BTreeMap<ClientId, Vec<WorldTime>>,
    /// The operations that ended without a result, or are still pending. In the order of their ends.
    pub(super) failed: Vec<(ClientId, Period)>,
    /// How many messages were sent. This tells runs apart in which clients notice no difference.
    pub(super) messages: u64,
}

impl Service {
    /// Whether nothing tells two runs apart. Slumps do not count, because trials do not have them.
    pub(super) fn is_same_run(&self, other: &Service) -> bool {
        let is_observed = |spell: &&Spell| spell.effect != Effect::FewAnswers && !spell.is_sporadic;
        (self.messages, &self.answers, &self.failed) == (other.messages, &other.answers, &other.failed)
            && self
                .spells
                .iter()
                .filter(is_observed)
                .eq(other.spells.iter().filter(is_observed))
    }

    /// Drops the sporadic timeouts that overlap another spell of their client, because they are part of it.
    pub(super) fn drop_accounted_timeouts(&mut self) {
        let mut sporadic: Vec<Spell> = self.spells.extract_if(.., |spell| spell.is_sporadic).collect();
        sporadic.retain(|timeout| {
            let accounts =
                |spell: &Spell| spell.effect != Effect::Behind && spell.concerns(timeout.client.as_slice());
            self.time_of(&timeout.period, accounts) == Duration(0)
        });
        self.spells.extend(sporadic);
    }

    /// How many answers these clients got in this period. An empty list stands for all clients.
    pub(super) fn answers(&self, clients: &[ClientId], period: &Period) -> u64 {
        let chosen = self
            .answers
            .iter()
            .filter(|(id, _)| clients.is_empty() || clients.contains(id));
        let before = |times: &[WorldTime], end| times.partition_point(|at| *at < end) as u64;
        let within = |times| before(times, period.end).saturating_sub(before(times, period.start));
        chosen.map(|(_, times)| within(times)).sum()
    }

    /// How many operations of these clients within this period got no result.
    pub(super) fn failures(&self, clients: &[ClientId], period: &Period) -> u32 {
        let from = self.failed.partition_point(|(_, op)| op.end < period.start);
        let ended = self.failed[from..]
            .iter()
            .take_while(|(_, op)| op.end <= period.end);
        ended
            .filter(|(client, op)| clients.contains(client) && op.start >= period.start)
            .count() as u32
    }

    /// How much of this period the chosen spells cover.
    pub(super) fn time_of(&self, period: &Period, is_chosen: impl Fn(&Spell) -> bool) -> Duration {
        covered(self.spells.iter().filter(|spell| is_chosen(spell)), period)
    }

    /// The spells in which a client got less than half the answers that it gets in the healthy run.
    pub(super) fn slumps(&self, healthy: &Service) -> Vec<Spell> {
        let mut slumps = Vec::new();
        for (&client, expected) in &healthy.answers {
            let expected = &expected[..expected.partition_point(|at| *at <= self.until)];
            let got = self.answers.get(&client).map_or(&[][..], Vec::as_slice);
            for mut period in shortfalls(expected, got) {
                // It lasts if the healthy run has only a few answers after it, or if little time is left.
                let pace = length(&period).0 / healthy.answers(&[client], &period).max(1);
                let rest = (MANY_ANSWERS.unsigned_abs() * pace).max(length(&period).0 / 20);
                let lasts = self.until <= period.end + Duration(rest);
                if lasts {
                    period.end = self.until;
                }
                let slump = Spell {
                    client: Some(client),
                    ..Spell::new(Effect::FewAnswers, Mechanism::Unknown, period, lasts)
                };
                slumps.extend(self.is_noticed(&slump, healthy, SHORTEST_SLUMP).then_some(slump));
            }
        }
        slumps
    }

    /// What other spells leave of a slump: nothing, one part, or all of it if they only interrupt it.
    pub(super) fn unexplained(&self, slump: Spell, healthy: &Service) -> Option<Spell> {
        let others = self
            .spells
            .iter()
            .filter(|spell| !spell.is_sporadic && spell.stops(slump.client.as_slice()));
        let parts = gaps(others, &slump.period);
        if parts.first() == Some(&slump.period) {
            return Some(slump);
        }
        let part = |period: Period| Spell {
            lasts: slump.lasts && period.end == slump.period.end,
            period,
            ..slump.clone()
        };
        let mut parts = parts
            .into_iter()
            .map(part)
            .filter(|part| self.is_noticed(part, healthy, SHORTEST_REST));
        match (parts.next(), parts.next()) {
            (only, None) => only,
            _ => Some(slump),
        }
    }

    fn is_noticed(&self, slump: &Spell, healthy: &Service, shortest: Duration) -> bool {
        let answers = |service: &Service| service.answers(slump.client.as_slice(), &slump.period);
        length(&slump.period) >= shortest
            && answers(healthy) >= 2 * answers(self) + MANY_ANSWERS.unsigned_abs()
    }
}

/// The periods with less than half of the expected answers. Each expected answer adds 1 to a debt, and each real one takes 2 from it. A
/// period ends where the debt is highest before it falls for good.
fn shortfalls(expected: &[WorldTime], got: &[WorldTime]) -> Vec<Period> {
    let (mut periods, mut open): (Vec<Period>, Option<Period>) = (Vec::new(), None);
    let (mut debt, mut highest, mut paid) = (0, 0, 0);
    for &at in expected {
        let answers = got[paid..].partition_point(|answer| *answer <= at);
        paid += answers;
        debt += 1 - 2 * answers as i64;
        if debt > highest {
            highest = debt;
            open.get_or_insert(at..at).end = at + Duration(1);
        } else if debt <= 0 || debt < highest - MANY_ANSWERS {
            periods.extend(open.take().filter(|_| highest >= MANY_ANSWERS));
            (debt, highest) = (0, 0);
        }
    }
    periods.extend(open);
    periods
}

pub(super) fn length(period: &Period) -> Duration {
    Duration(period.end.0.saturating_sub(period.start.0))
}

/// How much of this period the spells cover. They may overlap.
pub(super) fn covered<'a>(spells: impl Iterator<Item = &'a Spell>, period: &Period) -> Duration {
    let free: u64 = gaps(spells, period).iter().map(|gap| length(gap).0).sum();
    Duration(length(period).0 - free)
}

/// The parts of this period that none of the spells covers.
fn gaps<'a>(spells: impl Iterator<Item = &'a Spell>, period: &Period) -> Vec<Period> {
    let taken = spells.map(|spell| overlap(&spell.period, period));
    let mut taken: Vec<Period> = taken.filter(|part| !part.is_empty()).collect();
    taken.sort_by_key(|part| part.start);
    let (mut gaps, mut free_from) = (Vec::new(), period.start);
    for part in taken {
        gaps.push(free_from..part.start);
        free_from = free_from.max(part.end);
    }
    gaps.push(free_from..period.end);
    gaps.retain(|gap| !gap.is_empty());
    gaps
}

pub(super) fn overlap(a: &Period, b: &Period) -> Period {
    a.start.max(b.start)..a.end.min(b.end)
}
