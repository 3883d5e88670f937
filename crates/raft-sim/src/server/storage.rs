//! How a server uses its disk: when a batch of writes begins and ends, and what waits for it.

use super::Server;
use crate::disk::Synced;
use crate::environment::Environment;
use crate::recorder::Remark;
use crate::seeded_rng::Purpose;
use crate::wakeups::{Armed, Wakeup};
use raft_core::{Body, Duration, Entries, Index, Message, WriteId};
use raft_scenario::{DiskMode, Storage};
use raft_trace::{Event, Packet, Seq};

impl Server {
    /// Starts the disk's next batch if the disk is idle and has something to do, now or later.
    pub(super) fn begin_batch(&mut self, env: &mut Environment) {
        if !self.is_up() || self.disk.is_syncing() {
            return;
        }
        let now = env.recorder.at;
        let waits = self.disk.is_waiting();
        if waits && env.settings.storage != Storage::Blocking {
            return self.start_batch(env);
        }
        // A server that waits for its disk first handles everything else that is due at this moment, and the batch
        // takes the writes of all that: messages come before wakeups, and this wakeup is the server's last.
        let next = if waits {
            Some(now)
        } else {
            self.disk.sync_at(env.settings.sync_every)
        };
        if let Some(due) = next {
            let armed = Armed {
                due,
                since: now,
                cause: None,
            };
            env.wakeups.set(Wakeup::Disk(self.id), armed);
        }
    }

    fn start_batch(&mut self, env: &mut Environment) {
        if let Some(batch) = self.disk.begin_batch(env.recorder.at, env.settings.sync_every) {
            let (rng, settings) = (env.rng, &env.settings);
            let write = rng.delay(
                Purpose::Write,
                self.id.0,
                batch.number,
                *settings.write.of(self.id),
            );
            let fsync = match batch.syncs {
                true => rng.delay(
                    Purpose::Fsync,
                    self.id.0,
                    batch.number,
                    *settings.fsync.of(self.id),
                ),
                false => Duration(0),
            };
            env.arm(
                Wakeup::Disk(self.id),
                Duration(write.0 + fsync.0 + batch.stall.0),
                Some(batch.written),
            );
        }
    }

    /// The disk finished a batch, or the process gives it the next one.
    pub(crate) fn on_disk(&mut self, cause: Option<Seq>, env: &mut Environment) {
        if !self.disk.is_syncing() {
            if !self.is_paused() {
                self.start_batch(env);
                self.wait_for_disk(env);
            }
            return;
        }
        let lies = self.disk_lies(env);
        let Some((through, how)) = self.disk.finish_batch(lies, env.recorder.at) else {
            return;
        };
        let synced = env.record(cause, self.synced(through, how));
        match &self.halted {
            Some(_) => self.unblock(Some(through), synced, env),
            None => self.on_synced(through, synced, env),
        }
    }

    /// The process learns that its disk has synced.
    pub(super) fn on_synced(&mut self, through: WriteId, synced: Seq, env: &mut Environment) {
        while let Some((packet, trigger)) = self.disk.release(through) {
            if packet.kind().is_reply() {
                env.recorder.remark(Remark::Answers(trigger));
            }
            self.post(packet, synced, env);
        }
        self.on_durable(through, synced, env);
    }

    /// Stops the process if it must wait for its disk.
    fn wait_for_disk(&mut self, env: &mut Environment) {
        if env.settings.storage == Storage::Blocking && self.disk.is_syncing() {
            self.block(env);
        }
    }

    /// The way to use the disk may have changed during a batch.
    pub(super) fn follow_storage(&mut self, changed: Seq, env: &mut Environment) {
        if env.settings.storage != Storage::Blocking && self.is_blocked() {
            self.unblock(None, changed, env);
        }
        self.wait_for_disk(env);
    }

    /// Sends a message, unless it must wait for this server's own disk.
    pub(super) fn send(&mut self, message: Message, cause: Seq, env: &mut Environment) {
        let now = match env.settings.storage {
            Storage::WriteFirst => self.hold_new_entries(message, cause),
            Storage::Parallel | Storage::Blocking => Some(Packet::Raft { message }),
        };
        if let Some(packet) = now {
            self.post(packet, cause, env);
        }
    }

    /// Sends a packet when all writes so far are durable.
    pub(super) fn send_when_durable(&mut self, packet: Packet, cause: Seq, env: &mut Environment) {
        if let Some(packet) = self.disk.hold(packet, cause) {
            self.post(packet, cause, env);
        }
    }

    /// Holds a message until the entries in it are on this server's disk. Heartbeats do not wait: they name only entries
    /// that are there. A message that repeats waiting entries goes without them, as a heartbeat.
    fn hold_new_entries(&mut self, mut message: Message, cause: Seq) -> Option<Packet> {
        let (Some(through), Some(raft)) = (last_index(&message), self.process.raft()) else {
            return Some(Packet::Raft { message });
        };
        let (base, _) = raft.log().base();
        let on_disk = raft.synced_index().max(base);
        if through <= on_disk {
            return Some(Packet::Raft { message });
        }
        let waits = |(earlier, _): (&Packet, Seq)| match earlier {
            Packet::Raft { message: earlier } => {
                earlier.to == message.to && last_index(earlier) >= Some(through)
            }
            _ => false,
        };
        let is_heartbeat = matches!(&message.body, Body::AppendEntries { entries, .. } if entries.is_empty());
        if !is_heartbeat && !self.disk.waiting().any(waits) {
            return self.disk.hold(Packet::Raft { message }, cause);
        }
        if let Body::AppendEntries {
            prev_log_index,
            prev_log_term,
            entries,
            ..
        } = &mut message.body
        {
            *prev_log_index = on_disk.min(*prev_log_index);
            *prev_log_term = raft.log().term_at(*prev_log_index)?;
            *entries = Entries::NONE;
        }
        Some(Packet::Raft { message })
    }

    pub(super) fn disk_lies(&self, env: &Environment) -> bool {
        *env.settings.disk.of(self.id) == DiskMode::Lies
    }

    pub(super) fn disk_is_full(&self, env: &Environment) -> bool {
        *env.settings.disk.of(self.id) == DiskMode::Full
    }

    /// The event for a finished batch: synced, or only claimed to be.
    pub(super) fn synced(&self, through: WriteId, how: Synced) -> Event {
        let server = self.id;
        match how {
            Synced::Truly => Event::Synced { server, through },
            Synced::Claimed => Event::SyncClaimed { server, through },
            Synced::Later => Event::SyncPostponed { server, through },
        }
    }

    /// Stops the server after a failed write (fail-stop). The server must not send what depends on the write, and it
    /// cannot work without its disk.
    pub(super) fn give_up(&mut self, cause: Seq, env: &mut Environment) {
        let server = self.id;
        let full = env.record(cause, Event::DiskFull { server });
        self.crash(env);
        env.record(full, Event::Crashed { server });
    }
}

/// The last entry that an AppendEntries contains or names.
fn last_index(message: &Message) -> Option<Index> {
    match &message.body {
        Body::AppendEntries {
            prev_log_index,
            entries,
            ..
        } => Some(Index(prev_log_index.0 + entries.len() as u64)),
        _ => None,
    }
}
