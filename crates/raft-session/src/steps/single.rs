//! Plays steps that are not known in advance.

use super::player::Player;
use crate::Run;
use raft_scenario::{Scenario, StepResult, ToldStep};
use raft_trace::{Topology, TraceEvent};
use std::fmt;

/// Plays one step after another, for a caller that chooses each by the state so far. A clone can try another step.
///
/// Unlike [`resolve_steps`](super::resolve_steps), it never goes back. So a step that would never end reaches a limit.
#[derive(Clone)]
pub struct StepPlayer(Player);

impl StepPlayer {
    /// Begins with the header of a scenario with steps.
    #[must_use]
    pub fn new(header: &Scenario) -> StepPlayer {
        StepPlayer(Player::new(Scenario {
            script: Vec::new(),
            expects: Vec::new(),
            steps: Vec::new(),
            ..header.clone()
        }))
    }

    /// Plays a step, even after one that would have stopped the run.
    pub fn play(&mut self, step: &ToldStep) -> StepResult {
        self.0.result_of(step)
    }

    /// The run after the last step.
    #[must_use]
    pub fn run(&self) -> &Run<()> {
        &self.0.run
    }

    /// The servers and the network after the last step.
    #[must_use]
    pub fn topology(&self) -> &Topology {
        &self.0.topology
    }

    /// The events so far that results can mention. They include all changes of roles, and the beginning and end of each operation.
    #[must_use]
    pub fn events(&self) -> &[TraceEvent] {
        &self.0.events
    }
}

impl fmt::Debug for StepPlayer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "StepPlayer at {} µs", self.0.now.0)
    }
}
