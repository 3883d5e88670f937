//! The space-time diagram as text, compared with the committed files in `tests/text_diagrams`.

use raft_scenario::Scenario;
use raft_session::Run;
use raft_session::view::TextDiagram;
use raft_sim::random_scenario;
use raft_trace::WorldTime;
use raft_trace::generated::assert_generated;
use std::fs;
use std::path::Path;

fn diagram(scenario: &Scenario, from_ms: u64, to_ms: u64) -> String {
    let mut diagram = TextDiagram::new(WorldTime(from_ms * 1000), WorldTime(to_ms * 1000));
    let mut run = Run::new(scenario);
    run.observe_with_world(scenario.ends_at(), |event, world| {
        diagram.observe(event, world);
    });
    diagram.finish()
}

fn shipped(name: &str) -> Scenario {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios");
    Scenario::parse(&fs::read_to_string(root.join(name).with_extension("raft")).unwrap()).unwrap()
}

#[test]
fn the_committed_diagrams_are_up_to_date() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/text_diagrams");
    for (name, from, to) in [
        ("first-value", 0, 1200),
        ("leader-crash", 350, 1050),
        ("minority-partition", 500, 1400),
    ] {
        let file = folder.join(format!("{name}.txt"));
        assert_generated(&file, &diagram(&shipped(name), from, to));
    }
}

#[test]
fn no_line_is_longer_than_100_columns() {
    for seed in 0..10 {
        let text = diagram(&random_scenario(seed), 0, 4_000);
        for line in text.lines() {
            assert!(line.chars().count() <= 100, "{line}");
            assert_eq!(line, line.trim_end());
        }
        assert!(text.contains('✗') && text.contains('▶'), "seed {seed}");
    }
}

#[test]
fn nine_servers_and_nine_clients_fit() {
    let text = diagram(
        &Scenario::parse("raft 1;servers 9;clients 9;@900ms C9 put x=1;@2s end").unwrap(),
        0,
        2000,
    );
    let names = text.lines().nth(1).unwrap();
    assert!(names.ends_with("C9") && names.chars().count() < 72, "{names}");
    assert!(text.lines().all(|line| line.chars().count() <= 100));
    assert!(text.contains("C9 put x=1: ok"), "{text}");
}

#[test]
fn faults_have_a_line_with_a_plain_description() {
    let text = "raft 1;servers 3;@300ms pause S1;@500ms resume S1;@600ms power-off S2;@700ms power-on S2;@800ms crash S3;\
                @810ms clock-jump S1 +500ms;@820ms stall S1 300ms;@1s end";
    let text = diagram(&Scenario::parse(text).unwrap(), 0, 1000);
    for line in [
        "S1 pauses",
        "S1 resumes",
        "S2 loses power",
        "S2 restarts",
        "S3 crashes",
        "S1 clock jumps by 500000 µs",
        "S1 disk stalls for 300.000 ms",
    ] {
        assert!(text.contains(line), "{line}: {text}");
    }
    assert!(text.contains('┊'));
}

#[test]
fn orders_and_their_refusals_have_a_line() {
    let text = "raft 1;servers 4;voters 3;@50ms add S4;@60ms snapshot S4;@100ms timeout S1;@300ms learner S4;@301ms learner S4;\
                @400ms transfer S2->S1;@410ms transfer S1->S4;@420ms crash S3;@430ms snapshot S3;@1s end";
    let text = diagram(&Scenario::parse(text).unwrap(), 0, 1000);
    for line in [
        "Nobody leads, so nobody adds S4",
        "S4 is told to take a snapshot",
        "S1 is told to add S4 as learner",
        "S1 refuses: a change is pending",
        "S2 refuses: it is not the leader",
        "S1 refuses: S4 is not another voter",
        "S3 is down, so it does not take a snapshot",
    ] {
        assert!(text.contains(line), "{line}: {text}");
    }
}

#[test]
fn a_period_has_the_same_lines_as_the_whole_run() {
    let whole = diagram(&shipped("leader-crash"), 0, 10_000);
    let part = diagram(&shipped("leader-crash"), 390, 460);
    // Counts and headings depend on the start of the period. Lines with a time do not.
    let timed = |text: &str| -> Vec<String> {
        let lines = text
            .lines()
            .filter(|line| line.trim_start().starts_with(|c: char| c.is_ascii_digit()));
        lines.map(ToOwned::to_owned).collect()
    };
    let (whole, part) = (timed(&whole), timed(&part));
    assert!(part.len() > 5);
    let first = whole.iter().position(|line| *line == part[0]).unwrap();
    assert_eq!(whole[first..first + part.len()], part);
}
