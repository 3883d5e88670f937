//! Each command from the user's side: its output, its exit status and its errors.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Output, Stdio};

const SCENARIO: &str = "\
raft 1
title One value
seed 4
@0ms timeout S2
@400ms C1 put x=1
@900ms end
expect leader S2
expect state x=1
";

#[test]
fn run_prints_roles_state_and_the_fingerprint() {
    let output = raft(&["run", "-"], SCENARIO);
    let text = stdout(&output);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    assert!(text.starts_with("One value\n  900 ms simulated, "), "{text}");
    let s2 = text
        .lines()
        .find(|line| line.starts_with("  S2 "))
        .expect("a line for S2");
    assert!(s2.contains("leader") && s2.ends_with("x=1"), "{s2}");
    assert!(text.contains("no property violated"), "{text}");
}

#[test]
fn a_closed_standard_output_ends_the_process_silently() {
    let mut child = Command::new(env!("CARGO_BIN_EXE_raft"))
        .args(["run", "--ladder", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("raft");
    drop(child.stdout.take());
    let mut stdin = child.stdin.take().expect("standard input");
    stdin.write_all(SCENARIO.as_bytes()).expect("it reads");
    drop(stdin);
    let output = child.wait_with_output().expect("raft ends");
    assert_eq!((stderr(&output).as_str(), output.status.code()), ("", Some(141)));
}

#[test]
fn run_prints_json_with_the_documented_fields_and_the_same_fingerprint() {
    let text = stdout(&raft(&["run", "-"], SCENARIO));
    let json: serde_json::Value =
        serde_json::from_str(&stdout(&raft(&["run", "--json", "-"], SCENARIO))).expect("one JSON object");
    assert_eq!(json["title"], "One value");
    assert_eq!(json["simulated_us"], 900_000);
    assert_eq!(json["violations"], serde_json::json!([]));
    let s2 = &json["servers"][1];
    assert_eq!(
        (&s2["id"], &s2["status"], &s2["role"]),
        (&"S2".into(), &"up".into(), &"leader".into())
    );
    assert_eq!(s2["state"], serde_json::json!({ "x": "1" }));
    let fingerprint = json["fingerprint"].as_str().expect("text");
    assert!(fingerprint.len() == 16 && text.contains(fingerprint));
    let figures = &json["figures"];
    assert_eq!(
        (&figures["elections"], &figures["committed_entries"]),
        (&1.into(), &2.into())
    );
    let ms = figures["longest_write_gap_us"].as_u64().expect("a number") / 1000;
    assert!(text.contains(&format!("acknowledged write {ms} ms")), "{text}");
}

#[test]
fn a_large_cluster_is_summarized() {
    let scenario = "raft 1;servers 101;seed 7;@1s crash S10;@2s end";
    let text = stdout(&raft(
        &["run", "--ladder", "--from", "1s", "--to", "1s", scenario],
        "",
    ));
    assert!(text.contains("S10 crashes"), "{text}");
    assert!(text.contains("\n  S5         leader "), "{text}");
    assert!(text.contains("\n  99 like S1 follower "), "{text}");
    assert!(text.contains("\n  S10        crashed "), "{text}");
}

#[test]
fn the_ladder_shows_only_the_chosen_time() {
    let output = raft(
        &["run", "--ladder", "--from", "0.4s", "--to", "500ms", "-"],
        SCENARIO,
    );
    let text = stdout(&output);
    let (ladder, rest) = text.split_once("\n\n").expect("a diagram and a report");
    assert!(
        ladder
            .lines()
            .nth(1)
            .is_some_and(|line| line.contains("S5") && line.contains("C1"))
    );
    assert!(
        ladder.contains("C1 put x=1: ok") && ladder.contains("commits 2"),
        "{ladder}"
    );
    assert!(!ladder.contains("stands for term"), "that was before 400 ms");
    assert_eq!(
        rest,
        stdout(&raft(&["run", "-"], SCENARIO)),
        "the diagram does not change the result"
    );
}

#[test]
fn run_prints_json_with_the_reads_of_each_mode() {
    let scenario = "raft 1;seed 4;@400ms C1 put x=1;@600ms C1 get x;@700ms C1 get y lease;@900ms end";
    let json = stdout(&raft(&["run", "--json", scenario], ""));
    let json: serde_json::Value = serde_json::from_str(&json).expect("one JSON object");
    let reads = json["reads"].as_object().expect("an object");
    assert_eq!(reads.keys().collect::<Vec<_>>(), ["lease", "log"]);
    for mode in reads.values() {
        let p50 = mode["p50_us"].as_u64().expect("a time");
        assert!((10_000..200_000).contains(&p50), "{mode}");
        let expected = serde_json::json!({
            "asked": 1, "ok": 1, "failed": 0, "unknown": 0, "p50_us": p50, "p99_us": p50, "stale": 0,
        });
        assert_eq!(*mode, expected);
    }
}

#[test]
fn reads_compares_the_ways_to_read() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios/four-ways-to-read.raft");
    let file = file.to_str().expect("a plain path");
    let text = stdout(&raft(&["reads", file], ""));
    let ways: Vec<&str> = text
        .lines()
        .skip(3)
        .take(5)
        .filter_map(|line| line.split_whitespace().next())
        .collect();
    assert_eq!(
        ways,
        ["stale", "leader-local", "lease", "read-index", "log"],
        "{text}"
    );
    assert!(text.contains("although put "), "{text}");
    assert!(text.lines().all(|line| line.chars().count() <= 120), "{text}");

    let json = stdout(&raft(&["reads", "--json", file], ""));
    let json: serde_json::Value = serde_json::from_str(&json).expect("one JSON object");
    assert_eq!(
        (&json["atUs"], &json["endUs"]),
        (&6_000_000.into(), &6_000_000.into())
    );
    let local = &json["ways"][1];
    assert_eq!(local["mode"], "leader-local");
    assert_eq!(
        local["stale"],
        local["staleReads"].as_array().expect("a list").len()
    );
}

#[test]
fn the_trace_has_every_event_in_order() {
    let file = std::env::temp_dir().join(format!("raft-trace-{}.jsonl", std::process::id()));
    let path = file.to_str().expect("a plain path");
    let with = stdout(&raft(&["run", "--trace", path, "-"], SCENARIO));
    assert_eq!(
        with,
        stdout(&raft(&["run", "-"], SCENARIO)),
        "the trace does not change the result"
    );
    let lines = std::fs::read_to_string(&file).expect("the trace");
    std::fs::remove_file(&file).expect("it was there");
    let events: Vec<serde_json::Value> = lines
        .lines()
        .map(|line| serde_json::from_str(line).expect("JSON"))
        .collect();
    assert!(with.contains(&format!(", {} events, ", events.len())), "{with}");
    for (i, event) in events.iter().enumerate() {
        assert_eq!(event["seq"], i);
        assert!(
            event["cause"].as_u64().is_none_or(|cause| cause < i as u64),
            "a cause has a smaller number: {event}"
        );
    }
    assert_eq!(events[0]["event"]["type"], "Began");
    assert_eq!(events[events.len() - 1]["event"]["type"], "Ended");
}

#[test]
fn the_program_knows_the_scenarios_of_the_playground() {
    let file = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../scenarios/broken/one-vote.raft"
    );
    let fingerprint = |name: &str| {
        let output = stdout(&raft(&["run", name], ""));
        let (_, fingerprint) = output.rsplit_once("fingerprint ").expect("a fingerprint");
        fingerprint.to_owned()
    };
    assert_eq!(fingerprint("broken/one-vote"), fingerprint(file));
}

#[test]
fn a_scenario_can_be_an_argument_or_a_link() {
    let line = SCENARIO.trim_end().replace('\n', ";");
    let link = format!("https://example.org/#{}", line.replace(' ', "%20"));
    let signs = format!(
        "raft+1/{}/at=5ms/is=",
        line["raft 1;".len()..]
            .replace(' ', "+")
            .replace(";@", "/")
            .replace(';', "/")
    );
    let file = stdout(&raft(&["run", "-"], SCENARIO));
    for output in [
        raft(&["run", &line], ""),
        raft(&["run", &link], ""),
        raft(&["run", &signs], ""),
        raft(&["run", "-"], &link),
    ] {
        assert_eq!(stdout(&output), file, "{}", stderr(&output));
    }
}

#[test]
fn check_passes_when_all_expectations_hold() {
    let output = raft(&["check", "-"], SCENARIO);
    assert_eq!(output.status.code(), Some(0));
    assert_eq!(
        stdout(&output),
        "✓ standard input: 2 of 2 hold\n2 passed, 0 failed\n"
    );
}

#[test]
fn check_fails_and_explains_a_broken_expectation() {
    let output = raft(
        &["check", "-"],
        &SCENARIO.replace("expect state x=1", "expect state x=2"),
    );
    assert_eq!(output.status.code(), Some(1));
    let text = stdout(&output);
    assert!(
        text.contains("expect state x=2 does not hold: S1 has state x=1"),
        "{text}"
    );
    assert!(text.ends_with("1 passed, 1 failed\n"), "{text}");
}

#[test]
fn a_folder_without_scenarios_stands_for_its_subfolders() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    let output = raft(&["check", folder.to_str().expect("a plain path")], "");
    assert!(output.status.success(), "{}", stderr(&output));
    let told = stdout(&output);
    assert!(told.contains("01-consensus/scenario.raft"), "{told}");
    assert!(told.contains("18-two-phase-commit/scenario.raft"), "{told}");
}

#[test]
fn check_finds_every_scenario_below_a_folder() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("nested-scenarios");
    std::fs::create_dir_all(folder.join("a/b")).expect("a folder");
    for (file, term) in [("top.raft", 0), ("a/b/deep.raft", 9)] {
        std::fs::write(folder.join(file), format!("raft 1;@1ms end;expect term {term}")).expect("a file");
    }
    let told = stdout(&raft(&["check", folder.to_str().expect("a plain path")], ""));
    assert!(told.contains("deep.raft: 0 of 1 hold"), "{told}");
    assert!(told.ends_with("1 passed, 1 failed\n"), "{told}");
}

#[test]
fn every_committed_scenario_holds() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios");
    let output = raft(&["check", folder.to_str().expect("a plain path")], "");
    assert_eq!(
        output.status.code(),
        Some(0),
        "{}{}",
        stdout(&output),
        stderr(&output)
    );
}

#[test]
fn hunt_prints_a_scenario_that_violates_the_property() {
    let output = raft(&["hunt", "--off", "log-check", "--seeds", "1..300"], "");
    let text = stdout(&output);
    assert_eq!(output.status.code(), Some(0), "{text}");
    assert!(
        text.starts_with("# ")
            && text.contains(": LogMatching is violated\nraft 1\ntitle Without log-check: ")
    );
    assert!(stdout(&raft(&["check", "-"], &text)).ends_with("1 passed, 0 failed\n"));
}

#[test]
fn results_of_hunts_can_be_combined() {
    let hunt = |seeds| {
        let arguments = ["hunt", "--off", "up-to-date-vote", "--json", "--seeds", seeds];
        stdout(&raft(&arguments, ""))
    };
    let (one, two) = (hunt("1..40"), hunt("41..80"));
    let merged = stdout(&raft(&["hunt", "--merge", "--json", "-"], &format!("{one}{two}")));
    let [one, two, merged] = [one, two, merged].map(|text| {
        let json: serde_json::Value = serde_json::from_str(&text).expect("one JSON object");
        json
    });
    let number = |json: &serde_json::Value, field: &str| json[field].as_u64().expect("a number");
    assert_eq!(number(&merged, "worlds"), 80);
    let best = number(&one, "commands").min(number(&two, "commands"));
    assert_eq!(number(&merged, "commands"), best);
    assert_eq!(merged["property"], "LeaderCompleteness");
}

#[test]
fn hunt_says_that_nothing_breaks_a_correct_scenario() {
    let output = raft(&["hunt", "--seeds", "1..20", "-"], SCENARIO);
    assert_eq!(output.status.code(), Some(0));
    assert!(stdout(&output).ends_with(" nothing found in 20 random scenarios\n"));
    let output = raft(&["hunt", "--control", "--seeds", "1..3"], "");
    assert_eq!(output.status.code(), Some(0));
    assert!(stdout(&output).ends_with(": 0 violations\n"));
}

#[test]
fn shrink_prints_a_shorter_scenario_with_the_same_violation() {
    let file = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../scenarios/broken/client-session.raft"
    );
    let shrunk = stdout(&raft(&["shrink", file], ""));
    assert!(shrunk.lines().count() < 14, "{shrunk}");
    let output = raft(&["check", "-"], &shrunk);
    assert_eq!(
        stdout(&output),
        "✓ standard input: 1 of 1 hold\n1 passed, 0 failed\n"
    );
    let output = raft(&["shrink", "-"], SCENARIO);
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(
        stderr(&output),
        "raft: standard input: this run violates no property\n"
    );
}

#[test]
fn soak_prints_how_much_it_ran() {
    let output = raft(&["soak", "--count", "60", "--seed", "5"], "");
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let text = stdout(&output);
    assert!(
        text.starts_with("60 random scenarios (seeds 5 to 64), "),
        "{text}"
    );
    assert!(text.ends_with("  0 violations\n"), "{text}");
}

#[test]
fn determinism_prints_each_run_and_a_branch_of_it() {
    let output = raft(&["determinism", "--count", "3", "--seed", "7"], "");
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let lines = stdout(&output);
    let runs: Vec<serde_json::Value> = lines
        .lines()
        .map(|line| serde_json::from_str(line).expect("JSON"))
        .collect();
    assert_eq!(runs.len(), 3);
    assert_eq!(runs[0]["seed"], 7);
    let again = stdout(&raft(
        &["run", "--json", "-"],
        runs[0]["text"].as_str().expect("text"),
    ));
    assert!(again.contains(runs[0]["fingerprint"].as_str().expect("text")));
    assert_ne!(runs[0]["fingerprint"], runs[0]["branch"]);
}

#[test]
fn unusable_input_gives_one_line_of_error() {
    for (arguments, input, expected) in [
        (
            &["run", "-"][..],
            "raft 1\n@1ms crahs S1\n",
            "line 2, column 6: found \"crahs\"",
        ),
        (&["run", "-"], "raft 9\n", "line 1, column 6: found \"9\""),
        (&["run", "no-such-file.raft"], "", "no-such-file.raft: "),
        (
            &["run"],
            "",
            "expected at least one scenario: a file, a directory, a link, or `-`",
        ),
        (
            &["run", "https://example.org/"],
            "",
            "the command line: line 1, column 21: found nothing, expected a # and a scenario",
        ),
        (
            &["check", "raft%201;serverz%203"],
            "",
            "the command line: line 1, column 8: found \"serverz\"",
        ),
        (
            &["run", "--trace", "x", "../../scenarios"],
            "",
            "--trace takes exactly one scenario, found ",
        ),
        (
            &["dance"],
            "",
            "'dance': expected one of run, check, format, reads, picture, markdown, judge, rules, own, sweep, hunt, shrink, soak, histories, explore, determinism, bench, completions",
        ),
        (
            &["run", "--ladder", "--from", "soon", "-"],
            SCENARIO,
            "'soon' for '--from <TIME>': expected a time such as 1500ms or 1.5s",
        ),
        (
            &["run", "--ladder", "--json", "-"],
            SCENARIO,
            "--ladder prints text and --json prints JSON",
        ),
        (&["run", "--loud"], "", "unexpected argument '--loud'"),
        (
            &["soak", "--count", "many"],
            "",
            "'many' for '--count <N>': expected a whole number from 0 to ",
        ),
    ] {
        let output = raft(arguments, input);
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        let text = stderr(&output);
        let mut lines = text.trim_end().lines();
        assert!(
            lines.next().is_some_and(|line| line.contains(expected)),
            "{arguments:?}: {text}"
        );
        assert!(lines.all(|line| line.starts_with("  help: ")), "{text}");
    }
}

pub(crate) fn raft(arguments: &[&str], input: &str) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_raft"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("raft starts");
    // A command that rejects its arguments ends before it reads this.
    let _ = child.stdin.take().expect("a pipe").write_all(input.as_bytes());
    child.wait_with_output().expect("raft ends")
}

pub(crate) fn stdout(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}

pub(crate) fn stderr(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// A partition separates S1, the leader, from the majority. C2 writes a new value there, and then C1 reads the old value from S1.
const STALE: &str = "\
raft 1
title Old
clients 2
seed 4
set client-timeout 300ms
@0ms timeout S1
@400ms C1 put x=1
@600ms partition S1 S2 C1 | S3 S4 S5 C2
@700ms C1 del x via S1
@1500ms C2 put x=2 via S3
@1900ms C1 get x stale via S1
@2s end
";

#[test]
fn run_tells_a_leader_that_is_cut_off_from_no_leader_and_says_that_the_cluster_has_recovered() {
    let scenario =
        "raft 1;@0s timeout S1;@0s load C1 put after 10ms;@1s partition S1 | S2..S5 C1;@3s heal;@4s end";
    let text = stdout(&raft(&["run", "-"], scenario));
    let before = |words: &str| -> u64 {
        let (before, _) = text.split_once(words).unwrap_or_else(|| panic!("{text}"));
        before.rsplit(' ').next().unwrap().parse().unwrap()
    };
    assert!(before(" ms without a leader") + 100 < before(" ms without a working one"));
    let first_election = before(" ms without a working one") - before(" ms from 1000 ms on");
    assert!((30..60).contains(&first_election), "{text}");
    assert!(text.contains("The cluster has recovered."), "{text}");
}

#[test]
fn run_prints_whether_the_operations_are_linearizable() {
    let text = stdout(&raft(&["run", "-"], SCENARIO));
    assert!(text.ends_with("  the client history is linearizable\n"), "{text}");
    let text = stdout(&raft(&["run", "-"], STALE));
    let said = "  not linearizable: get x stale returned 1 at 19";
    assert!(
        text.contains(said)
            && text.contains("no property violated")
            && text.contains("That violates no property"),
        "{text}"
    );
    for (scenario, verdict) in [(SCENARIO, "yes"), (STALE, "no")] {
        let json: serde_json::Value =
            serde_json::from_str(&stdout(&raft(&["run", "--json", "-"], scenario))).expect("one JSON object");
        assert_eq!(json["linearizable"], verdict);
    }
}

#[test]
fn run_writes_the_history_as_json_lines() {
    let file = std::env::temp_dir().join(format!("raft-history-{}", std::process::id()));
    let name = file.to_str().expect("a plain path");
    let output = raft(&["run", "--history", name, "-"], STALE);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let text = std::fs::read_to_string(&file).expect("a history");
    std::fs::remove_file(&file).expect("it was there");
    let lines: Vec<serde_json::Value> = text
        .lines()
        .map(|line| serde_json::from_str(line).expect("one JSON object a line"))
        .collect();
    let returned = lines[0]["return_us"].as_u64().expect("it returned");
    let first = serde_json::json!({
        "client": "C1", "op": "put", "key": "x", "value": "1", "invoke_us": 400_000, "return_us": returned,
        "outcome": "ok", "result": null,
    });
    let unknown = serde_json::json!({
        "client": "C1", "op": "del", "key": "x", "value": null, "invoke_us": 700_000, "return_us": null,
        "outcome": "unknown", "result": null,
    });
    assert_eq!((&lines[0], &lines[1], lines.len()), (&first, &unknown, 4));
    assert_eq!(
        (&lines[3]["op"], &lines[3]["outcome"], &lines[3]["result"]),
        (&"get".into(), &"ok".into(), &"1".into())
    );
}

#[test]
fn histories_finds_no_disagreement() {
    let output = raft(&["histories", "--count", "2000"], "");
    let text = stdout(&output);
    assert_eq!(output.status.code(), Some(0), "{text}");
    assert!(
        text.starts_with("2000 random histories of one key (seeds 1 to 2000), "),
        "{text}"
    );
    assert!(text.ends_with("  0 disagreements\n"), "{text}");
}

/// The page can save the same two files. `www/test/unit/features/share/export.long.test.ts` compares its output with the same expected files.
#[test]
fn run_writes_the_same_files_as_the_page() {
    let exports = concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/test/exports/run");
    for (option, kind) in [("--trace", "trace"), ("--history", "history")] {
        let file = std::env::temp_dir().join(format!("raft-export-{kind}-{}", std::process::id()));
        let name = file.to_str().expect("a plain path");
        let output = raft(&["run", option, name, &format!("{exports}.raft")], "");
        assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
        let written = std::fs::read_to_string(&file).expect("it was written");
        std::fs::remove_file(&file).expect("it was there");
        let expected = std::fs::read_to_string(format!("{exports}.{kind}.jsonl")).expect("it is committed");
        assert!(
            written == expected,
            "raft run {option} must write {exports}.{kind}.jsonl"
        );
    }
}
