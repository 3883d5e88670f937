//! A clause as a template with typed values, so that a figure can translate it, and knows what it is about.

use raft_core::{Index, NodeId, Term};
use raft_scenario::Scenario;
use raft_trace::{ClientId, Endpoint, Fingerprint, PacketKind};
use serde::Serialize;
use serde::ser::{SerializeSeq, SerializeStruct, Serializer};
use std::fmt;

/// A clause, or a part of one. `Display` gives the English, with S1, S2 and so on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Phrase {
    /// Shown as it is: a number, or the author's own words.
    Text(String),
    /// English with a `#` for each value. It is a key of the field `labels`, so a reworded one needs an alias on the page.
    Label(String, Vec<Phrase>, Option<ClauseKind>),
    /// Words, and what they stand for.
    Value(Referent, Box<Phrase>),
}

/// What a clause reports, if a rule of Raft can explain it. The page chooses the rule by this, so a label can be reworded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) enum ClauseKind {
    // Why a request is refused, by the names of `Refusal`.
    #[serde(rename = "LogBehind")]
    LogBehind,
    #[serde(rename = "AlreadyVoted")]
    AlreadyVoted,
    #[serde(rename = "StaleTerm")]
    StaleTerm,
    #[serde(rename = "NoVote")]
    NoVote,
    #[serde(rename = "HearsLeader")]
    HearsLeader,
    /// A request for a vote, or to append entries, is refused.
    Refused,
    AppendRefused,
    Timeout,
    SplitVote,
    Win,
    Transfer,
    StepDown,
    Commit,
    OpenEntry,
    Overwritten,
    Snapshot,
    LostForward,
    WaitingRead,
    StaleRead,
    /// A client still waits.
    Unanswered,
    GivesUp,
}

/// What the words of a value stand for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Referent {
    Server(NodeId),
    Client,
    Term(Term),
    /// The entries from the first index to the second, and their term if they share one. They may be gone from the logs.
    Entries(Index, Index, Option<Term>),
    /// Whatever the logs have from the first index to the second.
    Indexes(Index, Index),
    /// A write, as a log shows it.
    Command,
    Duration,
    /// Text from the scenario's printer or from a checker, which calls the servers S1, S2 and so on.
    Printed,
    Log,
    Heartbeats,
}

/// `say!("# wins term #", server, term)`
macro_rules! say {
    ($label:expr $(, $value:expr)* $(,)?) => {
        $crate::step_wording::phrase::Phrase::new($label, &[$(&$value),*])
    };
}
pub(super) use say;

impl Phrase {
    pub(super) fn new(label: &str, values: &[&dyn ToPhrase]) -> Phrase {
        let values = values.iter().map(|value| value.to_phrase());
        Phrase::Label(label.into(), values.collect(), None)
    }

    /// Marks a label. Call it before [`Phrase::about`], which wraps the label.
    pub(super) fn of_kind(mut self, kind: ClauseKind) -> Phrase {
        if let Phrase::Label(.., own) = &mut self {
            *own = Some(kind);
        }
        self
    }

    pub(super) fn value(referent: Referent, words: &dyn fmt::Display) -> Phrase {
        Phrase::Text(words.to_string()).about(referent)
    }

    pub(super) fn about(self, referent: Referent) -> Phrase {
        Phrase::Value(referent, Box::new(self))
    }

    /// Adds the labels and values to a hash.
    pub(super) fn digest(&self, so_far: u64) -> u64 {
        let with = |part: u64| so_far.rotate_left(5).wrapping_mul(0x9e37_79b9_7f4a_7c15) ^ part;
        match self {
            Phrase::Text(text) => with(Fingerprint::of_text(text).value()),
            Phrase::Label(label, values, _) => values
                .iter()
                .fold(with(Fingerprint::of_text(label).value()), |so_far, value| {
                    value.digest(so_far)
                }),
            // The words do not show this term.
            Phrase::Value(Referent::Entries(.., Some(term)), words) => words.digest(with(term.0)),
            Phrase::Value(_, words) => words.digest(so_far),
        }
    }

    /// Appends the English, with the scenario's names. A name keeps its spelling at the beginning of a sentence.
    pub(super) fn write(&self, text: &mut String, names: Option<&Scenario>, begins_sentence: bool) {
        let start = text.len();
        let push = |text: &mut String, words: &str| {
            let is_first = begins_sentence && text.len() == start;
            text.push_str(words);
            if is_first && let Some(letter) = text.get_mut(start..=start) {
                letter.make_ascii_uppercase();
            }
        };
        match (self, names) {
            (Phrase::Text(words), _) => push(text, words),
            (Phrase::Label(label, values, _), _) => {
                for (i, part) in label.split('#').enumerate() {
                    push(text, part);
                    if let Some(value) = values.get(i) {
                        let is_first = begins_sentence && text.len() == start;
                        value.write(text, names, is_first);
                    }
                }
            }
            (Phrase::Value(Referent::Server(id), words), Some(scenario)) => {
                match scenario.names.get((id.0 as usize).wrapping_sub(1)) {
                    Some(name) => text.push_str(name),
                    None => words.write(text, None, false),
                }
            }
            (Phrase::Value(Referent::Printed, words), Some(scenario)) => {
                text.push_str(&scenario.with_names(&words.to_string()));
            }
            (Phrase::Value(_, words), _) => words.write(text, names, begins_sentence),
        }
    }
}

impl fmt::Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = String::new();
        self.write(&mut text, None, false);
        f.write_str(&text)
    }
}

/// As `PHRASE` in `typescript.rs` declares it.
impl Serialize for Phrase {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (referent, words) = match self {
            Phrase::Text(text) => return text.serialize(serializer),
            Phrase::Label(label, values, kind) => {
                let mut parts = serializer.serialize_seq(None)?;
                parts.serialize_element(label)?;
                parts.serialize_element(values)?;
                if let Some(kind) = kind {
                    parts.serialize_element(kind)?;
                }
                return parts.end();
            }
            Phrase::Value(referent, words) => (*referent, &**words),
        };
        let kind = match referent {
            Referent::Server(_) => "server",
            Referent::Client => "client",
            Referent::Term(_) => "term",
            Referent::Entries(..) => "entries",
            Referent::Indexes(..) => "indexes",
            Referent::Command => "command",
            Referent::Duration => "duration",
            Referent::Printed => "printed",
            Referent::Log => "log",
            Referent::Heartbeats => "heartbeats",
        };
        let mut fields = serializer.serialize_struct("Value", 5)?;
        fields.serialize_field("type", kind)?;
        fields.serialize_field("words", words)?;
        if let Referent::Entries(first, last, _) | Referent::Indexes(first, last) = referent {
            fields.serialize_field("first", &first)?;
            fields.serialize_field("last", &last)?;
        }
        if let Referent::Term(term) | Referent::Entries(.., Some(term)) = referent {
            fields.serialize_field("term", &term)?;
        }
        fields.end()
    }
}

/// What can take the place of a `#`.
pub(super) trait ToPhrase {
    fn to_phrase(&self) -> Phrase;
}

macro_rules! to_phrase {
    ($($type:ty: |$it:ident| $phrase:expr,)*) => {
        $(impl ToPhrase for $type {
            fn to_phrase(&self) -> Phrase {
                let $it = self;
                $phrase
            }
        })*
    };
}

to_phrase! {
    Phrase: |phrase| phrase.clone(),
    String: |text| Phrase::Text(text.clone()),
    &str: |text| Phrase::Text((*text).into()),
    usize: |count| Phrase::Text(count.to_string()),
    u32: |count| Phrase::Text(count.to_string()),
    u64: |count| Phrase::Text(count.to_string()),
    NodeId: |id| Phrase::value(Referent::Server(*id), id),
    ClientId: |id| Phrase::value(Referent::Client, id),
    Term: |term| Phrase::value(Referent::Term(*term), &term.0),
    Index: |index| Phrase::value(Referent::Indexes(*index, *index), &index.0),
    Endpoint: |endpoint| match endpoint {
        Endpoint::Server(id) => id.to_phrase(),
        Endpoint::Client(id) => id.to_phrase(),
    },
    PacketKind: |kind| match kind {
        PacketKind::Heartbeat => say!(kind.name()).about(Referent::Heartbeats),
        _ => say!(kind.name()),
    },
}
