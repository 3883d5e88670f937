//! The operations of the clients, with their results, for the [`Timeline`](super::Timeline).

use crate::stale_read::{self, NewestWrites};
use raft_core::SharedVec;
use raft_trace::{ClientId, OpId, Operation, Outcome, Seq, TraceEvent, WorldTime};

/// An operation of a client.
#[derive(Clone, Debug)]
pub(crate) struct Op {
    pub(crate) client: ClientId,
    pub(crate) operation: Operation,
    pub(crate) invoked_at: WorldTime,
    pub(crate) invoked_seq: Seq,
    pub(crate) returned: Option<(WorldTime, Outcome)>,
    /// Whether it is a read that missed an acknowledged write.
    pub(crate) stale: bool,
    /// The event that told the client of its success.
    acknowledged: Option<Seq>,
    /// For a read: when the write began that it must not miss.
    pub(crate) newest_write: Option<Seq>,
}

/// All operations, by number, which is also the order of their start.
#[derive(Clone, Debug, Default)]
pub(super) struct Operations {
    pub(super) all: SharedVec<Op>,
    newest_writes: NewestWrites<()>,
}

impl Operations {
    pub(super) fn invoked(&mut self, client: ClientId, operation: &Operation, event: &TraceEvent) {
        self.all.push(Op {
            client,
            operation: operation.clone(),
            invoked_at: event.at,
            invoked_seq: event.seq,
            returned: None,
            stale: false,
            acknowledged: None,
            newest_write: self.newest_writes.owed_to(operation).map(|write| write.invoked),
        });
    }

    pub(super) fn returned(&mut self, id: OpId, outcome: &Outcome, event: &TraceEvent) {
        let stale = matches!(outcome, Outcome::Ok { tag, .. } if self.is_stale(id, *tag));
        let Some(op) = self.all.get_mut(id.0.into()) else {
            return;
        };
        op.returned = Some((event.at, outcome.clone()));
        op.stale = stale;
        if matches!(outcome, Outcome::Ok { .. }) && !op.operation.reads() {
            op.acknowledged = Some(event.seq);
            self.newest_writes
                .acknowledge(op.operation.key(), op.invoked_seq, ());
        }
    }

    /// Whether an operation is a stale read if it returns the value of the write `tag`.
    fn is_stale(&self, id: OpId, tag: Option<OpId>) -> bool {
        let op = |id: OpId| self.all.get(id.0.into());
        let owed = op(id).and_then(|read| read.newest_write);
        owed.is_some_and(|owed| stale_read::is_stale(owed, tag, |write| op(write)?.acknowledged))
    }
}
