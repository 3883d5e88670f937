//! The commands that take no time.

use super::phrases::{joined, list};
use raft_scenario::{Command, Fault, Link, Setting};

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
        Command::Cut(_) => return format!("Messages {who} are lost from now on"),
        Command::Mend(_) => return format!("The cut {who} ends"),
        Command::Heal => return "The network heals".into(),
        Command::Partition(groups) => {
            let sides: Vec<String> = groups.iter().map(|group| list(group)).collect();
            return format!("The network splits: {}", sides.join(" | "));
        }
        Command::Set(setting @ Setting::Rule(..)) => return format!("The {who} is now {}", setting.value()),
        Command::Set(setting) => return format!("The setting {who} is now {}", setting.value()),
        Command::Servers(count) => return format!("There are now {count} servers"),
        Command::Clients(count) => return format!("C{count} is ready"),
        // These have results of their own, or need none.
        Command::Timeout(_)
        | Command::Transfer(..)
        | Command::Change { .. }
        | Command::Isolate(_)
        | Command::Plan(_)
        | Command::PlanAll(_)
        | Command::Handle(..)
        | Command::Procedure(_)
        | Command::Cancel(_)
        | Command::Client { .. }
        | Command::Retry(..)
        | Command::Steer(_)
        | Command::Say(..)
        | Command::Annotate(..)
        | Command::End => return String::new(),
    };
    format!("{who} {}", if is_one { one } else { several })
}
