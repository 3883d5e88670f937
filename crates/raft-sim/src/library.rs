//! The seam to a library that keeps its own timers and messages. The world gives it clocks, a network, disks and clients, and reads nothing of
//! what it sends or writes.

use raft_core::{Command, Instant, NodeId, Role, Term};
use raft_trace::{ClientId, EnvelopeId, OpId, WorldTime};
use std::fmt::Debug;

/// Runs all servers of one world. A world with a library must not be cloned.
pub trait Library: Debug {
    /// Tells a server what has happened. `now` is what its own clock shows, which begins at 0.
    fn call(&self, server: NodeId, at: WorldTime, now: Instant, stimulus: Stimulus<'_>) -> Reaction;

    /// The oldest reaction of this server that still waited takes effect: its write is on disk, and its messages have left. Returns the requests
    /// that it answers.
    fn confirm(&self, server: NodeId, at: WorldTime) -> Vec<(ClientId, OpId)>;
}

/// What happens to a server.
#[derive(Clone, Copy, Debug)]
pub enum Stimulus<'a> {
    /// It starts. Its disk has these of its writes, the oldest first.
    Start(&'a [Command]),
    /// The time has come for which it asked.
    Tick,
    /// The message in this envelope arrives.
    Message(EnvelopeId),
    /// A client wants to write.
    Command((ClientId, OpId), &'a Command),
    /// A client wants to read.
    Read((ClientId, OpId)),
    /// The operator asks for a snapshot.
    Snapshot,
    /// The disk has finished a batch, and the reactions that waited for it are confirmed.
    Synced,
}

/// What a server wants from the world.
#[derive(Clone, Debug, Default)]
pub struct Reaction {
    /// What to add to its disk.
    pub write: Option<Command>,
    /// Messages, each as its receiver and its envelope. They wait for all writes so far.
    pub send: Vec<(NodeId, EnvelopeId)>,
    /// When it wants its next tick, on its own clock.
    pub wake: Option<Instant>,
    /// Its role and term, if it has told them. The word `leader` in a command needs them.
    pub standing: Option<(Role, Term)>,
}
