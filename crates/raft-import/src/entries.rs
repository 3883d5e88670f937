//! Compares the log in a line with the log that the server had before. So only new entries are stored, and a log that only grew is
//! not read again.

use crate::error::LineError;
use crate::object::{Object, shown, text, whole};
use raft_core::{Command, Entry, Payload, SharedVec, Term};
use serde_json::value::RawValue;

/// How a log has changed: it keeps its first `kept` entries, and the `new` ones follow.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Change {
    pub(crate) kept: u64,
    pub(crate) new: Vec<Entry>,
}

impl Change {
    /// No change.
    pub(crate) fn none(log: &SharedVec<Entry>) -> Change {
        let (kept, new) = (log.len(), Vec::new());
        Change { kept, new }
    }

    /// Carries out the change.
    pub(crate) fn apply(&self, log: &mut SharedVec<Entry>) {
        log.truncate(self.kept);
        log.extend(&self.new);
    }
}

/// The entries of a line, as the server printed them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Printed {
    /// The index of the first entry.
    first: u64,
    entries: String,
    /// Whether the latest whole log began with an entry that stands for everything before it.
    has_stand_in: bool,
}

impl Printed {
    /// Compares the entries from index `first` on with `log`. Entries before `first` stay. `before` is the term of the last entry
    /// before the printed ones, if these are the whole log.
    pub(crate) fn compare(
        &mut self,
        first: u64,
        before: Option<u64>,
        entries: &str,
        log: &SharedVec<Entry>,
    ) -> Result<Change, LineError> {
        let known = log.len();
        let change = match self.grown(first, entries) {
            Some("]") => Change::none(log),
            Some(more) => Change {
                kept: known,
                new: read(&format!("[{}", &more[1..]), known + 1, None)?.0,
            },
            None => {
                let (mut new, skipped) = read(entries, first, before)?;
                if before.is_some() {
                    let repeats = self.has_stand_in && !skipped && repeats_base(&new, first, log);
                    new.drain(..usize::from(repeats));
                    self.has_stand_in = skipped || repeats;
                }
                let old = log.iter_from(first - 1);
                let same = new.iter().zip(old).take_while(|(new, old)| new == old).count();
                new.drain(..same);
                Change {
                    kept: first - 1 + same as u64,
                    new,
                }
            }
        };
        (self.first, self.entries) = (first, entries.into());
        Ok(change)
    }

    /// The end of the list after the entries that the server printed the last time, if it begins with them all.
    fn grown<'a>(&self, first: u64, entries: &'a str) -> Option<&'a str> {
        let before = self.entries.strip_suffix(']').filter(|before| before.len() > 1)?;
        let more = entries.strip_prefix(before).filter(|_| self.first == first)?;
        more.starts_with([',', ']']).then_some(more)
    }
}

/// Reads entries, of which the first has this index. Also returns whether an empty entry before them was skipped.
fn read(entries: &str, first: u64, before: Option<u64>) -> Result<(Vec<Entry>, bool), LineError> {
    let entries: Vec<&RawValue> = serde_json::from_str(entries).map_err(|_| LineError::Log(None))?;
    let parts: Vec<Option<Parts>> = entries.iter().map(|entry| Parts::of(entry.get())).collect();
    let extra = usize::from(before.is_some_and(|term| begins_with_stand_in(&parts, term)));
    let found = parts.into_iter().zip(entries).skip(extra).zip(first..);
    let read = |((parts, entry), index): ((Option<Parts>, &RawValue), _)| {
        let parts = parts.filter(|parts| parts.term > 0).ok_or_else(|| {
            let found = shown(entry.get());
            LineError::Entry { index, found }
        })?;
        Ok(parts.entry())
    };
    Ok((found.map(read).collect::<Result<_, LineError>>()?, extra > 0))
}

/// Whether the printed entries begin with the last entry of the snapshot, with its command or an empty text. In Go,
/// `log = log[index-base:]` leaves it there. A log that is as before only has the same command twice.
fn repeats_base(printed: &[Entry], first: u64, log: &SharedVec<Entry>) -> bool {
    let base = first.checked_sub(2).and_then(|place| log.get(place));
    let is_base = printed.first().zip(base).is_some_and(|(entry, base)| {
        entry == base || entry.term == base.term && entry.payload == Payload::Command(Command::new(&b""[..]))
    });
    is_base && !log.iter_from(first - 1).eq(printed)
}

/// Many programs keep an entry at the beginning of their log that stands for everything before it. It has term 0, or the term of
/// the last entry before the log and no command. A leader's no-op is the first entry of its term, so it does not look like this.
fn begins_with_stand_in(log: &[Option<Parts>], term: u64) -> bool {
    let Some((Some(first), others)) = log.split_first() else {
        return false;
    };
    let is_empty = |parts: &Parts| parts.command.is_some_and(is_nothing);
    let have_commands = others.is_empty() || others.iter().flatten().any(|parts| !is_empty(parts));
    first.term == 0 || first.term == term && is_empty(first) && have_commands
}

/// Whether a command is the empty value of some language.
fn is_nothing(command: &str) -> bool {
    matches!(&*text(command), "null" | "<nil>" | "nil" | "None")
}

/// An entry as it is printed: `[term, command]`, a term alone, or an object with both.
struct Parts<'a> {
    term: u64,
    command: Option<&'a str>,
}

impl<'a> Parts<'a> {
    fn of(entry: &'a str) -> Option<Parts<'a>> {
        let (term, command) = match entry.as_bytes().first()? {
            b'[' => {
                let parts: Vec<&RawValue> = serde_json::from_str(entry).ok()?;
                (parts.first()?.get(), parts.get(1).map(|command| command.get()))
            }
            b'{' => {
                let entry: Object = serde_json::from_str(entry).ok()?;
                let names = ["command", "cmd", "value", "data", "op"];
                let command = names.into_iter().find_map(|name| entry.get(name));
                (entry.get("term")?, command)
            }
            _ => (entry, None),
        };
        let term = if term == "-1" { 0 } else { whole(term)? };
        Some(Parts { term, command })
    }

    fn entry(&self) -> Entry {
        let command = self.command.filter(|command| !is_nothing(command));
        let payload = command.map_or(Payload::Noop, |command| {
            Payload::Command(Command::new(text(command).as_bytes()))
        });
        let term = Term(self.term);
        Entry { term, payload }
    }
}

#[cfg(test)]
mod tests {
    use super::{Change, LineError, Printed};
    use raft_core::{Entry, SharedVec};

    fn read(entries: &str, first: u64, before: Option<u64>) -> Result<Vec<Entry>, LineError> {
        super::read(entries, first, before).map(|(entries, _)| entries)
    }

    #[test]
    fn a_change_leads_from_each_log_to_the_next_one() {
        let logs = [
            "[]",
            r#"[[1,"a"]]"#,
            r#"[[1,"a"],[1,"b"]]"#,
            r#"[[1,"a"],[1,"b"]]"#,
            r#"[[1,"a"],[2,"c"],[2,"d"]]"#,
            r#"[[1,"a"]]"#,
            r#"[[1,"ab"]]"#,
            "[]",
            "[[3,1]]",
            "[[3,12]]",
            "[[3,12],[3,4]]",
        ];
        let (mut printed, mut log) = (Printed::default(), SharedVec::default());
        for text in logs {
            let expected = read(text, 1, Some(0)).expect("entries");
            let change = printed.compare(1, Some(0), text, &log).expect("entries");
            let all = log.len() as usize;
            assert!(change.kept as usize + change.new.len() == expected.len() && change.kept as usize <= all);
            change.apply(&mut log);
            assert_eq!(log.iter().cloned().collect::<Vec<_>>(), expected, "{text}");
        }
        let same = printed.compare(2, None, "[[3,4]]", &log).expect("entries");
        assert_eq!(
            same,
            Change {
                kept: 2,
                new: Vec::new()
            }
        );
    }

    #[test]
    fn entries_are_read_in_every_usual_form() {
        let expected = read(r#"[[1,"x"],[2,"7"],[3]]"#, 1, None).expect("entries");
        let forms = [
            r#"[[0,null],[1,"x"],[2,7],[3,null]]"#,
            r#"[{"Term":1,"Command":"x","Index":1},{"Term":2,"Command":7},{"Term":3,"Command":null}]"#,
            r#"[{"term":0},{"term":1,"cmd":"x"},[2,"7"],3]"#,
        ];
        for form in forms {
            assert_eq!(read(form, 1, Some(0)).as_ref(), Ok(&expected), "{form}");
        }
        let after_snapshot = read(r#"[[3,null],[3,"a"]]"#, 8, Some(3)).expect("entries");
        assert_eq!(after_snapshot, read(r#"[[3,"a"]]"#, 8, Some(3)).expect("entries"));
        let begins_term = read(r#"[[4,null],[4,"a"]]"#, 8, Some(3)).expect("entries");
        assert_eq!(begins_term.len(), 2);
        let error = read(r#"[[1,"x"],["x",1]]"#, 5, None).expect_err("no term");
        assert_eq!(
            error.to_string(),
            r#"expected [term, command] at index 6 of `log`, found ["x",1]"#
        );
    }
}
