//! Carries out what Raft asks for: writes, messages, timers, answers.

use super::Server;
use crate::environment::Environment;
use crate::proposals::Proposal;
use crate::seeded_rng::Purpose;
use crate::wakeups::Wakeup;
use raft_core::{Body, Duration, Index, Message, Output, ProposalId, Role, Span, Term, Timer};
use raft_trace::{ClientId, Event, KeyValue, OpId, Packet, Reply, Seq};

impl Server {
    pub(super) fn execute_all(&mut self, mut outputs: Vec<Output>, cause: Seq, env: &mut Environment) {
        for output in outputs.drain(..) {
            if matches!(output, Output::Write(_)) && self.disk_is_full(env) {
                self.give_up(cause, env);
                break;
            }
            self.execute(output, cause, env);
        }
        env.outputs.0 = outputs;
        self.begin_batch(env);
    }

    fn execute(&mut self, output: Output, cause: Seq, env: &mut Environment) {
        let server = self.id;
        match output {
            // One snapshot at a time: while the connection still sends one, a second one would only delay it.
            Output::Send(Message {
                to,
                body: Body::InstallSnapshot { .. },
                ..
            }) if env.network.is_sending_snapshot(server, to) => {}
            Output::Send(message) => self.send(message, cause, env),
            Output::SendWhenDurable(message) => self.send_when_durable(Packet::Raft { message }, cause, env),
            Output::Write(write) => {
                let written = env.record(
                    cause,
                    Event::Written {
                        server,
                        write: write.clone(),
                    },
                );
                self.disk.issue(write, written);
            }
            Output::SetTimer(timer, span) => self.set_timer(timer, span, cause, env),
            Output::StopTimer(timer) => {
                if timer == Timer::Election {
                    self.held_timer = None;
                }
                if env.wakeups.stop(Wakeup::Raft(server, timer)).is_some() {
                    env.record(cause, Event::TimerStopped { server, timer });
                }
            }
            Output::Commit(through) => {
                let committed = env.record(cause, Event::Committed { server, through });
                self.on_committed(through, committed, env);
            }
            Output::Restore(snapshot) => {
                let through = snapshot.last_index;
                self.machine = KeyValue::from_bytes(&snapshot.data);
                self.last_applied = through;
                // The snapshot does not tell the outcome of these requests, so they are not answered.
                while self.proposals.next_due(through).is_some() {}
                let restored = env.record(cause, Event::Restored { server, through });
                self.answer_reads(restored, env);
            }
            // A command of the operator. The log and the notes already tell its outcome.
            Output::Accepted { id: OPERATOR, .. } | Output::Refused { id: OPERATOR, .. } => {}
            Output::Accepted { id, index, term } => self.accept(id, (index, term), cause, env),
            Output::Refused { id, leader } => {
                self.respond(asker(id), Reply::NotLeader { leader }, cause, env);
            }
            Output::ReadReady { id, index } => {
                self.reads.ready(id, index);
                self.answer_reads(cause, env);
            }
            Output::ReadRefused { id, leader } => {
                if let Some(asker) = self.reads.refuse(id) {
                    self.respond(asker, Reply::NotLeader { leader }, cause, env);
                }
            }
            Output::Note(note) => {
                env.record(cause, Event::Noted { server, note });
            }
        }
    }

    /// The entry of a client's write is in this leader's log. The client usually waits until it is committed and applied.
    fn accept(&mut self, id: ProposalId, (index, term): (Index, Term), cause: Seq, env: &mut Environment) {
        let (client, op) = asker(id);
        if id.0 & LEADER_ALONE != 0 {
            return self.respond((client, op), Reply::Accepted, cause, env);
        }
        self.proposals.accept(Proposal {
            index,
            term,
            client,
            op,
        });
    }

    /// How long a polling follower waits if it hears nothing more: until the first check that is at least the shortest timeout away. Earlier
    /// checks have no effect, so they need no events. `interval` is the time from the pending check to the one after it.
    fn polling_timeout(&self, span: Span, interval: Duration, env: &Environment) -> Duration {
        let follows = self
            .process
            .raft()
            .is_some_and(|raft| raft.role() == Role::Follower);
        if !follows || self.timer(Timer::Election, &env.wakeups).is_none() {
            return interval;
        }
        // All servers of a run start at the same instant. Without a random phase, which they get with their second timer, their checks would
        // be in step, and a failover time would depend on when the leader fails.
        if self.timers_set[Timer::Election as usize] == 2 {
            return Duration(span.min.0 + env.rng.below(Purpose::PollPhase, self.id.0, 0, interval.0));
        }
        let pending = self.timers_due[Timer::Election as usize].since(self.clock.read(env.recorder.at));
        if pending < span.min {
            Duration(pending.0 + interval.0)
        } else if pending.0 < span.min.0 + span.max.0 {
            pending
        } else {
            interval // the timeout was shortened, or the clock jumped back
        }
    }

    fn set_timer(&mut self, timer: Timer, span: Span, cause: Seq, env: &mut Environment) {
        let which = timer as usize;
        let (who, n) = (self.id.0 << 1 | which as u32, self.timers_set[which]);
        self.timers_set[which] += 1;
        let mut drawn = env.rng.duration(Purpose::Timer, who, n, span);
        if env.settings.follower_polls && timer == Timer::Election {
            drawn = self.polling_timeout(span, drawn, env);
        }
        if timer == Timer::Election && env.network.steering().is_some() {
            self.held_timer = Some(drawn);
            return;
        }
        let after = self.clock.world_duration(drawn);
        self.timers_due[which] = self.clock.read(env.recorder.at) + drawn;
        // The wakeup is set before the event that it names as its cause.
        let set = env.recorder.next;
        let armed = env.arm(Wakeup::Raft(self.id, timer), after, Some(set));
        env.record(
            cause,
            Event::TimerSet {
                server: self.id,
                timer,
                deadline: armed.due,
            },
        );
    }
}

/// Identifies proposals of the operator. No client has the id 0.
pub(crate) const OPERATOR: ProposalId = ProposalId(0);

/// Marks proposals of clients that want their answer as soon as the leader has the entry.
pub(super) const LEADER_ALONE: u64 = 1 << 63;

/// Identifies a proposal by its client and operation.
pub(super) fn proposal_id(client: ClientId, op: OpId) -> ProposalId {
    ProposalId(u64::from(client.0) << 32 | u64::from(op.0))
}

fn asker(id: ProposalId) -> (ClientId, OpId) {
    (ClientId(((id.0 & !LEADER_ALONE) >> 32) as u32), OpId(id.0 as u32))
}
