//! Proposes which terms have a leader, and with which log each leader begins and ends.

use crate::question::{LogEnd, LogsQuestion};
use raft_core::Term;
use std::collections::VecDeque;
use std::ops::RangeInclusive;

/// The log of the leader of one term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Tenure {
    pub(super) term: Term,
    /// Its end at the election.
    pub(super) base: LogEnd,
    /// How many entries the leader adds.
    pub(super) writes: usize,
}

impl Tenure {
    /// The end of the log when the term is over.
    pub(super) fn tip(&self) -> LogEnd {
        match self.writes {
            0 => self.base,
            writes => self.entry(self.base.index + writes),
        }
    }

    /// The leader's own entry at this index.
    pub(super) fn entry(&self, index: usize) -> LogEnd {
        let term = self.term;
        LogEnd { term, index }
    }
}

/// A term of a draft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Slot {
    Filled(Tenure),
    /// It has a hidden leader whose log is not chosen yet. Until then, anything may happen in this term. So if a draft with open terms is
    /// impossible, all ways to fill them are.
    Open(Term),
}

impl Slot {
    pub(super) fn term(&self) -> Term {
        match self {
            Slot::Filled(Tenure { term, .. }) | Slot::Open(term) => *term,
        }
    }
}

/// The terms that have a leader, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Draft {
    pub(super) slots: Vec<Slot>,
}

impl Draft {
    /// The leaders whose entries are in the logs.
    pub(super) fn of(question: &LogsQuestion) -> Draft {
        let mut tenures = Vec::new();
        for log in &question.logs {
            let mut base = LogEnd::default();
            for entries in log.chunk_by(Term::eq) {
                let (term, writes) = (entries[0], entries.len());
                let tenure = Tenure { term, base, writes };
                tenures.push(tenure);
                base = tenure.tip();
            }
        }
        tenures.sort_by_key(|tenure| (tenure.term, usize::MAX - tenure.writes));
        tenures.dedup_by_key(|tenure| tenure.term);
        let slots = tenures.into_iter().map(Slot::Filled).collect();
        Draft { slots }
    }

    pub(super) fn tenures(&self) -> impl Iterator<Item = Tenure> {
        self.slots.iter().filter_map(|slot| match slot {
            Slot::Filled(tenure) => Some(*tenure),
            Slot::Open(_) => None,
        })
    }

    pub(super) fn is_finished(&self) -> bool {
        self.open_terms() == 0
    }

    fn open_terms(&self) -> usize {
        self.slots.len() - self.tenures().count()
    }

    fn with_open(&self, terms: impl IntoIterator<Item = Term>) -> Draft {
        let mut slots = self.slots.clone();
        slots.extend(terms.into_iter().map(Slot::Open));
        slots.sort_by_key(Slot::term);
        Draft { slots }
    }

    fn with_tenure(mut self, at: usize, base: LogEnd, writes: usize) -> Draft {
        let term = self.slots[at].term();
        self.slots[at] = Slot::Filled(Tenure { term, base, writes });
        self
    }

    /// Each way to fill one open term, the most natural last.
    fn fillings(&self, ends: &[LogEnd]) -> Vec<Draft> {
        // The last leader has the fewest choices: nobody overwrites its log, so that is one of the question.
        if let Some(Slot::Open(_)) = self.slots.last() {
            let last = |base: &LogEnd| self.clone().with_tenure(self.slots.len() - 1, *base, 0);
            return ends.iter().map(last).collect();
        }
        let Some(at) = self.slots.iter().position(|slot| matches!(slot, Slot::Open(_))) else {
            return Vec::new();
        };
        let bases = self.bases(at, ends);
        let mut drafts = Vec::new();
        // One new entry is enough for now. A later hidden leader can make it more.
        for (is_new, writes) in [(true, 1), (true, 0), (false, 1), (false, 0)] {
            for &base in &bases {
                let mut draft = self.clone();
                if draft.extend_to(base) == is_new {
                    drafts.push(draft.with_tenure(at, base, writes));
                }
            }
        }
        drafts
    }

    /// The logs with which the leader of this slot can begin. They may end in entries that an earlier leader has yet to be given.
    ///
    /// Most entries of one term are alike: only their order matters. So it is enough to try those at which a log ends or a leader begins,
    /// and after each of them one for each open term.
    fn bases(&self, at: usize, ends: &[LogEnd]) -> Vec<LogEnd> {
        let open = self.open_terms();
        let mut bases = vec![LogEnd::default()];
        for tenure in self.tenures().take(at).filter(|tenure| tenure.writes > 0) {
            let marks = self.tenures().flat_map(|other| [other.base, other.tip()]);
            let marks = marks
                .chain(ends.iter().copied())
                .filter(|mark| mark.term == tenure.term);
            let near = marks.flat_map(|mark| mark.index..=mark.index + open);
            let first = tenure.base.index + 1;
            bases.extend((first..first + open).chain(near).map(|index| tenure.entry(index)));
        }
        bases.sort_unstable();
        bases.dedup();
        bases
    }

    /// Lets the leader of this entry's term write up to it. Returns whether that is more than before.
    fn extend_to(&mut self, entry: LogEnd) -> bool {
        self.slots.iter_mut().any(|slot| match slot {
            Slot::Filled(tenure) if tenure.term == entry.term && tenure.tip() < entry => {
                tenure.writes = entry.index - tenure.base.index;
                true
            }
            Slot::Filled(_) | Slot::Open(_) => false,
        })
    }
}

/// All drafts for some logs that end by one term. Those with fewer hidden leaders come first.
#[derive(Debug)]
pub(super) struct Drafts {
    /// The leaders whose entries are in the logs.
    visible: Draft,
    /// Where the logs end.
    ends: Vec<LogEnd>,
    /// The terms that left no entry. Within one gap they are alike, so hidden leaders take the first ones.
    gaps: Vec<RangeInclusive<Term>>,
    /// The terms of the hidden leaders, for drafts that have not begun.
    waiting: VecDeque<Vec<Term>>,
    /// The drafts to try first, the next one last.
    begun: Vec<Draft>,
}

impl Drafts {
    pub(super) fn new(question: &LogsQuestion, by_term: Term) -> Drafts {
        let visible = Draft::of(question);
        let terms = || visible.tenures().map(|tenure| tenure.term.0);
        let between = [0].into_iter().chain(terms()).zip(terms().chain([by_term.0 + 1]));
        let gaps = between.filter(|(before, after)| before + 1 < *after);
        let mut ends: Vec<LogEnd> = question.servers().map(|server| question.end(server)).collect();
        ends.sort_unstable();
        ends.dedup();
        Drafts {
            gaps: gaps
                .map(|(before, after)| Term(before + 1)..=Term(after - 1))
                .collect(),
            ends,
            waiting: VecDeque::from([Vec::new()]),
            begun: Vec::new(),
            visible,
        }
    }

    /// The draft in which anything may happen in every gap.
    pub(super) fn widest(&self) -> Draft {
        self.visible.with_open(self.gaps.iter().map(|gap| *gap.start()))
    }

    pub(super) fn next(&mut self) -> Option<Draft> {
        self.begun.pop().or_else(|| {
            let hidden = self.waiting.pop_front()?;
            let from = hidden.last().map_or(Term(0), |last| Term(last.0 + 1));
            for gap in self.gaps.iter().filter(|gap| from <= *gap.end()) {
                self.waiting
                    .push_back([&hidden[..], &[from.max(*gap.start())]].concat());
            }
            Some(self.visible.with_open(hidden))
        })
    }

    /// Tries the ways to fill this draft next.
    pub(super) fn refine(&mut self, draft: &Draft) {
        self.begun.extend(draft.fillings(&self.ends));
    }
}
