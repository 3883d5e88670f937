//! A remedy before and after its trial: its commands, and when to give them.

use crate::diagnosis::lines::{ScenarioLine, as_one_run};
use crate::diagnosis::words::{ms, quoted};
use raft_core::Duration;
use raft_scenario::{Command, Fault, Scenario, Setting, Timed};
use raft_trace::WorldTime;

/// Something that helps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    /// What to do.
    pub commands: Vec<Command>,
    /// When to do it.
    pub when: When,
    /// What happens with it: `1 election instead of 79`.
    pub result: String,
    /// What it can destroy or cost, in a few sentences.
    pub risk: Option<String>,
}

/// When the commands of a remedy are given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum When {
    /// They are settings that would have helped from the start.
    Start,
    /// They help now, at the end of the run.
    End,
    /// They would have helped so long before this line.
    Before(Duration, ScenarioLine),
    /// They would have helped in the place of this line.
    Instead(ScenarioLine),
}

/// A remedy that has not been tried.
pub(super) struct Proposal {
    pub(super) commands: Vec<Command>,
    pub(super) when: When,
}

/// How much a remedy changes, least first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Change {
    /// It switches on a rule of Raft that the scenario has switched off.
    Rule,
    /// It ends a fault, or moves the leadership.
    Repair,
    /// It changes what servers do, but none of their times and sizes.
    Switch,
    /// It changes a time or a size. That has a price: longer timeouts delay every change of leader.
    Amount,
    /// It stops a server.
    Stop,
    /// It makes a new cluster.
    Recovery,
}

impl Remedy {
    /// The commands as in a scenario, on one line and without a time: `set pre-vote on`, `crash S1`.
    #[must_use]
    pub fn commands_text(&self) -> String {
        self.commands
            .iter()
            .map(ToString::to_string)
            .collect::<Vec<_>>()
            .join("; ")
    }

    /// The largest change among its commands, and their number.
    pub(super) fn size(&self) -> (Option<Change>, usize) {
        let change = |command: &Command| match command {
            Command::Set(Setting::Rule(..)) => Change::Rule,
            Command::Set(_) if self.when == When::End => Change::Repair,
            Command::Set(
                Setting::PreVote(_)
                | Setting::CheckQuorum(_)
                | Setting::Storage(_)
                | Setting::Noop(_)
                | Setting::Reads(_),
            ) => Change::Switch,
            Command::Set(_) => Change::Amount,
            Command::Fault(Fault::Crash, _) => Change::Stop,
            Command::Recover(_) => Change::Recovery,
            _ => Change::Repair,
        };
        (self.commands.iter().map(change).max(), self.commands.len())
    }
}

impl When {
    /// `from the start`, `now`
    #[must_use]
    pub fn text(&self) -> String {
        match self {
            When::Start => "from the start".into(),
            When::End => "now".into(),
            When::Before(lead, line) => {
                let line = ScenarioLine {
                    command: line.resolved(),
                    ..line.clone()
                };
                format!("{} before {}", ms(*lead), quoted(line))
            }
            When::Instead(line) => format!("instead of {}", quoted(line)),
        }
    }

    /// The scenario with these commands at this time. `until` is the end of the run.
    #[must_use]
    pub fn apply(&self, commands: &[Command], scenario: &Scenario, until: WorldTime) -> Scenario {
        let mut changed = as_one_run(scenario);
        let at = match self {
            When::Start => {
                commands
                    .iter()
                    .for_each(|command| set_from_start(&mut changed, command));
                return changed;
            }
            When::End => until + Duration(1),
            When::Before(lead, line) => {
                // `leader` would be the next leader by then.
                changed.script[line.place - changed.settings.len()].command = line.resolved();
                WorldTime(line.at.unwrap_or_default().0 - lead.0)
            }
            When::Instead(line) => {
                let place = line.place - changed.settings.len();
                let at = changed.script[place].at;
                let timed = commands.iter().map(|command| Timed::new(at, command.clone()));
                changed.script.splice(place..=place, timed);
                return changed;
            }
        };
        for command in commands {
            Timed::new(at, command.clone()).add_to(&mut changed.script);
        }
        changed
    }
}

/// Puts a setting into the header. A rule that is switched on stays on.
fn set_from_start(scenario: &mut Scenario, command: &Command) {
    let Command::Set(setting) = command else { return };
    scenario.settings.retain(|old| !setting.replaces(old));
    match setting {
        Setting::Rule(..) => (scenario.script)
            .retain(|timed| !matches!(&timed.command, Command::Set(old) if setting.replaces(old))),
        _ => scenario.settings.push(*setting),
    }
}
