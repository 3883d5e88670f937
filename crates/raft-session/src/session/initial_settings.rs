//! Settings that the user gives at time 0. They become initial settings, as if the author had written them, and the run starts again.

use super::Session;
use super::captions::{is_unconditional, replace_captions};
use super::history::History;
use crate::resolve_steps;
use raft_scenario::{Command, LEADER, Setting, StepAction, Timed};
use raft_trace::{Endpoint, WorldTime};

const START: WorldTime = WorldTime(0);

impl Session {
    /// The initial settings together with these commands. Returns `None` unless all commands are settings, the playhead is at time 0, and
    /// the script contains no `set`, `servers`, `clients` or `end` at that time, which would come after the initial settings.
    pub(super) fn initial_settings_with(&self, commands: &[Command]) -> Option<Vec<Setting>> {
        let mut scripted = self
            .scenario()
            .script
            .iter()
            .take_while(|timed| timed.at == START);
        let possible = self.at == START
            && !scripted.any(|timed| {
                matches!(
                    timed.command,
                    Command::Set(_) | Command::Servers(..) | Command::Clients(..) | Command::End
                )
            });
        let mut settings = self.scenario().settings.clone();
        for command in commands {
            match command {
                Command::Set(setting) if possible && !command.names(Endpoint::Server(LEADER)) => {
                    settings.retain(|old| old.target() != setting.target());
                    settings.push(*setting);
                }
                _ => return None,
            }
        }
        Some(settings)
    }

    /// Starts the run again with these initial settings.
    ///
    /// If nothing after time 0 is known yet, the script loses only its `end`. Otherwise it keeps only the commands of time 0, and the result
    /// is true.
    pub(super) fn restart_with_settings(&mut self, settings: &[Setting], given: &[Timed]) -> bool {
        let scenario = &mut self.scenario;
        scenario.expects.clear(); // they belong to the run without these settings
        scenario.replace_settings(settings);
        scenario.retain_steps(|step| {
            !matches!(step.action, StepAction::Expect(_))
                && !step.action.command().is_some_and(is_unconditional)
        });
        let drops_rest = self.history.known_until() > START;
        if drops_rest {
            scenario.script.retain(|timed| timed.at == START);
        } else {
            scenario
                .script
                .pop_if(|timed| matches!(timed.command, Command::End));
        }
        replace_captions(&mut scenario.script, given);
        resolve_steps(scenario);
        self.history = History::new(scenario);
        self.branch += 1;
        self.state = self.history.checkpoint_before(self.history.end()).view();
        self.at = START;
        self.play_to(START);
        drops_rest
    }
}
