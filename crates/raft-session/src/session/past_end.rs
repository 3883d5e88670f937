//! Keeps a cluster running after the end of its scenario. The scenario does not change, so its link does not either.

use super::Session;
use raft_scenario::Command;
use raft_trace::{Seq, WorldTime};

impl Session {
    /// If the scenario has ended at the playhead, continues as if it had no `end`, until the playhead moves back to that time. Returns
    /// whether it does. Steps end where they are told to: nothing else would happen with the timers held.
    pub fn run_past_end(&mut self) -> bool {
        let (position, at) = (Seq(self.seq().0 - 1), self.trace().last_at());
        let is_told = self.state().steered || !self.scenario().steps.is_empty();
        if !self.state().ended || !self.has_end_at(at) || self.scenario().program.is_some() || is_told {
            return false;
        }
        self.continue_from(position, Some((position, at)));
        true
    }

    /// Brings a skipped `end` back if the playhead goes to this time.
    pub(super) fn restore_end(&mut self, playhead: WorldTime) {
        if let Some((position, at)) = self.history.skipped_end
            && playhead <= at
            && self.has_end_at(at)
        {
            self.continue_from(position, None);
            while self.history.extend(at).is_some() {}
        }
    }

    fn has_end_at(&self, at: WorldTime) -> bool {
        let last = self.scenario().script.last();
        last.is_some_and(|last| last.at == at && matches!(last.command, Command::End))
    }

    fn continue_from(&mut self, position: Seq, skipped_end: Option<(Seq, WorldTime)>) {
        self.go_to(position.min(self.seq()));
        let script = &self.scenario.script;
        self.history = self.history.fork(script, position);
        self.history.skipped_end = skipped_end;
        self.history.replan(script);
        if let Some((_, at)) = skipped_end {
            self.history.look_ahead(at, u32::MAX); // the known history must reach the playhead
        }
        self.branch += 1;
    }
}
