//! Tracks what each server has on its disk and what it keeps when it stops.

use super::MonitoredServer;
use super::chain::{ChainLink, HashChain};
use crate::surviving_writes;
use raft_core::{HardState, Index, Role, Write, WriteId};
use std::mem;

/// What a disk holds.
#[derive(Clone, Debug, Default)]
pub(super) struct Durable {
    pub(super) hard_state: HardState,
    pub(super) log: HashChain,
}

impl MonitoredServer {
    /// The process died. The server's state becomes the one that it would restart with.
    pub(super) fn crash(&mut self, committed: impl Fn(Index) -> Option<ChainLink>) {
        self.role = Role::Follower;
        let mut written = self.claimed.as_ref().unwrap_or(&self.durable).clone();
        for write in &self.pending {
            written.apply(write, &self.log, &committed);
        }
        let Durable { hard_state, log } = written;
        (self.term, self.voted_for) = (hard_state.term, hard_state.voted_for);
        self.log = log;
    }

    /// Whether the disk has this entry. If the server has chosen to sync later, what it has written counts until it loses power.
    pub(super) fn has_on_disk(&self, index: Index, link: ChainLink) -> bool {
        let written = self.claimed.as_ref().filter(|_| self.syncs_later);
        written.unwrap_or(&self.durable).log.get(index) == Some(link)
    }

    /// The disk of the stopped server is replaced by a backup.
    pub(super) fn restore_backup(&mut self, write: &Write, committed: impl Fn(Index) -> Option<ChainLink>) {
        let log = mem::take(&mut self.log);
        *self = MonitoredServer::default();
        self.durable.apply(write, &log, &committed);
        self.crash(committed);
    }

    pub(super) fn power_off(
        &mut self,
        through: WriteId,
        entries: u32,
        committed: impl Fn(Index) -> Option<ChainLink>,
    ) {
        let pending = mem::take(&mut self.pending);
        self.claimed = None;
        for write in surviving_writes(&pending, through, entries) {
            self.durable.apply(&write, &self.log, &committed);
        }
        self.crash(committed);
    }

    pub(super) fn sync(&mut self, through: WriteId, committed: impl Fn(Index) -> Option<ChainLink>) {
        if let Some(claimed) = self.claimed.take() {
            self.durable = claimed;
        }
        MonitoredServer::carry_out(
            &mut self.durable,
            &mut self.pending,
            through,
            &self.log,
            committed,
        );
    }

    /// The server relies on writes that are not synced.
    pub(super) fn claim(
        &mut self,
        through: WriteId,
        syncs_later: bool,
        committed: impl Fn(Index) -> Option<ChainLink>,
    ) {
        self.syncs_later = syncs_later;
        let claimed = self.claimed.get_or_insert_with(|| self.durable.clone());
        MonitoredServer::carry_out(claimed, &mut self.pending, through, &self.log, committed);
    }

    fn carry_out(
        held: &mut Durable,
        pending: &mut Vec<Write>,
        through: WriteId,
        memory: &HashChain,
        committed: impl Fn(Index) -> Option<ChainLink>,
    ) {
        let done = pending.iter().take_while(|write| write.id <= through);
        for write in pending.drain(..done.count()) {
            held.apply(&write, memory, &committed);
        }
    }
}

impl Durable {
    /// Mirrors [`raft_core::Durable::apply`]. Entries that a snapshot covers are taken from the log in memory if it
    /// holds them, or else from the committed entries.
    fn apply(&mut self, write: &Write, memory: &HashChain, committed: impl Fn(Index) -> Option<ChainLink>) {
        if let Some(hard_state) = write.hard_state {
            self.hard_state = hard_state;
        }
        if let Some(snapshot) = &write.snapshot {
            let (index, term) = (snapshot.last_index, snapshot.last_term);
            let same = memory.has(index, term);
            let known = |i| if same { memory.get(i) } else { committed(i) };
            self.log.compact(index, term, known);
        }
        if let Some(append) = &write.append {
            self.log.replace_from(append);
        }
    }
}
