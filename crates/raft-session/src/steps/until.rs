//! Whether a step that replicates has come to its `until`.

use super::activity::{Replication, Subject};
use super::player::Player;
use super::queries::op_of;
use raft_core::{Index, NodeId, Payload, Term};
use raft_scenario::Until;
use raft_sim::Transit;
use raft_trace::{Endpoint, MessageId, Operation, PacketKind};

impl Player {
    /// The entry that the step is about, once it exists.
    pub(super) fn entry_of(&self, replication: &Replication) -> Option<(Index, Term)> {
        let mut own = self
            .created
            .iter()
            .rev()
            .filter(|entry| Some(entry.term) == replication.term);
        let entry = match replication.subject {
            Subject::Log(index, term) => return (index > Index(0)).then_some((index, term)),
            Subject::Operation(_, op) => own.find(|entry| entry.op == Some(op)),
            Subject::Change(after) => {
                own.find(|entry| entry.index > after && matches!(entry.payload, Payload::Configuration(_)))
            }
            Subject::Transfer(_) | Subject::Delivery => own.next(),
        };
        entry.map(|entry| (entry.index, entry.term))
    }

    pub(super) fn has_reached(&self, replication: &Replication, until: Until) -> bool {
        if let Until::Halfway(_) = until {
            return self.awaited(replication, until).is_some();
        }
        let (Some((index, term)), Some(leader)) =
            (self.entry_of(replication), self.world().raft(replication.actor))
        else {
            return false;
        };
        if until == Until::Committed {
            return match replication.subject {
                // The commit of a joint configuration already appends the next one.
                Subject::Change(after) => leader.commit_index() > after,
                _ => leader.commit_index() >= index && self.is_committed(index, term),
            };
        }
        let has_it = |id: &NodeId| match until {
            Until::Received => self.has_received(*id, index, term),
            _ => self.has_stored(*id, index, term),
        };
        let followers = self.followers_in(replication);
        followers.iter().all(has_it) && (!followers.is_empty() || has_it(&replication.actor))
    }

    pub(super) fn has_received(&self, id: NodeId, index: Index, term: Term) -> bool {
        self.world()
            .raft(id)
            .is_some_and(|raft| self.has_entry(raft.log(), index, term))
    }

    pub(super) fn has_stored(&self, id: NodeId, index: Index, term: Term) -> bool {
        self.world()
            .raft(id)
            .is_some_and(|raft| raft.synced_index() >= index && self.has_entry(raft.log(), index, term))
    }

    /// The message that `until` waits for. If the step has an entry, earlier entries and their acknowledgements do not count.
    pub(super) fn awaited(&self, replication: &Replication, until: Until) -> Option<MessageId> {
        let Until::Halfway(kind) = until else { return None };
        let mut least = 0;
        if matches!(kind, PacketKind::AppendEntries | PacketKind::AppendEntriesReply)
            && self.appends(replication)
        {
            least = self.entry_of(replication)?.0.0;
        }
        if let Subject::Operation(_, op) = replication.subject {
            let is_own = |transit: &Transit<'_>| op_of(transit.packet) == Some(op);
            let own = self.arriving(&is_own);
            // Nothing else is due to this operation while its request travels.
            if own.is_some_and(|own| !own.packet.kind().is_reply()) || kind == PacketKind::Response {
                return own.filter(|own| own.packet.kind() == kind).map(|own| own.id);
            }
        }
        let found = self.arriving(&|transit| {
            transit.packet.kind() == kind
                && transit.last_entry() >= least
                && !self.halfway.contains(&transit.id)
        });
        found.map(|transit| transit.id)
    }

    fn appends(&self, replication: &Replication) -> bool {
        match replication.subject {
            Subject::Operation(_, op) => !matches!(self.operation(op), Some(Operation::Read { .. })),
            Subject::Change(_) => true,
            Subject::Log(..) | Subject::Transfer(_) | Subject::Delivery => false,
        }
    }

    /// An acknowledgement of the step's entry that would reach the leader at the next instant, and its sender.
    pub(super) fn next_acknowledgement(&self, replication: &Replication) -> Option<(MessageId, NodeId)> {
        let (index, term) = self.entry_of(replication)?;
        // A follower that cannot reply is never repaired, so it is not waited for.
        let is_catching_up = |&id: &NodeId| {
            let brings_entry = |transit: &Transit<'_>| {
                transit.packet.to() == Endpoint::Server(id) && transit.last_entry() >= index.0
            };
            !self.has_stored(id, index, term)
                && (self.reaches(id, replication.actor) && self.obstruction(replication.actor, id).is_none()
                    || self.world().is_busy(id)
                    || self.arriving(&brings_entry).is_some())
        };
        if !self.followers_in(replication).iter().any(is_catching_up) {
            return None;
        }
        let found = self.arriving(&|transit| {
            transit.packet.to() == Endpoint::Server(replication.actor)
                && transit.last_entry() >= index.0
                && transit.arrives <= self.next_at()
        })?;
        match found.packet.from() {
            Endpoint::Server(follower) => Some((found.id, follower)),
            Endpoint::Client(_) => None,
        }
    }
}
