//! Compares the core with two other implementations of Raft, the crates `raft` (raft-rs) and `noraft`. Each one runs behind the same
//! small host.
//!
//! The tests check that the same schedules end in the same state. The program measures what each implementation costs.
#![forbid(unsafe_code)]

pub mod agree;
pub mod cases;
pub mod core;
pub mod network;
pub mod no_raft;
pub mod raft_rs;

use network::Outbox;

/// A client's command: 16 bytes.
pub type Command = [u8; 16];

/// The `n`th command. Number 0 stands for the no-op at the start of a term.
#[must_use]
pub fn command(n: u64) -> Command {
    let mut bytes = [0; 16];
    bytes[..8].copy_from_slice(&n.to_le_bytes());
    bytes
}

/// The number of a command.
#[must_use]
pub fn number(command: &[u8]) -> u64 {
    command
        .first_chunk()
        .map_or(0, |bytes| u64::from_le_bytes(*bytes))
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Durable {
    pub term: u64,
    pub voted_for: Option<u64>,
    /// The term and command of each entry, starting at index 1.
    pub log: Vec<(u64, u64)>,
}

/// The visible state of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct View {
    pub term: u64,
    pub leads: bool,
    pub commit: u64,
    /// The term and command of each entry, starting at index 1.
    pub log: Vec<(u64, u64)>,
    /// The sum of all commands that were applied.
    pub applied: u64,
}

/// An implementation behind the simplest correct host. Writes are durable at once. Commands are 16 bytes, are sent in messages and kept in
/// logs, and are applied by adding them up. There is no clock: the caller starts elections and heartbeats.
pub trait Server {
    type Message: Clone;
    const NAME: &'static str;
    /// Whether the implementation supports ReadIndex.
    const READS: bool = true;

    /// Starts one of the servers `1..=servers` from the contents of its disk.
    fn start(id: u64, servers: u64, durable: &Durable) -> Self;
    /// Crashes and restarts from its disk.
    fn restart(&mut self);
    /// The election timeout fires.
    fn campaign(&mut self, out: &mut Outbox<Self::Message>);
    /// Sends heartbeats if this server leads.
    fn beat(&mut self, out: &mut Outbox<Self::Message>);
    /// Proposes several commands together. A server that does not lead ignores them.
    fn propose(&mut self, commands: &[Command], out: &mut Outbox<Self::Message>);
    fn receive(&mut self, message: Self::Message, out: &mut Outbox<Self::Message>);
    /// A linearizable read by ReadIndex.
    fn read(&mut self, out: &mut Outbox<Self::Message>);
    /// How many reads could be answered so far.
    fn reads(&self) -> u64;
    fn commit(&self) -> u64;
    fn view(&self) -> View;
}
