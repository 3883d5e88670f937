//! Finds a candidate or leader that has not recorded its own vote. That breaks no rule until it also votes for a rival.

use crate::lines::row::{Names, Row, steps};
use crate::words::label;
use raft_core::Role;
use std::collections::BTreeMap;

/// The line of the first such server in a cluster, and what to say about it.
pub(super) fn missing(rows: &[Row], names: &Names) -> Option<(u32, String)> {
    // By server and term: the row in which it stands or wins without its vote, and whether it has printed since.
    let mut suspects: BTreeMap<_, (&Row, bool)> = BTreeMap::new();
    for (row, before, state) in steps(rows) {
        let Some(before) = before else { continue };
        if let Some((_, has_printed)) = suspects.get_mut(&(row.server, before.term)) {
            *has_printed = true;
        }
        let key = (row.server, state.term);
        let shows_vote = state.vote.is_some() || row.stale_vote.is_some();
        let stands = state.term > before.term && matches!(state.role(), Role::Candidate | Role::Leader);
        let wins = state.role() == Role::Leader && before.role() != Role::Leader;
        // A candidate that learns of a later term may adopt it first, and step down in its next line.
        let steps_down = state.role() == Role::Follower && before.role() == Role::Candidate;
        if state.vote == Some(Some(row.server)) || steps_down {
            suspects.remove(&key);
        } else if shows_vote && (stands || wins && suspects.contains_key(&key)) {
            suspects.insert(key, (row, wins));
        }
    }
    // The last line of a candidate may show only half a step.
    let certain = suspects.into_values().filter(|(_, has_printed)| *has_printed);
    let (row, _) = certain.min_by_key(|(row, _)| row.line)?;
    let state = row.live()?;
    let name = |server| label(names.text(server));
    let vote = match row.stale_vote.or(state.vote.flatten()) {
        Some(vote) if rows.iter().any(|other| other.server == vote) => {
            let still = if row.stale_vote.is_some() { "still " } else { "" };
            format!("while its vote is {still}{}", name(vote))
        }
        _ => "without having voted".into(),
    };
    let role = if state.role() == Role::Leader {
        "leader"
    } else {
        "a candidate"
    };
    let sentence = format!(
        "{} is {role} in term {} {vote}. A candidate records its vote for itself, so that it cannot also vote for a rival (§5.2). A server that only learns of a later term becomes a follower (§5.1).",
        name(row.server),
        state.term
    );
    Some((row.line, sentence))
}
