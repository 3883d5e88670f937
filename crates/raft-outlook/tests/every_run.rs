//! Compares all three answers with every run of the small model.

use super::model::{Bounds, Digits, all_sets, beginnings, has, length, question, reachable, replay};
use raft_core::{NodeId, Term};
use raft_outlook::{Cell, Origin, OriginSearch, Reign};
use raft_trace::Fate;
use std::collections::BTreeSet;

/// Returns how many sets of logs there are, and how many can arise. The model's logs can have one entry more than those compared.
fn compare_origins(servers: usize, terms: u8, entries: u32) -> (usize, usize) {
    let longer = Bounds {
        terms,
        entries: entries + 1,
    };
    let states = reachable(&vec![0; servers], 0, longer);
    let real: BTreeSet<Vec<Digits>> = states
        .iter()
        .map(|state| state.iter().map(|it| it.log).collect())
        .collect();
    let sets = all_sets(servers, Bounds { terms, entries });
    let arises = |logs: &&Vec<Digits>| {
        let question = question(logs, terms);
        match OriginSearch::by_highest_term(&question).finish() {
            Origin::Story { reigns, by_term, .. } => {
                assert_eq!(replay(vec![Vec::new(); servers], Term(0), &reigns), question.logs);
                assert!(by_term == question.term && real.contains(*logs), "{logs:x?}");
                true
            }
            origin => {
                assert!(
                    origin != Origin::NotDecided && !real.contains(*logs),
                    "{logs:x?}: {origin:?}"
                );
                false
            }
        }
    };
    (sets.len(), sets.iter().filter(arises).count())
}

/// Compares the winners and fates of logs that end by this term with all runs of so many more terms. Returns the number of entries.
fn compare_fates(logs: &[Digits], term: u8, more_terms: u8) -> usize {
    let question = question(logs, term);
    let entries = logs.iter().map(|log| length(*log) + 1).max().unwrap_or(1);
    let leaders = |terms, entries| -> BTreeSet<Digits> {
        let states = reachable(logs, term, Bounds { terms, entries });
        states
            .iter()
            .flatten()
            .filter(|it| it.leads)
            .map(|it| it.log)
            .collect()
    };
    let (next, ever) = (leaders(term + 1, 0), leaders(term + more_terms, entries));
    let outlook = question.outlook();
    let mut compared = BTreeSet::new();
    for (row, log) in logs.iter().enumerate() {
        assert_eq!(outlook.candidacies[row].wins, next.contains(log), "{logs:x?}");
        for (column, entry) in beginnings(*log).enumerate() {
            let cell = Cell {
                server: NodeId(row as u32 + 1),
                index: column + 1,
            };
            let answer = question.entry_outlook(cell).expect("an entry");
            for (is_kept, reigns) in [(true, &answer.kept), (false, &answer.lost)] {
                let happens = ever.iter().any(|leader| has(*leader, entry) == is_kept);
                let is_in_reach = |reigns: &Vec<Reign>| reigns.len() <= more_terms.into();
                assert!(reigns.is_some() || !happens, "{logs:x?}, {entry:x}");
                assert!(
                    happens || !reigns.as_ref().is_some_and(is_in_reach),
                    "{logs:x?}, {entry:x}"
                );
                if let Some(reigns) = reigns {
                    let after = replay(question.logs.clone(), question.term, reigns);
                    let leader = reigns.last().expect("an election").leader.0 as usize - 1;
                    assert_eq!(after[leader].starts_with(&question.logs[row][..=column]), is_kept);
                }
            }
            let fate = match (&answer.kept, &answer.lost) {
                (Some(_), None) => Fate::Safe,
                (None, Some(_)) => Fate::WillBeLost,
                _ => Fate::CanBeLost,
            };
            assert_eq!((answer.fate, outlook.fates[row][column]), (fate, fate));
            compared.insert(entry);
        }
    }
    compared.len()
}

/// Compares up to `most` sets of logs that break no rule. Those in which a later election matters are rare, so it takes as many of those too.
fn compare_all_fates(servers: usize, bounds: Bounds, more_terms: u8, most: usize) -> usize {
    let mut sets = all_sets(servers, bounds);
    sets.retain(|logs| question(logs, bounds.terms).broken_rule().is_none());
    let (rare, usual): (Vec<_>, Vec<_>) = sets.into_iter().partition(|logs| {
        let question = question(logs, bounds.terms);
        question.contenders().len() > question.winners().count()
    });
    let sample = [&usual, &rare].map(|sets| sets.iter().step_by(sets.len().div_ceil(most).max(1)));
    let compared = sample
        .into_iter()
        .flatten()
        .map(|logs| compare_fates(logs, bounds.terms, more_terms));
    compared.sum()
}

#[test]
#[ignore = "takes minutes"]
fn origins_are_those_of_larger_models() {
    for (servers, terms, entries) in [(2, 6, 3), (3, 4, 4), (3, 6, 3), (4, 5, 3), (5, 4, 3)] {
        let (sets, arising) = compare_origins(servers, terms, entries);
        println!("{servers} servers, {terms} terms, {entries} entries: {arising} of {sets} sets can arise");
    }
}

#[test]
#[ignore = "takes minutes"]
fn fates_are_those_of_larger_models() {
    for (servers, more_terms, most) in [(3, 3, usize::MAX), (4, 3, 200), (5, 2, 300)] {
        let entries = compare_all_fates(servers, Bounds { terms: 4, entries: 3 }, more_terms, most);
        println!("{servers} servers, {more_terms} more terms: {entries} entries");
    }
}

mod long {
    use super::*;

    #[test]
    fn logs_can_arise_exactly_if_a_run_of_the_model_reaches_them() {
        for (servers, terms, entries) in [(1, 3, 3), (2, 4, 2), (3, 4, 2), (4, 3, 2)] {
            let (sets, arising) = compare_origins(servers, terms, entries);
            assert!(arising > 0 && (servers == 1 || arising < sets));
        }
    }

    #[test]
    fn winners_and_fates_are_those_of_the_model() {
        for (servers, most) in [(1, 20), (2, 20), (3, 30), (4, 5)] {
            assert!(compare_all_fates(servers, Bounds { terms: 3, entries: 3 }, 3, most) > 10);
        }
    }

    #[test]
    fn the_model_agrees_where_one_election_is_not_enough() {
        compare_fates(&[0x1144, 0x22, 0x133, 0, 0x114], 4, 2);
    }
}
