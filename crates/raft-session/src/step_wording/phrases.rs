//! Parts that several sentences share.

use raft_core::{Index, NodeId, Payload};
use raft_scenario::{Absence, VoteCount};
use raft_trace::{Handling, PacketKind, Plan, Request};
use std::fmt::Display;

/// The largest cluster whose servers pictures show one by one.
const MAX_LISTED: usize = 9;

/// `S1, S2 and S3`
pub(super) fn list<T: Display>(items: &[T]) -> String {
    joined(items.iter().map(ToString::to_string).collect())
}

pub(super) fn joined(mut names: Vec<String>) -> String {
    if names.len() > MAX_LISTED {
        let others = names.split_off(3).len();
        names.push(format!("{others} others"));
    }
    match names.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    }
}

/// `S1 is`, `S1 and S2 are`
pub(super) fn are(ids: &[NodeId]) -> String {
    list(ids) + if ids.len() == 1 { " is" } else { " are" }
}

/// `S1 has`, `S1 and S2 have`
pub(super) fn have(ids: &[NodeId]) -> String {
    list(ids) + if ids.len() == 1 { " has" } else { " have" }
}

/// `S1 is down`
pub(super) fn absent(ids: &[NodeId], absence: Absence) -> String {
    are(ids) + " " + state(absence)
}

pub(super) fn state(absence: Absence) -> &'static str {
    match absence {
        Absence::Down => "down",
        Absence::Paused => "paused",
        Absence::Unreachable => "unreachable",
        Absence::NotAsked => "not asked",
        Absence::Silent => "silent",
    }
}

/// `2 of 5 votes`
pub(super) fn share(count: &VoteCount, noun: &str) -> String {
    let share = format!("{} of {} {noun}", count.votes, count.voters.len());
    match count.is_joint {
        true => format!("{share} among {}", list(&count.voters)),
        false => share,
    }
}

/// `reads 1, which is stale`
pub(super) fn reads(value: Option<&str>, is_stale: bool) -> String {
    let stale = if is_stale { ", which is stale" } else { "" };
    format!("reads {}{stale}", value.unwrap_or("nothing"))
}

/// `AppendEntries from S1 to S2`
pub(super) fn planned(Plan { kind, from, to, .. }: &Plan) -> String {
    format!("{} from {from} to {to}", kind.map_or("message", PacketKind::name))
}

/// `Entry 2 (x=1)`
pub(super) fn entry_name(Index(index): Index, payload: Option<&Payload>) -> String {
    let content = match payload {
        Some(Payload::Noop) => Some("no-op".into()),
        Some(Payload::Configuration(_)) => Some("membership".into()),
        Some(Payload::Command(command)) => {
            Request::decode(command).map(|request| request.operation.to_string())
        }
        None => None,
    };
    match content {
        Some(content) => format!(
            "Entry {index} ({})",
            content.strip_prefix("put ").unwrap_or(&content)
        ),
        None => format!("Entry {index}"),
    }
}

pub(super) fn handled(handling: Handling) -> &'static str {
    match handling {
        Handling::Drop => "lost",
        Handling::Hold => "held",
        Handling::Deliver => "delivered",
        Handling::Duplicate => "duplicated",
    }
}
