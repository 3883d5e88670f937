//! The answers for logs that people ask about.

use super::model::replay;
use raft_core::{NodeId, Term};
use raft_outlook::{Cell, LogRule, LogsQuestion, Origin, OriginSearch, RefusedBecause, Reign};
use raft_trace::Fate;

const FIGURE_7: &str = "1 1 1 4 4 5 5 6 6 6 / 1 1 1 4 4 5 5 6 6 / 1 1 1 4 / 1 1 1 4 4 5 5 6 6 6 6 / 1 1 1 4 4 5 5 6 6 6 7 7 \
    / 1 1 1 4 4 4 4 / 1 1 1 2 2 2 3 3 3 3 3";
const FIGURE_8: &str = "1 2 4 / 1 2 / 1 2 / 1 / 1 3";

fn ask(table: &str) -> LogsQuestion {
    let log = |row: &str| {
        row.split_whitespace()
            .map(|term| Term(term.parse().expect("a term")))
            .collect()
    };
    LogsQuestion {
        logs: table.split('/').map(log).collect(),
        ..LogsQuestion::default()
    }
}

fn cell(server: u32, index: usize) -> Cell {
    Cell {
        server: NodeId(server),
        index,
    }
}

fn numbers(servers: impl IntoIterator<Item = NodeId>) -> Vec<u32> {
    servers.into_iter().map(|server| server.0).collect()
}

/// The fates in the form of the table: `s` for safe, `?` for can be lost, `x` for will be lost.
fn fates(question: &LogsQuestion) -> String {
    let sign = |fate: &Fate| match fate {
        Fate::Safe => 's',
        Fate::CanBeLost => '?',
        Fate::WillBeLost => 'x',
    };
    let rows = question.outlook().fates;
    rows.iter()
        .map(|row| row.iter().map(sign).collect::<String>())
        .collect::<Vec<_>>()
        .join("/")
}

fn origin(table: &str) -> Origin {
    OriginSearch::with_later_terms(&ask(table)).finish()
}

fn story(table: &str) -> Vec<Reign> {
    let Origin::Story { reigns, .. } = origin(table) else {
        panic!("{table}: {:?}", origin(table));
    };
    let logs = ask(table).logs;
    assert_eq!(replay(vec![Vec::new(); logs.len()], Term(0), &reigns), logs);
    reigns
}

fn leaders(reigns: &[Reign]) -> Vec<(u64, u32)> {
    reigns
        .iter()
        .map(|reign| (reign.term.0, reign.leader.0))
        .collect()
}

#[test]
fn four_servers_of_figure_7_can_win_and_nine_entries_are_safe() {
    let question = ask(FIGURE_7);
    assert_eq!(numbers(question.winners()), [1, 2, 4, 5]);
    assert_eq!(
        fates(&question),
        "sssssssss?/sssssssss/ssss/sssssssss??/sssssssss???/sssssxx/sssxxxxxxxx"
    );
    let third = question.candidacy(NodeId(3));
    assert_eq!(numbers(third.votes), [3, 7]);
    let reasons: Vec<_> = third
        .refusals
        .iter()
        .map(|it| (it.server.0, it.because))
        .collect();
    assert_eq!(
        reasons[3..],
        [(5, RefusedBecause::LaterTerm), (6, RefusedBecause::LongerLog)]
    );
}

#[test]
fn in_figure_8_an_entry_on_a_majority_can_be_lost() {
    assert_eq!(fates(&ask(FIGURE_8)), "s??/s?/s?/s/s?");
    let entry = ask(FIGURE_8).entry_outlook(cell(2, 2)).expect("an entry");
    assert_eq!(numbers(entry.holders), [1, 2, 3]);
    assert_eq!(leaders(&entry.lost.expect("elections")), [(5, 5)]);
    assert_eq!(leaders(&entry.kept.expect("elections")), [(5, 2)]);
    assert_eq!(fates(&ask("1 2 4 / 1 2 4 / 1 2 4 / 1 / 1 3")), "sss/sss/sss/s/sx");
}

#[test]
fn an_entry_that_every_winner_has_can_be_lost_after_two_elections() {
    let question = ask("1 1 4 4 / 2 2 / 1 3 3 / / 1 1 4");
    assert_eq!(numbers(question.winners()), [1, 3, 5]);
    let lost = question
        .entry_outlook(cell(1, 1))
        .and_then(|entry| entry.lost)
        .expect("elections");
    assert_eq!(leaders(&lost), [(5, 1), (6, 2)]);
    assert_eq!(lost[0].logs, ask("1 1 4 4 / 2 2 / 1 1 / / 1 1 4").logs);
}

#[test]
fn losing_an_entry_can_take_a_leader_that_first_writes_an_entry() {
    // Only a leader with `1 1` can cut logs back far enough for S7. But all winners except S4 have `1 1` already.
    let question = ask("1 1 3 / 1 1 3 / 1 1 3 / 1 4 / 1 1 3 / 1 1 3 / 2");
    let lost = question
        .entry_outlook(cell(1, 1))
        .and_then(|entry| entry.lost)
        .expect("elections");
    replay(question.logs, Term(4), &lost);
    assert_eq!(leaders(&lost), [(5, 1), (6, 4), (7, 1), (8, 7)]);
    assert_eq!(lost[0].writes, 1);
}

#[test]
fn learners_neither_vote_nor_win() {
    let question = LogsQuestion {
        learners: vec![NodeId(1), NodeId(2)],
        ..ask("1 2 2 / 1 2 2 / 1 2 / 1 / 1")
    };
    assert_eq!(
        (question.majority(), numbers(question.winners())),
        (2, vec![3, 4, 5])
    );
    assert_eq!(fates(&question), "s?x/s?x/s?/s/s");
}

#[test]
fn a_broken_rule_comes_with_its_cells() {
    let broken = |table| ask(table).broken_rule().map(|broken| (broken.rule, broken.cells));
    assert_eq!(broken("1 2 / 1 0 2"), Some((LogRule::Hole, vec![cell(2, 2)])));
    assert_eq!(
        broken("1 3 2"),
        Some((LogRule::FallingTerm, vec![cell(1, 3), cell(1, 2)]))
    );
    let cells = vec![cell(2, 3), cell(1, 3), cell(2, 2), cell(1, 2)];
    assert_eq!(broken("1 1 3 / 1 2 3"), Some((LogRule::LogMatching, cells)));
    assert_eq!(
        broken("1 1 3 / 1 / 1 3"),
        Some((LogRule::TwoLeaders, vec![cell(3, 2), cell(1, 3)]))
    );
    assert_eq!(
        (fates(&ask("1 3 / 3")), ask("1 3 / 3").outlook().candidacies.len()),
        (String::new(), 2)
    );
    assert!(matches!(origin("2 1"), Origin::Broken { .. }));
}

#[test]
fn the_stories_of_figures_7_and_8_are_those_of_the_paper() {
    let seven = story(FIGURE_7);
    assert_eq!(
        leaders(&seven),
        [(1, 1), (2, 7), (3, 7), (4, 6), (5, 1), (6, 4), (7, 5)]
    );
    assert!(
        seven
            .iter()
            .flat_map(|reign| &reign.copies)
            .all(|copy| copy.removes == 0)
    );
    let eight = story(FIGURE_8);
    assert_eq!(leaders(&eight)[1..], [(2, 1), (3, 5), (4, 1)]);
    assert_eq!(eight[2].logs, ask("1 2 / 1 2 / 1 / 1 / 1 3").logs);
}

#[test]
fn some_logs_need_a_later_term() {
    let logs = "1 2 / 1 2 / 1 3";
    assert_eq!(
        OriginSearch::by_highest_term(&ask(logs)).finish(),
        Origin::NoRun { by_term: Term(3) }
    );
    assert!(matches!(
        origin(logs),
        Origin::Story {
            by_term: Term(4),
            needs_later_term: true,
            ..
        }
    ));
}

#[test]
fn an_election_that_too_many_must_have_refused_is_named() {
    let cells = vec![cell(3, 2), cell(1, 2), cell(2, 2)];
    assert_eq!(
        origin("1 2 / 1 3 / 1 4"),
        Origin::NoVotes { term: Term(4), cells }
    );
}

#[test]
fn terms_can_be_large_and_logs_long() {
    assert_eq!(leaders(&story("1 1 57 / 1 1 57 / 1")), [(1, 1), (57, 1)]);
    story("7 900000000 / 7 900000000 / 7 1000000000");
    let log = |terms: u64| (1..=terms).map(|term| format!("{term} ")).collect::<String>();
    assert_eq!(
        story(&[64, 64, 64, 63, 60, 41, 40, 7, 0].map(log).join("/")).len(),
        64
    );
}

#[test]
fn a_search_that_runs_out_says_so() {
    let log = |first: u64| {
        (first..first + 64)
            .map(|term| format!("{term} "))
            .collect::<String>()
    };
    assert_eq!(
        origin(&[log(1), log(100), log(200), String::new(), String::new()].join("/")),
        Origin::NotDecided
    );
}
