//! The numbers that a remedy reports. Each pair is one measure, read from the run with the remedy and from the run without it.

use crate::diagnosis::mechanism::Mechanism;
use crate::diagnosis::service::Effect;
use crate::diagnosis::totals::Totals;
use crate::diagnosis::trouble::Trouble;
use crate::diagnosis::words::{list, plural};
use raft_core::NodeId;
use raft_trace::{ClientId, WorldTime};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Measure<'a> {
    WithoutWorkingLeader,
    Elections,
    WriteGap,
    LongestWait,
    /// The answers of these clients. An empty list stands for all clients.
    Answers(&'a [ClientId]),
    Lag(NodeId),
    DiskLag(NodeId),
    Restores(NodeId),
}

impl Measure<'_> {
    /// The measures that show this trouble, the most telling first.
    fn of(trouble: &Trouble) -> Vec<Measure<'_>> {
        let answers = Measure::Answers(&trouble.clients);
        match trouble.effect {
            Effect::NoLeader => vec![Measure::WithoutWorkingLeader],
            Effect::NoProgress => vec![Measure::WriteGap, answers, Measure::LongestWait],
            Effect::NoAnswer | Effect::FewAnswers => vec![answers],
            Effect::Behind => match trouble.mechanism {
                Mechanism::NeverCatchesUp { server } => vec![Measure::Lag(server), Measure::Restores(server)],
                Mechanism::FallsBehind { server } => vec![Measure::Lag(server), Measure::DiskLag(server)],
                _ => Vec::new(),
            },
        }
    }

    /// A count, or a time in µs.
    fn read(self, run: &Totals) -> Option<u64> {
        Some(match self {
            Measure::WithoutWorkingLeader => run.without_working_leader.0,
            Measure::Elections => run.figures.raft.as_ref()?.elections,
            Measure::WriteGap => run.figures.longest_write_gap_us?,
            Measure::LongestWait => run.longest_wait.0,
            Measure::Answers([]) => run.answers.values().sum(),
            Measure::Answers(clients) => clients.iter().filter_map(|id| run.answers.get(id)).sum(),
            Measure::Lag(server) => run.servers.get(&server)?.lag,
            Measure::DiskLag(server) => run.servers.get(&server)?.disk_lag,
            Measure::Restores(server) => run.servers.get(&server)?.restores,
        })
    }

    /// The number as it is printed, for the whole run or for its part after `since`. A maximum has no value for a part.
    fn value(self, run: &Totals, since: Option<&Totals>) -> Option<u64> {
        let total = self.read(run)?;
        let added = total.saturating_sub(since.and_then(|earlier| self.read(earlier)).unwrap_or(0));
        match self {
            Measure::WithoutWorkingLeader => Some(added / 1000),
            Measure::Elections | Measure::Answers(_) | Measure::Restores(_) => Some(added),
            Measure::WriteGap | Measure::LongestWait => since.is_none().then_some(total / 1000),
            Measure::Lag(_) | Measure::DiskLag(_) => Some(total),
        }
    }

    fn text(self, with: u64, without: u64) -> String {
        let entries = if with == 1 { "entry" } else { "entries" };
        match self {
            Measure::WithoutWorkingLeader => {
                format!("{with} ms without a working leader instead of {without} ms")
            }
            Measure::Elections => format!("{} instead of {without}", plural(with, "election")),
            Measure::WriteGap => format!("no write for {with} ms instead of {without} ms"),
            Measure::LongestWait => format!("the slowest operation takes {with} ms instead of {without} ms"),
            Measure::Answers([]) => format!("{} instead of {without}", plural(with, "answer")),
            Measure::Answers(clients) => {
                let get = if clients.len() == 1 { "gets" } else { "get" };
                format!(
                    "{} {get} {} instead of {without}",
                    list(clients),
                    plural(with, "answer")
                )
            }
            Measure::Lag(server) => format!("{server} ends up {with} {entries} behind instead of {without}"),
            Measure::DiskLag(server) => {
                format!("the disk of {server} ends up {with} {entries} behind instead of {without}")
            }
            Measure::Restores(server) => format!(
                "{server} restores {} instead of {without}",
                plural(with, "snapshot")
            ),
        }
    }

    /// Whether the remedy improves this measure, and by at least this percentage of the larger number.
    fn improves(self, with: u64, without: u64, percent: u64) -> bool {
        let (small, large) = match self {
            Measure::Answers(_) => (without, with),
            _ => (with, without),
        };
        small < large && 100 * (large - small) >= percent * large
    }
}

/// Two runs with the same seed, up to the same time.
pub(super) struct RunPair<'a> {
    pub(super) with: &'a Totals,
    pub(super) without: &'a Totals,
    /// For an action: their common part, which does not count.
    pub(super) since: Option<&'a Totals>,
}

impl RunPair<'_> {
    /// `190 ms without a working leader instead of 4474 ms, 1 election instead of 79`. `None` if no measure of the trouble is better.
    pub(super) fn improvement(&self, trouble: &Trouble) -> Option<String> {
        let measures = Measure::of(trouble);
        let better_by = |percent| {
            measures
                .iter()
                .find_map(|measure| Some((*measure, self.text(*measure, percent)?)))
        };
        let Some((main, text)) = better_by(50).or_else(|| better_by(0)) else {
            return self.fewer_elections(trouble);
        };
        let mut parts = vec![text];
        if self.since.is_none() {
            for other in [
                Measure::WithoutWorkingLeader,
                Measure::Elections,
                Measure::WriteGap,
            ] {
                if other != main {
                    parts.extend(self.text(other, 50));
                }
            }
        }
        Some(parts.join(", "))
    }

    /// Pre-votes keep a leader in place, but can add more time to the first election than they save later. Then both are reported.
    fn fewer_elections(&self, trouble: &Trouble) -> Option<String> {
        let was_deposed = trouble.effect == Effect::NoLeader && trouble.first > WorldTime(0);
        if !was_deposed || trouble.lasts || self.since.is_some() {
            return None;
        }
        let outage = Measure::WithoutWorkingLeader;
        let price = outage.text(outage.value(self.with, None)?, outage.value(self.without, None)?);
        Some(format!("{}, but {price}", self.text(Measure::Elections, 50)?))
    }

    pub(super) fn halves_wait(&self) -> bool {
        self.text(Measure::WriteGap, 50).is_some() || self.text(Measure::LongestWait, 50).is_some()
    }

    /// Both numbers in words, if the remedy improves the measure by this percentage.
    fn text(&self, measure: Measure<'_>, percent: u64) -> Option<String> {
        let with = measure.value(self.with, self.since)?;
        let without = measure.value(self.without, self.since)?;
        measure
            .improves(with, without, percent)
            .then(|| measure.text(with, without))
    }
}
