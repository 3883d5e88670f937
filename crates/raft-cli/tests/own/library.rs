//! `--program` with a library: our own core behind a pipe, and a toy that checks the world or breaks the protocol.

use super::piped::{python, quoted};
use super::{raft, temporary};
use serde_json::Value;
use std::path::Path;

/// The command of the core's adapter, without this rule.
pub(super) fn core(off: &str) -> String {
    let adapter = Path::new(env!("CARGO_BIN_EXE_raft")).with_file_name("examples/core-adapter");
    assert!(
        adapter.exists(),
        "{adapter:?} is missing: cargo build --example core-adapter"
    );
    format!("{} {off}", quoted(&adapter))
}

/// Runs a command with an adapter that may take its time, because the machine may be busy. The lines about the progress are left out.
pub(super) fn with(adapter: &str, arguments: &[&str]) -> (i32, String) {
    let flags = ["--timeout", "120", "--program", adapter];
    let (status, text) = raft(&[&arguments[..1], &flags, &arguments[1..]].concat());
    let is_progress = |line: &&str| {
        let seconds = line.strip_prefix("# ").and_then(|line| line.split_once(" s: "));
        seconds.is_some_and(|(seconds, _)| seconds.parse::<u64>().is_ok())
    };
    (
        status,
        text.split_inclusive('\n')
            .filter(|line| !is_progress(line))
            .collect(),
    )
}

/// The command of the toy in this mode. `None` without Python.
pub(super) fn toy_command(test: &str, mode: &str) -> Option<String> {
    let script = python(&format!("toy-{test}.py"), include_str!("toy_adapter.py"))?;
    Some(format!("{script} '{mode}'"))
}

/// Runs a command with the toy in this mode. `None` without Python.
fn toy(test: &str, mode: &str, arguments: &[&str]) -> Option<(i32, String)> {
    Some(with(&toy_command(test, mode)?, arguments))
}

#[track_caller]
pub(super) fn assert_says(result: Option<(i32, String)>, expected: i32, parts: &[&str]) {
    let Some((status, text)) = result else { return };
    assert_eq!(status, expected, "{text}");
    for part in parts {
        assert!(text.contains(part), "{part:?} is not in:\n{text}");
    }
}

const SNAPSHOT: &str = "raft 1;servers 3;@120ms snapshot S2;@200ms end;expect no-violation";
const AT_SNAPSHOT: &str = r#"{"server":2,"event":"Snapshot","now":120}"#;
/// Without `up-to-date-vote`, a server that has missed a write can win and replace it.
const LOST_WRITE: &str = "raft 1;servers 3;clients 2;seed 5;set latency 6ms;set client-retry 112ms;set client-window 20;\
    set contact random;set reads read-index;@0ms load C1 put every 225ms;@0ms load C2 get every 33ms;\
    @1s partition S3 | S2;@1210ms end;expect no-violation";

#[test]
fn the_core_has_no_finding_and_the_verdict_says_what_was_checked() {
    let parts = [
        "No finding in 6 runs",
        "In 6 of 6 runs",
        "ReadFreshness",
        "commit-own-term",
        "Not checked: membership changes",
    ];
    assert_says(Some(with(&core(""), &["hunt", "--seeds", "1..6"])), 0, &parts);
}

#[test]
fn a_check_that_only_some_runs_allow_is_told_with_their_number() {
    let late_read = "raft 1;servers 3;set client-retry 100ms;@150ms C1 get x read-index;@330ms end";
    let (_, text) = with(&core(""), &["hunt", late_read, "--seeds", "1..8"]);
    let lines: Vec<&str> = text
        .lines()
        .filter(|line| line.contains("ReadFreshness"))
        .collect();
    let only = "Checked in only 4 of the runs, because the others lack an answered read: ReadFreshness";
    assert_eq!(lines, [only]);
}

#[test]
fn a_find_is_short_and_becomes_a_test_of_the_repair() {
    let (broken, page) = (core("up-to-date-vote"), temporary("find.html"));
    let (status, found) = with(&broken, &["hunt", "--html", &page.to_string_lossy()]);
    assert_eq!(status, 1, "{found}");
    assert!(
        found.starts_with("# ") && found.contains("StateMachineSafety at "),
        "{found}"
    );
    assert!(
        found.lines().filter(|line| line.starts_with('@')).count() <= 8,
        "{found}"
    );
    assert!(
        std::fs::read_to_string(page)
            .expect("a page")
            .contains("data-runs")
    );

    assert_says(
        Some(with(&broken, &["check", &found])),
        1,
        &["expect no-violation does not hold: "],
    );
    assert_says(Some(with(&core(""), &["check", &found])), 0, &["1 of 1 hold"]);
    let (_, run) = with(&broken, &["run", "--json", &found]);
    let run: Value = serde_json::from_str(&run).expect("JSON");
    let findings = run["alarms"].as_array().expect("a list");
    assert!(
        findings
            .iter()
            .any(|finding| finding["kind"] == "StateMachineSafety"),
        "{run}"
    );
    let longer = found.replace("expect no-violation", "@1ms snapshot S1");
    let (status, shrunk) = with(&broken, &["shrink", &longer]);
    assert!(status == 0 && found.ends_with(&shrunk), "{shrunk}");
}

#[test]
fn searches_split_by_seeds_and_merge() {
    let files = [("1..1", "a"), ("2..3", "b")].map(|(seeds, name)| {
        let file = temporary(&format!("split-{name}.json"));
        std::fs::write(&file, with(&core(""), &["hunt", "--json", "--seeds", seeds]).1)
            .expect("a writable folder");
        file.to_string_lossy().into_owned()
    });
    assert_says(
        Some(raft(&["hunt", "--merge", &files[0], &files[1]])),
        0,
        &["nothing found in 3 random scenarios"],
    );
}

#[test]
fn clients_get_answers_and_the_world_knows_the_leader() {
    let scenario = "raft 1;servers 3;clients 2;@1s C1 put x=1;@1s crash leader;@3s C2 get x read-index;@5s end;\
        expect C1 ok;expect C2 ok;expect term 1 at 900ms;expect no-leader at 1001ms;expect no-violation";
    assert_says(Some(with(&core(""), &["check", scenario])), 0, &["5 of 5 hold"]);
}

#[test]
fn a_cluster_that_commits_nothing_after_the_last_fault_is_a_finding() {
    let parts = [
        "In 0 of 1 runs",
        "Progress in 1 runs",
        "S1 has committed nothing new",
        "Not checked without an answered read",
    ];
    assert_says(toy("stuck", "calm", &["soak", "--count", "1"]), 1, &parts);
}

#[test]
fn progress_is_not_demanded_while_a_fault_lasts_or_nobody_writes() {
    let check = |lines: &str| {
        let scenario = format!("raft 1;servers 2;set client-retry 100ms;{lines};@6s end;expect no-violation");
        toy("fair", "calm", &["check", &scenario])
    };
    let load = "@0ms load C1 put every 100ms";
    assert_says(check(load), 1, &["Progress"]);
    assert_says(check("seed 1"), 0, &[]);
    for fault in [
        "crash S1",
        "pause S1",
        "cut S1->S2",
        "set latency 80ms",
        "set fsync 60ms",
        "set loss 50%",
    ] {
        assert_says(check(&format!("{load};@1s {fault}")), 0, &[]);
    }
}

#[test]
fn progress_is_demanded_of_a_majority_that_nobody_disturbs() {
    let check = |faults: &str| {
        let load = "set client-retry 100ms;@0ms load C1 put every 100ms";
        let scenario = format!("raft 1;servers 3;{load};{faults};@6s end;expect no-violation");
        toy("minority", "calm", &["check", &scenario])
    };
    for faults in [
        "@1s crash S1",
        "@1s pause S1",
        "@1s partition S1 | S2 S3",
        "@1s crash S1;@5500ms restart S1",
    ] {
        assert_says(check(faults), 1, &["Progress", "S2 and S3 form a majority"]);
    }
    for faults in [
        "@1s crash S1 S2",
        "@1s crash S1;@1s cut S2->S3",
        "@1s cut S1->S2;@1s cut S2->S1",
        "@1s cut S2->S1;@1s cut S3->S1",
        "@1s crash S1;@1s stall S2 4900ms",
        "@1s crash S1;@1s hold message S2->S3",
        "@1s crash S1;@1s set latency S2->S3 4s;@1100ms set latency 1ms",
    ] {
        assert_says(check(faults), 0, &[]);
    }
}

#[test]
fn two_servers_that_stay_pre_candidates_are_found() {
    let soak = ["soak", "--seed", "258", "--count", "1"];
    let parts = ["Progress in 1 runs", "Nobody leads", "form a majority"];
    assert_says(Some(with(&core("pre-vote-answered"), &soak)), 1, &parts);
    let parts = ["In 1 of these, a minority stayed down"];
    assert_says(Some(with(&core("with-pre-vote"), &soak)), 0, &parts);
}

#[test]
fn a_cluster_that_begins_with_a_snapshot_loses_no_check() {
    let verdict = |habit| with(&core(habit), &["hunt", "--seeds", "1..6"]);
    assert_eq!(verdict("from-snapshot"), verdict(""));
    let broken = core("from-snapshot up-to-date-vote");
    assert_says(
        Some(with(&broken, &["check", LOST_WRITE])),
        1,
        &["StateMachineSafety"],
    );
}

#[test]
fn a_read_is_stale_only_if_it_misses_a_write() {
    let reads = "raft 1;set reads read-index;set contact random;@0ms load C1 get every 20ms;@1s end;expect no-violation";
    for habit in ["reads-skip-no-ops", "local-reads"] {
        assert_says(
            Some(with(&core(habit), &["check", reads])),
            0,
            &["No read could be stale"],
        );
    }
    let (status, found) = with(&core("local-reads"), &["hunt"]);
    let parts = [
        "# ReadFreshness at ",
        "A client knew of entry ",
        ", `put ",
        "load C1 put",
    ];
    assert_says(Some((status, found)), 1, &parts);
}

#[test]
fn a_find_that_passes_with_other_timing_is_found_again_with_other_seeds() {
    let (changed, repaired) = (core("up-to-date-vote other-timing"), core("other-timing"));
    let parts = [
        "1 of 1 hold",
        "Not checked: seeds other than ",
        "`raft hunt --program",
    ];
    assert_says(Some(with(&changed, &["check", LOST_WRITE])), 0, &parts);
    assert_says(
        Some(with(&changed, &["hunt", LOST_WRITE])),
        1,
        &["StateMachineSafety"],
    );
    assert_says(
        Some(with(&repaired, &["hunt", LOST_WRITE, "--seeds", "1..10"])),
        0,
        &[],
    );
}

#[test]
fn a_library_with_leases_can_do_without_pauses() {
    let soak = |mode| toy("pauses", mode, &["soak", "--seed", "19", "--count", "1"]).map(|(_, text)| text);
    let Some((without, with)) = soak("no-pauses").zip(soak("needs-no-pauses")) else {
        return;
    };
    assert!(
        without.contains("No random scenario pauses") && !without.contains("Panic"),
        "{without}"
    );
    assert!(with.contains("a late tick"), "{with}");
}

#[test]
fn a_note_says_what_it_can_cost_and_fails_nothing() {
    let (adapter, split) = (
        core("forgets-lost-votes"),
        "raft 1;seed 2;set latency 50ms;@1s end;expect no-violation",
    );
    let parts = ["Note ", "Why it is safe: ", "What it can cost: "];
    for command in [
        &["run", split][..],
        &["check", split],
        &["hunt", split, "--seeds", "2..2"],
    ] {
        assert_says(Some(with(&adapter, command)), 0, &parts);
    }
    for command in [
        &["run", "--json", split][..],
        &["hunt", "--json", split, "--seeds", "2..2"],
    ] {
        let json: Value = serde_json::from_str(&with(&adapter, command).1).expect("JSON");
        assert_eq!(
            [&json["gravity"], &json["notes"][0]["rule"]],
            ["note", "vote-stands"]
        );
    }
}

#[test]
fn a_merge_keeps_the_graver_find_although_it_is_longer() {
    let result = |property: &str, gravity: &str, commands: u32| {
        let file = temporary(&format!("merge-{gravity}.json"));
        let json = serde_json::json!({"program": "p", "property": property, "harm": property, "commands": commands,
            "fewest": false, "scenario": "raft 1", "worlds": 1, "work": 1, "gravity": gravity, "notes": []});
        std::fs::write(&file, json.to_string()).expect("a writable folder");
        file.to_string_lossy().into_owned()
    };
    let (step, violation) = (
        result("vote-stands", "wrong-step", 1),
        result("ElectionSafety", "violation", 9),
    );
    for [one, other] in [[&step, &violation], [&violation, &step]] {
        assert_says(
            Some(raft(&["hunt", "--merge", one, other])),
            1,
            &["9 commands: ElectionSafety"],
        );
    }
}

#[test]
fn a_run_prints_the_entries_that_differ() {
    let run = with(&core("up-to-date-vote"), &["run", LOST_WRITE]);
    assert_says(
        Some(run),
        0,
        &["At index 6, S3 has `barrier` of term 2, and S2 has `put y=5 (C1.32)` of term 1."],
    );
}

#[test]
fn a_run_prints_the_messages_of_a_time() {
    let scenario = "raft 1;servers 2;set latency 10ms;set fsync 1ms;@120ms crash S2;@300ms end";
    let arguments = ["run", "--messages", "--from", "100ms", "--to", "160ms", scenario];
    let lines = "   101.135 ms  S2 sends count #3 to S1: 2
   101.164 ms  S1 sends count #2 to S2: 2
   111.135 ms  S1 gets count #3 from S2
   111.164 ms  S2 gets count #2 from S1
   120.000 ms  S2 crashes
   151.164 ms  S1 sends count #4 to S2 (down): 3
the command line: ";
    let Some((_, text)) = toy("messages", "calm", &arguments) else {
        return;
    };
    assert!(text.starts_with(lines), "{text}");
}

#[test]
fn a_check_says_what_it_has_not_judged_and_a_soak_needs_a_run() {
    let parts = ["1 of 1 hold", "Not checked without `vote`: OneVotePerTerm"];
    assert_says(toy("unjudged", "calm", &["check", SNAPSHOT]), 0, &parts);
    assert_says(
        toy("unjudged", "calm", &["soak", "--count", "0"]),
        2,
        &["at least 1"],
    );
}

#[test]
fn a_power_failure_loses_a_write_that_is_not_on_disk_and_a_crash_does_not() {
    for (fault, term) in [("power-off", 1), ("crash", 2)] {
        let scenario = format!(
            "raft 1;servers 2;set fsync 20ms;@110ms {fault} S1;@115ms restart S1;@150ms end;expect term {term} on S1;expect no-violation"
        );
        assert_says(toy("power", "calm", &["check", &scenario]), 0, &["2 of 2 hold"]);
    }
}

#[test]
fn a_library_gets_ordered_connections_only_if_it_asks() {
    // The toy never commits, so there is always a finding.
    let soak = |mode| toy("order", mode, &["soak", "--count", "6"]).map(|(_, text)| text);
    let Some((ordered, unordered)) = soak("ordered").zip(soak("needs-order")) else {
        return;
    };
    assert!(
        ordered.contains("Progress in 6 runs") && !ordered.contains("Panic"),
        "{ordered}"
    );
    assert!(unordered.contains("a message out of order"), "{unordered}");
}

#[test]
fn a_panic_an_exit_and_a_flood_are_findings_that_name_the_event() {
    let check = |mode| toy("findings", mode, &["check", SNAPSHOT]);
    assert_says(
        check("panic"),
        1,
        &["Panic: the library panicked: no snapshots [2J", AT_SNAPSHOT],
    );
    assert_says(
        check("exit"),
        1,
        &["ended without an answer", AT_SNAPSHOT, "out of luck"],
    );
    let flood = "raft 1;servers 3;set latency 1ms;@200ms end;expect no-violation";
    assert_says(
        toy("findings", "flood", &["check", flood]),
        1,
        &["floods the network", r#""event":"Message""#],
    );
}

#[test]
fn an_adapter_that_breaks_the_protocol_gets_a_sentence_that_names_the_event() {
    for (mode, sentence) in [
        ("chance", "Runs must be deterministic"),
        ("[1]", "expected a JSON object"),
        (r#"{"sned":[]}"#, "unknown field `sned`, expected one of"),
        (r#"{"wake":120}"#, "wake must be later than now"),
        (
            r#"{"send":[{"to":4,"label":"x","body":0}]}"#,
            "there is no other server 4",
        ),
        (r#"{"reads":[[7,0]]}"#, "S2 has not received read 7"),
        (r#"{"state":{"term":1}}"#, "missing field `role`"),
        (r#"{"state":{"term":1,"role":"boss","commit":0}}"#, "boss"),
        (
            r#"{"state":{"term":1,"role":"leader","commit":0,"log":[7,"x"]}}"#,
            "log",
        ),
    ] {
        assert_says(
            toy("nonsense", mode, &["check", SNAPSHOT]),
            2,
            &[sentence, AT_SNAPSHOT],
        );
    }
}

#[test]
fn an_adapter_that_hangs_is_stopped() {
    // Unlike Python, it starts within the time on a busy machine.
    let start = r#"{"electionTimeout":100,"state":{"term":0,"role":"follower","commit":0}}"#;
    let file = temporary("hangs.sh");
    let script = format!(
        "while read line; do case $line in *Snapshot*) exec sleep 600;; *) echo '{start}';; esac; done"
    );
    std::fs::write(&file, script).expect("a writable folder");
    let result = raft(&[
        "check",
        "--timeout",
        "2",
        "--program",
        &format!("sh {}", quoted(&file)),
        SNAPSHOT,
    ]);
    assert_says(Some(result), 2, &["no answer within 2 s", AT_SNAPSHOT]);
}

#[test]
fn what_a_library_would_ignore_is_refused() {
    for (line, word) in [
        ("@1s timeout S1", "`timeout`"),
        ("@1s remove S1", "members"),
        ("expect state x=1", "`expect`"),
        ("off one-vote", "`off one-vote`"),
        ("@1s set heartbeat 10ms", "`set heartbeat 10ms`"),
    ] {
        let result = with(&core(""), &["check", &format!("raft 1;{line}")]);
        assert_says(Some(result), 2, &["a run with a library cannot have", word]);
    }
    let stages = python("for-stages.py", include_str!("../../../../examples/own/raft.py"));
    assert_says(
        stages.map(|program| with(&program, &["hunt"])),
        2,
        &["raft own --program"],
    );
}
