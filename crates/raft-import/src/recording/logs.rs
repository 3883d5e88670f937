//! All logs of a run as one tree. A log is the number of its last entry, so a step takes the same space however long the log is.

use raft_core::{Entry, Payload, SharedVec, Write};
use serde::Serialize;
use std::collections::BTreeMap;

/// An entry, which also stands for the log that ends with it. Equal logs end with the same entry.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "LinkedEntry"))]
pub(super) struct Linked {
    before: Option<usize>,
    index: u64,
    term: u64,
    /// The command; empty if the trace shows none.
    text: String,
}

pub(super) struct Logs {
    pub(super) entries: Vec<Linked>,
    /// The position of each entry in `entries`. So equal logs have the same number.
    numbers: BTreeMap<Linked, usize>,
    /// The log of each server, with the entries in its snapshot.
    logs: Vec<SharedVec<usize>>,
}

impl Logs {
    pub(super) fn new(servers: usize) -> Logs {
        Logs {
            entries: Vec::new(),
            numbers: BTreeMap::new(),
            logs: vec![SharedVec::default(); servers],
        }
    }

    /// Changes the log of the server at this position, and returns it.
    pub(super) fn write(&mut self, at: usize, write: &Write) -> Option<usize> {
        if let Some(snapshot) = &write.snapshot
            && snapshot.last_index.0 > 0
        {
            self.install(at, snapshot.last_index.0, snapshot.last_term.0);
        }
        if let Some(append) = &write.append {
            self.logs[at].truncate(append.first.0 - 1);
            append.entries.iter().for_each(|entry| self.append(at, entry));
        }
        self.logs[at].last().copied()
    }

    pub(super) fn wipe(&mut self, at: usize) {
        self.logs[at] = SharedVec::default();
    }

    /// A server that lacks the entries of its snapshot has got it from one that has them.
    fn install(&mut self, at: usize, index: u64, term: u64) {
        let has = |log: &&SharedVec<usize>| {
            log.get(index - 1)
                .is_some_and(|last| self.entries[*last].term == term)
        };
        if !has(&&self.logs[at]) {
            self.logs[at] = self.logs.iter().find(has).cloned().unwrap_or_default();
            self.logs[at].truncate(index);
        }
    }

    fn append(&mut self, at: usize, entry: &Entry) {
        let linked = Linked {
            before: self.logs[at].last().copied(),
            index: self.logs[at].len() + 1,
            term: entry.term.0,
            text: match &entry.payload {
                Payload::Command(command) => String::from_utf8_lossy(command.as_bytes()).into_owned(),
                _ => String::new(),
            },
        };
        let number = self.numbers.entry(linked).or_insert_with_key(|new| {
            self.entries.push(new.clone());
            self.entries.len() - 1
        });
        self.logs[at].push(*number);
    }
}
