//! Writes that a client was told had succeeded, and that the cluster has lost. A read that misses one is not merely stale.

use super::player::Player;
use super::report::Report;
use raft_core::{Log, Role};
use raft_scenario::{Aside, Headline};
use raft_trace::{ClientId, ClusterState, Event, OpId, Outcome, WordedOperation};

/// A `wait` with a load can lose hundreds of writes. The latest few make the point.
const MOST_TOLD: usize = 3;

#[derive(Clone)]
pub(super) struct AcknowledgedWrite {
    client: ClientId,
    operation: WordedOperation,
    /// Its position among the created entries.
    entry: usize,
    is_lost: bool,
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
        // After a retry, the answer can be about an earlier copy.
        let copies = || {
            (0..self.created.len())
                .rev()
                .filter(|place| self.created[*place].op == Some(op))
        };
        let committed =
            copies().find(|place| self.is_committed(self.created[*place].index, self.created[*place].term));
        Some(AcknowledgedWrite {
            client,
            operation: operation.clone(),
            entry: committed.or(copies().next())?,
            is_lost: false,
        })
    }

    /// The writes that this step has lost, or whose loss one of its reads has shown. Such a read is no longer called stale.
    pub(super) fn lost_writes(&mut self, report: &mut Report, asides: &mut [Aside]) -> Vec<Aside> {
        let (cluster, mut told) = (self.run.state(), Vec::new());
        for place in 0..self.writes.len() {
            let is_lost = self.is_lost(&self.writes[place], &cluster, true);
            if !std::mem::replace(&mut self.writes[place].is_lost, is_lost) && is_lost {
                told.push(place);
            }
        }
        let mut explain = |op: OpId, is_stale: &mut bool| {
            if *is_stale
                && let Some(place) = self.missed_by(op)
                && self.is_lost(&self.writes[place], &cluster, false)
            {
                *is_stale = false;
                told.retain(|other| *other != place);
                told.push(place);
            }
        };
        for account in &mut report.accounts {
            if let (Headline::Reads { is_stale, .. }, Some(op)) = (&mut account.headline, self.own_op) {
                explain(op, is_stale);
            }
        }
        for aside in asides {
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

    /// Whether no server has the write, or the latest leader has won a later term without it. Such a leader may yet be deposed, so without a
    /// read to show the loss, it must also have committed another entry in that place.
    fn is_lost(&self, write: &AcknowledgedWrite, cluster: &ClusterState, needs_commit: bool) -> bool {
        let created = &self.created[write.entry];
        let (index, term) = (created.index, created.term);
        let has_it = |log: &Log| match log.get(index) {
            Some(entry) => entry.term == term && entry.payload == created.payload,
            None => self.has_entry(log, index, term) || index < log.base().0 && !write.is_lost,
        };
        let latest = cluster.servers.iter().map(|server| server.term).max();
        !cluster.servers.iter().any(|server| has_it(&server.log))
            || cluster.servers.iter().any(|server| {
                server.role == Role::Leader
                    && Some(server.term) == latest
                    && server.term > term
                    && !has_it(&server.log)
                    && (!needs_commit || server.commit_index >= index)
            })
    }
}
