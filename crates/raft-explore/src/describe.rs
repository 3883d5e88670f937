//! Describes the steps of a counterexample, one line per step.

use crate::bounds::TransitionKind;
use crate::server::ServerEvent;
use raft_core::{Body, Entry, Input, Message, NodeId, Payload, Timer};

/// `S1's election timer fires`, `delivered: S1 → S2, term 1: RequestVote, …`.
pub(crate) fn step(kind: TransitionKind, server: NodeId, event: &ServerEvent) -> String {
    let input = match event {
        ServerEvent::Input(input) => input,
        ServerEvent::Sync => return format!("{server}'s oldest write becomes durable"),
        ServerEvent::Crash => {
            return format!("{server} loses power and every write that is not durable, and restarts");
        }
    };
    match input {
        Input::TimerFired(Timer::Election) => format!("{server}'s election timer fires"),
        Input::TimerFired(Timer::Heartbeat) => format!("{server}'s heartbeat timer fires"),
        Input::Propose { command, .. } => format!("a client proposes {command:?} to {server}"),
        Input::Read { .. } => format!("a client reads from {server} with ReadIndex"),
        Input::Message(message) => match kind {
            TransitionKind::Drop => format!("lost: {}", text(message)),
            TransitionKind::Duplicate => format!("duplicated: {}", text(message)),
            _ => format!("delivered: {}", text(message)),
        },
        other => format!("{server}: {other:?}"),
    }
}

/// `S1 → S2, term 1: RequestVote, last entry 0 of term 0`.
fn text(message: &Message) -> String {
    let Message { from, to, term, body } = message;
    let body = match body {
        Body::RequestVote {
            last_log_index,
            last_log_term,
            ..
        } => format!(
            "RequestVote, last entry {} of term {}",
            last_log_index.0, last_log_term.0
        ),
        Body::RequestVoteReply { granted: true } => "vote granted".into(),
        Body::RequestVoteReply { granted: false } => "vote refused".into(),
        Body::AppendEntries {
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit,
            ..
        } => {
            let entries: Vec<String> = entries.iter().map(entry).collect();
            format!(
                "AppendEntries [{}] after {} of term {}, commit index {}",
                entries.join(" "),
                prev_log_index.0,
                prev_log_term.0,
                leader_commit.0
            )
        }
        Body::AppendEntriesReply {
            success: true, index, ..
        } => format!("entries accepted through {}", index.0),
        Body::AppendEntriesReply {
            success: false,
            index,
            ..
        } => format!("entries refused at {}", index.0),
        Body::ReadIndex { .. } => "ReadIndex".into(),
        Body::ReadIndexReply {
            index: Some(index), ..
        } => format!("read index {}", index.0),
        Body::ReadIndexReply { index: None, .. } => "read refused".into(),
        other => format!("{other:?}"),
    };
    format!("{from} → {to}, term {}: {body}", term.0)
}

fn entry(entry: &Entry) -> String {
    match &entry.payload {
        Payload::Noop => format!("{}:no-op", entry.term.0),
        Payload::Command(command) => format!("{}:{command:?}", entry.term.0),
        Payload::Configuration(it) => format!("{}:{it:?}", entry.term.0),
    }
}
