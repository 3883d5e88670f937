//! Checks Quorum Durability: a committed entry is on the disks of a majority when it is committed, and stays there
//! (thesis 3.8). What a server has written but syncs later counts as long as the server has power.

use super::chain::ChainLink;
use super::{MonitoredServer, position};
use crate::{Event, Evidence};
use raft_core::{Configuration, Index, NodeId};
use std::sync::Arc;

/// Tracks which disks hold the last committed entry, and with it all entries before.
#[derive(Clone, Debug, Default)]
pub(super) struct QuorumDurability {
    /// The last entry that any server committed.
    committed: (Index, ChainLink),
    /// The configuration whose majority committed it.
    configuration: Arc<Configuration>,
    /// The servers whose disks hold it.
    held: ServerSet,
}

impl QuorumDurability {
    /// The highest committed index.
    pub(super) fn committed(&self) -> Index {
        self.committed.0
    }

    pub(super) fn configuration(&self) -> &Arc<Configuration> {
        &self.configuration
    }

    /// Records that `server` was the first to commit this entry, using this configuration.
    pub(super) fn commit(
        &mut self,
        server: NodeId,
        committed: (Index, ChainLink),
        configuration: Arc<Configuration>,
        servers: &[MonitoredServer],
    ) -> Option<Evidence> {
        self.committed = committed;
        self.configuration = configuration;
        self.check_all_disks(servers);
        let (disks, unsynced, voters) = self.minority(servers)?;
        let index = committed.0;
        Some(Evidence::NotOnDisks {
            server,
            index,
            disks,
            unsynced,
            voters,
        })
    }

    /// Checks the disk of a server that stopped.
    pub(super) fn stop(&mut self, event: &Event, servers: &[MonitoredServer]) -> Option<Evidence> {
        match event {
            Event::Crashed { server }
            | Event::PoweredOff { server, .. }
            | Event::Wiped { server }
            | Event::BackupRestored { server, .. } => self.synced(*server, servers),
            _ => None,
        }
    }

    /// Checks the disk of a server after a sync.
    pub(super) fn synced(&mut self, server: NodeId, servers: &[MonitoredServer]) -> Option<Evidence> {
        let held = self.held.contains(server);
        let holds = self.is_on(server, servers);
        self.held.set(server, holds);
        if !held || holds {
            return None;
        }
        // A server that syncs later can have written the entry since it was committed.
        self.check_all_disks(servers);
        let (disks, unsynced, voters) = self.minority(servers)?;
        let index = self.committed.0;
        Some(Evidence::LostFromDisk {
            server,
            index,
            disks,
            unsynced,
            voters,
        })
    }

    /// Counts the copies again, if this evidence is about the loss of the last committed entry.
    pub(super) fn recount(&self, evidence: &mut Evidence, servers: &[MonitoredServer]) {
        if let Evidence::LostFromDisk {
            index,
            disks,
            unsynced,
            voters,
            ..
        } = evidence
            && *index == self.committed.0
            && let Some(counts) = self.minority(servers)
        {
            (*disks, *unsynced, *voters) = counts;
        }
    }

    fn check_all_disks(&mut self, servers: &[MonitoredServer]) {
        for id in (1..).map(NodeId).take(servers.len()) {
            self.held.set(id, self.is_on(id, servers));
        }
    }

    fn is_on(&self, server: NodeId, servers: &[MonitoredServer]) -> bool {
        let (index, link) = self.committed;
        servers[position(server)].has_on_disk(index, link)
    }

    /// The number of disks that hold the entry, how many of them have not synced it, and the number of voters, if these disks are not a
    /// majority. `None` before the first commit.
    fn minority(&self, servers: &[MonitoredServer]) -> Option<(u32, u32, u32)> {
        let has = |voter: &&NodeId| self.held.contains(**voter);
        let mut lists = [&self.configuration.voters, &self.configuration.outgoing].into_iter();
        let missing = lists
            .find(|voters| !voters.is_empty() && 2 * voters.iter().filter(has).count() <= voters.len())?;
        let (index, link) = self.committed;
        let is_unsynced = |voter: &&NodeId| servers[position(**voter)].durable.log.get(index) != Some(link);
        let holders = || missing.iter().filter(has);
        Some((
            holders().count() as u32,
            holders().filter(is_unsynced).count() as u32,
            missing.len() as u32,
        ))
    }
}

/// A set of servers, one bit each. A run has fewer servers than there are bits.
#[derive(Clone, Copy, Debug, Default)]
struct ServerSet(u128);

impl ServerSet {
    fn contains(self, id: NodeId) -> bool {
        self.0 >> position(id) & 1 == 1
    }

    fn set(&mut self, id: NodeId, is: bool) {
        let bit = 1 << position(id);
        self.0 = self.0 & !bit | if is { bit } else { 0 };
    }
}
