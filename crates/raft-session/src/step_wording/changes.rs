//! How servers differ after a step.

use super::phrase::{ClauseKind, Phrase, ToPhrase, say};
use super::phrases::{agreeing, entries, entry_content, list, number, referent_of};
use super::reasons::members;
use raft_core::{NodeId, Role};
use raft_scenario::{EntryRange, ServerChange};

/// One clause for each sentence.
pub(super) fn change(ids: &[NodeId], change: &ServerChange) -> Vec<Phrase> {
    let plain = |one, several| agreeing(ids, one, several);
    let with =
        |one, several, value: &dyn ToPhrase| say!(number(ids, one, several), list(ids), value.to_phrase());
    let mut clauses = vec![match change {
        ServerChange::Stops => plain("# stops", "# stop"),
        ServerChange::Restarts => plain("# restarts", "# restart"),
        ServerChange::Becomes(role, term) => match role {
            Role::Follower => plain("# becomes a follower", "# become followers"),
            Role::PreCandidate => {
                plain("# asks for pre-votes", "# ask for pre-votes").of_kind(ClauseKind::Timeout)
            }
            Role::Candidate => with(
                "# starts an election in term #",
                "# start elections in term #",
                term,
            )
            .of_kind(ClauseKind::Timeout),
            Role::Leader => with("# wins term #", "# win term #", term).of_kind(ClauseKind::Win),
        },
        ServerChange::TermRises(term) => with("# moves to term #", "# move to term #", term),
        ServerChange::TermFalls(term) => with("# falls back to term #", "# fall back to term #", term),
        ServerChange::Loses(range) => with("# loses #", "# lose #", &entries(range)),
        ServerChange::Discards(range) => with(
            "# discards its conflicting #",
            "# discard their conflicting #",
            &entries(range),
        )
        .of_kind(ClauseKind::Overwritten),
        ServerChange::LosesUnsynced(range) => with(
            "# loses #, which it had not synced",
            "# lose #, which they had not synced",
            &entries(range),
        ),
        ServerChange::LosesToLyingDisk(range) => with(
            "# loses #, which its disk had not really stored",
            "# lose #, which their disks had not really stored",
            &entries(range),
        ),
        ServerChange::Regains(range) => {
            with("# has its old # again", "# have their old # again", &named(range))
        }
        ServerChange::Appends(range) => with("# appends #", "# append #", &named(range)),
        ServerChange::Gets(range) => with("# receives #", "# receive #", &named(range)),
        ServerChange::MarksCommitted(range) => {
            with("# marks # as committed", "# mark # as committed", &named(range))
        }
        ServerChange::CommitFalls(index) => say!("the commit index of # falls to #", list(ids), index.0),
        ServerChange::Reconfigures(_) => plain("# changes its configuration", "# change their configuration"),
        ServerChange::LeavesJoint(_) => plain(
            "# leaves the joint configuration",
            "# leave the joint configuration",
        ),
    }];
    if let ServerChange::Reconfigures(configuration) | ServerChange::LeavesJoint(configuration) = change
        && !configuration.voters.is_empty()
    {
        clauses.push(members(configuration));
    }
    clauses
}

/// `entry 2 (x=1)`, `entries 2 to 5`
pub(super) fn named(range: &EntryRange) -> Phrase {
    match entry_content(range) {
        Some(content) => say!(
            "entry # (#)",
            Phrase::value(referent_of(range), &range.first.0),
            content
        ),
        None => entries(range),
    }
}
