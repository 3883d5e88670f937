//! What servers knew to be committed when they stopped, for the [`Timeline`](super::Timeline). The server forgets it, but its picture does not.

use raft_core::{Index, NodeId, SharedVec, WriteId};
use raft_trace::{Event, Seq, TraceEvent};

#[derive(Clone, Debug, Default)]
pub(super) struct Stops {
    servers: Vec<Knowledge>,
}

#[derive(Clone, Debug, Default)]
struct Knowledge {
    /// The last entry of the server's log that it has known to be committed since its start.
    committed: Index,
    /// The index after the last entry that it has written.
    written_until: Index,
    /// The writes that replace entries and are not synced, each with the last entry that it keeps.
    replacing: Vec<(WriteId, Index)>,
    /// `committed` after each event that stopped the server or changed its disk.
    stops: SharedVec<(Seq, Index)>,
}

impl Stops {
    pub(super) fn push(&mut self, TraceEvent { seq, event, .. }: &TraceEvent) {
        match event {
            Event::Began { servers, .. } | Event::ServersAdded { servers } => {
                self.servers.resize(*servers as usize, Knowledge::default());
            }
            Event::Committed { server, through } => self.of(*server).committed = *through,
            Event::Restarted { server } => self.of(*server).committed = Index(0),
            Event::Written { server, write } | Event::BeganWith { server, write } => {
                let (known, Some(append)) = (self.of(*server), &write.append) else {
                    return;
                };
                if append.first < known.written_until {
                    known.replacing.push((write.id, append.first.prev()));
                }
                known.written_until = Index(append.first.0 + append.entries.len() as u64);
            }
            Event::Synced { server, through } => self.of(*server).replacing.retain(|(id, _)| id > through),
            Event::Crashed { server } => self.of(*server).stop(*seq, None),
            Event::PoweredOff { server, .. } => {
                // Without these writes, the log has the replaced entries again.
                let known = self.of(*server);
                let kept = known.replacing.drain(..).map(|(_, kept)| kept).min();
                known.stop(*seq, kept);
            }
            Event::Wiped { server } | Event::BackupRestored { server, .. } => {
                self.of(*server).stop(*seq, Some(Index(0)));
            }
            _ => {}
        }
    }

    fn of(&mut self, server: NodeId) -> &mut Knowledge {
        &mut self.servers[server.0 as usize - 1]
    }

    /// For a server that is down at this position: the last entry of its log that it knew to be committed.
    pub(super) fn committed(&self, server: NodeId, position: Seq) -> Option<Index> {
        let stops = &self.servers[server.0 as usize - 1].stops;
        let count = stops.partition_point(|(seq, _)| *seq < position);
        Some(stops.get(count.checked_sub(1)?)?.1)
    }
}

impl Knowledge {
    /// If the log changes, it stays the same up to `kept`.
    fn stop(&mut self, seq: Seq, kept: Option<Index>) {
        self.committed = kept.map_or(self.committed, |kept| kept.min(self.committed));
        self.stops.push((seq, self.committed));
    }
}
