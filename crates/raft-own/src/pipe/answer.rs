//! Reads the line of JSON with which a process answers an event. [`Effects`] checks the values.

use super::error::Error;
use crate::host::{Effects, Value};
use raft_core::NodeId;
use serde_json::{Map, Value as Json};

pub(super) type Object = Map<String, Json>;

pub(super) const FIELDS: [&str; 16] = [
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

/// How many letters of a line a sentence shows.
const SHOWN: usize = 400;

/// The beginning of a line, without anything that a terminal would carry out.
pub(super) fn shown(line: &str) -> String {
    let mut letters = line
        .chars()
        .map(|letter| if letter.is_control() { ' ' } else { letter });
    let beginning: String = letters.by_ref().take(SHOWN).collect();
    beginning + letters.next().map_or("", |_| "…")
}

/// Reads the answer for a server. After an error, nobody knows to which events the next lines belong.
pub(super) fn parse(line: &str, server: NodeId) -> Result<Object, Error> {
    let answer: Object = serde_json::from_str(line).map_err(|error| match line.starts_with('{') {
        true => Error::BrokenObject(error.into()),
        false => Error::NoObject,
    })?;
    match answer.get("server") {
        Some(named) if *named == server.0 => Ok(answer),
        Some(Json::Number(other)) => Err(Error::OtherServer(other.clone())),
        _ => Err(Error::NoServer(server)),
    }
}

/// Reports what the program has done: first the changes of its state, then what it wants from the world.
pub(super) fn report(answer: &Object, effects: &mut Effects<'_>) -> Result<(), Error> {
    if let Some(name) = answer.keys().find(|name| !FIELDS.contains(&name.as_str())) {
        return Err(Error::UnknownField(name.clone()));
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
    }
    if let Some(reply) = present(answer, "reply") {
        effects.reply(&mut |name| field(reply, name))?;
    }
    if flag(answer, "resetElectionTimer")? {
        effects.reset_election_timer();
    }
    list(answer, "answer")?
        .iter()
        .try_for_each(|read| Ok(effects.answer(&value_of(read))?))
}

fn report_state(answer: &Object, effects: &mut Effects<'_>) -> Result<(), Error> {
    if let Some(role) = answer.get("role") {
        effects.role(&value_of(role))?;
    }
    if let Some(term) = answer.get("currentTerm") {
        effects.term(&value_of(term))?;
    }
    if let Some(vote) = answer.get("votedFor") {
        effects.vote(&value_of(vote))?;
    }
    if let Some(snapshot) = present(answer, "snapshot") {
        effects.snapshot(&mut |name| field(snapshot, name))?;
    }
    if answer.contains_key("log") {
        let (log, from) = (list(answer, "log")?, present(answer, "logFrom"));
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
    for (peer, index) in by_peer(answer, "nextIndex")? {
        effects.next_index(peer, &index)?;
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
    let pair =
        |(peer, index): (&String, &Json)| Some((NodeId(peer.parse::<u8>().ok()?.into()), value_of(index)));
    let pairs = value.as_object().and_then(|all| all.iter().map(pair).collect());
    pairs.ok_or_else(|| Error::NotByPeer(name, value_of(value)))
}

fn field(of: &Json, name: &str) -> Value {
    match (name, of.get(name)) {
        ("entries", Some(Json::Null)) => Value::List(Vec::new()),
        ("entries", Some(Json::Array(entries))) => Value::List(entries.iter().map(entry).collect()),
        (_, None | Some(Json::Null)) => Value::Missing,
        (_, Some(value)) => value_of(value),
    }
}

fn entry(value: &Json) -> Value {
    match value["term"].is_u64() {
        true => Value::Entry(Box::new([
            field(value, "term"),
            field(value, "command"),
            field(value, "servers"),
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
