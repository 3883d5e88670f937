//! The operator's orders and their refusals, in the words of the text diagram.

use raft_core::{Change, ChangeRefusal, NodeId, Note, TransferRefusal};
use raft_trace::{Order, OrderLostBecause};

/// What an order asks for: a verb, and what follows it.
fn action(order: &Order) -> (&'static str, String) {
    match order {
        Order::Snapshot => ("take", " a snapshot".into()),
        Order::Stop => ("stop", String::new()),
        Order::Command { command } => ("get", format!(" the command {command}")),
        Order::Transfer { to } => ("transfer", format!(" to {to}")),
        Order::Change { change } => match change {
            Change::AddVoter(id) => ("add", format!(" {id}")),
            Change::AddLearner(id) => ("add", format!(" {id} as learner")),
            Change::Remove(id) => ("remove", format!(" {id}")),
            Change::Voters(ids) => ("make", format!(" voters {}", names(ids))),
        },
    }
}

fn names(ids: &[NodeId]) -> String {
    ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
}

/// The recovery after the loss of a majority.
pub(super) fn recovered(voters: &[NodeId], from: NodeId) -> String {
    format!(
        "The operator makes a new cluster of {}, with the log of {from}",
        names(voters)
    )
}

/// An order that a server got: `is told to add S4`.
pub(super) fn ordered(order: &Order) -> String {
    let (verb, rest) = action(order);
    format!("is told to {verb}{rest}")
}

/// An order that reached no server: `Nobody leads, so nobody adds S4`.
pub(super) fn lost(order: &Order, because: OrderLostBecause) -> String {
    let (verb, rest) = action(order);
    match because {
        OrderLostBecause::NoLeader => {
            format!("Nobody leads, so nobody {verb}s{rest}")
        }
        OrderLostBecause::Down { server } => format!("{server} is down, so it does not {verb}{rest}"),
        OrderLostBecause::Paused { server } => format!("{server} is paused, so it does not {verb}{rest}"),
        OrderLostBecause::NoBackup { server } => {
            format!("{server} has no backup, so it does not {verb}{rest}")
        }
        OrderLostBecause::IsLeader { server } => {
            format!("{server} is the leader itself, so it does not {verb}{rest}")
        }
    }
}

/// What a server says about an order: `refuses: it is not the leader`. `None` for notes about anything else.
pub(super) fn answer(note: &Note) -> Option<String> {
    Some(match note {
        Note::ChangeRefused { because } => format!("refuses: {}", why_no_change(*because)),
        Note::TransferRefused { to, because } => match because {
            TransferRefusal::NotLeader => "refuses: it is not the leader".into(),
            TransferRefusal::NotAnotherVoter => format!("refuses: {to} is not another voter"),
        },
        Note::TransferAborted { to } => format!("gives up the transfer to {to}"),
        _ => return None,
    })
}

fn why_no_change(because: ChangeRefusal) -> &'static str {
    match because {
        ChangeRefusal::NotLeader => "it is not the leader",
        ChangeRefusal::HandingOver => "it is handing over",
        ChangeRefusal::ChangeUnderWay => "a change is pending",
        ChangeRefusal::NothingCommitted => "no commit in its term",
        ChangeRefusal::NoVoters => "no voter would be left",
        ChangeRefusal::NothingToChange => "nothing to change",
        ChangeRefusal::NotCaughtUp => "the learner is behind",
    }
}
