//! Recognises restarts, and says what a server has lost in one.

use super::{Cluster, id};
use crate::clusters::processes::is_unique;
use crate::lines::row::{Row, RowLog, RowState};
use crate::questions::Habit;
use crate::verdict::finding::{Check, TraceFinding};
use crate::words::label;
use raft_core::{Entry, NodeId, Role};
use raft_trace::{Event, Property, Seq};

/// The entry with the highest index that any server has committed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Committed {
    pub(super) index: u64,
    pub(super) term: u64,
    pub(super) seq: Seq,
}

/// What a server must keep in a restart.
pub(super) struct Saved {
    term: u64,
    vote: Option<NodeId>,
    has_committed_entry: bool,
    /// How many entries at the start of its list only stood for the snapshot.
    placeholders: usize,
}

/// A kind of note. Only the first one of each kind is made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Remark {
    SilentRestart,
    EmptyDisk,
    LostTerm,
    LostVote,
    LostSnapshotIndex,
    LostSnapshotTerm,
}

impl Cluster<'_> {
    /// Finds out whether the server has restarted before this row.
    pub(super) fn restart(&mut self, at: usize, row: &Row, state: &RowState) {
        let super::Context { style, names, .. } = self.context;
        self.announces |= row.started || row.process.is_some_and(|process| is_unique(process, names));
        let base = state.list().and_then(|list| style.base(&list.bounds));
        let base = base.map_or(0, |(index, _)| index);
        let server = &mut self.servers[at];
        let before = row.process.and_then(|process| server.process.replace(process));
        let is_other = before.is_some() && before != row.process;
        let is_same = !row.started && !is_other && before.is_some_and(|process| is_unique(process, names));
        let wiped = state.term == 0
            && !is_same
            && match state.log {
                // After a restart, etcd/raft prints term 0 until it has read its disk.
                RowLog::Length(length) => length == 0 && !server.log.is_empty(),
                _ => server.term > 0,
            };
        // In a correct server, only a restart sets the commit index back, to the end of the snapshot.
        let falls = |commit| commit < server.commit && commit <= base;
        let silently = !self.announces
            && !is_other
            && state.role() != Role::Leader
            && style.commit(state).is_some_and(falls);
        if !server.seen || !(row.started || is_other || wiped || silently) {
            return;
        }
        self.saved = Some(self.saved_by(at));
        let server = &mut self.servers[at];
        if wiped {
            server.lose_disk();
        }
        (server.role, server.commit, server.offer) = (Role::Follower, 0, None);
        (server.listed, server.has_restarted) = (None, true);
        let server = id(at);
        self.push(Event::Crashed { server });
        if wiped {
            self.push(Event::Wiped { server });
        }
        self.push(Event::Restarted { server });
        if wiped {
            let who = if self.context.is_simulated {
                "scenario"
            } else {
                "test"
            };
            self.remark(Remark::EmptyDisk, at, |name| {
                format!("{name} starts again with term 0. Unless the {who} has replaced its disk, it has not saved its state (Figure 2).")
            });
        } else if silently {
            self.remark(Remark::SilentRestart, at, |name| {
                format!("the commit index of {name} falls to {base}, as after a restart. Print `started` at each start to have this checked.")
            });
        }
    }

    fn saved_by(&self, at: usize) -> Saved {
        let server = &self.servers[at];
        Saved {
            term: server.term,
            vote: server.vote,
            has_committed_entry: self.has_committed_entry(at),
            placeholders: server.listed.map_or(0, |(_, skipped)| skipped),
        }
    }

    fn has_committed_entry(&self, at: usize) -> bool {
        self.committed.is_some_and(|Committed { index, term, .. }| {
            (self.servers[at].log.get(index - 1)).is_some_and(|entry| entry.term.0 == term)
        })
    }

    /// Checks whether a server restarts with the log that follows its snapshot, but with an earlier snapshot index.
    pub(super) fn check_snapshot_index(&mut self, at: usize, state: &RowState, entries: &[Entry]) {
        let (Some(saved), Some(list)) = (&self.saved, state.list()) else {
            return;
        };
        let (server, style) = (&self.servers[at], &self.context.style);
        let (before, base) = (
            server.base,
            style.base(&list.bounds).map_or(0, |(index, _)| index),
        );
        if base >= before || style.from(&list.bounds).is_some() || self.logs_until.is_some() {
            return;
        }
        let entries = entries.get(saved.placeholders..).unwrap_or_default();
        let follows = |index: u64| server.log.iter_from(index).take(entries.len()).eq(entries);
        let is_as_long = before + entries.len() as u64 == server.log.len();
        // A crash may undo a snapshot, if the log gets its beginning back.
        if !follows(before) || follows(base) && !is_as_long {
            return;
        }
        let sentence = format!(
            "{} restarted in {} with snapshot index {base}. It was {before}, and the log is still cut there. Is that index saved and read back (§7)?",
            label(&server.name),
            self.place()
        );
        self.note_once(Remark::LostSnapshotIndex, &sentence);
        self.servers[at].lost_snapshot_index = Some(sentence);
    }

    /// Checks whether a server restarts with the index of its snapshot, but with another term.
    pub(super) fn check_snapshot_term(&mut self, at: usize, state: &RowState) {
        let Some(list) = state.list() else { return };
        let style = &self.context.style;
        let mut printed = style.base(&list.bounds);
        // Some programs keep that term only in the first entry of their log.
        if let Some((_, term @ 0)) = &mut printed
            && style.has(Habit::KeepsBase)
            && style.from(&list.bounds).is_none()
        {
            *term = list.first.map_or(0, |(first, _)| first);
        }
        let server = &mut self.servers[at];
        let before = std::mem::replace(&mut server.printed_base, printed);
        if before == printed {
            return;
        }
        server.lost_snapshot_term = None;
        let (Some((old_index, old_term)), Some((index, term))) = (before, printed) else {
            return;
        };
        let was_right = server
            .log
            .get(index - 1)
            .is_some_and(|entry| entry.term.0 == old_term);
        if self.saved.is_some() && index == old_index && was_right {
            let sentence = format!(
                "{} restarted in {} with snapshot term {term}. It was {old_term}. Is that term saved and read back (§7)?",
                label(&server.name),
                self.place()
            );
            self.note_once(Remark::LostSnapshotTerm, &sentence);
            self.servers[at].lost_snapshot_term = Some(sentence);
        }
    }

    /// Compares the first state after a restart with the last one before it.
    pub(super) fn check_losses(&mut self, at: usize, saved: &Saved) {
        let (term, vote) = (self.servers[at].term, self.servers[at].vote);
        if term > 0 && term < saved.term {
            self.remark(Remark::LostTerm, at, |name| {
                let before = saved.term;
                format!("the term of {name} falls from {before} to {term} in a restart. That is a bug if another server had heard of term {before} from it (Figure 2).")
            });
        } else if term == saved.term && saved.vote.is_some() && vote.is_none() {
            self.remark(Remark::LostVote, at, |name| {
                format!("{name} loses its vote of term {term} in a restart. That is a bug if the candidate had received it (Figure 2).")
            });
        }
        let Some(Committed { index, seq, .. }) = self.committed.filter(|_| saved.has_committed_entry) else {
            return;
        };
        // A server that has not printed its log since the commit may have the entry.
        let lacks = |other: usize| {
            !self.has_committed_entry(other) && self.servers[other].log_shown_at > seq.0 as usize
        };
        let is_known = self.logs_until.is_none() && self.servers.len() > 1 && self.context.sources.len() == 1;
        if is_known && self.lost.is_none() && (0..self.servers.len()).all(lacks) {
            let server = id(at);
            let why = format!(
                "{server} lost the committed entry {index} in a restart, and no other server has it."
            );
            self.lost = Some(TraceFinding {
                contradicts: Some(seq),
                index: Some(index),
                ..TraceFinding::new(
                    Check::Property(Property::Durability),
                    self.last_seq(),
                    server,
                    why,
                )
            });
        }
    }

    fn remark(&mut self, kind: Remark, at: usize, words: impl FnOnce(String) -> String) {
        let sentence = format!("In {}, {}", self.place(), words(label(&self.servers[at].name)));
        self.note_once(kind, &sentence);
    }

    fn note_once(&mut self, kind: Remark, sentence: &str) {
        if !self.remarks.iter().any(|(known, _)| *known == kind) {
            self.remarks.push((kind, sentence.into()));
        }
    }
}
