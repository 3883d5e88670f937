//! Joins the files of one cluster if each server has printed to a file of its own.

use crate::lines::row::{Name, Row};
use crate::lines::transcript::Transcript;
use crate::verdict::run::Source;
use raft_core::Role;
use std::collections::{BTreeMap, BTreeSet};

/// Joins the transcripts of one test in several files. Each has a single server.
pub(crate) fn join(alone: Vec<(Source, Transcript)>) -> Vec<(Vec<Source>, Transcript)> {
    let mut groups: BTreeMap<_, Vec<(Source, Transcript)>> = BTreeMap::new();
    let mut repetitions = BTreeMap::new();
    for (source, transcript) in alone {
        let before = repetitions
            .entry((source.file, transcript.name.clone()))
            .or_insert(0);
        *before += 1;
        (groups.entry((*before, transcript.name.clone())).or_default()).push((source, transcript));
    }
    let mut joined = Vec::new();
    for group in groups.into_values() {
        let servers: BTreeSet<Name> = group.iter().filter_map(|(_, one)| one.only_server()).collect();
        if servers.len() == group.len() && group.len() > 1 {
            joined.push(merge(group));
            continue;
        }
        // A server has several files, so they come from several runs.
        for (mut source, transcript) in group {
            source.is_unmatched = servers.len() > 1;
            joined.push((vec![source], transcript));
        }
    }
    joined
}

/// Sorts the rows by term, with the leader first. So an entry comes before its copies. The lines are numbered through all files.
fn merge(group: Vec<(Source, Transcript)>) -> (Vec<Source>, Transcript) {
    let (mut all, mut sources, mut keyed) = (Transcript::default(), Vec::new(), Vec::new());
    let mut offset = 0_u32;
    for (mut source, one) in group {
        source.offset = offset;
        source.lines = one.rows.iter().map(|row| row.count).sum();
        let last = one.last_line;
        let quotes = one.quotes.into_iter();
        all.quotes
            .extend(quotes.map(|(line, text)| (line.saturating_add(offset), text)));
        all.unknown.extend(one.unknown);
        all.layout = one.layout;
        all.has_unused_slots |= one.has_unused_slots;
        all.without_role
            .extend(one.without_role.into_iter().map(|mut skipped| {
                skipped.line = skipped.line.saturating_add(offset);
                skipped
            }));
        (all.name, all.failure) = (one.name, all.failure.or(one.failure));
        for (key, mut row) in keys(&one.rows).into_iter().zip(one.rows) {
            row.line = row.line.saturating_add(offset);
            keyed.push((key, row));
        }
        offset = offset.saturating_add(last);
        sources.push(source);
    }
    keyed.sort_by_key(|(key, _)| *key);
    all.rows = keyed.into_iter().map(|(_, row)| row).collect();
    (sources, all)
}

/// For each row of a server: how often the server has begun with term 0 again, its highest term since, and whether it never leads that term.
fn keys(rows: &[Row]) -> Vec<(u32, u64, bool)> {
    let (mut starts, mut highest, mut led) = (0, 0, BTreeSet::new());
    let mut keys = Vec::new();
    for row in rows {
        if let Some(state) = &row.state {
            if state.term == 0 && highest > 0 {
                (starts, highest) = (starts + 1, 0);
            }
            highest = state.term.max(highest);
            if state.role() == Role::Leader {
                led.insert((starts, highest));
            }
        }
        keys.push((starts, highest));
    }
    let with_role = |key: (u32, u64)| (key.0, key.1, !led.contains(&key));
    keys.into_iter().map(with_role).collect()
}
