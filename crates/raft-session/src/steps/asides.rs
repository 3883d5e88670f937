//! What has happened during a step besides what it says.

use super::player::Player;
use super::report::grouped;
use raft_core::{Index, NodeId, Note, Payload, Role, Term};
use raft_scenario::{Aside, StepOutcome};
use raft_trace::{ClientId, Endpoint, Event, Handling, OpId, Outcome, PacketKind, Plan};

/// A long `wait` can have hundreds. Violations are told in any case.
const MAX_ASIDES: usize = 8;

/// The run at the beginning of a step.
pub(super) struct Before {
    events: usize,
    violations: usize,
    committed: Index,
    leaders: Vec<(NodeId, Term)>,
    plans: Vec<Plan>,
}

impl Player {
    pub(super) fn mark(&self) -> Before {
        Before {
            events: self.events.len(),
            violations: self.run.violations().len(),
            committed: self.committed,
            plans: self.run.state().plans,
            leaders: self
                .topology
                .ids()
                .filter_map(|id| Some((id, self.led_term(id)?)))
                .collect(),
        }
    }

    pub(super) fn asides_since(&mut self, before: &Before, outcome: &StepOutcome) -> Vec<Aside> {
        let mut asides = std::mem::take(&mut self.asides);
        self.add_messages(before, outcome, &mut asides);
        self.add_leaders(before, outcome, &mut asides);
        self.add_logs(before, &mut asides);
        asides.extend(self.commits(before, outcome));
        let own_op = self.own_op.take();
        for event in &self.events[before.events..] {
            match &event.event {
                _ if asides.len() > MAX_ASIDES => break,
                Event::Returned { client, op, outcome } if Some(*op) != own_op => {
                    asides.extend(self.answer(*client, *op, outcome));
                }
                Event::DiskFull { server } => {
                    asides.push(Aside::DiskFull(*server));
                }
                _ => {}
            }
        }
        if asides.len() > MAX_ASIDES {
            asides.truncate(MAX_ASIDES);
            asides.push(Aside::More);
        }
        for violation in &self.run.violations()[before.violations..] {
            asides.push(Aside::Violates(Box::new(violation.clone())));
        }
        asides
    }

    fn add_messages(&self, before: &Before, outcome: &StepOutcome, asides: &mut Vec<Aside>) {
        let events = self.events[before.events..].iter();
        let lost = events
            .filter(|event| matches!(event.event, Event::Lost { .. }))
            .count();
        if lost > 0 {
            asides.push(Aside::LostOnTheWay(lost));
        }
        let mut waiting = self.run.state().plans;
        for plan in &before.plans {
            if let Some(place) = waiting.iter().position(|other| other == plan) {
                waiting.remove(place);
                continue;
            }
            let Plan {
                handling, kind, to, ..
            } = *plan;
            let mut is_repeated = false;
            if let (StepOutcome::Entry(entry), Endpoint::Server(id)) = (outcome, to)
                && handling != Handling::Duplicate
                && matches!(
                    kind,
                    Some(PacketKind::AppendEntries | PacketKind::InstallSnapshot)
                )
                && self
                    .world()
                    .raft(id)
                    .is_some_and(|raft| self.has_entry(raft.log(), entry.index, entry.term))
            {
                is_repeated = true;
            }
            asides.push(Aside::Taken {
                plan: *plan,
                is_repeated,
            });
        }
    }

    fn add_leaders(&self, before: &Before, outcome: &StepOutcome, asides: &mut Vec<Aside>) {
        let (mut leaders, mut lacks_quorum) = (before.leaders.clone(), false);
        for (server, note) in self.notes(before.events) {
            match *note {
                Note::Became {
                    role: Role::Leader,
                    term,
                } => {
                    leaders.push((server, term));
                    if *outcome != StepOutcome::Won(server, term) && self.told_win != Some((server, term)) {
                        asides.push(Aside::Wins(server, term));
                    }
                }
                Note::Became { term, .. } => {
                    let Some(place) = leaders.iter().position(|(id, _)| *id == server) else {
                        continue;
                    };
                    let (_, led) = leaders.remove(place);
                    asides.push(if lacks_quorum {
                        Aside::LosesQuorum(server)
                    } else if term > led {
                        Aside::Deposed(server, term)
                    } else {
                        Aside::Retires(server)
                    });
                }
                Note::TransferAborted { to } => {
                    asides.push(Aside::AbortsTransfer(server, to));
                }
                _ => {}
            }
            lacks_quorum = matches!(note, Note::QuorumLost);
        }
        if let StepOutcome::Won(winner, _) = *outcome {
            for (id, term) in leaders {
                if id != winner && self.led_term(id).is_some() && self.topology.runs(id) {
                    asides.push(Aside::StillLeads(id, term));
                }
            }
        }
    }

    fn add_logs(&self, before: &Before, asides: &mut Vec<Aside>) {
        let (mut truncated, mut restarted) = (Vec::new(), Vec::new());
        for event in &self.events[before.events..] {
            match event.event {
                Event::Noted {
                    server,
                    note: Note::Truncated { from, through },
                } => truncated.push((server, (from, through))),
                Event::Restarted { server } => restarted.push(server),
                Event::Restored { server, through } if !restarted.contains(&server) => {
                    asides.push(Aside::InstallsSnapshot(server, through));
                }
                _ => {}
            }
        }
        for ((first, last), ids) in grouped(&truncated) {
            asides.push(Aside::Replaced(ids, first, last));
        }
    }

    /// The entries that were committed, besides that of the result.
    fn commits(&self, before: &Before, outcome: &StepOutcome) -> Option<Aside> {
        let (first, mut last) = (before.committed.next(), self.committed);
        let with_own =
            matches!(outcome, StepOutcome::Entry(entry) if entry.index == last && entry.is_committed);
        if with_own {
            last = Index(last.0 - 1);
        }
        let mut payload = None;
        if first == last {
            payload = self
                .payload(first, self.run.monitor().committed_term(first)?)
                .cloned();
            // A no-op and a read's own entry go without saying.
            let is_own = matches!(outcome, StepOutcome::Read { .. })
                && self.created.last().is_some_and(|entry| entry.op == self.own_op);
            if is_own || matches!(payload, Some(Payload::Noop)) {
                return None;
            }
        }
        (first <= last).then_some(Aside::Committed {
            first,
            last,
            payload,
            with_own,
        })
    }

    fn answer(&self, client: ClientId, op: OpId, outcome: &Outcome) -> Option<Aside> {
        Some(Aside::Answered {
            client,
            operation: self.operation(op)?.clone(),
            outcome: outcome.clone(),
            is_stale: self.stale.contains(&op),
        })
    }
}
