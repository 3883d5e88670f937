//! `drop`, `hold`, `duplicate` and `deliver`, of one message or of all.

use super::activity::{Aim, Election, Subject};
use super::election::is_vote;
use super::player::Player;
use super::report::{Played, Report};
use super::tally::reason_of;
use raft_core::{IgnoredBecause, NodeId, Note};
use raft_scenario::{
    Account, Advice, Aside, Command, Headline, MessageSummary, NoEffect, Objection, Reason, Steering,
    StepOutcome, ToldStep,
};
use raft_sim::{Transit, World};
use raft_trace::{ClusterState, Endpoint, Event, Handling, PacketKind, Plan};

/// The messages that a command is about, held ones first and then the oldest. Only `deliver all` can have more than one.
fn messages_for<'w>(world: &'w World, command: &Command) -> Vec<Transit<'w>> {
    let matches = |transit: &Transit<'_>| match command {
        Command::Plan(plan) => {
            plan.matches(transit.packet) && !(transit.is_held && plan.handling == Handling::Hold)
        }
        Command::PlanAll(plan) => plan.matches(transit.packet) && transit.is_held,
        Command::Handle(_, id) => transit.id == *id,
        _ => false,
    };
    let found = world.transits().filter(matches);
    match command {
        Command::PlanAll(_) => found.collect(),
        _ => Vec::from_iter(found.min_by_key(|transit| (!transit.is_held, transit.id))),
    }
}

impl Player {
    /// `drop`, `hold` and `duplicate` mean a message that is held or that `until` has left on its way, and otherwise the next one.
    pub(super) fn plan(&mut self, mut commands: Vec<Command>) -> Played {
        let mut report = Report::silent();
        for command in &mut commands {
            let found = messages_for(self.run.world(), command).pop();
            let (plan, transit) = match (&*command, found) {
                (&Command::Plan(plan), Some(transit))
                    if transit.is_held || self.is_left_in_flight(transit.id) =>
                {
                    (plan, transit)
                }
                (&Command::Handle(handling, _), Some(transit)) => {
                    let MessageSummary { kind, from, to, .. } = transit.packet.into();
                    (
                        Plan {
                            handling,
                            kind: Some(kind),
                            from,
                            to,
                        },
                        transit,
                    )
                }
                (&Command::Plan(plan), _) => {
                    report.accounts.push(Headline::Plans(plan).into());
                    continue;
                }
                (&Command::PlanAll(plan), _) => {
                    report.accounts.push(Headline::PlansAll(plan).into());
                    if plan.kind == Some(PacketKind::AppendEntries)
                        && self.topology.passes(plan.from, plan.to)
                        && self
                            .world()
                            .standing_plan(plan.from, plan.to, PacketKind::Heartbeat)
                            .is_none()
                    {
                        report.account().reasons.push(Reason::HeartbeatsPass);
                        report.account().advice = Some(Advice::WithHeartbeats(Plan { kind: None, ..plan }));
                    }
                    continue;
                }
                _ => continue,
            };
            *command = Command::Handle(plan.handling, transit.id);
            report
                .accounts
                .push(Headline::Handles(plan.handling, transit.packet.into()).into());
            self.witness.messages.take(plan, &transit);
        }
        self.give_with_effect(&commands)?;
        self.witness.losses.lost.clear(); // the accounts tell them
        self.require_standing(&commands)?;
        Ok(report)
    }

    /// Fails if a line has more links than can have `hold all` or `drop all` at once.
    fn require_standing(&self, commands: &[Command]) -> Played<()> {
        for command in commands {
            if let Command::PlanAll(plan) = command
                && self
                    .world()
                    .standing_plan(plan.from, plan.to, plan.kind.unwrap_or(PacketKind::Heartbeat))
                    != Some(*plan)
            {
                return Err(Report::refused(Objection::NoEffect(
                    Box::new(command.clone()),
                    NoEffect::TooManyPlans,
                )));
            }
        }
        Ok(())
    }

    pub(super) fn deliver(&mut self, commands: &[Command], step: &ToldStep) -> Played {
        let (mut deliveries, mut accounts, mut messages) = (Vec::new(), Vec::new(), Vec::new());
        for command in commands {
            let found = messages_for(self.world(), command);
            let (delivery, headline) = match (command, &found[..]) {
                (Command::PlanAll(_), [only]) => (command.clone(), Headline::Delivers(only.packet.into())),
                (Command::PlanAll(plan), _) => (command.clone(), Headline::DeliversAll(*plan, found.len())),
                (_, [only]) => (
                    Command::Handle(Handling::Deliver, only.id),
                    Headline::Delivers(only.packet.into()),
                ),
                _ => return Err(Report::refused(Objection::NoSuchMessage)),
            };
            deliveries.push(delivery);
            accounts.push(headline.into());
            for transit in &found {
                self.require_arrival(transit)?;
            }
            messages.extend(found);
        }
        if messages.is_empty() {
            self.give_with_effect(&deliveries)?;
            let report = Report::of(StepOutcome::Done, accounts);
            return match step.until {
                Some(until) => Err(report.missing(until)),
                None => Ok(report),
            };
        }
        accounts.retain(|account: &Account| !matches!(account.headline, Headline::DeliversAll(_, 0)));
        // Among all that a link has held, votes are the exception.
        let mut votes = messages.iter().map(|transit| is_vote(transit.packet.kind()));
        let has_votes = match commands[0] {
            Command::PlanAll(_) => votes.all(|is_vote| is_vote),
            _ => votes.any(|is_vote| is_vote),
        };
        let has_many = messages.len() > commands.len();
        let acknowledges = messages
            .iter()
            .any(|transit| self.acknowledges_to_leader(transit));
        let mut replication =
            self.replication(&actors(&messages, step), step.with.as_deref(), Subject::Delivery)?;
        if has_votes {
            replication
                .steering
                .from
                .retain(|id| self.led_term(*id).is_none());
        }
        // The steering could lose a message that is not held.
        deliveries.insert(0, Command::Steer(Some(replication.steering.clone().into())));
        for transit in messages.iter().filter(|transit| !transit.is_held) {
            deliveries.insert(0, Command::Handle(Handling::Hold, transit.id));
        }
        let (since, before) = (self.events.len(), self.run.state());
        self.give_with_effect(&deliveries)?;
        self.mention_reactions(has_many);
        if has_votes && step.until.is_none() {
            self.count_late_votes(replication.steering, since)?;
        } else {
            let report = self.finish_replication(replication, step.until)?;
            if step.until.is_some() {
                accounts.extend(report.accounts);
            } else if acknowledges {
                for (client, _, operation) in self.witness.open.clone() {
                    self.mention(Aside::StillOpen(client, operation));
                }
            }
        }
        if step.with.is_none() && step.until.is_none() {
            accounts[0].advice = self.narrower_delivery(commands, &before);
        }
        Ok(Report::of(StepOutcome::Done, accounts))
    }

    /// Without `to`, a delivery also lets the leader bring servers up to date that the message is not for.
    fn narrower_delivery(&self, commands: &[Command], before: &ClusterState) -> Option<Advice> {
        let [command @ (Command::Plan(plan) | Command::PlanAll(plan))] = commands else {
            return None;
        };
        let (Endpoint::Server(from), Endpoint::Server(to)) = (plan.from, plan.to) else {
            return None;
        };
        let has_spread = before.servers.iter().any(|old| {
            ![from, to].contains(&old.id)
                && self
                    .world()
                    .raft(old.id)
                    .is_some_and(|raft| raft.log().last_index() > old.log.last_index())
        });
        (has_spread && self.topology.runs(from))
            .then_some(Advice::DeliverOnly(*plan, matches!(command, Command::PlanAll(_))))
    }

    /// A late vote can make a leader. As after `elect`, the next step decides who gets its entries.
    fn count_late_votes(&mut self, steering: Steering, since: usize) -> Played<()> {
        let election = Election {
            candidates: steering.from.clone(),
            aim: Aim::OneRound,
            named: Vec::new(),
            steering,
            attempts: 1,
            since,
        };
        self.vote(&election, None)?;
        Ok(())
    }

    /// Whether an author may expect this message to complete an operation.
    fn acknowledges_to_leader(&self, Transit { packet, .. }: &Transit<'_>) -> bool {
        packet.kind() == PacketKind::AppendEntriesReply
            && packet.accepts() == Some(true)
            && matches!(packet.to(), Endpoint::Server(id) if self.led_term(id).is_some())
    }

    fn require_arrival(&self, Transit { packet, .. }: &Transit<'_>) -> Played<()> {
        let (from, to) = (packet.from(), packet.to());
        if let Endpoint::Server(receiver) = to {
            self.require_running(receiver)?;
        }
        match self.topology.passes(from, to) {
            true => Ok(()),
            false => Err(Report::impossible(Objection::Unreachable(from, to))),
        }
    }

    /// What the receivers make of the delivered messages, unless the asides say it. The same reaction to several is told once.
    fn mention_reactions(&mut self, has_many: bool) {
        let mut told = Vec::new();
        for (moment, event) in &self.witness.timeline.events {
            let Event::Noted { server, ref note } = *event else {
                continue;
            };
            let reaction = (server, std::mem::discriminant(note));
            if has_many && told.contains(&reaction) {
                continue;
            }
            let account = match *note {
                Note::VoteRefused {
                    candidate: sender,
                    because,
                }
                | Note::AppendRefused {
                    leader: sender,
                    because,
                } => Account {
                    headline: Headline::IsRefused(sender),
                    reasons: vec![reason_of(
                        vec![server],
                        sender,
                        because,
                        self.world().settings().rules,
                    )],
                    advice: None,
                },
                Note::VoteGranted { candidate } if candidate != server => {
                    Headline::Votes(server, candidate).into()
                }
                Note::Ignored { because, .. } => match (because == IgnoredBecause::StaleTerm, has_many) {
                    (is_stale, false) => Headline::Ignores { server, is_stale }.into(),
                    (true, true) => Headline::IgnoresStale(server).into(),
                    (false, true) => continue,
                },
                _ => continue,
            };
            self.witness
                .asides
                .list
                .push((*moment, Aside::Reaction(Box::new(account))));
            told.push(reaction);
        }
    }
}

/// The servers at the ends of these messages. The one that has asked comes first, because the result is about its log.
fn actors(messages: &[Transit<'_>], step: &ToldStep) -> Vec<NodeId> {
    let mut actors = Vec::new();
    for Transit { packet, .. } in messages {
        let (from, to) = (packet.from(), packet.to());
        for end in if packet.kind().is_reply() {
            [to, from]
        } else {
            [from, to]
        } {
            let Endpoint::Server(id) = end else { continue };
            // With `to`, the sender takes part only if it is named.
            let is_left_out = end == from
                && matches!(to, Endpoint::Server(_))
                && step.with.as_ref().is_some_and(|with| !with.contains(&id));
            if !is_left_out && !actors.contains(&id) {
                actors.push(id);
            }
        }
    }
    actors
}
