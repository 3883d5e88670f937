//! A server of the simulation: a process with its disk, clock and state machine. [`Process`] is what it runs.

mod applied_changes;
mod faults;
mod forwarding;
mod halt;
mod held_timer;
mod hosted;
mod lease;
mod letters;
mod outputs;
mod own;
mod process;
mod raft;
mod state_machine;
mod storage;
mod two_phase;
mod work;

pub use lease::Lease;

use crate::clock::Clock;
use crate::disk::Disk;
use crate::environment::Environment;
use crate::library::{Library, Stimulus};
use crate::proposals::Proposals;
use crate::reads::PendingReads;
use crate::wakeups::Wakeups;
pub(crate) use applied_changes::AppliedChange;
use halt::Halted;
use hosted::Hosted;
pub(crate) use outputs::OPERATOR;
use process::Process;
use raft_core::{
    Durable, Duration, Index, Input, Instant, Log, Message, NodeId, ReadMode, SortedMap, Term, Timer,
};
use raft_scenario::Engine;
use raft_trace::{
    ClientId, Event, KeyValue, Letter, OpId, Order, Packet, Protocol, Seq, ServerState, Text, TimerState,
};
use std::collections::VecDeque;
use std::rc::Rc;
use work::Work;

/// A server. While it is down, it has only its disk and its clock.
#[derive(Clone, Debug)]
pub(crate) struct Server {
    pub(crate) id: NodeId,
    process: Process,
    /// Whether the machine has no power.
    unpowered: bool,
    /// Whether the last loss of power left a torn record.
    torn: bool,
    /// What waits while the process is paused or waits for its disk.
    halted: Option<Halted>,
    pub(crate) disk: Disk,
    /// The last copy of what the disk had synced.
    pub(crate) backup: Option<Box<Durable>>,
    pub(crate) clock: Clock,
    /// What the clock showed when the machine froze.
    frozen: Option<Instant>,
    machine: KeyValue,
    last_applied: Index,
    pub(crate) applied_change: AppliedChange,
    proposals: Proposals,
    reads: PendingReads,
    /// For each request that a follower has forwarded: the follower that gets the answer.
    forwarders: SortedMap<(ClientId, OpId), NodeId>,
    /// The letters of messages that wait for the disk.
    unsent: VecDeque<Letter>,
    /// What the state machine still has to do.
    work: Work,
    /// How often the process has resumed after a pause.
    resumes: u32,
    /// How often each timer was set.
    timers_set: [u32; 2],
    /// For each running timer: the reading of the server's clock at which it is due.
    pub(crate) timers_due: [Instant; 2],
    /// What is left of the election timeout, while the world is steered.
    held_timer: Option<Duration>,
}

impl Server {
    /// A server with an empty disk that has not started yet.
    pub(crate) fn new(id: NodeId, drift: i32, protocol: Protocol, engine: Option<&Rc<dyn Engine>>) -> Server {
        Server {
            id,
            process: Process::new(protocol, engine),
            unpowered: false,
            torn: false,
            halted: None,
            disk: Disk::default(),
            backup: None,
            clock: Clock::new(drift),
            frozen: None,
            machine: KeyValue::default(),
            last_applied: Index(0),
            applied_change: AppliedChange::default(),
            proposals: Proposals::default(),
            reads: PendingReads::default(),
            forwarders: SortedMap::default(),
            unsent: VecDeque::new(),
            work: Work::default(),
            resumes: 0,
            timers_set: [0; 2],
            timers_due: [Instant(0); 2],
            held_timer: None,
        }
    }

    /// Lets a server that has not started yet run a library.
    pub(crate) fn host(&mut self, library: Rc<dyn Library>) {
        self.process = Process::Hosted(Hosted {
            library,
            running: None,
        });
    }

    /// Starts the server from its disk. `cause` is the event that reports the start. Writes that an earlier process
    /// left in the page cache are synced first, before the server makes promises based on them.
    pub(crate) fn start(&mut self, cause: Seq, env: &mut Environment) {
        (self.unpowered, self.torn) = (false, false);
        let lies = self.disk_lies(env);
        if let Some((through, how)) = self.disk.recover(lies, env.recorder.at) {
            env.record(cause, self.synced(through, how));
        }
        self.start_process(cause, env);
    }

    /// The log in memory, while the server is up.
    pub(crate) fn log(&self) -> Option<&Log> {
        self.process.log()
    }

    /// What runs the program of the user, if there is one.
    pub(crate) fn engine(&self) -> Option<&dyn Engine> {
        match &self.process {
            Process::Own(own) => Some(&*own.engine),
            _ => None,
        }
    }

    /// How many keys the store knows.
    pub(crate) fn keys(&self) -> u64 {
        self.machine.keys() as u64
    }

    /// Stores the part that the server's logs and `other` have in common only once.
    pub(crate) fn share_log(&mut self, other: &Log) {
        if let Some(raft) = self.process.raft_mut() {
            raft.share_log(other);
        }
        self.disk.share_log(other);
    }

    /// Cuts the power of the machine, unless it is already off. Writes that are not synced are lost, whether the
    /// process was running or not.
    pub(crate) fn power_off(&mut self, env: &mut Environment) {
        if self.unpowered {
            return;
        }
        self.crash(env);
        self.unpowered = true;
        let server = self.id;
        let torn = env.settings.torn_writes.then_some((env.rng, server));
        let (through, entries) = self.disk.power_off(torn);
        self.torn = entries > 0;
        env.record(
            None,
            Event::PoweredOff {
                server,
                through,
                entries,
            },
        );
    }

    /// Ends the process. Its writes stay in the page cache.
    pub(crate) fn crash(&mut self, env: &mut Environment) {
        self.process.crash();
        self.halted = None;
        self.frozen = None;
        self.held_timer = None;
        self.disk.crash();
        self.machine = KeyValue::default();
        self.last_applied = Index(0);
        self.proposals.crash();
        self.reads.crash();
        self.forwarders.clear();
        self.unsent.clear();
        self.work.crash();
        env.wakeups.stop_server(self.id);
        env.network.receiver_stopped(self.id, env.recorder.at);
    }

    pub(crate) fn is_up(&self) -> bool {
        self.process.is_up()
    }

    /// Whether the process is up and not paused.
    pub(crate) fn runs(&self) -> bool {
        self.is_up() && !self.is_paused()
    }

    /// The term and id of this server, if it considers itself leader.
    pub(crate) fn leads(&self) -> Option<(Term, NodeId)> {
        let term = self.process.led_term().filter(|_| !self.is_paused())?;
        Some((term, self.id))
    }

    /// A message from another server arrived.
    pub(crate) fn on_message(&mut self, message: Message, cause: Seq, env: &mut Environment) {
        if let Some(message) = self.restore_first(message, cause, env) {
            self.step(Input::Message(message), cause, env);
        }
    }

    /// A client's read arrived.
    pub(crate) fn on_query(
        &mut self,
        asker: (ClientId, OpId),
        key: Text,
        mode: ReadMode,
        cause: Seq,
        env: &mut Environment,
    ) {
        if let Process::Hosted(_) = self.process {
            return self.call_library(Stimulus::Read(asker), cause, env);
        }
        self.forwarders.remove(&asker); // the client itself waits for the answer
        if env.settings.read_forwarding
            && matches!(mode, ReadMode::LeaderLocal | ReadMode::Lease)
            && let Some(leader) = self.process.leader()
            && leader != self.id
        {
            let ((from, op), to) = (asker, self.id);
            let query = Packet::Query {
                from,
                to,
                op,
                key,
                mode,
            };
            return self.send_forwarded(leader, query, cause, env);
        }
        self.read(asker, key, mode, cause, env);
    }

    /// The server handles a client's read itself.
    fn read(
        &mut self,
        asker: (ClientId, OpId),
        key: Text,
        mode: ReadMode,
        cause: Seq,
        env: &mut Environment,
    ) {
        if self.is_up() {
            let id = self.reads.ask(asker, key, &env.open_reads);
            self.step(Input::Read { id, mode }, cause, env);
        }
    }

    /// The process carries out a command of the operator.
    fn on_order(&mut self, order: &Order, cause: Seq, env: &mut Environment) {
        match *order {
            Order::Snapshot if matches!(self.process, Process::Hosted(_)) => {
                self.call_library(Stimulus::Snapshot, cause, env);
            }
            Order::Snapshot => self.compact(self.last_applied, cause, env),
            Order::Change { ref change } => {
                let (id, change) = (OPERATOR, change.clone());
                self.step(Input::ChangeMembership { id, change }, cause, env);
            }
            Order::Transfer { to } => self.step(Input::TransferLeadership { to }, cause, env),
            Order::Stop | Order::Command { .. } => {} // only recorded if nobody leads
        }
    }

    /// The settings changed.
    pub(crate) fn configure(&mut self, cause: Seq, env: &mut Environment) {
        if self
            .clock
            .set_drift(env.recorder.at, *env.settings.drift.of(self.id))
        {
            self.move_timers(cause, env);
        }
        match &mut self.halted {
            Some(halted) => halted.configured = true,
            None => self.take_settings(cause, env),
        }
        self.follow_storage(cause, env);
    }

    /// The server's state for the view of the cluster.
    #[inline]
    pub(crate) fn state(&self, wakeups: &Wakeups) -> ServerState {
        let timer = |timer| {
            let armed = self.timer(timer, wakeups)?;
            Some(TimerState {
                set_at: armed.since,
                deadline: armed.due,
            })
        };
        let mut state = ServerState {
            id: self.id,
            unpowered: self.unpowered,
            torn: self.torn,
            paused: self.is_paused(),
            stall: self.disk.total_stall(),
            durable: self.disk.durable().clone(),
            claimed: self.disk.claimed().cloned(),
            pending: self.disk.pending().cloned().collect(),
            machine: self.machine.clone(),
            last_applied: self.last_applied,
            election_timer: timer(Timer::Election),
            heartbeat_timer: timer(Timer::Heartbeat),
            ..ServerState::default()
        };
        self.show_process(&mut state);
        state
    }
}
