//! The last known state of one server, and what a line changes about its log.

use super::logs_from_lengths::Offer;
use super::printed_logs::Listed;
use crate::lines::error::LineError;
use crate::lines::log_change::Change;
use crate::lines::row::Name;
use raft_core::{Entry, NodeId, Payload, Role, SharedVec};
use raft_trace::WorldTime;
use std::collections::BTreeSet;
use std::mem;

/// A server as its latest lines show it.
#[derive(Debug, Default)]
pub(crate) struct ReplayedServer {
    pub(crate) name: String,
    /// Whether it has printed its state.
    pub(crate) seen: bool,
    /// Whether it has printed its log.
    pub(crate) shows_log: bool,
    /// Whether its log matters: because it was a leader, or committed entries.
    pub(crate) needs_log: bool,
    pub(crate) process: Option<Name>,
    /// Whether it has restarted since its last state.
    pub(crate) has_restarted: bool,
    /// When it printed its last line, and how many lines the cluster had then.
    pub(crate) last_at: WorldTime,
    pub(crate) last_step: u32,
    /// The last event before it printed its log for the last time.
    pub(crate) log_shown_at: usize,
    pub(crate) term: u64,
    pub(crate) role: Role,
    pub(crate) vote: Option<NodeId>,
    pub(crate) commit: u64,
    /// All entries, even those that a snapshot has replaced.
    pub(crate) log: SharedVec<Entry>,
    /// The index of the last entry that a snapshot has replaced.
    pub(crate) base: u64,
    /// Where its last list began in the log, and how many entries of that list were skipped. `None` if the log is not that list.
    pub(crate) listed: Option<(u64, usize)>,
    /// The explanation, if it has lost the index of its snapshot in a restart.
    pub(crate) lost_snapshot_index: Option<String>,
    /// The same for the term of its snapshot, until it prints another snapshot.
    pub(crate) lost_snapshot_term: Option<String>,
    /// The index and the term of its snapshot as last printed. The term is 0 if the line does not say.
    pub(crate) printed_base: Option<(u64, u64)>,
    /// The terms in which its last line still had the vote of an earlier term.
    pub(crate) stale_votes: BTreeSet<u64>,
    pub(crate) offer: Option<Offer>,
    pub(crate) voters: Vec<NodeId>,
    /// How often it has written to its disk.
    pub(crate) writes: u64,
    /// The term and the vote that it wrote last.
    pub(crate) saved: (u64, Option<NodeId>),
}

/// What a line changes about a log.
#[derive(Debug, Default)]
pub(crate) struct LogUpdate {
    /// The index and the term of the last entry in a new snapshot.
    pub(crate) snapshot: Option<(u64, u64)>,
    /// The entries of the snapshot, if the server did not have them.
    pub(crate) installed: Option<SharedVec<Entry>>,
    pub(crate) change: Option<Change>,
    /// If the list begins with an entry that stands for the snapshot's last one, but has another term: that term.
    pub(crate) stale_base: Option<u64>,
}

/// The entries of a line, counted from 1.
pub(crate) struct Printed<'a> {
    /// The index and the term of the snapshot's last entry. The term is 0 if the line does not say.
    pub(crate) base: Option<(u64, u64)>,
    /// The index of the first entry, if it does not follow from `base`.
    pub(crate) from: Option<u64>,
    /// Whether the first entry can be the snapshot's last one.
    pub(crate) keeps_base: bool,
    /// The server's current term.
    pub(crate) term: u64,
    pub(crate) list: Listed<'a>,
}

/// Why a line does not tell what the log is.
pub(crate) enum Unclear {
    /// The line is wrong.
    Wrong(LineError),
    /// The trace does not show entries that the log has.
    Hidden,
    /// The line has a log that cannot be read.
    Unreadable,
    /// The log seems to begin after a snapshot, but the line has no `base`.
    NoBase,
}

impl ReplayedServer {
    /// Forgets everything that a server keeps on its disk.
    pub(crate) fn lose_disk(&mut self) {
        *self = ReplayedServer {
            name: mem::take(&mut self.name),
            process: self.process.take(),
            shows_log: self.shows_log,
            seen: self.seen,
            writes: self.writes,
            ..ReplayedServer::default()
        };
    }

    /// Compares the entries in a line with the log before. `servers` are all servers, of which this is the one at `at`.
    pub(crate) fn compare(
        servers: &mut [ReplayedServer],
        at: usize,
        printed: &Printed,
        commit: Option<u64>,
    ) -> Result<LogUpdate, Unclear> {
        let listed = servers[at].listed.take();
        let (base, installed) = match printed.base {
            Some(base) => ReplayedServer::snapshot(servers, at, base).map(|(base, log)| (Some(base), log))?,
            None => (None, None),
        };
        let server = &mut servers[at];
        let log = installed.as_ref().unwrap_or(&server.log);
        let (covered, from, entries) = (
            base.map_or(0, |(index, _)| index),
            printed.from,
            printed.list.entries,
        );
        let stands_for_base = |first: &Entry| first.term.0 == 0 || printed.keeps_base && base.is_some();
        let skipped = usize::from(
            from.is_none_or(|from| from == covered) && entries.first().is_some_and(stands_for_base),
        );
        let first = from.map_or(covered + 1, |from| from + skipped as u64);
        if first > log.len() + 1 && !server.shows_log {
            return Err(Unclear::Hidden);
        }
        if first <= covered
            || first > log.len() + 1
            || entries.get(skipped).is_some_and(|entry| entry.term.0 == 0)
        {
            let (least, most) = (covered + 1, log.len() + 1);
            return Err(Unclear::Wrong(LineError::From {
                least,
                most,
                found: first,
            }));
        }
        let is_as_before = listed == Some((first, skipped)) && installed.is_none();
        let known = if is_as_before {
            printed.list.unchanged.saturating_sub(skipped)
        } else {
            0
        };
        let (new, start) = (&entries[skipped + known..], first - 1 + known as u64);
        let same = new
            .iter()
            .zip(log.iter_from(start))
            .take_while(|(new, old)| new == old)
            .count();
        let change = Change {
            kept: start + same as u64,
            new: new[same..].to_vec(),
        };
        server.listed = Some((first, skipped));
        // One step can commit entries and replace them with a snapshot.
        let commit = server.commit.max(commit.unwrap_or(0));
        let may_hide_snapshot = base.is_none() && from.is_none() && printed.term > 0;
        if may_hide_snapshot && has_lost_beginning(log, commit, &change) {
            return Err(Unclear::NoBase);
        }
        let snapshot = base.filter(|(index, _)| *index > server.base || installed.is_some());
        let base_term = printed.base.map_or(0, |(_, term)| term);
        let stale_base = entries[..skipped].first().map(|first| first.term.0);
        Ok(LogUpdate {
            stale_base: stale_base.filter(|term| *term > 0 && base_term > 0 && *term != base_term),
            snapshot,
            installed,
            change: Some(change),
        })
    }

    /// The index and the term of the last entry in a server's snapshot. If the server did not have that entry: the log up to it.
    fn snapshot(
        servers: &[ReplayedServer],
        at: usize,
        (index, term): (u64, u64),
    ) -> Result<Installed, Unclear> {
        let term_of = |server: &ReplayedServer| server.log.get(index - 1).map(|entry| entry.term.0);
        let of_committed = || {
            servers
                .iter()
                .filter(|server| server.commit >= index)
                .find_map(term_of)
        };
        let term = Some(term).filter(|term| *term > 0).or_else(of_committed);
        let term = term.or_else(|| term_of(&servers[at])).ok_or(Unclear::Hidden)?;
        if term_of(&servers[at]) == Some(term) {
            return Ok(((index, term), None));
        }
        let owner = servers.iter().find(|server| term_of(server) == Some(term));
        let mut log = owner.ok_or(Unclear::Hidden)?.log.clone();
        log.truncate(index);
        Ok(((index, term), Some(log)))
    }
}

type Installed = ((u64, u64), Option<SharedVec<Entry>>);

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
    use crate::lines::entry::Layout;
    use crate::lines::log_change::Printed;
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
            let first = printed
                .compare(0, before, 1, &mut Layout::default())
                .expect("entries");
            first.apply(&mut log);
            let change = printed
                .compare(0, after, 1, &mut Layout::default())
                .expect("entries");
            assert_eq!(has_lost_beginning(&log, 2, &change), expected, "{after}");
        }
    }
}
