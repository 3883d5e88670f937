//! Reads the format of `docs/TRACES.md`: one object a line, which shows the state of a server after a step.

use super::error::LineError;
use super::json::{Object, decimal, index, name, shown, text, whole, yes};
use super::line::{
    Bounds, Line, LogPart, Logged, PrintedRole, PrintedState, Service, TracedMessage, WithoutRole,
};
use raft_core::Role;
use std::borrow::Cow;

/// The fields and the names that people give them, in small letters without `_`.
const NAMES: [(Field, &[&str]); 23] = [
    (
        Field::Server,
        &["s", "server", "serverid", "me", "node", "nodeid", "replica"],
    ),
    (Field::Term, &["term", "currentterm"]),
    (Field::Role, &["role", "state", "status"]),
    (Field::Log, &["log", "logs", "entries"]),
    (
        Field::Commit,
        &[
            "commit",
            "commitindex",
            "commitidx",
            "committed",
            "committedindex",
            "commitlength",
            "lastcommitted",
        ],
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
    (Field::Same, &["same"]),
    (Field::Read, &["read"]),
    (Field::Answered, &["answered"]),
    (Field::Acked, &["acked"]),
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
    Same,
    Read,
    Answered,
    Acked,
}

/// The known fields of an object, as JSON.
struct Fields<'a>([Option<&'a str>; NAMES.len()]);

impl<'a> Fields<'a> {
    fn of(object: &Object<'a>) -> Fields<'a> {
        // If several names are used for a field, the first one in the table counts.
        let (mut values, mut ranks) = ([None; NAMES.len()], [usize::MAX; NAMES.len()]);
        for found in &object.0 {
            if let Some((field, rank)) =
                field_named(&found.name).filter(|(field, rank)| *rank < ranks[*field])
            {
                (values[field], ranks[field]) = (Some(found.value), rank);
            }
        }
        Fields(values)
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

    fn number<T>(&self, field: Field, read: fn(&str) -> Option<T>) -> Result<Option<T>, LineError> {
        let Some(value) = self.get(field) else {
            return Ok(None);
        };
        let name = NAMES[field as usize].1[0];
        let wrong = || LineError::Number {
            name,
            found: shown(value),
        };
        read(value).map(Some).ok_or_else(wrong)
    }
}

/// The position of a field in the table, and that of this name among its names.
fn field_named(name: &str) -> Option<(usize, usize)> {
    let rank = |names: &[&str]| names.iter().position(|known| *known == name);
    (NAMES.iter().enumerate()).find_map(|(field, (_, names))| Some((field, rank(names)?)))
}

/// Whether the format has a field with this name.
pub(crate) fn is_known(name: &str) -> bool {
    field_named(name).is_some()
}

/// Reads a line. `None` if the object is no line of a trace.
pub(crate) fn read<'a>(object: &Object<'a>) -> Result<Option<Line<'a>>, LineError> {
    read_about(None, object)
}

/// The same for an object that need not name its server, because that is known.
pub(super) fn read_about<'a>(
    server: Option<Cow<'a, str>>,
    object: &Object<'a>,
) -> Result<Option<Line<'a>>, LineError> {
    let fields = Fields::of(object);
    let message = message(&fields);
    // Only a message has an `id` of its own.
    let id = fields.name(Field::Id).filter(|_| message.is_none());
    let server = server.or_else(|| fields.name(Field::Server)).or(id);
    let has = |field| fields.get(field).is_some();
    let mut service = None;
    let is_state = match [server.is_some(), has(Field::Term), has(Field::Role)] {
        [true, true, true] => true,
        _ if message.is_some() && server.is_some() => false,
        [true, false, false] if has(Field::Read) || has(Field::Acked) => {
            service = read_service(&fields)?;
            false
        }
        // Other programs also write JSON with a server or a term, and mostly a text for people.
        _ if has(Field::Message) => return Ok(None),
        [false, true, true] => return Err(LineError::NoServer),
        [true, false, true] => return Err(LineError::NoTerm),
        [true, true, false] => return Err(LineError::NoRole),
        _ => return Ok(None),
    };
    let mut field_error = None;
    let state = match is_state.then(|| state(&fields, &mut field_error)).transpose() {
        Err(_) if fields.text(Field::Role).is_some_and(|role| is_stopped(&role)) => return Ok(None),
        state => state?,
    };
    if is_state && has(Field::Read) {
        service = read_service(&fields)?;
    }
    Ok(Some(Line {
        server: server.unwrap_or_default(),
        at: fields.get(Field::Time).and_then(|ms| decimal(ms, 3)),
        cluster: fields.text(Field::Cluster),
        process: fields.text(Field::Process),
        started: fields.get(Field::Started).is_some_and(yes),
        state,
        message,
        service,
        field_error,
    }))
}

/// Reads a line that has only a part of a log.
pub(super) fn log_part<'a>(object: &Object<'a>) -> Option<LogPart<'a>> {
    let entries = object.get("logpart")?.strip_prefix('[')?.strip_suffix(']')?;
    let fields = Fields::of(object);
    Some(LogPart {
        server: fields.name(Field::Server)?,
        process: fields.text(Field::Process),
        cluster: fields.text(Field::Cluster),
        entries: entries.trim(),
    })
}

/// Reads an object that is no line of a trace, if it has a server and a term.
pub(super) fn without_role<'a>(object: &Object<'a>) -> Option<WithoutRole<'a>> {
    let fields = Fields::of(object);
    let says_who_leads =
        |name: &str, value: &str| name.contains("leader") && text(value).eq_ignore_ascii_case("true");
    let is_telling =
        |field: &super::json::Field| field.name == "s" || says_who_leads(&field.name, field.value);
    fields.get(Field::Role).is_none().then_some(WithoutRole {
        server: fields.name(Field::Server).or_else(|| fields.name(Field::Id))?,
        term: fields.get(Field::Term).and_then(whole)?,
        looks_like_state: object.0.iter().any(is_telling),
    })
}

fn read_service(fields: &Fields) -> Result<Option<Service>, LineError> {
    let Some(read) = fields.text(Field::Read) else {
        return Ok(fields.number(Field::Acked, index)?.map(Service::Acked));
    };
    Ok(Some(match fields.number(Field::Answered, index)? {
        Some(applied) => Service::Answered(read.into(), applied),
        None => Service::Read(read.into()),
    }))
}

fn message<'a>(fields: &Fields<'a>) -> Option<TracedMessage<'a>> {
    let to = fields.name(Field::To);
    Some(TracedMessage {
        sent: to.is_some(),
        peer: to.or_else(|| fields.name(Field::By))?,
        kind: fields.text(Field::Message)?,
        id: fields.get(Field::Id).map(Cow::Borrowed),
        content: None,
    })
}

/// Reads the state. A field that is not required and cannot be read is left out, and `field_error` says why.
fn state<'a>(
    fields: &Fields<'a>,
    field_error: &mut Option<LineError>,
) -> Result<PrintedState<'a>, LineError> {
    let found = fields.get(Field::Role).unwrap_or_default();
    let role = role(&text(found)).ok_or_else(|| LineError::Role(shown(found)))?;
    let term = fields.number(Field::Term, whole)?.unwrap_or_default();
    let voters = fields
        .get(Field::Voters)
        .map(|all| list(all).ok_or(LineError::Voters));
    let mut note = |error| {
        field_error.get_or_insert(error);
    };
    Ok(PrintedState {
        term,
        role,
        vote: fields.0[Field::Vote as usize].map(vote),
        commit: fields
            .number(Field::Commit, index)
            .map_err(&mut note)
            .unwrap_or(None),
        log: log(fields).map_err(&mut note).unwrap_or(Logged::Unreadable),
        voters: voters.and_then(|voters| voters.map_err(&mut note).ok()),
    })
}

fn vote(value: &str) -> Option<Cow<'_, str>> {
    // Rust's loggers print `Some(2)`.
    let inner = value
        .strip_prefix("\"Some(")
        .and_then(|rest| rest.strip_suffix(")\""));
    let name = name(inner.map_or(value, |inner| inner.trim_matches(['\\', '"'])));
    let is_nobody = matches!(
        &*name,
        "null" | "nil" | "<nil>" | "none" | "None" | "" | "-1" | "NULL" | "undefined" | "NaN"
    );
    (!is_nobody).then_some(name)
}

/// The role as a number, or in any usual spelling: `Leader`, `LEADER`, `StateLeader`, `Role.LEADER`, `L`, `lead`.
fn role(name: &str) -> Option<PrintedRole> {
    let roles = [
        ("precandidate", PrintedRole::Named(Role::PreCandidate)),
        ("candidate", PrintedRole::Named(Role::Candidate)),
        ("leader", PrintedRole::Named(Role::Leader)),
        ("follower", PrintedRole::Named(Role::Follower)),
        ("learner", PrintedRole::Learner),
    ];
    if let Some(number) = index(name) {
        return i16::try_from(number).ok().map(PrintedRole::Number);
    }
    let name = plain(name);
    let found = roles
        .into_iter()
        .find(|(role, _)| name.ends_with(role) || name == role[..1]);
    let short = ["state", "role"].iter().find_map(|word| name.strip_prefix(word));
    let mut fitting = roles
        .into_iter()
        .filter(|(role, _)| role.starts_with(short.unwrap_or(&name)));
    let only = || fitting.next().filter(|_| fitting.next().is_none());
    found.or_else(only).map(|(_, role)| role)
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
    let Some(value) = fields.0[Field::Log as usize] else {
        return Ok(Logged::Absent);
    };
    // Go writes an empty list as `null`. Some loggers put a list into a string.
    let entries = text(if value == "null" { "[]" } else { value });
    if !entries.starts_with('[') {
        return Err(LineError::Log(Some(shown(value))));
    }
    let (base, base_term) = match fields.get(Field::Base) {
        Some(base) => pair(base).ok_or(LineError::Base)?,
        None => (
            fields.number(Field::BaseIndex, index)?.unwrap_or(0),
            fields.number(Field::BaseTerm, index)?.unwrap_or(0),
        ),
    };
    let bounds = Bounds {
        base,
        base_term: u64::try_from(base_term).unwrap_or(0),
        // A name is no index, so it is a sender.
        from: fields.get(Field::From).and_then(whole),
        names_message: fields.get(Field::Message).is_some(),
    };
    let same = fields.number(Field::Same, whole)?.unwrap_or(0);
    Ok(Logged::Entries {
        bounds,
        same,
        entries,
    })
}

fn pair(value: &str) -> Option<(i64, i64)> {
    match list(&text(value))?.as_slice() {
        [first, second] => Some((index(first)?, index(second)?)),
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
