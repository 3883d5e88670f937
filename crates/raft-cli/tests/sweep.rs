//! `raft sweep` from the user's side.

use std::io::Write;
use std::process::{Command, Output, Stdio};

const EXPERIMENT: &str = "raft 1;servers 3;vary election-timeout 150ms..160ms, 150ms..300ms;runs 12;measure leaderless;\
                          @0ms timeout S1;@100ms..150ms crash leader;@60s end";

fn raft(arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft"));
    command.args(arguments).output().expect("raft")
}

fn printed(arguments: &[&str]) -> String {
    let output = raft(arguments);
    let errors = String::from_utf8_lossy(&output.stderr);
    assert_eq!((output.status.code(), &*errors), (Some(0), ""), "{arguments:?}");
    String::from_utf8(output.stdout).expect("text")
}

fn refusal(arguments: &[&str]) -> String {
    let output = raft(arguments);
    assert_eq!(output.status.code(), Some(2), "{arguments:?}");
    String::from_utf8(output.stderr).expect("text")
}

#[test]
fn the_table_is_the_same_however_the_runs_were_divided() {
    let whole = printed(&["sweep", EXPERIMENT]);
    assert!(whole.starts_with("leaderless in ms\n"), "{whole}");
    assert_eq!(whole.lines().count(), 4, "{whole}");

    let folder = std::env::temp_dir().join(format!("raft-sweep-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a folder");
    let parts = ["7..11", "0..2", "2..6"]; // run 2 occurs twice
    let files: Vec<String> = parts
        .iter()
        .map(|part| {
            let file = folder.join(part);
            std::fs::write(&file, printed(&["sweep", "--json", "--runs", part, EXPERIMENT])).expect("a file");
            file.display().to_string()
        })
        .collect();
    let [a, b, c] = [0, 1, 2].map(|n| files[n].as_str());
    assert_eq!(printed(&["sweep", "--merge", a, b, c]), whole);
    assert_eq!(printed(&["sweep", c, "--merge", b, a]), whole);
    let summary = printed(&["sweep", "--merge", "--json", a, b, c]);
    let first: serde_json::Value =
        serde_json::from_str(summary.lines().next().expect("a line")).expect("JSON");
    assert_eq!((&first["count"], &first["missing"]), (&12.into(), &0.into()));

    let other = EXPERIMENT.replace("160ms", "170ms");
    std::fs::write(&files[0], printed(&["sweep", "--json", &other])).expect("a file");
    let error = refusal(&["sweep", "--merge", b, a]);
    assert!(
        error.contains("line 1: expected a run of the same experiment"),
        "{error}"
    );
    std::fs::remove_dir_all(&folder).expect("the folder");
}

#[test]
fn the_scenario_of_a_run_can_be_played() {
    let scenario = printed(&["sweep", EXPERIMENT, "--scenario", "1/11"]);
    assert!(
        scenario.contains("\nseed 12\nset election-timeout 150ms..300ms\n"),
        "{scenario}"
    );
    printed(&["run", &scenario]);
}

#[test]
fn mistakes_are_explained() {
    for (arguments, expected) in [
        (
            &["sweep", "raft 1;@1s end"][..],
            "expected an experiment: a scenario with a line such as measure",
        ),
        (
            &["sweep", EXPERIMENT, "--runs", "0..12"],
            "expected runs from 0 to 11",
        ),
        (
            &["sweep", EXPERIMENT, "--runs", "5"],
            "expected the first and the last run, such as 0..499",
        ),
        (
            &["sweep", EXPERIMENT, "--scenario", "2/0"],
            "expected a run from 0/0 to 1/11",
        ),
        (&["sweep", "--merge"], "expected at least one file"),
        (
            &["sweep", "--merge", "Cargo.toml"],
            "Cargo.toml: line 1: expected a run of `raft sweep --json`",
        ),
    ] {
        let error = refusal(arguments);
        assert!(error.contains(expected) && error.lines().count() == 1, "{error}");
    }
}

/// `raft sweep --merge` of this text.
fn merged(lines: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft"));
    command.args(["sweep", "--merge", "-"]);
    command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = command.spawn().expect("raft");
    child
        .stdin
        .take()
        .expect("a pipe")
        .write_all(lines.as_bytes())
        .expect("raft reads");
    child.wait_with_output().expect("raft ends")
}

#[test]
fn only_runs_of_one_scenario_are_merged() {
    let first = printed(&["sweep", "--json", "--runs", "0..1", EXPERIMENT]);
    let with =
        |other: &str| merged(&(first.clone() + &printed(&["sweep", "--json", "--runs", "2..3", other])));
    let retitled = with(&EXPERIMENT.replace("runs 12", "runs 50;title More runs"));
    assert_eq!((retitled.status.code(), retitled.stderr), (Some(0), vec![]));
    for (from, to) in [("servers 3", "servers 5"), ("crash", "pause"), ("60s", "50s")] {
        let refused = with(&EXPERIMENT.replace(from, to));
        assert_eq!(refused.status.code(), Some(2), "{to}");
        assert!(String::from_utf8_lossy(&refused.stderr).contains("found another scenario"));
    }
}

#[test]
fn runs_of_earlier_releases_are_merged_with_a_notice() {
    let old = r#"{"case":0,"label":"","measure":"elections","run":0,"seed":1,"at":[0],"values":[1]}"#;
    let experiment = "raft 1;runs 2;measure elections;@0ms timeout S1;@1s end";
    let output = merged(&format!(
        "{old}\n{}",
        printed(&["sweep", "--json", "--runs", "1..1", experiment])
    ));
    assert_eq!(
        String::from_utf8_lossy(&output.stdout),
        printed(&["sweep", experiment])
    );
    assert!(
        String::from_utf8_lossy(&output.stderr).contains("cannot check that all runs come from one scenario")
    );
}

#[test]
fn the_table_says_in_how_many_runs_a_command_found_no_leader() {
    let experiment = "raft 1;runs 40;measure leaderless;@200ms crash leader;@2s end";
    let lines = printed(&["sweep", "--json", experiment]);
    let missed = lines.matches(r#""values":[]"#).count();
    assert!((1..40).contains(&missed), "{missed}");
    let table = printed(&["sweep", experiment]);
    let warning = format!("In {missed} of 40 runs, `crash leader` was not carried out: there was no leader.");
    assert!(table.contains(&warning), "{table}");
    assert_eq!(String::from_utf8_lossy(&merged(&lines).stdout), table);
}

#[test]
fn no_mean_or_maximum_leaves_out_unfinished_runs() {
    let experiment =
        "raft 1;servers 3;runs 20;measure leaderless;@0ms timeout S1;@1s crash leader;@1200ms end";
    let table = printed(&["sweep", experiment]);
    let row: Vec<&str> = table.lines().nth(2).expect("a row").split_whitespace().collect();
    let [_, min, .., max, mean, unfinished, "%"] = row[..] else {
        panic!("{table}");
    };
    assert!(min != "–" && unfinished != "0.0", "{table}");
    assert_eq!((max, mean), ("–", "–"));

    let mut runs = tempfile::NamedTempFile::new().expect("a file");
    write!(runs, "{}", printed(&["sweep", "--json", experiment])).expect("room");
    let merged = printed(&[
        "sweep",
        "--json",
        "--merge",
        runs.path().to_str().expect("a path"),
    ]);
    assert!(merged.contains(r#""max":null,"mean":null"#), "{merged}");
}
