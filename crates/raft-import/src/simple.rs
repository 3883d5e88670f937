//! Reads the format of `docs/TRACES.md`: one object a line, which shows the state of a server after a step.

use crate::error::LineError;
use crate::line::{Line, Logged, State, TracedMessage};
use crate::object::{Object, decimal, name, shown, text, whole, yes};
use raft_core::Role;
use std::borrow::Cow;

/// The fields and the names that people give them, in small letters without `_`.
const NAMES: [(Field, &[&str]); 19] = [
    (
        Field::Server,
        &["s", "server", "serverid", "me", "node", "nodeid", "replica"],
    ),
    (Field::Term, &["term", "currentterm"]),
    (Field::Role, &["role", "state", "status"]),
    (Field::Log, &["log", "logs", "entries"]),
    (
        Field::Commit,
        &["commit", "commitindex", "commitidx", "committed"],
    ),
    (Field::Vote, &["vote", "votedfor"]),
    (Field::Time, &["t", "time", "ms"]),
    (Field::From, &["from"]),
    (Field::Base, &["base"]),
    (Field::BaseIndex, &["lastincludedindex", "snapshotindex"]),
    (Field::BaseTerm, &["lastincludedterm", "snapshotterm"]),
    (Field::Started, &["started", "restarted"]),
    (Field::Process, &["process", "pid"]),
    (Field::Cluster, &["cluster", "test"]),
    (Field::Voters, &["voters", "members"]),
    (Field::To, &["to"]),
    (Field::By, &["by"]),
    (Field::Message, &["msg", "message", "rpc"]),
    (Field::Id, &["id"]),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Field {
    Server,
    Term,
    Role,
    Log,
    Commit,
    Vote,
    Time,
    From,
    Base,
    BaseIndex,
    BaseTerm,
    Started,
    Process,
    Cluster,
    Voters,
    To,
    By,
    Message,
    Id,
}

/// The known fields of an object, as JSON.
struct Fields<'a>([Option<&'a str>; NAMES.len()]);

impl<'a> Fields<'a> {
    fn of(object: &Object<'a>) -> Fields<'a> {
        // If several names are used for a field, the first one counts.
        Fields(NAMES.map(|(_, names)| names.iter().find_map(|name| object.get(name))))
    }

    /// The value of a field, unless it is `null`.
    fn get(&self, field: Field) -> Option<&'a str> {
        self.0[field as usize].filter(|value| *value != "null")
    }

    fn text(&self, field: Field) -> Option<Cow<'a, str>> {
        self.get(field).map(text)
    }

    fn name(&self, field: Field) -> Option<Cow<'a, str>> {
        self.get(field).map(name)
    }

    fn whole(&self, field: Field) -> Result<Option<u64>, LineError> {
        let Some(value) = self.get(field) else {
            return Ok(None);
        };
        let name = NAMES[field as usize].1[0];
        let wrong = || LineError::Number {
            name,
            found: shown(value),
        };
        whole(value).map(Some).ok_or_else(wrong)
    }
}

/// Reads a line. `None` if the object is no line of a trace.
pub(crate) fn read<'a>(object: &Object<'a>) -> Result<Option<Line<'a>>, LineError> {
    let fields = Fields::of(object);
    let message = message(&fields);
    // Only a message has an `id` of its own.
    let id = fields.name(Field::Id).filter(|_| message.is_none());
    let server = fields.name(Field::Server).or(id);
    let has = |field| fields.get(field).is_some();
    let is_state = match [server.is_some(), has(Field::Term), has(Field::Role)] {
        [true, true, true] => true,
        _ if message.is_some() && server.is_some() => false,
        // Other programs also write JSON with a server or a term, and mostly a text for people.
        _ if has(Field::Message) => return Ok(None),
        [false, true, true] => return Err(LineError::NoServer),
        [true, false, true] => return Err(LineError::NoTerm),
        [true, true, false] => return Err(LineError::NoRole),
        _ => return Ok(None),
    };
    if is_state && fields.text(Field::Role).is_some_and(|role| is_stopped(&role)) {
        return Ok(None);
    }
    Ok(Some(Line {
        server: server.unwrap_or_default(),
        at: fields.get(Field::Time).and_then(|ms| decimal(ms, 3)),
        cluster: fields.text(Field::Cluster),
        process: fields.text(Field::Process),
        started: fields.get(Field::Started).is_some_and(yes),
        state: if is_state { Some(state(&fields)?) } else { None },
        message,
    }))
}

fn message<'a>(fields: &Fields<'a>) -> Option<TracedMessage<'a>> {
    let to = fields.name(Field::To);
    Some(TracedMessage {
        sent: to.is_some(),
        peer: to.or_else(|| fields.name(Field::By))?,
        kind: fields.text(Field::Message)?,
        id: fields.get(Field::Id),
        content: None,
    })
}

fn state<'a>(fields: &Fields<'a>) -> Result<State<'a>, LineError> {
    let found = fields.get(Field::Role).unwrap_or_default();
    let role = role(&text(found)).ok_or_else(|| LineError::Role(shown(found)))?;
    let vote = fields.0[Field::Vote as usize].map(name);
    let is_nobody = |name: &str| matches!(name, "null" | "nil" | "none" | "None" | "" | "-1");
    Ok(State {
        term: fields.whole(Field::Term)?.unwrap_or_default(),
        role,
        vote: vote.map(|name| Some(name).filter(|name| !is_nobody(name))),
        // Some programs count entries from 0, so that -1 means none.
        commit: match fields.get(Field::Commit) {
            Some("-1") => Some(0),
            _ => fields.whole(Field::Commit)?,
        },
        log: log(fields)?,
        voters: match fields.get(Field::Voters) {
            Some(voters) => Some(list(voters).ok_or(LineError::Voters)?),
            None => None,
        },
    })
}

/// The role in any usual spelling: `Leader`, `LEADER`, `StateLeader`, `Role.LEADER`.
fn role(name: &str) -> Option<Role> {
    let roles = [
        ("precandidate", Role::PreCandidate),
        ("candidate", Role::Candidate),
        ("leader", Role::Leader),
        ("follower", Role::Follower),
        ("learner", Role::Follower),
    ];
    let name = plain(name);
    let found = roles.into_iter().find(|(role, _)| name.ends_with(role));
    found.map(|(_, role)| role)
}

/// Whether the role says that the server does not run. Such a line is no step of Raft.
fn is_stopped(role: &str) -> bool {
    let role = plain(role);
    ["dead", "killed", "stopped", "shutdown"]
        .iter()
        .any(|stopped| role.ends_with(stopped))
}

fn plain(role: &str) -> String {
    let letters = role.chars().filter(char::is_ascii_alphabetic);
    letters.map(|letter| letter.to_ascii_lowercase()).collect()
}

fn log<'a>(fields: &Fields<'a>) -> Result<Logged<'a>, LineError> {
    // Go writes an empty list as `null`.
    let Some(entries) = fields.0[Field::Log as usize] else {
        return Ok(Logged::Absent);
    };
    let entries = if entries == "null" { "[]" } else { entries };
    if !entries.starts_with('[') {
        return Err(LineError::Log(Some(shown(entries))));
    }
    let base = match fields.get(Field::Base) {
        Some(base) => Some(pair(base).ok_or(LineError::Base)?),
        None => (fields.whole(Field::BaseIndex)?).zip(fields.whole(Field::BaseTerm)?),
    };
    Ok(Logged::Entries {
        base: base.filter(|(index, _)| *index > 0),
        from: fields.whole(Field::From)?,
        entries,
    })
}

fn pair(value: &str) -> Option<(u64, u64)> {
    match list(value)?.as_slice() {
        [index, term] if index == "0" && term == "-1" => Some((0, 0)),
        [index, term] => Some((whole(index)?, whole(term)?)),
        _ => None,
    }
}

fn list(value: &str) -> Option<Vec<Cow<'_, str>>> {
    let values: Vec<&serde_json::value::RawValue> = serde_json::from_str(value).ok()?;
    Some(values.into_iter().map(|value| name(value.get())).collect())
}

#[cfg(test)]
mod tests {
    use super::NAMES;

    #[test]
    fn the_table_has_every_field_at_its_number() {
        assert!(
            NAMES
                .iter()
                .enumerate()
                .all(|(i, (field, _))| *field as usize == i)
        );
    }
}
