//! The properties of the whole cluster, each checked only after the steps that can violate it.

use super::{Model, ServerStep};
use crate::bounds::TransitionKind;
use crate::properties::{self, Violated};
use crate::state::ModelState;
use raft_core::{Raft, Role};
use raft_trace::Property;

impl Model {
    /// Adds what this step of the server at `place` means for the history of the cluster to `state`, the state after the step. Returns the
    /// property that the step violates.
    pub(super) fn check(
        &mut self,
        before: &ModelState,
        state: &mut ModelState,
        place: usize,
        step: ServerStep,
    ) -> Option<Violated> {
        if step.violated.is_some() {
            step.violated
        } else if step.became_leader && !self.record_leader(state, place) {
            Some(Violated::Property(Property::ElectionSafety))
        } else if step.log_changed && !self.logs_match(state, place) {
            Some(Violated::Property(Property::LogMatching))
        } else if step.committed && !self.record_committed(state, place) {
            Some(Violated::Property(Property::StateMachineSafety))
        } else if (step.became_leader || step.committed) && !self.leaders_are_complete(state) {
            Some(Violated::Property(Property::LeaderCompleteness))
        } else if !self.follow_read(before, state, place, step) {
            Some(Violated::ReadConfirmation)
        } else {
            None
        }
    }

    /// Records which servers a leader has reached since the latest read began. Returns false if it answers that read too early.
    fn follow_read(
        &self,
        before: &ModelState,
        state: &mut ModelState,
        place: usize,
        step: ServerStep,
    ) -> bool {
        if step.received_append {
            state.unasked &= !(1 << place);
        }
        if step.answered_read != Some(state.budget[TransitionKind::Read as usize]) {
            return true;
        }
        // The step may also have changed the configuration, before or after it confirmed the read.
        let unasked = std::mem::take(&mut state.unasked);
        properties::has_asked_majority(self.raft(before, place), unasked)
            || properties::has_asked_majority(self.raft(state, place), unasked)
    }

    /// Records the leader of a term. Returns false if the term has another leader.
    fn record_leader(&self, state: &mut ModelState, place: usize) -> bool {
        let term = self.raft(state, place).current_term().0;
        match state.leader_of(term) {
            None => {
                state.set_leader(term, place);
                true
            }
            Some(other) => other == place,
        }
    }

    fn logs_match(&self, state: &ModelState, place: usize) -> bool {
        let log = self.raft(state, place).log();
        (0..self.bounds.servers as usize)
            .all(|other| properties::logs_match(log, self.raft(state, other).log()))
    }

    /// Records the entries that this server considers committed. Returns false if they contradict the entries committed before.
    fn record_committed(&mut self, state: &mut ModelState, place: usize) -> bool {
        let known = self.committed.get(state.committed);
        let Some(committed) = properties::commit(self.raft(state, place), known) else {
            return false;
        };
        state.committed = self.committed.add(committed, &self.permutations);
        true
    }

    fn leaders_are_complete(&self, state: &ModelState) -> bool {
        let committed = self.committed.get(state.committed);
        (0..self.bounds.servers as usize)
            .map(|place| self.raft(state, place))
            .filter(|raft| raft.role() == Role::Leader)
            .all(|leader| properties::is_complete(leader, committed))
    }

    fn raft(&self, state: &ModelState, place: usize) -> &Raft {
        &self.servers.get(state.servers[place]).raft
    }
}
