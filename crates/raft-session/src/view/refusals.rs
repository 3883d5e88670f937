//! Why servers refuse requests, in the words of the text diagram.

use raft_core::{Body, Message, NodeId, Note, Refusal};
use raft_trace::{Event, MessageId, Packet};
use std::collections::BTreeMap;

/// Remembers the reason of each refusal until its reply has arrived.
#[derive(Clone, Debug, Default)]
pub(super) struct Refusals {
    /// The last reason that a server had to refuse a request of another one.
    reasons: BTreeMap<(NodeId, NodeId), String>,
    /// The reasons of replies that are on their way.
    replies: BTreeMap<MessageId, String>,
}

impl Refusals {
    /// Follows the notes and replies of servers.
    pub(super) fn observe(&mut self, event: &Event) {
        match event {
            Event::Noted {
                server,
                note:
                    Note::VoteRefused {
                        candidate: asked,
                        because,
                    }
                    | Note::AppendRefused {
                        leader: asked,
                        because,
                    },
            } => {
                self.reasons.insert((*server, *asked), reason(*because));
            }
            Event::Sent {
                message,
                packet: Packet::Raft { message: reply },
                ..
            } => {
                if let Some(reason) = self.reason_of(reply) {
                    self.replies.insert(*message, reason);
                }
            }
            _ => {}
        }
    }

    fn reason_of(&mut self, reply: &Message) -> Option<String> {
        match reply.body {
            Body::RequestVoteReply { granted: false }
            | Body::PreVoteReply { granted: false, .. }
            | Body::AppendEntriesReply { success: false, .. } => self.reasons.remove(&(reply.from, reply.to)),
            Body::ReadIndexReply { index: None, .. } => Some("it does not lead".into()),
            _ => None,
        }
    }

    /// The reason of a reply that has arrived or was lost.
    pub(super) fn take(&mut self, reply: MessageId) -> Option<String> {
        self.replies.remove(&reply)
    }
}

fn reason(because: Refusal) -> String {
    match because {
        Refusal::StaleTerm { .. } => "old term".into(),
        Refusal::AlreadyVoted { candidate } => format!("voted for {candidate}"),
        Refusal::LogBehind { .. } => "log behind".into(),
        Refusal::NoVote => "has no vote".into(),
        Refusal::HearsLeader { leader: Some(leader) } => format!("hears {leader}"),
        Refusal::HearsLeader { leader: None } => "may hear a leader".into(),
        Refusal::LogTooShort { .. } => "log too short".into(),
        Refusal::TermMismatch { .. } => "other term there".into(),
    }
}
