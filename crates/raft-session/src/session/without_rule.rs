//! Replays a part of the run with one rule switched off. The rest of the script stays, because it often is what does the harm.

use super::captions::remove_captions;
use super::history::History;
use super::{CommandError, Session};
use crate::view::frame::ViolationFrame;
use crate::view::violation;
use raft_core::{Duration, Rule};
use raft_scenario::{Command, Scenario, Setting, Timed};
use raft_sim::draw_times;
use raft_trace::WorldTime;

/// How long a trial goes on after the last command: enough for several elections, and for the check of progress.
const AFTERMATH: Duration = Duration::secs(10);
/// A trial ends after this many moments, so that the page stays responsive in a busy cluster.
const MAX_MOMENTS: u32 = 20_000;

impl Session {
    /// The first violation after [`replay_without`](Session::replay_without) of a property that holds with the rule. The session does
    /// not change.
    #[must_use]
    pub fn try_without(&self, rule: Rule, from: WorldTime) -> Option<ViolationFrame> {
        let from = self.replay_start(from);
        let run = |commands: &[Timed]| {
            let (scenario, mut history) = self.replay(from, commands);
            let last = scenario.script.last().map_or(from, |timed| timed.at);
            history.look_ahead(last.max(from).max(self.at) + AFTERMATH, MAX_MOMENTS);
            history
        };
        let (with, without) = (run(&[]), run(&[switch_off(rule, from)]));
        for found in without.violations() {
            if with
                .violations()
                .iter()
                .all(|known| known.property() != found.property())
            {
                return Some(violation(found));
            }
        }
        None
    }

    /// Starts a branch in which the rule is off from this time on, and moves the playhead there.
    ///
    /// # Errors
    /// When the scenario's protocol has no such rule, or the session has reached a limit.
    pub fn replay_without(&mut self, rule: Rule, from: WorldTime) -> Result<(), CommandError> {
        let from = self.replay_start(from);
        let mut commands = vec![switch_off(rule, from)];
        let command = commands[0].command.to_string();
        self.scenario()
            .parse_commands(&command)
            .map_err(CommandError::Parse)?;
        self.check_room(3, &command)?;
        self.seek_known(WorldTime(from.0 - 1));
        for end in self.end_of_caption(std::slice::from_ref(&commands[0].command)) {
            commands.push(Timed::new(from, end));
        }
        let (scenario, history) = self.replay(from, &commands);
        self.start_branch(scenario, history);
        self.play_to(from);
        self.user_commands.push(commands);
        Ok(())
    }

    /// A replay begins after the start of the run, and skips nothing that the user has not seen.
    fn replay_start(&self, from: WorldTime) -> WorldTime {
        from.min(self.at).max(WorldTime(1))
    }

    /// The scenario with these commands before all others of their time, and its history up to them.
    fn replay(&self, from: WorldTime, commands: &[Timed]) -> (Scenario, History) {
        let mut scenario = self.scenario().clone();
        let mut history = self.history.fork(&scenario.script, self.position_before(from));
        draw_times(&mut scenario);
        scenario.expects.clear();
        let end = scenario
            .script
            .pop_if(|timed| matches!(timed.command, Command::End));
        // After the last step, the cluster runs by itself.
        if let Some(end) = end
            && scenario
                .script
                .iter()
                .any(|timed| matches!(timed.command, Command::Steer(_)))
        {
            scenario
                .script
                .push(Timed::new(end.at.max(from), Command::Steer(None)));
        }
        let place = scenario.script.partition_point(|timed| timed.at < from);
        remove_captions(&mut scenario.script, place, commands);
        for timed in commands {
            scenario.script.insert(place, timed.clone());
        }
        history.replan(&scenario.script);
        (scenario, history)
    }
}

fn switch_off(rule: Rule, at: WorldTime) -> Timed {
    Timed::new(at, Command::Set(Setting::Rule(rule, false)))
}
