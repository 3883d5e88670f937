//! The two entries that a finding is about. They can be far from the ends of their logs.

use super::finding::TraceFinding;
use super::run::{JudgedRun, apply};
use super::summary::term_and_command;
use crate::words::quoted;
use raft_core::{Index, Log, NodeId};
use raft_trace::{ClusterState, Seq};
use std::ops::Range;

/// So many characters of a command are quoted.
const MOST_QUOTED: usize = 60;
/// Two long commands are quoted from so many characters before their first difference.
const BEFORE_DIFFERENCE: usize = 20;

/// What a log has at one index.
#[derive(PartialEq, Eq)]
enum Slot {
    /// A term and a command.
    Entry(u64, String),
    InSnapshot,
    Empty,
}

impl JudgedRun {
    /// A sentence that quotes what two logs have at the same index: those of two servers, or those of one server before and after its
    /// step. `None` if the finding is not about such a difference. It calls the servers as the finding does.
    #[must_use]
    pub fn conflict(&self, found: &TraceFinding) -> Option<String> {
        let (&server, &other) = found.servers.first().zip(found.servers.last())?;
        let index = found.index?;
        let line = self.events_of_line(found.seq);
        // The other server may have changed its log since the step that is contradicted.
        let earlier = found.contradicts.filter(|_| other != server);
        let then = self.events_of_line(earlier.unwrap_or(found.seq));
        let then = if other == server { then.start } else { then.end };
        let mut logs = [
            self.log_after(line.end, server)?,
            self.log_after(line.end, other)?,
        ];
        let is_shown = |log: &Log| matches!(Slot::of(log, index), Slot::Entry(..));
        if other == server || !is_shown(&logs[1]) || differing(&logs, index).is_none() {
            logs[1] = self.log_after(then, other)?;
        }
        let (index, [new, old]) = differing(&logs, index)?;
        let (new, old) = (new.beside(&old), old.beside(&new));
        match other == server {
            true if !is_shown(&logs[1]) => None,
            true => Some(format!("At index {index}, {server} had {old}. Now it has {new}.")),
            false => Some(format!(
                "At index {index}, {server} has {new}, and {other} has {old}."
            )),
        }
    }

    /// The positions of the events that the line of this event told of.
    fn events_of_line(&self, event: Seq) -> Range<usize> {
        let (before, after) = self.lines.split_at((event.0 as usize).min(self.lines.len()));
        let is_same = |line: &&u32| after.first() == Some(line);
        let start = before.len() - before.iter().rev().take_while(is_same).count();
        start..before.len() + after.iter().take_while(is_same).count()
    }

    /// The log of a server after so many events.
    fn log_after(&self, events: usize, server: NodeId) -> Option<Log> {
        let mut state = ClusterState::default();
        (self.events[..events].iter()).for_each(|event| apply(&mut state, event));
        Some(state.server(server)?.log.clone())
    }
}

/// The last index up to this one at which two logs are known to differ, and what they have there.
fn differing(logs: &[Log; 2], index: u64) -> Option<(u64, [Slot; 2])> {
    let longest = logs[0].last_index().max(logs[1].last_index()).0;
    (1..=index.min(longest))
        .rev()
        .map(|index| (index, logs.each_ref().map(|log| Slot::of(log, index))))
        .take_while(|(_, slots)| !slots.contains(&Slot::InSnapshot))
        .find(|(_, [one, other])| one != other)
}

impl Slot {
    fn of(log: &Log, index: u64) -> Slot {
        match log.get(Index(index)).map(term_and_command) {
            Some((term, command)) => Slot::Entry(term, command),
            None if index <= log.base().0.0 => Slot::InSnapshot,
            None => Slot::Empty,
        }
    }

    /// In words that show how it differs from another one.
    fn beside(&self, other: &Slot) -> String {
        let Slot::Entry(term, command) = self else {
            return "no entry".into();
        };
        let same = match other {
            Slot::Entry(_, other) if other != command => (command.chars().zip(other.chars()))
                .take_while(|(a, b)| a == b)
                .count(),
            _ => 0,
        };
        let skipped = if same < MOST_QUOTED {
            0
        } else {
            same - BEFORE_DIFFERENCE
        };
        let part: String = command.chars().skip(skipped).take(MOST_QUOTED).collect();
        let dots = |is_cut| if is_cut { "…" } else { "" };
        let (before, after) = (
            dots(skipped > 0),
            dots(command.chars().count() > skipped + MOST_QUOTED),
        );
        match command.is_empty() {
            true => format!("an entry of term {term}"),
            false => format!("{} of term {term}", quoted(&[before, &part, after].concat())),
        }
    }
}
