//! The lines of an experiment, and commands whose time the seed decides.

use raft_core::{Duration, Span};
use raft_scenario::{Command, Fault, LEADER, Measure, Scenario, Scope, Setting, Settings, Varied};
use raft_trace::WorldTime;

const TEXT: &str = "\
raft 1
servers 3
clients 1
seed 1
vary election-timeout 150ms..155ms, 150ms..300ms
vary fsync S1 1ms, 10ms
runs 20
measure leaderless
set heartbeat 75ms
@0ms          timeout S1
@100ms..175ms crash leader
@60000ms      end
";

fn refusal(lines: &str) -> String {
    let text = format!("raft 1\nservers 3\n{lines}");
    Scenario::parse(&text).unwrap_err().to_string()
}

#[test]
fn an_experiment_is_part_of_the_text_and_of_links() {
    let scenario = Scenario::parse(TEXT).unwrap();
    assert_eq!(scenario.to_string(), TEXT);
    assert_eq!(Scenario::format(TEXT).as_deref(), Ok(TEXT));
    assert_eq!(
        Scenario::parse_text_or_link(&scenario.fragment()).as_ref(),
        Ok(&scenario)
    );
    let experiment = scenario.experiment.unwrap();
    assert_eq!((experiment.runs, experiment.measure), (20, Measure::Leaderless));
    assert_eq!(experiment.vary[1][1].target(), "fsync S1");
    assert_eq!(experiment.vary[1][1].value(), "10ms");
}

#[test]
fn the_scenario_that_plays_has_the_first_values() {
    let scenario = Scenario::parse(TEXT).unwrap();
    let timeout = Settings::of(&scenario).election_timeouts();
    assert_eq!(timeout, Span::new(Duration::millis(150), Duration::millis(155)));

    let other = TEXT.replace("set heartbeat 75ms", "set election-timeout 1ms");
    let scenario = Scenario::parse(&other).unwrap();
    assert_eq!(scenario.to_string(), other);
    assert_eq!(
        Settings::of(&scenario).election_timeouts(),
        Span::exactly(Duration::millis(1))
    );

    let scenario = Scenario::parse("raft 1\nvary servers 7,9\nmeasure elections\n@1s crash S7").unwrap();
    assert_eq!(scenario.servers, 7);
}

#[test]
fn a_value_for_all_links_leaves_the_value_of_one_link() {
    let text = "raft 1\nset latency S1->S2 80ms\nvary latency 1ms, 10ms\nmeasure elections";
    let settings = Scenario::parse(text).unwrap().settings;
    assert!(matches!(
        settings[..],
        [
            Setting::Latency(Scope::All, _),
            Setting::Latency(Scope::Link(_), _)
        ]
    ));
}

#[test]
fn voters_protocols_and_rules_can_vary() {
    for (vary, cases) in [
        ("vary voters 1, 3", ["\nvoters 1\n", "\nvoters 3\n"]),
        (
            "vary protocol two-phase-commit, raft",
            ["\nprotocol two-phase-commit\n", "raft 1\nservers"],
        ),
        (
            "vary rule own-term-commit on, off",
            ["\non own-term-commit\n", "\noff own-term-commit\n"],
        ),
    ] {
        let scenario = Scenario::parse(&format!("raft 1\n{vary}\nmeasure write-latency")).unwrap();
        let text = scenario.to_string();
        assert!(text.contains(&format!("\n{vary}\n")), "{text}");
        assert_eq!(Scenario::parse(&text).unwrap(), scenario);
        for (value, line) in scenario.experiment.as_ref().unwrap().vary[0].iter().zip(cases) {
            let mut case = scenario.clone();
            value.apply(&mut case);
            case.experiment = None;
            assert!(case.to_string().contains(line), "{case}");
        }
    }
}

#[test]
fn mistakes_about_header_words_are_explained() {
    for (lines, expected) in [
        (
            "vary latency S3->S1 1ms\nvary servers 2, 3",
            "line 3, column 14: found \"S3\", expected a server (S1 to S2) or a client (C1)",
        ),
        (
            "vary servers 2, 3\nmeasure elections\n@1s crash S3",
            "line 5, column 11: found \"S3\", expected a server (S1 to S2)",
        ),
        (
            "vary servers 3, 5\nvary voters 3, 4",
            "line 4, column 16: found \"4\", expected a number from 1 to 3",
        ),
        (
            "vary voters 2, 3\nvary servers 2",
            "line 3, column 16: found \"3\", expected a number from 1 to 2",
        ),
        (
            "vary protocol two-phase-commit, raft\nmeasure elections",
            "line 4, column 9: found \"elections\", expected something that exists in protocol two-phase-commit; \
             this exists only in protocol raft",
        ),
        (
            "measure elections\nvary protocol raft, two-phase-commit",
            "line 3, column 9: found \"elections\", expected something that exists in protocol two-phase-commit; \
             this exists only in protocol raft",
        ),
    ] {
        assert_eq!(refusal(lines), expected, "{lines}");
    }
}

#[test]
fn mistakes_are_explained() {
    for (lines, expected) in [
        (
            "vary latency 1ms",
            "line 3, column 6: found \"latency\", expected a line that says what to measure, such as measure leaderless",
        ),
        (
            "runs 0\nmeasure elections",
            "line 3, column 6: found \"0\", expected a number from 1 to 1000000",
        ),
        (
            "measure elecions",
            "line 3, column 9: found \"elecions\", expected a measure; did you mean \"elections\"?",
        ),
        (
            "vary latency 1ms, 1ms",
            "line 3, column 19: found \"1ms\", expected each value only once",
        ),
        (
            "vary latency 1ms, fast",
            "line 3, column 19: found \"fast\", expected a time from 1us to 60s",
        ),
        (
            "vary reads log, lese",
            "line 3, column 17: found \"lese\", expected a read mode; did you mean \"lease\"?",
        ),
        (
            "vary loss 1%\nvary loss 2%",
            "line 4, column 6: found \"loss\", expected vary loss only once: change the line above that sets it",
        ),
        (
            "vary loss 1%\nvary apply 0\nvary inflight 1",
            "line 5, column 6: found \"inflight\", expected at most 2 vary lines",
        ),
        (
            "vary rule leader-complete on, off",
            "line 3, column 11: found \"leader-complete\", expected a rule such as own-term-commit",
        ),
        (
            "@1s crash laeder",
            "line 3, column 11: found \"laeder\", expected a server or leader; did you mean \"leader\"?",
        ),
        (
            "@1s..2s end",
            "line 3, column 2: found \"1s..2s\", expected one time for the end, not a range",
        ),
        (
            "@1s..3s heal\n@2s end",
            "line 3, column 2: found \"1s..3s\", expected a time before the end of the scenario at 2000ms",
        ),
    ] {
        assert_eq!(refusal(lines), expected, "{lines}");
    }
    let two_phase = "raft 1\nprotocol two-phase-commit\nmeasure elections";
    assert!(Scenario::parse(two_phase).is_err());
}

#[test]
fn a_command_can_have_a_range_of_times_and_name_the_leader() {
    let scenario = Scenario::parse("raft 1\n@1-1.5s Power Off Leader").unwrap();
    let timed = &scenario.script[0];
    assert_eq!(
        (timed.at, timed.latest()),
        (WorldTime(1_000_000), WorldTime(1_500_000))
    );
    assert_eq!(timed.command, Command::Fault(Fault::PowerOff, vec![LEADER]));
    assert_eq!(scenario.ends_at(), WorldTime(6_500_000));
}

#[test]
fn the_regions_before_the_first_latency_count_for_all_values() {
    let text = "raft 1\nservers 2\nregion a S1\nregion b S2\nvary latency a<->b 1ms, 5ms\nmeasure elections";
    let vary = Scenario::parse(text).unwrap().experiment.unwrap().vary;
    let targets: Vec<String> = vary[0].iter().map(Varied::target).collect();
    assert_eq!(targets, ["latency a<->b", "latency a<->b"]);
}
