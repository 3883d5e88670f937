//! The operator's orders and their refusals, in the words of the text diagram.

use raft_core::{Change, ChangeRefusal, NodeId, Note, TransferRefusal};
use raft_trace::{Order, OrderLostBecause};

/// What an order asks for. Begins with a verb.
fn action(order: &Order) -> String {
    match order {
        Order::Snapshot => "take a snapshot".into(),
        Order::Stop => "stop".into(),
        Order::Command { command } => format!("get the command {command}"),
        Order::Transfer { to } => format!("transfer to {to}"),
        Order::Change { change } => match change {
            Change::AddVoter(id) => format!("add {id}"),
            Change::AddLearner(id) => format!("add {id} as learner"),
            Change::Remove(id) => format!("remove {id}"),
            Change::Voters(ids) => format!("make voters {}", names(ids)),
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
    format!("is told to {}", action(order))
}

/// An order that reached no server: `Nobody leads, so nobody adds S4`.
pub(super) fn lost(order: &Order, because: OrderLostBecause) -> String {
    let action = action(order);
    match because {
        OrderLostBecause::NoLeader => {
            let (verb, rest) = action.split_at(action.find(' ').unwrap_or(action.len()));
            format!("Nobody leads, so nobody {verb}s{rest}")
        }
        OrderLostBecause::Down { server } => format!("{server} is down, so it does not {action}"),
        OrderLostBecause::Paused { server } => format!("{server} is paused, so it does not {action}"),
        OrderLostBecause::NoBackup { server } => format!("{server} has no backup, so it does not {action}"),
        OrderLostBecause::IsLeader { server } => {
            format!("{server} is the leader itself, so it does not {action}")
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
