//! A summary of a state. The search follows only one of the runs with the same hash. This is a heuristic: the hash leaves out the contents
//! of messages and disks, among other things, so such runs can continue differently.

use raft_core::{Index, Term};
use raft_sim::World;
use raft_trace::{ClientState, InFlight, Outcome, ServerState, WorldTime};
use std::hash::{Hash, Hasher};

/// What later checks depend on, although the cluster may have forgotten it. It must be updated after every command.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct History {
    /// The last entry that any server has committed.
    committed: (Index, Term),
    /// The operations that have ended, each with whether it succeeded.
    answers: Vec<(u32, bool)>,
}

impl History {
    pub(super) fn follow(&mut self, world: &World) {
        let state = world.view();
        for server in &state.servers {
            let term = server.log.term_at(server.commit_index).unwrap_or_default();
            self.committed = self.committed.max((server.commit_index, term));
        }
        for (invocation, outcome) in state.clients.iter().filter_map(|client| client.last.as_ref()) {
            let answer = (invocation.op.0, matches!(outcome, Outcome::Ok { .. }));
            if !self.answers.contains(&answer) {
                self.answers.push(answer);
            }
        }
    }
}

/// The hash of a world whose election timers are far away.
pub(super) fn state_hash(world: &World, history: &History) -> u64 {
    let state = world.view();
    let now = world.now();
    let mut hasher = PortableHasher(0);
    history.hash(&mut hasher);
    for server in &state.servers {
        hash_server(server, now, &mut hasher);
    }
    for client in &state.clients {
        hash_client(client, &mut hasher);
    }
    for message in state.in_flight.iter() {
        hash_message(message, now, &mut hasher);
    }
    state.groups.hash(&mut hasher);
    hasher.finish()
}

fn hash_server(server: &ServerState, now: WorldTime, hasher: &mut PortableHasher) {
    (server.up, server.role as u8, server.term, server.voted_for).hash(hasher);
    (&server.log, server.commit_index, server.last_applied).hash(hasher);
    (&server.configuration, server.leader).hash(hasher);
    if let Some(timer) = &server.heartbeat_timer {
        timer.deadline.0.saturating_sub(now.0).hash(hasher);
    }
    for progress in &server.progress {
        (progress.next_index, progress.match_index).hash(hasher);
    }
}

fn hash_client(client: &ClientState, hasher: &mut PortableHasher) {
    client.current.as_ref().map(|current| current.op.0).hash(hasher);
}

fn hash_message(message: &InFlight, now: WorldTime, hasher: &mut PortableHasher) {
    (message.packet.from(), message.packet.to()).hash(hasher);
    message.arrives.0.saturating_sub(now.0).hash(hasher);
}

/// A hasher with the same results on every machine. The standard one differs between versions, and the size of `usize` between machines.
struct PortableHasher(u64);

impl Hasher for PortableHasher {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.write_u64(u64::from(*byte));
        }
    }

    fn write_u8(&mut self, n: u8) {
        self.write_u64(n.into());
    }

    fn write_u32(&mut self, n: u32) {
        self.write_u64(n.into());
    }

    fn write_u64(&mut self, n: u64) {
        let mixed = (self.0 ^ n).wrapping_mul(0x9e37_79b9_7f4a_7c15); // 2^64 / golden ratio
        self.0 = mixed ^ (mixed >> 32);
    }

    fn write_usize(&mut self, n: usize) {
        self.write_u64(n as u64);
    }

    fn write_isize(&mut self, n: isize) {
        self.write_u64(n as u64);
    }
}
