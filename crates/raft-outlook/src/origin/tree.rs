//! The logs that a server can have in one draft, and what each term can do to them.

use super::draft::{Draft, Slot};
use crate::question::LogEnd;
use raft_core::Term;

/// A set of logs, with one bit for each. A higher bit stands for a log that is more up to date.
pub(super) type LogSet = u128;

/// The set with only the empty log.
pub(super) const EMPTY_LOG: LogSet = 1;

/// The logs that matter in a draft: those of the question, those of the leaders, and each log that parts from another with its last entry.
/// Any other log is no more useful to a server than the longest of its beginnings among these.
pub(super) struct Tree {
    ends: Vec<LogEnd>,
    /// For each log, all that it begins with, itself included.
    beginnings: Vec<LogSet>,
    /// For each log, all that begin with it, itself included.
    continuations: Vec<LogSet>,
}

/// What one term of a draft does.
#[derive(Clone, Copy)]
pub(super) enum Turn {
    /// A leader begins with the log `base` and ends with `tip`. `sent` has all beginnings of `tip`.
    Led { base: LogSet, tip: LogSet, sent: LogSet },
    /// Each server can take any log.
    Open,
}

impl Tree {
    /// `None` if a [`LogSet`] cannot hold the logs.
    pub(super) fn new(draft: &Draft, asked: impl Iterator<Item = LogEnd>) -> Option<Tree> {
        let mut ends: Vec<LogEnd> = asked.chain([LogEnd::default()]).collect();
        for tenure in draft.tenures() {
            let (base, next) = (tenure.base, tenure.base.index + 1);
            let before = draft.tenures().find(|before| before.term == base.term);
            ends.extend([base, tenure.tip(), tenure.entry(next).min(tenure.tip())]);
            ends.extend(before.map(|before| before.entry(next).min(before.tip())));
        }
        ends.sort_unstable();
        ends.dedup();
        if ends.len() > LogSet::BITS as usize {
            return None;
        }
        let mut tree = Tree {
            beginnings: vec![EMPTY_LOG],
            continuations: vec![0; ends.len()],
            ends,
        };
        for tenure in draft.tenures() {
            let mut beginnings = tree.beginnings(tree.log(tenure.base));
            for log in members(tree.up_to(tenure.term) & !tree.before(tenure.term)) {
                beginnings |= 1 << log;
                tree.beginnings.push(beginnings);
            }
        }
        for (log, beginnings) in tree.beginnings.iter().enumerate() {
            members(*beginnings).for_each(|beginning| tree.continuations[beginning] |= 1 << log);
        }
        Some(tree)
    }

    /// The set with only the log that ends like this.
    pub(super) fn log(&self, end: LogEnd) -> LogSet {
        1 << self.ends.partition_point(|other| *other < end)
    }

    /// All that the most up-to-date one of some logs begins with.
    pub(super) fn beginnings(&self, logs: LogSet) -> LogSet {
        self.beginnings[logs.ilog2() as usize]
    }

    /// The logs that exist before this term.
    pub(super) fn before(&self, term: Term) -> LogSet {
        self.up_to(Term(term.0 - 1))
    }

    fn up_to(&self, term: Term) -> LogSet {
        not_above(1 << (self.ends.partition_point(|end| end.term <= term) - 1))
    }

    /// The terms of a log's entries.
    pub(super) fn terms(&self, log: LogSet) -> Vec<Term> {
        let mut terms = Vec::new();
        for end in members(self.beginnings(log)).map(|beginning| self.ends[beginning]) {
            terms.resize(end.index, end.term);
        }
        terms
    }

    pub(super) fn turn(&self, slot: &Slot) -> Turn {
        match slot {
            Slot::Filled(tenure) => {
                let (base, tip) = (self.log(tenure.base), self.log(tenure.tip()));
                let sent = self.beginnings(tip);
                Turn::Led { base, tip, sent }
            }
            Slot::Open(_) => Turn::Open,
        }
    }

    /// What a server with one of these logs can have after a turn. It keeps its log, or takes one that its own does not begin with (§5.3).
    pub(super) fn after(&self, turn: Turn, logs: LogSet) -> LogSet {
        match turn {
            Turn::Led { sent, .. } => {
                let in_all = members(logs).fold(sent, |in_all, log| in_all & self.beginnings[log]);
                logs | (sent & !in_all)
            }
            Turn::Open => LogSet::MAX,
        }
    }

    /// What a server can have had before a turn, if it has one of these logs after it.
    pub(super) fn before_turn(&self, turn: Turn, logs: LogSet) -> LogSet {
        match turn {
            Turn::Led { sent, .. } => match (logs & sent).checked_ilog2() {
                Some(longest) => logs | !self.continuations[longest as usize],
                None => logs,
            },
            Turn::Open => LogSet::MAX,
        }
    }
}

/// All logs whose servers vote for a candidate with this log (§5.4.1).
pub(super) fn not_above(log: LogSet) -> LogSet {
    log | (log - 1)
}

/// The numbers of the bits that are set, from the lowest.
fn members(mut logs: LogSet) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let lowest = (logs != 0).then(|| logs.trailing_zeros() as usize)?;
        logs &= logs - 1;
        Some(lowest)
    })
}
