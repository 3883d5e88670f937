//! What the clients and the operator got from the cluster.
//!
//! `Progress` cannot detect some outages, because the cluster believes that it lacks a majority or that all is well. Without
//! `leave-joint`, `promote-caught-up` or `serve-strangers`, clients get no response for ten seconds. Without `transfer-caught-up` or
//! `transfer-refuses-proposals`, a transfer fails. Such a failure could be bad luck, so it must recur with eight of ten new seeds, and
//! never with the rule on.

use raft_core::{Duration, NodeId, Note, Role};
use raft_trace::{Event, Order, Outcome, TraceEvent, WorldTime};

/// Without any answer for this long, the service has stopped.
const STOPPED: Duration = Duration::secs(10);
/// With an answer in the last moments of a run, the service works.
const WORKS: Duration = Duration::secs(2);
/// A transfer that has not succeeded after this time has failed.
const HANDOVER: Duration = Duration::secs(2);

/// Whether clients are served, and whether leadership transfers succeed.
#[derive(Clone, Debug, Default)]
pub(crate) struct Service {
    /// When a client first asked after the last answer.
    waits_since: Option<WorldTime>,
    last_answer: Option<WorldTime>,
    last_election: WorldTime,
    handover: Option<Handover>,
}

#[derive(Clone, Copy, Debug)]
struct Handover {
    ordered: WorldTime,
    to: NodeId,
    done: bool,
}

impl Service {
    pub(crate) fn observe(&mut self, event: &TraceEvent) {
        match &event.event {
            Event::Invoked { .. } => {
                self.waits_since.get_or_insert(event.at);
            }
            Event::Returned {
                outcome: Outcome::Ok { .. },
                ..
            } => {
                self.waits_since = None;
                self.last_answer = Some(event.at);
            }
            Event::Ordered {
                order: Order::Transfer { to },
                ..
            } => {
                self.handover = Some(Handover {
                    ordered: event.at,
                    to: *to,
                    done: false,
                });
            }
            Event::Noted {
                server,
                note: Note::Became {
                    role: Role::Leader, ..
                },
            } => {
                self.last_election = event.at;
                if let Some(handover) = self.handover.as_mut().filter(|h| h.to == *server) {
                    handover.done = true;
                }
            }
            _ => {}
        }
    }

    /// Whether clients have asked for long without any answer.
    pub(crate) fn missing(&self, now: WorldTime) -> bool {
        self.waits_since.is_some_and(|since| now - since >= STOPPED)
    }

    /// Whether a client got an answer just now.
    pub(crate) fn works(&self, now: WorldTime) -> bool {
        self.last_answer.is_some_and(|last| now - last <= WORKS)
    }

    /// Whether clients are served by a leader that lasts, and no leadership transfer has failed.
    pub(crate) fn is_healthy(&self, now: WorldTime) -> bool {
        self.works(now)
            && now - self.last_election > WORKS
            && self.handover.is_none_or(|handover| handover.done)
    }

    pub(crate) fn handover_failed(&self, now: WorldTime) -> bool {
        self.handover
            .is_some_and(|handover| !handover.done && now - handover.ordered >= HANDOVER)
    }

    pub(crate) fn handed_over(&self) -> bool {
        self.handover.is_some_and(|handover| handover.done)
    }
}
