//! Collects the lines of one test.

use super::entry::Layout;
use super::error::LineError;
use super::failed_test::ExplainedFailure;
use super::json::{Object, shown};
use super::line::{Line, LogPart, Logged, PrintedRole, PrintedState, WithoutRole};
use super::log_change::Printed;
use super::row::{Fate, List, Name, Names, Row, RowLog, RowState, Writer};
use super::simple_format;
use raft_core::{Payload, Role};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Of a longer line, a quotation has so many bytes at each end.
const QUOTED_END: usize = 200;

/// So many lines of a test are searched for unknown fields, and so many names are kept.
const SEARCHED: usize = 200;
const MOST_UNKNOWN: usize = 20;

/// The lines of one test, or of one cluster that names itself.
#[derive(Debug, Default)]
pub(crate) struct Transcript {
    pub(crate) name: Option<String>,
    pub(crate) rows: Vec<Row>,
    /// Whether all rows are known to come from one test without subtests.
    pub(crate) is_one_test: bool,
    /// Whether some rows may come from other tests that ran at the same time.
    pub(crate) may_be_mixed: bool,
    pub(crate) failure: Option<ExplainedFailure>,
    /// The number of its last line.
    pub(crate) last_line: u32,
    /// The skipped lines with a server and a term, but no role.
    pub(crate) without_role: Vec<SkippedLine>,
    /// Where an entry has its term.
    pub(crate) layout: Layout,
    /// Whether a log has ended with empty entries of term 0.
    pub(crate) has_unused_slots: bool,
    /// The text of each line that changes something, if it was asked for.
    pub(crate) quotes: BTreeMap<u32, Box<str>>,
    /// The fields that the format does not have, by name, each with its first value that is not `null`.
    pub(crate) unknown: BTreeMap<String, String>,
    /// How many lines came from servers of earlier tests and told nothing new.
    pub(crate) leftovers: u32,
    /// The processes of earlier tests, which may still print.
    pub(crate) earlier: BTreeMap<Writer, Last>,
    writers: BTreeMap<Writer, Process>,
    /// The first entries of the next `log` of each process, as JSON.
    parts: BTreeMap<Writer, String>,
    /// The position of the last row that was no repetition.
    last_news: usize,
}

/// A line with a server and a term, but no role.
#[derive(Debug)]
pub(crate) struct SkippedLine {
    pub(crate) line: u32,
    pub(crate) server: Name,
    pub(crate) term: u64,
    pub(crate) looks_like_state: bool,
}

/// What a process has printed so far.
#[derive(Debug, Default)]
struct Process {
    printed: Printed,
    /// The position of its last row with a state.
    row: Option<usize>,
}

/// The last state of a process in its test.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Last {
    term: u64,
    role: PrintedRole,
    commit: Option<i64>,
    at: Option<u64>,
}

impl Transcript {
    /// Adds a line. Returns whether it tells anything new, and what is wrong with its log.
    pub(crate) fn add(&mut self, number: u32, line: &Line, names: &mut Names) -> (bool, Option<LineError>) {
        let writer = (
            names.add(&line.server),
            line.process.as_ref().map(|name| names.add(name)),
        );
        let part = line.state.as_ref().and_then(|_| self.parts.remove(&writer));
        let Some(fate) = self.fate(writer, line) else {
            self.leftovers += 1;
            return (false, None);
        };
        self.last_line = number;
        let process = self.writers.entry(writer).or_default();
        let place_before = process.row;
        let before = place_before.and_then(|place| self.rows[place].state.as_ref());
        let mut field_error = None;
        let state = line.state.as_ref().map(|state| {
            let log = process.log(&state.log, part, before, &mut self.layout);
            let log = log
                .map_err(|why| field_error = Some(why))
                .unwrap_or(RowLog::Unreadable);
            row_state(state, log, before, names)
        });
        self.has_unused_slots |= process.printed.has_unused_slots();
        let is_plain = !line.started && line.message.is_none() && line.service.is_none();
        let repeats = is_plain && state.is_some() && state.as_ref() == before;
        // If nothing has happened since the last repetition, that one can stand for this one too.
        if let Some(place) = place_before.filter(|place| repeats && *place > self.last_news) {
            let row = &mut self.rows[place];
            (row.line, row.at, row.count) = (number, line.at, row.count + 1);
            return (false, field_error);
        }
        if state.is_some() {
            process.row = Some(self.rows.len());
        }
        if !repeats {
            self.last_news = self.rows.len();
        }
        self.rows.push(Row {
            line: number,
            count: 1,
            server: writer.0,
            process: writer.1,
            at: line.at,
            started: line.started,
            begins_cluster: false,
            fate,
            state,
            stale_vote: None,
            message: line.message.as_ref().map(|message| Box::new(message.kept())),
            service: line.service.clone().map(Box::new),
        });
        (!repeats, field_error.filter(|_| fate != Fate::Killed))
    }

    /// `None` for a line of an earlier test that tells nothing new.
    fn fate(&mut self, writer: Writer, line: &Line) -> Option<Fate> {
        let Some(last) = self.earlier.get(&writer).copied() else {
            return Some(Fate::Judged);
        };
        let state = line.state.as_ref()?;
        // A new process can have the address of one that is gone.
        let falls = state.term < last.term || state.commit.is_some() && state.commit < last.commit;
        let has_new_clock = line.at.zip(last.at).is_some_and(|(at, before)| at < before / 2);
        if line.started || state.term == 0 || falls || has_new_clock {
            self.earlier.remove(&writer);
            return Some(Fate::Judged);
        }
        let is_elected = state.role != PrintedRole::Named(Role::Candidate)
            && (state.term, state.role) != (last.term, last.role);
        (is_elected || state.commit > last.commit).then_some(Fate::Killed)
    }

    /// Keeps entries until the line with their state comes.
    pub(crate) fn add_part(&mut self, part: &LogPart, names: &mut Names) {
        let writer = (
            names.add(&part.server),
            part.process.as_ref().map(|name| names.add(name)),
        );
        if !part.entries.is_empty() {
            let entries = self.parts.entry(writer).or_default();
            entries.extend([if entries.is_empty() { "" } else { "," }, part.entries]);
        }
    }

    /// Remembers a line that lacks the role.
    pub(crate) fn skip(&mut self, number: u32, line: &WithoutRole, names: &mut Names) {
        self.last_line = number;
        self.without_role.push(SkippedLine {
            line: number,
            server: names.add(&line.server),
            term: line.term,
            looks_like_state: line.looks_like_state,
        });
    }

    /// Remembers the fields of a line that the format does not have.
    pub(crate) fn note_fields(&mut self, object: &Object) {
        if self.rows.len() > SEARCHED {
            return;
        }
        for field in &object.0 {
            if !simple_format::is_known(&field.name)
                && field.value != "null"
                && self.unknown.len() < MOST_UNKNOWN
            {
                (self.unknown.entry(shown(&field.written))).or_insert_with(|| shown(field.value));
            }
        }
    }

    /// Keeps the text of a line for a page.
    pub(crate) fn quote(&mut self, number: u32, text: &str) {
        self.quotes.entry(number).or_insert_with(|| shortened(text));
    }

    /// Whether the lines say which process prints them.
    pub(crate) fn has_processes(&self) -> bool {
        self.rows.last().is_some_and(|row| row.process.is_some())
    }

    /// The only server that prints, if there is just one.
    pub(crate) fn only_server(&self) -> Option<Name> {
        let ((first, _), (last, _)) = (self.writers.keys().next()?, self.writers.keys().next_back()?);
        (first == last).then_some(*first)
    }

    /// The transcript of the next test. The servers of this one may still print.
    pub(crate) fn next(&mut self) -> Transcript {
        let mut earlier = std::mem::take(&mut self.earlier);
        for (writer, process) in &mut self.writers {
            process.printed.forget();
            let state = process.row.and_then(|place| self.rows[place].state.as_ref());
            if let Some(&RowState {
                term, role, commit, ..
            }) = state.filter(|_| writer.1.is_some())
            {
                let at = process.row.and_then(|place| self.rows[place].at);
                earlier.insert(
                    *writer,
                    Last {
                        term,
                        role,
                        commit,
                        at,
                    },
                );
            }
        }
        Transcript {
            earlier,
            ..Transcript::default()
        }
    }
}

fn row_state(state: &PrintedState, log: RowLog, before: Option<&RowState>, names: &mut Names) -> RowState {
    let voters = state.voters.as_ref().map(|voters| {
        let voters: Vec<Name> = voters.iter().map(|name| names.add(name)).collect();
        let same = before.and_then(|before| before.voters.clone());
        same.filter(|same| **same == voters)
            .unwrap_or_else(|| voters.into())
    });
    RowState {
        term: state.term,
        role: state.role,
        vote: (state.vote.as_ref()).map(|vote| vote.as_ref().map(|name| names.add(name))),
        commit: state.commit,
        log,
        voters,
    }
}

impl Process {
    /// `part` has the entries that come before those in the line.
    fn log(
        &mut self,
        log: &Logged,
        part: Option<String>,
        before: Option<&RowState>,
        layout: &mut Layout,
    ) -> Result<RowLog, LineError> {
        let (bounds, same, entries) = match log {
            Logged::Absent => return Ok(RowLog::Absent),
            Logged::Length(length) => return Ok(RowLog::Length(*length)),
            Logged::Unreadable => {
                self.printed.forget();
                return Ok(RowLog::Unreadable);
            }
            Logged::Entries {
                bounds,
                same,
                entries,
            } => (*bounds, *same, entries),
        };
        let first = bounds.from.unwrap_or(bounds.base.max(0) as u64 + 1);
        let whole = part.map(|part| match entries[1..].trim_start() {
            "]" => format!("[{part}]"),
            rest => format!("[{part},{rest}"),
        });
        let change = self
            .printed
            .compare(same, whole.as_deref().unwrap_or(entries), first, layout)?;
        if let Some(RowLog::List(list)) = before.map(|before| &before.log)
            && (list.bounds, list.len(), &[][..]) == (bounds, change.kept, &change.new[..])
        {
            return Ok(RowLog::List(list.clone()));
        }
        let first = (self.printed.first()).map(|entry| (entry.term.0, entry.payload != Payload::Noop));
        Ok(RowLog::List(Rc::new(List {
            bounds,
            change,
            first,
        })))
    }
}

fn shortened(line: &str) -> Box<str> {
    if line.len() <= 2 * QUOTED_END + 8 {
        return line.into();
    }
    let boundary = |from| {
        (from..line.len())
            .find(|at| line.is_char_boundary(*at))
            .unwrap_or(line.len())
    };
    let (start, end) = (boundary(QUOTED_END), boundary(line.len() - QUOTED_END));
    format!("{} … {}", &line[..start], &line[end..]).into()
}
