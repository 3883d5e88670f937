//! Switches *Move by move* on and off. The switch is a line of the scenario, so each change gives a new scenario to open.

use super::Session;
use raft_scenario::{Command, Scenario, StepAction, StepOutcome, Timed, TimedPast, ToldStep, limits};
use raft_sim::draw_times;
use raft_trace::{Protocol, WorldTime};

/// Why a run cannot be played move by move.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ForkRefusal {
    /// The servers run a program, which keeps its own timers.
    Program,
    /// Steps are about Raft.
    TwoPhaseCommit,
    /// The past takes too long to replay, or leaves no room for moves in a scenario.
    TooLong,
}

impl Session {
    /// The run up to the playhead, followed by a fork. After an existing fork, the moves that have begun stay. The result is not resolved.
    ///
    /// # Errors
    /// If the servers do not run the built-in Raft, or the past is too long.
    pub fn forked(&self) -> Result<Scenario, ForkRefusal> {
        if self.scenario().program.is_some() {
            return Err(ForkRefusal::Program);
        }
        if self.scenario().protocol != Protocol::Raft {
            return Err(ForkRefusal::TwoPhaseCommit);
        }
        let (mut scenario, until) = self.timed_past();
        // Half of each limit is kept for the moves.
        let is_too_long = self.seq().0 > limits::PAST_EVENTS
            || until.0 > limits::TIME.end().0 / 2
            || scenario.script.len() > limits::COMMANDS / 2
            || scenario.to_string().len() > limits::TEXT / 2;
        let script = std::mem::take(&mut scenario.script);
        scenario.steps = match self.moves_so_far().or_else(|| self.story_so_far()) {
            Some(steps) => steps,
            None if is_too_long => return Err(ForkRefusal::TooLong),
            None => vec![ToldStep::of(StepAction::Fork(Some(TimedPast { until, script })))],
        };
        Ok(scenario)
    }

    /// The timed form of the run up to the playhead, from where the timers run again. A timed fork without a move leaves no trace.
    #[must_use]
    pub fn unforked(&self) -> Scenario {
        let (mut scenario, at) = self.timed_past();
        if let Some(past) = self.scenario().past()
            && scenario.script.len() == past.script.len() + 1
        {
            scenario
                .script
                .pop_if(|timed| matches!(timed.command, Command::Steer(_)));
        }
        let steer = scenario
            .script
            .iter()
            .rfind(|timed| matches!(timed.command, Command::Steer(_)));
        if steer.is_some_and(|timed| matches!(timed.command, Command::Steer(Some(_)))) {
            scenario.script.push(Timed::new(at, Command::Steer(None)));
        }
        scenario
    }

    /// The commands up to the playhead, and the first time at which another one can follow. The author's caption ends then.
    fn timed_past(&self) -> (Scenario, WorldTime) {
        let (mut scenario, _) = self.branch_here();
        // A branch ends at its last event, but later commands of that instant, such as `join`, may have had none.
        if !self.state().ended && self.seq() == self.trace().seq_at(self.at) {
            let mut whole = self.scenario().clone();
            draw_times(&mut whole);
            let done = whole.script.into_iter().take(self.history.commands_done());
            scenario.script = done.take_while(|timed| timed.at <= self.at).collect();
        }
        let at = self.time_after(self.last_event_at());
        scenario.experiment = None;
        for ending in self.end_of_caption(&[Command::Steer(None)]) {
            scenario.script.push(Timed::new(at, ending));
        }
        (scenario, at)
    }

    /// If the playhead has passed a fork: the steps without the moves that have not begun.
    fn moves_so_far(&self) -> Option<Vec<ToldStep>> {
        let steps = &self.scenario().steps;
        if end_of(&steps[self.scenario().fork()?])? > self.at {
            return None;
        }
        let is_later = |step: &ToldStep| {
            matches!(step.action, StepAction::Move(_)) && end_of(step).is_none_or(|end| end >= self.at)
        };
        Some(steps[..steps.iter().position(is_later).unwrap_or(steps.len())].to_vec())
    }

    /// If the playhead is between two steps of a story: the steps so far, and a fork. Only times can express a part of a step.
    fn story_so_far(&self) -> Option<Vec<ToldStep>> {
        let scenario = self.scenario();
        if scenario.steps.is_empty() || scenario.past().is_some() {
            return None;
        }
        let mut steps = Vec::new();
        for step in &scenario.steps {
            let Some(result) = step.result.as_ref().filter(|result| result.from <= self.at) else {
                break;
            };
            if result.to > self.at || result.outcome == StepOutcome::Limit {
                return None;
            }
            if !matches!(step.action, StepAction::Expect(_))
                && !matches!(step.action.command(), Some(Command::End))
            {
                steps.push(ToldStep {
                    may_fail: step.may_fail || step.stops_run(),
                    ..step.clone()
                });
            }
        }
        steps.push(ToldStep::of(StepAction::Fork(None)));
        (steps.len() <= limits::STEPS / 2).then_some(steps)
    }
}

fn end_of(step: &ToldStep) -> Option<WorldTime> {
    Some(step.result.as_ref()?.to)
}
