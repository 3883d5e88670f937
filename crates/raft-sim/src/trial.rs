//! What a copy of a world needs to try out what follows from its state. No scenario replays such a run.

use crate::World;
use crate::server::{OPERATOR, Server};
use raft_core::{Index, Input, NodeId, Role};
use raft_trace::{TraceEvent, WorldTime};

/// What a server did with a [probe](World::probe).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProbeResult {
    /// The server appended the probe to its log, at this index.
    Appended(Index),
    /// The server is not the leader, refuses writes, or has stopped.
    Refused,
    /// The process is paused or waits for its disk, so it has not seen the probe.
    Busy,
}

impl World {
    /// Drops the commands that are still to come, and the procedures that would give more. Faults, settings and loads stay.
    pub fn forget_later_commands(&mut self) {
        self.pending.clear();
        self.clear_script();
    }

    /// Lets a world go on although its scenario has ended.
    pub fn ignore_end(&mut self) {
        if self.ended() && self.refusal().is_none() {
            self.forget_later_commands();
            self.find_next();
        }
    }

    /// All servers that consider themselves leader, even if they are paused.
    pub fn leaders(&self) -> impl Iterator<Item = NodeId> {
        let leads = |server: &&Server| server.raft().is_some_and(|raft| raft.role() == Role::Leader);
        self.servers.iter().filter(leads).map(|server| server.id)
    }

    /// Hands a server a write that changes no key, and appends the events to `out`. The write comes from no client, so it cannot be
    /// lost on its way or wait behind other operations. The time must be one that [`World::act`] accepts.
    pub fn probe(&mut self, at: WorldTime, id: NodeId, out: &mut Vec<TraceEvent>) -> ProbeResult {
        let server = self.server(id);
        if server.is_paused() || server.is_blocked() {
            return ProbeResult::Busy;
        }
        let last_index = |world: &World| Some(world.raft(id)?.log().last_index());
        let before = last_index(self);
        self.intervene(at, out, &mut |world| {
            let write = Input::Propose {
                id: OPERATOR,
                command: raft_core::Command::new(&[]),
            };
            let cause = world.seq();
            world.servers[id.0 as usize - 1].step(write, cause, &mut world.env);
        });
        match last_index(self) {
            Some(index) if Some(index) > before => ProbeResult::Appended(index),
            _ => ProbeResult::Refused,
        }
    }
}
