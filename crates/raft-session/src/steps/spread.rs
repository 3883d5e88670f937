//! The result of a step that replicates: how far its entry has spread.

use super::activity::{Replication, Subject};
use super::player::{Created, Player};
use super::report::{Played, Report};
use crate::view::facts::has_entry;
use raft_core::{Configuration, Index, Log, NodeId, Note, Payload, ProgressState, Rule, Term};
use raft_scenario::{
    Advice, Aside, EntryRange, EntrySpread, Headline, MajorityCount, Obstacle, Reason, StepOutcome, Until,
};
use raft_sim::Transit;
use raft_trace::{ClusterState, Event, PacketKind, ServerState, WordedPayload, needed_for, voter_lists};
use std::sync::Arc;

impl Player {
    pub(super) fn is_committed(&self, index: Index, term: Term) -> bool {
        self.run.monitor().committed_term(index) == Some(term)
    }

    pub(super) fn has_entry(&self, log: &Log, index: Index, term: Term) -> bool {
        has_entry(log, index, term, self.run.monitor())
    }

    /// After a wipe, two entries can have the same index and term.
    pub(super) fn has_created_entry(&self, server: &ServerState, entry: &Created) -> bool {
        self.has_entry(&server.log, entry.index, entry.term)
            && server
                .log
                .get(entry.index)
                .is_none_or(|own| own.payload == entry.payload)
    }

    pub(super) fn range_of(&self, entry: &Created) -> EntryRange {
        EntryRange::single(entry.index, entry.term, Some(self.worded(entry)))
    }

    pub(super) fn report_on(&mut self, replication: &Replication) -> Played {
        let actor = replication.actor;
        match replication.subject {
            Subject::Operation(client, op) => self.report_on_operation(replication, client, op),
            Subject::Transfer(to) => self.report_on_transfer(replication, to),
            Subject::Delivery => Ok(Report::done(Headline::NothingFollows)),
            Subject::Log(..) | Subject::Change(_) => match self.entry_of(replication) {
                Some(entry) => self.report_on_entry(replication, entry),
                None if self.led_term(actor).is_some() => {
                    let mut report = Report::done(Headline::OnlyHeartbeats(actor));
                    report.account().reasons.push(Reason::EmptyLog);
                    Ok(report)
                }
                None => Ok(Report::new(
                    StepOutcome::Deposed(actor),
                    Headline::NoLongerLeads(actor),
                )),
            },
        }
    }

    fn report_on_transfer(&self, replication: &Replication, to: NodeId) -> Played {
        let Replication { actor, since, .. } = *replication;
        if let Some(term) = self.led_term(to).filter(|term| Some(*term) > replication.term) {
            let headline = Headline::HandsOver(actor, self.victory(to, term, 1));
            return Ok(Report::new(StepOutcome::Won(to, term), headline));
        }
        let kind = PacketKind::TimeoutNow;
        if self
            .world()
            .transits()
            .any(|transit| transit.is_held && transit.packet.kind() == kind)
        {
            return Ok(Report::new(
                StepOutcome::Halfway(kind),
                Headline::BeginsHandover(actor, to),
            ));
        }
        let mut report = Report::failed(Headline::TransferFails(to));
        if let Ok(tally) = self.tally(to, since, &replication.steering) {
            report.accounts.push(tally.lost_round());
            return Err(report);
        }
        // The player keeps no other messages.
        let is_sent = self.events[since..]
            .iter()
            .any(|event| matches!(event.event, Event::Sent { .. }));
        let is_ignored = self
            .notes(since)
            .any(|(id, note)| id == to && matches!(*note, Note::Ignored { from, .. } if from == actor));
        report.account().reasons.push(match (is_sent, is_ignored) {
            (true, true) => Reason::TimeoutNowIgnored(to),
            (true, false) => Reason::TimeoutNowLost(to),
            (false, _) if self.led_term(actor) != replication.term => Reason::StepsDownFirst(actor),
            (false, _) if self.enforces(Rule::TransferCaughtUp) => Reason::NotCaughtUp(actor, to),
            (false, _) => Reason::TimeoutNowLost(to),
        });
        Err(report)
    }

    /// Fails if a server that the author named did not get the entry from a leader that still leads.
    pub(super) fn report_on_entry(&self, replication: &Replication, (index, term): (Index, Term)) -> Played {
        let mut report = self.count_copies(replication, index, term);
        let lacks = |id| !self.has_received(id, index, term);
        report
            .account()
            .reasons
            .extend(self.deposing_reply(replication, &lacks));
        // A change need not reach a server that it removes.
        let is_removed = |id| {
            replication.members.is_member(id) && !self.topology.configuration(replication.actor).is_member(id)
        };
        let (actor, mut unheard) = (replication.actor, self.followers_in(replication));
        unheard.retain(|&id| {
            lacks(id)
                && (!self.reaches(id, actor)
                    || self.block(id, actor, PacketKind::AppendEntriesReply).is_some())
        });
        let missing = self.servers_where(&|id| {
            unheard.contains(&id) || replication.named.contains(&id) && lacks(id) && !is_removed(id)
        });
        if !missing.is_empty() && self.led_term(replication.actor) == replication.term {
            // The author has asked for it if `hold all` or `drop all` is in the way.
            let fails = missing
                .iter()
                .any(|id| replication.named.contains(id) && self.obstruction(actor, *id).is_none());
            report.account().reasons.push(Reason::NotStoredOn(missing));
            if let Some(&first) = unheard.first() {
                report.account().advice = self.wider_window(actor, first, index);
                report.account().reasons.push(Reason::AwaitsReply(actor, unheard));
            }
            if fails {
                report.outcome = StepOutcome::Failed;
                return Err(report);
            }
        }
        Ok(report)
    }

    /// A server that accepts entries from an old leader still deposes it.
    fn deposing_reply(&self, replication: &Replication, lacks: &dyn Fn(NodeId) -> bool) -> Option<Reason> {
        let actor = replication.actor;
        let term = self.term(actor);
        if self.enforces(Rule::StaleAppend)
            || !self
                .witness
                .asides
                .list
                .iter()
                .any(|(_, aside)| matches!(*aside, Aside::Deposed(id, _) if id == actor))
        {
            return None;
        }
        let replies = |id: &NodeId| !lacks(*id) && self.term(*id) == term && self.reaches(*id, actor);
        let follower = self.followers_in(replication).into_iter().find(replies)?;
        Some(Reason::RepliesWithTerm(follower, term))
    }

    /// If a follower lacks only this entry, one more message in flight would bring it.
    fn wider_window(&self, leader: NodeId, follower: NodeId, index: Index) -> Option<Advice> {
        let raft = self.world().raft(leader)?;
        let progress = raft
            .progress()
            .iter()
            .find(|progress| progress.server == follower)?;
        let is_next = self.has_received(follower, index.prev(), raft.log().term_at(index.prev())?);
        let is_waiting = progress.state() == ProgressState::Replicate && progress.match_index < index.prev();
        (is_next && is_waiting).then(|| Advice::Inflight(raft.config().inflight + 1))
    }

    pub(super) fn report_on_early_end(&self, replication: &Replication, until: Until) -> Box<Report> {
        let (mut index, term) = self.entry_of(replication).expect("the step has reached its end");
        let mut advice = None;
        if let (Subject::Change(after), Until::Committed) = (replication.subject, until) {
            let is_joint = |it: WordedPayload| matches!(it.payload, Payload::Configuration(members) if members.is_joint());
            if index > after.next() && self.payload(after.next(), term).is_some_and(is_joint) {
                advice = Some(Advice::StayJoint);
            }
            index = after.next();
        }
        let mut report = self.count_copies(replication, index, term);
        let (actor, followers) = (replication.actor, self.followers_in(replication));
        let knows = |id| {
            self.world()
                .raft(id)
                .is_some_and(|raft| raft.commit_index() >= index)
        };
        let account = report.account();
        account.advice = advice;
        let obstacle = match &account.headline {
            Headline::Entry { obstacle, .. } => obstacle.as_ref(),
            _ => None,
        };
        let is_acknowledged =
            |transit: &Transit<'_>| transit.packet.kind().is_reply() && transit.last_entry() >= index.0;
        match until {
            Until::Received => {
                let has_synced = |id| self.has_stored(id, index, term);
                let unsynced =
                    self.servers_where(&|id| self.has_received(id, index, term) && !has_synced(id));
                let synced = self.servers_where(&|id| followers.contains(&id) && has_synced(id));
                if !unsynced.is_empty()
                    && !matches!(obstacle, Some(Obstacle::Unsynced(told)) if *told == unsynced)
                {
                    account.reasons.push(Reason::Unsynced(unsynced));
                }
                if !synced.is_empty() {
                    account.reasons.push(Reason::Synced(synced));
                }
            }
            Until::Stored
                if !matches!(obstacle, Some(Obstacle::Unacknowledged(..)))
                    && self.arriving(&is_acknowledged).is_some() =>
            {
                account.reasons.push(Reason::AwaitsAcknowledgements(actor));
            }
            Until::Committed if !followers.is_empty() && self.servers_where(&knows) == [actor] => {
                account
                    .reasons
                    .retain(|reason| !matches!(reason, Reason::CommitUnannounced(_)));
                account.reasons.push(Reason::OnlyLeaderKnows(actor));
            }
            _ => {}
        }
        report
    }

    fn count_copies(&self, replication: &Replication, index: Index, term: Term) -> Box<Report> {
        let (cluster, payload) = (self.run.state(), self.payload(index, term));
        let leader = &cluster.servers[replication.actor.0 as usize - 1];
        // After a wipe, two entries can have the same index and term.
        let is_namesake = |log: &Log| matches!((log.get(index), leader.log.get(index)), (Some(one), Some(own)) if one.term == own.term && one != own);
        let has_it = |id: NodeId| {
            let log = &cluster.servers[id.0 as usize - 1].log;
            self.has_entry(log, index, term) && !is_namesake(log)
        };
        // With a rule off, a leader can commit another entry than the one that was committed first.
        let is_committed = self.is_committed(index, term)
            && !cluster.servers.iter().any(|server| is_namesake(&server.log))
            || leader.commit_index >= index && has_it(leader.id);
        let mut deciding = self.deciding(replication, index, is_committed).clone();
        let is_joint = deciding.is_joint();
        if !self.enforces(Rule::BothMajorities) {
            deciding.outgoing.clear();
        }
        let spread = EntrySpread {
            index,
            term,
            copies: deciding.all_voters().filter(|id| has_it(*id)).count() as u32,
            voters: deciding.all_voters().count() as u32,
            is_committed,
        };
        let obstacle = match is_committed {
            true => None,
            false if self.suffices(Rule::CommitMajority, &deciding, &has_it) => {
                self.why_uncommitted(replication, &spread, &deciding, &cluster)
            }
            false if !is_joint || !self.enforces(Rule::CommitMajority) => None,
            false if deciding.is_joint() => Some(Obstacle::BothMajorities),
            false => Some(Obstacle::NewMajority),
        };
        let headline = Headline::Entry {
            spread,
            payload: payload.clone(),
            obstacle,
            was_committed: is_committed
                && index <= self.before.committed
                && self.is_committed(index, term)
                && matches!(replication.subject, Subject::Log(..)),
            counts_all: spread.voters as usize == cluster.servers.len(),
        };
        let mut report = Report::new(StepOutcome::Entry(spread), headline);
        let reasons = &mut report.account().reasons;
        // An earlier commit owes nothing to these majorities.
        if deciding.is_joint() && !(is_committed && index <= self.before.committed) {
            let share = |voters: &[NodeId]| (voters.iter().filter(|id| has_it(**id)).count(), voters.len());
            reasons.push(Reason::JointCopies(MajorityCount {
                voters: share(&deciding.voters),
                outgoing: Some(share(&deciding.outgoing)),
                is_joint,
            }));
        }
        if let (Subject::Change(_), Some(Payload::Configuration(configuration))) =
            (replication.subject, payload.map(|worded| worded.payload))
        {
            reasons.extend(self.who_knows(configuration, replication, &spread));
        }
        report
    }

    /// The configuration of a membership change, and the servers that see it differently.
    fn who_knows(
        &self,
        new: Arc<Configuration>,
        replication: &Replication,
        entry: &EntrySpread,
    ) -> Vec<Reason> {
        let leader = replication.actor;
        if !entry.is_committed {
            let users = self.servers_where(&|id| *self.topology.configuration(id) == *new);
            let is_disputed = new
                .all_voters()
                .chain(replication.members.all_voters())
                .any(|id| !users.contains(&id));
            return vec![Reason::Members(new, is_disputed.then_some(users))];
        }
        let unaware = self.unaware_of(&new, leader);
        let knows = |id| {
            self.world()
                .raft(id)
                .is_some_and(|raft| raft.commit_index() >= entry.index)
        };
        let mut reasons = vec![Reason::Members(new, None)];
        if !unaware.is_empty() {
            reasons.push(Reason::NotInForce(unaware));
        } else if self.led_term(leader).is_none() && self.servers_where(&knows) == [leader] {
            reasons.push(Reason::CommitUnannounced(leader));
        }
        reasons
    }

    /// The voters of a leader's new configuration that do not use it.
    fn unaware_of(&self, configuration: &Configuration, leader: NodeId) -> Vec<NodeId> {
        self.servers_where(&|id| {
            id != leader
                && self.topology.is_up(id)
                && configuration.is_voter(id)
                && self.topology.configuration(id) != configuration
        })
    }

    /// The configuration whose voters have committed an entry in this step, or else the leader's.
    fn deciding<'s>(
        &'s self,
        replication: &'s Replication,
        index: Index,
        is_committed: bool,
    ) -> &'s Configuration {
        if is_committed
            && index > self.before.committed
            && let Some((_, configuration)) = self.commits.iter().find(|(through, _)| *through >= index)
        {
            return configuration;
        }
        match self.topology.is_up(replication.actor) {
            true => self.topology.configuration(replication.actor),
            false => &replication.members,
        }
    }

    /// Whether these voters are enough for a decision, under the rules that are on.
    pub(super) fn suffices(
        &self,
        decision: Rule,
        configuration: &Configuration,
        counts: &dyn Fn(NodeId) -> bool,
    ) -> bool {
        let rules = self.world().settings().rules;
        voter_lists(configuration, rules).all(|voters| {
            voters.iter().filter(|id| counts(**id)).count() >= needed_for(decision, voters.len(), rules)
        })
    }

    /// Why an entry that a majority has is not committed.
    fn why_uncommitted(
        &self,
        replication: &Replication,
        &EntrySpread { index, term, .. }: &EntrySpread,
        deciding: &Configuration,
        cluster: &ClusterState,
    ) -> Option<Obstacle> {
        let actor = replication.actor;
        if Some(term) < replication.term.max(self.led_term(actor)) && self.enforces(Rule::OwnTermCommit) {
            return Some(Obstacle::EarlierTerm);
        }
        if let Some(absence) = self.absence(actor) {
            return Some(Obstacle::Absent(actor, absence));
        }
        if self.led_term(actor).is_none() {
            return Some(Obstacle::SteppedDown(actor));
        }
        let has_it = |id: NodeId| {
            deciding.is_voter(id) && self.has_entry(&cluster.servers[id.0 as usize - 1].log, index, term)
        };
        let must_sync = |id| {
            self.enforces(if id == actor {
                Rule::SyncedOwnCopy
            } else {
                Rule::SyncedAck
            })
        };
        let unsynced = self.servers_where(&|id| {
            must_sync(id) && self.has_received(id, index, term) && !self.has_stored(id, index, term)
        });
        if !self.suffices(Rule::CommitMajority, deciding, &|id| {
            has_it(id) && !unsynced.contains(&id)
        }) {
            return Some(Obstacle::Unsynced(unsynced));
        }
        let progress = self.world().raft(actor)?.progress();
        let unheard = self.servers_where(&|id| {
            has_it(id)
                && progress
                    .iter()
                    .any(|known| known.server == id && known.match_index < index)
        });
        match (unheard.is_empty(), unsynced.is_empty()) {
            (false, _) => Some(Obstacle::Unacknowledged(actor, unheard)),
            (true, false) => Some(Obstacle::Unsynced(unsynced)),
            (true, true) => None,
        }
    }

    pub(super) fn payload(&self, index: Index, term: Term) -> Option<WordedPayload> {
        let found = self
            .created
            .iter()
            .rfind(|entry| (entry.index, entry.term) == (index, term))?;
        Some(self.worded(found))
    }

    fn worded(&self, entry: &Created) -> WordedPayload {
        WordedPayload {
            payload: entry.payload.clone(),
            words: entry.op.and_then(|op| self.world().words().get(op)),
        }
    }
}
