//! Compares two runs. A retelling is used only if it does not differ from the original.

use crate::chronicle::{Answer, Chronicle, Reign};
use raft_core::{Configuration, Index, NodeId, Payload, Role};
use raft_scenario::Scenario;
use raft_session::Run;
use raft_trace::linearizability::Verdict;
use raft_trace::{ClientId, Endpoint, Operation, Property, Request, Topology, Violation, WorldTime};
use std::mem::{Discriminant, discriminant};
use std::sync::Arc;

/// The first respect in which two runs tell different stories.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Difference {
    /// Who became leader and in which order, or who leads at the end.
    Leaders,
    /// The log of this server at the end.
    Log(NodeId),
    /// The operations of a client, or their results.
    Operations,
    /// Who is down, paused or cut off at the end.
    Faults,
    /// The violated properties, or whether the reads of all modes are linearizable.
    Violations,
}

/// Plays two resolved scenarios to their ends. `None` if they tell the same story.
#[must_use]
pub fn difference(one: &Scenario, other: &Scenario) -> Option<Difference> {
    Gist::of(one).difference(&Gist::of(other))
}

/// A run, with the facts that a [`Gist`] needs.
pub(crate) struct FollowedRun {
    pub(crate) run: Run<()>,
    pub(crate) chronicle: Chronicle,
    pub(crate) topology: Topology,
}

impl FollowedRun {
    pub(crate) fn new(scenario: &Scenario) -> FollowedRun {
        FollowedRun {
            run: Run::with_observer(scenario, ()),
            chronicle: Chronicle::default(),
            topology: Topology::default(),
        }
    }

    /// Plays the next moment, unless it is after this time.
    pub(crate) fn step(&mut self, until: WorldTime) -> bool {
        if self.run.world().next_at().is_none_or(|at| at > until) {
            return false;
        }
        self.run.step();
        let loss = &self.run.world().settings().loss;
        for event in self.run.moment() {
            self.chronicle.observe(&event.event);
            self.topology.observe_with_loss(&event.event, loss);
        }
        true
    }

    pub(crate) fn gist(&self) -> Gist {
        let (chronicle, topology) = (&self.chronicle, &self.topology);
        let mut gist = Gist {
            leaders: chronicle.leaders.iter().map(|(id, _)| *id).collect(),
            leading: Vec::new(),
            logs: Vec::new(),
            operations: Vec::new(),
            processes: Vec::new(),
            closed_links: Vec::new(),
            violated: self.run.violations().iter().map(Violation::property).collect(),
            linearizable: discriminant(self.run.linearizable()),
        };
        gist.violated.sort();
        for server in &self.run.state().servers {
            if server.up && server.role == Role::Leader {
                gist.leading.push(server.id);
            }
            let (base, _) = server.log.base();
            let mut entries = Vec::new();
            for entry in server.log.iter_from(base.next()) {
                entries.push((chronicle.reign(entry.term), Content::of(&entry.payload)));
            }
            gist.logs.push((base, entries));
            gist.processes.push((server.up, server.paused));
            for to in topology.ids() {
                if to != server.id && !topology.passes(Endpoint::Server(server.id), Endpoint::Server(to)) {
                    gist.closed_links.push((server.id, to));
                }
            }
        }
        for asked in &chronicle.operations {
            gist.operations
                .push((asked.key.0, asked.operation.clone(), asked.answer()));
        }
        gist.operations.sort_by_key(|(client, ..)| *client);
        gist
    }
}

/// What a retelling must keep.
pub(crate) struct Gist {
    leaders: Vec<NodeId>,
    leading: Vec<NodeId>,
    /// For each server: the last index of its snapshot, and the entries after it.
    logs: Vec<(Index, Vec<(Reign, Content)>)>,
    /// By client, and then in the order in which they began.
    operations: Vec<(ClientId, Operation, Answer)>,
    /// For each server: whether it is up, and whether it is paused.
    processes: Vec<(bool, bool)>,
    closed_links: Vec<(NodeId, NodeId)>,
    violated: Vec<Property>,
    linearizable: Discriminant<Verdict>,
}

impl Gist {
    pub(crate) fn of(scenario: &Scenario) -> Gist {
        let mut followed = FollowedRun::new(scenario);
        while followed.step(scenario.ends_at()) {}
        followed.gist()
    }

    pub(crate) fn difference(&self, other: &Gist) -> Option<Difference> {
        if self.leaders != other.leaders {
            return Some(Difference::Leaders);
        }
        if self.processes != other.processes || self.closed_links != other.closed_links {
            return Some(Difference::Faults);
        }
        for (id, (one, other)) in (1..).zip(self.logs.iter().zip(&other.logs)) {
            if one != other {
                return Some(Difference::Log(NodeId(id)));
            }
        }
        if self.leading != other.leading {
            Some(Difference::Leaders)
        } else if self.operations != other.operations {
            Some(Difference::Operations)
        } else if self.violated != other.violated || self.linearizable != other.linearizable {
            Some(Difference::Violations)
        } else {
            None
        }
    }
}

/// An entry's payload, without the numbers by which servers recognise a repeated request.
#[derive(PartialEq, Eq)]
enum Content {
    Noop,
    Members(Arc<Configuration>),
    Operation(Option<Operation>),
}

impl Content {
    fn of(payload: &Payload) -> Content {
        match payload {
            Payload::Noop => Content::Noop,
            Payload::Configuration(members) => Content::Members(members.clone()),
            Payload::Command(command) => {
                Content::Operation(Request::decode(command).map(|request| request.operation))
            }
        }
    }
}
