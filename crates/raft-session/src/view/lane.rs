//! One server in the [`Timeline`](super::Timeline): its roles, terms and outages.

use super::frame::Outage;
use raft_core::{Role, SharedVec, Term, Write, WriteId};
use raft_trace::WorldTime;
use two_phase::{Record, TransactionId};

/// The condition of a server from one time until the next change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Span {
    pub(crate) from: WorldTime,
    pub(crate) role: Role,
    pub(crate) term: Term,
    pub(crate) up: bool,
    /// Whether the server had been removed from the cluster when it last crashed.
    pub(crate) removed: bool,
    pub(crate) outage: Option<Outage>,
}

/// The history of one server, and the term on its disk, with which it restarts after a crash.
#[derive(Clone, Debug, Default)]
pub(super) struct Lane {
    pub(super) spans: SharedVec<Span>,
    pub(super) synced_term: Term,
    /// The term that the server relies on as if it were durable.
    claimed_term: Option<Term>,
    pub(super) unsynced_terms: Vec<(WriteId, Term)>,
    pub(super) paused: bool,
    pub(super) removed: bool,
    /// The transactions that the server has voted for without knowing the decision, each with the write that contains the vote.
    prepared: Vec<(WriteId, TransactionId)>,
    pub(super) blocked: bool,
}

impl Lane {
    /// Starts a new span with this change, unless nothing differs from the current span.
    pub(super) fn change(&mut self, at: WorldTime, change: impl FnOnce(&mut Span)) {
        let Some(current) = self.spans.last().copied() else {
            return;
        };
        let mut next = Span { from: at, ..current };
        change(&mut next);
        next.outage = match &*self {
            _ if !next.up => next.outage.filter(|outage| *outage == Outage::Unpowered),
            lane if lane.paused => Some(Outage::Paused),
            lane if lane.prepared.is_empty() => None,
            lane if lane.blocked => Some(Outage::Blocked),
            _ => Some(Outage::Prepared),
        };
        if next == (Span { from: at, ..current }) {
            return;
        }
        self.spans.push(next);
    }

    /// The operating system keeps what the process has written, so the server restarts with the last written term.
    pub(super) fn crash(&mut self, at: WorldTime, outage: Option<Outage>) {
        (self.paused, self.blocked) = (false, false);
        let synced = self.claimed_term.unwrap_or(self.synced_term);
        let term = self.unsynced_terms.last().map_or(synced, |&(_, term)| term);
        let removed = self.removed && outage.is_none();
        self.change(at, |span| {
            *span = Span {
                role: Role::Follower,
                term,
                up: false,
                removed,
                outage,
                ..*span
            };
        });
    }

    /// Only writes up to `through` survive a power failure, and the first `entries` entries of the write after it. A torn write starts with
    /// its term, so that survives as well.
    pub(super) fn power_off(&mut self, at: WorldTime, through: WriteId, entries: u32) {
        self.claimed_term = None;
        self.prepared.retain(|(write, _)| *write <= through);
        self.sync(WriteId(through.0 + u64::from(entries > 0)));
        self.unsynced_terms.clear();
        self.crash(at, Some(Outage::Unpowered));
    }

    /// The server has stopped, and its disk is replaced by an empty one.
    pub(super) fn wipe(&mut self, at: WorldTime) {
        *self = Lane {
            spans: std::mem::take(&mut self.spans),
            ..Lane::default()
        };
        self.change(at, |span| span.term = Term(0));
    }

    /// A running server reports its term before it writes it. Only the operator changes the disk of a stopped one.
    pub(super) fn write_while_stopped(&mut self, at: WorldTime, term: Term) {
        if self.spans.last().is_some_and(|span| !span.up) {
            self.change(at, |span| span.term = term);
        }
    }

    /// Applies the records of two-phase commit in a write.
    pub(super) fn update_prepared(&mut self, at: WorldTime, write: &Write) {
        let entries = write.append.iter().flat_map(|append| append.entries.iter());
        let before = self.prepared.len();
        for record in entries.filter_map(Record::decode) {
            match record {
                Record::Prepared(id, _) => self.prepared.push((write.id, id)),
                other => self.prepared.retain(|(_, id)| *id != other.transaction()),
            }
        }
        if self.prepared.len() != before {
            self.blocked &= !self.prepared.is_empty();
            self.change(at, |_| {});
        }
    }

    pub(super) fn sync(&mut self, through: WriteId) {
        if let Some(claimed) = self.claimed_term.take() {
            self.synced_term = claimed;
        }
        self.synced_term = self.take_written_term(through).unwrap_or(self.synced_term);
    }

    /// The server relies on these writes as if they were durable.
    pub(super) fn claim_sync(&mut self, through: WriteId) {
        let claimed = self.claimed_term.unwrap_or(self.synced_term);
        self.claimed_term = self.take_written_term(through).or(Some(claimed));
    }

    /// Removes the terms in writes up to `through` from the unsynced ones, and returns the last of them.
    fn take_written_term(&mut self, through: WriteId) -> Option<Term> {
        let mut last = None;
        while let Some(&(id, term)) = self.unsynced_terms.first()
            && id <= through
        {
            last = Some(term);
            self.unsynced_terms.remove(0);
        }
        last
    }

    /// Whether the server has just become a follower after it was leader or candidate.
    pub(super) fn stepped_down(&self) -> bool {
        let before = self.spans.len().checked_sub(2).and_then(|i| self.spans.get(i));
        let led = before.is_some_and(|before| before.up && before.role != Role::Follower);
        led && self
            .spans
            .last()
            .is_some_and(|now| now.up && now.role == Role::Follower)
    }
}
