//! Makes a new cluster of the servers that are left after a majority is lost for good. Real systems have a tool for this: etcd's
//! `--force-new-cluster`, Consul's `peers.json`.

use crate::World;
use crate::disk::difference;
use crate::server::AppliedChange;
use raft_core::{Configuration, Durable, Entry, HardState, Log, NodeId, Payload, Term};
use raft_trace::{Endpoint, Event};
use std::sync::Arc;

impl World {
    /// Restarts these servers as the only voters of a new cluster.
    ///
    /// All of them get the most up-to-date log that one of them has (§5.4.1). So every committed entry that any of them has survives. After
    /// that log comes the new configuration, in a term that none of these servers has seen: as if a leader of that term had appended it.
    pub(crate) fn recover(&mut self, ids: &[NodeId]) {
        let exists = |id: &NodeId| self.has(Endpoint::Server(*id));
        let ids = Configuration::of(ids).voters.into_iter().filter(exists);
        let ids: Vec<NodeId> = ids.collect();
        for &id in &ids {
            self.stop(id);
        }
        let mut best = (NodeId(0), Durable::default());
        let mut latest = Term(0);
        for &id in &ids {
            let disk = self.server(id).disk.written();
            latest = latest.max(disk.hard_state.term);
            let up_to_date = |log: &Log| (log.last_term(), log.last_index());
            if best.0 == NodeId(0) || up_to_date(&disk.log) > up_to_date(&best.1.log) {
                best = (id, disk);
            }
        }
        let ((from, mut best), Some(term)) = (best, latest.next()) else {
            return;
        };
        let payload = Payload::Configuration(Arc::new(Configuration::of(&ids)));
        best.log.push(Entry { term, payload });
        let recovered = Event::Recovered {
            voters: ids.clone(),
            from,
        };
        let recovered = self.env.record(None, recovered);
        for &server in &ids {
            let mut write = difference(&self.server(server).disk.written(), &best);
            write.id = self.server(server).disk.next_id();
            write.hard_state = Some(HardState {
                term,
                voted_for: None,
            });
            let written = Event::Written {
                server,
                write: write.clone(),
            };
            let written = self.env.record(recovered, written);
            self.server(server).disk.issue(write, written);
            let index = best.log.last_index();
            self.server(server).applied_change = AppliedChange { index, term };
        }
        for id in ids {
            self.restart(id, Some(recovered));
        }
    }
}
