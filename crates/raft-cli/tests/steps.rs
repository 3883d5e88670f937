//! Scenarios with steps on the command line.

use serde_json::{Value, json};
use std::process::Command;

const STOPS: &str = "servers A B C; leader A; put x=1 to B; crash A; elect C; expect leader C";

fn raft(arguments: &[&str]) -> (i32, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_raft"))
        .args(arguments)
        .output()
        .unwrap();
    (
        output.status.code().unwrap(),
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
    )
}

fn report(text: &str) -> Value {
    serde_json::from_str(&raft(&["run", "--json", text]).1).unwrap()
}

#[test]
fn a_run_that_stops_says_why_and_fails() {
    let (status, text) = raft(&["run", STOPS]);
    assert_eq!(status, 1);
    assert!(
        text.contains("  ✓ put x=1 to B  Entry 2 (x=1) is on 2 of 3, committed.\n"),
        "{text}"
    );
    assert!(
        text.contains("  ✗ elect C       C cannot win. B’s log ends at index 2, and C’s at index 1."),
        "{text}"
    );
    assert_eq!(raft(&["run", &STOPS.replace("elect", "try elect")]).0, 0);

    let (status, text) = raft(&["check", STOPS]);
    assert_eq!(status, 1);
    assert!(
        text.contains("the run stops at `elect C`") && text.contains("expect leader C was not reached"),
        "{text}"
    );
}

#[test]
fn json_has_a_typed_result_for_each_step() {
    let steps = report(STOPS)["steps"].take();
    let outcomes: Vec<&Value> = steps
        .as_array()
        .unwrap()
        .iter()
        .map(|step| &step["outcome"])
        .collect();
    assert_eq!(outcomes, ["won", "entry", "done", "impossible", "not-reached"]);
    assert_eq!(
        json!([steps[1]["copies"], steps[1]["committed"], steps[3]["stops_run"]]),
        json!([2, true, true])
    );
}

#[test]
fn only_the_time_of_a_wait_can_be_an_outage() {
    let told = report("set fsync 20s; leader S1; crash S1; try heal; timeout S2 to nobody; leader S3");
    for list in ["problems", "remedies", "violations", "refused_orders"] {
        assert_eq!(told[list], json!([]), "{list}");
    }
    assert_eq!(told["without_working_leader_us"], 0);

    let waited = report("leader S1; crash S1..S3; timeout S4; wait 2s; restart S1; leader S4");
    assert_eq!(waited["problems"].as_array().unwrap().len(), 1);
    assert_eq!(
        waited["without_working_leader_us"].as_u64().unwrap() / 1_000,
        2_000
    );
}

#[test]
fn an_experiment_resolves_the_steps_for_each_case() {
    let (status, text) = raft(&[
        "sweep",
        "vary latency 1ms, 100ms; runs 2; measure write-latency; leader S1; put x=1",
    ]);
    assert_eq!(status, 0, "{text}");
    // Four trips and one sync.
    assert!(text.contains(" 402"), "{text}");
}

#[test]
fn a_picture_of_steps_shows_the_last_result_and_the_notes() {
    let text = "servers A B C; say \"First.\"; leader A; note B \"next in line\"; crash A";
    let (status, svg) = raft(&["picture", text]);
    assert_eq!(status, 0, "{svg}");
    for words in ["next in line", "crashes", "no-op"] {
        assert!(svg.contains(words), "{words}");
    }
    assert!(
        !raft(&["picture", "--view", "space-time", text])
            .1
            .contains("crashes.")
    );
}

const CASES: &str = r#"servers A B C; leader A; put x=1 to B; crash A
case "Raft"; elect C; expect leader C
case "No check"; off up-to-date-vote; elect C; expect leader C"#;

#[test]
fn run_and_check_play_every_case_even_after_one_stops() {
    let (status, text) = raft(&["check", CASES]);
    assert_eq!(status, 1);
    assert!(
        text.contains("✗ the command line, case \"Raft\": 0 of 2 hold"),
        "{text}"
    );
    assert!(
        text.contains("✓ the command line, case \"No check\": 1 of 1 hold"),
        "{text}"
    );

    let (status, text) = raft(&["run", &format!("title Votes; {CASES}")]);
    assert_eq!(status, 1);
    let headings: Vec<&str> = text.lines().filter(|line| line.starts_with("Votes")).collect();
    assert_eq!(headings, ["Votes, case \"Raft\"", "Votes, case \"No check\""]);

    let (_, json) = raft(&["run", "--json", CASES]);
    let reports: Vec<Value> = json
        .lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect();
    assert_eq!(
        reports.iter().map(|one| &one["case"]).collect::<Vec<_>>(),
        ["Raft", "No check"]
    );
    assert_eq!(reports[0]["fingerprint"], report(STOPS)["fingerprint"]);
    assert_eq!(report(STOPS).get("case"), None);
}

#[test]
fn no_command_drops_a_case() {
    for command in [&["shrink"][..], &["sweep"], &["run", "--trace", "-"]] {
        let (status, text) = raft(&[command, &[CASES]].concat());
        assert_eq!(status, 2, "{command:?}");
        assert!(text.contains("needs a single run"), "{text}");
    }
    assert_eq!(raft(&["format", CASES]).1.trim_end(), CASES);
    assert_eq!(raft(&["format", "--steps", CASES]).1.trim_end(), CASES);
}

#[test]
fn hunt_and_reads_take_each_case_as_a_run() {
    for command in [&["reads"][..], &["hunt", "--seeds", "1..2"]] {
        for (files, runs) in [(&[CASES][..], 2), (&[CASES, "raft 1; servers 3"], 3)] {
            let (status, text) = raft(&[command, &["--json"], files].concat());
            assert_ne!(status, 2, "{text}");
            assert_eq!(text.lines().count(), runs, "{text}");
        }
    }
}

#[test]
fn the_field_cases_is_not_checked_and_does_not_go_with_case() {
    let field = "raft 1\n#| cases: Up: heal\n#| cases: Down: crash S1; expect leader S2\n";
    let (status, text) = raft(&["check", &format!("{field}leader S1")]);
    assert_eq!(status, 0);
    assert!(
        text.contains("line 3: warning: An `expect` in `#| cases:` is not checked."),
        "{text}"
    );
    let without = field.replace("; expect leader S2", "");
    assert!(
        !raft(&["check", &format!("{without}leader S1; expect leader S1")])
            .1
            .contains("warning")
    );
    for command in ["run", "check"] {
        let (status, text) = raft(&[command, &format!("{without}{CASES}")]);
        assert_eq!(status, 2);
        assert!(text.contains("line 3: a text cannot have both"), "{text}");
    }
}
