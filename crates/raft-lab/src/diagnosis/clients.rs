//! Notes the answers that clients get, and finds clients that mostly get none while the cluster goes on.

use super::hearing::Hearing;
use super::mechanism::Mechanism;
use super::quorum::passes;
use super::service::{Effect, Spell};
use super::waiting;
use raft_core::{Duration, NodeId};
use raft_trace::{ClientId, ClusterState, Endpoint, Event, OpId, Outcome, Packet, TraceEvent, WorldTime};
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
    /// When the latest leader got its majority.
    pub(super) led_since: WorldTime,
    /// Whether most of the time since then has a trouble of its own: there was no leader, or it served nobody.
    pub(super) is_explained: &'a dyn Fn(WorldTime) -> bool,
}

/// Follows the operations of all clients.
#[derive(Clone, Debug, Default)]
pub(super) struct Clients {
    running: BTreeMap<OpId, Running>,
    records: BTreeMap<ClientId, Record>,
    /// When each client that asked got an answer.
    pub(super) answers: BTreeMap<ClientId, Vec<WorldTime>>,
}

/// An operation that is under way.
#[derive(Clone, Copy, Debug)]
struct Running {
    client: ClientId,
    since: WorldTime,
    /// The server that it asked first.
    first: Option<NodeId>,
    /// Whether it has asked a server while that was the leader.
    has_asked_leader: bool,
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
    spell: Spell,
    answers: u32,
    answers_in_a_row: u32,
}

impl Clients {
    /// Whether [`Clients::observe`] needs this event.
    pub(super) fn need(event: &Event) -> bool {
        matches!(
            event,
            Event::Invoked { .. }
                | Event::Returned { .. }
                | Event::Sent {
                    packet: Packet::Request { .. } | Packet::Query { .. },
                    ..
                }
        )
    }

    /// Processes an event. The scene shows the state before it. Returns the spell that it ends.
    pub(super) fn observe(&mut self, event: &TraceEvent, scene: Scene<'_>) -> Option<Spell> {
        match &event.event {
            Event::Invoked { client, op, .. } => {
                let running = Running {
                    client: *client,
                    since: event.at,
                    first: None,
                    has_asked_leader: false,
                };
                self.running.insert(*op, running);
                self.answers.entry(*client).or_default();
            }
            Event::Sent {
                packet: Packet::Request { op, to, .. } | Packet::Query { op, to, .. },
                ..
            } => {
                let running = self.running.get_mut(op)?;
                running.first.get_or_insert(*to);
                running.has_asked_leader |= scene.leader == Some(*to);
            }
            Event::Returned { client, op, outcome } => {
                let running = self.running.remove(op)?;
                let record = self.records.entry(*client).or_default();
                if let Outcome::Ok { .. } = outcome {
                    self.answers.entry(*client).or_default().push(event.at);
                    return record.answered();
                }
                record.failed(running, scene);
            }
            _ => {}
        }
        None
    }

    /// The spells of the clients that mostly get no answer now.
    pub(super) fn unanswered(&self, scene: Scene<'_>) -> Vec<Spell> {
        let election = scene.hearing.timeouts.map_or(0, |(_, longest)| 2 * longest.0);
        let mut records = self.records.clone();
        for running in self.running.values() {
            if (scene.at - running.since).0 >= LONG_WAIT.0.max(election) {
                records.entry(running.client).or_default().failed(*running, scene);
            }
        }
        records.values_mut().filter_map(Record::end_drought).collect()
    }
}

impl Running {
    /// Why it has brought no result.
    fn mechanism(&self, scene: Scene<'_>) -> Mechanism {
        let Scene {
            at, cluster, hearing, ..
        } = scene;
        let Some(leader) = scene.leader else {
            return Mechanism::NoLeaderYet;
        };
        let (client, there) = (Endpoint::Client(self.client), Endpoint::Server(leader));
        match self.first {
            Some(server) if !self.has_asked_leader && server != leader => Mechanism::AskedServer { server },
            _ if !passes(cluster, client, there) || !passes(cluster, there, client) => {
                Mechanism::ClientsCutOff { leader }
            }
            _ => waiting::why(cluster, hearing, leader, at, at - self.since),
        }
    }
}

impl Record {
    fn failed(&mut self, running: Running, scene: Scene<'_>) {
        if (scene.is_explained)(running.since) {
            return;
        }
        self.failures += 1;
        let drought = self.drought.get_or_insert_with(|| Drought {
            spell: Spell {
                client: Some(running.client),
                ..Spell::new(
                    Effect::NoAnswer,
                    Mechanism::Unknown,
                    running.since..scene.at,
                    true,
                )
            },
            answers: 0,
            answers_in_a_row: 0,
        });
        drought.spell.operations += 1;
        (drought.spell.period.end, drought.answers_in_a_row) = (scene.at, 0);
        let known = &mut drought.spell.mechanism;
        match running.mechanism(scene) {
            // An operation that began before the election had no leader to ask.
            _ if *known == Mechanism::NoLeaderYet && running.since < scene.led_since => {}
            mechanism if matches!(known, Mechanism::Unknown | Mechanism::NoLeaderYet) => *known = mechanism,
            _ => {}
        }
    }

    fn answered(&mut self) -> Option<Spell> {
        self.answers += 1;
        let drought = self.drought.as_mut()?;
        drought.answers += 1;
        drought.answers_in_a_row += 1;
        let is_over = drought.answers >= drought.spell.operations || drought.answers_in_a_row >= MANY_ANSWERS;
        is_over.then(|| self.end_drought())?
    }

    /// Ends the time without answers. Returns it if it was long, or if the client has mostly got no answer in the whole run.
    fn end_drought(&mut self) -> Option<Spell> {
        let Drought {
            mut spell,
            answers_in_a_row,
            ..
        } = self.drought.take()?;
        spell.lasts = answers_in_a_row == 0;
        // Every cluster starts without a leader.
        let is_usual = spell.mechanism == Mechanism::NoLeaderYet && !spell.lasts;
        let matters = spell.operations >= MANY_FAILURES || self.failures > self.answers;
        (matters && !is_usual).then_some(spell)
    }
}
