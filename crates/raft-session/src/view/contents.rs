//! What log entries and messages contain, as values. The page decides by these, and only displays the labels.

use raft_core::{Body, Configuration, Entry, Index, Payload};
use raft_trace::{OpId, Operation, OperationWords, Packet, Reply, Request, WordedOperation};
use two_phase::{Change, Record};

/// The operation in an entry, and the kind of record if it is one of two-phase commit.
pub(super) fn command(
    entry: &Entry,
    words: &OperationWords,
) -> (Option<WordedOperation>, Option<&'static str>) {
    if let Payload::Command(command) = &entry.payload
        && let Some(request) = Request::decode(command)
    {
        return (Some(words.worded(request.op, request.operation)), None);
    }
    match Record::decode(entry) {
        Some(Record::Prepared(id, Change { key, value })) => {
            let operation = match value {
                Some(value) => Operation::Put { key, value },
                None => Operation::Del { key },
            };
            (Some(words.worded(OpId(id.number), operation)), Some("prepared"))
        }
        Some(Record::Committed(_)) => (None, Some("committed")),
        Some(Record::Aborted(_)) => (None, Some("aborted")),
        Some(Record::Ended(_)) => (None, Some("ended")),
        None => (None, None),
    }
}

pub(super) fn members(entry: &Entry) -> Option<&Configuration> {
    match &entry.payload {
        Payload::Configuration(configuration) => Some(configuration),
        Payload::Noop | Payload::Command(_) => None,
    }
}

pub(super) fn only_entry(packet: &Packet) -> Option<(Index, &Entry)> {
    if let Packet::Raft { message } = packet
        && let Body::AppendEntries {
            prev_log_index,
            entries,
            ..
        } = &message.body
        && let [entry] = &entries[..]
    {
        return Some((Index(prev_log_index.0.saturating_add(1)), entry));
    }
    None
}

pub(super) fn requested(packet: &Packet, words: &OperationWords) -> Option<WordedOperation> {
    match packet {
        Packet::Request { op, command, .. } => Some(words.worded(*op, Request::decode(command)?.operation)),
        Packet::Query { op, key, mode, .. } => {
            let (key, mode) = (key.clone(), *mode);
            Some(words.worded(*op, Operation::Read { key, mode }))
        }
        Packet::Forwarded { packet, .. } => requested(packet, words),
        _ => None,
    }
}

pub(super) fn value_read(packet: &Packet) -> Option<String> {
    match packet {
        Packet::Response {
            reply: Reply::Done { value, .. },
            ..
        } => value.as_deref().map(String::from),
        Packet::Forwarded { packet, .. } => value_read(packet),
        _ => None,
    }
}
