//! The commands of the original run that become steps.

use super::{Flight, Reader};
use crate::acts::{Beat, OriginalMove};
use crate::untellable::{Treatment, treatment};
use raft_core::{NodeId, Note};
use raft_scenario::{Command, Fault, LEADER, StepAction};
use raft_trace::{Endpoint, Event, Handling, LostBecause, Order, WorldTime};

#[derive(Default)]
pub(super) struct Commands {
    /// The position among the beats and the time of the latest command.
    latest: Option<(usize, WorldTime)>,
    /// The position of each partition among the beats, and whether a client's message was lost during it.
    partitions: Vec<(usize, bool)>,
}

/// A command with the server that it means in place of `leader`. Without a leader it stays, and fails as a step too.
pub(super) fn with_leader(command: Command, leader: Option<NodeId>) -> Option<Command> {
    match leader {
        Some(leader) if command.names(Endpoint::Server(LEADER)) => command.led_by(leader),
        _ => Some(command),
    }
}

impl Reader {
    pub(super) fn note_loss(&mut self, Flight { packet, sent }: &Flight, because: LostBecause) {
        if because == LostBecause::Cut
            && let Some((position, stops_a_client)) = self.commands.partitions.last_mut()
        {
            // A step refuses to send a request across a partition. It drops that request instead.
            let was_in_flight = *sent < self.beats[*position].0;
            *stops_a_client |= is_client(packet.to()) || is_client(packet.from()) && was_in_flight;
        }
    }

    pub(super) fn read_commands(&mut self, command: Option<&Command>, events: &[Event]) {
        let Some(command) = command else {
            return self.read_orders(events);
        };
        let starts_election = |event: &Event| {
            matches!(
                event,
                Event::Noted {
                    note: Note::Became { .. },
                    ..
                }
            )
        };
        let is_step = match command {
            Command::Say(text, ..) | Command::Annotate(_, text) => {
                // An empty one ends an earlier one, and only those among the author's steps are shown.
                let is_needed = match self.told.0 {
                    Some(end) => self.followed.run.now() > end,
                    None => !text.is_empty(),
                };
                if is_needed {
                    let remark = StepAction::Commands(vec![command.clone()]);
                    self.beats.push((self.now, Beat::Remark(remark)));
                }
                false
            }
            Command::Timeout(_) => !events.iter().any(starts_election),
            Command::Set(setting) => treatment(setting) == Treatment::Kept,
            // Between servers, the steps say who gets a message.
            Command::Plan(plan) => {
                plan.handling == Handling::Drop && (is_client(plan.from) || is_client(plan.to))
            }
            Command::Fault(..)
            | Command::Transfer(..)
            | Command::Change { .. }
            | Command::Recover(_)
            | Command::Snapshot(_)
            | Command::Partition(_)
            | Command::Isolate(_)
            | Command::Heal
            | Command::Cut(_)
            | Command::Mend(_)
            | Command::PlanAll(_)
            | Command::Servers(..) => true,
            Command::Procedure(procedure) => procedure.server().is_some(),
            // Their effects are read from the events, or the run keeps its times.
            Command::Client { .. }
            | Command::Retry(..)
            | Command::Handle(..)
            | Command::Cancel(_)
            | Command::Clients(..)
            | Command::Steer(_)
            | Command::Stall(..)
            | Command::ClockJump(..)
            | Command::Load { .. }
            | Command::LoadStop(_)
            | Command::End => false,
        };
        if is_step {
            self.add_command(command);
        }
    }

    /// What `join`, `retire` and `failover` do when the cluster is ready.
    fn read_orders(&mut self, events: &[Event]) {
        for event in events {
            let command = match event {
                Event::Ordered {
                    server,
                    order: Order::Change { change },
                } => Command::Change {
                    change: change.clone(),
                    via: Some(*server),
                },
                Event::Crashed { server } => Command::Fault(Fault::Crash, vec![*server]),
                _ => continue,
            };
            self.beats
                .push((self.now, Beat::Consequence(OriginalMove::Commands(vec![command]))));
        }
    }

    fn add_command(&mut self, command: &Command) {
        let at = self.followed.run.now();
        if let Some((position, time)) = self.commands.latest
            && time == at
            && !(self.beats[position + 1..].iter()).any(|(_, beat)| matches!(beat, Beat::Move(_)))
            && let (_, Beat::Move(OriginalMove::Commands(line))) = &mut self.beats[position]
            && add_to_line(line, command)
        {
            return;
        }
        if matches!(command, Command::Partition(_)) {
            self.commands.partitions.push((self.beats.len(), false));
        }
        self.commands.latest = Some((self.beats.len(), at));
        self.beats.push((
            self.now,
            Beat::Move(OriginalMove::Commands(vec![command.clone()])),
        ));
    }

    /// A client in no group reaches every server. So a partition names clients only if it stops one, or has no other purpose.
    pub(super) fn finish_partitions(&mut self) {
        for &(position, stops_a_client) in &self.commands.partitions {
            if !stops_a_client
                && let (_, Beat::Move(OriginalMove::Commands(line))) = &mut self.beats[position]
                && let [Command::Partition(groups)] = &mut line[..]
            {
                let mut of_servers = groups.clone();
                for group in &mut of_servers {
                    group.retain(|member| !is_client(*member));
                }
                of_servers.retain(|group| !group.is_empty());
                if of_servers.len() > 1 {
                    *groups = of_servers;
                }
            }
        }
    }
}

/// Adds a command to a line such as `crash S3 S5` or `cut S1<->S2`, if it fits.
fn add_to_line(line: &mut Vec<Command>, command: &Command) -> bool {
    match (&mut line[0], command) {
        (Command::Fault(fault, ids), Command::Fault(other, more))
            if fault == other && !more.iter().any(|id| ids.contains(id)) =>
        {
            ids.extend(more);
        }
        (Command::Cut(_), Command::Cut(_)) | (Command::Mend(_), Command::Mend(_)) => {
            line.push(command.clone());
        }
        _ => return false,
    }
    true
}

fn is_client(endpoint: Endpoint) -> bool {
    matches!(endpoint, Endpoint::Client(_))
}
