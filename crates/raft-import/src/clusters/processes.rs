//! Follows the processes of servers through a test: which ones are killed, and where a new cluster begins.

use crate::lines::row::{Fate, List, Name, Names, Row, RowLog, RowState, Writer, neighbours};
use raft_core::Role;
use std::collections::{BTreeMap, BTreeSet};

/// Whether the value of `process` is new at each start. An address is not: a new process can have that of the one before it.
pub(crate) fn is_unique(process: Name, names: &Names) -> bool {
    !names.text(process).starts_with("0x")
}

/// Whether it is certain that a server has not restarted between two of its rows.
fn is_same_process(before: &Row, row: &Row, names: &Names) -> bool {
    let is_known = row.process.is_some_and(|process| is_unique(process, names));
    is_known && row.process == before.process && !row.started && row.at >= before.at
}

/// Finds the starts at which a server's time begins anew, and moves its later times to the clock of the others. If each start is a process of
/// the operating system, a counter in `process` begins anew too. Then only the time shows the start.
pub(crate) fn follow_clocks(rows: &mut [Row], names: &Names) {
    /// The last line of a server: its process, its time as printed, and its commit index.
    type Last = (Option<Name>, u64, Option<i64>);
    let mut servers: BTreeMap<Name, (Last, u64)> = BTreeMap::new();
    let mut now = 0;
    for row in rows.iter_mut().filter(|row| row.fate != Fate::Killed) {
        let Some(at) = row.at else { continue };
        let (last, shift) = servers.entry(row.server).or_default();
        if let Some(state) = &row.state {
            let (process, before, commit) = std::mem::replace(last, (row.process, at, state.commit));
            let can_be_first =
                state.role() != Role::Leader && state.commit.is_none_or(|commit| commit <= state.base());
            let is_other = row.started || process != row.process;
            // Threads can print a little out of order.
            if can_be_first && (at < before / 2 || at < before && (is_other || state.commit < commit)) {
                *shift = now - at;
                row.started |= !is_other && process.is_some_and(|process| is_unique(process, names));
            }
        }
        row.at = Some(at.saturating_add(*shift));
        now = now.max(at.saturating_add(*shift));
    }
}

/// Marks the rows of processes that a newer one has replaced. They may go on printing.
pub(crate) fn mark_killed(rows: &mut [Row]) {
    let with_process = rows.iter().enumerate().filter(|(_, row)| row.process.is_some());
    let mut last_rows = BTreeMap::new();
    last_rows.extend(with_process.map(|(place, row)| (row.writer(), place)));
    let mut running: BTreeMap<Name, (Writer, u64)> = BTreeMap::new();
    let mut killed = BTreeSet::new();
    for (place, row) in rows.iter_mut().enumerate() {
        if row.process.is_none() || row.fate == Fate::Killed {
            continue;
        }
        let (writer, term) = running.entry(row.server).or_insert((row.writer(), 0));
        // A new process can have the address of one that is gone. Then the process before it prints no more.
        let takes_over = |state: &RowState| {
            state.term == 0 || state.is_fresh() && state.term >= *term && last_rows[writer] < place
        };
        if killed.contains(&row.writer()) && !(row.started || row.state.as_ref().is_some_and(takes_over)) {
            row.fate = Fate::Killed;
            continue;
        }
        if *writer != row.writer() {
            killed.remove(&row.writer());
            killed.insert(std::mem::replace(writer, row.writer()));
        }
        *term = row.state.as_ref().map_or(*term, |state| state.term);
    }
}

/// Marks the rows that a server prints after a restart, before it has read its disk.
pub(crate) fn mark_unread_disks(rows: &mut [Row], names: &Names) {
    let near = neighbours(rows);
    let live = |rows: &[Row], place: usize| rows[place].live().map(|state| state.term);
    for (first, [before, _]) in near.iter().enumerate() {
        let before = before.map(|place| place as usize);
        let Some(before) =
            before.filter(|before| live(rows, *before) > Some(0) && live(rows, first) == Some(0))
        else {
            continue;
        };
        if is_same_process(&rows[before], &rows[first], names) {
            continue;
        }
        let following = std::iter::successors(Some(first), |place| Some(near[*place][1]? as usize));
        let empty: Vec<usize> = following
            .take_while(|place| live(rows, *place) == Some(0))
            .collect();
        let Some(read) = empty.last().and_then(|last| near[*last][1]) else {
            continue;
        };
        if rows[before]
            .live()
            .zip(rows[read as usize].live())
            .is_some_and(is_restored)
        {
            for place in empty {
                rows[place].fate = Fate::NoState;
                rows[read as usize].started |= rows[place].started;
            }
        }
    }
}

/// Whether a state is what a server saved before. An empty log does not tell, because a new cluster has that too.
fn is_restored((before, after): (&RowState, &RowState)) -> bool {
    let end = |state: &RowState| state.list().map(|list: &List| (list.bounds.base, list.len()));
    let has_entries = end(before).is_some_and(|(base, length)| base > 0 || length > 1);
    has_entries
        && after.is_fresh()
        && (before.term, before.vote, end(before)) == (after.term, after.vote, end(after))
}

/// The positions at which a new cluster may begin: two servers that had a state start with an empty disk, one after the other.
pub(crate) fn new_clusters(rows: &[Row], names: &Names) -> Vec<usize> {
    let mut found = Vec::new();
    let shared = shared_processes(rows);
    let mut with_state: BTreeMap<Name, &Row> = BTreeMap::new();
    // The first row of a server with an empty disk, if no other server has printed since.
    let mut first: Option<(usize, Name)> = None;
    for (place, row) in rows
        .iter()
        .enumerate()
        .filter(|(_, row)| row.fate == Fate::Judged)
    {
        let (is_empty, has_state) = match &row.state {
            // After a restart, etcd/raft prints term 0 until it has read its disk.
            Some(RowState {
                log: RowLog::Length(length),
                term,
                ..
            }) => (*term == 0 && *length == 0, *length > 0),
            Some(state) => (state.term == 0, state.term > 0),
            None => (false, false),
        };
        let starts_anew = is_empty
            && with_state
                .remove(&row.server)
                .is_some_and(|before| !keeps_running(before, row, names, &shared));
        match first {
            Some((_, server)) if server == row.server => {}
            Some((start, server)) if starts_anew => {
                found.push(start);
                with_state.retain(|other, _| *other == server);
                first = None;
            }
            _ => first = starts_anew.then_some((place, row.server)),
        }
        if has_state {
            with_state.insert(row.server, row);
        }
    }
    found
}

/// The values of `process` that several servers print, such as the test's PID or a count of restarts. A new cluster may reuse them.
fn shared_processes(rows: &[Row]) -> BTreeSet<Name> {
    let (mut owners, mut shared) = (BTreeMap::new(), BTreeSet::new());
    for row in rows {
        if let Some(process) = row.process
            && *owners.entry(process).or_insert(row.server) != row.server
        {
            shared.insert(process);
        }
    }
    shared
}

/// Whether a row in term 0 comes from the same process as the row before it.
fn keeps_running(before: &Row, row: &Row, names: &Names, shared: &BTreeSet<Name>) -> bool {
    let is_own = row.process.is_some_and(|process| !shared.contains(&process));
    let has_entries = |list: &List| list.len() > u64::from(list.has_placeholder());
    let has_state = |state: &RowState| !state.is_fresh() || state.list().is_some_and(has_entries);
    is_same_process(before, row, names) && (is_own || row.state.as_ref().is_some_and(has_state))
}

/// Lets new clusters begin at these positions. The processes of the cluster before may still print.
pub(crate) fn split(rows: &mut [Row], starts: &[usize]) {
    starts.iter().for_each(|start| rows[*start].begins_cluster = true);
    let (mut earlier, mut current) = (BTreeSet::new(), BTreeSet::new());
    for row in rows {
        if row.begins_cluster {
            earlier.extend(std::mem::take(&mut current));
        }
        if row.started || row.state.as_ref().is_some_and(|state| state.term == 0) {
            earlier.remove(&row.writer());
        }
        if earlier.contains(&row.writer()) {
            row.fate = Fate::Killed;
        } else if row.process.is_some() {
            current.insert(row.writer());
        }
    }
}
