//! Followers that send the requests of clients on to the leader, and the answers back, as CockroachDB and Consul do.

use super::Server;
use crate::environment::Environment;
use raft_core::{Command, NodeId};
use raft_trace::{ClientId, OpId, Packet, Reply, Seq};
use std::sync::Arc;

impl Server {
    /// Sends a client's request on to the leader.
    pub(super) fn forward(
        &self,
        to: NodeId,
        (client, op): (ClientId, OpId),
        command: Command,
        cause: Seq,
        env: &mut Environment,
    ) {
        let request = Packet::Request {
            from: client,
            to: self.id,
            op,
            command,
        };
        self.send_forwarded(to, request, cause, env);
    }

    pub(super) fn send_forwarded(&self, to: NodeId, packet: Packet, cause: Seq, env: &mut Environment) {
        let (from, packet) = (self.id, Arc::new(packet));
        env.send(Packet::Forwarded { from, to, packet }, cause);
    }

    /// Another server has sent on a client's request or the answer to one. A request is not sent on a second time: if this server does not
    /// lead, it refuses.
    pub(crate) fn on_forwarded(&mut self, by: NodeId, packet: &Packet, cause: Seq, env: &mut Environment) {
        match packet {
            Packet::Request {
                from, op, command, ..
            } => {
                self.forwarders.insert((*from, *op), by);
                self.propose((*from, *op), command, cause, env);
            }
            Packet::Query {
                from, op, key, mode, ..
            } => {
                self.forwarders.insert((*from, *op), by);
                self.read((*from, *op), key.clone(), *mode, cause, env);
            }
            Packet::Response { to, op, reply, .. } => self.respond((*to, *op), reply.clone(), cause, env),
            _ => {}
        }
    }

    /// Answers a client, through the follower that has sent its request on.
    pub(super) fn respond(
        &mut self,
        (to, op): (ClientId, OpId),
        reply: Reply,
        cause: Seq,
        env: &mut Environment,
    ) {
        let from = self.id;
        let answer = Packet::Response { from, to, op, reply };
        match self.forwarders.remove(&(to, op)) {
            Some(follower) => self.send_forwarded(follower, answer, cause, env),
            None => _ = env.send(answer, cause),
        }
    }
}
