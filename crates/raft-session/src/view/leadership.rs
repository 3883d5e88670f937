//! Who the working leader is over time, for the [`Timeline`](super::Timeline). `raft run` reports the times without one.

use super::periods::Periods;
use raft_core::{NodeId, Note, Role, Term};
use raft_scenario::Settings;
use raft_trace::{Event, Topology, TraceEvent};

#[derive(Clone, Debug, Default)]
pub(crate) struct Leadership {
    topology: Topology,
    /// The role and term that each server has reported last.
    roles: Vec<(Role, Term)>,
    /// The working leader and its term. Without one, the newest term that has had a candidate since, or else 0.
    pub(super) terms: Periods<(Option<NodeId>, Term)>,
    pub(super) outages: Periods<()>,
}

impl Leadership {
    /// Adds the events of one moment. `settings` are those in force after it.
    pub(crate) fn observe(&mut self, moment: &[TraceEvent], settings: &Settings) {
        let mut changed_at = None;
        for TraceEvent { event, at, .. } in moment {
            if self.topology.observe_with_loss(event, &settings.loss) {
                changed_at = Some(*at);
                self.follow_roles(event);
            }
        }
        let Some(at) = changed_at else {
            return;
        };
        let leader = self.topology.working_leader();
        let term = match leader {
            Some(id) => self.roles[id.0 as usize - 1].1,
            None => self.newest_election(),
        };
        self.terms.set(at, Some((leader, term)));
        self.outages.set(at, leader.is_none().then_some(()));
    }

    fn follow_roles(&mut self, event: &Event) {
        let (server, role) = match event {
            Event::Began { servers, .. } | Event::ServersAdded { servers } => {
                return self.roles.resize(*servers as usize, (Role::Follower, Term(0)));
            }
            Event::Noted {
                server,
                note: Note::Became { role, term },
            } => (server, (*role, *term)),
            Event::Crashed { server } | Event::PoweredOff { server, .. } => {
                (server, (Role::Follower, Term(0)))
            }
            _ => return,
        };
        self.roles[server.0 as usize - 1] = role;
    }

    fn newest_election(&self) -> Term {
        let mut newest = match self.terms.last().map(|last| last.value) {
            Some((None, term)) => term,
            _ => Term(0),
        };
        for &(role, term) in &self.roles {
            if role == Role::Candidate {
                newest = newest.max(term);
            }
        }
        newest
    }

    pub(super) fn heap_bytes(&self) -> u64 {
        self.terms.heap_bytes() + self.outages.heap_bytes()
    }
}
