//! `set membership when-applied`: the server tells Raft which changes of members it has applied, and stores that.

use super::Server;
use crate::environment::Environment;
use raft_core::{Index, Log, Payload, Raft, Term};
use raft_trace::Seq;

/// The entry of the last change that a server has applied. Real systems store it with their state machine.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct AppliedChange {
    pub(crate) index: Index,
    pub(crate) term: Term,
}

impl Server {
    /// The changes up to this index count on a server with this log. `None`: they count when they are appended.
    pub(super) fn changes_count_through(&self, log: &Log, env: &Environment) -> Option<Index> {
        let AppliedChange { index, term } = self.applied_change;
        // A disk can lose the entry.
        let stored = Some(index).filter(|index| log.term_at(*index) == Some(term));
        let through = stored.unwrap_or_default().max(env.appended_changes_end);
        env.settings.changes_when_applied.then_some(through)
    }

    /// The index of the last change in this server's log, or else of the end of its snapshot.
    pub(crate) fn last_change(&self) -> Index {
        let log = self.disk.written().log;
        let mut index = log.last_index();
        while log
            .get(index)
            .is_some_and(|entry| !matches!(entry.payload, Payload::Configuration(_)))
        {
            index = index.prev();
        }
        index
    }

    /// Lets Raft use the changes that the state machine has applied by now.
    pub(super) fn use_applied_changes(&mut self, cause: Seq, env: &mut Environment) {
        while let Some(index) = self.process.raft().and_then(Raft::change_to_apply)
            && index <= self.last_applied
            && let Some(term) = self.log().and_then(|log| log.term_at(index))
        {
            self.applied_change = AppliedChange { index, term };
            self.configure_raft(cause, env);
        }
    }
}
