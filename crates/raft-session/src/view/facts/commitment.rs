//! Who has an entry, and why it is committed or not yet (§5.3, §5.4.2).

use super::cluster::Facts;
use super::quorum::Majority;
use raft_core::{Index, Log, NodeId, ProgressState, Rule, Term};
use raft_trace::server_set::{ServerSet, contains, only};
use raft_trace::{Monitor, ServerState};
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// The servers whose logs or snapshots have an entry.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct EntryCopies {
    /// All of them.
    pub holders: Vec<String>,
    /// Those that have synced it.
    pub on_disk: Vec<String>,
    /// Those that know that it is committed.
    pub informed: Vec<String>,
}

/// On what grounds a leader has committed an entry.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub enum CommitReason {
    /// It is of the leader's term, and a majority has it on disk.
    Majority,
    /// It is of an earlier term, and is committed together with a later entry of the leader's term.
    LaterEntry,
    /// The leader has counted the copies of an entry of an earlier term: the mistake of Figure 8.
    EarlierTermCounted,
    /// No majority has it on disk, so a rule is off or a disk has failed.
    TooFewCopies,
}

/// Why a server does not know that one of its entries is committed.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct Uncommitted {
    /// The first condition that fails.
    pub reason: UncommittedReason,
    /// The leader that decides what becomes of the entry.
    pub leader: Option<String>,
    /// If there is none: a server that still acts as leader, although a later term has begun.
    pub stale_leader: Option<String>,
    /// The voters that have the entry.
    pub copies: Vec<Majority>,
    /// The voters that have synced it, or that need not because a rule is off.
    pub synced: Vec<Majority>,
    /// The servers that know more, for `notTold` and `inSnapshot`.
    pub informed: Vec<String>,
    /// The voters that the leader waits for, for `tooFewCopies` and `notAcknowledged`.
    pub missing: Vec<MissingCopy>,
}

/// The conditions for a commit that can fail, in the order in which they are checked.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub enum UncommittedReason {
    /// Other servers know that it is committed.
    NotTold,
    /// The snapshot of another server covers its index.
    InSnapshot,
    /// The leader of a later term does not have it.
    Replaced,
    /// No majority has it.
    TooFewCopies,
    /// Nobody leads, or only a stale leader.
    NoLeader,
    /// The leader does not count the copies of an entry of an earlier term.
    EarlierTerm,
    /// No majority has synced it.
    NotSynced,
    /// The leader has not heard from a majority.
    NotAcknowledged,
    /// None fails: the leader can commit it in its next step.
    Ready,
}

/// A voter whose copy the leader cannot count yet.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct MissingCopy {
    /// The voter.
    pub server: String,
    /// `null` if it is only a matter of time.
    pub obstacle: Option<Obstacle>,
}

/// What keeps an entry from a voter, or its acknowledgement from the leader.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub enum Obstacle {
    /// The voter is down.
    Down,
    /// The network does not let the message pass.
    Unreachable,
    /// The voter is paused.
    Paused,
    /// The voter must receive a snapshot first.
    NeedsSnapshot,
}

impl Facts<'_> {
    /// Who has the entry of this term at this index.
    #[must_use]
    pub fn copies(&self, index: Index, term: Term) -> EntryCopies {
        let holders = self.holders(index, term);
        EntryCopies {
            holders: self.names(holders),
            on_disk: self.names(holders & self.synced_through(index)),
            informed: self.names(holders & self.committed_through(index)),
        }
    }

    /// Why a leader that has just raised its commit index regards this entry as committed. `None` if it does not have the entry.
    #[must_use]
    pub fn why_committed(&self, leader: NodeId, index: Index, term: Term) -> Option<CommitReason> {
        let (leader, holders) = (self.cluster.server(leader)?, self.holders(index, term));
        if !contains(holders, leader.id) {
            return None;
        }
        let on_disk = holders & self.synced_through(index);
        Some(
            if self
                .quorums()
                .lacking(&leader.configuration, on_disk, Rule::CommitMajority)
                != 0
            {
                CommitReason::TooFewCopies
            } else if term == leader.term {
                CommitReason::Majority
            } else if leader.log.term_at(leader.commit_index) == Some(leader.term) {
                CommitReason::LaterEntry
            } else {
                CommitReason::EarlierTermCounted
            },
        )
    }

    /// Why a server does not know that its entry is committed. `None` if it knows, has no such entry, or runs two-phase commit.
    #[must_use]
    pub fn why_uncommitted(&self, owner: NodeId, index: Index) -> Option<Uncommitted> {
        let owner = self.cluster.server(owner)?;
        if owner.two_phase.is_some() || index <= owner.commit_index {
            return None;
        }
        let term = owner.log.get(index)?.term;
        let leader = self.leader_for(index, term);
        let counter = self.configuration_of(leader);
        let holders = self.holders(index, term);
        let synced = holders & self.countable_through(index);
        let informed = holders & self.committed_through(index);
        let compacted = self.servers_where(&|server| server.log.base().0 >= index);
        let lacking = |counted| self.quorums().lacking(counter, counted, Rule::CommitMajority);
        let (reason, missing) = match leader {
            _ if informed & !compacted != 0 => (UncommittedReason::NotTold, 0),
            _ if compacted != 0 => (UncommittedReason::InSnapshot, 0),
            Some(leader) if term < leader.term && !contains(holders, leader.id) => {
                (UncommittedReason::Replaced, 0)
            }
            _ if lacking(holders) != 0 => (UncommittedReason::TooFewCopies, lacking(holders)),
            None => (UncommittedReason::NoLeader, 0),
            Some(leader) if term < leader.term && self.rules.enforces(Rule::OwnTermCommit) => {
                (UncommittedReason::EarlierTerm, 0)
            }
            _ if lacking(synced) != 0 => (UncommittedReason::NotSynced, 0),
            Some(leader) => match lacking(acknowledged(leader, index) | (synced & only(leader.id))) {
                0 => (UncommittedReason::Ready, 0),
                voters => (UncommittedReason::NotAcknowledged, voters & !only(leader.id)),
            },
        };
        Some(Uncommitted {
            leader: leader.map(|leader| leader.id.to_string()),
            stale_leader: self
                .leader()
                .filter(|_| leader.is_none())
                .map(|stale| stale.id.to_string()),
            copies: self.count(counter, holders),
            synced: self.count(counter, synced),
            informed: self.names(match reason {
                UncommittedReason::InSnapshot => compacted,
                _ => informed,
            }),
            missing: leader.map_or_else(Vec::new, |leader| self.missing(leader, missing, &reason)),
            reason,
        })
    }

    /// The leader that decides what becomes of this entry. `None` if that takes a new leader.
    pub(crate) fn leader_for(&self, index: Index, term: Term) -> Option<&ServerState> {
        let leader = self.leader().filter(|leader| leader.term >= term)?;
        let mut supporters = self
            .servers_where(&|server| server.term <= leader.term || !self.rules.enforces(Rule::StaleAppend));
        // A server may have acknowledged the leader's entry before it moved to a later term.
        supporters |= self.holders(index, leader.term);
        (self
            .quorums()
            .lacking(&leader.configuration, supporters, Rule::CommitMajority)
            == 0)
            .then_some(leader)
    }

    fn missing(
        &self,
        leader: &ServerState,
        voters: ServerSet,
        reason: &UncommittedReason,
    ) -> Vec<MissingCopy> {
        let mut missing = Vec::new();
        for voter in self
            .cluster
            .servers
            .iter()
            .filter(|server| contains(voters, server.id))
        {
            let progress = leader
                .progress
                .iter()
                .find(|progress| progress.server == voter.id);
            let obstacle = if *reason == UncommittedReason::NotAcknowledged {
                (!self.passes(voter.id, leader.id)).then_some(Obstacle::Unreachable)
            } else if !voter.up {
                Some(Obstacle::Down)
            } else if !self.passes(leader.id, voter.id) {
                Some(Obstacle::Unreachable)
            } else if voter.paused {
                Some(Obstacle::Paused)
            } else if progress.is_some_and(|progress| progress.state == ProgressState::Snapshot) {
                Some(Obstacle::NeedsSnapshot)
            } else {
                None
            };
            missing.push(MissingCopy {
                server: voter.id.to_string(),
                obstacle,
            });
        }
        missing
    }

    fn holders(&self, index: Index, term: Term) -> ServerSet {
        self.servers_where(&|server| has_entry(&server.log, index, term, self.monitor))
    }

    fn synced_through(&self, index: Index) -> ServerSet {
        self.servers_where(&|server| server.synced_index() >= index)
    }

    fn committed_through(&self, index: Index) -> ServerSet {
        self.servers_where(&|server| server.commit_index >= index)
    }

    /// The servers that do not wait for their disks any longer: these report the log as synced this far, or the rule is off.
    fn countable_through(&self, index: Index) -> ServerSet {
        let leader = self.leader().map(|leader| leader.id);
        self.synced_through(index)
            | self.servers_where(&|server| {
                let rule = if Some(server.id) == leader {
                    Rule::SyncedOwnCopy
                } else {
                    Rule::SyncedAck
                };
                !self.rules.enforces(rule) || server.claimed_index() >= Some(index)
            })
    }
}

/// Whether a log has this entry, itself or in its snapshot. A snapshot has only committed entries.
pub(crate) fn has_entry(log: &Log, index: Index, term: Term, monitor: &Monitor) -> bool {
    log.term_at(index) == Some(term) || index < log.base().0 && monitor.committed_term(index) == Some(term)
}

fn acknowledged(leader: &ServerState, index: Index) -> ServerSet {
    let followers = leader
        .progress
        .iter()
        .filter(|progress| progress.match_index >= index);
    followers.fold(0, |set, progress| set | only(progress.server))
}
