//! Says which checks the fields of a run allow, and which lack something.

use super::finding::Check;
use crate::words::listed;
use raft_trace::Property::*;
use raft_trace::StepRule::*;
use std::collections::BTreeMap;

/// What a trace can show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Shown {
    Roles,
    Votes,
    Commits,
    Logs,
    /// Enough servers to count a majority.
    Majorities,
    Reads,
    /// The order in which things happened on different servers.
    Order,
}

impl Shown {
    fn words(self) -> &'static str {
        match self {
            Shown::Roles => "the meaning of `role`",
            Shown::Votes => "`vote`",
            Shown::Commits => "`commit`",
            Shown::Logs => "`log`",
            Shown::Majorities => "three servers or `voters`",
            Shown::Reads => "`read`",
            Shown::Order => "all lines in one order",
        }
    }
}

/// All checks, and what each one needs. MonotonicTerm and MonotonicCommit include the step rules that say the same.
#[rustfmt::skip] // a table
const NEEDS: [(Check, &[Shown]); 14] = {
    use Check::{Property, Step};
    use Shown::*;
    [
        (Property(ElectionSafety), &[Roles]),
        (Property(LeaderAppendOnly), &[Roles, Logs]),
        (Property(LogMatching), &[Logs]),
        (Property(LeaderCompleteness), &[Roles, Commits, Logs]),
        (Property(StateMachineSafety), &[Commits, Logs]),
        (Property(MonotonicTerm), &[]),
        (Property(OneVotePerTerm), &[Roles, Votes]),
        (Property(MonotonicCommit), &[Commits]),
        (Property(ReadFreshness), &[Reads, Order]),
        (Step(VoteStands), &[Roles, Votes]),
        (Step(LeaderHasVotes), &[Roles, Votes, Majorities]),
        (Step(RemoveOnlyConflicts), &[Roles, Logs]),
        (Step(CommitMajority), &[Roles, Commits, Logs, Majorities]),
        (Step(CommitOwnTerm), &[Roles, Commits, Logs]),
    ]
};

/// The checks of one run.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    /// Those that were made.
    pub checked: Vec<Check>,
    /// The others, each with the first thing that it lacks.
    pub lacking: Vec<(Check, &'static str)>,
}

impl Coverage {
    pub(crate) fn of(shows: impl Fn(Shown) -> bool) -> Coverage {
        let mut coverage = Coverage::default();
        for (check, needs) in NEEDS {
            match needs.iter().find(|need| !shows(**need)) {
                None => coverage.checked.push(check),
                Some(need) => coverage.lacking.push((check, need.words())),
            }
        }
        coverage
    }
}

/// A sentence about unknown fields that seem to be a missing one. `unknown` has the name and a value of each.
pub(crate) fn misnamed(missing: Shown, unknown: &BTreeMap<String, String>) -> Option<String> {
    let is_index = |value: &str| value.trim_matches('"').parse::<i64>().is_ok();
    let fits = |(name, value): &(&String, &String)| {
        let has = |parts: &[&str]| parts.iter().any(|part| name.to_lowercase().contains(part));
        match missing {
            Shown::Commits => has(&["commit", "decided"]) && is_index(value),
            Shown::Votes => {
                has(&["vote"])
                    && !has(&["votes", "count", "num", "grant", "term"])
                    && !value.starts_with(['[', '{', 't', 'f'])
            }
            Shown::Logs => has(&["log", "entr", "journal"]) && value.starts_with('['),
            Shown::Roles | Shown::Majorities | Shown::Reads | Shown::Order => false,
        }
    };
    let names: Vec<String> = unknown
        .iter()
        .filter(fits)
        .map(|(name, _)| format!("`{name}`"))
        .collect();
    let what = match missing {
        Shown::Commits => "Commits",
        Shown::Votes => "Votes",
        Shown::Logs => "Logs",
        Shown::Roles | Shown::Majorities | Shown::Reads | Shown::Order => return None,
    };
    let field = missing.words();
    (!names.is_empty()).then(|| {
        format!(
            "{what} are not judged, because no line has {field}. If {} is meant, call it {field}.",
            names.join(" or ")
        )
    })
}

/// A sentence that names all unknown fields, because one of them may be a missing one.
pub(crate) fn unknown_fields(unknown: &BTreeMap<String, String>) -> Option<String> {
    let of_loggers = ["level", "caller", "ts", "timestamp", "logger", "target"];
    let others = unknown.keys().filter(|name| !of_loggers.contains(&name.as_str()));
    let names = listed(others.map(|name| format!("`{name}`")));
    (!names.is_empty()).then(|| format!("The format does not have {names}. If that is the vote, the commit index or the log, call it `vote`, `commit` or `log`."))
}
