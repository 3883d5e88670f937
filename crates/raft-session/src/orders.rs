//! The operator's orders that nobody carried out, and the commands that had no effect.

mod transfers;

use crate::step_wording::{why_change_refused, why_ignored, why_lost, why_transfer_refused};
use raft_core::{Body, NodeId, Note, Role};
use raft_scenario::{Command, Fault, LEADER, Scenario};
use raft_sim::{NoEffect, World};
use raft_trace::{Event, Order, Packet, Seq, TraceEvent, WorldTime};
use std::fmt;
use transfers::Transfers;

/// The trace does not tell `crash leader` from `pause leader`, so these words stand for all such commands.
const STOP: &str = "stop the leader";

/// What came of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderOutcome {
    /// A verb phrase in the past tense: `had no effect`.
    Active(&'static str),
    /// A participle, which follows `was` in a sentence: `not carried out`.
    Passive(&'static str),
}

/// As the predicate of a sentence.
impl fmt::Display for OrderOutcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OrderOutcome::Active(words) => f.write_str(words),
            OrderOutcome::Passive(words) => write!(f, "was {words}"),
        }
    }
}

const NOT_CARRIED_OUT: OrderOutcome = OrderOutcome::Passive("not carried out");

/// An order that was refused, reached no server, was given up, or had no effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusedOrder {
    /// When it was given.
    pub at: WorldTime,
    /// The order as in a scenario: `remove S2`.
    pub command: String,
    /// Why nothing came of it: `S1 refused, because it is not the leader`.
    pub why: String,
    /// What came of it: `was not carried out`, `had no effect`.
    pub outcome: OrderOutcome,
    /// Whether the trace only says that the leader was to stop, so that `command` is not a line of a scenario.
    is_stop: bool,
    pub(crate) source: OrderSource,
}

/// What leads from an order back to its line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OrderSource {
    /// The position of its command in the order of the run.
    Command(usize),
    /// The event with which it was given.
    Event(Seq),
}

impl RefusedOrder {
    /// The command as the scenario has it, also where the trace does not tell.
    #[must_use]
    pub fn as_written(&self, scenario: &Scenario) -> String {
        if self.is_stop {
            for timed in &scenario.script {
                if let Command::Fault(Fault::Crash | Fault::PowerOff | Fault::Pause, ids) = &timed.command
                    && ids[..] == [LEADER]
                    && (timed.at..=timed.latest()).contains(&self.at)
                {
                    return timed.command.to_string();
                }
            }
        }
        self.command.clone()
    }

    /// All of it as a sentence.
    #[must_use]
    pub fn text(&self) -> String {
        let at = self.at.0 / 1000;
        let order = if self.is_stop {
            format!("The command to {STOP}")
        } else {
            format!("`{}`", self.command)
        };
        format!("{order} at {at} ms {}: {}.", self.outcome, self.why)
    }

    /// The same without the order, to stand beside its line.
    pub(crate) fn brief(&self) -> String {
        let (OrderOutcome::Active(outcome) | OrderOutcome::Passive(outcome)) = self.outcome;
        format!("{outcome}: {}.", self.why)
    }
}

/// Follows the orders and their answers.
#[derive(Clone, Debug, Default)]
pub struct Orders {
    given: Vec<(Seq, WorldTime, Order)>,
    refused: Vec<RefusedOrder>,
    transfers: Transfers,
}

impl Orders {
    /// Takes the next event of the run.
    #[inline]
    pub fn observe(&mut self, event: &TraceEvent) {
        // Sweeps pass every event, so the others must not cost a call.
        match &event.event {
            Event::Ordered { .. } | Event::OrderLost { .. } | Event::Noted { .. } => self.follow(event),
            Event::Sent {
                packet: Packet::Raft { message },
                ..
            } if matches!(message.body, Body::RequestVote { transfer: true, .. }) => {
                self.transfers.campaigns(message.from, message.term);
            }
            _ => {}
        }
    }

    /// All that came to nothing in this world, in order of time. `end` is the end of its scenario.
    #[must_use]
    pub fn refused(&self, world: &World, end: WorldTime) -> Vec<RefusedOrder> {
        let mut all = self.unsorted(world, end);
        all.sort_by_cached_key(|order| order.at.0);
        all
    }

    pub(crate) fn unsorted(&self, world: &World, end: WorldTime) -> Vec<RefusedOrder> {
        let mut all = ignored_commands(world, end);
        all.extend(self.refused.iter().cloned().chain(self.transfers.failed()));
        all
    }

    #[inline(never)]
    fn follow(&mut self, event: &TraceEvent) {
        match &event.event {
            Event::Ordered { order, .. } => {
                self.given.push((event.seq, event.at, order.clone()));
            }
            Event::OrderLost { order, because } => {
                let (server, why) = why_lost(*because);
                self.refuse(event.seq, event.at, order, server, why.to_string());
            }
            Event::Noted { server, note } => self.note(*server, note, event.cause),
            _ => {}
        }
    }

    fn note(&mut self, server: NodeId, note: &Note, cause: Option<Seq>) {
        let answered = || self.given.iter().rfind(|(seq, ..)| Some(*seq) == cause);
        match *note {
            Note::TransferStarted { to } => {
                if let Some((seq, at, _)) = answered() {
                    self.transfers.started(*seq, *at, server, to);
                }
            }
            Note::TransferAborted { to } => self.transfers.aborted(server, to),
            Note::Became {
                role: Role::Leader,
                term,
            } => self.transfers.elected(server, term),
            _ => {
                if let Some(why) = why_refused(note, server)
                    && let Some((seq, at, order)) = answered()
                {
                    self.refuse(*seq, *at, &order.clone(), server, why);
                }
            }
        }
    }

    fn refuse(&mut self, seq: Seq, at: WorldTime, order: &Order, server: NodeId, why: String) {
        self.refused.push(RefusedOrder {
            at,
            command: command(order, server),
            why,
            outcome: NOT_CARRIED_OUT,
            is_stop: matches!(order, Order::Stop),
            source: OrderSource::Event(seq),
        });
    }
}

/// Whether the result of a step has said all about this order. It cannot know what still waits when the step ends.
#[must_use]
pub fn is_told_by_step(scenario: &Scenario, order: &RefusedOrder) -> bool {
    scenario.steps.iter().any(|step| {
        let may_wait = matches!(
            step.action.command(),
            Some(Command::Plan(_) | Command::PlanAll(_) | Command::Stall(..))
        );
        let result = step
            .result
            .as_ref()
            .filter(|result| (result.from..=result.to).contains(&order.at));
        result.is_some_and(|result| !result.accounts.is_empty() && (!may_wait || result.outcome.is_failure()))
    })
}

/// The commands that had no effect, with any protocol. `end` is the end of the scenario.
#[must_use]
pub fn ignored_commands(world: &World, end: WorldTime) -> Vec<RefusedOrder> {
    let is_over = world.next_at().is_none_or(|at| at > end);
    let mut ignored = Vec::new();
    for (position, timed, reason) in world.commands_without_effect(is_over) {
        ignored.push(RefusedOrder {
            at: timed.at,
            command: timed.command.to_string(),
            why: why_ignored(&timed.command, reason),
            outcome: match reason {
                NoEffect::SameValue => OrderOutcome::Active("changed no setting"),
                NoEffect::NeverStarted => OrderOutcome::Active("never started"),
                NoEffect::Lost(_) => OrderOutcome::Active("did not get its message through"),
                NoEffect::NotVoter => OrderOutcome::Active("started no election"),
                NoEffect::Incomplete(_) => OrderOutcome::Passive("not completed"),
                _ => OrderOutcome::Active("had no effect"),
            },
            is_stop: false,
            source: OrderSource::Command(position),
        });
    }
    ignored
}

/// The command that gives this order to this server.
fn command(order: &Order, server: NodeId) -> String {
    match order {
        Order::Snapshot => Command::Snapshot(server).to_string(),
        Order::Transfer { to } => Command::Transfer(server, *to).to_string(),
        Order::Change { change } => Command::Change {
            change: change.clone(),
            via: None,
        }
        .to_string(),
        Order::Stop => STOP.into(),
        Order::Command { command } => command.to_string(),
    }
}

fn why_refused(note: &Note, server: NodeId) -> Option<String> {
    match *note {
        Note::ChangeRefused { because } => Some(why_change_refused(server, because).to_string()),
        Note::TransferRefused { because, .. } => Some(why_transfer_refused(server, because).to_string()),
        _ => None,
    }
}
