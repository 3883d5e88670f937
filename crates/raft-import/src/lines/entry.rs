//! Reads one entry of a printed log: `[term, command]`, the same with an index, a term alone, or an object.

use super::json::{self, Object, text, whole};
use raft_core::{Command, Entry, Payload, Term};
use serde_json::value::RawValue;

/// Which of the two numbers in `[7, 2, "x"]` is the index. The first entry in which they differ shows it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Layout {
    /// No entry has had two numbers.
    #[default]
    Unknown,
    /// Both have been equal so far. `is_one_less` if the index was one less than the entry's place suggests, as in a log that counts from 0.
    Equal { is_one_less: bool },
    /// `[index, term, command]`
    IndexFirst,
    /// `[term, index, command]`
    TermFirst,
    /// `[term, command, something else]`
    WithoutIndex,
}

impl Layout {
    /// Reads an entry. `index` is what its place in the list suggests. `None` if it has no term.
    pub(super) fn read(&mut self, entry: &str, index: u64) -> Option<Entry> {
        let (term, command) = match entry.as_bytes().first()? {
            b'[' => {
                let parts: Vec<&RawValue> = serde_json::from_str(entry).ok()?;
                let (term, command) = self.places(&parts, index);
                (
                    parts.get(term)?.get(),
                    parts.get(command).map(|command| command.get()),
                )
            }
            b'{' => {
                let entry: Object = serde_json::from_str(entry).ok()?;
                let names = ["command", "cmd", "value", "data", "op"];
                let command = names.into_iter().find_map(|name| entry.get(name));
                (entry.get("term")?, command)
            }
            b'n' => ("0", None),
            _ => (entry, None),
        };
        let term = Term(u64::try_from(json::index(term)?).unwrap_or(0)); // a placeholder may have term -1
        let command = command.filter(|command| !is_nothing(command));
        let payload = command.map_or(Payload::Noop, |command| {
            Payload::Command(Command::new(text(command).as_bytes()))
        });
        Some(Entry { term, payload })
    }

    /// The places of the term and of the command in these parts.
    fn places(&mut self, parts: &[&RawValue], index: u64) -> (usize, usize) {
        let numbers = match parts {
            [one, other, _, ..] => whole(one.get()).zip(whole(other.get())),
            // An entry without a command can leave it out.
            [_, _] if *self == Layout::IndexFirst => return (1, 2),
            [_, _] if *self == Layout::TermFirst => return (0, 2),
            _ => None,
        };
        let Some(numbers) = numbers else { return (0, 1) };
        self.learn(numbers, index);
        match self {
            Layout::IndexFirst => (1, 2),
            Layout::Equal { .. } | Layout::TermFirst => (0, 2),
            Layout::Unknown | Layout::WithoutIndex => (0, 1),
        }
    }

    fn learn(&mut self, (one, other): (u64, u64), index: u64) {
        let is_one_less = match *self {
            // No term is 0.
            Layout::Unknown => one.min(other) == 0 || one != index && other != index,
            Layout::Equal { is_one_less } => is_one_less,
            Layout::IndexFirst | Layout::TermFirst | Layout::WithoutIndex => return,
        };
        let is_index = |number: u64| number + u64::from(is_one_less) == index;
        *self = match (is_index(one), is_index(other)) {
            (true, true) => Layout::Equal { is_one_less },
            (true, false) => Layout::IndexFirst,
            (false, true) => Layout::TermFirst,
            (false, false) if one == other => Layout::Equal {
                is_one_less: one + 1 == index,
            },
            (false, false) => Layout::WithoutIndex,
        };
    }

    /// Tells the user what is assumed.
    pub(crate) fn note(self) -> Option<&'static str> {
        match self {
            Layout::IndexFirst => Some("Entries are read as [index, term, command]."),
            Layout::TermFirst => Some("Entries are read as [term, index, command]."),
            Layout::Unknown | Layout::Equal { .. } | Layout::WithoutIndex => None,
        }
    }
}

/// Whether a command is the empty value of some language.
fn is_nothing(command: &str) -> bool {
    matches!(&*text(command), "null" | "<nil>" | "nil" | "None")
}
