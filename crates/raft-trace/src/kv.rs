//! The state machine that every server runs: a small key-value store.

use crate::{ClientId, OpId, Text};
use raft_core::{Command, ReadMode, SortedMap};
use serde::Serialize;
use std::fmt;
use std::sync::Arc;

/// What a client wants to do.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(tag = "type", rename_all_fields = "camelCase")]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Operation {
    /// `put key=value`
    Put {
        /// The key.
        #[cfg_attr(feature = "ts", ts(type = "string"))]
        key: Text,
        /// The new value.
        #[cfg_attr(feature = "ts", ts(type = "string"))]
        value: Text,
    },
    /// `del key`
    Del {
        /// The key.
        #[cfg_attr(feature = "ts", ts(type = "string"))]
        key: Text,
    },
    /// `put key=value acknowledged-by leader`, `del key acknowledged-by leader`: a write that counts as done as soon as
    /// the leader alone has it
    LeaderWrite {
        /// The key.
        #[cfg_attr(feature = "ts", ts(type = "string"))]
        key: Text,
        /// The new value. `None` deletes the key.
        #[cfg_attr(feature = "ts", ts(type = "string | null"))]
        value: Option<Text>,
    },
    /// `get key`, read through the log
    Get {
        /// The key.
        #[cfg_attr(feature = "ts", ts(type = "string"))]
        key: Text,
    },
    /// `get key stale`: a get without a log entry
    Read {
        /// The key.
        #[cfg_attr(feature = "ts", ts(type = "string"))]
        key: Text,
        /// How up to date the answer must be.
        mode: ReadMode,
    },
}

impl Operation {
    /// The key that the operation reads or writes.
    #[must_use]
    pub fn key(&self) -> &Text {
        match self {
            Operation::Put { key, .. }
            | Operation::Del { key }
            | Operation::LeaderWrite { key, .. }
            | Operation::Get { key }
            | Operation::Read { key, .. } => key,
        }
    }

    /// What a write leaves at the key: a value, or nothing. `None` for a read.
    #[must_use]
    pub fn written(&self) -> Option<Option<&Text>> {
        match self {
            Operation::Put { value, .. } => Some(Some(value)),
            Operation::Del { .. } => Some(None),
            Operation::LeaderWrite { value, .. } => Some(value.as_ref()),
            Operation::Get { .. } | Operation::Read { .. } => None,
        }
    }

    /// Whether the operation only reads.
    #[must_use]
    pub fn reads(&self) -> bool {
        matches!(self, Operation::Get { .. } | Operation::Read { .. })
    }

    /// Whether the operation takes part in what Raft promises: a read sees every write that was acknowledged before it
    /// began, and an acknowledged write stays.
    #[must_use]
    pub fn is_linearizable(&self) -> bool {
        match self {
            Operation::Read { mode, .. } => matches!(mode, ReadMode::ReadIndex | ReadMode::Lease),
            Operation::LeaderWrite { .. } => false,
            _ => true,
        }
    }
}

/// The name of a read mode in the scenario language.
#[must_use]
pub const fn read_mode_name(mode: ReadMode) -> &'static str {
    match mode {
        ReadMode::Stale => "stale",
        ReadMode::LeaderLocal => "leader-local",
        ReadMode::ReadIndex => "read-index",
        ReadMode::Lease => "lease",
    }
}

/// The end of a write that the leader acknowledges alone.
const BY_LEADER: &str = " acknowledged-by leader";

/// Formats the operation in the scenario language: `put x=1`, `del x`, `get x`, `get x lease`.
impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Operation::Put { key, value } => write!(f, "put {key}={value}"),
            Operation::Del { key } => write!(f, "del {key}"),
            Operation::LeaderWrite { key, value } => {
                match value {
                    Some(value) => write!(f, "put {key}={value}")?,
                    None => write!(f, "del {key}")?,
                }
                f.write_str(BY_LEADER)
            }
            Operation::Get { key } => write!(f, "get {key}"),
            Operation::Read { key, mode } => write!(f, "get {key} {}", read_mode_name(*mode)),
        }
    }
}

/// An operation as it stands in the log, with its client and id. The ids let the store apply a retried operation only
/// once (thesis 6.3). They also identify the write that left a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// The client.
    pub client: ClientId,
    /// The operation's id. A client's later operations have higher ids.
    pub op: OpId,
    /// Normally 0. While the rule `client-session` is off, it counts the operation's requests from 1, and the store applies every copy of
    /// them. The log must say so, because all servers must treat an entry alike, even if the rule changes before they apply it.
    pub attempt: u32,
    /// What to do.
    pub operation: Operation,
}

impl Request {
    /// Whether the servers skip this request if it is repeated or outdated.
    #[must_use]
    pub fn has_session(&self) -> bool {
        self.attempt == 0
    }

    /// Encodes the request as a command for the log. The command is readable text: `C1.7 put x=1`, or `C1.7+1 put x=1`
    /// if the attempt is not 0.
    #[must_use]
    pub fn encode(&self) -> Command {
        let (client, op, operation) = (self.client, self.op.0, &self.operation);
        let text = match self.attempt {
            0 => format!("{client}.{op} {operation}"),
            attempt => format!("{client}.{op}+{attempt} {operation}"),
        };
        Command::new(text.as_bytes())
    }

    /// If the client wants to be answered as soon as the leader has the write: the command without this wish. The log
    /// does not contain the wish.
    #[must_use]
    pub fn for_leader_alone(command: &Command) -> Option<Command> {
        command
            .as_bytes()
            .strip_suffix(BY_LEADER.as_bytes())
            .map(Command::new)
    }

    /// Decodes a command. `None` if [`Request::encode`] did not produce the bytes.
    #[must_use]
    pub fn decode(command: &Command) -> Option<Request> {
        if let Some(command) = Request::for_leader_alone(command) {
            let request = Request::decode(&command)?;
            let (key, value) = (
                request.operation.key().clone(),
                request.operation.written()?.cloned(),
            );
            let operation = Operation::LeaderWrite { key, value };
            return Some(Request { operation, ..request });
        }
        let ParsedCommand { origin, key, what } = ParsedCommand::read(command)?;
        let (client, op, attempt) = origin;
        let key = key.into();
        let operation = match what {
            Verb::Put(value) => Operation::Put {
                key,
                value: value.into(),
            },
            Verb::Del => Operation::Del { key },
            Verb::Get => Operation::Get { key },
        };
        Some(Request {
            client,
            op,
            attempt,
            operation,
        })
    }

    /// Decodes only the client, the operation's id and the attempt.
    pub(crate) fn decode_origin(command: &Command) -> Option<(ClientId, OpId, u32)> {
        let end = command.as_bytes().iter().position(|byte| *byte == b' ')?;
        decode_name(str::from_utf8(&command.as_bytes()[..end]).ok()?)
    }
}

/// A request that borrows from the text of its command.
struct ParsedCommand<'a> {
    origin: (ClientId, OpId, u32),
    key: &'a str,
    what: Verb<'a>,
}

enum Verb<'a> {
    Put(&'a str),
    Del,
    Get,
}

impl ParsedCommand<'_> {
    fn read(command: &Command) -> Option<ParsedCommand<'_>> {
        let text = str::from_utf8(command.as_bytes()).ok()?;
        let (name, text) = split_at_byte(text, b' ')?;
        let (verb, argument) = split_at_byte(text, b' ')?;
        let origin = decode_name(name)?;
        let (key, what) = match verb {
            "put" => {
                let (key, value) = split_at_byte(argument, b'=')?;
                (key, Verb::Put(value))
            }
            "del" => (argument, Verb::Del),
            "get" => (argument, Verb::Get),
            _ => return None,
        };
        Some(ParsedCommand { origin, key, what })
    }
}

/// Decodes `C1.7` or `C1.7+1`.
fn decode_name(name: &str) -> Option<(ClientId, OpId, u32)> {
    let (client, number) = split_at_byte(name.strip_prefix('C')?, b'.')?;
    let (op, attempt) = decode_attempt(number)?;
    Some((ClientId(decode_number(client)?), op, attempt))
}

/// Decodes `7`, or `7+1` with an attempt other than 0.
fn decode_attempt(text: &str) -> Option<(OpId, u32)> {
    let (op, attempt) = match split_at_byte(text, b'+') {
        Some((op, attempt)) => (op, decode_number(attempt).filter(|n| *n > 0)?),
        None => (text, 0),
    };
    Some((OpId(decode_number(op)?), attempt))
}

/// Decodes a number without a sign or leading zeros, exactly as it is printed.
fn decode_number(digits: &str) -> Option<u32> {
    let plain = match digits.as_bytes() {
        [b'0', more @ ..] => more.is_empty(),
        [first, ..] => first.is_ascii_digit(),
        [] => false,
    };
    digits.parse().ok().filter(|_| plain)
}

/// Splits at the first occurrence of an ASCII byte. For short texts such as commands this is several times as fast as
/// `split_once`.
fn split_at_byte(text: &str, at: u8) -> Option<(&str, &str)> {
    let place = text.bytes().position(|byte| byte == at)?;
    Some((text.get(..place)?, text.get(place + 1..)?))
}

/// The state of one key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoredValue {
    /// The value, if there is one.
    pub value: Option<Text>,
    /// The write that left this state: a put, or the del that removed the value. `None` if the key was never written.
    pub tag: Option<OpId>,
}

/// One server's copy of the store.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyValue {
    /// Every key that was ever written. A deleted key stays, because reads report which write deleted it.
    entries: SortedMap<Text, StoredValue>,
    /// For each client: its last applied operation, the attempt, and the answer.
    sessions: SortedMap<ClientId, (OpId, u32, StoredValue)>,
}

impl KeyValue {
    /// Applies a [`Request`] from the log and returns the answer. The answer to a write is empty. A request that was
    /// applied before only gets its old answer again, if it has a session. Returns `None` if the command is not a request.
    pub fn apply(&mut self, command: &Command) -> Option<StoredValue> {
        let ParsedCommand { origin, key, what } = ParsedCommand::read(command)?;
        let (client, op, attempt) = origin;
        let mut is_latest = true;
        if let Some((last, _, answer)) = self.sessions.get(&client)
            && *last >= op
        {
            if attempt == 0 {
                return Some(answer.clone());
            }
            is_latest = false;
        }
        let answer = match what {
            Verb::Put(value) => self.write(op, key, Some(value.into())),
            Verb::Del => self.write(op, key, None),
            Verb::Get => self.read(key),
        };
        if is_latest {
            self.sessions.insert(client, (op, attempt, answer.clone()));
        }
        Some(answer)
    }

    /// Writes or deletes a value. `op` identifies the write. Returns the empty answer of a write.
    pub fn write(&mut self, op: OpId, key: &str, value: Option<Text>) -> StoredValue {
        let tag = Some(op);
        let place = StoredValue { value, tag };
        match self.entries.get_mut(key) {
            Some(known) => *known = place,
            None => {
                self.entries.insert(key.into(), place);
            }
        }
        StoredValue::default()
    }

    /// How many keys were ever written.
    #[must_use]
    pub fn keys(&self) -> usize {
        self.entries.len()
    }

    /// Encodes the store as readable text, for a snapshot. It has one line per key: `x#12=1`, or `x#12` if the key was
    /// deleted, where 12 is the id of the write. After an empty line it has one line per client: `1.7`, or `1.7 #12=1`
    /// with the answer to its last operation.
    #[must_use]
    pub fn to_bytes(&self) -> Arc<[u8]> {
        let mut text = String::new();
        for (key, place) in self.entries.iter() {
            text.push_str(key);
            encode_reading(place, &mut text);
            text.push('\n');
        }
        text.push('\n');
        for (client, (op, attempt, answer)) in self.sessions.iter() {
            text.push_str(&format!("{}.{}", client.0, op.0));
            if *attempt > 0 {
                text.push_str(&format!("+{attempt}"));
            }
            if answer.tag.is_some() {
                text.push(' ');
                encode_reading(answer, &mut text);
            }
            text.push('\n');
        }
        text.into_bytes().into()
    }

    /// Decodes the output of [`KeyValue::to_bytes`]. Skips lines that it cannot read.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> KeyValue {
        let mut lines = str::from_utf8(bytes).unwrap_or_default().lines();
        let entries = lines.by_ref().take_while(|line| !line.is_empty());
        KeyValue {
            entries: entries.filter_map(decode_place).collect(),
            sessions: lines.filter_map(decode_session).collect(),
        }
    }

    /// The value at a key, and the write that left it.
    #[must_use]
    pub fn read(&self, key: &str) -> StoredValue {
        self.entries.get(key).cloned().unwrap_or_default()
    }

    /// The value at a key.
    #[must_use]
    pub fn get(&self, key: &str) -> Option<&str> {
        self.entries.get(key)?.value.as_deref()
    }

    /// All keys that have a value, with their values, sorted by key.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.entries
            .iter()
            .filter_map(|(key, place)| Some((&**key, place.value.as_deref()?)))
    }
}

/// Encodes `#12=1`, or `#12` without a value. Writes nothing for a key that was never written.
fn encode_reading(reading: &StoredValue, to: &mut String) {
    if let Some(tag) = reading.tag {
        to.push_str(&format!("#{}", tag.0));
    }
    if let Some(value) = &reading.value {
        to.extend(["=", value]);
    }
}

/// Decodes the text after the `#`.
fn decode_reading(text: &str) -> Option<StoredValue> {
    let (tag, value) = match split_at_byte(text, b'=') {
        Some((tag, value)) => (tag, Some(value.into())),
        None => (text, None),
    };
    Some(StoredValue {
        value,
        tag: Some(OpId(decode_number(tag)?)),
    })
}

fn decode_place(line: &str) -> Option<(Text, StoredValue)> {
    let (key, reading) = split_at_byte(line, b'#')?;
    Some((key.into(), decode_reading(reading)?))
}

fn decode_session(line: &str) -> Option<(ClientId, (OpId, u32, StoredValue))> {
    let (name, answer) = match split_at_byte(line, b' ') {
        Some((name, answer)) => (name, decode_reading(answer.strip_prefix('#')?)?),
        None => (line, StoredValue::default()),
    };
    let (client, number) = split_at_byte(name, b'.')?;
    let (op, attempt) = decode_attempt(number)?;
    Some((ClientId(decode_number(client)?), (op, attempt, answer)))
}
