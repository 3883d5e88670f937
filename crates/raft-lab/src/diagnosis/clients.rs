//! Finds clients that mostly get no answer while the cluster goes on, and the server or link that they wait for.

use super::hearing::Hearing;
use super::mechanism::{Mechanism, WhyUnanswered};
use super::quorum::{connected, messages_wait, passes};
use super::tally::Tally;
use super::waiting;
use raft_core::{Duration, NodeId, Role};
use raft_trace::{
    ClientId, ClusterState, Endpoint, Event, LostBecause, OpId, Outcome, Packet, Reply, TraceEvent, WorldTime,
};
use std::collections::BTreeMap;

/// So many operations without an answer are no chance.
const MANY_FAILURES: u32 = 3;
/// After so many answers in a row, a client is served again.
const MANY_ANSWERS: u32 = 5;
/// An operation that has been under way for so long counts as unanswered, unless elections take longer.
const LONG_WAIT: Duration = Duration::secs(2);

/// The cluster at one moment.
#[derive(Clone, Copy)]
pub(super) struct Scene<'a> {
    pub(super) at: WorldTime,
    pub(super) cluster: &'a ClusterState,
    pub(super) hearing: &'a Hearing,
    /// The server that a majority follows.
    pub(super) leader: Option<NodeId>,
    /// Whether most of the time since then has a trouble of its own: there was no leader, or it served nobody.
    pub(super) is_explained: &'a dyn Fn(WorldTime) -> bool,
}

/// Follows the operations of all clients.
#[derive(Clone, Debug, Default)]
pub(super) struct Clients {
    running: BTreeMap<OpId, Running>,
    clients: BTreeMap<ClientId, Record>,
}

/// An operation that is under way.
#[derive(Clone, Debug)]
struct Running {
    client: ClientId,
    since: WorldTime,
    ask: Option<Ask>,
    /// What its earlier requests have waited for.
    waited: Tally,
}

/// The latest request of an operation.
#[derive(Clone, Copy, Debug)]
struct Ask {
    server: NodeId,
    since: WorldTime,
    /// How long its messages travel.
    travels: Duration,
    /// What has ended it.
    why: Option<WhyUnanswered>,
}

/// What one client has got.
#[derive(Clone, Debug, Default)]
struct Record {
    answers: u32,
    failures: u32,
    drought: Option<Drought>,
}

/// A time in which a client mostly gets no answer.
#[derive(Clone, Debug)]
struct Drought {
    since: WorldTime,
    until: WorldTime,
    failures: u32,
    answers: u32,
    answers_in_a_row: u32,
    causes: Tally,
}

/// Operations of one client that got no answer.
pub(super) struct Unanswered {
    pub(super) client: ClientId,
    pub(super) cause: Mechanism,
    pub(super) operations: u32,
    pub(super) since: WorldTime,
    pub(super) until: WorldTime,
    /// Whether the last operation of the client is among them.
    pub(super) lasts: bool,
}

impl Clients {
    /// Processes an event. The scene shows the state before it. Returns the time without answers that it ends.
    pub(super) fn observe(&mut self, event: &TraceEvent, scene: Scene<'_>) -> Option<Unanswered> {
        match &event.event {
            Event::Invoked { client, op, .. } => {
                let running = Running {
                    client: *client,
                    since: event.at,
                    ask: None,
                    waited: Tally::default(),
                };
                self.running.insert(*op, running);
            }
            Event::Sent { packet, arrives, .. } => {
                let running = self.running.get_mut(&op_of(packet)?)?;
                running.sent(packet, *arrives, scene);
            }
            Event::Lost { message, because } => {
                let packet = &scene.cluster.message(*message)?.packet;
                let ask = self.running.get_mut(&op_of(packet)?)?.ask.as_mut()?;
                let is_its = [packet.from(), packet.to()].contains(&Endpoint::Server(ask.server));
                ask.why = is_its.then(|| lost(packet, *because)).or(ask.why);
            }
            Event::Returned { op, outcome, .. } => {
                let running = self.running.remove(op)?;
                let record = self.clients.entry(running.client).or_default();
                match outcome {
                    Outcome::Ok { .. } => return record.answered(running.client),
                    _ => record.failed(running, scene),
                }
            }
            _ => {}
        }
        None
    }

    /// The clients that mostly get no answer now.
    pub(super) fn unanswered(mut self, scene: Scene<'_>) -> Vec<Unanswered> {
        let election = scene.hearing.timeouts.map_or(0, |(_, longest)| 2 * longest.0);
        for running in self.running.into_values() {
            if (scene.at - running.since).0 >= LONG_WAIT.0.max(election) {
                self.clients
                    .entry(running.client)
                    .or_default()
                    .failed(running, scene);
            }
        }
        let records = self.clients.into_iter();
        records
            .filter_map(|(client, mut record)| record.end_drought(client))
            .collect()
    }
}

impl Running {
    fn sent(&mut self, packet: &Packet, arrives: WorldTime, scene: Scene<'_>) {
        if let Packet::Request { to, .. } | Packet::Query { to, .. } = packet {
            self.end_ask(scene);
            self.ask = Some(Ask {
                server: *to,
                since: scene.at,
                travels: Duration(0),
                why: None,
            });
        }
        let Some(ask) = &mut self.ask else { return };
        if [packet.from(), packet.to()].contains(&Endpoint::Server(ask.server)) {
            ask.travels.0 += (arrives - scene.at).0;
            if let Packet::Response {
                reply: Reply::NotLeader { .. },
                ..
            } = packet
            {
                ask.why = Some(WhyUnanswered::Refuses);
            }
        }
    }

    fn end_ask(&mut self, scene: Scene<'_>) {
        if let Some(ask) = self.ask.take() {
            self.waited.add(ask.why(self.client, scene), scene.at - ask.since);
        }
    }
}

impl Ask {
    /// Why this request has brought no result.
    fn why(&self, client: ClientId, scene: Scene<'_>) -> Mechanism {
        let Scene {
            at, cluster, hearing, ..
        } = scene;
        let Ask { server, .. } = *self;
        let (Some(leader), Some(state)) = (scene.leader, cluster.server(server)) else {
            return Mechanism::NoLeaderYet;
        };
        let (client, there) = (Endpoint::Client(client), Endpoint::Server(server));
        let waited = at - self.since;
        let committed = cluster.server(leader).map(|leader| leader.commit_index);
        let why = match self.why {
            Some(WhyUnanswered::Refuses) if server == leader => match state.transfer {
                Some(to) => return Mechanism::HandingOver { leader, to },
                None => WhyUnanswered::Refuses,
            },
            Some(why) => why,
            None if !state.up => WhyUnanswered::Down,
            None if !passes(cluster, client, there) || !passes(cluster, there, client) => {
                WhyUnanswered::CutOff
            }
            None if state.paused => WhyUnanswered::Paused,
            None if 2 * self.travels.0 > waited.0 => WhyUnanswered::SlowLink,
            None if server == leader => return waiting::why(cluster, hearing, leader, at, waited),
            None if messages_wait(cluster, server, at, waited) => match hearing.disk_busy_since(server) {
                Some(_) => WhyUnanswered::Disk,
                None => WhyUnanswered::Busy,
            },
            None if state.role == Role::Leader => WhyUnanswered::Replaced,
            None if !connected(cluster, server, leader) || state.leader != Some(leader) => {
                WhyUnanswered::NoLeader
            }
            None if hearing.disk_is_slow(server, at, waited) => WhyUnanswered::Disk,
            None if state.last_applied < state.commit_index => WhyUnanswered::Applies,
            None if Some(state.commit_index) < committed => WhyUnanswered::Behind,
            None => WhyUnanswered::WaitsForLeader,
        };
        Mechanism::AskedServer { server, why }
    }
}

impl Record {
    fn failed(&mut self, mut running: Running, scene: Scene<'_>) {
        if (scene.is_explained)(running.since) {
            return;
        }
        running.end_ask(scene);
        self.failures += 1;
        let drought = self.drought.get_or_insert_with(|| Drought {
            since: running.since,
            until: scene.at,
            failures: 0,
            answers: 0,
            answers_in_a_row: 0,
            causes: Tally::default(),
        });
        drought.failures += 1;
        (drought.until, drought.answers_in_a_row) = (scene.at, 0);
        if let Some((cause, _)) = running.waited.longest() {
            drought.causes.add(cause, scene.at - running.since);
        }
    }

    fn answered(&mut self, client: ClientId) -> Option<Unanswered> {
        self.answers += 1;
        let drought = self.drought.as_mut()?;
        drought.answers += 1;
        drought.answers_in_a_row += 1;
        let is_over = drought.answers >= drought.failures || drought.answers_in_a_row >= MANY_ANSWERS;
        is_over.then(|| self.end_drought(client))?
    }

    /// Ends the time without answers. Returns it if it was long, or if the client has mostly got no answer in the whole run.
    fn end_drought(&mut self, client: ClientId) -> Option<Unanswered> {
        let drought = self.drought.take()?;
        let (cause, _) = drought.causes.longest()?;
        let lasts = drought.answers_in_a_row == 0;
        // Every cluster starts without a leader.
        let is_usual = cause == Mechanism::NoLeaderYet && !lasts;
        let matters = drought.failures >= MANY_FAILURES || self.failures > self.answers;
        (matters && !is_usual).then_some(Unanswered {
            client,
            cause,
            operations: drought.failures,
            since: drought.since,
            until: drought.until,
            lasts,
        })
    }
}

fn lost(packet: &Packet, because: LostBecause) -> WhyUnanswered {
    match because {
        LostBecause::Loss | LostBecause::LinkFull | LostBecause::Dropped => WhyUnanswered::LossyLink,
        _ if matches!(packet, Packet::Forwarded { .. }) => WhyUnanswered::NoLeader,
        LostBecause::Cut => WhyUnanswered::CutOff,
        LostBecause::ReceiverDown => WhyUnanswered::Down,
    }
}

/// The operation that a packet belongs to.
fn op_of(packet: &Packet) -> Option<OpId> {
    match packet {
        Packet::Request { op, .. } | Packet::Query { op, .. } | Packet::Response { op, .. } => Some(*op),
        Packet::Forwarded { packet, .. } => op_of(packet),
        Packet::Raft { .. } | Packet::TwoPhase { .. } | Packet::Library { .. } => None,
    }
}
