//! A server's own clock. It may run faster or slower than simulated time.

use raft_core::{Duration, Instant};
use raft_trace::WorldTime;

const MILLION: u128 = 1_000_000;

/// A clock that gains `drift` µs per second of simulated time. A new drift applies from the time at which it is set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Clock {
    /// The simulated time and the reading of this clock when the current drift began.
    since: WorldTime,
    showed: Instant,
    /// How many µs this clock advances per second of simulated time. Always positive.
    pace: u32,
}

impl Clock {
    /// The slowest possible clock runs at a tenth of the normal speed.
    const SLOWEST: i64 = 100_000;

    /// The initial reading of every clock. It is large enough that no sequence of backward jumps reaches 0.
    pub(crate) const BEGINNING: Instant = Instant(1 << 50);

    pub(crate) fn new(drift: i32) -> Clock {
        Clock {
            since: WorldTime(0),
            showed: Clock::BEGINNING,
            pace: pace(drift),
        }
    }

    /// Sets the drift in ppm from now on. Returns whether it changed.
    pub(crate) fn set_drift(&mut self, now: WorldTime, drift: i32) -> bool {
        let changed = pace(drift) != self.pace;
        if changed {
            self.showed = self.read(now);
            self.since = now;
            self.pace = pace(drift);
        }
        changed
    }

    /// Makes the clock jump by this many µs; negative: backwards.
    pub(crate) fn jump(&mut self, now: WorldTime, by: i64) {
        let showed = self.read(now);
        self.showed = Instant(showed.0.saturating_add_signed(by));
        self.since = now;
    }

    /// The simulated time until this clock shows `shown`. 0 if it already does.
    pub(crate) fn until(&self, now: WorldTime, shown: Instant) -> Duration {
        self.world_duration(shown.since(self.read(now)))
    }

    /// The simulated time at which this clock shows `shown`, but none before its last jump or change of drift.
    pub(crate) fn time_of(&self, shown: Instant) -> WorldTime {
        self.since + self.until(self.since, shown)
    }

    /// The clock's current reading.
    pub(crate) fn read(&self, now: WorldTime) -> Instant {
        let passed = now - self.since;
        if self.pace as u128 == MILLION {
            return self.showed + passed;
        }
        let shown = u128::from(passed.0) * u128::from(self.pace) / MILLION;
        self.showed + Duration(shown as u64) // at most ten times a simulated time, which is at most a day
    }

    /// The simulated time in which this clock advances by `d`, rounded up.
    pub(crate) fn world_duration(&self, d: Duration) -> Duration {
        if self.pace as u128 == MILLION {
            return d;
        }
        Duration((u128::from(d.0) * MILLION).div_ceil(u128::from(self.pace)) as u64)
    }
}

fn pace(drift: i32) -> u32 {
    let pace = (1_000_000 + i64::from(drift)).max(Clock::SLOWEST);
    pace as u32 // between 100,000 and 1,000,000 + i32::MAX
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The reading of a clock that has advanced by this much.
    fn at(us: u64) -> Instant {
        Clock::BEGINNING + Duration(us)
    }

    #[test]
    fn without_drift_it_shows_the_worlds_time() {
        let clock = Clock::new(0);
        assert_eq!(clock.read(WorldTime(1_234_567)), at(1_234_567));
        assert_eq!(clock.world_duration(Duration(99)), Duration(99));
    }

    #[test]
    fn a_fast_clock_waits_less_and_a_slow_one_more() {
        let (fast, slow) = (Clock::new(250_000), Clock::new(-200_000));
        assert_eq!(fast.read(WorldTime(1_000_000)), at(1_250_000));
        assert_eq!(fast.world_duration(Duration(1_250)), Duration(1_000));
        assert_eq!(slow.read(WorldTime(1_000_000)), at(800_000));
        assert_eq!(slow.world_duration(Duration(800)), Duration(1_000));
        assert_eq!(slow.world_duration(Duration(801)), Duration(1_002), "rounded up");
    }

    #[test]
    fn a_new_drift_does_not_make_it_jump() {
        let mut clock = Clock::new(500_000);
        clock.set_drift(WorldTime(1_000_000), -500_000);
        assert_eq!(clock.read(WorldTime(1_000_000)), at(1_500_000));
        assert_eq!(clock.read(WorldTime(2_000_000)), at(2_000_000));
    }

    #[test]
    fn a_jump_changes_the_time_until_a_reading() {
        let mut clock = Clock::new(250_000);
        let (now, wakeup) = (WorldTime(1_000_000), at(2_500_000));
        assert_eq!(clock.until(now, wakeup), Duration(1_000_000));
        clock.jump(now, 250_000);
        assert_eq!(clock.read(now), at(1_500_000));
        assert_eq!(clock.until(now, wakeup), Duration(800_000));
        clock.jump(now, 5_000_000);
        assert_eq!(clock.until(now, wakeup), Duration(0), "past");
        clock.jump(now, -5_250_000);
        assert_eq!(clock.until(now, wakeup), Duration(1_000_000));
    }

    #[test]
    fn no_drift_stops_it() {
        let clock = Clock::new(i32::MIN);
        assert_eq!(clock.read(WorldTime(10)), at(1));
    }
}
