//! Completes the asides of a step. The witness has noted them as they happened, and only now is it known what the step reports itself.

use super::player::Player;
use super::report::Report;
use super::witness::timeline::END;
use raft_core::{NodeId, Payload, Rule};
use raft_scenario::{Aside, StepOutcome};
use raft_trace::Evidence;

impl Player {
    /// Returns the asides in order, and how many of them precede the headline.
    pub(super) fn finish_asides(&mut self, report: &mut Report) -> (Vec<Aside>, usize) {
        let outcome = &report.outcome.clone();
        if let StepOutcome::Won(winner, _) = *outcome {
            self.mention_other_leaders(winner);
        }
        self.witness.pass_time(self.now);
        self.mention_overtaken_write();
        let mut noted = self.lost_messages();
        noted.append(&mut self.witness.asides.take());
        noted.retain_mut(|(_, aside)| self.complete(aside, outcome));
        let lost = self.lost_writes(report, &mut noted);
        let (implied, after) = (self.take_implied(&report.accounts, &noted), self.summary());
        for aside in self.changes(&after, &implied, outcome).into_iter().chain(lost) {
            let parts = self.split_commits(aside, &noted);
            noted.extend(parts.into_iter().map(|part| (END, part)));
        }
        let (mut asides, earlier) = self.in_order(noted, &report.accounts);
        // A reaction belongs to the delivery's own sentence, unless something else has happened in between.
        while let Some(Aside::Reaction(account)) = asides.get(earlier) {
            report.accounts.push((**account).clone());
            asides.remove(earlier);
        }
        self.own_op = None;
        self.before = after;
        (asides, earlier)
    }

    pub(super) fn mention_other_leaders(&mut self, leader: NodeId) {
        for id in self.servers_where(&|id| id != leader && self.topology.runs(id)) {
            if let Some(term) = self.led_term(id) {
                self.mention(Aside::StillLeads(id, term));
            }
        }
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
            Aside::Replaced(ids, entries) => {
                *entries = self.former_entries(ids, entries.first, entries.last);
                true
            }
            Aside::WaitsForDisks { servers, slowest, .. } => {
                *slowest = self.witness.disks.slowest(servers).unwrap_or(*slowest);
                true
            }
            Aside::Answered { op, .. } => Some(*op) != self.own_op,
            Aside::Violates {
                violation,
                payload,
                has_forgotten,
                ..
            } => {
                *has_forgotten = self.enforces(Rule::OneVote);
                if let Evidence::LeaderLacks {
                    index, entry_term, ..
                } = violation.evidence
                {
                    *payload = self
                        .payload(index, entry_term)
                        .filter(|it| matches!(it.payload, Payload::Command(_)));
                }
                true
            }
            _ => true,
        }
    }

    /// Tells how the step's own operation has ended, at the place where that happened.
    pub(super) fn mention_own_answer(&mut self, answer: Aside) {
        let is_own = |(_, aside): &&mut (_, Aside)| matches!(aside, Aside::Answered { op, .. } if Some(*op) == self.own_op);
        match self.witness.asides.list.iter_mut().find(is_own) {
            Some((_, aside)) => *aside = answer,
            None => self.mention(answer),
        }
    }
}
