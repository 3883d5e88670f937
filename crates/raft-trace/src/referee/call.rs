//! One step as the rules see it: the states before and after it, what the server got, and what it did.

use super::history::History;
use super::told::{Told, is_majority};
use crate::{Got, Memory, Step};
use raft_core::{
    Body, Durable, Entry, Index, Log, Message, NodeId, Note, Output, Payload, Role, Snapshot, Term, Timer,
};

pub(super) struct Call<'a> {
    pub(super) me: NodeId,
    pub(super) step: &'a Step,
    pub(super) before: &'a Memory,
    pub(super) after: &'a Memory,
    pub(super) told: &'a Told,
    pub(super) history: &'a History,
    /// The message that the server got.
    pub(super) got: Option<&'a Message>,
    /// Its reply to that message.
    pub(super) reply: Option<&'a Body>,
    /// The first entry that it has removed.
    pub(super) removed: Option<Index>,
    pub(super) restarts_timer: bool,
}

/// An AppendEntries that the server got.
#[derive(Clone, Copy)]
pub(super) struct Append<'a> {
    pub(super) leader: NodeId,
    pub(super) prev: Index,
    pub(super) prev_term: Term,
    pub(super) entries: &'a [Entry],
    pub(super) leader_commit: Index,
    /// The index of its last entry.
    pub(super) end: Index,
    /// Whether the log had the entry before the new ones.
    pub(super) fits: bool,
}

impl<'a> Call<'a> {
    pub(super) fn new(step: &'a Step, before: &'a Memory, told: &'a Told, history: &'a History) -> Call<'a> {
        let mut call = Call {
            me: step.server,
            step,
            before,
            after: &step.after,
            told,
            history,
            got: match &step.got {
                Got::Letter(letter) => Some(&letter.message),
                _ => None,
            },
            reply: None,
            removed: None,
            restarts_timer: false,
        };
        for output in &step.outputs {
            match output {
                Output::Send(sent) | Output::SendWhenDurable(sent) if is_figure_2_reply(&sent.body) => {
                    call.reply = Some(&sent.body);
                }
                Output::Note(Note::Truncated { from, .. }) => call.removed = Some(*from),
                Output::SetTimer(Timer::Election, _) => call.restarts_timer = true,
                _ => {}
            }
        }
        call
    }

    /// The messages that the server sends, each with what is on its disk when the message leaves.
    pub(super) fn sent(&self) -> impl Iterator<Item = (&'a Message, &'a Durable)> {
        let (step, told) = (self.step, self.told);
        step.outputs.iter().filter_map(move |output| match output {
            Output::Send(message) => Some((message, told.synced(step))),
            Output::SendWhenDurable(message) => Some((message, &told.written)),
            _ => None,
        })
    }

    /// The request of the paper that the server got, with its name.
    pub(super) fn request(&self) -> Option<(&'a Message, &'static str)> {
        Some((self.got?, request_name(&self.got?.body)?))
    }

    /// The request that the server got, if it comes from the leader of its own term or of a later one.
    pub(super) fn leaders_request(&self) -> Option<(&'a Message, &'static str)> {
        let (got, name) = self.request()?;
        let is_leader = !matches!(got.body, Body::RequestVote { .. });
        (is_leader && got.term >= self.before.term).then_some((got, name))
    }

    pub(super) fn append(&self) -> Option<Append<'a>> {
        let (got, _) = self.leaders_request()?;
        let Body::AppendEntries {
            prev_log_index: prev,
            prev_log_term: prev_term,
            ref entries,
            leader_commit,
            ..
        } = got.body
        else {
            return None;
        };
        Some(Append {
            leader: got.from,
            prev,
            prev_term,
            entries,
            leader_commit,
            end: Index(prev.0 + entries.len() as u64),
            fits: has(&self.before.log, prev, prev_term),
        })
    }

    /// The snapshot that a leader has sent.
    pub(super) fn snapshot(&self) -> Option<&'a Snapshot> {
        match &self.leaders_request()?.0.body {
            Body::InstallSnapshot { snapshot } => Some(snapshot),
            _ => None,
        }
    }

    pub(super) fn grants_vote(&self) -> bool {
        matches!(self.reply, Some(Body::RequestVoteReply { granted: true }))
    }

    /// Up to where the reply confirms entries, if it reports a success.
    pub(super) fn confirms(&self) -> Option<Index> {
        match *self.reply? {
            Body::AppendEntriesReply { success, index, .. } => success.then_some(index),
            _ => None,
        }
    }

    /// Whether the server leads this term at the start or at the end of the step.
    pub(super) fn leads(&self, term: Term) -> bool {
        let leads = |state: &Memory| state.role == Role::Leader && state.term == term;
        leads(self.before) || leads(self.after)
    }

    /// The entries that are new in the log, with their indexes.
    pub(super) fn added(&self) -> impl Iterator<Item = (Index, &'a Entry)> {
        let log = &self.after.log;
        let first = self.removed.unwrap_or(self.before.log.last_index().next());
        let indexes = first.max(log.base().0.next()).0..=log.last_index().0;
        indexes
            .map(Index)
            .filter_map(|index| Some((index, log.get(index)?)))
    }

    pub(super) fn changes_log(&self) -> bool {
        self.removed.is_some()
            || self.added().next().is_some()
            || self.after.log.base() != self.before.log.base()
    }

    /// Up to where the server has known its log to be committed, at any time before the step.
    pub(super) fn known_committed(&self) -> Index {
        let Memory {
            commit_index, log, ..
        } = self.before;
        self.told.committed.max(*commit_index).max(log.base().0)
    }

    /// The followers that have not confirmed their `matchIndex`, each with that index.
    pub(super) fn unconfirmed(&self) -> impl Iterator<Item = (NodeId, Index)> {
        let matched = self.after.matched.iter().copied();
        matched.filter(|(id, matched)| *matched > self.told.answers(*id).confirmed)
    }

    /// Whether the servers that `counts` accepts are a majority, of the members before the step or of those after it. Joint consensus ends only
    /// by a decision of both of its majorities.
    pub(super) fn is_majority(&self, counts: impl Fn(NodeId) -> bool + Copy) -> bool {
        let (before, after) = (&self.before.configuration, &self.after.configuration);
        is_majority(before, counts)
            || ((!before.is_joint() || self.had_decided_members()) && is_majority(after, counts))
    }

    /// Whether the members after the step were committed before it. A server that counts a change when it has applied it switches only then.
    fn had_decided_members(&self) -> bool {
        let Memory {
            log, commit_index, ..
        } = self.before;
        let committed = (log.base().0.0 + 1..=commit_index.0).rev();
        let last = committed
            .filter_map(|index| log.get(Index(index)))
            .find_map(|entry| match &entry.payload {
                Payload::Configuration(members) => Some(members),
                _ => None,
            });
        last == Some(&self.after.configuration)
    }

    /// Says which voters `counts` accepts: `S1 and S2, 2 of 5 servers`.
    pub(super) fn tally(&self, counts: impl Fn(NodeId) -> bool) -> String {
        let members = &self.after.configuration;
        let counted = members.all_voters().filter(|id| counts(*id));
        let names: Vec<String> = counted.map(|id| id.to_string()).collect();
        let share = format!("{} of {} servers", names.len(), members.all_voters().count());
        match names.split_last() {
            None => share,
            Some((only, [])) => format!("{only}, {share}"),
            Some((last, others)) => format!("{} and {last}, {share}", others.join(", ")),
        }
    }
}

/// Whether a log has this entry. A snapshot has only committed entries, which are the same everywhere.
pub(super) fn has(log: &Log, index: Index, term: Term) -> bool {
    index < log.base().0 || log.term_at(index) == Some(term)
}

pub(super) fn request_name(body: &Body) -> Option<&'static str> {
    match body {
        Body::RequestVote { .. } => Some("RequestVote"),
        Body::AppendEntries { .. } => Some("AppendEntries"),
        Body::InstallSnapshot { .. } => Some("InstallSnapshot"),
        _ => None,
    }
}

/// Whether this is the reply to a request of the paper. PreVote and ReadIndex are extensions of the thesis.
pub(super) fn is_figure_2_reply(body: &Body) -> bool {
    matches!(
        body,
        Body::RequestVoteReply { .. } | Body::AppendEntriesReply { .. } | Body::InstallSnapshotReply { .. }
    )
}

/// `a follower`, `a candidate` or `the leader`.
pub(super) fn role_name(role: Role) -> &'static str {
    match role {
        Role::Follower | Role::PreCandidate => "a follower",
        Role::Candidate => "a candidate",
        Role::Leader => "the leader",
    }
}
