//! Parts that several sentences share.

use raft_core::{Index, NodeId, Payload};
use raft_scenario::{Absence, MajorityCount, MessageContent, MessageGist, Victory};
use raft_trace::{Handling, PacketKind, Plan, Request};
use std::fmt::Display;

/// For whom a result is worded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    /// In the editor and the terminal: with all numbers, and with advice.
    Author,
    /// In a figure and on the stage: short.
    Reader,
}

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

/// The servers, and what follows them in the singular or the plural.
pub(super) fn agreeing(ids: &[NodeId], one: &str, several: &str) -> String {
    format!("{} {}", list(ids), if ids.len() == 1 { one } else { several })
}

/// `S1 is`, `S1 and S2 are`
pub(super) fn are(ids: &[NodeId]) -> String {
    agreeing(ids, "is", "are")
}

/// `S1 has`, `S1 and S2 have`
pub(super) fn have(ids: &[NodeId]) -> String {
    agreeing(ids, "has", "have")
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

/// `2 of 5 votes`. The noun begins with a blank, or is empty.
pub(super) fn share(MajorityCount { voters, outgoing }: &MajorityCount, noun: &str) -> String {
    let share = format!("{} of {}{noun}", voters.0, voters.1);
    match outgoing {
        Some((count, of)) => format!("{share} among the new voters and {count} of {of} among the old"),
        None => share,
    }
}

/// `S1 wins term 2`
pub(super) fn wins(Victory { server, term, .. }: &Victory) -> String {
    format!("{server} wins term {}", term.0)
}

/// What follows `wins term 2`: ` with the vote of S2, at its second attempt`.
pub(super) fn manner(Victory { voters, attempts, .. }: &Victory) -> String {
    let votes = match voters.len() {
        0 => "",
        1 => " with the vote of ",
        _ => " with the votes of ",
    };
    let attempt = match attempts {
        ..=1 => "",
        2 => ", at its second attempt",
        3 => ", at its third attempt",
        _ => ", at its fourth attempt",
    };
    format!("{votes}{}{attempt}", list(voters))
}

/// `entry 2`, `entries 2 and 3`, `entries 2 to 5`
pub(super) fn entries(Index(first): Index, Index(last): Index) -> String {
    match last - first {
        0 => format!("entry {first}"),
        1 => format!("entries {first} and {last}"),
        _ => format!("entries {first} to {last}"),
    }
}

/// What follows a message: `, which acknowledges entry 2`. Empty if its kind says it all.
pub(super) fn which(gist: &MessageGist) -> String {
    match (gist.content, gist.answers_heartbeat) {
        (MessageContent::Entries(first, last), _) => format!(", which carries {}", entries(first, last)),
        (MessageContent::Refuses, true) => ", which refuses a heartbeat".into(),
        (MessageContent::Refuses, false) => ", which is a refusal".into(),
        (_, true) => ", which answers a heartbeat".into(),
        (MessageContent::Acknowledges(index), false) => format!(", which acknowledges entry {}", index.0),
        (MessageContent::Plain | MessageContent::Snapshot(_), false) => String::new(),
    }
}

/// `The AppendEntries from S1 to S2, which carries entry 2, is held`
pub(super) fn taken(handling: Handling, gist: &MessageGist) -> String {
    let (kind, which) = (gist.kind.name(), which(gist));
    let comma = if which.is_empty() { "" } else { "," };
    format!(
        "The {kind} from {} to {}{which}{comma} is {}",
        gist.from,
        gist.to,
        handled(handling)
    )
}

/// `AppendEntries messages`, `messages`
pub(super) fn messages(kind: Option<PacketKind>) -> String {
    match kind {
        Some(kind) => format!("{} messages", kind.name()),
        None => "messages".into(),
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
