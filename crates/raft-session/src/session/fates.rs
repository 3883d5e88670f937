//! The fates of entries and of the clients' writes at the playhead. `raft-outlook/src/live/` decides them.

use super::Session;
use raft_core::{Index, NodeId};
use raft_outlook::{EntryFate, FateReason, LiveOutlook, OperationEntries, WriteFate};
use raft_trace::{Event, Fate, OpId, Outcome, Packet, Seq};

impl Session {
    /// What becomes of the entry that a server has at the playhead. `None` if it has no such entry.
    #[must_use]
    pub fn entry_fate(&self, server: NodeId, index: Index) -> Option<EntryFate> {
        let entry = self.state.cluster.server(server)?.log.get(index)?;
        Some(
            self.live_outlook()
                .fate(&OperationEntries::single(index, entry.term)),
        )
    }

    /// The fates of all writes that have begun before the playhead, in that order.
    #[must_use]
    pub fn write_fates(&self) -> Vec<WriteFate> {
        let outlook = self.live_outlook();
        let lost = self.lost_writes(self.at);
        let mut fates = Vec::new();
        for (id, entries) in (0..).map(OpId).zip(self.entries_of_operations()) {
            let op = self.history.timeline().op(id);
            if op.operation.reads() {
                continue;
            }
            let mut verdict = outlook.fate(&entries);
            let mut flights = self.state.cluster.in_flight.iter();
            if verdict.fate == Some(Fate::WillBeLost) && flights.any(|it| is_request_of(&it.packet, id)) {
                verdict = EntryFate::new(FateReason::RequestInFlight);
            }
            fates.push(WriteFate {
                client: op.client,
                operation: self.history.words().worded(id, op.operation.clone()),
                is_acknowledged: matches!(op.returned, Some((at, Outcome::Ok { .. })) if at <= self.at),
                is_lost: lost.binary_search(&id).is_ok(),
                verdict,
            });
        }
        fates
    }

    fn live_outlook(&self) -> LiveOutlook {
        let committed = self.history.timeline().highest_commit(self.seq());
        LiveOutlook::new(self.view().moment(), committed)
    }

    /// The entries that each operation has ever had. Only the trace knows those that are in a snapshot or were overwritten.
    fn entries_of_operations(&self) -> Vec<OperationEntries> {
        let mut found = Vec::new();
        for event in self.trace().iter_from(Seq(0)) {
            if event.seq >= self.seq() {
                break;
            }
            if matches!(event.event, Event::Invoked { .. }) {
                found.push(OperationEntries::default());
            }
            let Event::Written { write, .. } = &event.event else {
                continue;
            };
            let Some(append) = &write.append else { continue };
            for (index, entry) in (append.first.0..).map(Index).zip(append.entries.iter()) {
                OperationEntries::record(&mut found, index, entry);
            }
        }
        found
    }
}

fn is_request_of(packet: &Packet, id: OpId) -> bool {
    match packet {
        Packet::Request { op, .. } => *op == id,
        Packet::Forwarded { packet, .. } => is_request_of(packet, id),
        _ => false,
    }
}
