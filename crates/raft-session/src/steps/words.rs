//! Parts of the sentences about steps.

use super::player::Report;
use raft_core::{Configuration, Index, NodeId, Payload};
use raft_scenario::{Command, Fault, Link, Setting, Until};
use raft_trace::{Handling, Request};
use std::fmt::Display;

/// The largest cluster whose servers pictures show one by one.
const MAX_LISTED: usize = 9;

/// `S1, S2 and S3`
pub(super) fn list<T: Display>(items: &[T]) -> String {
    joined(items.iter().map(ToString::to_string).collect())
}

fn joined(mut names: Vec<String>) -> String {
    if names.len() > MAX_LISTED {
        let others = names.split_off(3).len();
        names.push(format!("{others} others"));
    }
    match names.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    }
}

/// The servers with each value, in the order of their ids.
pub(super) fn grouped<T: Copy + PartialEq>(values: &[(NodeId, T)]) -> Vec<(T, Vec<NodeId>)> {
    let mut groups: Vec<(T, Vec<NodeId>)> = Vec::new();
    for &(id, value) in values {
        let Some((_, ids)) = groups.iter_mut().find(|(other, _)| *other == value) else {
            groups.push((value, vec![id]));
            continue;
        };
        if let Err(place) = ids.binary_search(&id) {
            ids.insert(place, id);
        }
    }
    groups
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

/// A blank and a sentence about the configuration in an entry.
pub(super) fn members(configuration: &Configuration) -> String {
    let mut sentence = format!(" Voters: {}", list(&configuration.voters));
    if configuration.is_joint() {
        sentence += &format!(", jointly with {}", list(&configuration.outgoing));
    }
    if !configuration.learners.is_empty() {
        sentence += &format!(". Learners: {}", list(&configuration.learners));
    }
    sentence + "."
}

/// The step was over before it came to its `until`.
pub(super) fn missed(until: Until, result: &str) -> Box<Report> {
    Report::failed(match until {
        Until::Stored => format!("The step ends before an entry is stored by all who take part. {result}"),
        Until::Committed => format!("The step ends without a commit. {result}"),
        Until::Halfway(kind) => format!("The step ends without any {} on its way. {result}", kind.name()),
    })
}

pub(super) fn handled(handling: Handling) -> &'static str {
    match handling {
        Handling::Drop => "lost",
        Handling::Hold => "held",
        Handling::Deliver => "delivered",
        Handling::Duplicate => "duplicated",
    }
}

/// What the commands of one line do, if they take no time.
pub(super) fn carried_out(commands: &[Command]) -> String {
    let mut targets = Vec::new();
    for command in commands {
        match command {
            Command::Fault(_, ids) | Command::Recover(ids) => {
                targets.extend(ids.iter().map(ToString::to_string));
            }
            Command::Stall(id, _) | Command::ClockJump(id, _) | Command::Snapshot(id) => {
                targets.push(id.to_string());
            }
            Command::Load { client, .. } | Command::LoadStop(client) => targets.push(client.to_string()),
            Command::Cut(Link { from, to }) | Command::Mend(Link { from, to }) => match targets.last_mut() {
                Some(last) if *last == format!("from {to} to {from}") => {
                    *last = format!("between {to} and {from}");
                }
                _ => targets.push(format!("from {from} to {to}")),
            },
            Command::Set(setting) => targets.push(setting.target()),
            _ => {}
        }
    }
    let is_one = targets.len() == 1;
    let who = joined(targets);
    let (one, several) = match &commands[0] {
        Command::Fault(Fault::Crash, _) => ("crashes", "crash"),
        Command::Fault(Fault::Restart | Fault::PowerOn, _) => ("restarts", "restart"),
        Command::Fault(Fault::PowerOff, _) => ("loses power", "lose power"),
        Command::Fault(Fault::Wipe, _) => ("restarts with an empty disk", "restart with empty disks"),
        Command::Fault(Fault::Pause, _) => ("is paused", "are paused"),
        Command::Fault(Fault::Freeze, _) => ("is frozen", "are frozen"),
        Command::Fault(Fault::Resume, _) => ("resumes", "resume"),
        Command::Fault(Fault::Backup, _) => ("is backed up", "are backed up"),
        Command::Fault(Fault::RestoreBackup, _) => ("restarts from its backup", "restart from their backups"),
        Command::Recover(_) => ("restarts as the only voter", "restart as the only voters"),
        Command::Snapshot(_) => ("takes a snapshot", "take snapshots"),
        Command::Stall(..) => ("has a stalled disk", "have stalled disks"),
        Command::ClockJump(..) => ("has its clock changed", "have their clocks changed"),
        Command::Load { .. } => ("starts a load", "start a load"),
        Command::LoadStop(_) => ("stops its load", "stop their loads"),
        Command::Cut(_) => return format!("Messages {who} are lost from now on."),
        Command::Mend(_) => return format!("The cut {who} ends."),
        Command::Heal => return "The network heals.".into(),
        Command::Partition(groups) => {
            let sides: Vec<String> = groups.iter().map(|group| list(group)).collect();
            return format!("The network splits: {}.", sides.join(" | "));
        }
        Command::Set(setting @ Setting::Rule(..)) => return format!("The {who} is now {}.", setting.value()),
        Command::Set(setting) => return format!("The setting {who} is now {}.", setting.value()),
        Command::Servers(count) => return format!("There are now {count} servers."),
        Command::Clients(count) => return format!("C{count} is ready."),
        Command::Handle(handling, message) => {
            return format!("Message m{} is {}.", message.0, handled(*handling));
        }
        // These have results of their own, or need none.
        Command::Timeout(_)
        | Command::Transfer(..)
        | Command::Change { .. }
        | Command::Plan(_)
        | Command::Procedure(_)
        | Command::Cancel(_)
        | Command::Client { .. }
        | Command::Retry(..)
        | Command::Steer(_)
        | Command::Say(..)
        | Command::Annotate(..)
        | Command::End => return String::new(),
    };
    format!("{who} {}.", if is_one { one } else { several })
}
