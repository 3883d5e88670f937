//! Writes that a client was told had succeeded, and that the cluster has lost. A read that misses one is not merely stale.
//! With steps, both results and pictures follow this rule.

use super::player::{Created, Player};
use super::report::Report;
use super::witness::timeline::MomentNumber;
use raft_core::{Index, NodeId, Role, Term};
use raft_scenario::{Aside, Headline};
use raft_trace::server_set::{ServerSet, contains, only};
use raft_trace::{ClientId, ClusterState, Event, OpId, Outcome, ServerState, WordedOperation};

/// A `wait` with a load can lose hundreds of writes. The latest few make the point.
const MOST_TOLD: usize = 3;

#[derive(Clone)]
pub(super) struct AcknowledgedWrite {
    client: ClientId,
    op: OpId,
    operation: WordedOperation,
    /// The entry that the answer was about.
    index: Index,
    term: Term,
    /// Retries can create several entries. Any of them keeps the write.
    entries: Vec<Created>,
    /// The terms whose leaders were seen without it.
    missing_in: Vec<Term>,
    /// The servers with another entry of the same index and term, which takes two leaders in one term. A snapshot hides the difference.
    rivals: ServerSet,
    is_lost: bool,
}

impl AcknowledgedWrite {
    fn is_on(&self, server: &ServerState) -> bool {
        let (base, base_term) = server.log.base();
        self.entries.iter().any(|own| match server.log.get(own.index) {
            Some(entry) => entry.term == own.term && entry.payload == own.payload,
            None if own.index > base || contains(self.rivals, server.id) => false,
            None if own.term == base_term => true,
            // A snapshot has what the leader of its last term had.
            None => own.index < base && own.term < base_term && !self.missing_in.contains(&base_term),
        })
    }

    /// The leaders of the latest term, if all of them lack the write.
    fn leaders_without<'a>(&self, cluster: &'a ClusterState) -> Vec<&'a ServerState> {
        let latest = cluster.servers.iter().map(|server| server.term).max();
        let mut found = Vec::new();
        for leader in leaders(cluster).filter(|leader| Some(leader.term) == latest) {
            if self.is_on(leader) {
                return Vec::new();
            }
            found.push(leader);
        }
        found
    }

    /// Terms never fall along a log, so a committed entry of a later term rules the write out even from a lower index.
    fn is_ruled_out_by(&self, leader: &ServerState) -> bool {
        leader.commit_index >= self.index || leader.log.term_at(leader.commit_index) > Some(self.term)
    }

    /// A write is lost if no server has it, or if the latest leader has committed an entry that rules it out. An election alone does not
    /// lose it, because the winner may yet be deposed. It stays lost until a later leader has it.
    fn update(&mut self, cluster: &ClusterState) {
        for leader in leaders(cluster) {
            if !self.is_on(leader) && !self.missing_in.contains(&leader.term) {
                self.missing_in.push(leader.term);
            }
        }
        for server in &cluster.servers {
            if self.index > server.log.base().0 {
                self.rivals &= !only(server.id);
                if server.log.term_at(self.index) == Some(self.term) && !self.is_on(server) {
                    self.rivals |= only(server.id);
                }
            }
        }
        if self.is_lost {
            self.is_lost = !leaders(cluster)
                .any(|leader| self.is_on(leader) && self.missing_in.iter().all(|term| *term <= leader.term));
        } else {
            self.is_lost = !cluster.servers.iter().any(|server| self.is_on(server))
                || self
                    .leaders_without(cluster)
                    .iter()
                    .any(|leader| self.is_ruled_out_by(leader));
        }
    }
}

fn leaders(cluster: &ClusterState) -> impl Iterator<Item = &ServerState> {
    cluster
        .servers
        .iter()
        .filter(|server| server.role == Role::Leader)
}

impl Player {
    pub(super) fn acknowledged_write(&self, event: &Event) -> Option<AcknowledgedWrite> {
        let Event::Returned {
            client,
            op,
            outcome: Outcome::Ok { .. },
        } = *event
        else {
            return None;
        };
        let (.., operation) = self.witness.open.iter().find(|(_, open, _)| *open == op)?;
        if operation.reads() {
            return None;
        }
        let entries: Vec<Created> = self
            .created
            .iter()
            .filter(|entry| entry.op == Some(op))
            .cloned()
            .collect();
        // After a retry, the answer can be about an earlier entry.
        let committed = entries
            .iter()
            .rfind(|entry| self.is_committed(entry.index, entry.term));
        let &Created { index, term, .. } = committed.or(entries.last())?;
        // If an earlier entry had the same index and term, the existing snapshots have that one.
        let is_first = self
            .created
            .iter()
            .find(|entry| (entry.index, entry.term) == (index, term))?
            .op
            == Some(op);
        Some(AcknowledgedWrite {
            client,
            op,
            operation: operation.clone(),
            index,
            term,
            entries,
            missing_in: Vec::new(),
            rivals: if is_first { 0 } else { ServerSet::MAX },
            is_lost: false,
        })
    }

    /// The latest write that these servers lose if their disks are wiped now.
    pub(super) fn copy_on(&self, wiped: &[NodeId]) -> Option<Aside> {
        let cluster = self.run.state();
        for entry in self.created.iter().rev() {
            let has_it = |id| {
                cluster
                    .server(id)
                    .is_some_and(|server| self.has_created_entry(server, entry))
            };
            let losers = self.servers_where(&|id| wiped.contains(&id) && has_it(id));
            if !losers.is_empty()
                && entry
                    .op
                    .and_then(|op| self.operation(op))
                    .is_some_and(|operation| !operation.reads())
            {
                let others = self.servers_where(&|id| !wiped.contains(&id) && has_it(id));
                return Some(Aside::LosesCopy(losers, self.range_of(entry), others));
            }
        }
        None
    }

    /// All writes that are lost after the last step, in ascending order.
    pub(super) fn lost_so_far(&self) -> Vec<OpId> {
        let mut lost = Vec::new();
        for write in self.writes.iter().filter(|write| write.is_lost) {
            lost.insert(lost.partition_point(|op| *op < write.op), write.op);
        }
        lost
    }

    /// The writes that this step has lost, or whose loss one of its reads has shown. Such a read is no longer called stale.
    pub(super) fn lost_writes(
        &mut self,
        report: &mut Report,
        asides: &mut [(MomentNumber, Aside)],
    ) -> Vec<Aside> {
        let (cluster, mut told) = (self.run.state(), Vec::new());
        for (place, write) in self.writes.iter_mut().enumerate() {
            let was_lost = write.is_lost;
            write.update(&cluster);
            if write.is_lost && !was_lost {
                told.push(place);
            }
        }
        let own_op = self.own_op;
        let mut explain = |op: OpId, is_stale: &mut bool| {
            if *is_stale
                && let Some(place) = self.missed_by(op)
                && (self.writes[place].is_lost || !self.writes[place].leaders_without(&cluster).is_empty())
            {
                *is_stale = false;
                self.writes[place].is_lost = true;
                told.retain(|other| *other != place);
                told.push(place);
            }
        };
        for account in &mut report.accounts {
            if let (Headline::Reads { is_stale, .. }, Some(op)) = (&mut account.headline, own_op) {
                explain(op, is_stale);
            }
        }
        for (_, aside) in asides {
            if let Aside::Answered { op, is_stale, .. } = aside {
                explain(*op, is_stale);
            }
        }
        let latest = told[told.len().saturating_sub(MOST_TOLD)..]
            .iter()
            .map(|place| &self.writes[*place]);
        latest
            .map(|write| Aside::WriteLost(write.client, write.operation.clone()))
            .collect()
    }

    /// The latest write to the key of a read.
    fn missed_by(&self, read: OpId) -> Option<usize> {
        let key = self.operation(read)?.key();
        self.writes
            .iter()
            .rposition(|write| write.operation.operation.key() == key)
    }
}
