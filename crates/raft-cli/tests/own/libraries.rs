//! The adapters of `examples/libraries`, with the real libraries. These tests download and build them, so they are slow.

use super::library::{assert_says, core, with};
use super::library_progress::TOLERABLE;
use super::piped::quoted;
use super::temporary;
use std::path::{Path, PathBuf};
use std::process::Command;

fn example(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../examples/libraries")
        .join(name)
}

fn succeed(command: &mut Command) {
    assert!(
        command.status().is_ok_and(|status| status.success()),
        "{command:?}"
    );
}

/// Builds the adapter of a crate, and returns its command.
fn built(library: &str) -> String {
    let target = temporary("adapters");
    let mut cargo = Command::new(env!("CARGO"));
    succeed(
        cargo
            .args(["build", "--release", "--locked", "--target-dir"])
            .arg(&target)
            .current_dir(example(library)),
    );
    quoted(&target.join(format!("release/{library}-adapter")))
}

/// The hunt finds this, in at most 15 commands. So does the scenario that an earlier release has saved. Returns the find.
fn assert_finds(adapter: &str, property: &str, kept: &str) -> String {
    let (status, found) = with(adapter, &["hunt"]);
    assert!(
        status == 1 && found.contains(&format!("# {property} at ")),
        "{found}"
    );
    assert!(
        found.lines().filter(|line| line.starts_with('@')).count() <= 15,
        "{found}"
    );
    let (_, run) = with(adapter, &["run", &example(kept).to_string_lossy()]);
    assert!(run.contains(&format!("{property} at ")), "{run}");
    found
}

/// Neither random faults nor an imperfect network or disk give a finding.
fn assert_calm(adapter: &str) {
    let (status, text) = with(adapter, &["hunt"]);
    assert!(
        status == 0 && text.starts_with("No finding in 2000 runs"),
        "{text}"
    );
    assert!(!text.contains("Progress was not judged"), "{text}");
    for line in TOLERABLE {
        let scenario =
            format!("raft 1;servers 3;{line};@0ms load C1 put every 300ms;@3s crash leader;@30s end");
        let (status, text) = with(adapter, &["hunt", &scenario, "--seeds", "1..10"]);
        assert_eq!(status, 0, "{line}: {text}");
    }
}

#[test]
#[ignore = "slow"]
fn raft_rs_answers_a_stale_read_only_if_a_context_is_used_again() {
    let adapter = built("raft-rs");
    assert_finds(&adapter, "ReadFreshness", "raft-rs/stale-read.raft");
    assert_calm(&format!("{adapter} new-contexts"));
}

#[test]
#[ignore = "slow"]
fn openraft_answers_a_stale_read_only_if_the_commit_index_is_not_saved() {
    let (adapter, kept) = (built("openraft"), "openraft/restart-read.raft");
    let forgetful = format!("{adapter} no-save-committed");
    assert_finds(&forgetful, "ReadFreshness", kept);
    for seeds in ["101..200", "201..300", "301..400"] {
        assert_says(
            Some(with(&forgetful, &["hunt", "--seeds", seeds])),
            1,
            &["# ReadFreshness at "],
        );
    }
    assert_says(
        Some(with(&adapter, &["check", &example(kept).to_string_lossy()])),
        0,
        &["1 of 1 hold"],
    );
    assert_calm(&adapter);
}

#[test]
#[ignore = "slow"]
fn openraft_elects_a_leader_with_slow_disks() {
    let file = example("openraft/slow-vote.raft");
    let result = with(
        &built("openraft"),
        &["hunt", &file.to_string_lossy(), "--seeds", "1..40"],
    );
    assert_says(Some(result), 0, &["In 40 of 40 runs, the servers committed"]);
}

#[test]
#[ignore = "slow"]
fn reads_are_checked_after_a_restarted_leader_commits_again() {
    let adapter = format!("{} no-save-committed", built("openraft"));
    let scenario = "raft 1;servers 3;@1s crash leader;@1020ms restart S1..S3;@2s C1 get x read-index;@4s end";
    let (_, text) = with(&adapter, &["run", scenario]);
    assert!(
        text.lines()
            .any(|line| line.contains("Checked: ") && line.contains("ReadFreshness")),
        "{text}"
    );
}

#[test]
#[ignore = "slow"]
fn noraft_has_no_finding() {
    assert_calm(&built("noraft"));
}

#[test]
#[ignore = "slow"]
fn pysyncobj_commits_a_wrong_entry() {
    let folder = temporary("pysyncobj");
    let pip = [
        "-m",
        "pip",
        "install",
        "--quiet",
        "--upgrade",
        "pysyncobj==0.3.17",
        "--target",
    ];
    succeed(Command::new("python3").args(pip).arg(&folder));
    let adapter = format!(
        "env PYTHONPATH={} python3 {}",
        quoted(&folder),
        quoted(&example("pysyncobj_adapter.py"))
    );
    let found = assert_finds(&adapter, "StateMachineSafety", "pysyncobj-wrong-commit.raft");
    let manual = include_str!("../../../../docs/LIBRARIES.md");
    assert!(manual.contains(&found), "the manual does not show:\n{found}");
}

#[test]
#[ignore = "slow"]
fn our_core_has_no_finding() {
    assert_calm(&core(""));
    assert_calm(&core("with-pre-vote from-snapshot reads-skip-no-ops"));
}

#[test]
#[ignore = "slow"]
fn our_core_makes_no_progress_if_it_ignores_old_pre_votes() {
    let (status, found) = with(&core("pre-vote-answered"), &["hunt"]);
    assert!(status == 1 && found.starts_with("# Progress at "), "{found}");
}
