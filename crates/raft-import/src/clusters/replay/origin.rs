//! The snapshot with which a simulated cluster begins. etcd/raft advises one at index 1, which holds the members.
//!
//! No server ever shows its entries, so no-ops stand for them. A trace gets none, because it may begin in the middle of a run.

use super::Cluster;
use crate::lines::log_change::Change;
use crate::lines::row::RowState;
use raft_core::{Entry, Payload, Term};

/// Each entry takes memory, so a longer snapshot stays unknown.
const LONGEST: u64 = 10_000;

impl Cluster<'_> {
    /// Gives a server the entries of the first snapshot, if it has this snapshot and no log yet. Returns whether it did.
    pub(super) fn fill_origin(&mut self, at: usize, state: &RowState) -> bool {
        if !self.context.is_simulated || !self.servers[at].log.is_empty() {
            return false;
        }
        let base = state
            .list()
            .and_then(|list| self.context.style.base(&list.bounds));
        if self.servers.iter().all(|server| server.log.is_empty()) {
            self.origin = base.filter(|(index, _)| *index <= LONGEST);
        }
        if let Some((index, term)) = base.filter(|_| base == self.origin) {
            let (term, payload) = (Term(term), Payload::Noop);
            let new = vec![Entry { term, payload }; index as usize];
            self.write(at, None, &Change { kept: 0, new });
        }
        !self.servers[at].log.is_empty()
    }
}
