//! What has happened during a step besides what it says.

use super::player::Player;
use super::words::{entry_name, grouped, handled, list};
use raft_core::{Index, NodeId, Note, Payload, Role, Term};
use raft_scenario::StepOutcome;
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

    pub(super) fn asides_since(&mut self, before: &Before, outcome: &StepOutcome) -> Vec<String> {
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
                    asides.push(format!("{server} stops, because its disk is full."));
                }
                _ => {}
            }
        }
        if asides.len() > MAX_ASIDES {
            asides.truncate(MAX_ASIDES);
            asides.push("More happens than is listed here.".into());
        }
        for violation in &self.run.violations()[before.violations..] {
            asides.push(format!("{}.", violation.to_string().trim_end_matches('.')));
        }
        asides
    }

    fn add_messages(&self, before: &Before, outcome: &StepOutcome, asides: &mut Vec<String>) {
        match self.events[before.events..]
            .iter()
            .filter(|event| matches!(event.event, Event::Lost { .. }))
            .count()
        {
            0 => {}
            1 => asides.push("A message that was on its way is lost.".into()),
            count => asides.push(format!(
                "The network loses {count} messages that were on their way."
            )),
        }
        let mut waiting = self.run.state().plans;
        for plan in &before.plans {
            if let Some(place) = waiting.iter().position(|other| other == plan) {
                waiting.remove(place);
                continue;
            }
            let Plan {
                handling,
                kind,
                from,
                to,
            } = *plan;
            let mut sentence = format!(
                "The {} from {from} to {to} is {}",
                kind.map_or("message", PacketKind::name),
                handled(handling)
            );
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
                sentence += ", but the leader sends another";
            }
            asides.push(sentence + ".");
        }
    }

    fn add_leaders(&self, before: &Before, outcome: &StepOutcome, asides: &mut Vec<String>) {
        let (mut leaders, mut lacks_quorum) = (before.leaders.clone(), false);
        for (server, note) in self.notes(before.events) {
            match *note {
                Note::Became {
                    role: Role::Leader,
                    term,
                } => {
                    leaders.push((server, term));
                    if *outcome != StepOutcome::Won(server, term) && self.told_win != Some((server, term)) {
                        asides.push(format!("{server} wins term {}.", term.0));
                    }
                }
                Note::Became { term, .. } => {
                    let Some(place) = leaders.iter().position(|(id, _)| *id == server) else {
                        continue;
                    };
                    let (_, led) = leaders.remove(place);
                    asides.push(if lacks_quorum {
                        format!("{server} steps down, because no majority has answered it (CheckQuorum).")
                    } else if term > led {
                        format!("{server} learns of term {} and steps down.", term.0)
                    } else {
                        format!("{server} steps down, because it is no longer a voter.")
                    });
                }
                Note::TransferAborted { to } => {
                    asides.push(format!("{server} gives up the transfer to {to}."));
                }
                _ => {}
            }
            lacks_quorum = matches!(note, Note::QuorumLost);
        }
        if let StepOutcome::Won(winner, _) = *outcome {
            for (id, term) in leaders {
                if id != winner && self.led_term(id).is_some() && self.topology.runs(id) {
                    asides.push(format!("{id} still acts as the leader of term {}.", term.0));
                }
            }
        }
    }

    fn add_logs(&self, before: &Before, asides: &mut Vec<String>) {
        let (mut truncated, mut restarted) = (Vec::new(), Vec::new());
        for event in &self.events[before.events..] {
            match event.event {
                Event::Noted {
                    server,
                    note: Note::Truncated { from, through },
                } => truncated.push((server, (from.0, through.0))),
                Event::Restarted { server } => restarted.push(server),
                Event::Restored { server, through } if !restarted.contains(&server) => {
                    asides.push(format!(
                        "{server} installs a snapshot through entry {}.",
                        through.0
                    ));
                }
                _ => {}
            }
        }
        for ((first, last), ids) in grouped(&truncated) {
            asides.push(match first == last {
                true => format!("The old entry {first} is replaced on {}.", list(&ids)),
                false => format!(
                    "The old entries {first} to {last} are replaced on {}.",
                    list(&ids)
                ),
            });
        }
    }

    /// The entries that were committed, besides that of the result.
    fn commits(&self, before: &Before, outcome: &StepOutcome) -> Option<String> {
        let (first, mut last) = (before.committed.next(), self.committed);
        let mut too = "";
        if matches!(outcome, StepOutcome::Entry(entry) if entry.index == last && entry.is_committed) {
            (last, too) = (Index(last.0 - 1), " too");
        }
        if first != last {
            let to = if first.next() == last { "and" } else { "to" };
            return (first < last)
                .then(|| format!("Entries {} {to} {} are committed{too}.", first.0, last.0));
        }
        let payload = self.payload(first, self.run.monitor().committed_term(first)?);
        // A no-op and a read's own entry go without saying.
        let is_own = matches!(outcome, StepOutcome::Read { .. })
            && self.created.last().is_some_and(|entry| entry.op == self.own_op);
        if is_own || matches!(payload, Some(Payload::Noop)) {
            return None;
        }
        Some(format!("{} is committed{too}.", entry_name(first, payload)))
    }

    fn answer(&self, client: ClientId, op: OpId, outcome: &Outcome) -> Option<String> {
        let operation = self.operation(op)?;
        let end = match outcome {
            Outcome::Ok { value, .. } if operation.reads() => self.read_result(op, value.as_deref()),
            Outcome::Ok { .. } => "succeeds".into(),
            Outcome::Failed => "fails".into(),
            Outcome::Unknown => "ends with an unknown outcome".into(),
        };
        Some(format!("{client}’s {operation} {end}."))
    }
}
