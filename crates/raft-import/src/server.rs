//! The last known state of one server, and what a line changes about its log.

use crate::entries::{Change, Printed};
use crate::error::LineError;
use crate::lengths::Offer;
use raft_core::{Entry, NodeId, Payload, Role, SharedVec};
use std::mem;

/// A server as its latest lines show it.
#[derive(Debug, Default)]
pub(crate) struct Server {
    pub(crate) name: String,
    /// Whether it has printed its state.
    pub(crate) seen: bool,
    /// Whether it has printed its log.
    pub(crate) shows_log: bool,
    /// Whether its log matters: because it was a leader, or committed entries.
    pub(crate) needs_log: bool,
    pub(crate) process: Option<String>,
    pub(crate) term: u64,
    pub(crate) role: Role,
    pub(crate) vote: Option<NodeId>,
    pub(crate) commit: u64,
    /// All entries, even those that a snapshot has replaced.
    pub(crate) log: SharedVec<Entry>,
    /// The index of the last entry that a snapshot has replaced.
    pub(crate) base: u64,
    pub(crate) printed: Printed,
    pub(crate) offer: Option<Offer>,
    pub(crate) voters: Vec<NodeId>,
    /// How often it has written to its disk.
    pub(crate) writes: u64,
    /// The term and the vote that it wrote last.
    pub(crate) saved: (u64, Option<NodeId>),
}

/// What a line changes about a log.
#[derive(Debug, Default)]
pub(crate) struct LogStep {
    /// The index and the term of the last entry in a new snapshot.
    pub(crate) snapshot: Option<(u64, u64)>,
    /// The entries of the snapshot, if the server did not have them.
    pub(crate) installed: Option<SharedVec<Entry>>,
    pub(crate) change: Option<Change>,
}

/// Why a line does not tell what the log is.
pub(crate) enum Unclear {
    /// The line is wrong.
    Wrong(LineError),
    /// The trace does not show entries that the log has.
    Hidden,
    /// The log seems to begin after a snapshot, but the line has no `base`.
    NoBase,
}

impl Server {
    /// Forgets everything that a server keeps on its disk.
    pub(crate) fn lose_disk(&mut self) {
        *self = Server {
            name: mem::take(&mut self.name),
            process: self.process.take(),
            seen: self.seen,
            writes: self.writes,
            ..Server::default()
        };
    }

    /// Compares the entries in a line with the log before. `servers` are all servers, of which this is the one at `at`.
    pub(crate) fn compare(
        servers: &mut [Server],
        at: usize,
        base: Option<(u64, u64)>,
        from: Option<u64>,
        entries: &str,
        commit: Option<u64>,
    ) -> Result<LogStep, Unclear> {
        let has = |server: &Server, (index, term): (u64, u64)| {
            let entry = index.checked_sub(1).and_then(|place| server.log.get(place));
            entry.is_some_and(|entry| entry.term.0 == term)
        };
        let installed = match base.filter(|base| !has(&servers[at], *base)) {
            None => None,
            Some(base) => {
                let owner = servers
                    .iter()
                    .find(|server| has(server, base))
                    .ok_or(Unclear::Hidden)?;
                let mut log = owner.log.clone();
                log.truncate(base.0);
                Some(log)
            }
        };
        let server = &mut servers[at];
        let log = installed.as_ref().unwrap_or(&server.log);
        let covered = base.map_or(0, |(index, _)| index);
        let first = from.unwrap_or(covered + 1);
        if first > log.len() + 1 && !server.shows_log {
            return Err(Unclear::Hidden);
        }
        if first <= covered || first > log.len() + 1 {
            let (least, most) = (covered + 1, log.len() + 1);
            return Err(Unclear::Wrong(LineError::From {
                least,
                most,
                found: first,
            }));
        }
        let before = from.is_none().then_some(base.map_or(0, |(_, term)| term));
        let change = server
            .printed
            .compare(first, before, entries, log)
            .map_err(Unclear::Wrong)?;
        // One step can commit entries and replace them with a snapshot.
        let commit = server.commit.max(commit.unwrap_or(0));
        if base.is_none() && from.is_none() && has_lost_beginning(log, commit, &change) {
            return Err(Unclear::NoBase);
        }
        let snapshot = base.filter(|(index, _)| *index > server.base || installed.is_some());
        Ok(LogStep {
            snapshot,
            installed,
            change: Some(change),
        })
    }
}

/// Whether a log is the end of the one before, as after a snapshot. An entry that stands for the snapshot can come first.
fn has_lost_beginning(before: &SharedVec<Entry>, commit: u64, change: &Change) -> bool {
    let length = change.kept + change.new.len() as u64;
    if length == 0 {
        return commit > 0 && commit == before.len(); // the snapshot covers the whole log
    }
    if change.new.is_empty() || length > before.len() {
        return false;
    }
    let after = || before.iter().take(change.kept as usize).chain(&change.new);
    let ends_like = |skipped: u64| {
        let end = before.iter_from(before.len() + skipped - length);
        end.eq(after().skip(skipped as usize))
    };
    let covered = before.get(before.len() - length);
    let stands_for =
        |first: &Entry| first.payload == Payload::Noop && covered.is_some_and(|last| last.term == first.term);
    length < before.len() && ends_like(0) || after().next().is_some_and(stands_for) && ends_like(1)
}

#[cfg(test)]
mod tests {
    use super::has_lost_beginning;
    use crate::entries::Printed;
    use raft_core::SharedVec;

    #[test]
    fn a_log_that_begins_later_is_not_one_that_was_replaced() {
        let cases = [
            (r#"[[1,"a"],[1,"b"],[2,"c"]]"#, r#"[[2,"c"]]"#, true),
            (r#"[[1,"a"],[1,"b"],[2,"c"]]"#, r#"[[1,null],[2,"c"]]"#, true),
            (r#"[[1,"a"],[1,"b"],[2,"c"]]"#, r#"[[2,null]]"#, true),
            (r#"[[1,"a"],[1,"b"],[2,"c"]]"#, r#"[[1,"a"],[1,"b"]]"#, false),
            (r#"[[1,"a"],[1,"b"],[2,"c"]]"#, r#"[[1,"a"],[3,"d"]]"#, false),
            (
                r#"[[1,"a"],[1,"b"],[2,"c"]]"#,
                r#"[[1,"a"],[1,"b"],[3,null]]"#,
                false,
            ),
            (r#"[[1,"a"],[1,"b"],[2,"c"]]"#, "[]", false),
            (r#"[[1,"a"],[1,"b"]]"#, "[]", true),
            (r#"[[1,"a"]]"#, r#"[[1,"b"]]"#, false),
        ];
        for (before, after, expected) in cases {
            let (mut printed, mut log) = (Printed::default(), SharedVec::default());
            let first = printed.compare(1, Some(0), before, &log).expect("entries");
            first.apply(&mut log);
            let change = printed.compare(1, Some(0), after, &log).expect("entries");
            assert_eq!(has_lost_beginning(&log, 2, &change), expected, "{after}");
        }
    }
}
