//! Follows the original run, and notes its beats.

mod commands;
mod elections;
mod requests;

use crate::acts::{Act, Beat, Change, Goal, OriginalMove, Place, Silence, Standing, acts_of, plan_for};
use crate::opening::Opening;
use crate::proof::FollowedRun;
use crate::unfinished::under_way;
use commands::Commands;
use elections::Elections;
use raft_core::NodeId;
use raft_scenario::{Scenario, StepAction};
use raft_trace::{Endpoint, Event, Handling, MessageId, Packet, PacketKind, Topology, WorldTime};
use requests::Requests;
use std::collections::BTreeMap;

/// A message on its way.
#[derive(Clone)]
struct Flight {
    packet: Packet,
    sent: Place,
}

/// A server as the last moment left it.
#[derive(Clone, Copy)]
struct Watched {
    standing: Standing,
    /// Where its log, its commit index or its leadership last changed.
    changed: Place,
    /// Where it was last resumed.
    resumed: Place,
}

pub(crate) struct Reader {
    pub(crate) followed: FollowedRun,
    scenario: Scenario,
    until: WorldTime,
    /// The author's steps tell everything before this time and this command.
    told: (Option<WorldTime>, usize),
    /// The state when they end. `None` until then.
    start: Option<Goal>,
    /// The lines that belong to no event, by time.
    remarks: Vec<(WorldTime, StepAction)>,
    now: Place,
    beats: Vec<(Place, Beat)>,
    flights: BTreeMap<MessageId, Flight>,
    servers: Vec<Watched>,
    /// Each command, with the servers and the network before it.
    before_commands: Vec<(Place, Topology)>,
    commands: Commands,
    elections: Elections,
    requests: Requests,
}

impl Reader {
    pub(crate) fn new(
        scenario: Scenario,
        opening: &Opening,
        until: WorldTime,
        remarks: Vec<(WorldTime, StepAction)>,
    ) -> Reader {
        let empty = Watched {
            standing: Standing::EMPTY,
            changed: 0,
            resumed: 0,
        };
        Reader {
            followed: FollowedRun::new(&scenario),
            until,
            told: (opening.ends, opening.commands),
            start: None,
            remarks,
            now: 0,
            beats: Vec::new(),
            flights: BTreeMap::new(),
            servers: vec![empty; scenario.all_servers() as usize],
            before_commands: Vec::new(),
            commands: Commands::default(),
            elections: Elections::default(),
            requests: Requests::default(),
            scenario,
        }
    }

    /// Reads one moment. Returns false at the end.
    pub(crate) fn read_next(&mut self) -> bool {
        let world = self.followed.run.world();
        let Some(at) = world.next_at().filter(|at| *at <= self.until) else {
            return false;
        };
        let (done, leader) = (world.commands_done(), world.leader());
        let command = self.scenario.script.get(done).filter(|timed| timed.at <= at);
        // The first moment only creates the cluster.
        let command = command
            .filter(|_| self.now > 0)
            .map(|timed| timed.command.clone());
        let (told_until, told_commands) = self.told;
        let is_new = command.is_some() && done >= told_commands || told_until.is_none_or(|end| at > end);
        if self.start.is_none() && self.now > 0 && is_new {
            self.begin();
        }
        self.now += 2;
        let due = self.remarks.partition_point(|(time, _)| *time < at);
        for (_, action) in self.remarks.drain(..due) {
            self.beats.push((self.now - 1, Beat::Remark(action)));
        }
        if command.is_some() {
            self.before_commands
                .push((self.now, self.followed.topology.clone()));
        }
        let faults = self.followed.faults.len();
        self.followed.step(at);
        let events: Vec<Event> = (self.followed.run.moment().iter())
            .map(|event| event.event.clone())
            .collect();
        let command = command.and_then(|command| commands::with_leader(command, leader));
        self.read_commands(command.as_ref(), &events);
        if let Some(fault) = self.followed.faults.get(faults) {
            let commits = fault.servers.iter().map(|(_, standing)| standing.commit);
            self.beats.push((self.now, Beat::Fault(commits.collect())));
        }
        self.read_moment(&events, command.is_some());
        true
    }

    /// The retelling begins here, so earlier beats are dropped.
    fn begin(&mut self) {
        let chronicle = &self.followed.chronicle;
        let ended = chronicle
            .operations
            .iter()
            .filter(|asked| asked.outcome.is_some());
        self.start = Some(Goal {
            servers: self.servers.iter().map(|watched| watched.standing).collect(),
            victories: chronicle.leaders.len(),
            operations: chronicle.operations.len(),
            ended: ended.map(|asked| asked.key).collect(),
            ..Goal::default()
        });
        self.beats.clear();
        self.commands = Commands::default();
        self.elections.count_as_told();
        self.requests.count_as_told();
    }

    fn read_moment(&mut self, events: &[Event], is_commanded: bool) {
        let mut arrived = None;
        for event in events {
            match event {
                Event::Delivered { message } => arrived = self.flights.remove(message),
                Event::Resumed { server } => self.servers[server.0 as usize - 1].resumed = self.now,
                _ => {}
            }
        }
        let changes = self.changes();
        let mut place = self.now;
        if let Some(flight) = &arrived {
            place = match flight.packet.kind() {
                PacketKind::Request | PacketKind::Query => self.read_request(flight, events),
                _ if changes.is_empty() => place,
                _ => self.place_of_arrival(flight, &changes),
            };
        }
        let place = self.read_election(events, is_commanded).unwrap_or(place);
        self.read_operations(events, arrived.as_ref());
        let sender = arrived
            .as_ref()
            .and_then(|flight| server_of(flight.packet.from()));
        let is_canvassed = arrived.is_some_and(|flight| flight.packet.kind() == PacketKind::RequestVote);
        for (id, change) in changes {
            if !matches!(change, Change::Term(_)) {
                self.servers[id.0 as usize - 1].changed = place;
            }
            if let Some(candidate) = sender.filter(|_| is_canvassed) {
                self.elections.note_effect(candidate, self.beats.len());
            }
            self.beats.push((place, Beat::Change(id, change, sender)));
        }
        self.follow_messages(events, place);
    }

    fn follow_messages(&mut self, events: &[Event], sent: Place) {
        for event in events {
            match event {
                Event::Sent { message, packet, .. } => {
                    let packet = packet.clone();
                    self.flights.insert(*message, Flight { packet, sent });
                }
                Event::Duplicated {
                    message, original, ..
                } => {
                    if let Some(flight) = self.flights.get(original) {
                        self.flights.insert(*message, flight.clone());
                    }
                }
                Event::Lost { message, because } => {
                    if let Some(flight) = self.flights.remove(message) {
                        self.note_loss(&flight, *because);
                    }
                }
                _ => {}
            }
        }
    }

    /// How the servers differ from the moment before.
    fn changes(&mut self) -> Vec<(NodeId, Change)> {
        let mut changes = Vec::new();
        for (id, (watched, &new)) in (1..).zip(self.servers.iter_mut().zip(&self.followed.standings)) {
            let old = std::mem::replace(&mut watched.standing, new);
            let all = [
                (new.log != old.log, Change::Log(new.log)),
                (new.commit != old.commit, Change::Commit(new.commit)),
                (new.leads != old.leads, Change::Leads(new.leads)),
                (new.term != old.term, Change::Term(new.term)),
            ];
            for (differs, change) in all {
                if differs {
                    changes.push((NodeId(id), change));
                }
            }
        }
        changes
    }

    /// Where the effects of a message belong. Among steps, a leader's messages do not outlast its crash or a partition.
    fn place_of_arrival(&mut self, flight: &Flight, changes: &[(NodeId, Change)]) -> Place {
        let (Packet::Raft { message }, kind) = (&flight.packet, flight.packet.kind()) else {
            return self.now;
        };
        let (topology, sender) = (&self.followed.topology, self.watched(message.from).standing);
        let could_resend = sender.leads
            && sender.term == message.term
            && topology.runs(message.from)
            && topology.connected(message.from, message.to);
        if could_resend || !matches!(kind, PacketKind::AppendEntries | PacketKind::Heartbeat) {
            return self.now;
        }
        let receiver = self.watched(message.to);
        if receiver.resumed < flight.sent {
            return flight.sent.max(receiver.changed);
        }
        if changes.iter().any(|(_, change)| matches!(change, Change::Log(_))) {
            self.delay(flight);
        }
        self.now
    }

    fn delay(&mut self, flight: &Flight) {
        let arrival = OriginalMove::Arrival(plan_for(&flight.packet, Handling::Deliver));
        self.beats
            .push((flight.sent, Beat::Delay(plan_for(&flight.packet, Handling::Hold))));
        self.beats.push((self.now, Beat::Move(arrival)));
    }

    fn watched(&self, id: NodeId) -> Watched {
        self.servers[id.0 as usize - 1]
    }

    /// Call it after the last moment.
    pub(crate) fn take_acts(&mut self) -> Vec<Act> {
        if self.start.is_none() {
            self.begin();
        }
        self.finish_elections();
        self.finish_requests();
        self.finish_partitions();
        for (_, action) in self.remarks.drain(..) {
            self.beats.push((self.now + 1, Beat::Remark(action)));
        }
        let start = self.start.take().unwrap_or_default();
        let mut acts = acts_of(start, std::mem::take(&mut self.beats));
        if let Some(last) = acts.last_mut() {
            last.goal.under_way = self.kinds_under_way(&last.action);
        }
        acts
    }

    /// The messages at which the end of the run may have cut this move short. Replies come first, because they show more progress.
    fn kinds_under_way(&self, last: &OriginalMove) -> Vec<PacketKind> {
        if let OriginalMove::Operation {
            silence: Some(Silence::InFlight(plan)),
            ..
        } = last
        {
            return Vec::from_iter(plan.kind);
        }
        let mut kinds = Vec::new();
        for packet in under_way(self.followed.run.world(), &self.followed.topology) {
            if !kinds.contains(&packet.kind()) {
                kinds.push(packet.kind());
            }
        }
        kinds.sort_by_key(|kind| !kind.is_reply());
        kinds
    }
}

fn server_of(endpoint: Endpoint) -> Option<NodeId> {
    match endpoint {
        Endpoint::Server(id) => Some(id),
        Endpoint::Client(_) => None,
    }
}
