//! `drop`, `hold`, `duplicate` and `deliver`.

use super::activity::{Aim, Election, Subject};
use super::election::is_vote;
use super::player::Player;
use super::report::{Played, Report};
use raft_core::{IgnoredBecause, NodeId, Note};
use raft_scenario::{Account, Command, Headline, Objection, Reason, StepOutcome, ToldStep};
use raft_sim::Transit;
use raft_trace::{Endpoint, Event, Handling};

impl Player {
    /// The message that a command is about: the oldest held one that matches, or else the oldest one on its way.
    fn message_for(&self, command: &Command) -> Option<Transit<'_>> {
        let matches = |transit: &Transit<'_>| match command {
            Command::Plan(plan) => {
                plan.matches(transit.packet) && !(transit.is_held && plan.handling == Handling::Hold)
            }
            Command::Handle(_, id) => transit.id == *id,
            _ => false,
        };
        self.world()
            .transits()
            .filter(matches)
            .min_by_key(|transit| (!transit.is_held, transit.id))
    }

    /// `drop`, `hold` and `duplicate` mean a message that is held or that `until` has left on its way, and otherwise the next one.
    pub(super) fn plan(&mut self, mut commands: Vec<Command>) -> Played {
        let mut report = Report::silent();
        for command in &mut commands {
            let Command::Plan(plan) = *command else { continue };
            let mut headline = Headline::Plans(plan);
            if let Some(transit) = self.message_for(command)
                && (transit.is_held || self.left_in_flight.contains(&transit.id))
            {
                (*command, headline) = (
                    Command::Handle(plan.handling, transit.id),
                    Headline::Handles(plan),
                );
            }
            report.accounts.push(headline.into());
        }
        let since = self.events.len();
        self.give_with_effect(&commands)?;
        // The report says so.
        let later = self.events.split_off(since);
        self.events.extend(
            later
                .into_iter()
                .filter(|event| !matches!(event.event, Event::Lost { .. })),
        );
        Ok(report)
    }

    pub(super) fn deliver(&mut self, commands: &[Command], step: &ToldStep) -> Played {
        let mut moving = Vec::new();
        let (mut deliveries, mut accounts, mut ends, mut has_votes) =
            (Vec::new(), Vec::new(), Vec::new(), false);
        for command in commands {
            let Some(Transit {
                id, packet, is_held, ..
            }) = self.message_for(command)
            else {
                return Err(Report::refused(Objection::NoSuchMessage));
            };
            let (from, to, kind) = (packet.from(), packet.to(), packet.kind());
            if let Endpoint::Server(receiver) = to {
                self.require_running(receiver)?;
            }
            if !self.topology.passes(from, to) {
                return Err(Report::impossible(Objection::Unreachable(from, to)));
            }
            // The server that has asked comes first, because it is the actor.
            for end in if kind.is_reply() { [to, from] } else { [from, to] } {
                match end {
                    // With `to`, the sender takes part only if it is named.
                    Endpoint::Server(id)
                        if end == from
                            && matches!(to, Endpoint::Server(_))
                            && step.with.as_ref().is_some_and(|with| !with.contains(&id)) => {}
                    Endpoint::Server(id) if !ends.contains(&id) => ends.push(id),
                    _ => {}
                }
            }
            moving.extend((!is_held).then_some(id));
            has_votes |= is_vote(kind);
            deliveries.push(Command::Handle(Handling::Deliver, id));
            accounts.push(Headline::Delivers(from, to, kind).into());
        }
        let mut replication = self.replication(&ends, step.with.as_deref(), Subject::Delivery)?;
        if has_votes {
            replication
                .steering
                .from
                .retain(|id| self.led_term(*id).is_none());
        }
        // The steering could lose a message that is not held.
        deliveries.insert(0, Command::Steer(Some(replication.steering.clone().into())));
        for id in moving {
            deliveries.insert(0, Command::Handle(Handling::Hold, id));
        }
        let since = self.events.len();
        self.give_with_effect(&deliveries)?;
        for (server, note) in self.notes(since) {
            accounts.extend(reaction(server, note));
        }
        if has_votes && step.until.is_none() {
            // A late vote can make a leader. As after `elect`, the next step decides who gets its entries.
            let steering = replication.steering;
            let candidates = steering.from.clone();
            self.vote(
                &Election {
                    candidates,
                    aim: Aim::OneRound,
                    named: Vec::new(),
                    steering,
                    attempts: 1,
                    since,
                },
                None,
            )?;
        } else {
            let report = self.finish_replication(replication, step.until)?;
            if step.until.is_some() {
                accounts.extend(report.accounts);
            }
        }
        Ok(Report::of(StepOutcome::Done, accounts))
    }
}

/// What a server makes of a delivered message, unless the asides say it.
fn reaction(server: NodeId, note: &Note) -> Option<Account> {
    Some(match *note {
        Note::VoteRefused {
            candidate: sender,
            because,
        }
        | Note::AppendRefused {
            leader: sender,
            because,
        } => Account {
            headline: Headline::IsRefused(sender),
            reasons: vec![Reason::Refused(vec![server], because)],
            advice: None,
        },
        Note::VoteGranted { candidate } if candidate != server => Headline::Votes(server, candidate).into(),
        Note::Ignored { because, .. } => {
            let is_stale = because == IgnoredBecause::StaleTerm;
            Headline::Ignores { server, is_stale }.into()
        }
        _ => return None,
    })
}
