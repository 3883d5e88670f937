//! One server of the model: the real core with a disk, and what a crash leaves of it.

use crate::properties::{Violated, is_fresh, read_number};
use raft_core::{
    Body, Config, Durable, Index, Input, Instant, Message, NodeId, Output, Raft, ReadId, Role, Term, Write,
    WriteId,
};
use raft_trace::Property;
use std::collections::VecDeque;

/// The model has no clock: the search decides when a timer fires.
const NOW: Instant = Instant(0);

/// Everything that can happen to one server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum ServerEvent {
    /// The core receives an input.
    Input(Input),
    /// The oldest write becomes durable.
    Sync,
    /// The server loses power and starts again.
    Crash,
}

/// The complete state of one server, including its id.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ModelServer {
    pub(crate) raft: Raft,
    durable: Durable,
    /// Writes that are not durable yet. A crash loses them.
    unsynced: VecDeque<Write>,
    /// Messages that wait until a write is durable. A crash loses them.
    held: Vec<(WriteId, Message)>,
    /// The last vote that this server sent to a candidate or counted for itself. It survives a crash, but only the checker reads it: it
    /// shows when the server votes twice in one term. As long as the server follows the rules, its disk holds the same vote.
    last_vote: Option<(Term, NodeId)>,
}

/// The result of an event.
pub(crate) struct AfterEvent {
    pub(crate) server: ModelServer,
    pub(crate) sent: Vec<Message>,
    /// The number of the latest read that the server answered, to a client or to a follower.
    pub(crate) answered_read: Option<u8>,
    pub(crate) violated: Option<Violated>,
}

impl ModelServer {
    /// A server that starts for the first time.
    pub(crate) fn new(id: NodeId, config: Config) -> ModelServer {
        let durable = Durable::default();
        ModelServer {
            raft: Raft::start(id, config, durable.clone(), NOW, &mut Vec::new()),
            durable,
            unsynced: VecDeque::new(),
            held: Vec::new(),
            last_vote: None,
        }
    }

    /// Whether a write is not durable yet.
    pub(crate) fn has_unsynced_writes(&self) -> bool {
        !self.unsynced.is_empty()
    }

    /// The number of messages that wait until a write is durable.
    pub(crate) fn held(&self) -> usize {
        self.held.len()
    }

    /// This server after an event. With an instant disk, every write is durable by then.
    pub(crate) fn after(&self, event: &ServerEvent, instant_disk: bool) -> AfterEvent {
        let mut after = AfterEvent {
            server: self.clone(),
            sent: Vec::new(),
            answered_read: None,
            violated: None,
        };
        match event {
            ServerEvent::Input(input) => after.step(input.clone()),
            ServerEvent::Sync => after.sync(),
            ServerEvent::Crash => after.crash(),
        }
        while instant_disk && after.server.has_unsynced_writes() {
            after.sync();
        }
        after.server.renumber_writes();
        after.violated = after.violated.or_else(|| after.server.violated_since(self));
        after
    }

    /// Numbers the writes from the start again. Servers that differ only in how much they have written then count as equal.
    fn renumber_writes(&mut self) {
        let WriteId(durable) = self.raft.renumber_writes();
        let unsynced = self.unsynced.iter_mut().map(|write| &mut write.id);
        let waited_for = self.held.iter_mut().map(|(id, _)| id);
        unsynced.chain(waited_for).for_each(|id| id.0 -= durable);
    }

    /// Leader Append-Only, the property that depends on one server alone: a leader never changes or deletes entries of its log.
    fn violated_since(&self, before: &ModelServer) -> Option<Violated> {
        let (old, new) = (&before.raft, &self.raft);
        let stayed_leader = old.role() == Role::Leader
            && new.role() == Role::Leader
            && old.current_term() == new.current_term();
        let first = new.log().base().0.next(); // entries up to the base are committed
        let kept = new.log().last_index() >= old.log().last_index()
            && old
                .log()
                .iter_from(first)
                .zip(new.log().iter_from(first))
                .all(|(a, b)| a == b);
        (stayed_leader && !kept).then_some(Violated::Property(Property::LeaderAppendOnly))
    }
}

impl AfterEvent {
    fn step(&mut self, input: Input) {
        let mut outputs = Vec::new();
        self.server.raft.step(NOW, input, &mut outputs);
        for output in outputs {
            match output {
                Output::Send(message) => self.send(message),
                Output::SendWhenDurable(message) => match self.server.unsynced.back() {
                    Some(last) => self.server.held.push((last.id, message)),
                    None => self.send(message),
                },
                Output::Write(write) => self.server.unsynced.push_back(write),
                Output::ReadReady { id, index } => self.record_read(id, index),
                _ => {} // timers, commits, other replies to clients and notes do not matter here
            }
        }
        let raft = &self.server.raft;
        let campaigned = matches!(raft.role(), Role::Candidate | Role::Leader);
        if campaigned && raft.votes().contains(&raft.id()) {
            self.record_vote(raft.current_term(), raft.id());
        }
    }

    /// Makes the oldest write durable and sends the messages that waited for it.
    fn sync(&mut self) {
        let Some(write) = self.server.unsynced.pop_front() else {
            return;
        };
        self.server.durable.apply(&write);
        let waiting = std::mem::take(&mut self.server.held);
        let (ready, held) = waiting.into_iter().partition(|(after, _)| *after <= write.id);
        self.server.held = held;
        let ready: Vec<(WriteId, Message)> = ready;
        ready.into_iter().for_each(|(_, message)| self.send(message));
        self.step(Input::Synced(write.id));
    }

    /// Restarts the server from its disk. The length of the power failure makes no difference, because messages can be late or lost
    /// without one.
    fn crash(&mut self) {
        let ModelServer {
            raft,
            durable,
            last_vote,
            ..
        } = &self.server;
        let config = raft.config().clone();
        self.server = ModelServer {
            raft: Raft::start(raft.id(), config, durable.clone(), NOW, &mut Vec::new()),
            durable: durable.clone(),
            unsynced: VecDeque::new(),
            held: Vec::new(),
            last_vote: *last_vote,
        };
    }

    fn send(&mut self, message: Message) {
        if message.body == (Body::RequestVoteReply { granted: true }) {
            self.record_vote(message.term, message.to);
        }
        if let Body::ReadIndexReply {
            id,
            index: Some(index),
        } = message.body
        {
            self.record_read(id, index);
        }
        self.sent.push(message);
    }

    fn record_read(&mut self, id: ReadId, index: Index) {
        // Reads are numbered by the budget that is left, so a later one has a lower number.
        self.answered_read = Some(read_number(id).min(self.answered_read.unwrap_or(u8::MAX)));
        if !is_fresh(id, index) {
            self.violated = Some(Violated::Property(Property::ReadFreshness));
        }
    }

    /// Checks that the server votes at most once per term (§5.2), even if a crash made it forget its vote.
    fn record_vote(&mut self, term: Term, candidate: NodeId) {
        match self.server.last_vote {
            Some((last, other)) if last == term && other != candidate => {
                self.violated = Some(Violated::OneVote);
            }
            Some((last, _)) if last > term => {}
            _ => self.server.last_vote = Some((term, candidate)),
        }
    }
}
