//! Ends the author's captions when the user changes the run. They describe the author's run, so they may then be wrong.
//!
//! The result is part of the scenario's text. So it also holds in links, files and every other copy of the run. A caption with a condition
//! stays, because the condition says when it is true.

use super::Session;
use raft_scenario::{Command, ShownAnnotations, Timed};
use raft_trace::WorldTime;

impl Session {
    /// The commands that end the current caption and the notes, if these commands may make them wrong. Captions that the user gave stay.
    pub(super) fn end_of_caption(&self, commands: &[Command]) -> Vec<Command> {
        if commands.iter().all(is_caption) {
            return Vec::new();
        }
        let script = &self.scenario().script;
        let ends = match &self.state.cluster.said {
            None => script
                .iter()
                .any(|timed| matches!(timed.command, Command::Say(_, None, _))),
            Some(current) => {
                let is_current = |timed: &&Timed| {
                    timed.at <= self.at && matches!(&timed.command, Command::Say(text, ..) if text == current)
                };
                let mut own = self.user_commands.iter().flatten();
                let last = script.iter().rev().find(is_current);
                !current.is_empty()
                    && last.is_none_or(|timed| is_unconditional(&timed.command))
                    && !own.any(|timed| is_current(&timed))
            }
        };
        if ends {
            return vec![end()];
        }
        let mut shown = ShownAnnotations::default();
        for timed in script.iter().take_while(|timed| timed.at <= self.at) {
            shown.apply(timed.at, &timed.command);
        }
        shown
            .notes
            .iter()
            .map(|(target, _)| Command::Annotate(*target, "".into()))
            .collect()
    }
}

/// Removes the captions without a condition that come after the first `kept` commands, if `commands` may make them wrong.
pub(super) fn remove_captions(script: &mut Vec<Timed>, kept: usize, commands: &[Timed]) {
    if !commands.iter().all(|timed| is_caption(&timed.command)) {
        let later = script.split_off(kept);
        script.extend(
            later
                .into_iter()
                .filter(|timed| !is_unconditional(&timed.command)),
        );
    }
}

/// Replaces all captions without a condition by the end of a caption at time 0.
pub(super) fn replace_captions(script: &mut Vec<Timed>, commands: &[Timed]) {
    let count = script.len();
    remove_captions(script, 0, commands);
    if script.len() < count {
        script.insert(0, Timed::new(WorldTime(0), end()));
    }
}

fn end() -> Command {
    Command::Say("".into(), None, Vec::new())
}

fn is_caption(command: &Command) -> bool {
    matches!(command, Command::Say(..) | Command::Annotate(..))
}

pub(super) fn is_unconditional(command: &Command) -> bool {
    matches!(command, Command::Say(_, None, _) | Command::Annotate(..))
}
