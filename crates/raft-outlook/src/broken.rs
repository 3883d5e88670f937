//! Finds what no Raft writes into its logs, whatever happens.

use crate::question::{Cell, LogsQuestion, common};
use raft_core::{NodeId, Term};
use serde::Serialize;

/// What is wrong with the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum LogRule {
    /// A log lacks an entry before its last one.
    Hole,
    /// An entry has an earlier term than the one before it.
    FallingTerm,
    /// Two logs have an entry with the same index and term, but differ before it (§5.3).
    LogMatching,
    /// The entries of one term begin at different indices, so the term had two leaders (§5.2).
    TwoLeaders,
}

/// A rule that the logs break, and where.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BrokenLogRule {
    /// The rule.
    pub rule: LogRule,
    /// The term of the first cell.
    pub term: Term,
    /// The entry that breaks the rule, and then the one that it contradicts. For Log Matching, the first entries that differ follow.
    pub cells: Vec<Cell>,
}

impl LogsQuestion {
    /// The first rule that these logs break. A rule about a single log comes first.
    #[must_use]
    pub fn broken_rule(&self) -> Option<BrokenLogRule> {
        let above = |server| self.servers().take_while(move |other| *other < server);
        let mut pairs = self.servers().flat_map(|a| above(a).map(move |b| (a, b)));
        self.servers()
            .find_map(|server| self.broken_in(server))
            .or_else(|| pairs.find_map(|(server, other)| self.broken_between(server, other)))
    }

    fn broken_in(&self, server: NodeId) -> Option<BrokenLogRule> {
        let cell = |index| Cell { server, index };
        let mut before = Term(0);
        for (index, &term) in (1..).zip(self.log(server)) {
            let (rule, cells) = if term == Term(0) {
                (LogRule::Hole, vec![cell(index)])
            } else if term < before {
                (LogRule::FallingTerm, vec![cell(index), cell(index - 1)])
            } else {
                before = term;
                continue;
            };
            return Some(BrokenLogRule { rule, term, cells });
        }
        None
    }

    /// After the first entry in which two logs differ, no term can be in both, unless it began before that entry.
    fn broken_between(&self, server: NodeId, other: NodeId) -> Option<BrokenLogRule> {
        let (ours, theirs) = (self.log(server), self.log(other));
        let both = |index, their_index| {
            [(server, index), (other, their_index)].map(|(server, index)| Cell { server, index })
        };
        let same = common(ours, theirs);
        if let Some(at) = (same..ours.len()).find(|&at| theirs.get(at) == Some(&ours[at])) {
            return Some(BrokenLogRule {
                rule: LogRule::LogMatching,
                term: ours[at],
                cells: [both(at + 1, at + 1), both(same + 1, same + 1)].concat(),
            });
        }
        (same..ours.len()).find_map(|at| {
            let their_first = same + theirs[same..].iter().position(|term| *term == ours[at])?;
            Some(BrokenLogRule {
                rule: LogRule::TwoLeaders,
                term: ours[at],
                cells: both(at + 1, their_first + 1).into(),
            })
        })
    }
}
