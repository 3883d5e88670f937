//! Summarizes many runs. The result is the same however the runs were divided among machines.

use raft_scenario::Measure;
use serde::Serialize;

/// What one is in the values of a measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A microsecond.
    Microsecond,
    /// A thing that is counted, such as an election.
    One,
    /// A thousandth of such a thing.
    Thousandth,
    /// A byte.
    Byte,
    /// A millionth of the whole.
    Ppm,
}

impl Unit {
    /// How many units of the engine make one that people read, and its name.
    #[must_use]
    pub const fn scale(self) -> (f64, &'static str) {
        match self {
            Unit::Microsecond => (1_000.0, "ms"),
            Unit::One => (1.0, ""),
            Unit::Thousandth => (1_000.0, ""),
            Unit::Byte => (1.0, "bytes"),
            Unit::Ppm => (10_000.0, "%"),
        }
    }
}

/// The unit in which a measure is given.
#[must_use]
pub const fn unit_of(measure: Measure) -> Unit {
    match measure {
        Measure::Leaderless | Measure::WriteLatency | Measure::ReadLatency => Unit::Microsecond,
        Measure::Elections | Measure::StaleReads | Measure::LostWrites => Unit::One,
        Measure::MessagesPerCommit | Measure::Throughput => Unit::Thousandth,
        Measure::BytesPerCommit => Unit::Byte,
        Measure::Availability => Unit::Ppm,
    }
}

/// The distribution of the values of one case.
///
/// A percentile is the value with this rank (nearest-rank method). What did not end counts as longer than everything else, so a percentile
/// can be `None`. The maximum and the mean depend on every value, so they are `None` unless all have ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CaseSummary {
    /// How many values there are, including those that did not end.
    pub count: u64,
    /// How many of them did not end.
    pub missing: u64,
    /// The smallest value.
    pub min: Option<u64>,
    /// Percentiles.
    pub p1: Option<u64>,
    /// 10 %.
    pub p10: Option<u64>,
    /// 25 %.
    pub p25: Option<u64>,
    /// The median.
    pub p50: Option<u64>,
    /// 75 %.
    pub p75: Option<u64>,
    /// 90 %.
    pub p90: Option<u64>,
    /// 99 %.
    pub p99: Option<u64>,
    /// The largest value.
    pub max: Option<u64>,
    /// The mean, rounded.
    pub mean: Option<u64>,
}

impl CaseSummary {
    /// Summarizes these values, in any order. `None` stands for what did not end.
    #[must_use]
    pub fn of(values: Vec<Option<u64>>) -> CaseSummary {
        let count = values.len();
        let mut ended: Vec<u64> = values.into_iter().flatten().collect();
        ended.sort_unstable();
        let percentile = |percent: usize| {
            let rank = (count * percent).div_ceil(100).max(1);
            ended.get(rank - 1).copied()
        };
        let sum: u128 = ended.iter().copied().map(u128::from).sum();
        let of = count as u128;
        let mean = (2 * sum + of)
            .checked_div(2 * of)
            .filter(|_| ended.len() == count);
        CaseSummary {
            count: count as u64,
            missing: (count - ended.len()) as u64,
            min: ended.first().copied(),
            p1: percentile(1),
            p10: percentile(10),
            p25: percentile(25),
            p50: percentile(50),
            p75: percentile(75),
            p90: percentile(90),
            p99: percentile(99),
            max: percentile(100),
            mean: mean.map(|mean| mean as u64), // not above the largest value
        }
    }
}
