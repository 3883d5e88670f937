//! Compares the list of entries in a line with the list that the server printed before. So only new entries are stored, and a list that
//! only grew is not read again.

use super::entry::Layout;
use super::error::LineError;
use super::json::shown;
use raft_core::{Entry, Payload, SharedVec};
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

/// The list that a process printed last. It can begin with a placeholder, which has term 0.
#[derive(Clone, Debug, Default)]
pub(crate) struct Printed {
    /// The list as JSON, if the line had all of it.
    text: String,
    list: Vec<Entry>,
    /// How many entries come before the unused slots with which a preallocated list ends.
    used: usize,
}

impl Printed {
    /// How the list has changed if it has these entries after its first `same` ones. `first` is the index of the list.
    pub(crate) fn compare(
        &mut self,
        same: u64,
        entries: &str,
        first: u64,
        layout: &mut Layout,
    ) -> Result<Change, LineError> {
        let most = self.list.len();
        let (start, read) = match self.grown(entries).filter(|_| same == 0) {
            Some("]") => (most, Ok(Vec::new())),
            Some(more) => (most, read(&format!("[{}", &more[1..]), most, first, layout)),
            None if same > most as u64 => (0, Err(LineError::Same { most })),
            None => (same as usize, read(entries, same as usize, first, layout)),
        };
        let mut new = read.inspect_err(|_| self.forget())?;
        let old = &self.list[start..];
        let equal = new.iter().zip(old).take_while(|(new, old)| new == old).count();
        new.drain(..equal);
        self.list.truncate(start + equal);
        self.list.append(&mut new);
        self.text.clear();
        self.text.push_str(if same == 0 { entries } else { "" });
        let used = match self.list.iter().rposition(|entry| !is_unused(entry)) {
            Some(last) => last + 1,
            None => usize::from(self.list.len() == 1), // a placeholder
        };
        let kept = (start + equal).min(self.used).min(used);
        if let Some(hole) = (kept.max(1)..used).find(|place| self.list[*place].term.0 == 0) {
            self.forget();
            return Err(LineError::Entry {
                index: first + hole as u64,
                found: "an entry of term 0".into(),
            });
        }
        self.used = used;
        Ok(Change {
            kept: kept as u64,
            new: self.list[kept..used].to_vec(),
        })
    }

    pub(crate) fn has_unused_slots(&self) -> bool {
        self.used < self.list.len()
    }

    /// Notes that the process has printed a list that could not be read.
    pub(crate) fn forget(&mut self) {
        *self = Printed::default();
    }

    pub(crate) fn first(&self) -> Option<&Entry> {
        self.list[..self.used].first()
    }

    /// The end of the list after the entries that the process printed the last time, if it begins with them all.
    fn grown<'a>(&self, entries: &'a str) -> Option<&'a str> {
        let before = self.text.strip_suffix(']').filter(|_| !self.list.is_empty())?;
        let more = entries.strip_prefix(before)?;
        more.starts_with([',', ']']).then_some(more)
    }
}

/// Whether both the term and the command have their zero value.
fn is_unused(entry: &Entry) -> bool {
    match &entry.payload {
        Payload::Command(command) => entry.term.0 == 0 && matches!(command.as_bytes(), b"" | b"0"),
        _ => entry.term.0 == 0,
    }
}

/// Reads entries that follow `before` others in a list whose first entry has the index `first`.
fn read(entries: &str, before: usize, first: u64, layout: &mut Layout) -> Result<Vec<Entry>, LineError> {
    let entries: Vec<&RawValue> = serde_json::from_str(entries).map_err(|_| LineError::Log(None))?;
    let read = |(entry, place): (&RawValue, u64)| {
        let known = *layout;
        let read = layout.read(entry.get(), first + place);
        if place > 0 && read.as_ref().is_some_and(is_unused) {
            *layout = known; // an unused slot has no index to learn from
        }
        read.filter(|entry| entry.term.0 > 0 || place == 0 || is_unused(entry))
            .ok_or_else(|| match entry.get() {
                "{}" => LineError::EmptyEntry,
                other => LineError::Entry {
                    index: first + place,
                    found: shown(other),
                },
            })
    };
    entries.into_iter().zip(before as u64..).map(read).collect()
}

#[cfg(test)]
mod tests {
    use super::{Change, Layout, LineError, Printed};
    use raft_core::{Entry, SharedVec};

    fn read(entries: &str, first: u64) -> Result<Vec<Entry>, LineError> {
        super::read(entries, 0, first, &mut Layout::default())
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
            let expected = read(text, 1).expect("entries");
            let change = printed
                .compare(0, text, 1, &mut Layout::default())
                .expect("entries");
            let all = log.len() as usize;
            assert!(change.kept as usize + change.new.len() == expected.len() && change.kept as usize <= all);
            change.apply(&mut log);
            assert_eq!(log.iter().cloned().collect::<Vec<_>>(), expected, "{text}");
        }
        let same = printed
            .compare(1, "[[3,4]]", 1, &mut Layout::default())
            .expect("entries");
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
        let expected = read(r#"[[0],[1,"x"],[2,"7"],[3]]"#, 1).expect("entries");
        let forms = [
            r#"[[0,null],[1,"x"],[2,7],[3,null]]"#,
            r#"[null,{"Term":1,"Command":"x","Index":1},{"Term":2,"Command":7},{"Term":3,"Command":null}]"#,
            r#"[{"term":-1},{"term":1,"cmd":"x"},[2,"7"],3]"#,
        ];
        for form in forms {
            assert_eq!(read(form, 1).as_ref(), Ok(&expected), "{form}");
        }
        let error = read(r#"[[1,"x"],["x",1]]"#, 5).expect_err("no term");
        assert_eq!(
            error.to_string(),
            r#"expected [term, command] at index 6 of `log`, found ["x",1]"#
        );
    }
}
