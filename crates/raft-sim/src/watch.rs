//! Shows what the trace leaves out: the exact state in which a server made a decision. Watching does not change a run.

use crate::World;
use crate::environment::RaftStep;
use crate::recorder::Remark;
use raft_core::{Duration, NodeId, Raft};
use raft_trace::{Packet, Seq};

impl World {
    /// Records the steps of this server from now on, if it runs the built-in Raft.
    pub fn watch(&mut self, server: NodeId) {
        self.env.watched = Some(server);
    }

    /// Takes the steps that the watched server has made since the last call.
    pub fn take_watched_steps(&mut self) -> Vec<RaftStep> {
        std::mem::take(&mut self.env.watched_steps.0)
    }

    /// The remark on an event of the last step.
    #[must_use]
    #[inline]
    pub fn remark(&self, event: Seq) -> Option<Remark> {
        let remarks = &self.env.recorder.remarks.0;
        let place = remarks.binary_search_by_key(&event, |(seq, _)| *seq).ok()?;
        Some(remarks[place].1)
    }

    /// The built-in Raft of a server that is up.
    #[must_use]
    pub fn raft(&self, server: NodeId) -> Option<&Raft> {
        self.servers[server.0 as usize - 1].raft()
    }

    /// All servers, up or not.
    pub fn server_ids(&self) -> impl Iterator<Item = NodeId> {
        self.servers.iter().map(|server| server.id)
    }

    /// How long a server's disk took for the batch of writes that it finished last.
    #[must_use]
    pub fn last_disk_batch(&self, server: NodeId) -> Duration {
        self.servers[server.0 as usize - 1].disk.last_batch
    }

    /// The messages that wait for a server's disk, oldest first, each with the event that the server responded to.
    pub fn waiting_for_disk(&self, server: NodeId) -> impl DoubleEndedIterator<Item = (&Packet, Seq)> {
        self.servers[server.0 as usize - 1].disk.waiting()
    }
}
