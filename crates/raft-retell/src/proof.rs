//! Compares two runs. A retelling is used only if it does not differ from the original.

use crate::acts::Standing;
use crate::chronicle::{Answer, Chronicle, Reign};
use crate::faults::{FaultMoment, Target};
use crate::unfinished::{OpenElection, open_elections};
use raft_core::{Configuration, Index, NodeId, Note, Payload, Role};
use raft_scenario::Scenario;
use raft_session::Run;
use raft_trace::linearizability::Verdict;
use raft_trace::{ClientId, Endpoint, Event, Operation, Property, Request, Topology, Violation, WorldTime};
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
    /// Also of the servers that are added later.
    pub(crate) standings: Vec<Standing>,
    pub(crate) faults: Vec<FaultMoment>,
}

impl FollowedRun {
    pub(crate) fn new(scenario: &Scenario) -> FollowedRun {
        FollowedRun {
            run: Run::with_observer(scenario, ()),
            chronicle: Chronicle::default(),
            topology: Topology::default(),
            standings: vec![Standing::EMPTY; scenario.all_servers() as usize],
            faults: Vec::new(),
        }
    }

    /// Plays the next moment, unless it is after this time.
    pub(crate) fn step(&mut self, until: WorldTime) -> bool {
        if self.run.world().next_at().is_none_or(|at| at > until) {
            return false;
        }
        self.run.step();
        let may_be_fault = self.run.moment().iter().any(|event| may_be_fault(&event.event));
        let before = may_be_fault.then(|| self.topology.clone());
        let loss = &self.run.world().settings().loss;
        for event in self.run.moment() {
            self.chronicle.observe(&event.event);
            self.topology.observe_with_loss(&event.event, loss);
        }
        if let Some(before) = before {
            self.note_fault(&before);
        }
        for event in self.run.moment() {
            if let Some(id) = changed_server(&event.event) {
                self.standings[id.0 as usize - 1] = self.standing(id);
            }
        }
        true
    }

    /// The standings must still be those before this moment.
    fn note_fault(&mut self, before: &Topology) {
        let (after, mut targets) = (&self.topology, Vec::new());
        for id in before.ids() {
            if before.is_up(id) && !after.is_up(id) || before.runs(id) && !after.runs(id) {
                targets.push(Target::Server(id));
            }
            for other in before.ids() {
                let (from, to) = (Endpoint::Server(id), Endpoint::Server(other));
                if before.passes(from, to) && !after.passes(from, to) {
                    targets.push(Target::Link(id, other));
                }
            }
        }
        if !targets.is_empty() {
            let are_up = before.ids().map(|id| before.is_up(id));
            self.faults.push(FaultMoment {
                at: self.run.now(),
                targets,
                servers: are_up.zip(self.standings.iter().copied()).collect(),
            });
        }
    }

    fn standing(&self, id: NodeId) -> Standing {
        let FollowedRun { run, chronicle, .. } = self;
        match run.world().raft(id) {
            Some(raft) => Standing {
                log: chronicle.end_of(raft.log()),
                commit: raft.commit_index(),
                leads: raft.role() == Role::Leader,
                term: raft.current_term(),
            },
            None => {
                let stopped = &run.state().servers[id.0 as usize - 1];
                Standing {
                    log: chronicle.end_of(&stopped.log),
                    commit: Index(0),
                    leads: false,
                    term: stopped.term,
                }
            }
        }
    }

    pub(crate) fn gist(&self) -> Gist {
        let (chronicle, topology) = (&self.chronicle, &self.topology);
        let mut gist = Gist {
            leaders: chronicle.leaders.iter().map(|(id, _)| *id).collect(),
            faults: self.faults.clone(),
            open_elections: open_elections(self.run.world(), topology),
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

fn may_be_fault(event: &Event) -> bool {
    matches!(
        event,
        Event::Crashed { .. }
            | Event::PoweredOff { .. }
            | Event::Wiped { .. }
            | Event::BackupRestored { .. }
            | Event::Paused { .. }
            | Event::Frozen { .. }
            | Event::Partitioned { .. }
            | Event::LinkCut { .. }
    )
}

/// The server whose [`Standing`] this event may change.
fn changed_server(event: &Event) -> Option<NodeId> {
    match *event {
        Event::Written { server, .. }
        | Event::Committed { server, .. }
        | Event::Crashed { server }
        | Event::PoweredOff { server, .. }
        | Event::Wiped { server, .. }
        | Event::BackupRestored { server, .. }
        | Event::Restarted { server }
        | Event::BeganWith { server, .. }
        | Event::Noted {
            server,
            note: Note::Became { .. },
        } => Some(server),
        _ => None,
    }
}

/// What a retelling must keep.
pub(crate) struct Gist {
    /// The state at a fault may differ, as long as the retelling says so.
    pub(crate) faults: Vec<FaultMoment>,
    /// So may the elections that the end of the run has cut short.
    pub(crate) open_elections: Vec<OpenElection>,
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
