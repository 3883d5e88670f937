//! Plain counts and times of a trial. None of them depends on what counts as a trouble.

use super::observer::Observer;
use super::quorum::stored_through;
use raft_core::{Duration, NodeId, Note, ProgressState};
use raft_session::{Figures, RunFigures};
use raft_trace::{ClientId, Event, OpId, Outcome, TraceEvent, WorldTime};
use std::collections::BTreeMap;

/// The numbers of a run from its start up to some time.
pub(super) struct Totals {
    pub(super) figures: Figures,
    pub(super) without_working_leader: Duration,
    /// The longest operation, whether it succeeded, failed or is pending.
    pub(super) longest_wait: Duration,
    pub(super) answers: BTreeMap<ClientId, u64>,
    pub(super) servers: BTreeMap<NodeId, ServerTotals>,
}

#[derive(Clone, Copy, Default)]
pub(super) struct ServerTotals {
    /// How far its commit index is below the highest one.
    pub(super) lag: u64,
    /// How far the log on its disk ends before the highest commit index.
    pub(super) disk_lag: u64,
    /// How many snapshots it restored.
    pub(super) restores: u64,
    /// Whether a leader had to send it a snapshot.
    pub(super) needed_snapshot: bool,
}

/// Computes the [`Totals`] of a run from its events.
#[derive(Clone, Default)]
pub(super) struct Tally {
    figures: RunFigures,
    pending: BTreeMap<OpId, WorldTime>,
    longest_wait: Duration,
    answers: BTreeMap<ClientId, u64>,
    servers: BTreeMap<NodeId, ServerTotals>,
}

impl Tally {
    pub(super) fn observe(&mut self, event: &TraceEvent) {
        self.figures.observe(event);
        match &event.event {
            Event::Invoked { op, .. } => {
                self.pending.insert(*op, event.at);
            }
            Event::Returned { client, op, outcome } => {
                if let Some(since) = self.pending.remove(op) {
                    self.longest_wait = self.longest_wait.max(event.at - since);
                }
                if let Outcome::Ok { .. } = outcome {
                    *self.answers.entry(*client).or_default() += 1;
                }
            }
            Event::Restored { server, .. } => self.servers.entry(*server).or_default().restores += 1,
            Event::Noted {
                note:
                    Note::Progress {
                        follower,
                        state: ProgressState::Snapshot,
                        ..
                    },
                ..
            } => {
                self.servers.entry(*follower).or_default().needed_snapshot = true;
            }
            _ => {}
        }
    }

    /// `now` is not before the last event. The observer has followed the same run.
    pub(super) fn until(&self, now: WorldTime, observer: &Observer) -> Totals {
        let committed = observer
            .servers()
            .iter()
            .map(|state| state.commit_index.0)
            .max()
            .unwrap_or(0);
        let mut servers = self.servers.clone();
        for state in observer.servers() {
            let server = servers.entry(state.id).or_default();
            server.lag = committed - state.commit_index.0;
            server.disk_lag = committed.saturating_sub(stored_through(state).0);
        }
        let pending = self.pending.values().map(|since| now - *since);
        Totals {
            figures: self.figures.until(now),
            without_working_leader: observer.without_working_leader(now),
            longest_wait: pending.fold(self.longest_wait, Ord::max),
            answers: self.answers.clone(),
            servers,
        }
    }
}
