//! Plays each "can" in the engine.

use super::{Dice, parsed, refuted, seeds};
use raft_core::{NodeId, Role, Term};
use raft_outlook::{Cell, LogsQuestion, Origin, OriginSearch, Showing};
use raft_session::Run;
use raft_trace::{Fate, ServerState, WorldTime};

/// Logs that break no rule: each term adds a branch to a tree, and each server has a way from its root.
fn random_logs(dice: &mut Dice) -> LogsQuestion {
    let (mut tree, mut term) = (vec![Vec::new()], 0);
    let pick = |dice: &mut Dice, tree: &[Vec<Term>]| {
        let among = [3, tree.len()][dice.below(2)].min(tree.len());
        tree[tree.len() - 1 - dice.below(among)].clone()
    };
    for _ in 0..dice.below(7) {
        term += [1, 1, 1, 1, 1, 2, 3, 9][dice.below(8)];
        let mut log = pick(dice, &tree);
        for _ in 0..=dice.below(3) {
            log.push(Term(term));
            tree.push(log.clone());
        }
    }
    let servers = 1 + dice.below(9);
    LogsQuestion {
        logs: (0..servers).map(|_| pick(dice, &tree)).collect(),
        learners: (servers > 2 && dice.below(5) == 0)
            .then_some(NodeId(servers as u32))
            .into_iter()
            .collect(),
        term: Term(term + dice.below(2) as u64),
    }
}

/// The servers at the end of the scenario, whose own expectations must hold.
fn played(question: &LogsQuestion, what: &Showing) -> Option<Vec<ServerState>> {
    Some(end_of(&question.show(what)?.text))
}

fn end_of(text: &str) -> Vec<ServerState> {
    assert_eq!(refuted(text), [""; 0], "{text}");
    let mut run = Run::new(&parsed(text));
    run.until(WorldTime(u64::MAX));
    run.state().servers
}

fn terms(server: &ServerState) -> Vec<Term> {
    server
        .log
        .iter_from(raft_core::Index(1))
        .map(|entry| entry.term)
        .collect()
}

fn ask(table: &[&[u64]]) -> LogsQuestion {
    LogsQuestion {
        logs: table
            .iter()
            .map(|log| log.iter().copied().map(Term).collect())
            .collect(),
        ..LogsQuestion::default()
    }
}

fn play_entry(question: &LogsQuestion, cell: Cell) {
    let entry = &question.log(cell.server)[..cell.index];
    for (what, is_kept, never) in [
        (Showing::Kept(cell), true, Fate::WillBeLost),
        (Showing::Lost(cell), false, Fate::Safe),
    ] {
        let end = played(question, &what);
        assert_eq!(
            end.is_none(),
            question.fate(cell) == Some(never),
            "{question:?}, {what:?}"
        );
        let mut voters = end.iter().flatten().filter(|server| question.is_voter(server.id));
        assert!(
            voters.all(|server| terms(server).starts_with(entry) == is_kept),
            "{question:?}, {what:?}"
        );
    }
}

fn play_story(question: &LogsQuestion) -> bool {
    let Origin::Story { reigns, .. } = OriginSearch::with_later_terms(question).finish() else {
        return false;
    };
    let end = played(question, &Showing::Story { reigns }).unwrap_or_else(|| panic!("{question:?}"));
    assert_eq!(end.iter().map(terms).collect::<Vec<_>>(), question.logs);
    true
}

#[test]
fn a_candidate_wins_exactly_if_the_answer_says_so() {
    for seed in seeds(60) {
        let question = random_logs(&mut Dice(seed));
        for server in question.voters() {
            let end = played(&question, &Showing::Election { server }).expect("a scenario");
            let leads = end[server.0 as usize - 1].role == Role::Leader;
            assert_eq!(leads, question.candidacy(server).wins, "{question:?}, {server}");
        }
    }
}

#[test]
fn servers_that_are_down_neither_vote_nor_stand() {
    for seed in seeds(40) {
        let dice = &mut Dice(seed);
        let question = random_logs(dice);
        let down: Vec<NodeId> = question.servers().filter(|_| dice.below(4) == 0).collect();
        let outlook = question.outlook_without(&down);
        assert_eq!(outlook.fates, question.outlook().fates);
        for server in question.voters() {
            let row = server.0 as usize - 1;
            let Some(shown) = question.show_without(&Showing::Election { server }, &down) else {
                assert!(down.contains(&server) && !outlook.candidacies[row].wins);
                continue;
            };
            let end = end_of(&shown.text);
            assert!(end.iter().all(|one| one.up != down.contains(&one.id)));
            assert_eq!(
                end[row].role == Role::Leader,
                outlook.candidacies[row].wins,
                "{}",
                shown.text
            );
        }
    }
}

#[test]
fn an_entry_is_lost_and_kept_as_the_answer_says() {
    for seed in seeds(100) {
        let dice = &mut Dice(seed);
        let question = random_logs(dice);
        // An entry that only a later election decides about is rare, so a server that can win only then is taken first.
        let late = question
            .contenders()
            .into_iter()
            .find(|one| !question.candidacy(*one).wins);
        let server = late.unwrap_or(NodeId(1 + dice.below(question.logs.len()) as u32));
        for index in 1..=question.log(server).len() {
            play_entry(&question, Cell { server, index });
        }
    }
}

#[test]
fn an_entry_is_lost_after_two_elections_or_after_four() {
    let (server, index, most) = (NodeId(1), 1, &[1, 1, 3][..]);
    play_entry(
        &ask(&[&[1, 1, 4, 4], &[2, 2], &[1, 3, 3], &[], &[1, 1, 4]]),
        Cell { server, index },
    );
    play_entry(
        &ask(&[most, most, most, &[1, 4], most, most, &[2]]),
        Cell { server, index },
    );
}

#[test]
fn the_logs_arise_as_the_story_says() {
    let questions = seeds(100).map(|seed| LogsQuestion {
        learners: Vec::new(),
        ..random_logs(&mut Dice(seed))
    });
    let stories = questions.filter(play_story).count();
    assert!(2 * stories > seeds(100).count());
}

#[test]
fn long_logs_and_large_terms_can_be_played() {
    let (long, terms): (Vec<u64>, Vec<u64>) = ([[1; 32], [2; 32]].concat(), (1..=64).collect());
    for question in [
        ask(&[&long, &long[..40], &[3]]),
        ask(&[&terms, &terms[..9], &[]]),
        ask(&[&[1, 1, 5_000], &[1], &[]]),
    ] {
        assert!(play_story(&question));
        play_entry(
            &question,
            Cell {
                server: NodeId(1),
                index: question.logs[0].len(),
            },
        );
    }
}

#[test]
fn a_reader_can_go_on_after_a_scenario() {
    let question = ask(&[&[1, 2], &[1, 2], &[1, 3]]);
    let shown = question
        .show(&Showing::Election { server: NodeId(1) })
        .expect("a scenario");
    let script = shown.text.lines().filter(|line| !line.ends_with(" end"));
    let text = script.collect::<Vec<_>>().join(";") + ";@1s crash S1;@3s C1 put x=1;expect C1 ok";
    assert_eq!(refuted(&text), [""; 0]);
}

#[test]
fn a_scenario_says_if_it_renames_the_servers() {
    let question = LogsQuestion {
        learners: vec![NodeId(1)],
        ..ask(&[&[1], &[1, 2], &[1], &[1]])
    };
    let shown = question
        .show(&Showing::Election { server: NodeId(2) })
        .expect("a scenario");
    assert!(
        shown.text.contains("S2 is S1, S3 is S2, S4 is S3 and S1 is S4") && shown.text.contains("timeout S1")
    );
    assert_eq!(refuted(&shown.text), [""; 0]);
}
