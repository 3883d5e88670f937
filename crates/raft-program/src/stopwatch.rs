//! Measures how long a program keeps somebody waiting.
#![allow(clippy::disallowed_types, reason = "a deadline needs a clock")]

use std::time::{Duration, Instant};

/// How long whoever waits may sleep between two looks at a [`Stopwatch`].
pub const TICK: Duration = Duration::from_millis(50);
/// After a longer gap between two looks, this process has not run itself.
const LONGEST_GAP: Duration = Duration::from_millis(500);

/// Counts the time in which this process runs. A process that Ctrl-Z has stopped for a minute has not waited a minute for its program.
pub struct Stopwatch {
    last: Instant,
    elapsed: Duration,
}

impl Stopwatch {
    /// Starts at zero.
    #[must_use]
    pub fn start() -> Stopwatch {
        Stopwatch {
            last: Instant::now(),
            elapsed: Duration::ZERO,
        }
    }

    /// The time since the start. Ask after each [`TICK`].
    pub fn elapsed(&mut self) -> Duration {
        self.elapsed_at(Instant::now())
    }

    fn elapsed_at(&mut self, now: Instant) -> Duration {
        self.elapsed += (now - self.last).min(LONGEST_GAP);
        self.last = now;
        self.elapsed
    }
}

#[cfg(test)]
mod tests {
    use super::{LONGEST_GAP, Stopwatch, TICK};
    use std::time::Duration;

    #[test]
    fn the_time_in_which_the_process_is_stopped_hardly_counts() {
        let mut stopwatch = Stopwatch::start();
        let mut after = |gap| stopwatch.elapsed_at(stopwatch.last + gap);
        assert_eq!(after(TICK), TICK);
        assert_eq!(after(Duration::from_secs(60)), TICK + LONGEST_GAP);
        assert_eq!(after(TICK), 2 * TICK + LONGEST_GAP);
    }
}
