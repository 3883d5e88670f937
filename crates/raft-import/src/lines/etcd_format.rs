//! Reads the traces that etcd/raft writes if it is built with the tag `with_tla`, alone or inside a line of zap.

use super::error::LineError;
use super::json::{Object, decimal, index, text, whole, yes};
use super::line::{Content, Line, Logged, PrintedRole, PrintedState, TracedMessage};
use raft_core::Role;
use std::borrow::Cow;

/// Reads a line. `None` if the object is no line of such a trace.
pub(crate) fn read<'a>(object: &Object<'a>) -> Option<Result<Line<'a>, LineError>> {
    let wrapped = object.object("event");
    let event = wrapped.as_ref().unwrap_or(object);
    let (name, server) = (text(event.get("name")?), text(event.get("nid")?));
    let state = state(event).ok_or(LineError::EtcdState);
    Some(state.map(|state| {
        Line {
            server,
            at: object.get("ts").and_then(|seconds| decimal(seconds, 6)),
            cluster: None,
            process: None,
            started: name == "InitState",
            state: Some(state),
            message: event
                .object("msg")
                .and_then(|traced| message(&traced, name.starts_with("Send"))),
            service: None,
            field_error: None,
        }
    }))
}

fn state<'a>(event: &Object<'a>) -> Option<PrintedState<'a>> {
    let state = event.object("state")?;
    let vote = text(state.get("vote")?);
    let role = match &*text(event.get("role")?) {
        "StateLeader" => Role::Leader,
        "StateCandidate" => Role::Candidate,
        "StatePreCandidate" => Role::PreCandidate,
        _ => Role::Follower,
    };
    Some(PrintedState {
        term: whole(state.get("term")?)?,
        role: PrintedRole::Named(role),
        vote: Some(Some(vote).filter(|vote| vote != "0")),
        commit: Some(index(state.get("commit")?)?),
        log: Logged::Length(whole(event.get("log")?)?),
        voters: voters(event.get("conf")?).filter(|voters| !voters.is_empty()),
    })
}

/// The current voters. The second list has the old ones during a joint change.
fn voters(lists: &str) -> Option<Vec<Cow<'_, str>>> {
    let lists: Vec<Vec<&str>> = serde_json::from_str(lists).ok()?;
    Some(lists.into_iter().next()?.into_iter().map(Cow::Borrowed).collect())
}

fn message<'a>(traced: &Object<'a>, sent: bool) -> Option<TracedMessage<'a>> {
    let number = |name| traced.get(name).and_then(whole);
    Some(TracedMessage {
        sent,
        peer: text(traced.get(if sent { "to" } else { "from" })?),
        kind: text(traced.get("type")?),
        id: None,
        content: Some(Content {
            term: number("term")?,
            last: (number("index")?, number("logterm")?),
            entries: number("entries")?,
            commit: number("commit")?,
            refused: traced.get("reject").is_some_and(yes),
        }),
    })
}
