//! A server that runs two-phase commit with the same disk, clock, store and network as a Raft server.

use super::Server;
use super::process::Process;
use crate::environment::Environment;
use crate::wakeups::Wakeup;
use raft_core::{Command, Duration, SortedMap, Timer};
use raft_trace::{
    BallotState, ClientId, Event, OpId, Packet, PreparedState, Reply, Request, Seq, ServerState,
    TwoPhaseState, WorldTime, change_of, transaction_of,
};
use two_phase::{Config, Decision, Input, Message, Output, Record, TransactionId, TwoPhase};

/// What such a server runs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Participant {
    /// The state machine of the protocol, while the server is up.
    machine: Option<TwoPhase>,
    /// Transactions whose clients wait for an answer.
    asked: Vec<TransactionId>,
    /// Since when the server has been waiting for each decision.
    waits_since: SortedMap<TransactionId, WorldTime>,
}

/// The reminder uses the wakeup of Raft's heartbeat timer.
const REMINDER: Timer = Timer::Heartbeat;

impl Participant {
    pub(super) fn is_up(&self) -> bool {
        self.machine.is_some()
    }

    pub(super) fn crash(&mut self) {
        self.machine = None;
        self.asked.clear();
    }

    /// Adds the state of two-phase commit to the server's state.
    #[inline]
    pub(super) fn show(&self, state: &mut ServerState) {
        let mut shown = TwoPhaseState {
            waits_since: self.waits_since.clone(),
            reminder: state.timer(REMINDER),
            ..TwoPhaseState::default()
        };
        if let Some(machine) = &self.machine {
            state.up = true;
            state.log = machine.log().clone();
            let prepared = machine.prepared().iter();
            shown.prepared = prepared.map(|(id, p)| (*id, show_prepared(p))).collect();
            let ballots = machine.ballots().iter();
            shown.ballots = ballots.map(|(id, b)| (*id, show_ballot(b))).collect();
        }
        state.heartbeat_timer = None;
        state.two_phase = Some(Box::new(shown));
    }

    /// Updates since when the server has been waiting, based on the record that it writes.
    fn written(&mut self, record: &Record, at: WorldTime) {
        if let Record::Prepared(id, _) = record {
            self.waits_since.insert(*id, at);
        } else {
            self.waits_since.remove(&record.transaction());
        }
    }
}

/// The parts of [`Server`] that differ for two-phase commit.
impl Server {
    /// Starts the server from its disk.
    pub(super) fn start_participant(&mut self, cause: Seq, env: &mut Environment) {
        let mut outputs = Vec::new();
        let (now, durable) = (self.clock.read(env.recorder.at), self.disk.written());
        let machine = TwoPhase::start(self.id, config(env), durable, now, &mut outputs);
        if let Process::TwoPhase(participant) = &mut self.process {
            participant
                .waits_since
                .retain(|id| machine.prepared().contains(id));
            for id in machine.prepared().keys() {
                participant.waits_since.or_insert_with(id, || env.recorder.at);
            }
            participant.machine = Some(machine);
        }
        self.execute_two_phase_all(outputs, cause, env);
    }

    /// A client's request arrived.
    pub(super) fn on_transaction(
        &mut self,
        (client, op): (ClientId, OpId),
        command: &Command,
        cause: Seq,
        env: &mut Environment,
    ) {
        let Process::TwoPhase(participant) = &mut self.process else {
            return;
        };
        let Some(request) = Request::decode(command).filter(|_| participant.is_up()) else {
            return;
        };
        let input = match change_of(&request.operation) {
            Some(change) => {
                // The protocol expects one transaction at a time from each client, so each session counts as a client.
                let transaction = transaction_of(request.client, op);
                participant.asked.retain(|asked| *asked != transaction);
                participant.asked.push(transaction);
                Input::Begin { transaction, change }
            }
            None => {
                let key = request.operation.key().clone();
                let id = self.reads.ask((client, op), key.clone(), &env.open_reads);
                Input::Read { id, key }
            }
        };
        self.step_participant(input, cause, env);
    }

    /// A message from another server arrived.
    pub(crate) fn on_two_phase(&mut self, message: Message, cause: Seq, env: &mut Environment) {
        self.step_participant(Input::Message(message), cause, env);
    }

    /// The reminder fired.
    pub(super) fn on_reminder(&mut self, cause: Option<Seq>, env: &mut Environment) {
        let server = self.id;
        let fired = env.record(cause, Event::ReminderFired { server });
        self.step_participant(Input::TimerFired, fired, env);
    }

    /// The settings changed.
    pub(super) fn configure_participant(&mut self, cause: Seq, env: &mut Environment) {
        self.step_participant(Input::Configure(config(env)), cause, env);
    }

    pub(super) fn step_participant(&mut self, input: Input, cause: Seq, env: &mut Environment) {
        let now = self.clock.read(env.recorder.at);
        let Process::TwoPhase(participant) = &mut self.process else {
            return;
        };
        let Some(machine) = &mut participant.machine else {
            return;
        };
        let mut outputs = Vec::new();
        machine.step(now, input, &mut outputs);
        self.execute_two_phase_all(outputs, cause, env);
    }

    fn execute_two_phase_all(&mut self, outputs: Vec<Output>, cause: Seq, env: &mut Environment) {
        for output in outputs {
            if matches!(output, Output::Write(_)) && self.disk_is_full(env) {
                self.give_up(cause, env);
                break;
            }
            self.execute_two_phase(output, cause, env);
        }
        self.begin_batch(env);
    }

    fn execute_two_phase(&mut self, output: Output, cause: Seq, env: &mut Environment) {
        let server = self.id;
        match output {
            Output::Send(message) => {
                env.send(Packet::TwoPhase { message }, cause);
            }
            Output::Write(write) => {
                let entries = write.append.iter().flat_map(|append| append.entries.iter());
                for record in entries.filter_map(Record::decode) {
                    if let Process::TwoPhase(participant) = &mut self.process {
                        participant.written(&record, env.recorder.at);
                    }
                }
                let written = Event::Written {
                    server,
                    write: write.clone(),
                };
                let written = env.record(cause, written);
                self.disk.issue(write, written);
            }
            Output::SetTimer(after) => self.set_reminder(after, cause, env),
            Output::Apply {
                index,
                transaction,
                change,
            } => {
                let op = OpId(transaction.number);
                self.machine.write(op, &change.key, change.value);
                self.last_applied = index;
                env.record(cause, Event::Applied { server, index });
            }
            Output::Done {
                transaction,
                decision,
            } => {
                let reply = match decision {
                    Decision::Commit => Reply::Done {
                        value: None,
                        tag: None,
                    },
                    Decision::Abort => Reply::Aborted,
                };
                self.reply(transaction, reply, cause, env);
            }
            Output::Refused {
                transaction,
                coordinator,
            } => self.reply(transaction, Reply::NotCoordinator { coordinator }, cause, env),
            Output::ReadReady { id } => {
                self.reads.ready(id, self.last_applied);
                self.answer_reads(cause, env);
            }
            Output::Note(note) => {
                env.record(cause, Event::TwoPhaseNoted { server, note });
            }
        }
    }

    fn set_reminder(&mut self, after: Duration, cause: Seq, env: &mut Environment) {
        self.timers_due[REMINDER as usize] = self.clock.read(env.recorder.at) + after;
        let (server, after) = (self.id, self.clock.world_duration(after));
        // The wakeup is set before the event that it names as its cause.
        let set = env.recorder.next;
        let deadline = env.arm(Wakeup::Raft(server, REMINDER), after, Some(set)).due;
        env.record(cause, Event::ReminderSet { server, deadline });
    }

    /// Answers the client of this transaction, if it has asked since the server started.
    fn reply(&mut self, transaction: TransactionId, reply: Reply, cause: Seq, env: &mut Environment) {
        let Process::TwoPhase(participant) = &mut self.process else {
            return;
        };
        let place = participant.asked.iter().position(|asked| *asked == transaction);
        if let Some(place) = place {
            participant.asked.remove(place);
            let asker = (
                ClientId(transaction.client).of_session(),
                OpId(transaction.number),
            );
            self.respond(asker, reply, cause, env);
        }
    }
}

#[inline]
fn show_prepared(prepared: &two_phase::Prepared) -> PreparedState {
    PreparedState {
        change: prepared.change.clone(),
        decision: prepared.decision,
        blocked: prepared.blocked,
    }
}

#[inline]
fn show_ballot(ballot: &two_phase::Ballot) -> BallotState {
    BallotState {
        change: ballot.change.clone(),
        votes: ballot.votes.clone(),
        committed: ballot.committed,
        acknowledged: ballot.acknowledged.clone(),
    }
}

/// The configuration of every server of two-phase commit.
fn config(env: &Environment) -> Config {
    let settings = &env.settings;
    Config {
        coordinator: TwoPhaseState::COORDINATOR,
        servers: env.servers,
        vote_timeout: settings.vote_timeout,
        retry_interval: settings.ask_again,
        cooperative_termination: settings.cooperative,
    }
}
