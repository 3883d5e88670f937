//! The commands of the script that had no effect. No event reports them, because events count for the fingerprint.

use crate::World;
use raft_core::{Duration, NodeId, Role};
use raft_scenario::{Command, Fault, NoEffect, Procedure, Timed};
use raft_trace::{Endpoint, Event, Handling};

impl World {
    /// Why a command that is about to be carried out changes nothing. This covers the commands whose events do not tell.
    pub(crate) fn why_redundant(&self, command: &Command) -> Option<NoEffect> {
        match command {
            Command::Partition(groups) => {
                is_same_partition(groups, self.env.network.groups()).then_some(NoEffect::InForce)
            }
            Command::Set(setting) if self.has_scope(setting.scope()) => {
                self.env.settings.has(setting).then_some(NoEffect::SameValue)
            }
            Command::LoadStop(id) if self.has(Endpoint::Client(*id)) => {
                (!self.clients[id.0 as usize - 1].has_load()).then_some(NoEffect::NoLoad)
            }
            Command::PlanAll(plan) => self.env.network.why_not_plan_all(plan),
            Command::Procedure(procedure) => Some(self.why_incomplete(*procedure)),
            Command::Cancel(procedure) if self.procedures().all(|other| other != *procedure) => {
                Some(NoEffect::NothingToCancel)
            }
            Command::Stall(_, Duration(0)) | Command::ClockJump(_, 0) => Some(NoEffect::Zero),
            _ => None,
        }
    }

    /// Why a command that was just carried out has had no effect so far. `last` is its last event.
    pub(crate) fn why_ignored(&self, command: &Command, last: Option<&Event>) -> Option<NoEffect> {
        Some(match (command, last) {
            (Command::Fault(fault, _), None) => match fault {
                Fault::Crash => NoEffect::Down,
                Fault::PowerOff => NoEffect::Unpowered,
                Fault::Restart | Fault::PowerOn => NoEffect::Up,
                Fault::Pause | Fault::Freeze => NoEffect::NotRunning,
                Fault::Resume => NoEffect::NotPaused,
                Fault::Wipe | Fault::Backup | Fault::RestoreBackup => return None,
            },
            (Command::Stall(..), None) => NoEffect::Down,
            (Command::Stall(id, _), Some(_)) => NoEffect::IdleDisk(*id),
            (Command::Timeout(id), _) if self.has(Endpoint::Server(*id)) => {
                self.why_no_election(*id, last.is_some())?
            }
            (Command::Snapshot(id), Some(Event::Ordered { .. }))
                if self.raft(*id).is_some() && !self.servers[id.0 as usize - 1].is_blocked() =>
            {
                NoEffect::NothingToCompact
            }
            (Command::Retry(..), None) => NoEffect::NothingToRetry,
            (Command::Heal, None) => NoEffect::NothingToHeal,
            (Command::Cut(_) | Command::Isolate(_) | Command::Servers(..) | Command::Clients(..), None) => {
                NoEffect::InForce
            }
            (Command::Mend(_), None) => NoEffect::NotCut,
            (Command::Plan(_), None) => NoEffect::TooManyPlans,
            (Command::Plan(plan), Some(Event::Planned { .. })) => NoEffect::Unmatched(*plan),
            (Command::PlanAll(plan), None) if plan.handling != Handling::Deliver => {
                NoEffect::NeverMatched(*plan)
            }
            (Command::Handle(..), None) => NoEffect::NotInFlight,
            _ => return None,
        })
    }

    fn why_no_election(&self, id: NodeId, has_fired: bool) -> Option<NoEffect> {
        let server = &self.servers[id.0 as usize - 1];
        if has_fired {
            let raft = self.raft(id)?;
            (raft.role() == Role::Follower && !raft.configuration().is_voter(id))
                .then_some(NoEffect::NotVoter)
        } else if !server.runs() {
            Some(NoEffect::NotRunning)
        } else if server.is_blocked() {
            None // it times out when its disk has finished
        } else {
            server.leads().map(|_| NoEffect::Leader)
        }
    }

    /// The commands so far that had no effect, each with its position in the order of the run. Those that still wait for something
    /// count only if the run `is_over`.
    #[must_use]
    pub fn commands_without_effect(&self, is_over: bool) -> Vec<(usize, &Timed, NoEffect)> {
        let mut found = Vec::new();
        let mut reasons = self.reasons_by_command(is_over).into_iter();
        let mut first = 0;
        for line in self.script[..reasons.len()].chunk_by(is_same_line) {
            let of_line: Vec<NoEffect> = reasons.by_ref().take(line.len()).flatten().collect();
            if of_line.len() == line.len() {
                for (i, timed) in line.iter().enumerate() {
                    found.push((first + i, timed, of_line[i]));
                }
            }
            first += line.len();
        }
        found
    }

    /// One item for each command so far: `None` if it had an effect, or may yet have one.
    fn reasons_by_command(&self, is_over: bool) -> Vec<Option<NoEffect>> {
        let mut reasons = vec![None; self.commands_done().min(self.script.len())];
        let mut plans = self.env.network.plans().to_vec();
        let mut procedures: Vec<Procedure> = self.procedures().collect();
        let mut seen_disks = Vec::new();
        // Of several commands that wait for the same thing, the latest is the one that is left.
        for &(place, reason) in self.without_effect.iter().rev() {
            let holds = match reason {
                NoEffect::Unmatched(plan) => {
                    let waiting = plans.iter().position(|other| *other == plan);
                    is_over && waiting.map(|at| plans.remove(at)).is_some()
                }
                NoEffect::NeverMatched(plan) => is_over && self.env.network.has_never_matched(&plan),
                NoEffect::Incomplete(procedure) => {
                    let waiting = procedures.iter().position(|other| *other == procedure);
                    is_over && waiting.map(|at| procedures.remove(at)).is_some()
                }
                NoEffect::IdleDisk(id) if seen_disks.contains(&id) => false,
                NoEffect::IdleDisk(id) => {
                    seen_disks.push(id);
                    is_over && self.servers[id.0 as usize - 1].disk.has_unused_stall()
                }
                _ => true,
            };
            reasons[place as usize] = holds.then_some(reason);
        }
        for (place, reason) in self.deferred.without_effect(is_over) {
            reasons[place as usize] = Some(reason);
        }
        reasons
    }
}

/// Whether two commands can come from one line, such as `mend S1<->S2`. A line has an effect if one of its commands has.
fn is_same_line(a: &Timed, b: &Timed) -> bool {
    a.at == b.at
        && match (&a.command, &b.command) {
            (Command::Cut(_), Command::Cut(_))
            | (Command::Mend(_), Command::Mend(_))
            | (Command::LoadStop(_), Command::LoadStop(_)) => true,
            (Command::PlanAll(a), Command::PlanAll(b)) => (a.handling, a.kind) == (b.handling, b.kind),
            (Command::Set(a), Command::Set(b)) => a.with_scope(b.scope()) == *b,
            _ => false,
        }
}

fn is_same_partition(a: &[Vec<Endpoint>], b: &[Vec<Endpoint>]) -> bool {
    let is_in_b = |group: &Vec<Endpoint>| {
        b.iter()
            .any(|other| other.len() == group.len() && group.iter().all(|member| other.contains(member)))
    };
    a.len() == b.len() && a.iter().all(is_in_b)
}
