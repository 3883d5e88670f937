//! The order in which a client tries the servers.

use crate::environment::Environment;
use raft_core::NodeId;
use raft_trace::Protocol;

/// A server gets a second turn, because its first hint is often stale only until an election is over.
const TURNS: usize = 2;

/// The servers that a client has tried without a hint while it looks for the leader. It skips a server that has had its turns, until all have.
///
/// Taking the next server is not enough, because a hint can lead back. A learner or a removed server may never time out, and then names
/// its last leader for ever.
#[derive(Clone, Debug, Default)]
pub(crate) struct Rotation {
    tried: Vec<NodeId>,
}

impl Rotation {
    /// Picks the first server after `last` that has a turn left. That can be `last` itself only if it had too little time to answer.
    pub(crate) fn pick_after(&mut self, last: NodeId, was_cut_short: bool, env: &Environment) -> NodeId {
        let after = |steps: u32| NodeId((last.0 + steps - 1) % env.servers + 1);
        let mut servers = (1..env.servers + u32::from(was_cut_short)).map(after);
        let found = servers.find(|id| self.tried.iter().filter(|tried| *tried == id).count() < TURNS);
        // The coordinator of two-phase commit never changes, so a hint to it is never stale.
        if let Some(server) = found.filter(|_| env.protocol == Protocol::Raft) {
            return server;
        }
        self.tried.clear();
        after(1)
    }

    pub(crate) fn count_turn(&mut self, server: NodeId) {
        self.tried.push(server);
    }
}
