//! The checks of Figure 2, with the values that a server compared.

use super::quorum::Majority;
use crate::view::frame::EntryFrame;
use raft_core::{Index, NodeId, Raft, Role, Rule, Term};
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// One check that a server makes on a message or an entry.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct RaftCheck {
    /// What is checked, and the values.
    pub question: CheckQuestion,
    /// The answer, even if the server disregards it because the rule is off.
    pub passed: bool,
    /// Whether the server refuses or ignores the message here.
    pub stops: bool,
    /// The rule that requires the check, if it can be switched off.
    pub rule: Option<Rule>,
    /// Whether that rule is off.
    pub is_off: bool,
    /// The log entries that the check is about.
    pub entries: Vec<EntryFrame>,
}

/// What a server checks. `theirs` is a value from the message, and `ours` is the receiver's value before the message.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "type", rename_all = "camelCase", rename_all_fields = "camelCase")]
#[cfg_attr(test, derive(TS))]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum CheckQuestion {
    /// Is the sender in the receiver's configuration? Listed only if it is not.
    Member,
    /// Has the leader been silent for long enough? The receiver last heard from it `heard_us` ago, by its own clock. If it follows the
    /// leader until its own election timer fires, `timer_left_us` applies instead of `timeout_us`.
    NoLeader {
        leader: Option<String>,
        heard_us: Option<u64>,
        timeout_us: u64,
        timer_left_us: Option<u64>,
    },
    /// Is the term current? For a pre-vote request, `theirs` is the term of the proposed election.
    Term { theirs: Term, ours: Term, adopts: bool },
    /// Can the sender still get the receiver's vote in this term?
    VoteFree { term: Term, voted_for: Option<String> },
    /// Is the receiver a voter? Listed only if it refuses for this reason.
    Voter,
    /// Is the candidate's log at least as up to date?
    UpToDate {
        their_term: Term,
        their_index: Index,
        our_term: Term,
        our_index: Index,
    },
    /// Does the receiver have the role that the message is meant for?
    Role { role: Role, needed: Role },
    /// Do the logs match just before the new entries? `ours` is missing if the log is too short, or a snapshot has replaced the entry.
    PreviousEntry {
        index: Index,
        theirs: Term,
        ours: Option<Term>,
        last_index: Index,
    },
    /// Do the `count` entries from `first` on agree with those that the receiver has there?
    NoConflict {
        first: Index,
        count: u64,
        appended: u64,
        removed_from: Option<Index>,
        removed: u64,
    },
    /// Does the receiver's commit index rise?
    LeaderCommit {
        leader_commit: Index,
        last_new: Index,
        before: Index,
        after: Index,
    },
    /// Does the receiver lack the snapshot's last entry?
    SnapshotNeeded {
        index: Index,
        theirs: Term,
        ours: Option<Term>,
        commit_index: Index,
        installs: bool,
    },
    /// Does the reply grant the vote?
    Granted,
    /// Is this the sender's first vote? Listed only if it is not.
    NewVote,
    /// Has a majority voted for the receiver?
    Votes { majorities: Vec<Majority> },
    /// Does the reply change the sender's `matchIndex` or `nextIndex`?
    Progress {
        success: bool,
        match_before: Index,
        match_after: Index,
        next_before: Index,
        next_after: Index,
    },
    /// Does the leader have the entry? Listed only if it does not.
    LeaderHas { index: Index, term: Term },
    /// Has a majority confirmed the entry to the leader?
    Copies { index: Index, majorities: Vec<Majority> },
    /// Is the entry from the leader's term?
    OwnTerm {
        index: Index,
        term: Term,
        current_term: Term,
    },
    /// Has a majority confirmed the first entry of the leader's term? That commits all earlier entries.
    LaterEntry {
        index: Option<Index>,
        majorities: Vec<Majority>,
    },
}

impl RaftCheck {
    /// Adds a check to a list, and returns it.
    pub(super) fn add(checks: &mut Vec<RaftCheck>, question: CheckQuestion, passed: bool) -> &mut RaftCheck {
        let place = checks.len();
        checks.push(RaftCheck {
            question,
            passed,
            stops: false,
            rule: None,
            is_off: false,
            entries: Vec::new(),
        });
        &mut checks[place]
    }

    pub(super) fn required_by(&mut self, rule: Rule, server: &Raft) -> &mut RaftCheck {
        self.rule = Some(rule);
        self.is_off = !server.config().rules.enforces(rule);
        self
    }

    pub(super) fn about(&mut self, server: NodeId, index: Index) -> &mut RaftCheck {
        if index > Index(0) {
            let server = server.to_string();
            self.entries.push(EntryFrame { server, index });
        }
        self
    }
}
