//! Rebuilds logs of which a trace shows only the length, as those of etcd/raft do. A leader's new entries have its term, and a
//! follower's entries are those of the leader that sent them.

use crate::lines::line::{Content, TracedMessage};
use crate::lines::log_change::Change;
use raft_core::{Entry, Payload, Role, SharedVec, Term};
use std::collections::BTreeMap;

type Log = SharedVec<Entry>;

/// The most entries with which a new cluster begins: one for each member.
const MOST_MEMBERS: u64 = 101;

/// A leader appends fewer entries in one step. If its log grows by more, the trace began after the cluster did.
const MOST_AT_ONCE: u64 = 10_000;

/// What is needed to rebuild the logs.
#[derive(Debug, Default)]
pub(crate) struct Lengths {
    /// The log of each term's leader. It only grows during the term.
    leaders: BTreeMap<u64, Log>,
}

/// A server before the step, but with its new term and role.
pub(crate) struct Before<'a> {
    pub(crate) term: u64,
    pub(crate) role: Role,
    pub(crate) commit: u64,
    pub(crate) log: &'a Log,
    /// The last message with entries that the server received and has not answered.
    pub(crate) offer: Option<&'a Offer>,
}

/// A message with entries, or with a snapshot of all entries up to an index.
#[derive(Clone, Debug)]
pub(crate) enum Offer {
    Entries(Content),
    Snapshot(Content),
}

impl Offer {
    /// The entries that a message offers.
    pub(crate) fn of(traced: &TracedMessage) -> Option<Offer> {
        match &*traced.kind {
            "MsgApp" => traced.content.map(Offer::Entries),
            "MsgSnap" => traced.content.map(Offer::Snapshot),
            _ => None,
        }
    }
}

impl Lengths {
    /// How the log has changed if it ends at index `length` now. `None` if the trace does not say.
    pub(crate) fn change(&self, before: &Before, length: u64) -> Option<Change> {
        let known = before.log.len();
        let accepted = before.offer.and_then(|offer| self.accept(offer, before));
        if let Some(change) = accepted.filter(|change| change.kept + change.new.len() as u64 == length) {
            return Some(change);
        }
        let (kept, term) = match before.role {
            _ if length <= known => (length, 0),
            Role::Leader if length - known <= MOST_AT_ONCE => (known, before.term),
            // A new cluster begins with entries of term 1 that list its members.
            _ if known == 0 && before.term == 1 && length <= MOST_MEMBERS => (0, 1),
            _ => return None,
        };
        let new = vec![entry(term); (length - kept) as usize];
        Some(Change { kept, new })
    }

    /// Remembers the log of a leader.
    pub(crate) fn lead(&mut self, term: u64, log: &Log) {
        self.leaders.insert(term, log.clone());
    }

    /// The entries that an AppendEntries of this leader carries.
    pub(crate) fn carried(&self, content: &Content) -> Vec<Entry> {
        let log = self.leaders.get(&content.term);
        let entries = log.into_iter().flat_map(|log| log.iter_from(content.last.0));
        entries.take(content.entries as usize).cloned().collect()
    }

    /// What a follower does with a message: it removes its entries from the first one that differs on, and appends the rest.
    fn accept(&self, offer: &Offer, before: &Before) -> Option<Change> {
        let (Offer::Entries(content) | Offer::Snapshot(content)) = offer;
        if content.term != before.term || before.role == Role::Leader {
            return None;
        }
        let (from, mut new) = match offer {
            Offer::Snapshot(_) => (
                0,
                self.carried(&Content {
                    last: (0, 0),
                    ..*content
                }),
            ),
            Offer::Entries(_) if content.last.0 < before.commit => return None,
            Offer::Entries(_) => (content.last.0, self.carried(content)),
        };
        if from > 0 && before.log.get(from - 1)?.term.0 != content.last.1 {
            return None;
        }
        let old = before.log.iter_from(from);
        let same = new.iter().zip(old).take_while(|(new, old)| new == old).count();
        new.drain(..same);
        let kept = from + same as u64;
        Some(Change {
            kept: if new.is_empty() { before.log.len() } else { kept },
            new,
        })
    }
}

/// The change that makes a log agree with what its server says about it in a message: the term of one entry.
pub(crate) fn correction(traced: &TracedMessage, log: &Log) -> Option<Change> {
    let tells = matches!(&*traced.kind, "MsgApp" | "MsgVote" | "MsgPreVote");
    let (index, term) = traced.content.filter(|_| tells)?.last;
    let place = index.checked_sub(1)?;
    if term == 0 || log.get(place)?.term.0 == term {
        return None;
    }
    let after = log.iter_from(index).cloned();
    Some(Change {
        kept: place,
        new: [entry(term)].into_iter().chain(after).collect(),
    })
}

fn entry(term: u64) -> Entry {
    Entry {
        term: Term(term),
        payload: Payload::Noop,
    }
}
