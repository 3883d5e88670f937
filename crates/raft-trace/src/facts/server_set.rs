//! Sets of servers as bits, which keep the frames of large clusters fast.

use crate::{ClusterState, ServerState};
use raft_core::NodeId;

/// A set of servers. Bit 1 stands for S1, and a cluster has at most 101 servers.
pub type ServerSet = u128;

/// The set of this one server.
#[inline]
#[must_use]
pub fn only(id: NodeId) -> ServerSet {
    ServerSet::checked_shl(1, id.0).unwrap_or(0) // a reader's program can name any server
}

/// Whether the server is in the set.
#[inline]
#[must_use]
pub fn contains(set: ServerSet, id: NodeId) -> bool {
    set & only(id) != 0
}

/// The servers of a cluster that meet a condition.
#[must_use]
pub fn servers_where(cluster: &ClusterState, condition: &dyn Fn(&ServerState) -> bool) -> ServerSet {
    let mut set = 0;
    for server in &cluster.servers {
        if condition(server) {
            set |= only(server.id);
        }
    }
    set
}
