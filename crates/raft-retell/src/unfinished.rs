//! What is still under way when a run ends.

use crate::faults::listed;
use raft_core::{NodeId, Role};
use raft_sim::World;
use raft_trace::{Endpoint, Packet, PacketKind, Topology};

/// An election whose requests or replies are on their way.
#[derive(PartialEq, Eq)]
pub(crate) struct OpenElection {
    pub(crate) candidate: NodeId,
    is_pre_vote: bool,
    /// The other servers that have voted for the candidate. A pre-vote leaves no such record.
    voters: Vec<NodeId>,
}

impl OpenElection {
    /// “S2's election was not over, and S3 and S4 had voted for it”
    pub(crate) fn clause(&self) -> String {
        let candidate = self.candidate;
        if self.is_pre_vote {
            return format!("{candidate}'s pre-vote was not over");
        }
        let names: Vec<String> = self.voters.iter().map(ToString::to_string).collect();
        let voters = match names.is_empty() {
            true => "no other server".into(),
            false => listed(&names),
        };
        format!("{candidate}'s election was not over, and {voters} had voted for it")
    }
}

/// The messages between servers that will arrive, including those that wait for their sender's disk.
pub(crate) fn under_way<'a>(world: &'a World, topology: &Topology) -> Vec<&'a Packet> {
    let sent = world.transits().filter(|transit| !transit.is_held);
    let mut packets: Vec<&Packet> = sent.map(|transit| transit.packet).collect();
    for id in topology.ids() {
        packets.extend(world.waiting_for_disk(id).map(|(packet, _)| packet));
    }
    packets.retain(|packet| match packet {
        Packet::Raft { message } => topology.runs(message.to) && topology.passes(packet.from(), packet.to()),
        _ => false,
    });
    packets
}

/// The request and the reply of a round of votes.
pub(crate) fn vote_kinds(is_pre_vote: bool) -> (PacketKind, PacketKind) {
    match is_pre_vote {
        true => (PacketKind::PreVote, PacketKind::PreVoteReply),
        false => (PacketKind::RequestVote, PacketKind::RequestVoteReply),
    }
}

pub(crate) fn open_elections(world: &World, topology: &Topology) -> Vec<OpenElection> {
    let (packets, mut open) = (under_way(world, topology), Vec::new());
    for candidate in topology.ids().filter(|id| topology.runs(*id)) {
        let Some(raft) = world.raft(candidate) else {
            continue;
        };
        let is_pre_vote = raft.role() == Role::PreCandidate;
        let ((request, reply), own) = (vote_kinds(is_pre_vote), Endpoint::Server(candidate));
        let is_of_round = |packet: &&Packet| {
            (packet.kind(), packet.from()) == (request, own) || (packet.kind(), packet.to()) == (reply, own)
        };
        let has_voted = |id: &NodeId| {
            world.raft(*id).is_some_and(|voter| {
                voter.current_term() == raft.current_term() && voter.voted_for() == Some(candidate)
            })
        };
        if (is_pre_vote || raft.role() == Role::Candidate) && packets.iter().any(is_of_round) {
            let others = topology.ids().filter(|id| *id != candidate && !is_pre_vote);
            open.push(OpenElection {
                candidate,
                is_pre_vote,
                voters: others.filter(has_voted).collect(),
            });
        }
    }
    open
}
