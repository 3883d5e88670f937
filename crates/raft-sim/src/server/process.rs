//! What the process of a server runs: one of several protocols. Each kind has a file of its own, and only this one chooses between them.

use super::Server;
use super::hosted::Hosted;
use super::own::Own;
use super::two_phase::Participant;
use crate::environment::Environment;
use crate::library::Stimulus;
use raft_core::{Append, Command, Log, NodeId, Raft, Role, Snapshot, Term, Timer, WriteId};
use raft_scenario::Engine;
use raft_trace::{ClientId, Event, Memory, OpId, Protocol, Seq, ServerState};
use std::rc::Rc;

/// What a process runs.
#[derive(Clone, Debug)]
#[allow(clippy::large_enum_variant, reason = "nearly all servers run the largest one")]
pub(crate) enum Process {
    /// The Raft of `raft-core`. `None` while the server is down.
    Raft(Option<Raft>),
    TwoPhase(Participant),
    /// A Raft of the user.
    Own(Own),
    /// A library with its own timers and messages.
    Hosted(Hosted),
}

impl Process {
    /// A process that has not started yet.
    pub(super) fn new(protocol: Protocol, engine: Option<&Rc<dyn Engine>>) -> Process {
        match (protocol, engine) {
            (_, Some(engine)) => Process::Own(Own::new(Rc::clone(engine))),
            (Protocol::Raft, None) => Process::Raft(None),
            (Protocol::TwoPhaseCommit, None) => Process::TwoPhase(Participant::default()),
        }
    }

    pub(super) fn is_up(&self) -> bool {
        match self {
            Process::Raft(raft) => raft.is_some(),
            Process::TwoPhase(participant) => participant.is_up(),
            Process::Own(own) => own.running.is_some(),
            Process::Hosted(hosted) => hosted.running.is_some(),
        }
    }

    pub(super) fn crash(&mut self) {
        match self {
            Process::Raft(raft) => *raft = None,
            Process::TwoPhase(participant) => participant.crash(),
            Process::Own(own) => own.running = None,
            Process::Hosted(hosted) => hosted.running = None,
        }
    }

    /// The Raft of `raft-core`, while it runs.
    pub(super) fn raft(&self) -> Option<&Raft> {
        match self {
            Process::Raft(raft) => raft.as_ref(),
            Process::TwoPhase(_) | Process::Own(_) | Process::Hosted(_) => None,
        }
    }

    pub(super) fn raft_mut(&mut self) -> Option<&mut Raft> {
        match self {
            Process::Raft(raft) => raft.as_mut(),
            Process::TwoPhase(_) | Process::Own(_) | Process::Hosted(_) => None,
        }
    }

    /// The log in memory, while a protocol runs that replicates one.
    pub(super) fn log(&self) -> Option<&Log> {
        match self {
            Process::Own(own) => own.log(),
            _ => self.raft().map(Raft::log),
        }
    }

    /// What the step rules speak of, while a Raft runs.
    pub(super) fn memory(&self) -> Option<Memory> {
        match self {
            Process::Own(own) => Some(own.running.as_ref()?.memory()),
            _ => self.raft().map(super::raft::memory),
        }
    }

    /// The snapshot that replaced the beginning of this log.
    pub(super) fn snapshot(&self) -> Option<&Snapshot> {
        match self {
            Process::Own(own) => own.running.as_ref()?.snapshot.as_deref(),
            _ => self.raft()?.snapshot(),
        }
    }

    /// The new end of the log that a program of the user has not saved.
    pub(super) fn take_kept(&mut self) -> Option<Append> {
        match self {
            Process::Own(own) => own.take_kept(),
            _ => None,
        }
    }

    /// The leader that the server knows.
    pub(super) fn leader(&self) -> Option<NodeId> {
        match self {
            Process::Own(own) => own.leader(),
            _ => self.raft().and_then(Raft::leader),
        }
    }

    /// The term that this server leads.
    pub(super) fn led_term(&self) -> Option<Term> {
        match self {
            Process::Own(own) => own.led_term(),
            Process::Hosted(hosted) => hosted.running.as_ref()?.led_term(),
            _ => {
                let leader = self.raft().filter(|raft| raft.role() == Role::Leader)?;
                Some(leader.current_term())
            }
        }
    }
}

/// What reaches the process.
impl Server {
    /// Starts the process from the server's disk.
    pub(super) fn start_process(&mut self, cause: Seq, env: &mut Environment) {
        match self.process {
            Process::Raft(_) => self.start_raft(cause, env),
            Process::TwoPhase(_) => self.start_participant(cause, env),
            Process::Own(_) => self.start_own(cause, env),
            Process::Hosted(_) => self.start_hosted(cause, env),
        }
    }

    /// A process that speaks Raft handles an input.
    pub(crate) fn step(&mut self, input: raft_core::Input, cause: Seq, env: &mut Environment) {
        self.hand_over(input, cause, env);
        self.use_applied_changes(cause, env);
        self.compact_if_due(cause, env);
    }

    /// The same without a snapshot afterwards.
    pub(super) fn hand_over(&mut self, input: raft_core::Input, cause: Seq, env: &mut Environment) {
        match self.process {
            Process::Raft(_) => self.step_raft(input, cause, env),
            Process::Own(_) => self.step_own(&input, cause, env),
            Process::Hosted(_) => self.step_hosted(&input, cause, env),
            Process::TwoPhase(_) => {} // it has inputs of its own
        }
    }

    /// A timer fired.
    pub(crate) fn on_timer(&mut self, timer: Timer, cause: Option<Seq>, env: &mut Environment) {
        let server = self.id;
        if let Process::TwoPhase(_) = self.process {
            return self.on_reminder(cause, env);
        }
        let fired = env.record(cause, Event::TimerFired { server, timer });
        self.step(raft_core::Input::TimerFired(timer), fired, env);
    }

    /// A client's request arrived.
    pub(crate) fn on_request(
        &mut self,
        client: ClientId,
        op: OpId,
        command: Command,
        cause: Seq,
        env: &mut Environment,
    ) {
        match self.process {
            Process::Raft(_) | Process::Own(_) => self.on_proposal((client, op), command, cause, env),
            Process::Hosted(_) => self.call_library(Stimulus::Command((client, op), &command), cause, env),
            Process::TwoPhase(_) => self.on_transaction((client, op), &command, cause, env),
        }
    }

    /// The process learns that its disk has synced all writes up to this one.
    pub(super) fn on_durable(&mut self, through: WriteId, synced: Seq, env: &mut Environment) {
        match self.process {
            Process::Raft(_) | Process::Own(_) | Process::Hosted(_) => {
                self.step(raft_core::Input::Synced(through), synced, env);
            }
            Process::TwoPhase(_) => {
                self.step_participant(two_phase::Input::Synced(through), synced, env);
            }
        }
    }

    /// The process applies the changed settings.
    pub(super) fn take_settings(&mut self, cause: Seq, env: &mut Environment) {
        match self.process {
            Process::Raft(_) => self.configure_raft(cause, env),
            Process::TwoPhase(_) => self.configure_participant(cause, env),
            Process::Own(_) => self.configure_own(env),
            Process::Hosted(_) => {} // it has its own settings
        }
    }

    /// Adds what the process knows to the server's state.
    #[inline]
    pub(super) fn show_process(&self, state: &mut ServerState) {
        match &self.process {
            Process::Raft(Some(raft)) => super::raft::show(raft, state),
            Process::Own(Own {
                running: Some(running),
                ..
            }) => running.show(state),
            Process::Hosted(hosted) => hosted.running.iter().for_each(|running| running.show(state)),
            Process::Raft(None) | Process::Own(_) => self.show_disk(state),
            Process::TwoPhase(participant) => {
                self.show_disk(state);
                participant.show(state);
            }
        }
    }

    /// A server that is down shows what it would start with.
    fn show_disk(&self, state: &mut ServerState) {
        let written = self.disk.written();
        state.term = written.hard_state.term;
        state.voted_for = written.hard_state.voted_for;
        state.snapshot = written.snapshot;
        state.log = written.log;
    }
}
