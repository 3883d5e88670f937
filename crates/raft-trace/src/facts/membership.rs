//! Who the voters are. Servers disagree about that during a membership change, so every view and report asks here.

use super::majority::is_quorum;
use super::quorums::{Quorums, log_end};
use super::server_set::contains;
use super::topology::Topology;
use crate::{Event, ServerState};
use raft_core::{Configuration, NodeId, Note, Payload, Rule};

/// Follows the working leader and its configuration.
#[derive(Clone, Debug, Default)]
pub struct Membership {
    /// The working leader, or the last one.
    leader: Option<NodeId>,
    is_working: bool,
    /// Its configuration. Before the first leader and after a recovery, the one that the operator chose.
    configuration: Configuration,
    /// The configuration of a server that has stored none.
    initial: Configuration,
    /// Whether a server has lost power since a leader last worked. Only then are the logs searched: imported runs can lack their entries.
    has_lost_power: bool,
}

impl Membership {
    /// Adds an event for which [`Topology::observe`] has just returned true.
    pub fn observe(&mut self, event: &Event, topology: &Topology) {
        match event {
            Event::Began { .. } => {
                self.initial.clone_from(topology.configuration(NodeId(1)));
                self.configuration.clone_from(&self.initial);
            }
            Event::Recovered { voters, .. } => self.configuration = Configuration::of(voters),
            Event::PoweredOff { .. } => self.has_lost_power = true,
            // The change counts even if it costs the leader its majority.
            Event::Noted {
                server,
                note: Note::ConfigurationChanged { configuration, .. },
            } if self.working_leader() == Some(*server) => self.configuration.clone_from(configuration),
            _ => {}
        }
        let working = topology.working_leader();
        self.is_working = working.is_some();
        if let Some(leader) = working {
            self.leader = working;
            self.has_lost_power = false;
            self.configuration.clone_from(topology.configuration(leader));
        }
    }

    /// The result of [`Topology::working_leader`] after the last event.
    #[must_use]
    pub fn working_leader(&self) -> Option<NodeId> {
        self.leader.filter(|_| self.is_working)
    }

    /// The working leader, or the last one, and its configuration.
    #[must_use]
    pub fn last_leader(&self) -> Option<(NodeId, &Configuration)> {
        Some((self.leader?, &self.configuration))
    }

    /// The [current](Membership::current) configuration, in the usual case that it does not depend on the logs.
    #[must_use]
    pub fn undisputed(&self, topology: &Topology) -> Option<&Configuration> {
        let uses_it = |id| *topology.configuration(id) == self.configuration;
        let mut running = topology.ids().filter(|id| topology.runs(*id)).peekable();
        (self.is_working || (running.peek().is_some() && running.all(uses_it))).then_some(&self.configuration)
    }

    /// The configuration of the cluster. It is the last working leader's, unless counting by that would mislead about the next election.
    #[must_use]
    pub fn current<'a>(&'a self, topology: &Topology, quorums: Quorums<'a>) -> &'a Configuration {
        if let Some(configuration) = self.undisputed(topology) {
            return configuration;
        }
        let last = &self.configuration;
        let present = topology.main_group(last, None);
        let has_majority = is_quorum(last, |id| contains(present, id));
        let is_in_use = topology
            .ids()
            .any(|id| topology.runs(id) && topology.configuration(id) == last);
        let winner = quorums.best_informed(&|server| {
            quorums.can_win(server, topology.reached_by(server.id), Rule::ElectionMajority)
        });
        let deciding = match winner {
            Some(_) if has_majority && is_in_use => None,
            // A server that never got the last change can win with the voters before it.
            Some(winner) => Some(winner),
            // Enough of the new voters are there, but they are stuck because they do not know of the change.
            None if has_majority => quorums.best_informed(&|server| contains(present, server.id)),
            None => None,
        };
        match deciding {
            Some(server) => &server.configuration,
            None => self.surviving(&quorums.cluster.servers),
        }
    }

    /// The last working leader's configuration. If a power failure has erased every copy of it, that of the most up-to-date log.
    fn surviving<'a>(&'a self, servers: &'a [ServerState]) -> &'a Configuration {
        let last = &self.configuration;
        let has_it = |server: &ServerState| {
            server.configuration == *last || stored_by(server).any(|stored| stored == last)
        };
        if !self.has_lost_power || *last == self.initial || servers.iter().any(has_it) {
            return last;
        }
        let best = servers.iter().max_by_key(|server| log_end(server));
        best.and_then(|server| stored_by(server).last())
            .unwrap_or(&self.initial)
    }
}

/// The configurations in a server's snapshot and log, oldest first.
fn stored_by(server: &ServerState) -> impl Iterator<Item = &Configuration> {
    let in_snapshot = server.snapshot.iter().map(|snapshot| &*snapshot.configuration);
    let entries = server.log.iter_from(server.log.base().0.next());
    in_snapshot.chain(entries.filter_map(|entry| match &entry.payload {
        Payload::Configuration(configuration) => Some(&**configuration),
        _ => None,
    }))
}
