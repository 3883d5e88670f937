//! The servers with their disks and clocks, and a network that keeps every message.

use super::beliefs::{self, Evidence};
use super::logs::Logs;
use super::promises::Promises;
use crate::support::{Mirror, check_order};
use raft_core::*;
use std::collections::VecDeque;

/// How far a clock may run fast or slow, in parts per million.
pub(super) const DRIFT: u64 = 50_000;
pub(super) const MILLION: u64 = 1_000_000;

/// The settings of all servers.
pub(super) struct Settings {
    pub(super) config: Config,
    pub(super) changes_when_applied: bool,
    pub(super) noop: bool,
    pub(super) sticky_until_timeout: bool,
    pub(super) quorum_timeout: Option<Duration>,
    /// Whether to rebuild each server's state from its outputs, which takes longer than all other checks together.
    pub(super) checks_outputs: bool,
}

/// A step of a server: its number among all steps, and the time on that server's clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Moment {
    pub(super) step: u64,
    pub(super) clock: Instant,
}

/// A message, with facts that its receiver cannot see.
#[derive(Clone, Debug)]
pub(super) struct Envelope {
    pub(super) message: Message,
    pub(super) created: Moment,
    /// The term and the creation of the message that the sender was handling. For a reply, that is the request.
    pub(super) request: Option<(Term, Moment)>,
}

/// A client's read.
pub(super) struct Read {
    pub(super) mode: ReadMode,
    /// The step in which the read began, and the last entry that any server had committed by then.
    pub(super) step: u64,
    pub(super) committed: Index,
    pub(super) is_answered: bool,
}

pub(super) struct Server {
    pub(super) raft: Raft,
    pub(super) is_up: bool,
    pub(super) disk: Durable,
    /// Writes that are not durable yet, each with the messages that wait for it.
    pub(super) unsynced: VecDeque<(Write, Vec<Envelope>)>,
    /// The last change that the host has reported as applied, if changes count only then.
    pub(super) applied: Option<Index>,
    /// The earliest time at which the running election timer may fire.
    pub(super) election_due: Option<Instant>,
    pub(super) has_heartbeat_timer: bool,
    pub(super) now: Moment,
    pub(super) evidence: Evidence,
    promises: Promises,
    mirror: Mirror,
}

pub(super) struct Cluster {
    pub(super) settings: Settings,
    pub(super) servers: Vec<Server>,
    /// Every message that has left its sender.
    pub(super) sent: Vec<Envelope>,
    /// The positions in `sent` of the messages that have neither arrived nor been lost.
    pub(super) in_flight: VecDeque<usize>,
    pub(super) logs: Logs,
    pub(super) reads: Vec<Read>,
    pub(super) restored_snapshots: usize,
    steps: u64,
}

/// The position of a server in [`Cluster::servers`].
pub(super) fn position(id: NodeId) -> usize {
    id.0 as usize - 1
}

impl Cluster {
    pub(super) fn new(servers: u32, settings: Settings) -> Cluster {
        let config = &settings.config;
        let stopped = |id| Server {
            raft: Raft::start(
                id,
                config.clone(),
                Durable::default(),
                Instant(0),
                &mut Vec::new(),
            ),
            is_up: false,
            disk: Durable::default(),
            unsynced: VecDeque::new(),
            applied: settings.changes_when_applied.then_some(Index(0)),
            election_due: None,
            has_heartbeat_timer: false,
            now: Moment::default(),
            evidence: Evidence::default(),
            promises: Promises::default(),
            mirror: Mirror::starting(id, &config.voters, &Durable::default()),
        };
        let mut cluster = Cluster {
            servers: (1..=servers).map(NodeId).map(stopped).collect(),
            sent: Vec::new(),
            in_flight: VecDeque::new(),
            logs: Logs::new(&config.voters),
            reads: Vec::new(),
            restored_snapshots: 0,
            steps: 0,
            settings,
        };
        for i in 0..servers as usize {
            cluster.start(i);
        }
        cluster
    }

    /// Starts a server from its disk, unless it is running.
    pub(super) fn start(&mut self, i: usize) {
        let (server, settings) = (&mut self.servers[i], &self.settings);
        if server.is_up {
            return;
        }
        let (id, config, disk) = (server.raft.id(), settings.config.clone(), server.disk.clone());
        let (now, mut outputs) = (server.now.clock, Vec::new());
        server.mirror = Mirror::starting(id, &config.voters, &disk);
        // A server can apply a change before its own copy is durable, and then lose that copy.
        server.applied = server
            .applied
            .map(|index| self.logs.committed_part(&disk.log, index));
        server.raft = match server.applied {
            Some(applied) => Raft::start_with_applied_changes(id, config, (disk, applied), now, &mut outputs),
            None => Raft::start(id, config, disk, now, &mut outputs),
        };
        server.raft.begin_terms_with_noop(settings.noop);
        server
            .raft
            .stay_sticky_until_timeout(settings.sticky_until_timeout);
        server.raft.set_quorum_timeout(settings.quorum_timeout);
        server.is_up = true;
        server.evidence = Evidence::default();
        self.logs.check_configuration(server);
        self.carry_out(i, outputs, None);
    }

    /// Stops a server. Only the first `surviving` of its unsynced writes reach the disk.
    pub(super) fn stop(&mut self, i: usize, surviving: usize) {
        let server = &mut self.servers[i];
        for (write, _) in server.unsynced.drain(..).take(surviving) {
            server.disk.apply(&write);
        }
        (server.is_up, server.election_due, server.has_heartbeat_timer) = (false, None, false);
    }

    /// Lets time pass. The clocks of the servers are slow, exact and fast in turn.
    pub(super) fn wait(&mut self, millis: u64) {
        for (i, server) in (0..).zip(&mut self.servers) {
            server.now.clock.0 += millis * (MILLION - DRIFT + i % 3 * DRIFT) / 1_000;
        }
    }

    /// Waits until a server's election timer may fire, and fires it.
    pub(super) fn time_out(&mut self, i: usize) {
        if let Some(due) = self.servers[i].election_due.take() {
            while self.servers[i].now.clock < due {
                self.wait(5);
            }
            self.give(i, Input::TimerFired(Timer::Election));
        }
    }

    pub(super) fn heartbeat(&mut self, i: usize) {
        if std::mem::take(&mut self.servers[i].has_heartbeat_timer) {
            self.give(i, Input::TimerFired(Timer::Heartbeat));
        }
    }

    pub(super) fn propose(&mut self, i: usize, count: u64) {
        let proposal = |n: u64| (ProposalId(n), Command::new(&(self.steps << 8 | n).to_le_bytes()));
        let (id, command) = proposal(0);
        let input = match count {
            1 => Input::Propose { id, command },
            _ => Input::ProposeAll((0..count).map(proposal).collect()),
        };
        self.give(i, input);
    }

    pub(super) fn read(&mut self, i: usize, mode: ReadMode) {
        let id = ReadId(self.reads.len() as u64);
        self.reads.push(Read {
            mode,
            step: self.steps + 1,
            committed: Index(self.logs.committed.len() as u64),
            is_answered: false,
        });
        self.give(i, Input::Read { id, mode });
    }

    /// Completes a server's oldest write. Returns whether there was one.
    pub(super) fn sync(&mut self, i: usize) -> bool {
        let Some((write, waiting)) = self.servers[i].unsynced.pop_front() else {
            return false;
        };
        self.servers[i].disk.apply(&write);
        for envelope in waiting {
            self.send(i, envelope);
        }
        self.give(i, Input::Synced(write.id));
        true
    }

    /// Reports a committed change as applied. Returns whether there was one.
    pub(super) fn apply_change(&mut self, i: usize) -> bool {
        let server = &mut self.servers[i];
        let change = server.raft.change_to_apply();
        if !server.is_up || change.is_none_or(|index| index > server.raft.commit_index()) {
            return false;
        }
        server.applied = change;
        server.raft.count_changes_through(change);
        self.give(i, Input::Configure(self.settings.config.clone()));
        true
    }

    /// Delivers the message at this position in `sent`.
    pub(super) fn deliver(&mut self, number: usize) {
        let envelope = self.sent[number].clone();
        let input = Input::Message(envelope.message.clone());
        self.step(position(envelope.message.to), input, Some(&envelope));
    }

    pub(super) fn give(&mut self, i: usize, input: Input) {
        self.step(i, input, None);
    }

    fn step(&mut self, i: usize, input: Input, received: Option<&Envelope>) {
        let server = &mut self.servers[i];
        if !server.is_up {
            return;
        }
        self.steps += 1;
        server.now.step = self.steps;
        let applies_change =
            server.applied.is_some() && matches!(input, Input::Configure(_) | Input::Compact { .. });
        let before = server.raft.clone();
        let mut outputs = Vec::new();
        server.raft.step(server.now.clock, input, &mut outputs);
        if self.settings.checks_outputs && !applies_change {
            check_order(&outputs);
        }
        self.logs.check(&before, server, &outputs);
        beliefs::check(&before, server, received, &outputs, &mut self.reads);
        server.promises.check_kept(&server.raft, &self.logs);
        self.carry_out(i, outputs, received);
    }

    fn carry_out(&mut self, i: usize, outputs: Vec<Output>, received: Option<&Envelope>) {
        let server = &mut self.servers[i];
        if self.settings.checks_outputs {
            for output in &outputs {
                server.mirror.apply(output);
            }
            assert_eq!(
                server.mirror,
                Mirror::of(&server.raft),
                "the outputs omit a change"
            );
        }
        for output in outputs {
            let server = &mut self.servers[i];
            let waits = matches!(output, Output::SendWhenDurable(_));
            match output {
                Output::Send(message) | Output::SendWhenDurable(message) => {
                    if let Some(request) = received {
                        let (raft, now) = (&server.raft, server.now.clock);
                        server.promises.check_reply(raft, now, &request.message, &message);
                    }
                    let envelope = Envelope {
                        message,
                        created: server.now,
                        request: received.map(|request| (request.message.term, request.created)),
                    };
                    match server.unsynced.back_mut() {
                        Some((_, waiting)) if waits => waiting.push(envelope),
                        _ => self.send(i, envelope),
                    }
                }
                Output::Write(write) => server.unsynced.push_back((write, Vec::new())),
                Output::SetTimer(Timer::Election, span) => {
                    server.election_due = Some(server.now.clock + span.min);
                }
                Output::StopTimer(Timer::Election) => server.election_due = None,
                Output::SetTimer(Timer::Heartbeat, _) => server.has_heartbeat_timer = true,
                Output::StopTimer(Timer::Heartbeat) => server.has_heartbeat_timer = false,
                Output::Restore(_) => self.restored_snapshots += 1,
                _ => {}
            }
        }
    }

    fn send(&mut self, i: usize, envelope: Envelope) {
        let server = &mut self.servers[i];
        server.promises.record(&envelope, &server.disk, &self.logs);
        self.in_flight.push_back(self.sent.len());
        self.sent.push(envelope);
    }
}
