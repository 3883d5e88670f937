//! A small model of Raft's logs that shares no idea with the answers. Its terms are not sorted, and several leaders can live at once.

use raft_core::{NodeId, Term};
use raft_outlook::{LogsQuestion, Reign};
use std::collections::BTreeSet;

/// A log, with one hexadecimal digit for the term of each entry: `0x114` is `1 1 4`.
pub(crate) type Digits = u32;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Member {
    pub(crate) log: Digits,
    pub(crate) term: u8,
    pub(crate) leads: bool,
}

/// How far the runs go.
#[derive(Clone, Copy)]
pub(crate) struct Bounds {
    pub(crate) terms: u8,
    pub(crate) entries: u32,
}

pub(crate) fn length(log: Digits) -> u32 {
    (Digits::BITS - log.leading_zeros()).div_ceil(4)
}

/// All beginnings of a log, from the shortest that is not empty.
pub(crate) fn beginnings(log: Digits) -> impl Iterator<Item = Digits> {
    (0..length(log)).rev().map(move |cut| log >> (4 * cut))
}

pub(crate) fn has(log: Digits, entry: Digits) -> bool {
    beginnings(log).any(|beginning| beginning == entry)
}

fn grants(voter: Digits, candidate: Digits) -> bool {
    (voter & 15, length(voter)) <= (candidate & 15, length(candidate))
}

/// Everything that can happen next: an election, a new entry, or one AppendEntries.
fn steps(state: &[Member], bounds: Bounds, mut reach: impl FnMut(Vec<Member>)) {
    let with = |changed: usize, member| {
        (0..state.len())
            .map(|i| if i == changed { member } else { state[i] })
            .collect()
    };
    for (s, &Member { log, term, leads }) in state.iter().enumerate() {
        if leads && length(log) < bounds.entries {
            reach(with(
                s,
                Member {
                    log: log << 4 | Digits::from(term),
                    term,
                    leads,
                },
            ));
        }
        for (f, follower) in state
            .iter()
            .enumerate()
            .filter(|(f, it)| leads && *f != s && it.term <= term)
        {
            for log in beginnings(log).filter(|sent| !has(follower.log, *sent)) {
                reach(with(
                    f,
                    Member {
                        log,
                        term,
                        leads: false,
                    },
                ));
            }
        }
        // More votes than a majority only take choices away.
        let quorums = (0..1u32 << state.len())
            .filter(|set| set.count_ones() as usize == state.len() / 2 + 1 && set >> s & 1 == 1);
        for quorum in quorums {
            let voters = || {
                (0..state.len())
                    .filter(|v| quorum >> v & 1 == 1)
                    .map(|v| state[v])
            };
            let earliest = voters().map(|voter| voter.term + 1).max().unwrap_or(1);
            for term in (earliest..=bounds.terms).filter(|_| voters().all(|voter| grants(voter.log, log))) {
                let after = |(v, old): (usize, &Member)| match quorum >> v & 1 {
                    1 => Member {
                        log: old.log,
                        term,
                        leads: v == s,
                    },
                    _ => *old,
                };
                reach(state.iter().enumerate().map(after).collect());
            }
        }
    }
}

/// Every state of every run that begins with these logs in this term. The order of the servers does not count.
pub(crate) fn reachable(logs: &[Digits], term: u8, bounds: Bounds) -> BTreeSet<Vec<Member>> {
    let start: Vec<Member> = logs
        .iter()
        .map(|&log| Member {
            log,
            term,
            leads: false,
        })
        .collect();
    let (mut seen, mut open) = (BTreeSet::from([start.clone()]), vec![start]);
    while let Some(state) = open.pop() {
        steps(&state, bounds, |mut next| {
            next.sort_unstable();
            if !seen.contains(&next) {
                seen.insert(next.clone());
                open.push(next);
            }
        });
    }
    seen
}

/// Every sorted choice of so many logs.
pub(crate) fn all_sets(servers: usize, bounds: Bounds) -> Vec<Vec<Digits>> {
    let is_log =
        |log: &Digits| beginnings(*log).map(|it| it & 15).is_sorted() && log & 15 <= bounds.terms.into();
    let logs: Vec<Digits> = (0..1 << (4 * bounds.entries)).filter(is_log).collect();
    (0..servers).fold(vec![Vec::new()], |sets: Vec<Vec<Digits>>, _| {
        let longer = |set: &Vec<Digits>| {
            let next = logs.iter().filter(|log| set.last() <= Some(log));
            next.map(|log| [&set[..], &[*log]].concat()).collect::<Vec<_>>()
        };
        sets.iter().flat_map(longer).collect()
    })
}

pub(crate) fn question(logs: &[Digits], term: u8) -> LogsQuestion {
    let terms = |log: &Digits| beginnings(*log).map(|it| Term((it & 15).into())).collect();
    LogsQuestion {
        logs: logs.iter().map(terms).collect(),
        learners: Vec::new(),
        term: Term(term.into()),
    }
}

/// Checks that Raft allows these reigns after these logs. Returns the logs after them.
pub(crate) fn replay(mut logs: Vec<Vec<Term>>, mut term: Term, reigns: &[Reign]) -> Vec<Vec<Term>> {
    let row = |server: NodeId| server.0 as usize - 1;
    let end = |log: &Vec<Term>| (log.last().copied(), log.len());
    for reign in reigns {
        assert!(
            reign.term > term && 2 * reign.votes.len() > logs.len(),
            "{reign:?}"
        );
        term = reign.term;
        let leader = row(reign.leader);
        assert!(
            reign
                .votes
                .iter()
                .all(|voter| end(&logs[row(*voter)]) <= end(&logs[leader])),
            "{reign:?}"
        );
        logs[leader].extend(vec![term; reign.writes]);
        for copy in &reign.copies {
            let sent = logs[leader][..copy.to].to_vec();
            assert!(!logs[row(copy.server)].starts_with(&sent), "{reign:?}");
            logs[row(copy.server)] = sent;
        }
        assert_eq!(logs, reign.logs);
    }
    logs
}
