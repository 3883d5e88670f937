//! Finds out which number stands for which role, by what servers with that number do.

use crate::lines::line::PrintedRole;
use crate::lines::row::{List, Row, RowState, steps};
use crate::questions::Question;
use raft_core::Role;
use std::collections::{BTreeMap, BTreeSet};

/// What is known about the numbers of roles in one file.
#[derive(Debug, Default)]
pub(crate) struct Roles {
    numbers: BTreeMap<i16, Seen>,
    /// How often a server went from one number to another one, and whether its term rose.
    moves: BTreeMap<(i16, i16, bool), u64>,
}

/// How often servers with one number did something.
#[derive(Debug, Default)]
struct Seen {
    /// They began with it.
    begins: u64,
    /// They gave their vote to another server.
    votes: u64,
    /// They raised their commit index or appended entries, and kept the number.
    works: u64,
}

/// The meaning of the numbers.
struct Meaning {
    follower: Option<i16>,
    candidate: Option<i16>,
    leader: Option<i16>,
}

fn number(state: &RowState) -> Option<i16> {
    match state.role {
        PrintedRole::Number(number) => Some(number),
        _ => None,
    }
}

impl Roles {
    pub(crate) fn learn(&mut self, rows: &[Row]) {
        if !rows
            .iter()
            .filter_map(Row::live)
            .any(|state| number(state).is_some())
        {
            return;
        }
        let mut first_lines = BTreeSet::new();
        for (row, before, state) in steps(rows) {
            let Some(to) = number(state) else { continue };
            let seen = self.numbers.entry(to).or_default();
            let votes = state.vote.flatten().is_some_and(|vote| vote != row.server);
            let is_new_vote = before.is_none_or(|before| before.vote != state.vote);
            let is_restart = before.is_none() && !first_lines.insert(row.server);
            seen.begins += u64::from(
                row.started || is_restart && state.is_fresh() || state.term == 0 && before.is_none(),
            );
            seen.votes += u64::from(votes && is_new_vote);
            let Some((before, from)) = before.and_then(|before| Some((before, number(before)?))) else {
                continue;
            };
            let rises = state.term > before.term;
            let length = |state: &RowState| state.list().map(List::len);
            if from != to || rises {
                *self.moves.entry((from, to, rises)).or_default() += 1;
            } else if state.commit > before.commit || length(state) > length(before) {
                seen.works += 1;
            }
        }
    }

    /// Replaces the numbers by roles. If that is not possible, it leaves them, and returns the question.
    pub(crate) fn name(&self, rows: &mut [Row], leader: Option<i16>) -> Option<Question> {
        let states = || rows.iter().filter_map(|row| row.state.as_ref());
        states().find_map(number)?;
        let Some(meaning) = self.meaning(leader) else {
            let highest = self.numbers.keys().copied().max().unwrap_or(0).clamp(2, 5);
            let others = self
                .numbers
                .keys()
                .copied()
                .filter(|number| !(0..=highest).contains(number));
            let numbers: Vec<i16> = (0..=highest).chain(others.take(5)).collect();
            return Some(Question {
                text: "Which number in `role` means leader?".into(),
                answers: numbers.iter().map(|number| format!("leader={number}")).collect(),
                numbers,
            });
        };
        for row in rows {
            let Some(state) = &mut row.state else { continue };
            let role = match number(state) {
                None => continue,
                found if found == meaning.leader => Role::Leader,
                found if found == meaning.follower => Role::Follower,
                found if found == meaning.candidate => Role::Candidate,
                _ if meaning.follower.and(meaning.candidate).is_some() => Role::PreCandidate,
                _ if state.vote == Some(Some(row.server)) => Role::Candidate,
                _ => Role::Follower,
            };
            state.role = PrintedRole::Named(role);
        }
        None
    }

    fn meaning(&self, told: Option<i16>) -> Option<Meaning> {
        let count = |is: &dyn Fn(i16, i16, bool) -> bool| -> u64 {
            let moves = self
                .moves
                .iter()
                .filter(|((from, to, rises), _)| is(*from, *to, *rises));
            moves.map(|(_, count)| count).sum()
        };
        // The number with the highest score, if that is above 0 and no other one has it.
        let best = |taken: &[Option<i16>], score: &dyn Fn(i16, &Seen) -> u64| {
            let open = self
                .numbers
                .iter()
                .filter(|(number, _)| !taken.contains(&Some(**number)));
            let mut scores: Vec<_> = open
                .map(|(number, seen)| (score(*number, seen), *number))
                .collect();
            scores.sort_unstable();
            let (score, number) = scores.pop()?;
            (score > scores.last().map_or(0, |(second, _)| *second)).then_some(number)
        };
        let follower = best(&[told], &|_, seen| seen.begins).or_else(|| best(&[told], &|_, seen| seen.votes));
        // Only a candidate raises its own term.
        let stands =
            |number, seen: &Seen| count(&|_, to, rises| to == number && rises).saturating_sub(seen.works);
        let candidate = best(&[told, follower], &stands).or_else(|| {
            let wins =
                |number, _: &Seen| count(&|from, to, rises| from == number && Some(to) != follower && !rises);
            follower.and(best(&[told, follower], &wins))
        });
        // A pre-candidate also comes after a candidate of the same term, but it goes on to be a candidate.
        let leads = |number, seen: &Seen| {
            let wins = count(&|from, to, rises| Some(from) == candidate && to == number && !rises);
            let asks = count(&|from, to, rises| match rises {
                true => from == number && Some(to) == candidate,
                false => Some(from) == follower && to == number,
            });
            (wins + seen.works).saturating_sub(asks)
        };
        let leader = told.or_else(|| follower.and(best(&[follower, candidate], &leads)));
        // Without a leader, each other number must be one that no leader can have.
        let is_no_leader = |number: &i16| {
            let stands_again = count(&|from, to, rises| to == *number && rises && Some(from) != follower) > 0;
            let asks = count(&|from, to, rises| Some(from) == follower && to == *number && !rises) > 0;
            Some(*number) == follower || stands_again || asks && self.numbers[number].works == 0
        };
        let is_clear = leader.is_some() || follower.is_some() && self.numbers.keys().all(is_no_leader);
        is_clear.then_some(Meaning {
            follower,
            candidate,
            leader,
        })
    }
}
