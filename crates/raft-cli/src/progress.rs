//! Shows how far long work has come, on standard error if that is a terminal.

use raft_trace::{TraceEvent, WorldTime};
use std::io::{IsTerminal, stderr};
use std::time::{Duration, Instant};

/// The line appears after this time, and changes this often.
pub(crate) const INTERVAL: Duration = Duration::from_millis(500);
/// The clock is read once in so many events.
const EVENTS_PER_LOOK: u32 = 1_024;

/// A line that replaces itself, and begins with the seconds since it was made. Dropping it clears it.
pub(crate) struct StatusLine {
    /// When the work began. `None` without a terminal.
    began: Option<Instant>,
    /// The length of the longest text so far.
    width: usize,
}

impl StatusLine {
    pub(crate) fn new() -> StatusLine {
        StatusLine {
            began: stderr().is_terminal().then(Instant::now),
            width: 0,
        }
    }

    pub(crate) fn show(&mut self, text: &str) {
        if let Some(began) = self.began {
            let line = format!("{} s: {text}", began.elapsed().as_secs());
            self.width = self.width.max(line.len());
            eprint!("\r{line:0$}", self.width);
        }
    }

    /// Makes room for other text.
    pub(crate) fn clear(&mut self) {
        if self.width > 0 {
            eprint!("\r{:1$}\r", "", std::mem::take(&mut self.width));
        }
    }
}

impl Drop for StatusLine {
    fn drop(&mut self) {
        self.clear();
    }
}

/// The line that shows the progress of one run.
pub(crate) struct Progress {
    end: WorldTime,
    line: StatusLine,
    /// When the line last changed.
    changed: Instant,
}

impl Progress {
    pub(crate) fn until(end: WorldTime) -> Progress {
        Progress {
            end,
            line: StatusLine::new(),
            changed: Instant::now(),
        }
    }

    pub(crate) fn observe(&mut self, event: &TraceEvent) {
        if event.seq.0.is_multiple_of(EVENTS_PER_LOOK) && self.changed.elapsed() >= INTERVAL {
            let share = 100 * event.at.0 / self.end.0.max(1);
            let (events, most) = (event.seq.0, raft_lab::MAX_EVENTS);
            self.line
                .show(&format!("{share} % simulated, {events} of at most {most} events"));
            self.changed = Instant::now();
        }
    }
}
