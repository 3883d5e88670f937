//! Turns the two lines of a message, one of its sender and one of its receiver, into events.

use crate::lines::line::{Content, TracedMessage};
use crate::verdict::run::MessageDetail;
use raft_core::{Body, Entries, Index, Message, NodeId, Round, Snapshot, Term};
use raft_trace::{Event, MessageId, Packet, WorldTime};
use std::collections::BTreeMap;
use std::sync::Arc;

/// What the two lines of a message have in common.
type Key = (NodeId, NodeId, String, Option<Content>);

/// The messages of a run.
#[derive(Debug, Default)]
pub(crate) struct Messages {
    /// For each key: the messages that nobody has received yet, by their id and the position of their event.
    sent: BTreeMap<Key, Vec<(MessageId, usize)>>,
    /// The messages that have arrived, if the network can duplicate them.
    arrived: BTreeMap<Key, (MessageId, usize)>,
    /// All messages, by their id.
    pub(crate) details: Vec<MessageDetail>,
}

impl Messages {
    /// The event of a message that is sent now. `place` is the position that the event will have.
    pub(crate) fn send(
        &mut self,
        packet: Message,
        traced: &TracedMessage,
        is_known: bool,
        at: WorldTime,
        place: usize,
    ) -> Event {
        let message = MessageId(self.details.len() as u32); // there are fewer messages than events
        self.details.push(MessageDetail {
            label: (!is_known).then(|| traced.kind.as_ref().into()),
            number: traced.id.as_ref().and_then(|id| id.parse().ok()),
            has_content: traced.content.is_some(),
            is_guessed: false,
        });
        let key = key(packet.from, packet.to, traced);
        self.sent.entry(key).or_default().push((message, place));
        let packet = Packet::Raft { message: packet };
        Event::Sent {
            message,
            packet,
            arrives: at,
        }
    }

    /// Finds the message that arrives: its id and the position of its event. Of equal messages it is the newest, because each
    /// lost message would otherwise move all later ones.
    pub(crate) fn receive(
        &mut self,
        from: NodeId,
        to: NodeId,
        traced: &TracedMessage,
    ) -> Option<(MessageId, usize)> {
        let equal = self.sent.get_mut(&key(from, to, traced))?;
        for (message, _) in equal.last_chunk::<2>().into_iter().flatten() {
            self.details[message.0 as usize].is_guessed = true;
        }
        equal.pop()
    }

    /// The same in a simulated world. Each message has its own id there, and a duplicate arrives with that id again.
    pub(crate) fn receive_any_copy(
        &mut self,
        from: NodeId,
        to: NodeId,
        traced: &TracedMessage,
    ) -> Option<(MessageId, usize)> {
        let key = key(from, to, traced);
        match self.sent.remove(&key).and_then(|mut equal| equal.pop()) {
            Some(first) => Some(*self.arrived.entry(key).or_insert(first)),
            None => self.arrived.get(&key).copied(),
        }
    }

    /// The messages that nobody has received: the positions of their events and their ids, in order.
    pub(crate) fn lost(self) -> BTreeMap<usize, MessageId> {
        let lost = self.sent.into_values().flatten();
        lost.map(|(message, place)| (place, message)).collect()
    }
}

fn key(from: NodeId, to: NodeId, traced: &TracedMessage) -> Key {
    (
        from,
        to,
        format!("{} {}", traced.kind, traced.id.as_deref().unwrap_or_default()),
        traced.content,
    )
}

/// What a message says. `None` if the name of its kind is unknown.
pub(crate) fn body(traced: &TracedMessage, granted: bool, entries: Entries) -> Option<Body> {
    let mut kind: String = traced.kind.chars().filter(char::is_ascii_alphanumeric).collect();
    kind.make_ascii_lowercase();
    let is_reply = ["reply", "resp", "response", "result"]
        .iter()
        .any(|end| kind.ends_with(end));
    let has = |parts: &[&str]| parts.iter().any(|part| kind.contains(part));
    let Content {
        last: (index, term),
        commit,
        refused,
        ..
    } = traced.content.unwrap_or(Content {
        term: 0,
        last: (0, 0),
        entries: 0,
        commit: 0,
        refused: false,
    });
    let (index, term) = (Index(index), Term(term));
    Some(match is_reply {
        true if has(&["prevote"]) => Body::PreVoteReply {
            granted,
            asked_in: Term(0),
        },
        true if has(&["vote"]) => Body::RequestVoteReply { granted },
        true if has(&["snap"]) => Body::InstallSnapshotReply { index },
        true if has(&["app", "heartbeat"]) => Body::AppendEntriesReply {
            success: !refused,
            index,
            conflict: None,
            round: Round(0),
        },
        false if has(&["prevote"]) => Body::PreVote {
            last_log_index: index,
            last_log_term: term,
        },
        false if has(&["vote"]) => Body::RequestVote {
            last_log_index: index,
            last_log_term: term,
            transfer: false,
        },
        false if has(&["snap"]) => Body::InstallSnapshot {
            snapshot: snapshot(index, term),
        },
        false if has(&["app", "heartbeat"]) => Body::AppendEntries {
            prev_log_index: index,
            prev_log_term: term,
            entries,
            leader_commit: Index(commit),
            round: Round(0),
        },
        false if has(&["timeoutnow"]) => Body::TimeoutNow,
        _ => return None,
    })
}

/// A snapshot of which only the end is known.
pub(crate) fn snapshot(last_index: Index, last_term: Term) -> Arc<Snapshot> {
    Arc::new(Snapshot {
        last_index,
        last_term,
        configuration: Arc::default(),
        data: Arc::new([]),
    })
}
