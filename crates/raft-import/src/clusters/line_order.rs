//! Finds out whether the lines of a cluster are in the order in which things happened. They are not if the outputs of servers were buffered
//! or put one after the other.

use crate::lines::row::{Name, Row, steps};
use raft_core::Role;
use std::collections::{BTreeMap, BTreeSet};

/// Whether nothing says that a line is late.
pub(crate) fn is_ordered(rows: &[Row]) -> bool {
    has_rising_times(rows) && !comes_in_blocks(rows) && !has_effect_before_cause(rows)
}

/// A process can lose its turn between reading the clock and printing. So its line may be older than those since its own last one.
fn has_rising_times(rows: &[Row]) -> bool {
    let mut latest = 0;
    let mut latest_at_last_line = BTreeMap::new();
    // A row that stands for several lines has the time of the last one.
    let mut timed = rows
        .iter()
        .filter(|row| row.count == 1)
        .filter_map(|row| Some((row, row.at?)));
    timed.all(|(row, at)| {
        let latest_before = latest;
        latest = latest.max(at);
        at >= match row.process {
            Some(process) => latest_at_last_line
                .insert((row.server, process), latest)
                .unwrap_or(0),
            None => latest_before,
        }
    })
}

/// Whether all lines of a server come before those of the next one.
fn comes_in_blocks(rows: &[Row]) -> bool {
    let mut servers = BTreeSet::new();
    let blocks = || rows.chunk_by(|one, next| one.server == next.server);
    // Single lines are no sign of that.
    blocks().all(|block| servers.insert(block[0].server))
        && blocks().filter(|block| block.len() > 1).count() > 1
}

/// Whether a server gets a vote before it stands, or a follower commits what its leader commits only later.
fn has_effect_before_cause(rows: &[Row]) -> bool {
    let mut votes: BTreeSet<(Name, u64)> = BTreeSet::new();
    let mut commits: BTreeMap<u64, Option<i64>> = BTreeMap::new();
    steps(rows).any(|(row, before, state)| {
        let is_new_term = before.is_some_and(|before| before.term < state.term);
        // Some programs count their commit index from their snapshot.
        let commit = state.commit.filter(|_| state.base() == 0);
        match state.role() {
            Role::Candidate => is_new_term && votes.contains(&(row.server, state.term)),
            Role::Leader => {
                let commits_more = !is_new_term && before.is_some_and(|before| before.commit < commit);
                commits_more && commits.get(&state.term).is_some_and(|known| *known >= commit)
            }
            _ => {
                let vote = state.vote.flatten().filter(|vote| *vote != row.server);
                votes.extend(vote.map(|vote| (vote, state.term)));
                if before.is_some_and(|before| before.commit < commit) {
                    let known = commits.entry(state.term).or_default();
                    *known = commit.max(*known);
                }
                false
            }
        }
    })
}
