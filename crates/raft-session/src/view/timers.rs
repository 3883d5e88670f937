//! The election timers over time, for the [`Timeline`](super::Timeline).
//!
//! Every heartbeat resets a timer, so an index of all would be larger than the trace. This one keeps those that fire or run for long. The
//! others are read from the trace, if the window is short enough to show them.

use super::periods::{OPEN, Period, Periods, Window};
use raft_core::Timer;
use raft_trace::{Event, Seq, Trace, TraceEvent, WorldTime};

/// A timer is brief if it is reset within this many events per server. An idle cluster has about six between two heartbeats.
const BRIEF_EVENTS: u32 = 64;

/// Brief timers are read only in windows with at most this many events, which takes a few milliseconds.
const MAX_READ: u32 = 20_000;

/// What is known about a timer between two changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Countdown {
    /// The server, counted from 0.
    pub(super) lane: u8,
    pub(super) deadline: WorldTime,
    pub(super) fired: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Timers {
    running: Running,
    /// For each server, the timers that have ended and were not brief.
    lasting: Vec<Periods<Countdown>>,
}

/// For each server, its running timer and the event that set it.
#[derive(Clone, Debug, Default)]
struct Running(Vec<Option<(Seq, Period<Countdown>)>>);

impl Running {
    fn brief_events(&self) -> u32 {
        BRIEF_EVENTS * self.0.len() as u32
    }

    /// Returns the timer that this event ends, and whether it was brief.
    fn observe(&mut self, event: &TraceEvent) -> Option<(Period<Countdown>, bool)> {
        let (server, deadline) = match event.event {
            Event::TimerSet {
                server,
                timer: Timer::Election,
                deadline,
            }
            | Event::TimerMoved {
                server,
                timer: Timer::Election,
                deadline,
            } => (server, Some(deadline)),
            Event::TimerStopped {
                server,
                timer: Timer::Election,
            }
            | Event::TimerFired {
                server,
                timer: Timer::Election,
            }
            | Event::Crashed { server }
            | Event::PoweredOff { server, .. } => (server, None),
            _ => return None,
        };
        let lane = (server.0 - 1) as u8;
        let next = deadline.map(|deadline| Period {
            from: event.at,
            to: OPEN,
            value: Countdown {
                lane,
                deadline,
                fired: false,
            },
        });
        let running = &mut self.0[usize::from(lane)];
        let (set_by, mut ended) = std::mem::replace(running, next.map(|next| (event.seq, next)))?;
        ended.to = event.at;
        ended.value.fired = matches!(event.event, Event::TimerFired { .. });
        let is_brief = !ended.value.fired && event.seq.0 - set_by.0 < self.brief_events();
        Some((ended, is_brief))
    }
}

impl Timers {
    /// Adds the next event of the trace.
    pub(super) fn push(&mut self, event: &TraceEvent) {
        if let Event::Began { servers, .. } | Event::ServersAdded { servers } = event.event {
            self.running.0.resize(servers as usize, None);
            self.lasting.resize(servers as usize, Periods::default());
        } else if let Some((ended, false)) = self.running.observe(event) {
            self.lasting[usize::from(ended.value.lane)].push(ended);
        }
    }

    /// The timers that touch a window, in no particular order. `limit` applies to the lasting ones of each server.
    pub(super) fn within(&self, trace: &Trace, window: Window, limit: u64) -> Vec<Period<Countdown>> {
        let mut found = Vec::new();
        for (lasting, running) in self.lasting.iter().zip(&self.running.0) {
            for timer in lasting
                .visible(window, limit)
                .chain(running.iter().map(|(_, timer)| timer))
            {
                found.push(*timer);
            }
        }
        let (first, last) = (trace.seq_at(window.from).0, trace.seq_at(window.to).0);
        if last.saturating_sub(first) <= MAX_READ {
            let mut running = Running(vec![None; self.lasting.len()]);
            let margin = running.brief_events();
            let begin = first.saturating_sub(margin);
            for event in trace
                .iter_from(Seq(begin))
                .take((last + margin).saturating_sub(begin) as usize)
            {
                if let Some((timer, true)) = running.observe(&event) {
                    found.push(timer);
                }
            }
        }
        found.retain(|timer| timer.from <= window.to && timer.to >= window.from);
        found
    }

    pub(super) fn heap_bytes(&self) -> u64 {
        self.lasting.iter().map(Periods::heap_bytes).sum()
    }
}
