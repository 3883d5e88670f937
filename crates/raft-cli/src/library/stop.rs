//! What ends a hunt before its last seed: its budget of time, or a signal. Neither is part of a run, so a run that they end has no result.

use serde::{Deserialize, Serialize};
use signal_hook::consts::{SIGINT, SIGTERM};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

/// Why a hunt has ended early.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum StoppedBy {
    Budget,
    Signal,
}

/// Says when a hunt must end. Its clones say the same.
#[derive(Clone)]
pub(super) struct Stop {
    began: Instant,
    budget: Option<Duration>,
    /// The number of the signal that has come, or 0.
    signal: Arc<AtomicUsize>,
}

impl Stop {
    /// From now on, Ctrl-C and SIGTERM no longer end the process. A second one does not either, because `timeout` sends two.
    pub(super) fn after(budget: Option<Duration>) -> Result<Stop, String> {
        let signal = Arc::default();
        for number in [SIGINT, SIGTERM] {
            signal_hook::flag::register_usize(number, Arc::clone(&signal), number as usize)
                .map_err(|error| format!("signal {number}: {error}"))?;
        }
        let began = Instant::now();
        Ok(Stop {
            began,
            budget,
            signal,
        })
    }

    pub(super) fn reason(&self) -> Option<StoppedBy> {
        let is_over = self.budget.is_some_and(|budget| self.began.elapsed() >= budget);
        (self.signal().map(|_| StoppedBy::Signal)).or(is_over.then_some(StoppedBy::Budget))
    }

    /// The second half of the budget is for shortening a find.
    pub(super) fn is_half_over(&self) -> bool {
        self.budget
            .is_some_and(|budget| self.began.elapsed() >= budget / 2)
    }

    /// The number of the signal that has come.
    pub(super) fn signal(&self) -> Option<u8> {
        u8::try_from(self.signal.load(Ordering::SeqCst))
            .ok()
            .filter(|number| *number > 0)
    }
}

/// Parses `90s`, `5min` or `2h`. A number alone counts seconds.
pub(crate) fn budget(text: &str) -> Result<Duration, String> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let seconds = match unit {
        "ms" => Some(0.001),
        "" | "s" => Some(1.0),
        "m" | "min" => Some(60.0),
        "h" => Some(3_600.0),
        _ => None,
    };
    let both = number.trim().parse::<f64>().ok().zip(seconds);
    both.and_then(|(number, seconds)| Duration::try_from_secs_f64(number * seconds).ok())
        .filter(|time| !time.is_zero())
        .ok_or_else(|| "expected a time such as 90s, 5min or 2h".into())
}
