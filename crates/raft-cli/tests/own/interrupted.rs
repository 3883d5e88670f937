//! A hunt with a library that ends early: by its budget, or by a signal.
#![cfg(unix)]

use super::library::{assert_says, core, toy_command, with};
use super::temporary;
use serde_json::Value;
use std::io::{BufRead, BufReader};
use std::os::unix::process::CommandExt;
use std::process::{Command, Stdio};

/// Hunts until standard error has a line with this text, and then sends the signal to the hunt and to all its adapters.
fn interrupt(adapter: &str, arguments: &[&str], after: &str, signal: &str) -> (i32, String) {
    let mut hunt = Command::new(env!("CARGO_BIN_EXE_raft"));
    hunt.args(["hunt", "--timeout", "600", "--program", adapter])
        .args(arguments);
    hunt.stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = hunt.process_group(0).spawn().expect("raft runs");
    let mut news = BufReader::new(child.stderr.take().expect("a pipe")).lines();
    assert!(
        news.any(|line| line.is_ok_and(|line| line.contains(after))),
        "no {after:?}"
    );
    let kill = format!("kill -{signal} -{}", child.id());
    assert!(
        Command::new("sh")
            .args(["-c", &kill])
            .status()
            .is_ok_and(|status| status.success())
    );
    let output = child.wait_with_output().expect("an end");
    (
        output.status.code().unwrap_or(-1),
        String::from_utf8(output.stdout).expect("UTF-8"),
    )
}

#[test]
fn a_hunt_tells_of_a_finding_at_once_and_prints_it_when_it_is_interrupted() {
    // It hangs in its second run, so the hunt never ends by itself.
    let Some(toy) = toy_command("interrupted", "one-run") else {
        return;
    };
    let page = temporary("interrupted.html");
    let _ = std::fs::remove_file(&page);
    let (status, found) = interrupt(
        &toy,
        &["--html", &page.to_string_lossy()],
        ": Progress at ",
        "INT",
    );
    assert!(
        found.starts_with("# Progress at ") && !found.contains("Panic"),
        "{found}"
    );
    assert_says(Some(with(&toy, &["check", &found])), 1, &["Progress"]);
    assert_says(Some((status, found)), 1, &["The hunt was interrupted"]);
    assert!(page.exists());

    let (status, json) = interrupt(&toy, &["--json"], ": Progress at ", "TERM");
    let json: Value = serde_json::from_str(&json).expect("JSON");
    assert_eq!(
        (status, &json["property"], &json["stopped"]),
        (1, &"Progress".into(), &"signal".into())
    );
}

#[test]
fn a_hunt_shows_its_progress_without_a_terminal_and_does_not_pass_when_it_is_interrupted() {
    let result = interrupt(&core(""), &["--budget", "1h"], " runs, no finding", "INT");
    assert_says(Some(result), 130, &["No finding in ", "The hunt was interrupted"]);
}

#[test]
fn a_budget_ends_a_hunt_that_has_made_a_run() {
    let hunt = |budget: &str| with(&core(""), &["hunt", "--budget", budget]);
    assert_says(Some(hunt("0.001ms")), 2, &["before the first run finished"]);
    assert_says(Some(hunt("soon")), 2, &["such as 90s"]);
    let mut longer_and_longer = (7..).map(|power| hunt(&format!("{}ms", 1 << power)));
    let ended = longer_and_longer.find(|(_, text)| !text.contains("before the first run"));
    assert_says(ended, 0, &["The budget ended the hunt"]);
}
