//! Tells the messages that a step has lost, and the commit that their loss has prevented.

use super::player::Player;
use super::witness::losses::{LostMessage, is_needed};
use super::witness::timeline::MomentNumber;
use raft_core::{Index, Message, NodeId, Role, Rule, Term};
use raft_scenario::{Aside, EntryRange, MessageContent, MessageSummary};
use raft_trace::{Endpoint, Packet};

impl Player {
    /// Each aside comes with the moment of its first loss.
    pub(super) fn lost_messages(&mut self) -> Vec<(MomentNumber, Aside)> {
        let mut lost = std::mem::take(&mut self.witness.losses.lost);
        for one in &mut lost {
            let is_reply = one.summary.kind.is_reply();
            one.needed
                .take_if(|message| self.is_made_up_for(message, is_reply));
        }
        lost.retain(|one| one.was_shown || one.needed.is_some());
        let mut asides = Vec::new();
        for leader in self.world().leaders() {
            if let Some((entry, followers)) = self.prevented_commit(leader, &lost) {
                let mut moment = MomentNumber::MAX;
                for one in lost.extract_if(.., |one| {
                    acknowledged(one, (leader, self.term(leader))) >= entry.first
                }) {
                    moment = moment.min(one.moment);
                }
                asides.push((moment, Aside::CommitPrevented(leader, entry, followers)));
            }
        }
        if let Some(first) = lost.first() {
            let summaries = lost.iter().map(|one| one.summary).collect();
            asides.push((first.moment, Aside::LostOnTheWay(summaries)));
        }
        asides
    }

    /// Whether later messages have done the work of a lost one. That is not so if its election or its leader's term has ended without it.
    fn is_made_up_for(&self, message: &Message, is_reply: bool) -> bool {
        let Some(receiver) = self.world().raft(message.to) else {
            return false;
        };
        let has_given_up = is_reply && receiver.role() == Role::Follower;
        receiver.current_term() <= message.term && !has_given_up && !is_needed(message, self.world())
    }

    /// The last entry that a leader would commit with the lost acknowledgements, and cannot commit with what is still under way.
    fn prevented_commit(&self, leader: NodeId, lost: &[LostMessage]) -> Option<(EntryRange, Vec<NodeId>)> {
        let raft = self.world().raft(leader).filter(|_| self.topology.runs(leader))?;
        let suffices = |counts: &dyn Fn(NodeId) -> bool| {
            self.suffices(Rule::CommitMajority, raft.configuration(), counts)
        };
        let mut index = lost
            .iter()
            .map(|one| acknowledged(one, (leader, self.term(leader))))
            .max()?;
        while index > raft.commit_index() && raft.log().term_at(index) == Some(raft.current_term()) {
            let is_known = |id| {
                let mut followers = raft.progress().iter();
                followers.any(|known| known.server == id && known.match_index >= index)
            };
            let is_lost = |id| {
                let mut own = lost.iter().filter(|one| one.summary.from == Endpoint::Server(id));
                own.any(|one| acknowledged(one, (leader, self.term(leader))) >= index)
            };
            if suffices(&|id| id == leader || is_known(id) || self.is_under_way(leader, id, index)) {
                return None;
            }
            if suffices(&|id| is_known(id) || is_lost(id) || id == leader && raft.synced_index() >= index) {
                let entry = self.entry_range(index, index, &|_| Some(raft.current_term()));
                return Some((entry, self.servers_where(&is_lost)));
            }
            index = index.prev();
        }
        None
    }

    /// Whether this entry, or its acknowledgement, is still on the link between two servers or waits for a disk.
    fn is_under_way(&self, leader: NodeId, follower: NodeId, index: Index) -> bool {
        let is_it = |packet: &Packet| {
            let MessageSummary {
                from, to, content, ..
            } = packet.into();
            let ends = [Endpoint::Server(leader), Endpoint::Server(follower)];
            let (MessageContent::Entries(_, last) | MessageContent::Acknowledges(last)) = content else {
                return false;
            };
            last >= index && ends.contains(&from) && ends.contains(&to)
        };
        self.arriving(&|transit| is_it(transit.packet)).is_some()
            || self
                .world()
                .waiting_for_disk(follower)
                .any(|(packet, _)| is_it(packet))
    }
}

/// The index that a lost message has acknowledged to the leader of this term, if the leader needs that. Otherwise 0.
fn acknowledged(lost: &LostMessage, leader: (NodeId, Term)) -> Index {
    match (&lost.needed, lost.summary.content) {
        (Some(message), MessageContent::Acknowledges(index)) if (message.to, message.term) == leader => index,
        _ => Index(0),
    }
}
