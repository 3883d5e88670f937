//! The state of the whole cluster at one point of a run, computed only from the events before that point.

use crate::{
    ClientId, Endpoint, Event, Flights, MessageId, OpId, Operation, Outcome, Packet, Plan, Protocol, Seq,
    ServerState, Text, TimerState, TraceEvent, WorldTime,
};
use raft_core::{NodeId, SortedSet};
use std::sync::Arc;

/// The state of the whole cluster at one point of a run. It starts empty and is updated event by event. All fields are
/// public so that the simulation can build the same value from its own parts and compare the two. Clones share the
/// logs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterState {
    /// The protocol that the servers run.
    pub protocol: Protocol,
    /// S1…Sn.
    pub servers: Vec<ServerState>,
    /// The first `voters` servers are the cluster's initial voters.
    pub voters: u32,
    /// C1…Cn.
    pub clients: Vec<ClientState>,
    /// Messages on their way, sorted by id.
    pub in_flight: Flights,
    /// The groups of a partitioned network. Empty if there is no partition.
    pub groups: Arc<[Vec<Endpoint>]>,
    /// Cut directions of links, as (from, to).
    pub cuts: SortedSet<(Endpoint, Endpoint)>,
    /// What will be done to messages that are not sent yet, in the order given.
    pub plans: Vec<Plan>,
    /// The author's latest comment.
    pub said: Option<Text>,
    /// Whether steps hold the election timers and choose the messages.
    pub steered: bool,
    /// Whether the scenario is over.
    pub ended: bool,
}

/// A message on its way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InFlight {
    /// The message's id.
    pub id: MessageId,
    /// The message that the network duplicated to create this one.
    pub original: Option<MessageId>,
    /// The event that put the message onto the network.
    pub seq: Seq,
    /// When the message was sent.
    pub sent_at: WorldTime,
    /// When the message arrives, if nothing interferes. For a held message: when it would have arrived.
    pub arrives: WorldTime,
    /// Since when the operator holds the message.
    pub held: Option<WorldTime>,
    /// The message itself.
    pub packet: Packet,
}

/// A client at one point of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientState {
    /// The client's id.
    pub id: ClientId,
    /// The operation that the client is waiting for. Of several, the one that began first.
    pub current: Option<Invocation>,
    /// The others, in the order in which they began.
    pub others: Vec<Invocation>,
    /// How many operations are queued behind the current one.
    pub waiting: u32,
    /// The last operation that ended, and its outcome.
    pub last: Option<(Invocation, Outcome)>,
}

/// An operation that a client has begun.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invocation {
    /// The operation's id.
    pub op: OpId,
    /// What the client asked for.
    pub operation: Operation,
    /// The event that began it.
    pub seq: Seq,
    /// When it began.
    pub at: WorldTime,
}

impl ClientState {
    /// A client that has not begun any operation.
    #[must_use]
    pub fn new(id: ClientId) -> ClientState {
        ClientState {
            id,
            ..ClientState::default()
        }
    }
}

impl ClusterState {
    /// The server with this id.
    #[must_use]
    pub fn server(&self, id: NodeId) -> Option<&ServerState> {
        self.servers.get(position(id.0))
    }

    /// The client with this id.
    #[must_use]
    pub fn client(&self, id: ClientId) -> Option<&ClientState> {
        self.clients.get(position(id.0))
    }

    /// The message with this id, if it is on its way.
    #[must_use]
    pub fn message(&self, id: MessageId) -> Option<&InFlight> {
        self.in_flight.find(id)
    }

    /// Updates the state with one event.
    ///
    /// # Panics
    /// If the event names a server or client that does not exist in this run.
    #[expect(clippy::too_many_lines, reason = "one arm for each event")]
    pub fn apply(&mut self, event: &TraceEvent) {
        let at = event.at;
        match &event.event {
            Event::Began {
                servers,
                voters,
                clients,
            } => {
                self.voters = *voters;
                self.servers = (1..=*servers)
                    .map(|id| ServerState::new(NodeId(id), *voters))
                    .collect();
                self.clients = (1..=*clients).map(|id| ClientState::new(ClientId(id))).collect();
            }
            Event::Crashed { server } => self.server_mut(*server).crash(),
            Event::PoweredOff {
                server,
                through,
                entries,
            } => self.server_mut(*server).power_off(*through, *entries),
            Event::Wiped { server } => self.server_mut(*server).wipe(),
            Event::BackupRestored { server, write } => self.server_mut(*server).restore_backup(write, at),
            Event::ServersAdded { servers } => {
                for id in self.servers.len() as u32 + 1..=*servers {
                    let mut server = ServerState::new(NodeId(id), self.voters);
                    server.restart(self.voters, at);
                    self.servers.push(server);
                }
            }
            Event::BeganWith { server, write } => {
                let voters = self.voters;
                let server = self.server_mut(*server);
                server.restore_backup(write, at);
                server.restart(voters, at);
            }
            Event::Restarted { server } => {
                let voters = self.voters;
                self.server_mut(*server).restart(voters, at);
            }
            Event::TimerSet {
                server,
                timer,
                deadline,
            } => {
                let (set_at, deadline) = (at, *deadline);
                self.server_mut(*server)
                    .set_timer(*timer, Some(TimerState { set_at, deadline }));
            }
            Event::TimerMoved {
                server,
                timer,
                deadline,
            } => self.server_mut(*server).move_timer(*timer, *deadline),
            Event::TimerStopped { server, timer } | Event::TimerFired { server, timer } => {
                self.server_mut(*server).set_timer(*timer, None);
            }
            Event::Written { server, write } => self.server_mut(*server).write(write, at),
            Event::Kept { server, append } => {
                let log = &mut self.server_mut(*server).log;
                log.replace_from(append.first, &append.entries);
            }
            Event::Synced { server, through } => self.server_mut(*server).sync(*through),
            Event::SyncClaimed { server, through } | Event::SyncPostponed { server, through } => {
                self.server_mut(*server).claim(*through);
            }
            Event::DiskStalled { server, by } => {
                self.server_mut(*server).stall.get_or_insert_default().0 += by.0;
            }
            Event::Paused { server } => self.server_mut(*server).paused = true,
            Event::Resumed { server } => self.server_mut(*server).paused = false,
            Event::Committed { server, through } => self.server_mut(*server).commit_index = *through,
            Event::Restored { server, .. } => self.server_mut(*server).restore(),
            Event::Applied { server, index } => self.server_mut(*server).apply_entry(*index),
            Event::Noted { server, note } => self.server_mut(*server).note(note),
            // Two-phase commit.
            Event::ProtocolChosen { protocol } => {
                self.protocol = *protocol;
                self.servers
                    .iter_mut()
                    .for_each(|server| server.choose(*protocol));
            }
            Event::ReminderSet { server, deadline } => {
                let (set_at, deadline) = (at, *deadline);
                self.set_reminder(*server, Some(TimerState { set_at, deadline }));
            }
            Event::ReminderFired { server } => self.set_reminder(*server, None),
            Event::TwoPhaseNoted { server, note } => {
                if let Some(two_phase) = &mut self.server_mut(*server).two_phase {
                    two_phase.note(note);
                }
            }
            // The network.
            Event::Sent {
                message,
                packet,
                arrives,
            } => {
                if let Some(i) = self.plans.iter().position(|plan| plan.matches(packet)) {
                    self.plans.remove(i);
                }
                self.send(event, *message, None, packet.clone(), *arrives);
            }
            Event::Duplicated {
                message,
                original,
                arrives,
            } => {
                if let Some(packet) = self.message(*original).map(|m| m.packet.clone()) {
                    self.send(event, *message, Some(*original), packet, *arrives);
                }
            }
            Event::Delivered { message } | Event::Lost { message, .. } => self.in_flight.remove(*message),
            Event::Planned {
                handling,
                kind,
                from,
                to,
            } => self.plans.push(Plan {
                handling: *handling,
                kind: *kind,
                from: *from,
                to: *to,
            }),
            Event::Held { message } => self.reschedule(*message, |m| m.held = Some(at)),
            Event::Hastened { message } => self.reschedule(*message, |m| {
                m.held = None;
                m.arrives = at;
            }),
            Event::Partitioned { groups } => self.groups = groups.clone(),
            Event::Healed => {
                self.groups = Arc::default();
                self.cuts.clear();
            }
            Event::LinkCut { from, to } => {
                self.cuts.add((*from, *to));
            }
            Event::LinkMended { from, to } => {
                self.cuts.remove(&(*from, *to));
            }
            // The clients and the scenario's author.
            Event::ClientsAdded { clients } => {
                let new = (self.clients.len() as u32 + 1..=*clients).map(ClientId);
                self.clients.extend(new.map(ClientState::new));
            }
            Event::Queued { client, .. } => self.client_mut(*client).waiting += 1,
            Event::Invoked {
                client,
                op,
                operation,
            } => {
                let (op, operation) = (*op, operation.clone());
                let client = self.client_mut(*client);
                // Queued operations come first: a client begins no other operation while one is queued.
                client.waiting = client.waiting.saturating_sub(1);
                let begun = Invocation {
                    op,
                    operation,
                    seq: event.seq,
                    at,
                };
                match client.current {
                    None => client.current = Some(begun),
                    Some(_) => client.others.push(begun),
                }
            }
            Event::Returned { client, op, outcome } => {
                let client = self.client_mut(*client);
                let ended = match client.others.iter().position(|other| other.op == *op) {
                    Some(place) => Some(client.others.remove(place)),
                    None if client.others.is_empty() => client.current.take(),
                    None => client.current.replace(client.others.remove(0)),
                };
                client.last = ended.map(|ended| (ended, outcome.clone()));
            }
            Event::Said { text } => self.said = Some(text.clone()),
            Event::Steered { on } => self.steered = *on,
            Event::Ended => self.ended = true,
            // These change nothing that this state has, or only through the events that follow them.
            Event::Recovered { .. }
            | Event::ClockJumped { .. }
            | Event::DiskFull { .. }
            | Event::Ordered { .. }
            | Event::OrderLost { .. }
            | Event::SettingChanged { .. }
            | Event::Frozen { .. }
            | Event::BackedUp { .. } => {}
        }
    }

    fn set_reminder(&mut self, server: NodeId, reminder: Option<TimerState>) {
        if let Some(two_phase) = &mut self.server_mut(server).two_phase {
            two_phase.reminder = reminder;
        }
    }

    fn send(
        &mut self,
        event: &TraceEvent,
        id: MessageId,
        original: Option<MessageId>,
        packet: Packet,
        arrives: WorldTime,
    ) {
        self.in_flight.push(InFlight {
            id,
            original,
            seq: event.seq,
            sent_at: event.at,
            arrives,
            held: None,
            packet,
        });
    }

    fn reschedule(&mut self, id: MessageId, change: impl FnOnce(&mut InFlight)) {
        if let Some(message) = self.in_flight.find_mut(id) {
            change(message);
        }
    }

    fn server_mut(&mut self, id: NodeId) -> &mut ServerState {
        &mut self.servers[position(id.0)]
    }

    fn client_mut(&mut self, id: ClientId) -> &mut ClientState {
        &mut self.clients[position(id.0)]
    }
}

/// The list position of id `id`, which counts from 1. Id 0 does not exist and maps to a position outside every list.
fn position(id: u32) -> usize {
    (id as usize).wrapping_sub(1)
}
