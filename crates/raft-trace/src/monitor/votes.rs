//! Checks One Vote Per Term: a server votes for at most one candidate in a term (§5.2). Once the term has its leader, only the votes for that
//! leader must stand: see [`vote_may_change`].

use super::{Leaders, MonitoredServer};
use crate::{Evidence, vote_may_change};
use raft_core::{Body, Message, NodeId, Role, SortedMap, Term};

/// Tracks all votes: those that were sent, and those that candidates counted for themselves.
#[derive(Clone, Debug, Default)]
pub(super) struct Votes {
    given: SortedMap<(Term, NodeId), NodeId>,
    /// For a voter and a candidate: the last term in which the voter has decided for it.
    granted: SortedMap<(NodeId, NodeId), Term>,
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
    pub(super) fn observe_message(&mut self, message: &Message, leaders: &Leaders) -> Option<Evidence> {
        let Body::RequestVoteReply { granted: true } = message.body else {
            return None;
        };
        let twice = self.give(message.term, message.from, message.to, leaders)?;
        // A program may fill in its reply before it enters the candidate's term. Then this is the vote of that term.
        match self.granted.get(&(message.from, message.to)).copied() {
            Some(term) if term > message.term => self.give(term, message.from, message.to, leaders),
            _ => Some(twice),
        }
    }

    /// Records that a server has decided for a candidate. It may send this vote later, or never.
    pub(super) fn grant(&mut self, id: NodeId, candidate: NodeId, term: Term) {
        self.granted.insert((id, candidate), term);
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
