//! Cluster membership changes (§6, thesis 4).
//!
//! A configuration is an entry in the log. A server uses the latest configuration in its log from the moment it is appended, whether or not
//! it is committed. If that entry is truncated, the server returns to the configuration before it.

use crate::{
    Change, ChangeRefusal, Configuration, Entry, Index, Log, Note, Output, Payload, Progress, ProposalId,
    Raft, Role, Rule, Snapshot,
};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// 100 %, in parts per million.
const MILLION: u128 = 1_000_000;

/// A configuration and its index in the log.
pub(crate) type ConfigurationEntry = (Index, Arc<Configuration>);

/// The configurations that a server starts with: the one in its snapshot, or `initial` if there is none, and those in its log.
pub(crate) fn configurations(
    initial: Configuration,
    snapshot: Option<&Snapshot>,
    log: &Log,
) -> Vec<ConfigurationEntry> {
    let first = match snapshot {
        Some(snapshot) => (snapshot.last_index, snapshot.configuration.clone()),
        None => (Index(0), Arc::new(initial)),
    };
    let mut all = Vec::from([first]);
    let (base, _) = log.base();
    all.extend(configuration_entries(base.next(), log.iter_from(base.next())));
    all
}

/// The configurations among these entries. The first entry has index `first`.
fn configuration_entries<'a>(
    first: Index,
    entries: impl Iterator<Item = &'a Entry>,
) -> impl Iterator<Item = ConfigurationEntry> {
    let indexes = (first.0..).map(Index);
    indexes
        .zip(entries)
        .filter_map(|(index, entry)| match &entry.payload {
            Payload::Configuration(configuration) => Some((index, configuration.clone())),
            _ => None,
        })
}

impl Raft {
    /// Handles an administrator's request for another configuration.
    pub(crate) fn change_membership(&mut self, id: ProposalId, change: &Change, out: &mut Vec<Output>) {
        let next = self.latest_configuration().1.changed(change);
        if let Some(because) = self.reason_to_refuse_change(change, &next) {
            out.push(Output::Note(Note::ChangeRefused { because }));
            let leader = self.leader.filter(|leader| *leader != self.id);
            out.push(Output::Refused { id, leader });
            return;
        }
        let (index, term) = (self.log.last_index().next(), self.term);
        let next = Arc::new(next);
        self.adopt(Vec::from([(index, next.clone())]), out);
        out.push(Output::Accepted { id, index, term });
        self.append_as_leader(Payload::Configuration(next), out);
    }

    /// Whether this server would accept the change now.
    #[must_use]
    pub fn accepts_change(&self, change: &Change) -> bool {
        let next = self.latest_configuration().1.changed(change);
        self.reason_to_refuse_change(change, &next).is_none()
    }

    /// The latest configuration, if this server knows that it is committed and no change is in progress.
    #[must_use]
    pub fn settled_configuration(&self) -> Option<&Configuration> {
        let (index, latest) = self.latest_configuration();
        let is_settled =
            *index <= self.commit_index && !latest.is_joint() && self.change_to_apply().is_none();
        is_settled.then_some(latest)
    }

    /// The conditions for a membership change. Returns the first one that is not met.
    fn reason_to_refuse_change(&self, change: &Change, next: &Configuration) -> Option<ChangeRefusal> {
        let (index, latest) = self.latest_configuration();
        let own_term = self.log.term_at(self.commit_index) == Some(self.term);
        let is_behind = |id| {
            self.progress
                .iter()
                .any(|p| p.server == id && !self.has_enough_to_vote(p.match_index))
        };
        let is_under_way = *index > self.commit_index || self.change_to_apply().is_some();
        if self.role != Role::Leader {
            Some(ChangeRefusal::NotLeader)
        } else if self.is_transferring() {
            Some(ChangeRefusal::HandingOver)
        } else if latest.is_joint() || (is_under_way && self.enforces(Rule::OneChangeAtATime)) {
            Some(ChangeRefusal::ChangeUnderWay)
        } else if !own_term && self.enforces(Rule::OwnTermChange) {
            Some(ChangeRefusal::NothingCommitted)
        } else if next.voters.is_empty() {
            Some(ChangeRefusal::NoVoters)
        } else if next == &**latest {
            Some(ChangeRefusal::NothingToChange)
        } else {
            match change {
                Change::AddVoter(id) if latest.learners.contains(id) && is_behind(*id) => self
                    .enforces(Rule::PromoteCaughtUp)
                    .then_some(ChangeRefusal::NotCaughtUp),
                _ => None,
            }
        }
    }

    /// Whether a learner whose log matches up to `match_index` may get a vote.
    fn has_enough_to_vote(&self, match_index: Index) -> bool {
        let share = |index: Index| u128::from(index.0) * MILLION;
        share(match_index) >= u128::from(self.commit_index.0) * u128::from(self.promotion_share)
    }

    /// Sets which share of the committed entries a learner needs before it can get a vote, in parts per million. etcd promotes a learner that
    /// has 90 %. By default it needs all of them, which a learner hardly reaches while clients write (thesis 4.2.1). The share is not stored:
    /// set it after each start.
    pub fn promote_learners_at(&mut self, share: u32) {
        self.promotion_share = share;
    }

    /// The last configuration in the log, and its index.
    pub(crate) fn latest_configuration(&self) -> &ConfigurationEntry {
        self.configurations
            .last()
            .expect("there is always a configuration")
    }

    /// The configuration as of the entry at `index`.
    pub(crate) fn configuration_at(&self, index: Index) -> Arc<Configuration> {
        let (_, configuration) = self.configuration_entry_at(index);
        configuration.clone()
    }

    /// The configuration as of the entry at `index`, and its own index.
    fn configuration_entry_at(&self, index: Index) -> &ConfigurationEntry {
        let mut backwards = self.configurations.iter().rev();
        let found = backwards.find(|(at, _)| *at <= index);
        found.unwrap_or(&self.configurations[0])
    }

    /// Adopts the configurations among these entries, which were just appended at `first`.
    pub(crate) fn adopt_from_entries(&mut self, first: Index, entries: &[Entry], out: &mut Vec<Output>) {
        if entries
            .iter()
            .any(|entry| matches!(entry.payload, Payload::Configuration(_)))
        {
            self.adopt(configuration_entries(first, entries.iter()).collect(), out);
        }
    }

    /// Adopts configurations that are appended to the log.
    fn adopt(&mut self, more: Vec<ConfigurationEntry>, out: &mut Vec<Output>) {
        self.configurations.extend(more);
        self.reconfigure(out);
    }

    /// Returns to an earlier configuration if the entries from `index` on, which were just truncated, contained the latest one.
    pub(crate) fn roll_back_configuration(&mut self, index: Index, out: &mut Vec<Output>) {
        if self.latest_configuration().0 >= index && self.enforces(Rule::RollBackConfiguration) {
            self.configurations.retain(|(at, _)| *at < index);
            self.reconfigure(out);
        }
    }

    /// Adopts the configuration of a snapshot that replaced the whole log.
    pub(crate) fn restore_configuration(&mut self, snapshot: &Snapshot, out: &mut Vec<Output>) {
        self.configurations = Vec::from([(snapshot.last_index, snapshot.configuration.clone())]);
        self.reconfigure(out);
    }

    /// Forgets all configurations before the one that is in force at `base`. They are no longer needed.
    pub(crate) fn forget_configurations(&mut self, base: Index) {
        let (kept, _) = *self.configuration_entry_at(base);
        self.configurations.retain(|(at, _)| *at >= kept);
    }

    /// The configuration that this server must use now, and its index.
    pub(crate) fn configuration_in_force(&self) -> &ConfigurationEntry {
        match self.changes_count_through() {
            Some(through) => self.configuration_entry_at(through),
            None if self.changes_count_when_committed() => self.configuration_entry_at(self.commit_index),
            None => self.latest_configuration(),
        }
    }

    /// Whether this server waits for the commit of a change, without the precautions in `applied_changes.rs`. That is unsafe.
    pub(crate) fn changes_count_when_committed(&self) -> bool {
        self.applied.is_none() && !self.enforces(Rule::EffectiveWhenAppended)
    }

    /// Switches to the configuration that is now in force.
    pub(crate) fn reconfigure(&mut self, out: &mut Vec<Output>) {
        let (index, configuration) = self.configuration_in_force().clone();
        if configuration == self.configuration {
            return;
        }
        self.configuration = configuration.clone();
        out.push(Output::Note(Note::ConfigurationChanged { index, configuration }));
        if self.role == Role::Leader {
            let next_index = self.log.last_index().next();
            let known = core::mem::take(&mut self.progress);
            let progress_of = |id| {
                let fresh = Progress::new(id, next_index, &self.configuration);
                match known.iter().find(|p| p.server == id).cloned() {
                    Some(mut known) => {
                        known.is_voter_in = fresh.is_voter_in;
                        known
                    }
                    None => fresh,
                }
            };
            self.progress = self.peers().map(progress_of).collect();
            for progress in &known {
                if !self.configuration.is_member(progress.server) {
                    self.record_removal(progress);
                }
            }
            self.start_round_for_returning_members();
        }
    }

    /// What a leader does when its latest configuration is committed. It completes a joint configuration (thesis 4.3) by returning the next
    /// configuration to append. It steps down if it is no longer a voter (thesis 4.2.2).
    pub(crate) fn on_configuration_committed(&mut self, out: &mut Vec<Output>) -> Option<Payload> {
        if self.role != Role::Leader {
            return None;
        }
        let (index, latest) = self.latest_configuration();
        if *index > self.commit_index || self.change_to_apply().is_some() {
            return None;
        }
        if latest.is_joint() {
            if !self.enforces(Rule::LeaveJoint) {
                return None;
            }
            let next = Arc::new(latest.without_outgoing());
            let index = self.log.last_index().next();
            self.adopt(Vec::from([(index, next.clone())]), out);
            return Some(Payload::Configuration(next));
        }
        if !latest.is_voter(self.id) {
            self.become_role(Role::Follower, self.term, out);
        }
        None
    }

    /// The committed entry that took this server's vote, as long as the log still has it. The host should take a snapshot then: it keeps the
    /// configuration as of its last entry. Without it, a server that restarts does not know that the entry is committed, starts elections in
    /// case its vote is still needed (thesis 4.2.2), and disrupts the others.
    #[must_use]
    pub fn lost_vote_at(&self) -> Option<Index> {
        if self.configurations.len() < 2 {
            return None;
        }
        let (index, committed) = self.configuration_entry_at(self.commit_index);
        let mut before = self.configurations.iter().take_while(|(at, _)| at < index);
        let lost = !committed.is_voter(self.id) && before.any(|(_, earlier)| earlier.is_voter(self.id));
        lost.then_some(*index)
    }

    /// Whether this server may start an election. It may if it is a voter. It also may if the change that removes it is not known to be
    /// committed, because its vote may still be needed (thesis 4.2.2).
    pub(crate) fn may_campaign(&self) -> bool {
        let (committed, _) = *self.configuration_entry_at(self.commit_index);
        let waiting = self.change_to_apply();
        if waiting == Some(committed) {
            return false; // it must apply this change first
        }
        let counts = |at: Index| at >= committed && Some(at) != waiting;
        let mut possible = self.configurations.iter().filter(|(at, _)| counts(*at));
        self.configuration.is_voter(self.id)
            || possible.any(|(_, configuration)| configuration.is_voter(self.id))
    }
}
