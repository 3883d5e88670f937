//! The main loop of the simulation: it makes one thing happen after another.

use crate::begin;
use crate::client::Client;
use crate::deferred::Deferred;
use crate::disk::difference;
use crate::drawn_times::drawn;
use crate::environment::{Environment, SettingChange};
use crate::library::{Library, Stimulus};
use crate::network::Network;
use crate::operator::Pending;
use crate::recorder::{Buffer, EventRecorder, Remark};
use crate::seeded_rng::SeededRng;
use crate::server::Server;
use crate::wakeups::{Wakeup, Wakeups};
use raft_core::{Durable, NodeId};
use raft_scenario::{Command, ConsoleLine, Engine, NoEffect, Scenario, Setting, Settings, Timed, limits};
use raft_trace::{ClientId, Event, LostBecause, OpId, Packet, Protocol, Seq, Step, TraceEvent, WorldTime};
use std::mem;
use std::rc::Rc;
use std::sync::Arc;

/// A run ends after this many events.
const EVENTS: u32 = u32::MAX / 2;

/// A deterministic simulation of servers, clients and a network, with a script of commands. The result depends only on
/// the scenario and on later commands.
///
/// Clones are cheap. A clone continues independently and exactly as the original would.
#[derive(Clone, Debug)]
pub struct World {
    pub(crate) servers: Vec<Server>,
    pub(crate) clients: Vec<Client>,
    pub(crate) env: Environment,
    /// The commands, sorted by time. The last one is `end`.
    pub(crate) script: Arc<Vec<Timed>>,
    /// How many commands have been carried out.
    done: u32,
    /// The positions of the commands that had no immediate effect.
    pub(crate) without_effect: Vec<(u32, NoEffect)>,
    pub(crate) deferred: Deferred,
    /// The procedures that wait for the cluster, oldest first.
    pub(crate) pending: Vec<Pending>,
    /// What happens next, and when. `None` after the end of the scenario.
    next: Option<(WorldTime, Next)>,
}

/// The kinds of steps.
#[derive(Clone, Copy, Debug)]
enum Next {
    Begin,
    Command,
    Operator,
    Message,
    Wakeup,
}

impl World {
    /// Creates the simulation of a scenario. No event has happened yet.
    ///
    /// # Panics
    /// If the scenario has no server, has more servers or clients than the [limits](limits), or names one that does
    /// not exist. The parser accepts no such scenario. Also if its steps are not resolved.
    #[must_use]
    pub fn new(scenario: &Scenario) -> World {
        let (servers, clients) = (scenario.servers, scenario.clients);
        assert!((1..=limits::SERVERS).contains(&servers) && clients <= limits::CLIENTS);
        assert!(
            scenario.steps.is_empty() || !scenario.script.is_empty(),
            "the steps are not resolved"
        );
        let settings = Settings::of(scenario);
        let program = scenario.program.as_ref();
        let engine = program.map(|program| (program.engine)(program));
        let mut all: Vec<Server> = (1..=servers)
            .map(NodeId)
            .map(|id| Server::new(id, *settings.drift.of(id), scenario.protocol, engine.as_ref()))
            .collect();
        for (server, disk) in all.iter_mut().zip(begin::disks(scenario)) {
            server.disk.replace(disk);
        }
        World {
            servers: all,
            clients: (1..=clients).map(ClientId).map(Client::new).collect(),
            env: Environment {
                recorder: EventRecorder {
                    at: WorldTime(0),
                    next: Seq(0),
                    events: Buffer(Vec::new()),
                    remarks: Buffer(Vec::new()),
                },
                network: Network::new(servers, clients),
                wakeups: Wakeups::new(servers, clients),
                holds_clients: false,
                settings: Arc::new(settings),
                changes: Vec::new(),
                regions: scenario.regions.clone(),
                first_latencies: first_latencies(scenario),
                appended_changes_end: raft_core::Index(0),
                rng: SeededRng::new(scenario.seed),
                protocol: scenario.protocol,
                servers,
                voters: scenario.voters.unwrap_or(servers),
                next_op: OpId(0),
                open_reads: Vec::new(),
                words: raft_trace::OperationWords::default(),
                said: None,
                refusal: None,
                outputs: Buffer(Vec::new()),
                uses_letters: program.is_some(),
                arrived: None,
                steps: None,
                watched: None,
                watched_steps: Buffer(Vec::new()),
            },
            script: with_end(&scenario.script, SeededRng::new(scenario.seed)),
            done: 0,
            without_effect: Vec::new(),
            deferred: Deferred::default(),
            pending: Vec::new(),
            next: Some((WorldTime(0), Next::Begin)),
        }
    }

    /// The simulation of a scenario in which the servers run a library.
    ///
    /// # Panics
    /// Like [`World::new`].
    #[must_use]
    pub fn with_library(scenario: &Scenario, library: &Rc<dyn Library>) -> World {
        let mut world = World::new(scenario);
        world
            .servers
            .iter_mut()
            .for_each(|server| server.host(Rc::clone(library)));
        world
    }

    /// Makes a world that has not begun record the steps of its servers, for a referee. The run stays the same.
    pub fn record_steps(&mut self) {
        self.env.uses_letters = true;
        self.env.steps = Some(Vec::new());
    }

    /// Takes the steps that were recorded since the last call.
    pub fn take_steps(&mut self) -> impl Iterator<Item = Step> {
        self.env.steps.iter_mut().flat_map(|steps| steps.drain(..))
    }

    /// The changes of settings so far, in order.
    #[must_use]
    pub fn setting_changes(&self) -> &[SettingChange] {
        &self.env.changes
    }

    /// What the author calls the operations that have begun.
    #[must_use]
    pub fn words(&self) -> &raft_trace::OperationWords {
        &self.env.words
    }

    /// The settings in force.
    #[must_use]
    pub fn settings(&self) -> &Settings {
        &self.env.settings
    }

    /// What the program of `protocol own` has printed so far, and its errors.
    #[must_use]
    pub fn console(&self) -> Vec<ConsoleLine> {
        let engine = self.servers.first().and_then(Server::engine);
        engine.map(Engine::console).unwrap_or_default()
    }

    /// Why the program of `protocol own` was refused, if it was. The world has stopped then, and its state means nothing.
    #[must_use]
    pub fn refusal(&self) -> Option<&str> {
        self.env.refusal.as_deref()
    }

    /// The time of the last step.
    #[must_use]
    pub fn now(&self) -> WorldTime {
        self.env.recorder.at
    }

    /// The position of the next event in the trace.
    #[must_use]
    pub fn seq(&self) -> Seq {
        self.env.recorder.next
    }

    pub(crate) fn begun(&self) -> bool {
        !matches!(self.next, Some((_, Next::Begin)))
    }

    /// Whether the scenario has ended. Nothing happens after that.
    #[must_use]
    pub fn ended(&self) -> bool {
        self.next.is_none()
    }

    /// When the next step happens. `None` after the end of the scenario.
    #[must_use]
    pub fn next_at(&self) -> Option<WorldTime> {
        self.next.map(|(at, _)| at)
    }

    /// Makes exactly one thing happen and appends its events to `out`. Some steps have no event, such as a crash of a
    /// server that is down. Returns false and appends nothing after the end of the scenario, or if the program is
    /// [refused](World::refusal).
    pub fn step(&mut self, out: &mut Vec<TraceEvent>) -> bool {
        let Some((at, next)) = self.next else {
            return false;
        };
        self.env.recorder.at = at;
        self.env.recorder.remarks.0.clear();
        let before = out.len();
        mem::swap(&mut self.env.recorder.events.0, out);
        match next {
            Next::Begin => self.begin(),
            Next::Command => self.next_command(),
            Next::Operator => self.make_move(),
            Next::Message => self.next_message(),
            Next::Wakeup => self.next_wakeup(),
        }
        mem::swap(&mut self.env.recorder.events.0, out);
        self.deferred.observe(&out[before..]);
        if matches!(next, Next::Command) && !self.ended() {
            let place = self.done - 1;
            self.deferred.add(
                place,
                &self.script[place as usize].command,
                &out[before..],
                &self.clients,
            );
        }
        // Every trace has its first moment.
        let counts = self.finish_step() || matches!(next, Next::Begin);
        if !counts {
            out.truncate(before);
        }
        counts
    }

    /// Carries out a command at this time, before anything else of that time, and appends its events to `out`. The run
    /// continues exactly as if the scenario had this command. So a search can extend a run without writing its scenario
    /// first. Returns why the command has had no effect so far, unless an event says so.
    ///
    /// # Panics
    /// In debug builds, if something else has to happen before this time.
    pub fn act(&mut self, at: WorldTime, command: &Command, out: &mut Vec<TraceEvent>) -> Option<NoEffect> {
        let mut no_effect = None;
        self.intervene(at, out, &mut |world| no_effect = world.execute(command));
        no_effect
    }

    /// Makes something happen at this time that is not in the script, unless the world has not begun or has ended.
    pub(crate) fn intervene(
        &mut self,
        at: WorldTime,
        out: &mut Vec<TraceEvent>,
        action: &mut dyn FnMut(&mut World),
    ) {
        debug_assert!(at >= self.now() && self.next_at().is_none_or(|next| at <= next));
        if !self.begun() || self.ended() {
            return;
        }
        self.env.recorder.at = at;
        self.env.recorder.remarks.0.clear();
        let before = out.len();
        mem::swap(&mut self.env.recorder.events.0, out);
        action(self);
        mem::swap(&mut self.env.recorder.events.0, out);
        if !self.finish_step() {
            out.truncate(before);
        }
    }

    /// Finds the next step, if there is one. Returns false if the program was refused.
    fn finish_step(&mut self) -> bool {
        if self.env.refusal.is_some() {
            self.next = None;
        } else if self.next.is_some() {
            self.find_next();
        }
        self.env.refusal.is_none()
    }

    /// Stores the parts that the servers' logs have in common only once. This saves memory in long runs and has no
    /// other effect.
    pub fn share_memory(&mut self) {
        // In a partition, the logs of the two sides differ. So each log is compared with all others.
        for i in 0..self.servers.len() {
            if let Some(log) = self.servers[i].log().cloned() {
                let others = &mut self.servers[i..];
                others.iter_mut().for_each(|server| server.share_log(&log));
            }
        }
    }

    /// How many commands of the script have been carried out.
    #[must_use]
    pub fn commands_done(&self) -> usize {
        self.done as usize
    }

    /// Replaces the script. The part that has already been carried out must stay the same. This is how a running
    /// simulation receives new commands. A new command whose time has passed is carried out next.
    pub fn replan(&mut self, script: &[Timed]) {
        let script = with_end(script, self.env.rng);
        debug_assert!(script.starts_with(&self.script[..self.done as usize]));
        self.script = script;
        if self.begun() && !self.ended() {
            self.find_next();
        }
    }

    /// Replaces the script by an empty one.
    pub(crate) fn clear_script(&mut self) {
        self.done = 0;
        self.replan(&[]);
    }

    /// Takes all further random values from another seed. No scenario replays such a run. It shows what else could have followed.
    pub fn reseed(&mut self, seed: u64) {
        self.env.rng = SeededRng::new(seed);
    }

    /// Finds the next step. At equal times, commands come first, then procedures, then messages, then wakeups.
    pub(crate) fn find_next(&mut self) {
        let mut next = match self.script.get(self.done as usize) {
            Some(timed) if self.seq().0 <= EVENTS => (timed.at.max(self.now()), Next::Command),
            _ => (self.now(), Next::Command),
        };
        if !self.pending.is_empty() && self.now() < next.0 && self.next_move().is_some() {
            next = (self.now(), Next::Operator);
        }
        if let Some(at) = self.env.network.next_at().filter(|&at| at < next.0) {
            next = (at, Next::Message);
        }
        // A timer can have expired while its server waited for its disk.
        let wakeup = self.env.wakeups.next_at().map(|at| at.max(self.now()));
        if let Some(at) = wakeup.filter(|&at| at < next.0) {
            next = (at, Next::Wakeup);
        }
        self.next = Some(next);
    }

    /// The leader: of all servers that consider themselves leader, the one with the highest term.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        let leaders = self.servers.iter().filter_map(Server::leads);
        leaders.max().map(|(_, id)| id)
    }

    fn begin(&mut self) {
        let (servers, clients) = (self.servers.len() as u32, self.clients.len() as u32);
        let voters = self.env.voters;
        let began = Event::Began {
            servers,
            voters,
            clients,
        };
        let mut began = self.env.record(None, began);
        if self.env.protocol != Protocol::Raft {
            let protocol = self.env.protocol;
            began = self.env.record(began, Event::ProtocolChosen { protocol });
        }
        let mut causes = vec![began; self.servers.len()];
        for (server, cause) in self.servers.iter().zip(&mut causes) {
            let (server, disk) = (server.id, server.disk.durable());
            if *disk != Durable::default() {
                let write = difference(&Durable::default(), disk);
                *cause = self.env.record(began, Event::BeganWith { server, write });
            }
        }
        for (server, cause) in self.servers.iter_mut().zip(causes) {
            server.start(cause, &mut self.env);
        }
    }

    fn next_message(&mut self) {
        let is_up = |id: NodeId| self.servers[id.0 as usize - 1].is_up();
        let Some(in_transit) = self.env.network.pop(self.env.settings.message_cost, is_up) else {
            return;
        };
        let message = in_transit.message;
        if let Some(because) = in_transit.drop_reason {
            if in_transit.is_left_out && because == LostBecause::Dropped {
                self.env.recorder.remark(Remark::LeftOut);
            }
            self.env.record(in_transit.seq, Event::Lost { message, because });
            return;
        }
        let cause = self.env.record(in_transit.seq, Event::Delivered { message });
        match in_transit.packet {
            Packet::Raft { message } => {
                self.env.arrived = in_transit.letter;
                self.servers[message.to.0 as usize - 1].on_message(message, cause, &mut self.env);
                self.env.arrived = None;
            }
            Packet::TwoPhase { message } => {
                self.servers[message.to.0 as usize - 1].on_two_phase(message, cause, &mut self.env);
            }
            Packet::Library { envelope } => {
                let stimulus = Stimulus::Message(envelope.id);
                self.servers[envelope.to.0 as usize - 1].call_library(stimulus, cause, &mut self.env);
            }
            Packet::Request {
                from,
                to,
                op,
                command,
            } => {
                self.servers[to.0 as usize - 1].on_request(from, op, command, cause, &mut self.env);
            }
            Packet::Query {
                from,
                to,
                op,
                key,
                mode,
            } => {
                self.servers[to.0 as usize - 1].on_query((from, op), key, mode, cause, &mut self.env);
            }
            Packet::Forwarded { from, to, packet } => {
                self.servers[to.0 as usize - 1].on_forwarded(from, &packet, cause, &mut self.env);
            }
            Packet::Response { from, to, op, reply } => {
                let client = &mut self.clients[to.0 as usize - 1];
                client.on_response(
                    from,
                    op,
                    reply,
                    in_transit.original.is_some(),
                    cause,
                    &mut self.env,
                );
            }
        }
    }

    fn next_wakeup(&mut self) {
        let World {
            servers,
            clients,
            env,
            ..
        } = self;
        let Some((wakeup, armed)) = env.wakeups.pop() else {
            return;
        };
        let cause = armed.cause;
        match wakeup {
            Wakeup::Raft(id, timer) => servers[id.0 as usize - 1].on_timer(timer, cause, env),
            Wakeup::Disk(id) => servers[id.0 as usize - 1].on_disk(cause, env),
            Wakeup::Machine(id) => servers[id.0 as usize - 1].on_machine(env),
            Wakeup::Ask(id, operation) => clients[id.0 as usize - 1].on_ask(operation, cause, env),
            Wakeup::GiveUp(id, operation) => clients[id.0 as usize - 1].on_give_up(operation, cause, env),
            Wakeup::Load(id) => clients[id.0 as usize - 1].on_load(cause, env),
        }
    }

    fn next_command(&mut self) {
        let script = Arc::clone(&self.script);
        let command = match script.get(self.done as usize) {
            Some(timed) if self.seq().0 <= EVENTS => &timed.command,
            _ => &Command::End,
        };
        if let Some(reason) = self.execute(command) {
            self.without_effect.push((self.done, reason));
        }
        self.done += 1;
    }

    /// Records the last event.
    pub(crate) fn end(&mut self) {
        self.env.record(None, Event::Ended);
        self.next = None;
    }
}

/// Draws the times of commands that have a range, and adds an `end` command at the latest possible time.
fn with_end(script: &[Timed], rng: SeededRng) -> Arc<Vec<Timed>> {
    let mut script = drawn(script, rng).unwrap_or_else(|| script.to_vec());
    script.push(Timed::new(WorldTime(limits::TIME.end().0), Command::End));
    Arc::new(script)
}

/// Only a scenario with regions needs them, and a search clones the world often.
fn first_latencies(scenario: &Scenario) -> Vec<Setting> {
    let mut latencies = Vec::new();
    if !scenario.regions.is_empty() {
        latencies.extend(
            scenario
                .settings
                .iter()
                .filter(|one| matches!(one, Setting::Latency(..))),
        );
    }
    latencies
}
