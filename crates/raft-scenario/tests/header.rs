//! The lines of the header can stand in any order.

use raft_core::{Duration, NodeId};
use raft_scenario::{Scenario, Settings};

fn text(lines: &[&str]) -> String {
    format!("raft 1\n{}\n@1s crash S7\n", lines.join("\n"))
}

fn parse(lines: &[&str]) -> Scenario {
    Scenario::parse(&text(lines)).unwrap_or_else(|error| panic!("{error}: {lines:?}"))
}

/// Calls `visit` with every order of the lines from `fixed` on.
fn each_order(lines: &mut [&str], fixed: usize, visit: &mut impl FnMut(&[&str])) {
    if fixed == lines.len() {
        return visit(lines);
    }
    for next in fixed..lines.len() {
        lines.swap(fixed, next);
        each_order(lines, fixed + 1, visit);
        lines.swap(fixed, next);
    }
}

#[test]
fn every_order_gives_the_same_scenario_and_formatting_keeps_it() {
    for mut lines in [
        [
            "title Seven",
            "servers 7",
            "voters 6",
            "begin S7 log 1",
            "region far S6 S7",
            "set latency far<->far 5ms",
        ],
        [
            "clients 4",
            "seed 3",
            "vary servers 7, 9",
            "voters 7",
            "measure elections",
            "set loss S7->C4 1%",
        ],
    ] {
        let usual = parse(&lines);
        each_order(&mut lines, 0, &mut |lines| {
            assert_eq!(parse(lines), usual, "{lines:?}");
            let formatted = Scenario::format(&text(lines)).unwrap();
            assert_eq!(formatted, text(lines).replace("@1s", "@1000ms"));
        });
    }
}

#[test]
fn two_vary_lines_keep_their_order() {
    let mut lines = [
        "vary loss S7->S1 1%, 2%",
        "vary servers 7, 9",
        "measure elections",
    ];
    each_order(&mut lines, 0, &mut |lines| {
        let scenario = parse(lines);
        let written: Vec<&str> = lines
            .iter()
            .copied()
            .filter(|line| line.starts_with("vary"))
            .collect();
        assert!(scenario.to_string().contains(&written.join("\n")), "{scenario}");
        assert_eq!(Scenario::parse(&scenario.to_string()), Ok(scenario));
    });
}

#[test]
fn all_but_settings_can_stand_below_commands() {
    let mut lines = [
        "servers 7",
        "vary loss S7->S1 1%, 2%",
        "measure elections",
        "@1000ms say \"One; seed 2 # and more\"",
        "expect leader S7",
    ];
    let usual = parse(&lines);
    assert_eq!(usual.seed, 1);
    each_order(&mut lines, 0, &mut |lines| {
        assert_eq!(parse(lines), usual, "{lines:?}");
        let formatted = Scenario::format(&text(lines)).unwrap();
        assert_eq!(formatted, text(lines).replace("@1s", "@1000ms"));
    });
}

#[test]
fn a_misspelled_line_is_reported_and_not_what_follows_from_it() {
    let error = Scenario::parse("raft 1\nserverz 7\nregion far S7").unwrap_err();
    assert_eq!((error.line, error.nearest.as_deref()), (2, Some("servers")));
}

#[test]
fn messages_know_the_words_for_programs() {
    for (lines, expected) in [
        ("protocol mine", "raft, two-phase-commit or own"),
        ("protocol own", "own auto-save need a last line program"),
        ("progam", "did you mean \"program\"?"),
        ("program x", "program on a line of its own"),
    ] {
        let error = Scenario::parse(&format!("raft 1\n{lines}")).unwrap_err();
        assert!(error.reason().contains(expected), "{error}");
    }
}

#[test]
fn a_mistake_is_reported_in_its_own_line() {
    let error = Scenario::parse("raft 1\nset fsync S4 1ms\nservers 3").unwrap_err();
    assert_eq!(
        error.to_string(),
        "line 2, column 11: found \"S4\", expected a server (S1 to S3)"
    );
}

#[test]
fn a_server_can_have_its_own_election_timeout() {
    let settings = Settings::of(&parse(&["set election-timeout S2 1s..2s", "servers 7"]));
    let shortest = |id| settings.election_timeout.of(NodeId(id)).min;
    assert_eq!([shortest(1), shortest(2)], [150, 1000].map(Duration::millis));
    assert_eq!(settings.election_timeouts().max, Duration::secs(2));
}
