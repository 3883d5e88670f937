//! `replicate`, membership changes and transfers, and what they share with the operations of clients: a leader sends its log.

use super::activity::{Activity, Replication, Subject};
use super::player::Player;
use super::report::{Played, Report};
use raft_core::{Change, Index, Instant, NodeId, Rule};
use raft_scenario::{
    Advice, Aside, Command, Headline, Objection, Procedure, Steering, StepOutcome, Storage, ToldStep, Until,
};
use raft_sim::Transit;
use raft_trace::{Endpoint, Handling, Operation, PacketKind};

/// How many acknowledgements an impatient `until stored` drops while it waits for a follower. A wiped one may never catch up.
const MAX_DROPS: usize = 100;

impl Player {
    pub(super) fn replicate(&mut self, step: &ToldStep) -> Played {
        let leader = self.acting_leader(step.via)?;
        self.replicate_log(leader, step.with.as_deref(), step.through, step.until)
    }

    pub(super) fn replicate_log(
        &mut self,
        leader: NodeId,
        named: Option<&[NodeId]>,
        through: Option<Index>,
        until: Option<Until>,
    ) -> Played {
        let log = self.world().raft(leader).expect("a leader is up").log();
        let index = through.unwrap_or(log.last_index());
        let Some(term) = log.term_at(index) else {
            return Err(Report::impossible(Objection::NoSuchEntry(leader, index)));
        };
        let mut replication = self.replication(&[leader], named, Subject::Log(index, term))?;
        self.require_members(&replication)?;
        if named.is_none()
            && replication.members.voters.len() > 1
            && self.followers_in(&replication).is_empty()
        {
            self.mention(Aside::ReachesNobody(leader));
        }
        replication.steering.through = through;
        self.steer(&replication.steering)?;
        self.finish_replication(replication, until)
    }

    pub(super) fn change_members(&mut self, change: &Change, step: &ToldStep) -> Played {
        let leader = self.acting_leader(step.via)?;
        let raft = self.world().raft(leader).expect("a leader is up");
        let (last, term) = (raft.log().last_index(), raft.current_term());
        let replication = self.replication(&[leader], step.with.as_deref(), Subject::Change(last))?;
        if let Change::AddVoter(id) = change
            && raft.configuration().voters.contains(id)
        {
            let mut report = Report::refused(Objection::AlreadyVoter(*id));
            // The spare servers are the last ones.
            report.account().advice = (leader < *id).then_some(Advice::SpareServers(id.0 - 1));
            return Err(report);
        }
        self.steer(&replication.steering)?;
        if self.enforces(Rule::OwnTermChange) {
            self.settle(&|player| {
                player
                    .world()
                    .raft(leader)
                    .is_none_or(|raft| raft.log().term_at(raft.commit_index()) == Some(term))
            })?;
        }
        self.order(
            leader,
            Command::Change {
                change: change.clone(),
                via: Some(leader),
            },
        )?;
        self.finish_replication(replication, step.until)
    }

    /// `join` and `retire`.
    pub(super) fn procedure(&mut self, procedure: Procedure, step: &ToldStep) -> Played {
        let leader = self.leader()?;
        let last = self
            .world()
            .raft(leader)
            .expect("a leader is up")
            .log()
            .last_index();
        let replication = self.replication(&[leader], step.with.as_deref(), Subject::Change(last))?;
        self.steer(&replication.steering)?;
        self.give(&[Command::Procedure(procedure)])?;
        let mut report = self.finish_replication(replication, step.until)?;
        if !matches!(report.outcome, StepOutcome::Entry(_) | StepOutcome::Halfway(_)) {
            report = Report::failed(Headline::MembersUnchanged);
        }
        // It must not act during later steps, which do not tell it.
        if step.until.is_none() && self.world().procedures().any(|other| other == procedure) {
            self.give(&[Command::Cancel(procedure)])?;
            return Err(report.failing(Headline::Unfinished));
        }
        Ok(report)
    }

    pub(super) fn transfer(&mut self, from: NodeId, to: NodeId, step: &ToldStep) -> Played {
        self.acting_leader(Some(from))?;
        self.participants(&[from], Some(&[to]))?;
        let replication = self.replication(&[from, to], step.with.as_deref(), Subject::Transfer(to))?;
        self.steer(&replication.steering)?;
        self.witness.roles.ask(&[to]);
        self.order(from, Command::Transfer(from, to))?;
        self.finish_replication(replication, step.until)
    }

    /// Gives an admin command once the server can answer it.
    fn order(&mut self, server: NodeId, command: Command) -> Played<()> {
        if self.world().settings().storage == Storage::Blocking {
            self.wait_for_disks(&[server])?;
        }
        self.give_with_effect(&[command])
    }

    pub(super) fn continue_replication(&mut self, mut replication: Replication, step: &ToldStep) -> Played {
        if !matches!(replication.subject, Subject::Operation(..)) {
            self.require_running(replication.actor)?;
        }
        if let Some(named) = &step.with {
            let changed = self.replication(&[replication.actor], Some(named), replication.subject)?;
            replication.named = changed.named;
            replication.steering.among = changed.steering.among;
            replication.steering.to = changed.steering.to;
        }
        // The steps in between may have stopped a follower on purpose.
        replication
            .named
            .retain(|id| self.reaches(replication.actor, *id));
        self.steer(&replication.steering)?;
        let (kept, earlier) = (self.holders(&replication), replication.clone());
        let report = self.finish_replication(replication, step.until);
        let mut again = self.holders(&earlier);
        again.retain(|id| earlier.holders.contains(id) && !kept.contains(id));
        if let Some((index, _)) = self.entry_of(&earlier)
            && !again.is_empty()
        {
            self.mention(Aside::Resent(earlier.actor, index, again));
        }
        report
    }

    /// The followers that have the step's entry.
    fn holders(&self, replication: &Replication) -> Vec<NodeId> {
        let entry = self.entry_of(replication);
        self.servers_where(&|id| {
            id != replication.actor && entry.is_some_and(|(index, term)| self.has_received(id, index, term))
        })
    }

    fn acting_leader(&self, via: Option<NodeId>) -> Played<NodeId> {
        let Some(id) = via else { return self.leader() };
        self.require_running(id)?;
        match self.led_term(id) {
            Some(_) => Ok(id),
            None => Err(Report::refused(Objection::NotLeader(id))),
        }
    }

    /// The first actor is the one whose log the result is about.
    pub(super) fn replication(
        &self,
        actors: &[NodeId],
        named: Option<&[NodeId]>,
        subject: Subject,
    ) -> Played<Replication> {
        if let Some(client) = self.loaded.first() {
            return Err(Report::refused(Objection::LoadRuns).advising(Advice::StopLoad(*client)));
        }
        let (actor, among) = (actors[0], self.participants(actors, named)?);
        Ok(Replication {
            actor,
            term: self.led_term(actor),
            members: self.topology.configuration(actor).clone(),
            named: self.servers_where(&|id| id != actor && named.is_some_and(|named| named.contains(&id))),
            steering: Steering {
                from: actors.to_vec(),
                to: among.clone(),
                among,
                ..Steering::default()
            },
            subject,
            holders: Vec::new(),
            since: self.events.len(),
        })
    }

    pub(super) fn require_members(&self, Replication { actor, named, .. }: &Replication) -> Played<()> {
        match named
            .iter()
            .find(|id| !self.topology.configuration(*actor).is_member(**id))
        {
            Some(id) => Err(Report::impossible(Objection::NotMember(*id, *actor))),
            None => Ok(()),
        }
    }

    pub(super) fn finish_replication(&mut self, replication: Replication, until: Option<Until>) -> Played {
        let contacts = self.contacts(&replication);
        let is_reached = |player: &Player| until.is_some_and(|until| player.has_reached(&replication, until));
        for drops in 0.. {
            let waits = until == Some(Until::Stored) && !(self.is_impatient && drops >= MAX_DROPS);
            let early_reply = |player: &Player| waits.then(|| player.next_acknowledgement(&replication))?;
            if !self.settle(&|player| is_reached(player) || early_reply(player).is_some())?
                || is_reached(self)
            {
                break;
            }
            // The leader must not hear from a quick follower while a slow one still lacks the entry.
            let (reply, follower) = early_reply(self).expect("it has stopped the step");
            self.mention(Aside::AcknowledgementsLost(vec![follower]));
            self.give(&[Command::Handle(Handling::Drop, reply)])?;
        }
        let lacks_round = self
            .contacts(&replication)
            .iter()
            .zip(&contacts)
            .any(|(now, before)| now == before);
        if matches!(replication.subject, Subject::Log(..)) && lacks_round {
            self.heartbeat_round(replication.actor, &is_reached)?;
        }
        self.imply_replication(&replication);
        self.offer_early_end(&replication, until);
        self.mention_obstructions(&replication, until);
        let Some(until) = until else {
            return self.report_on(&replication);
        };
        if !is_reached(self) {
            return Err(self.report_on(&replication)?.missing(until));
        }
        let report = match self.awaited(&replication, until) {
            Some(message) => self.stop_halfway(message)?,
            None => self.report_on_early_end(&replication, until),
        };
        let is_awaited = |transit: &Transit<'_>| until == Until::Halfway(transit.packet.kind());
        self.halfway = self
            .world()
            .transits()
            .filter(is_awaited)
            .map(|transit| transit.id)
            .collect();
        let holders = self.holders(&replication);
        self.end_early(Activity::Replication(Replication {
            holders,
            ..replication
        }));
        Ok(report)
    }

    /// Followers adopt the term of the leader that the step lets act, and that leader appends the step's entry.
    fn imply_replication(&mut self, replication: &Replication) {
        if matches!(replication.subject, Subject::Delivery | Subject::Transfer(_)) {
            return;
        }
        // `continue` can also follow the crash of that leader.
        let led = replication.term.filter(|term| self.before.has_leader_of(*term));
        self.implied.terms.extend(led);
        let Some((index, term)) = self.entry_of(replication) else {
            return;
        };
        match replication.subject {
            Subject::Operation(_, op) if self.operation(op).is_some_and(Operation::reads) => {
                self.implied.routine.push((index, term));
            }
            Subject::Operation(..) => self.implied.appended = Some((replication.actor, index)),
            _ => {}
        }
    }

    /// A follower can lack the entry because of messages that were held or lost in an earlier step.
    fn mention_obstructions(&mut self, replication: &Replication, until: Option<Until>) {
        let Some((index, term)) = self.entry_of(replication) else {
            return;
        };
        let leader = replication.actor;
        for &id in &replication.steering.to {
            let Some(plan) = self.obstruction(leader, id) else {
                continue;
            };
            if self.has_received(id, index, term) {
                continue;
            }
            let is_idle = until.is_none()
                && plan.from == Endpoint::Server(leader)
                && self.led_term(leader).is_some()
                && self.topology.configuration(leader).is_member(id)
                && !self.witness.timeline.has_sent(leader, id);
            let holds_any = self
                .world()
                .transits()
                .any(|transit| transit.is_held && plan.matches(transit.packet));
            if !is_idle || holds_any || plan.handling == Handling::Drop {
                self.mention(Aside::TakesAll {
                    plan,
                    is_awaited: true,
                });
            }
            if is_idle {
                self.mention(Aside::SendsNothing(leader, id));
            }
        }
    }

    /// Notes if `until received` would have ended the step before it waited for a follower's disk.
    fn offer_early_end(&mut self, replication: &Replication, until: Option<Until>) {
        let waited = |(_, aside): &(_, Aside)| matches!(aside, Aside::WaitsForDisks { .. });
        if until != Some(Until::Received)
            && let Some(place) = self.witness.asides.list.iter().position(waited)
            && let Some((index, _)) = self.entry_of(replication)
            && self.has_reached(replication, Until::Received)
            && self
                .followers_in(replication)
                .iter()
                .any(|id| self.witness.disks.was_slow(*id, index))
            && let Aside::WaitsForDisks { can_end_early, .. } = &mut self.witness.asides.list[place].1
        {
            *can_end_early = true;
        }
    }

    /// When each member that takes part has last heard from a leader.
    fn contacts(&self, replication: &Replication) -> Vec<Option<Instant>> {
        let contact = |id: &NodeId| self.world().raft(*id)?.last_leader_contact();
        self.followers_in(replication).iter().map(contact).collect()
    }

    pub(super) fn followers_in(&self, Replication { actor, steering, .. }: &Replication) -> Vec<NodeId> {
        let configuration = self.topology.configuration(*actor);
        self.servers_where(&|id| {
            id != *actor
                && steering.to.contains(&id)
                && configuration.is_member(id)
                && self.reaches(*actor, id)
                && self.block(*actor, id, PacketKind::AppendEntries).is_none()
        })
    }
}
