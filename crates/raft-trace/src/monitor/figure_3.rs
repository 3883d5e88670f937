//! Checks the five properties of the paper's Figure 3.

use super::appended::Place;
use super::chain::first_difference;
use super::{Monitor, MonitoredServer, position};
use crate::Evidence;
use raft_core::{Append, Index, NodeId, Role, Snapshot, Term};

impl Monitor {
    pub(super) fn check_election_safety(&mut self, second: NodeId, term: Term) {
        match self.leaders.get(&term).copied() {
            None => {
                self.leaders.insert(term, second);
            }
            Some(first) if first != second => self.report(Evidence::TwoLeaders { term, first, second }),
            Some(_) => {}
        }
    }

    /// Leader Append-Only: a leader must not change its log at or before its last index.
    pub(super) fn check_leader_append_only(&mut self, id: NodeId, from: Index) {
        let MonitoredServer {
            role, term, ref log, ..
        } = *self.server(id);
        let last_index = log.last_index();
        if role == Role::Leader && from <= last_index {
            self.report(Evidence::LeaderRewrote {
                leader: id,
                term,
                from,
                last_index,
            });
        }
    }

    /// Log Matching: compares each appended entry with the first entry of the same index and term in any log.
    pub(super) fn check_log_matching(&mut self, id: NodeId, append: &Append) {
        let log = &self.servers[position(id)].log;
        let mut found = None;
        for (entry, index) in append.entries.iter().zip((append.first.0..).map(Index)) {
            let Some(link) = log.get(index) else { break };
            match self.appended.add(index, link, id) {
                Place::New => self.exactly_once.append(index, entry),
                Place::Same => {}
                Place::Other(other) => found = found.or(Some((index, link.term, other))),
            }
        }
        if let Some((index, term, other)) = found {
            self.report(Evidence::LogsDiffer {
                server: id,
                index,
                term,
                other,
            });
        }
    }

    /// Leader Completeness: a leader's log must contain every entry that was committed in earlier terms.
    pub(super) fn check_leader_completeness(&mut self, id: NodeId) {
        let MonitoredServer {
            role, term, ref log, ..
        } = self.servers[position(id)];
        if role != Role::Leader {
            return;
        }
        let must_hold = self.committed_through(Term(term.0.saturating_sub(1)));
        let differs = |i| log.get(i) != self.committed_at(i).map(|(link, _)| link);
        if !differs(must_hold) {
            return;
        }
        let index = first_difference(must_hold, differs);
        let in_term = self.committed_by.iter().find(|(_, through)| *through >= index);
        if let (Some((entry, by)), Some((committed_in, _))) = (self.committed_at(index), in_term) {
            self.report(Evidence::LeaderLacks {
                leader: id,
                term,
                index,
                entry_term: entry.term,
                committed_in: *committed_in,
                by,
            });
        }
    }

    /// State Machine Safety: the entries that a server commits up to `through` must be those that other servers
    /// committed. Returns whether they are.
    pub(super) fn check_state_machine_safety(&mut self, id: NodeId, through: Index) -> bool {
        let log = &self.servers[position(id)].log;
        let known = through.min(Index(self.committed.len()));
        let differs = |i| log.get(i) != self.committed_at(i).map(|(link, _)| link);
        if !differs(known) {
            return true;
        }
        let index = first_difference(known, differs);
        let term = log.get(index).map(|link| link.term);
        if let Some((first, other)) = self.committed_at(index) {
            self.report(Evidence::CommittedDiffers {
                server: id,
                index,
                term,
                other,
                other_term: first.term,
            });
        }
        false
    }

    /// State Machine Safety: a snapshot must end with a committed entry.
    pub(super) fn check_snapshot(&mut self, id: NodeId, snapshot: &Snapshot) {
        if let Some((first, other)) = self.committed_at(snapshot.last_index)
            && first.term != snapshot.last_term
        {
            self.report(Evidence::CommittedDiffers {
                server: id,
                index: snapshot.last_index,
                term: Some(snapshot.last_term),
                other,
                other_term: first.term,
            });
        }
    }
}
