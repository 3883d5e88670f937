//! The properties of Figure 3 in the Raft paper, as functions of the logs that they speak about.

use raft_core::{Configuration, Entry, Index, Log, NodeId, Raft, ReadId, Term};
use raft_trace::Property;
use std::fmt;

/// What a step violated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Violated {
    /// One of the properties of Figure 3, or Read Freshness.
    Property(Property),
    /// The rule that a server votes at most once per term (§5.2).
    OneVote,
    /// The rule that a leader answers a read only after it has asked a majority whether it still leads (thesis 6.4). A read that breaks
    /// this rule becomes stale only after another election, which takes far larger bounds.
    ReadConfirmation,
}

impl fmt::Display for Violated {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Violated::Property(property) => property.fmt(f),
            Violated::OneVote => f.write_str("OneVote"),
            Violated::ReadConfirmation => f.write_str("ReadConfirmation"),
        }
    }
}

/// The committed entries in log order, each with the lowest term in which a server considered it committed.
pub(crate) type Committed = Vec<(Entry, Term)>;

/// Log Matching: whether two logs are identical up to the last index at which both have an entry of the same term. Entries that either
/// log has replaced by a snapshot are not compared.
pub(crate) fn logs_match(one: &Log, other: &Log) -> bool {
    let first = one.base().0.max(other.base().0).next();
    let mut same = true;
    one.iter_from(first).zip(other.iter_from(first)).all(|(a, b)| {
        same &= a == b;
        same || a.term != b.term
    })
}

/// State Machine Safety: the list of committed entries after `raft` has raised its commit index. Returns `None` if its log contradicts
/// the entries that were committed before.
pub(crate) fn commit(raft: &Raft, known: &Committed) -> Option<Committed> {
    let (term, through) = (raft.current_term(), raft.commit_index());
    if !contains(raft.log(), known, |index, _| index <= through) {
        return None;
    }
    let mut committed: Committed = known.clone();
    // Entries that the log has replaced by a snapshot were committed before, so the list contains them already.
    let new = (known.len() as u64 + 1..=through.0).filter_map(|index| raft.log().get(Index(index)));
    committed.extend(new.map(|entry| (entry.clone(), term)));
    for (_, committed_in) in committed.iter_mut().take(through.0 as usize) {
        *committed_in = term.min(*committed_in);
    }
    Some(committed)
}

/// Leader Completeness: whether this leader's log contains every entry that was committed in an earlier term.
pub(crate) fn is_complete(leader: &Raft, committed: &Committed) -> bool {
    contains(leader.log(), committed, |_, committed_in| {
        committed_in < leader.current_term()
    })
}

/// The id of a read that begins now. It includes how many entries are committed, so that the answer can be checked on its own.
pub(crate) fn read_id(number: u8, committed: &Committed) -> ReadId {
    ReadId((committed.len() as u64) << 8 | u64::from(number))
}

/// The `number` of [`read_id`].
pub(crate) fn read_number(id: ReadId) -> u8 {
    id.0 as u8
}

/// Whether a leader and the servers that are not in the bit set `unasked` are a majority.
pub(crate) fn has_asked_majority(leader: &Raft, unasked: u8) -> bool {
    let counts = |id: &&NodeId| **id == leader.id() || unasked >> (id.0 - 1) & 1 == 0;
    let majority_of = |voters: &[NodeId]| 2 * voters.iter().filter(counts).count() > voters.len();
    let Configuration { voters, outgoing, .. } = leader.configuration();
    majority_of(voters) && (outgoing.is_empty() || majority_of(outgoing))
}

/// Read Freshness: whether a read that is answered at `index` sees all entries that were committed when it began (§8).
pub(crate) fn is_fresh(id: ReadId, index: Index) -> bool {
    index.0 >= id.0 >> 8
}

/// Whether the log contains those committed entries for which `required` returns true. If the log has replaced entries by a snapshot,
/// only the last of them is compared, by its term.
fn contains(log: &Log, committed: &Committed, required: impl Fn(Index, Term) -> bool) -> bool {
    let (base, base_term) = log.base();
    let mut index = Index(0);
    committed.iter().all(|(entry, committed_in)| {
        index = index.next();
        let contained = match log.get(index) {
            Some(ours) => ours == entry,
            None => index < base || index == base && entry.term == base_term,
        };
        contained || !required(index, *committed_in)
    })
}
