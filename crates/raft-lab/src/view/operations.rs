//! The operations of the clients, with their results, for the [`Timeline`](super::Timeline).

use raft_core::{SharedVec, SortedMap};
use raft_trace::{ClientId, OpId, Operation, Outcome, Seq, Text, TraceEvent, WorldTime};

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
    /// Of the writes to its key that were acknowledged at its start: when the last one started.
    pub(crate) newest_write: Option<Seq>,
}

/// All operations, by number, which is also the order of their start.
#[derive(Clone, Debug, Default)]
pub(super) struct Operations {
    pub(super) all: SharedVec<Op>,
    /// For each key, when the last of its acknowledged writes started.
    newest_writes: SortedMap<Text, Seq>,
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
            newest_write: self.newest_writes.get(operation.key()).copied(),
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
            let newest = self
                .newest_writes
                .or_insert_with(op.operation.key(), || op.invoked_seq);
            *newest = op.invoked_seq.max(*newest);
        }
    }

    /// Whether a read is stale if it returns the value of the write `tag`. The definition is that of the table of reads.
    fn is_stale(&self, id: OpId, tag: Option<OpId>) -> bool {
        let op = |id: OpId| self.all.get(id.0.into());
        let read = op(id).filter(|read| read.operation.reads());
        read.and_then(|read| read.newest_write).is_some_and(|missed| {
            tag.is_none_or(|tag| {
                op(tag)
                    .and_then(|write| write.acknowledged)
                    .is_some_and(|seq| seq < missed)
            })
        })
    }
}
