//! Completes the asides of a step. The witness has noted them as they happened, and only now is it known what the step reports itself.

use super::player::Player;
use raft_core::{Index, Payload};
use raft_scenario::{Aside, StepOutcome};

impl Player {
    pub(super) fn finish_asides(&mut self, outcome: &StepOutcome) -> Vec<Aside> {
        if let StepOutcome::Won(winner, _) = *outcome {
            for id in self.servers_where(&|id| id != winner && self.topology.runs(id)) {
                if let Some(term) = self.led_term(id) {
                    self.mention(Aside::StillLeads(id, term));
                }
            }
        }
        self.witness.pass_time(self.now);
        let mut asides = self.witness.asides.take();
        asides.retain_mut(|aside| self.complete(aside, outcome));
        self.own_op = None;
        asides
    }

    /// Returns false if the aside goes without saying.
    fn complete(&self, aside: &mut Aside, outcome: &StepOutcome) -> bool {
        match aside {
            Aside::Wins(victory) => {
                let (server, term) = (victory.server, victory.term);
                if *outcome == StepOutcome::Won(server, term) || self.told_win == Some((server, term)) {
                    return false;
                }
                *victory = self.victory(server, term, 1);
                true
            }
            Aside::Answered { op, .. } => Some(*op) != self.own_op,
            Aside::Committed {
                first,
                last,
                payload,
                with_own,
            } => {
                *with_own = matches!(outcome, StepOutcome::Entry(entry) if entry.index == *last && entry.is_committed);
                *last = Index(last.0 - u64::from(*with_own));
                if first != last {
                    return first < last;
                }
                let term = self.run.monitor().committed_term(*first);
                *payload = term.and_then(|term| self.payload(*first, term));
                let is_own_read = matches!(outcome, StepOutcome::Read { .. })
                    && self.created.last().is_some_and(|entry| entry.op == self.own_op);
                !is_own_read && payload.as_ref().is_none_or(|it| it.payload != Payload::Noop)
            }
            _ => true,
        }
    }

    /// Tells how the step's own operation has ended, at the place where that happened.
    pub(super) fn mention_own_answer(&mut self, answer: Aside) {
        let is_own =
            |aside: &&mut Aside| matches!(aside, Aside::Answered { op, .. } if Some(*op) == self.own_op);
        match self.witness.asides.list.iter_mut().find(is_own) {
            Some(aside) => *aside = answer,
            None => self.mention(answer),
        }
    }
}
