//! Measures how long a cluster is without a leader after a fault takes it away.

use super::Sample;
use raft_core::{NodeId, Note, Role, Term};
use raft_scenario::Settings;
use raft_trace::{Event, Topology, TraceEvent};

/// Watches the leader.
#[derive(Clone, Debug, Default)]
pub(super) struct Leaderless {
    topology: Topology,
    /// The highest term that had a leader.
    term: Term,
    /// The leader that is watched: usually that of this term, until it steps down.
    leader: Option<NodeId>,
    /// The outage, once a fault has taken the leader away.
    pub(super) outage: Option<Sample>,
}

impl Leaderless {
    /// Adds the next event of the run. Returns whether the outage is over.
    pub(super) fn observe(&mut self, event: &TraceEvent, settings: &Settings) -> bool {
        if !self.topology.observe_with_loss(&event.event, &settings.loss) {
            return false;
        }
        let mut has_new_leader = false;
        if let Event::Noted {
            server,
            note: Note::Became { role, term },
        } = event.event
        {
            has_new_leader = role == Role::Leader && self.topology.reaches_majority(server);
            if role == Role::Leader && self.term < term {
                (self.term, self.leader) = (term, Some(server));
            } else if self.leader == Some(server) {
                self.leader = None;
            }
        }
        if let Some(outage) = &mut self.outage {
            // An old leader that returns needs more than a connection: the others may have moved on to a later term.
            if has_new_leader || self.topology.working_leader().is_some() {
                outage.value = Some((event.at - outage.at).0);
                return true;
            }
        } else if self
            .leader
            .is_some_and(|leader| !self.topology.reaches_majority(leader))
        {
            self.leader = self.topology.working_leader(); // `recover` can leave two clusters
            if self.leader.is_none() {
                self.outage = Some(Sample {
                    at: event.at,
                    value: None,
                });
            }
        }
        false
    }
}
