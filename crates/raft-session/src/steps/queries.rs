//! Small questions about the world and its messages.

use raft_core::{NodeId, Role, Term};
use raft_sim::World;
use raft_trace::{OpId, Packet};

/// The term of a server that considers itself the leader.
pub(super) fn led_term(world: &World, id: NodeId) -> Option<Term> {
    let raft = world.raft(id)?;
    (raft.role() == Role::Leader).then(|| raft.current_term())
}

/// The operation of a message between a client and a server.
pub(super) fn op_of(packet: &Packet) -> Option<OpId> {
    match packet {
        Packet::Request { op, .. } | Packet::Query { op, .. } | Packet::Response { op, .. } => Some(*op),
        _ => None,
    }
}
