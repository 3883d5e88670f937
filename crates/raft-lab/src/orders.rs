//! The operator's orders that nobody carried out.

use raft_core::{ChangeRefusal, NodeId, Note, TransferRefusal};
use raft_scenario::{Command, Fault, LEADER, Scenario};
use raft_trace::{Event, Order, OrderLostBecause, Seq, TraceEvent, WorldTime};

/// The trace does not tell `crash leader` from `pause leader`, so these words stand for all such commands.
const STOP: &str = "stop the leader";

/// An order that was refused, reached no server, or was given up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusedOrder {
    /// When it was given.
    pub at: WorldTime,
    /// The order as in a scenario: `remove S2`.
    pub command: String,
    /// Why nothing came of it: `S1 refused, because it is not the leader`.
    pub why: String,
}

impl RefusedOrder {
    /// The command as the scenario has it, also where the trace does not tell.
    pub(crate) fn as_written(&self, scenario: &Scenario) -> String {
        if self.command == STOP {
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
        let order = match self.command.as_str() {
            STOP => format!("The command to {STOP}"),
            line => format!("`{line}`"),
        };
        format!("{order} at {at} ms was not carried out: {}.", self.why)
    }
}

/// Follows the orders and their answers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Orders {
    given: Vec<(Seq, WorldTime, NodeId, Order)>,
    pub(crate) refused: Vec<RefusedOrder>,
}

impl Orders {
    #[inline]
    pub(crate) fn observe(&mut self, event: &TraceEvent) {
        // Sweeps pass every event, so the others must not cost a call.
        if let Event::Ordered { .. } | Event::OrderLost { .. } | Event::Noted { .. } = event.event {
            self.follow(event);
        }
    }

    #[inline(never)]
    fn follow(&mut self, event: &TraceEvent) {
        match &event.event {
            Event::Ordered { server, order } => {
                self.given.push((event.seq, event.at, *server, order.clone()));
            }
            Event::OrderLost { order, because } => {
                let (server, why) = why_lost(*because);
                self.refuse(event.at, command(order, server), why);
            }
            Event::Noted { server, note } => {
                let Some(why) = why_refused(note, *server) else {
                    return;
                };
                // A server gives up a transfer after a timeout, so that note has no order as its cause.
                let is_answered = |(seq, _, to, order): &&(Seq, WorldTime, NodeId, Order)| match note {
                    Note::TransferAborted { to: heir } => {
                        to == server && *order == Order::Transfer { to: *heir }
                    }
                    _ => event.cause == Some(*seq),
                };
                if let Some((_, at, _, order)) = self.given.iter().rfind(is_answered) {
                    self.refuse(*at, command(order, *server), why);
                }
            }
            _ => {}
        }
    }

    fn refuse(&mut self, at: WorldTime, command: String, why: String) {
        self.refused.push(RefusedOrder { at, command, why });
    }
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

/// The server for which the order was, and why it did nothing.
fn why_lost(because: OrderLostBecause) -> (NodeId, String) {
    match because {
        OrderLostBecause::NoLeader => (LEADER, "there was no leader".into()),
        OrderLostBecause::Down { server } => (server, format!("{server} was down")),
        OrderLostBecause::Paused { server } => (server, format!("{server} was paused")),
        OrderLostBecause::NoBackup { server } => (server, format!("{server} had no backup")),
        OrderLostBecause::IsLeader { server } => (server, format!("{server} was the leader itself")),
    }
}

fn why_refused(note: &Note, server: NodeId) -> Option<String> {
    let because = match note {
        Note::ChangeRefused { because } => match because {
            ChangeRefusal::NotLeader => "it was not the leader",
            ChangeRefusal::HandingOver => "it was handing over to another leader",
            ChangeRefusal::ChangeUnderWay => "the previous membership change was not complete",
            ChangeRefusal::NothingCommitted => "it had not yet committed an entry of its term",
            ChangeRefusal::NoVoters => "no voter would have been left",
            ChangeRefusal::NothingToChange => "there was nothing to change",
            ChangeRefusal::NotCaughtUp => "the learner had not caught up",
        },
        Note::TransferRefused { because, .. } => match because {
            TransferRefusal::NotLeader => "it was not the leader",
            TransferRefusal::NotAnotherVoter => "only another voter can take over",
        },
        Note::TransferAborted { to } => {
            return Some(format!(
                "{server} gave up, because {to} did not take over in time"
            ));
        }
        _ => return None,
    };
    Some(format!("{server} refused, because {because}"))
}
