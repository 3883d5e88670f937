//! What the page shows of a timer.

use raft_trace::TimerState;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// A running timer.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct TimerFrame {
    /// The time at which it was set.
    pub set_us: u64,
    /// The time at which it fires.
    pub deadline_us: u64,
}

impl From<TimerState> for TimerFrame {
    fn from(timer: TimerState) -> TimerFrame {
        TimerFrame {
            set_us: timer.set_at.0,
            deadline_us: timer.deadline.0,
        }
    }
}
