//! Shows how far a long run has come, on standard error if that is a terminal.

use raft_trace::{TraceEvent, WorldTime};
use std::io::{IsTerminal, stderr};
use std::time::{Duration, Instant};

/// The line appears after this time, and changes this often.
const INTERVAL: Duration = Duration::from_millis(500);
/// The clock is read once in so many events.
const EVENTS_PER_LOOK: u32 = 4_096;

/// The line that shows the progress of one run. Dropping it clears the line.
pub(crate) struct Progress {
    end: WorldTime,
    /// When the line last changed. `None` without a terminal.
    changed: Option<Instant>,
    /// The length of the line.
    width: usize,
}

impl Progress {
    pub(crate) fn until(end: WorldTime) -> Progress {
        Progress {
            end,
            changed: stderr().is_terminal().then(Instant::now),
            width: 0,
        }
    }

    pub(crate) fn observe(&mut self, event: &TraceEvent) {
        let is_due = |changed: Instant| changed.elapsed() >= INTERVAL;
        if event.seq.0.is_multiple_of(EVENTS_PER_LOOK) && self.changed.is_some_and(is_due) {
            let (now, end) = (event.at.0 / 1_000_000, self.end.0.div_ceil(1_000_000));
            let (events, most) = (event.seq.0, raft_lab::MAX_EVENTS);
            let line = format!("{now} of {end} s simulated, {events} of at most {most} events");
            eprint!("\r{line}");
            (self.changed, self.width) = (Some(Instant::now()), line.len());
        }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if self.width > 0 {
            eprint!("\r{:1$}\r", "", self.width);
        }
    }
}
