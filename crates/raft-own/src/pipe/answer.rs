//! Reads the line of JSON with which a process answers an event. [`Effects`] checks the values.

use super::error::Error;
use crate::host::{Effects, Function, Value};
use crate::process::ProcessError;
use raft_core::NodeId;
use serde_json::{Map, Value as Json};

pub(super) type Object = Map<String, Json>;

const FIELDS: [&str; 16] = [
    "server",
    "role",
    "currentTerm",
    "votedFor",
    "snapshot",
    "log",
    "logFrom",
    "commitIndex",
    "votes",
    "nextIndex",
    "matchIndex",
    "save",
    "send",
    "reply",
    "resetElectionTimer",
    "answer",
];

/// Reads the answer for a server. After an error, nobody knows to which events the next lines belong.
pub(super) fn parse(line: &str, server: NodeId) -> Result<Object, Error> {
    let answer: Object = serde_json::from_str(line).map_err(|error| match line.starts_with('{') {
        true => Error::Process(ProcessError::BrokenObject(error.into())),
        false => Error::Process(ProcessError::NoObject),
    })?;
    match answer.get("server") {
        Some(named) if *named == server.0 => Ok(answer),
        Some(Json::Number(other)) => Err(Error::Process(ProcessError::OtherServer(other.clone()))),
        _ => Err(Error::NoServer(server)),
    }
}

/// Whether this answer to `Start` comes from a program for the stages.
pub(crate) fn is_of_a_program(line: &str, server: NodeId) -> bool {
    parse(line, server).is_ok_and(|answer| answer.contains_key("currentTerm"))
}

/// Reports what the program has done: first the changes of its state, then what it wants from the world.
pub(super) fn report(function: Function, answer: &Object, effects: &mut Effects<'_>) -> Result<(), Error> {
    if let Some(name) = answer.keys().find(|name| !FIELDS.contains(&name.as_str())) {
        return Err(Error::UnknownField(name.clone(), &FIELDS));
    }
    report_state(answer, effects)?;
    if flag(answer, "save")? {
        effects.save();
    }
    for message in list(answer, "send")? {
        let (Some(to), Some(kind)) = (message.get("to"), message["kind"].as_str()) else {
            return Err(Error::Unaddressed);
        };
        effects.send(&value_of(to), kind, &mut |name| field(message, name))?;
        report_own_fields(message, fields_of_request(kind), effects);
    }
    if let Some(reply) = present(answer, "reply") {
        effects.reply(&mut |name| field(reply, name))?;
        report_own_fields(reply, fields_of_reply(function), effects);
    }
    if flag(answer, "resetElectionTimer")? {
        effects.reset_election_timer();
    }
    list(answer, "answer")?
        .iter()
        .try_for_each(|read| Ok(effects.answer(&value_of(read))?))
}

/// The fields of a request that the world carries or sets itself, but for [`IN_EVERY_EVENT`].
fn fields_of_request(kind: &str) -> &'static [&'static str] {
    match kind {
        "RequestVote" => &["lastLogIndex", "lastLogTerm"],
        "AppendEntries" => &["prevLogIndex", "prevLogTerm", "entries", "leaderCommit", "round"],
        _ => &["lastIncludedIndex", "lastIncludedTerm", "data", "servers"],
    }
}

/// The same for the reply to a request. `conflictTerm` travels like an own field.
fn fields_of_reply(request: Function) -> &'static [&'static str] {
    match request {
        Function::RequestVote => &["voteGranted"],
        Function::AppendEntries => &["success", "conflictIndex"],
        _ => &[],
    }
}

const IN_EVERY_EVENT: [&str; 7] = ["server", "event", "to", "kind", "from", "term", "request"];

/// The fields that a program has added to a message go along with it. So do all its entries, if one of them has such a field.
fn report_own_fields(message: &Json, of_world: &[&str], effects: &mut Effects<'_>) {
    let is_own = |(name, value): &(&String, &Json)| match (name.as_str(), value) {
        ("entries", Json::Array(entries)) if entries.iter().any(has_own_fields) => true,
        ("conflictTerm", _) => value.as_u64().is_some_and(|term| term > 0),
        (name, _) => !value.is_null() && !of_world.contains(&name) && !IN_EVERY_EVENT.contains(&name),
    };
    let fields = message.as_object().into_iter().flatten().filter(is_own);
    let own: Object = fields
        .map(|(name, value)| (name.clone(), value.clone()))
        .collect();
    if !own.is_empty() {
        effects.own_fields(&Json::Object(own).to_string());
    }
}

/// Whether an entry has more than its term and either a command or servers.
fn has_own_fields(entry: &Json) -> bool {
    let is_more = |(name, value): (&String, &Json)| match name.as_str() {
        "term" | "servers" => false,
        "command" => !value.is_null() && names_servers(entry),
        _ => !value.is_null(),
    };
    entry.as_object().is_some_and(|fields| fields.iter().any(is_more))
}

/// Go prints an empty command beside the servers.
fn names_servers(entry: &Json) -> bool {
    entry["servers"]
        .as_array()
        .is_some_and(|servers| !servers.is_empty())
}

/// Go prints 0 for a number that it has not set. No server, entry or snapshot has that number.
fn is_none(value: &Json) -> bool {
    value.is_null() || matches!(value.as_i64(), Some(-1 | 0))
}

fn report_state(answer: &Object, effects: &mut Effects<'_>) -> Result<(), Error> {
    if let Some(role) = answer.get("role") {
        effects.role(&value_of(role))?;
    }
    if let Some(term) = answer.get("currentTerm") {
        effects.term(&value_of(term))?;
    }
    if let Some(vote) = answer.get("votedFor") {
        effects.vote(&value_of(if is_none(vote) { &Json::Null } else { vote }))?;
    }
    if let Some(snapshot) = present(answer, "snapshot").filter(|of| of["lastIncludedIndex"] != 0) {
        let has_own_fields = snapshot.as_object().is_some_and(|fields| fields.len() > 3);
        effects.snapshot(&mut |name| match name {
            "whole" if has_own_fields => Value::Text(snapshot.to_string()),
            "whole" => Value::Missing,
            _ => field(snapshot, name),
        })?;
    }
    if answer.contains_key("log") {
        let (log, from) = (
            list(answer, "log")?,
            answer.get("logFrom").filter(|from| !is_none(from)),
        );
        if log.first().is_some_and(|entry| entry["term"] == 0) {
            return Err(Error::TermZero);
        }
        effects.log(
            &from.map_or(Value::Missing, value_of),
            &log.iter().map(entry).collect::<Vec<_>>(),
        )?;
    }
    if let Some(index) = answer.get("commitIndex") {
        effects.commit(&value_of(index))?;
    }
    if answer.contains_key("votes") {
        effects.votes(&list(answer, "votes")?.iter().map(value_of).collect::<Vec<_>>())?;
    }
    // `nextIndex` is only drawn, so what cannot be drawn is left out.
    for (peer, index) in by_peer(answer, "nextIndex").unwrap_or_default() {
        let _ = effects.next_index(peer, &index);
    }
    for (peer, index) in by_peer(answer, "matchIndex")? {
        effects.match_index(peer, &index)?;
    }
    Ok(())
}

/// Many languages print `null` for what is not there, and Go does so for an empty list.
fn present<'a>(answer: &'a Object, name: &str) -> Option<&'a Json> {
    answer.get(name).filter(|value| !value.is_null())
}

fn list<'a>(answer: &'a Object, name: &'static str) -> Result<&'a [Json], Error> {
    match present(answer, name) {
        None => Ok(&[]),
        Some(Json::Array(items)) => Ok(items),
        Some(other) => Err(Error::NoList(name, value_of(other))),
    }
}

fn flag(answer: &Object, name: &'static str) -> Result<bool, Error> {
    match present(answer, name) {
        None => Ok(false),
        Some(Json::Bool(flag)) => Ok(*flag),
        Some(other) => Err(Error::NoFlag(name, value_of(other))),
    }
}

fn by_peer(answer: &Object, name: &'static str) -> Result<Vec<(NodeId, Value)>, Error> {
    let Some(value) = present(answer, name) else {
        return Ok(Vec::new());
    };
    let pair = |(peer, index): (&String, &Json)| {
        let index = if is_none(index) {
            Value::Missing
        } else {
            value_of(index)
        };
        Some((NodeId(peer.parse::<u8>().ok()?.into()), index))
    };
    let pairs = value.as_object().and_then(|all| all.iter().map(pair).collect());
    pairs.ok_or_else(|| Error::NotByPeer(name, value_of(value)))
}

fn field(of: &Json, name: &str) -> Value {
    match (name, of.get(name)) {
        ("entries", Some(Json::Null)) => Value::List(Vec::new()),
        ("entries", Some(Json::Array(entries))) => Value::List(entries.iter().map(entry).collect()),
        (_, None | Some(Json::Null)) => Value::Missing,
        ("conflictIndex" | "conflictTerm" | "round", Some(value)) if *value == -1 => Value::Missing,
        (_, Some(value)) => value_of(value),
    }
}

fn entry(value: &Json) -> Value {
    match value["term"].is_u64() {
        true => Value::Entry(Box::new([
            field(value, "term"),
            if names_servers(value) {
                Value::Missing
            } else {
                field(value, "command")
            },
            field(value, "servers"),
            if has_own_fields(value) {
                Value::Text(value.to_string())
            } else {
                Value::Missing
            },
        ])),
        false => value_of(value),
    }
}

fn value_of(value: &Json) -> Value {
    match value {
        Json::Null => Value::Null,
        Json::Bool(flag) => Value::Flag(*flag),
        Json::String(text) => Value::Text(text.clone()),
        Json::Array(items) => Value::List(items.iter().map(value_of).collect()),
        _ => value
            .as_u64()
            .map_or_else(|| Value::Other(value.to_string()), Value::Number),
    }
}
