//! Checks One Vote Per Term: a server votes for at most one candidate in a term (§5.2). Once the term has its leader, only the votes for that
//! leader must stand: see [`vote_may_change`].

use super::{Leaders, MonitoredServer};
use crate::{Evidence, vote_may_change};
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
    pub(super) fn count_own(
        &mut self,
        id: NodeId,
        server: &MonitoredServer,
        leaders: &Leaders,
    ) -> Option<Evidence> {
        let MonitoredServer { role, term, .. } = *server;
        (role == Role::Candidate).then(|| self.give(term, id, id, leaders))?
    }

    /// Records a vote that a server sends.
    pub(super) fn observe_message(
        &mut self,
        message: &Message,
        server: &MonitoredServer,
        leaders: &Leaders,
    ) -> Option<Evidence> {
        let Body::RequestVoteReply { granted: true } = message.body else {
            return None;
        };
        let twice = self.give(message.term, message.from, message.to, leaders)?;
        // A program may fill in its reply before it enters the candidate's term. Then this is the vote of that term.
        match server.term > message.term && server.voted_for == Some(message.to) {
            true => self.give(server.term, message.from, message.to, leaders),
            false => Some(twice),
        }
    }

    fn give(&mut self, term: Term, server: NodeId, second: NodeId, leaders: &Leaders) -> Option<Evidence> {
        match self.given.get(&(term, server)).copied() {
            Some(first) if !vote_may_change(first, leaders.get(&term).copied()) => (first != second)
                .then_some(Evidence::VotedTwice {
                    server,
                    term,
                    first,
                    second,
                }),
            _ => {
                self.given.insert((term, server), second);
                None
            }
        }
    }
}
