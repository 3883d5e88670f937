//! Settings that the user gives at time 0. They become initial settings, as if the author had written them, and the run starts again.

use super::Session;
use super::branch::{Branch, BranchHistory, Origin};
use super::captions::{is_unconditional, replace_captions, restore_captions};
use super::commands::{CommandError, MAX_BRANCHES, UserCommand, text};
use super::history::History;
use crate::resolve_steps;
use raft_scenario::{Command, LEADER, Scenario, Setting, StepAction};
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
                    Command::Set(_) | Command::Servers(_) | Command::Clients(_) | Command::End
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
    /// If nothing after time 0 is known yet, this changes the current branch and removes its `end`. Otherwise it starts a new branch, which
    /// keeps only the script of time 0.
    pub(super) fn restart_with_settings(
        &mut self,
        settings: &[Setting],
        given: &mut UserCommand,
    ) -> Result<(), CommandError> {
        let mut scenario = self.scenario().clone();
        scenario.expects.clear(); // they belong to the run without these settings
        given.previous_settings = Some(scenario.clone());
        scenario.replace_settings(settings);
        scenario.retain_steps(|step| {
            !matches!(step.action, StepAction::Expect(_))
                && !step.action.command().is_some_and(is_unconditional)
        });
        given.extended_branch = self.history.known_until() == START;
        if given.extended_branch {
            let end = scenario
                .script
                .pop_if(|timed| matches!(timed.command, Command::End));
            given.removed = replace_captions(&mut scenario.script, &given.commands);
            given.removed.extend(end);
        } else {
            scenario.script.retain(|timed| timed.at == START);
            replace_captions(&mut scenario.script, &given.commands);
        }
        self.restart(scenario, given, false)?;
        if given.extended_branch {
            given.given_on = self.current_id();
        }
        Ok(())
    }

    /// Starts the run again with the initial settings that it had before this command.
    pub(super) fn restart_without_settings(
        &mut self,
        given: &UserCommand,
        previous: Scenario,
    ) -> Result<(), CommandError> {
        let mut scenario = self.scenario().clone();
        (scenario.settings, scenario.steps, scenario.cases) =
            (previous.settings, previous.steps, previous.cases);
        restore_captions(&mut scenario.script, &given.removed);
        self.restart(scenario, given, true)?;
        self.rebase_commands(given.given_on);
        Ok(())
    }

    /// Opens this scenario on a new branch, with the playhead at the start. If nothing after time 0 is known of the current branch, the new
    /// branch replaces it.
    fn restart(
        &mut self,
        mut scenario: Scenario,
        given: &UserCommand,
        is_undo: bool,
    ) -> Result<(), CommandError> {
        let (parent, replaces) = (self.current_id(), self.history.known_until() == START);
        if !replaces && self.branches.len() >= MAX_BRANCHES {
            return Err(CommandError::too_many_branches());
        }
        resolve_steps(&mut scenario);
        let mut origin = Some(Origin {
            parent: Some(parent),
            at: START,
            command: text(&given.commands),
            is_undo,
        });
        if replaces {
            let replaced = self.branches[self.current].origin.clone();
            origin = replaced.zip(origin).map(|(old, new)| Origin {
                command: new.command,
                is_undo,
                ..old
            });
        }
        let id = self.new_id(); // a new id also for a replacement, so that the page does not reuse what it has drawn of the old branch
        self.branches.push(Branch {
            id,
            history: BranchHistory::Cached(Box::new(History::new(&scenario))),
            last_used: 0,
            scenario,
            origin,
        });
        self.make_current(self.branches.len() - 1);
        if replaces {
            self.rebase_commands(parent);
            self.adopt_children(parent);
            self.branches.retain(|branch| branch.id != parent);
            self.current = self.branches.len() - 1;
        }
        self.state = self.history.checkpoint_before(self.history.end()).view();
        self.at = START;
        self.play_to(START);
        Ok(())
    }
}
