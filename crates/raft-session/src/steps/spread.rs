//! The result of a step that replicates: how far its entry has spread.

use super::activity::{Replication, Subject};
use super::player::Player;
use super::report::{Played, Report};
use raft_core::{Index, Log, NodeId, Payload, Rule, Term};
use raft_scenario::{EntrySpread, Headline, Obstacle, Reason, StepOutcome, Until, Victory};
use raft_trace::{PacketKind, is_quorum};

impl Player {
    pub(super) fn is_committed(&self, index: Index, term: Term) -> bool {
        self.run.monitor().committed_term(index) == Some(term)
    }

    pub(super) fn has_entry(&self, log: &Log, index: Index, term: Term) -> bool {
        log.term_at(index) == Some(term) || index < log.base().0 && self.is_committed(index, term)
    }

    pub(super) fn report_on(&mut self, replication: &Replication) -> Played {
        let actor = replication.actor;
        match replication.subject {
            Subject::Operation(client, op) => self.report_on_operation(replication, client, op),
            Subject::Transfer(to) => match self.led_term(to) {
                Some(term) if Some(term) > replication.term => Ok(Report::new(
                    StepOutcome::Won(to, term),
                    Headline::HandsOver(
                        actor,
                        Victory {
                            server: to,
                            term,
                            attempts: 1,
                        },
                    ),
                )),
                _ if self
                    .world()
                    .transits()
                    .any(|transit| transit.is_held && transit.packet.kind() == PacketKind::TimeoutNow) =>
                {
                    Ok(Report::new(
                        StepOutcome::Halfway(PacketKind::TimeoutNow),
                        Headline::BeginsHandover(actor, to),
                    ))
                }
                _ => Err(Report::failed(Headline::TransferFails(to))),
            },
            Subject::Delivery => Ok(Report::done(Headline::NothingFollows)),
            Subject::Log(..) | Subject::Change(_) => match self.entry_of(replication) {
                Some(entry) => self.report_on_entry(replication, entry),
                None if self.led_term(actor).is_some() => Ok(Report::done(Headline::OnlyHeartbeats(actor))),
                None => Ok(Report::new(
                    StepOutcome::Deposed(actor),
                    Headline::NoLongerLeads(actor),
                )),
            },
        }
    }

    /// Fails if a server that the author named did not get the entry from a leader that still leads.
    pub(super) fn report_on_entry(&self, replication: &Replication, (index, term): (Index, Term)) -> Played {
        let mut report = self.count_copies(replication, index, term);
        let lacks = |id| {
            self.world()
                .raft(id)
                .is_none_or(|raft| !self.has_entry(raft.log(), index, term))
        };
        // A change need not reach a server that it removes.
        let is_removed = |id| {
            replication.members.is_member(id) && !self.topology.configuration(replication.actor).is_member(id)
        };
        let missing =
            self.servers_where(&|id| replication.named.contains(&id) && lacks(id) && !is_removed(id));
        if !missing.is_empty() && self.led_term(replication.actor) == replication.term {
            report.outcome = StepOutcome::Failed;
            report.account().reasons.push(Reason::DoesNotReach(missing));
            return Err(report);
        }
        Ok(report)
    }

    pub(super) fn report_on_early_end(&self, replication: &Replication, until: Until) -> Box<Report> {
        let (mut index, term) = self.entry_of(replication).expect("it is stored or committed");
        if let (Subject::Change(after), Until::Committed) = (replication.subject, until) {
            index = after.next();
        }
        let mut report = self.count_copies(replication, index, term);
        let (actor, followers) = (replication.actor, self.followers_in(replication));
        let knows = |id| {
            self.world()
                .raft(id)
                .is_some_and(|raft| raft.commit_index() >= index)
        };
        if until == Until::Stored
            && self
                .arriving(&|transit| transit.packet.kind().is_reply() && transit.last_entry() >= index.0)
                .is_some()
        {
            report
                .account()
                .reasons
                .push(Reason::AwaitsAcknowledgements(actor));
        } else if until == Until::Committed && !followers.is_empty() && self.servers_where(&knows) == [actor]
        {
            report.account().reasons.push(Reason::OnlyLeaderKnows(actor));
        }
        report
    }

    fn count_copies(&self, replication: &Replication, index: Index, term: Term) -> Box<Report> {
        let (cluster, mut change) = (self.run.state(), None);
        if let (Subject::Change(_), Some(Payload::Configuration(configuration))) =
            (replication.subject, self.payload(index, term))
        {
            change = Some(configuration);
        }
        // The voters that decide on this entry.
        let deciding = match change {
            Some(configuration) if !self.world().settings().changes_when_applied => &**configuration,
            _ => &replication.members,
        };
        let voters: Vec<NodeId> = deciding.all_voters().collect();
        let has_it = |id: &&NodeId| self.has_entry(&cluster.servers[id.0 as usize - 1].log, index, term);
        // With a rule off, a leader can commit another entry than the one that was committed first.
        let leader = &cluster.servers[replication.actor.0 as usize - 1];
        let entry = EntrySpread {
            index,
            term,
            copies: voters.iter().filter(has_it).count() as u32,
            voters: voters.len() as u32,
            is_committed: self.is_committed(index, term)
                || leader.commit_index >= index && has_it(&&leader.id),
        };
        let mut obstacle = None;
        let has_majority = is_quorum(deciding, |id| has_it(&&id));
        if !entry.is_committed
            && has_majority
            && Some(term) < replication.term
            && self.world().settings().rules.enforces(Rule::OwnTermCommit)
        {
            obstacle = Some(Obstacle::EarlierTerm);
        } else if !entry.is_committed && !has_majority && deciding.is_joint() {
            obstacle = Some(Obstacle::BothMajorities);
        }
        let payload = self.payload(index, term).cloned();
        let mut report = Report::new(
            StepOutcome::Entry(entry),
            Headline::Entry {
                spread: entry,
                payload,
                obstacle,
            },
        );
        if let Some(configuration) = change {
            report
                .account()
                .reasons
                .push(Reason::Members(configuration.clone()));
            let is_unaware = |id| {
                self.topology.is_up(id)
                    && configuration.is_voter(id)
                    && self.topology.configuration(id) != &**configuration
            };
            let unaware = self.servers_where(&|id| id != replication.actor && is_unaware(id));
            if entry.is_committed && !unaware.is_empty() {
                report.account().reasons.push(Reason::NotInForce(unaware));
            }
        }
        report
    }

    pub(super) fn payload(&self, index: Index, term: Term) -> Option<&Payload> {
        let found = self
            .created
            .iter()
            .rfind(|entry| (entry.index, entry.term) == (index, term));
        found.map(|entry| &entry.payload)
    }
}
