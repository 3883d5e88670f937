//! Time in whole microseconds, as one server's own clock measures it.

use crate::types::number;
use core::ops::{Add, Sub};

number! {
    /// A time on this server's own clock, in µs since the clock started. Times of different servers are not comparable.
    /// Use a monotonic clock: one that is set back would extend a lease.
    Instant(u64)
}
number! {
    /// A length of time, in µs.
    Duration(u64)
}

impl Duration {
    /// `n` microseconds.
    #[must_use]
    pub const fn micros(n: u64) -> Duration {
        Duration(n)
    }

    /// `n` milliseconds.
    #[must_use]
    pub const fn millis(n: u64) -> Duration {
        Duration(n * 1_000)
    }

    /// `n` seconds.
    #[must_use]
    pub const fn secs(n: u64) -> Duration {
        Duration(n * 1_000_000)
    }
}

impl Instant {
    /// The time since `earlier`. 0 if `earlier` is actually later.
    #[must_use]
    pub const fn since(self, earlier: Instant) -> Duration {
        Duration(self.0.saturating_sub(earlier.0))
    }
}

impl Add<Duration> for Instant {
    type Output = Instant;
    fn add(self, d: Duration) -> Instant {
        Instant(self.0 + d.0)
    }
}

impl Sub for Instant {
    type Output = Duration;
    fn sub(self, earlier: Instant) -> Duration {
        Duration(self.0 - earlier.0)
    }
}

/// A range of durations, including both ends. The host draws timeouts from it (§5.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Span {
    /// The shortest duration. Invariant: `min <= max`.
    pub min: Duration,
    /// The longest duration.
    pub max: Duration,
}

impl Span {
    /// The range from `min` to `max`, including both.
    #[must_use]
    pub const fn new(min: Duration, max: Duration) -> Span {
        Span { min, max }
    }

    /// A range that contains only `d`.
    #[must_use]
    pub const fn exactly(d: Duration) -> Span {
        Span { min: d, max: d }
    }
}

#[cfg(test)]
mod tests {
    use super::{Duration, Instant};

    #[test]
    fn time_is_counted_in_microseconds() {
        assert_eq!(Duration::micros(3), Duration(3));
        assert_eq!(Duration::millis(3), Duration(3_000));
        assert_eq!(Duration::secs(3), Duration(3_000_000));
    }

    #[test]
    fn nothing_is_negative() {
        let (early, late) = (Instant(3), Instant(3) + Duration(4));
        assert_eq!((late - early, late.since(early)), (Duration(4), Duration(4)));
        assert_eq!(early.since(late), Duration(0));
    }
}
