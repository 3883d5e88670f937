//! What the referee knows about a run, and no single server does.

use crate::{Got, Letter, Memory, Seq, Step};
use raft_core::{Index, NodeId, Output, Role, SortedMap, Term};

#[derive(Clone, Debug, Default)]
pub(super) struct History {
    /// How many servers the world has.
    pub(super) servers: u32,
    /// The first winner of each term.
    winners: SortedMap<Term, Winner>,
    /// The replies that hide from an old leader that it was replaced. The key is the server that replied, and the event that sent the request.
    /// The value is the event that led to the reply.
    misleading: SortedMap<(NodeId, Seq), Seq>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Winner {
    pub(super) server: NodeId,
    /// Where its log ended when it won. All later entries are of its own term.
    pub(super) last_index: Index,
}

impl History {
    /// Takes in a step, before it is judged.
    pub(super) fn follow(&mut self, step: &Step, before: &Memory) {
        let (server, term) = (step.server, step.after.term);
        if step.after.role == Role::Leader && before.role != Role::Leader && self.winner(term).is_none() {
            let last_index = before.log.last_index();
            self.winners.insert(term, Winner { server, last_index });
        }
        let hides_term = |output: &Output| match output {
            Output::Send(sent) | Output::SendWhenDurable(sent) => sent.body.is_reply() && sent.term < term,
            _ => false,
        };
        if let Got::Letter(request) = &step.got
            && request.message.term < term
            && step.outputs.iter().any(hides_term)
        {
            self.misleading.insert((server, request.sent), step.cause);
        }
    }

    pub(super) fn winner(&self, term: Term) -> Option<Winner> {
        self.winners.get(&term).copied()
    }

    /// Whether the sender of this reply had left the term of the request, and does not say so.
    pub(super) fn misleads(&self, reply: &Letter, request: &Letter) -> bool {
        let since = self.misleading.get(&(reply.message.from, request.sent));
        since.is_some_and(|since| *since < reply.sent)
    }
}
