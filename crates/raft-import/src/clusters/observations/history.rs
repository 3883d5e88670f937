//! When each server stood, voted, got entries and committed them. Only a failed test needs this, so it is read from the events afterwards.

use raft_core::{NodeId, Note, Role};
use raft_trace::{Event, WorldTime};
use std::collections::BTreeMap;

/// When a line was printed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct When {
    pub(crate) line: u32,
    pub(crate) at: WorldTime,
}

/// What has happened in a cluster.
pub(super) struct History {
    pub(super) servers: Vec<ServerHistory>,
    /// Each election that a server has won: its term, and when that was.
    pub(super) wins: Vec<(u64, When)>,
}

/// What has happened to one server.
#[derive(Clone, Default)]
pub(super) struct ServerHistory {
    /// The terms that it has entered.
    pub(super) terms: BTreeMap<u64, InTerm>,
    /// Each change of its log, with the length after it.
    pub(super) lengths: Vec<(When, u64)>,
    /// Each new commit index since its last start.
    pub(super) commits: Vec<(When, u64)>,
    /// Its last change of any kind.
    pub(super) changed: When,
    term: u64,
}

/// What a server did in one term.
#[derive(Clone, Copy, Default)]
pub(super) struct InTerm {
    pub(super) entered: When,
    pub(super) stood: bool,
    pub(super) vote: Option<NodeId>,
}

impl History {
    pub(super) fn of(events: &[(u32, WorldTime, Event)], servers: usize) -> History {
        let mut history = History {
            servers: vec![ServerHistory::default(); servers],
            wins: Vec::new(),
        };
        for &(line, at, ref event) in events {
            history.add(When { line, at }, event);
        }
        history
    }

    fn add(&mut self, when: When, event: &Event) {
        let (Event::Noted { server, .. }
        | Event::Written { server, .. }
        | Event::Committed { server, .. }
        | Event::Restarted { server }) = event
        else {
            return;
        };
        let server = &mut self.servers[server.0 as usize - 1];
        server.changed = when;
        match event {
            Event::Noted {
                note: Note::Became { role, term },
                ..
            } => {
                server.term = term.0;
                server.in_term(when).stood |= *role == Role::Candidate;
                self.wins
                    .extend((*role == Role::Leader).then_some((term.0, when)));
            }
            Event::Noted {
                note: Note::VoteGranted { candidate },
                ..
            } => server.in_term(when).vote = Some(*candidate),
            Event::Written { write, .. } => {
                let appended = (write.append.as_ref()).map(|new| new.first.0 - 1 + new.entries.len() as u64);
                let known = server.lengths.last().map_or(0, |(_, length)| *length);
                let installed = write.snapshot.as_ref().map(|snapshot| snapshot.last_index.0);
                let length = appended.or(installed.filter(|length| *length > known));
                server.lengths.extend(length.map(|length| (when, length)));
            }
            Event::Committed { through, .. } => server.commits.push((when, through.0)),
            Event::Restarted { .. } => server.commits.clear(),
            _ => {}
        }
    }
}

impl ServerHistory {
    fn in_term(&mut self, when: When) -> &mut InTerm {
        self.terms.entry(self.term).or_insert(InTerm {
            entered: when,
            ..InTerm::default()
        })
    }

    /// Since when its log has had an entry at this index.
    pub(super) fn has_had(&self, index: u64) -> Option<When> {
        since(&self.lengths, index)
    }

    /// Since when this index has been committed.
    pub(super) fn has_committed(&self, index: u64) -> Option<When> {
        since(&self.commits, index)
    }
}

/// Since when a value has been at least `least`.
fn since(values: &[(When, u64)], least: u64) -> Option<When> {
    let latest = values.iter().rev().take_while(|(_, value)| *value >= least);
    latest.last().map(|(when, _)| *when)
}
