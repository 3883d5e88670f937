//! A line of a trace as it is kept until its test ends. Only then is it known how the program counts, and whether the test failed.

use super::line::{Bounds, PrintedRole, Service, TracedMessage};
use super::log_change::Change;
use raft_core::Role;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The name of a server or of a process, as its number in [`Names`].
pub(crate) type Name = u32;

/// One life of a server, as far as `process` tells them apart.
pub(crate) type Writer = (Name, Option<Name>);

/// All names in the input.
#[derive(Debug, Default)]
pub(crate) struct Names {
    numbers: BTreeMap<Rc<str>, Name>,
    texts: Vec<Rc<str>>,
}

impl Names {
    /// The number of a name, which may be a new one.
    pub(crate) fn add(&mut self, text: &str) -> Name {
        self.find(text).unwrap_or_else(|| {
            let (text, name) = (Rc::<str>::from(text), self.texts.len() as Name); // fewer than the input has bytes
            self.texts.push(text.clone());
            self.numbers.insert(text, name);
            name
        })
    }

    pub(crate) fn find(&self, text: &str) -> Option<Name> {
        self.numbers.get(text).copied()
    }

    pub(crate) fn text(&self, name: Name) -> &str {
        &self.texts[name as usize]
    }
}

/// One line.
#[derive(Debug)]
pub(crate) struct Row {
    pub(crate) line: u32,
    /// How many equal lines it stands for.
    pub(crate) count: u32,
    pub(crate) server: Name,
    pub(crate) process: Option<Name>,
    /// The time in µs, from any start.
    pub(crate) at: Option<u64>,
    pub(crate) started: bool,
    /// Whether a new cluster begins here.
    pub(crate) begins_cluster: bool,
    pub(crate) fate: Fate,
    pub(crate) state: Option<RowState>,
    /// The printed vote, if it is left over from an earlier term. Then `state` has no vote.
    pub(crate) stale_vote: Option<Name>,
    pub(crate) message: Option<Box<TracedMessage<'static>>>,
    pub(crate) service: Option<Box<Service>>,
}

/// What becomes of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    Judged,
    /// Its log and its commit index are those of half a step. The server's next row has the whole step.
    HalfStep,
    /// It is no state of Raft: its server has not read its disk yet, or its role is unknown.
    NoState,
    /// Its process has been replaced by another one.
    Killed,
}

/// The state of a server, as the program counts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RowState {
    pub(crate) term: u64,
    pub(crate) role: PrintedRole,
    /// `Some(None)` if there is no vote yet, and `None` if it is unknown.
    pub(crate) vote: Option<Option<Name>>,
    pub(crate) commit: Option<i64>,
    pub(crate) log: RowLog,
    pub(crate) voters: Option<Rc<[Name]>>,
}

/// What a row says about the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RowLog {
    Absent,
    Unreadable,
    /// Only the last index.
    Length(u64),
    /// Rows share a list that has not changed.
    List(Rc<List>),
}

/// A printed list of entries.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct List {
    pub(crate) bounds: Bounds,
    /// How it differs from the list that the process printed before.
    pub(crate) change: Change,
    /// The term of its first entry, and whether that has a command.
    pub(crate) first: Option<(u64, bool)>,
}

impl List {
    pub(crate) fn len(&self) -> u64 {
        self.change.kept + self.change.new.len() as u64
    }

    /// Whether it has the same entries as the list that the process printed before.
    pub(crate) fn repeats(&self, before: &List) -> bool {
        std::ptr::eq(self, before) || self.change.new.is_empty() && self.change.kept == before.len()
    }

    /// Whether it begins with an entry that only stands for what is before the log.
    pub(crate) fn has_placeholder(&self) -> bool {
        self.first.is_some_and(|(term, _)| term == 0)
    }
}

impl Row {
    pub(crate) fn writer(&self) -> Writer {
        (self.server, self.process)
    }

    /// The state, if it counts.
    pub(crate) fn live(&self) -> Option<&RowState> {
        let counts = matches!(self.fate, Fate::Judged | Fate::HalfStep);
        self.state.as_ref().filter(|_| counts)
    }
}

impl RowState {
    /// The role. A number whose meaning is unknown counts as a follower.
    pub(crate) fn role(&self) -> Role {
        match self.role {
            PrintedRole::Named(role) => role,
            PrintedRole::Learner | PrintedRole::Number(_) => Role::Follower,
        }
    }

    pub(crate) fn list(&self) -> Option<&List> {
        match &self.log {
            RowLog::List(list) => Some(list),
            _ => None,
        }
    }

    /// The printed index of the snapshot's last entry.
    pub(crate) fn base(&self) -> i64 {
        self.list().map_or(0, |list| list.bounds.base.max(0))
    }

    /// Whether a server can be like this just after its start.
    pub(crate) fn is_fresh(&self) -> bool {
        self.role() == Role::Follower && self.commit.is_none_or(|commit| commit <= self.base())
    }
}

/// For each row with a state: the positions of its server's rows with a state before and after it.
pub(crate) fn neighbours(rows: &[Row]) -> Vec<[Option<u32>; 2]> {
    let mut found = vec![[None; 2]; rows.len()];
    let mut last = BTreeMap::new();
    for (row, place) in rows.iter().zip(0_u32..).filter(|(row, _)| row.live().is_some()) {
        if let Some(before) = last.insert(row.server, place) {
            found[place as usize][0] = Some(before);
            found[before as usize][1] = Some(place);
        }
    }
    found
}

/// Each state that counts, with its row and with the server's state before it, unless the server has restarted in between.
pub(crate) fn steps(rows: &[Row]) -> impl Iterator<Item = (&Row, Option<&RowState>, &RowState)> {
    let mut last = BTreeMap::new();
    rows.iter().filter_map(move |row| {
        let state = row.live()?;
        let before = last.insert(row.server, (row.process, state));
        let before = before.filter(|(process, _)| *process == row.process && !row.started);
        Some((row, before.map(|(_, state)| state), state))
    })
}
