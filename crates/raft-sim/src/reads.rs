//! Reads without a log entry that a server has not answered yet.

use raft_core::{Index, ReadId};
use raft_trace::{ClientId, OpId, Text};

/// Waiting reads, one for each operation.
#[derive(Clone, Debug, Default)]
pub(crate) struct PendingReads {
    waiting: Vec<Read>,
    /// How many reads there were, including those before restarts. So an answer to a read from before a crash matches
    /// no later read.
    asked: u64,
}

#[derive(Clone, Debug)]
struct Read {
    /// One id for each request of the operation, in ascending order. The answer to any of them will do, so a retry never delays a read.
    ids: Vec<ReadId>,
    client: ClientId,
    op: OpId,
    key: Text,
    /// The index up to which the log must be applied before the answer, once it is known.
    needs: Option<Index>,
}

impl PendingReads {
    /// Adds a request for a read. Forgets the client's other reads unless they are still `open`, so that they cannot pile up.
    pub(crate) fn ask(&mut self, (client, op): (ClientId, OpId), key: Text, open: &[OpId]) -> ReadId {
        let mut read = self.take(|read| read.op == op).unwrap_or(Read {
            ids: Vec::new(),
            client,
            op,
            key,
            needs: None,
        });
        self.waiting
            .retain(|other| other.client != client || open.binary_search(&other.op).is_ok());
        self.asked += 1;
        let id = ReadId(self.asked);
        read.ids.push(id);
        self.waiting.push(read);
        id
    }

    /// Records that this read can be answered once the log is applied up to `index`.
    pub(crate) fn ready(&mut self, id: ReadId, index: Index) {
        if let Some(read) = self
            .waiting
            .iter_mut()
            .find(|read| read.ids.binary_search(&id).is_ok())
        {
            read.needs.get_or_insert(index);
        }
    }

    /// Removes a read if its latest request was refused. Returns its client and operation.
    pub(crate) fn refuse(&mut self, id: ReadId) -> Option<(ClientId, OpId)> {
        let read = self.take(|read| read.ids.last() == Some(&id))?;
        Some((read.client, read.op))
    }

    /// Removes the next read that can be answered now that the log is applied up to `applied`. Returns its client,
    /// operation and key.
    pub(crate) fn next_due(&mut self, applied: Index) -> Option<((ClientId, OpId), Text)> {
        let read = self.take(|read| read.needs.is_some_and(|needs| needs <= applied))?;
        Some(((read.client, read.op), read.key))
    }

    /// Forgets all reads.
    pub(crate) fn crash(&mut self) {
        self.waiting.clear();
    }

    fn take(&mut self, which: impl Fn(&Read) -> bool) -> Option<Read> {
        let place = self.waiting.iter().position(which)?;
        Some(self.waiting.remove(place))
    }
}
