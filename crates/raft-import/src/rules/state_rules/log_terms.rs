//! The terms of a log's entries, in little space.

use raft_core::SharedVec;

/// The terms of a log. Clones share them.
#[derive(Clone, Debug, Default)]
pub(super) struct LogTerms {
    /// Where each stretch of entries with the same term begins: its first index, and the term.
    starts: SharedVec<(u64, u64)>,
    len: u64,
}

impl LogTerms {
    pub(super) fn len(&self) -> u64 {
        self.len
    }

    pub(super) fn term_at(&self, index: u64) -> Option<u64> {
        let after = self.starts.partition_point(|(first, _)| *first <= index);
        let (_, term) = self.starts.get(after.checked_sub(1)?)?;
        (index <= self.len).then_some(*term)
    }

    /// The first index of the last entries, if they have this term.
    pub(super) fn first_of(&self, term: u64) -> Option<u64> {
        let (first, last_term) = self.starts.last()?;
        (*last_term == term).then_some(*first)
    }

    /// Becomes a copy of a log that has mostly only grown.
    pub(super) fn follow(&mut self, other: &LogTerms) {
        if (self.starts.len(), self.starts.last()) != (other.starts.len(), other.starts.last()) {
            self.starts = other.starts.clone();
        }
        self.len = other.len;
    }

    /// Keeps the first `kept` entries and lets entries with these terms follow. Returns the index and the term of the first entry that is gone.
    pub(super) fn replace(&mut self, kept: u64, terms: &[u64]) -> Option<(u64, u64)> {
        let kept = kept.min(self.len);
        let is_same = |(term, index): &(&u64, u64)| self.term_at(*index) == Some(**term);
        let same = terms.iter().zip(kept + 1..).take_while(is_same).count();
        let kept = kept + same as u64;
        let gone = (kept < self.len).then(|| self.term_at(kept + 1)).flatten();
        if gone.is_some() {
            self.starts
                .truncate(self.starts.partition_point(|(first, _)| *first <= kept));
            self.len = kept;
        }
        for term in &terms[same..] {
            self.len += 1;
            if self.first_of(*term).is_none() {
                self.starts.push((self.len, *term));
            }
        }
        gone.map(|term| (kept + 1, term))
    }
}
