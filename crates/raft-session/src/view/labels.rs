//! Short labels for log entries, messages and marks, and the properties of messages that diagrams need. The page writes whole sentences
//! itself.

use super::contents;
use super::frame::MarkWords;
use super::server_faults::ServerFault;
use raft_core::{Body, Configuration, Entry, Message, NodeId, Note, Payload, Term};
use raft_trace::{Endpoint, Event, OpId, Operation, OperationWords, Packet, Reply, Request, WordedOperation};
use two_phase::{Change, Decision, Record, TransactionId};

/// The content of an entry: `x=1`, `del x`, `get x`, `no-op`, or the author's words.
pub(crate) fn entry(entry: &Entry, words: &OperationWords) -> String {
    match &entry.payload {
        Payload::Noop => "no-op".into(),
        Payload::Configuration(configuration) => members(configuration),
        Payload::Command(command) => match Request::decode(command) {
            Some(request) => operation(&words.worded(request.op, request.operation)),
            None => Record::decode(entry)
                .map_or_else(|| format!("{command:?}"), |record| self::record(&record, words)),
        },
    }
}

/// A record of two-phase commit: `prepared x=1`, `committed C1.7`, `aborted C1.7`, `ended C1.7`.
fn record(record: &Record, words: &OperationWords) -> String {
    match record {
        Record::Prepared(id, change) => format!("prepared {}", change_label(*id, change, words)),
        Record::Committed(id) => format!("committed {id}"),
        Record::Aborted(id) => format!("aborted {id}"),
        Record::Ended(id) => format!("ended {id}"),
    }
}

fn change_label(id: TransactionId, change: &Change, words: &OperationWords) -> String {
    words
        .get(OpId(id.number))
        .map_or_else(|| change.to_string(), |words| words.to_string())
}

/// The members of a configuration: `S1 S2 S3`, or `S1 S2 S3 → S1 S2 S4` during a change. Learners follow in parentheses.
fn members(configuration: &Configuration) -> String {
    let names = |ids: &[NodeId]| ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
    let mut text = names(&configuration.voters);
    if configuration.is_joint() {
        text = format!("{} → {text}", names(&configuration.outgoing));
    }
    if !configuration.learners.is_empty() {
        text.push_str(&format!(" ({})", names(&configuration.learners)));
    }
    text
}

pub(super) fn operation(worded: &WordedOperation) -> String {
    match &worded.operation {
        Operation::Put { key, value } if worded.words.is_none() => format!("{key}={value}"),
        _ => worded.label(),
    }
}

/// The content of a message: `x=1`, `3 entries`, `put x=1`, `not leader`. Empty if the kind of message says everything.
pub(crate) fn packet(packet: &Packet, words: &OperationWords) -> String {
    match packet {
        Packet::Raft { message } => match &message.body {
            Body::AppendEntries { entries, .. } => match &entries[..] {
                [] => String::new(),
                [one] => entry(one, words),
                many => format!("{} entries", many.len()),
            },
            _ => String::new(),
        },
        Packet::TwoPhase { message } => two_phase(message, words),
        Packet::Library { .. } => String::new(),
        Packet::Request { command, .. } => {
            contents::requested(packet, words).map_or_else(|| format!("{command:?}"), |it| it.label())
        }
        Packet::Forwarded { packet, .. } => self::packet(packet, words),
        Packet::Query { .. } => contents::requested(packet, words).map_or_else(String::new, |it| it.label()),
        Packet::Response { reply, .. } => match reply {
            Reply::Done { value: None, .. } => "done".into(),
            Reply::Done {
                value: Some(value), ..
            } => value.to_string(),
            Reply::NotLeader { leader: None } => "not leader".into(),
            Reply::NotLeader { leader: Some(leader) } => format!("not leader, ask {leader}"),
            Reply::Accepted => "leader has it".into(),
            Reply::Aborted => "aborted".into(),
            Reply::NotCoordinator { coordinator } => format!("ask {coordinator}"),
        },
    }
}

fn two_phase(message: &two_phase::Message, words: &OperationWords) -> String {
    match &message.body {
        two_phase::Body::Prepare { change } => change_label(message.transaction, change, words),
        two_phase::Body::Vote { refused: None } => "yes".into(),
        two_phase::Body::Vote { refused: Some(_) } => "no".into(),
        two_phase::Body::Decided { decision } => match decision {
            Decision::Commit => "commit".into(),
            Decision::Abort => "abort".into(),
        },
        two_phase::Body::Acknowledged | two_phase::Body::Inquiry | two_phase::Body::Uncertain => {
            String::new()
        }
    }
}

/// The number of entries that a message carries.
pub(crate) fn entries(packet: &Packet) -> u32 {
    match packet {
        Packet::Raft {
            message:
                Message {
                    body: Body::AppendEntries { entries, .. },
                    ..
                },
        } => entries.len() as u32,
        _ => 0,
    }
}

/// The term of the sender; `None` between clients and servers.
pub(crate) fn term(packet: &Packet) -> Option<Term> {
    match packet {
        Packet::Raft { message } => Some(message.term),
        Packet::TwoPhase { .. }
        | Packet::Request { .. }
        | Packet::Query { .. }
        | Packet::Response { .. }
        | Packet::Forwarded { .. }
        | Packet::Library { .. } => None,
    }
}

/// The label of a mark: `split S1 S2 | S3 S4 S5`, `loss 10%`.
pub(crate) fn mark(event: &Event) -> String {
    match event {
        Event::Noted {
            note: Note::Truncated { from, through },
            ..
        } if from == through => format!("removed entry {}", from.0),
        Event::Noted {
            note: Note::Truncated { from, through },
            ..
        } => format!("removed entries {}–{}", from.0, through.0),
        Event::Partitioned { groups } => {
            let side = |group: &Vec<Endpoint>| {
                group
                    .iter()
                    .map(ToString::to_string)
                    .collect::<Vec<_>>()
                    .join(" ")
            };
            format!(
                "split {}",
                groups.iter().map(side).collect::<Vec<_>>().join(" | ")
            )
        }
        Event::TwoPhaseNoted { note, .. } => match note {
            two_phase::Note::GaveUp { transaction, .. } => format!("abort {transaction}"),
            two_phase::Note::Blocked { transaction } => format!("blocked by {transaction}"),
            two_phase::Note::AcknowledgementCounted { transaction, .. } => format!("commit {transaction}"),
            _ => String::new(),
        },
        Event::LinkCut { from, to } => format!("cut {from}→{to}"),
        Event::Healed => "heal".into(),
        Event::LinkMended { from, to } => format!("mend {from}→{to}"),
        Event::Said { text } => text.to_string(),
        other => match mark_words(other) {
            Some(MarkWords { phrase, values, .. }) if values.is_empty() => phrase,
            Some(MarkWords { phrase, values, .. }) => format!("{phrase} {}", values.join(" ")),
            None => String::new(),
        },
    }
}

/// The parts of the labels that a timeline shortens and translates.
pub(crate) fn mark_words(event: &Event) -> Option<MarkWords> {
    let (phrase, values) = match event {
        Event::Noted {
            note: Note::ConfigurationChanged { configuration, .. },
            ..
        } if configuration.is_joint() => ("joint", members(configuration)),
        Event::Noted {
            note: Note::ConfigurationChanged { configuration, .. },
            ..
        } => ("voters", members(configuration)),
        Event::Noted {
            note: Note::TransferStarted { to, .. },
            ..
        } => ("transfers to", to.to_string()),
        Event::Written { write, .. } => ("snapshot", format!("≤ {}", write.snapshot.as_ref()?.last_index.0)),
        Event::SettingChanged { setting } => {
            let (name, values) = setting.split_once(' ')?;
            (name, values.to_owned())
        }
        other => ServerFault::of(other).map(|fault| (fault.phrase, fault.values))?,
    };
    Some(MarkWords {
        keyword: phrase.split(' ').next()?.to_owned(),
        phrase: phrase.to_owned(),
        values: values.split_whitespace().map(str::to_owned).collect(),
    })
}
