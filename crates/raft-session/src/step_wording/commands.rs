//! The commands that take no time.

use super::phrase::{Phrase, Referent, ToPhrase, say};
use super::phrases::{joined, list, series};
use raft_scenario::{Command, Fault, Link, Setting};
use raft_trace::ClientId;

/// What the commands of one line do, if they take no time.
pub(super) fn carried_out(commands: &[Command]) -> Phrase {
    let mut targets = Vec::new();
    for command in commands {
        match command {
            Command::Fault(_, ids) | Command::Recover(ids) => {
                targets.extend(ids.iter().map(ToPhrase::to_phrase));
            }
            Command::Stall(id, _) | Command::ClockJump(id, _) | Command::Snapshot(id) => {
                targets.push(id.to_phrase());
            }
            Command::Load { client, .. } | Command::LoadStop(client) => targets.push(client.to_phrase()),
            Command::Cut(Link { from, to }) | Command::Mend(Link { from, to }) => match targets.last_mut() {
                Some(last) if *last == say!("from # to #", *to, *from) => {
                    *last = say!("between # and #", *to, *from);
                }
                _ => targets.push(say!("from # to #", *from, *to)),
            },
            Command::Set(setting) => targets.push(words(&setting.target())),
            _ => {}
        }
    }
    let is_one = targets.len() == 1;
    let who = joined(targets);
    let (one, several) = match &commands[0] {
        Command::Fault(Fault::Crash, _) => ("# crashes", "# crash"),
        Command::Fault(Fault::Restart | Fault::PowerOn, _) => ("# restarts", "# restart"),
        Command::Fault(Fault::PowerOff, _) => ("# loses power", "# lose power"),
        Command::Fault(Fault::Wipe, _) => ("# restarts with an empty disk", "# restart with empty disks"),
        Command::Fault(Fault::Pause, _) => ("# is paused", "# are paused"),
        Command::Fault(Fault::Freeze, _) => ("# is frozen", "# are frozen"),
        Command::Fault(Fault::Resume, _) => ("# resumes", "# resume"),
        Command::Fault(Fault::Backup, _) => ("# is backed up", "# are backed up"),
        Command::Fault(Fault::RestoreBackup, _) => {
            ("# restarts from its backup", "# restart from their backups")
        }
        Command::Recover(_) => ("# restarts as the only voter", "# restart as the only voters"),
        Command::Snapshot(_) => ("# takes a snapshot", "# take snapshots"),
        Command::Stall(..) => ("# has a stalled disk", "# have stalled disks"),
        Command::ClockJump(..) => ("# has its clock changed", "# have their clocks changed"),
        Command::Load { .. } => ("# starts a load", "# start a load"),
        Command::LoadStop(_) => ("# stops sending requests", "# stop sending requests"),
        Command::Cut(_) => return say!("Messages # are lost from now on", who),
        Command::Mend(_) => return say!("The cut # ends", who),
        Command::Heal => return say!("The network heals"),
        Command::Partition(groups) => {
            let sides: Vec<Phrase> = groups.iter().map(|group| list(group)).collect();
            return say!("The network splits: #", series(&sides, "# | #", "# | #"));
        }
        Command::Set(setting @ Setting::Rule(..)) => {
            return say!("The # is now #", who, words(&setting.value()));
        }
        Command::Set(setting) => return say!("The setting # is now #", who, words(&setting.value())),
        Command::Servers(count, _) => return say!("There are now # servers", count.to_string()),
        Command::Clients(count, _) => return say!("# is ready", ClientId(*count)),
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
        | Command::End => return Phrase::Text(String::new()),
    };
    say!(if is_one { one } else { several }, who)
}

/// Each word of a setting is a label, as on a timeline.
fn words(text: &str) -> Phrase {
    let words: Vec<Phrase> = text.split(' ').map(|word| say!(word)).collect();
    series(&words, "# #", "# #").about(Referent::Printed)
}
