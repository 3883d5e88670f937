//! Checks One Vote Per Term: a server votes for at most one candidate in a term (§5.2).

use super::MonitoredServer;
use crate::Evidence;
use raft_core::{Body, Message, NodeId, Role, SortedMap, Term};

/// Tracks all votes: those that were sent, and those that candidates counted for themselves.
#[derive(Clone, Debug, Default)]
pub(super) struct Votes {
    given: SortedMap<(Term, NodeId), NodeId>,
}

impl Votes {
    /// Records the vote that a server has on its disk when the run begins.
    pub(super) fn begin_with(&mut self, id: NodeId, server: &MonitoredServer) {
        if let Some(candidate) = server.voted_for {
            self.given.insert((server.term, id), candidate);
        }
    }

    /// Records that a candidate counts its own vote. A pre-candidate does not vote yet.
    pub(super) fn count_own(&mut self, id: NodeId, server: &MonitoredServer) -> Option<Evidence> {
        let MonitoredServer { role, term, .. } = *server;
        (role == Role::Candidate).then(|| self.give(term, id, id))?
    }

    /// Records a vote that a server sends.
    pub(super) fn observe_message(&mut self, message: &Message) -> Option<Evidence> {
        match message.body {
            Body::RequestVoteReply { granted: true } => self.give(message.term, message.from, message.to),
            _ => None,
        }
    }

    fn give(&mut self, term: Term, server: NodeId, second: NodeId) -> Option<Evidence> {
        match self.given.get(&(term, server)).copied() {
            None => {
                self.given.insert((term, server), second);
                None
            }
            Some(first) => (first != second).then_some(Evidence::VotedTwice {
                server,
                term,
                first,
                second,
            }),
        }
    }
}
