//! The votes and pre-votes that reach their candidates. A server that has given up or restarted no longer counts them.

use raft_core::{Body, NodeId, Note, Role, Term};
use raft_trace::{Event, MessageId, Packet};

#[derive(Clone, Default)]
pub(crate) struct Votes {
    /// Each server's latest election and latest round of pre-votes, oldest first, with the voters so far.
    rounds: Vec<(Round, Vec<NodeId>)>,
    on_their_way: Vec<(MessageId, Round, NodeId)>,
}

/// A candidate or pre-candidate, and its term.
type Round = (NodeId, Role, Term);

impl Votes {
    pub(super) fn observe(&mut self, event: &Event) {
        match *event {
            Event::Noted {
                server,
                note:
                    Note::Became {
                        role: role @ (Role::Candidate | Role::PreCandidate),
                        term,
                    },
            } => {
                self.rounds
                    .retain(|((id, of, _), _)| (*id, *of) != (server, role));
                self.rounds.push(((server, role, term), Vec::new()));
            }
            // This adds the candidate's own vote, and those that count only because a rule is off.
            Event::Noted {
                server,
                note: Note::VoteCounted { voter },
            } => {
                if let Some((_, voters)) = self.rounds.iter_mut().rfind(|((id, ..), _)| *id == server) {
                    voters.push(voter);
                }
            }
            Event::Sent {
                message: id,
                packet: Packet::Raft { ref message },
                ..
            } => {
                let round = match message.body {
                    Body::RequestVoteReply { granted: true } => (message.to, Role::Candidate, message.term),
                    Body::PreVoteReply {
                        granted: true,
                        asked_in,
                    } => (message.to, Role::PreCandidate, asked_in),
                    _ => return,
                };
                self.on_their_way.push((id, round, message.from));
            }
            Event::Delivered { message } | Event::Lost { message, .. } => {
                let Some(place) = self.on_their_way.iter().position(|(id, ..)| *id == message) else {
                    return;
                };
                let (_, round, voter) = self.on_their_way.swap_remove(place);
                if matches!(event, Event::Delivered { .. })
                    && let Some((_, voters)) = self.rounds.iter_mut().find(|(known, _)| *known == round)
                {
                    voters.push(voter);
                }
            }
            _ => {}
        }
    }

    /// The voters of the latest round that a server has begun in this role.
    pub(crate) fn received(&self, candidate: NodeId, role: Role) -> Vec<NodeId> {
        let round = self
            .rounds
            .iter()
            .find(|((id, of, _), _)| (*id, *of) == (candidate, role));
        round.map(|(_, voters)| voters.clone()).unwrap_or_default()
    }
}
