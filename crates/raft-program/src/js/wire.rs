//! What Rust and the host in `host/` tell each other. Both read and write one array of 32-bit *words*, because texts cost an interpreter much more. The
//! first word says how many are in use, and the second one is the operation.
//!
//! * A call goes on with the state, the server, and a word for each argument. The request that a reply answers has the place of the arguments,
//!   and the reply follows. The arguments that are no numbers come beside it, as a JSON object.
//! * An answer goes on with what the program did: each *effect* is a number, and a word for each of its values. The values that are no numbers
//!   come beside it, as a text. Each has a mark, a number and a comma: `=2,hi` is a text, and `[2,#7,#8,` a list.

use super::error::Reason;
use crate::host::{Argument, Arguments, Call, Effects, REQUESTS, Value};
use raft_core::NodeId;
use std::fmt::{Display, Write};

/// How many bytes the program and the states of all servers may take.
pub(super) const MEMORY: usize = 256 << 20;
/// QuickJS counts calls and jumps back, and asks after every 10,000 of them whether to go on. A call ends after this many questions. So it
/// ends at the same place on every machine.
pub(super) const STEP_LIMIT: u32 = 500;
/// The same for reading a program.
pub(super) const READER_STEP_LIMIT: u32 = 20_000;
/// How many words there are: enough for 1,800 messages in one call.
pub(super) const WORDS: usize = 16_384;

/// What QuickJS calls all scripts but the program in the stack of an error.
pub(super) const OURS: &str = "host.js";

// The operations that follow those of `Function`.
pub(super) const COPY: i32 = 13;
pub(super) const PRINTED: i32 = 14;
pub(super) const STOPPED: i32 = 15;
pub(super) const PROGRESS_LINES: i32 = 16;
pub(super) const RECORD: i32 = 17;

// The places of words in a call.
const ARGUMENTS: usize = 4;
const KNOWN_ENTRIES: usize = 11;
const OF_REPLY: usize = 12;

// Words that are no numbers.
const MISSING: i32 = -1;
const NULL: i32 = -2;
const FALSE: i32 = -3;
const TRUE: i32 = -4;
const EMPTY: i32 = -5;
const IN_TEXT: i32 = -6;
/// Entries that the log of the server has. In an answer, the next word says how many.
const IN_LOG: i32 = -7;

// Effects.
const ROLE: i32 = 0;
const TERM: i32 = 1;
const VOTE: i32 = 2;
const COMMIT: i32 = 3;
const VOTES: i32 = 4;
const PROGRESS: i32 = 5;
const LOG: i32 = 6;
const SNAPSHOT: i32 = 7;
const SAVE: i32 = 8;
const SEND: i32 = 9;
const REPLY: i32 = 10;
const RESET: i32 = 11;
const ANSWER: i32 = 12;
const IGNORE: i32 = 13;
const PRINT: i32 = 14;
const OWN_FIELDS: i32 = 15;

/// Lists in lists are read to this depth. A right value needs three.
const DEEPEST: u32 = 8;

/// Writes the words of a call, and returns its JSON.
pub(super) fn write(words: &mut [i32; WORDS], state: u32, call: &Call<'_>) -> Option<String> {
    let mut json = String::new();
    let first = call.request.as_ref().unwrap_or(&call.got);
    write_arguments(
        &mut words[ARGUMENTS..],
        first,
        ("own", call.known_entries),
        &mut json,
    );
    words[KNOWN_ENTRIES] = call.known_entries as i32;
    let mut used = OF_REPLY;
    if call.request.is_some() {
        write_arguments(&mut words[OF_REPLY..], &call.got, ("ownOfReply", 0), &mut json);
        used += call.got.of_world.len();
    }
    words[..ARGUMENTS].copy_from_slice(&[
        used as i32,
        call.function as i32,
        state as i32,
        call.server.0 as i32,
    ]);
    (!json.is_empty()).then(|| json + "}")
}

/// The own fields get the name `own`. So many entries are `known`, and left out.
fn write_arguments(
    words: &mut [i32],
    arguments: &Arguments<'_>,
    (own, known): (&str, usize),
    json: &mut String,
) {
    let mut add = |name: &str, value: &dyn Display| {
        json.reserve(128);
        json.push(if json.is_empty() { '{' } else { ',' });
        let _ = write!(json, r#""{name}":{value}"#);
        IN_TEXT
    };
    for (word, (name, argument)) in words.iter_mut().zip(&arguments.of_world) {
        *word = match argument {
            Argument::Number(number) => *number as i32,
            Argument::Nothing => MISSING,
            Argument::Flag(false) => FALSE,
            Argument::Flag(true) => TRUE,
            Argument::Entries([]) => EMPTY,
            Argument::Entries(entries) if entries.len() == known => IN_LOG,
            Argument::Entries(entries) => add(name, &Argument::Entries(&entries[known..])),
            _ => add(name, argument),
        };
    }
    if let Some(fields) = arguments.own {
        add(own, &fields);
    }
}

/// Reports the effects in an answer. Returns whether the program has printed something.
pub(super) fn read(words: &[i32; WORDS], text: &str, effects: &mut Effects<'_>) -> Result<bool, Reason> {
    let words = words.get(2..words[0] as usize);
    let words = words.ok_or(Reason::TooManyEffects)?.iter();
    let mut answer = Answer { words, text };
    while let Some(&effect) = answer.words.next() {
        match effect {
            ROLE => effects.role(&answer.value())?,
            TERM => effects.term(&answer.value())?,
            VOTE => effects.vote(&answer.value())?,
            COMMIT => effects.commit(&answer.value())?,
            VOTES => {
                let count = (answer.word() as usize).min(answer.words.len());
                effects.votes(&(0..count).map(|_| answer.value()).collect::<Vec<_>>())?;
            }
            PROGRESS => {
                for _ in 0..(answer.word() as usize).min(answer.words.len()) {
                    let peer = NodeId(answer.word() as u32);
                    effects.next_index(peer, &answer.value())?;
                    effects.match_index(peer, &answer.value())?;
                }
            }
            LOG => match (answer.value(), answer.value()) {
                (from, Value::List(entries)) => effects.log(&from, &entries)?,
                _ => return Err(Reason::Unreadable),
            },
            SNAPSHOT => effects.snapshot(&mut |_| answer.value())?,
            SAVE => effects.save(),
            SEND => {
                let (to, kind) = (answer.value(), answer.value());
                let kind = match &kind {
                    Value::Number(kind @ ..3) => REQUESTS[*kind as usize],
                    Value::Text(kind) => kind,
                    _ => "",
                };
                effects.send(&to, kind, &mut |_| answer.value())?;
            }
            REPLY => effects.reply(&mut |_| answer.value())?,
            OWN_FIELDS => match answer.value() {
                Value::Text(json) => effects.own_fields(&json),
                _ => return Err(Reason::Unreadable),
            },
            RESET => effects.reset_election_timer(),
            ANSWER => effects.answer(&answer.value())?,
            IGNORE => effects.ignore(),
            PRINT => return Ok(true),
            _ => return Err(Reason::Unreadable),
        }
    }
    Ok(false)
}

/// The lines in the answer to [`PRINTED`].
pub(super) fn printed(mut text: &str) -> Vec<String> {
    let Some(Value::List(lines)) = decode(&mut text, 0) else {
        return Vec::new();
    };
    let text = |line| match line {
        Value::Text(text) => text,
        other => other.to_string(),
    };
    lines.into_iter().map(text).collect()
}

/// What nobody has read yet of an answer. That of a stopped program ends behind the wrong value.
struct Answer<'a> {
    words: std::slice::Iter<'a, i32>,
    text: &'a str,
}

impl Answer<'_> {
    fn word(&mut self) -> i32 {
        self.words.next().copied().unwrap_or(MISSING)
    }

    fn value(&mut self) -> Value {
        match self.word() {
            number @ 0.. => Value::Number(number as u64),
            NULL => Value::Null,
            FALSE => Value::Flag(false),
            TRUE => Value::Flag(true),
            EMPTY => Value::List(Vec::new()),
            IN_LOG => Value::InLog(self.word() as u32),
            IN_TEXT => decode(&mut self.text, 0).unwrap_or(Value::Missing),
            _ => Value::Missing,
        }
    }
}

/// Takes the first value from a text.
fn decode(text: &mut &str, depth: u32) -> Option<Value> {
    let (head, rest) = text.split_once(',').filter(|_| depth < DEEPEST)?;
    let (mark, number) = head.split_at_checked(1)?;
    let number: u64 = number.parse().ok()?;
    *text = rest;
    let mut inner = || decode(text, depth + 1);
    Some(match mark {
        "#" => Value::Number(number),
        "[" => Value::List((0..number).map_while(|_| inner()).collect()),
        "{" => Value::Entry(Box::new([
            Value::Number(number),
            inner()?,
            inner()?,
            inner().unwrap_or(Value::Missing),
        ])),
        "=" => Value::Text(letters(text, number)),
        "?" => Value::Other(letters(text, number)),
        _ => Value::Missing,
    })
}

/// Takes letters from a text. JavaScript counts them in UTF-16.
fn letters(text: &mut &str, count: u64) -> String {
    let mut counted = 0;
    let end = text.find(|letter: char| {
        counted += letter.len_utf16() as u64;
        counted > count
    });
    let (taken, rest) = text.split_at(end.unwrap_or(text.len()));
    *text = rest;
    taken.to_owned()
}
