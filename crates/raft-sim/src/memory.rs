//! Estimates how much memory a clone of a simulation needs for itself.
//!
//! The estimate only counts what a scenario can make large, so that it is fast. It must be the same on every machine,
//! so it uses fixed sizes that are slightly larger than those of a 64-bit machine. Entries in messages and writes and
//! the data of snapshots are counted in full although clones share them: by the next checkpoint, most of them have been
//! replaced.

use crate::World;
use raft_core::{Body, Log, Message, Write};
use raft_trace::Packet;

/// A message on its way or waiting for the disk, with its slot and its arrival.
const MESSAGE: u64 = 200;
/// A log entry in a message or a write.
const ENTRY: u64 = 48;
/// A write that is not durable yet.
const WRITE: u64 = 160;
/// A key in a server's store.
const KEY: u64 = 100;
/// An operation that a client has yet to begin.
const PENDING_OPERATION: u64 = 80;
/// A direction between two servers or clients.
const LINK: u64 = 32;
/// Clones share logs, except the newest entries. The monitor has a log for each one here, without the entries' content.
const LOG: u64 = 2_500;
/// A clone copies a pointer of 8 bytes for 1,024 entries, and the monitor another one.
const ENTRIES_PER_BYTE: u64 = 64;

impl World {
    /// An estimate, in bytes, of the memory that a clone needs once this simulation continues. It counts messages,
    /// writes, waiting requests and operations, the stores, the links, and the cost of sharing logs.
    #[must_use]
    #[inline]
    pub fn estimated_bytes(&self) -> u64 {
        let in_transit = self.env.network.in_flight();
        let messages: u64 = in_transit.map(|(in_transit, _)| packet(&in_transit.packet)).sum();
        let pending_operations: u64 = self
            .clients
            .iter()
            .map(|client| client.pending_operations() * PENDING_OPERATION)
            .sum();
        let servers = self.servers.iter().map(|server| {
            let disk = &server.disk;
            let writes: u64 = disk.pending().map(write).sum();
            let waiting: u64 = disk.waiting().map(|(waiting, _)| packet(waiting)).sum();
            let logs = log(&disk.durable().log) + server.log().map_or(0, log);
            writes + waiting + logs + server.keys() * KEY
        });
        let endpoints = (self.servers.len() + self.clients.len()) as u64;
        messages + pending_operations + servers.sum::<u64>() + endpoints * endpoints * LINK
    }
}

fn packet(packet: &Packet) -> u64 {
    match packet {
        Packet::Raft { message: said } => message(said),
        _ => MESSAGE,
    }
}

fn message(message: &Message) -> u64 {
    MESSAGE
        + match &message.body {
            Body::AppendEntries { entries, .. } => entries.len() as u64 * ENTRY,
            Body::InstallSnapshot { snapshot } => snapshot.data.len() as u64,
            _ => 0,
        }
}

fn write(write: &Write) -> u64 {
    let entries = write.append.as_ref().map_or(0, |append| append.entries.len());
    WRITE + entries as u64 * ENTRY
}

fn log(log: &Log) -> u64 {
    LOG + (log.last_index().0 - log.base().0.0) / ENTRIES_PER_BYTE
}
