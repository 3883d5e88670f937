//! Late replies from a server that a leader has removed and added again.
//!
//! A removed server may lose its disk, so its earlier replies say nothing about the server that returns under the same id. If both changes
//! happen in one term, the term does not tell these replies from new ones. So the leader remembers what it had sent before the removal.

use crate::{Index, NodeId, Progress, Raft, Round};

/// What a leader had sent to a server when it removed that server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Removal {
    server: NodeId,
    /// No AppendEntries had a later round.
    round: Round,
    /// No snapshot ended at a later index. 0 if the leader sent none.
    snapshot: Index,
}

impl Raft {
    /// Records that this leader no longer sends to a server.
    pub(crate) fn record_removal(&mut self, progress: &Progress) {
        let mut removal = Removal {
            server: progress.server,
            round: self.rounds.latest,
            snapshot: progress.latest_snapshot,
        };
        match self
            .removals
            .binary_search_by_key(&removal.server, |known| known.server)
        {
            Ok(place) => {
                removal.snapshot = removal.snapshot.max(self.removals[place].snapshot);
                self.removals[place] = removal;
            }
            Err(place) => self.removals.insert(place, removal),
        }
    }

    /// Starts a round if a member was removed in the latest one. Otherwise its new replies would have the same round as its old ones.
    pub(crate) fn start_round_for_returning_members(&mut self) {
        let needs_round = |removal: &Removal| {
            removal.round == self.rounds.latest && self.configuration.is_member(removal.server)
        };
        if self.removals.iter().any(needs_round) {
            self.start_round();
        }
    }

    /// Whether a reply may answer a request that this leader sent before it removed the sender.
    ///
    /// The reply to an InstallSnapshot has round 0, so only its index can show that it is new. If the leader sends the same snapshot again,
    /// it ignores the new reply too. That costs one heartbeat interval, because the next heartbeat asks for the snapshot's last entry.
    pub(crate) fn may_precede_removal(&self, from: NodeId, index: Index, round: Round) -> bool {
        let Some(removal) = self.removals.iter().find(|removal| removal.server == from) else {
            return false;
        };
        if round == Round(0) {
            index <= removal.snapshot
        } else {
            round <= removal.round
        }
    }
}
