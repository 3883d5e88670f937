//! Checks Exactly Once: an operation takes effect at most once, even if the client sends it again (thesis 6.3).

use super::chain::ChainLink;
use crate::{ClientId, Evidence, OpId, Request};
use raft_core::{Command, Entry, Index, NodeId, Payload, SortedMap, Term};

/// Tracks which operations take effect, and reports a write that takes effect at two log positions.
///
/// All servers apply the same log; otherwise another property is violated. So it is enough to check each index when the
/// first server applies it. Commands that can no longer take effect are dropped.
#[derive(Clone, Debug, Default)]
pub(crate) struct ExactlyOnce {
    applied: Index,
    /// Commands that stand in some log after the last applied index.
    ahead: SortedMap<(Index, Term), Command>,
    /// For each client: its last request that took effect.
    sessions: SortedMap<ClientId, Effect>,
    /// Where each operation first took effect, if it may have requests without a session. Empty in most runs.
    repeatable: SortedMap<OpId, Index>,
}

/// A request that took effect.
#[derive(Clone, Copy, Debug)]
struct Effect {
    op: OpId,
    index: Index,
}

impl ExactlyOnce {
    /// Records an entry that appears in a log for the first time.
    pub(crate) fn append(&mut self, index: Index, entry: &Entry) {
        if let Payload::Command(command) = &entry.payload
            && index > self.applied
        {
            self.ahead.insert((index, entry.term), command.clone());
        }
    }

    /// Checks the entry that a server applies.
    pub(crate) fn apply(
        &mut self,
        server: NodeId,
        index: Index,
        link: Option<ChainLink>,
    ) -> Option<Evidence> {
        if index <= self.applied {
            return None;
        }
        let command = link.and_then(|link| self.take(index, link.term));
        self.take_effect(server, index, &command?)
    }

    /// Takes the command of the entry that is being applied. All other commands at this index or before can never be
    /// applied and are dropped.
    fn take(&mut self, index: Index, term: Term) -> Option<Command> {
        self.applied = index;
        let command = self.ahead.remove(&(index, term));
        while self.ahead.first().is_some_and(|(place, _)| place.0 <= index) {
            self.ahead.pop_first();
        }
        command
    }

    /// Mirrors [`crate::KeyValue::apply`]: a request with a session has an effect only if it is newer than the session's last one.
    fn take_effect(&mut self, server: NodeId, index: Index, command: &Command) -> Option<Evidence> {
        let (client, op, attempt) = Request::decode_origin(command)?;
        let last = self.sessions.get(&client).copied();
        if last.is_none_or(|last| last.op < op) {
            self.sessions.insert(client, Effect { op, index });
        }
        if attempt == 0 {
            return None;
        }
        // The rule may have been switched off between two requests of the last operation.
        if let Some(last) = last {
            self.repeatable.insert(last.op, last.index);
        }
        let Some(&first) = self.repeatable.get(&op) else {
            self.repeatable.insert(op, index);
            return None;
        };
        if Request::decode(command)?.operation.reads() {
            return None;
        }
        Some(Evidence::AppliedTwice {
            server,
            client: client.of_session(),
            op,
            first,
            second: index,
        })
    }
}
