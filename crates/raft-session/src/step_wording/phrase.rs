//! English text that keeps its template apart from its values, so that a figure can translate or reword it.

use raft_core::{Index, NodeId, Term};
use raft_trace::{ClientId, Endpoint, PacketKind};
use serde::{Serialize, Serializer};
use std::fmt;

/// A clause, or a part of one. `Display` gives the English.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Phrase {
    /// Not translated: a name, a number, the author's own words, or what only the author reads.
    Text(String),
    /// English with a `#` for each value. It is a key of the field `labels`, so a reworded one needs an alias on the page.
    Label(String, Vec<Phrase>),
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
        Phrase::Label(label.into(), values.collect())
    }
}

impl fmt::Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Phrase::Text(text) => f.write_str(text),
            Phrase::Label(label, values) => {
                for (i, part) in label.split('#').enumerate() {
                    f.write_str(part)?;
                    if let Some(value) = values.get(i) {
                        value.fmt(f)?;
                    }
                }
                Ok(())
            }
        }
    }
}

/// A text is a string, and a label is `[label, values]`.
impl Serialize for Phrase {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Phrase::Text(text) => text.serialize(serializer),
            Phrase::Label(label, values) => (label, values).serialize(serializer),
        }
    }
}

/// What can take the place of a `#`.
pub(super) trait ToPhrase {
    fn to_phrase(&self) -> Phrase;
}

macro_rules! as_text {
    ($($type:ty),*) => {
        $(impl ToPhrase for $type {
            fn to_phrase(&self) -> Phrase {
                Phrase::Text(self.to_string())
            }
        })*
    };
}
as_text!(NodeId, ClientId, Endpoint, String, &str, usize, u32);

impl ToPhrase for Term {
    fn to_phrase(&self) -> Phrase {
        Phrase::Text(self.0.to_string())
    }
}

impl ToPhrase for Index {
    fn to_phrase(&self) -> Phrase {
        Phrase::Text(self.0.to_string())
    }
}

impl ToPhrase for PacketKind {
    fn to_phrase(&self) -> Phrase {
        say!(self.name())
    }
}

impl ToPhrase for Phrase {
    fn to_phrase(&self) -> Phrase {
        self.clone()
    }
}
