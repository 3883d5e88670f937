//! `raft judge` from the user's side, and the example programs that print a trace.

#[path = "../../../fuzz/src/answers.rs"]
mod answers;
mod labs;
mod samples;

use crate::tools::is_installed;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

const TWO_LEADERS: &str = r#"=== RUN   TestElection
{"s":0,"term":2,"role":"leader"}
connect(2) {1 2}
{"s":1,"term":2,"role":"leader"}
--- FAIL: TestElection (1.2s)
"#;

#[test]
fn the_broken_rule_its_line_and_its_test_are_named() {
    let output = raft(&["judge"], TWO_LEADERS.as_bytes());
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    assert_eq!(output.status.code(), Some(1), "{text}");
    assert!(
        text.starts_with(
            "TestElection: ElectionSafety is violated in line 4
  S1 became leader of term 2, which already had S0 as its leader.
  S0 in line 2: leader, term 2
  S1 before line 4: follower, term 0
  S1 in line 4: leader, term 2
"
        ),
        "{text}"
    );
}

#[test]
fn json_has_the_documented_fields() {
    let output = raft(&["judge", "--json", "-"], TWO_LEADERS.as_bytes());
    let json: serde_json::Value = serde_json::from_slice(&output.stdout).expect("one JSON object");
    assert_eq!(output.status.code(), Some(1));
    assert_eq!(
        (&json["file"], &json["broken_lines"]),
        (&"standard input".into(), &serde_json::json!([]))
    );
    let cluster = &json["clusters"][0];
    assert_eq!(
        (&cluster["name"], &cluster["lines"]),
        (&"TestElection".into(), &2.into())
    );
    assert_eq!(cluster["servers"], serde_json::json!(["0", "1"]));
    let violation = &cluster["violations"][0];
    assert_eq!(
        (&violation["property"], &violation["line"]),
        (&"ElectionSafety".into(), &4.into())
    );
    assert_eq!(
        (&violation["server"], &violation["after"]["term"]),
        (&"S1".into(), &2.into())
    );
    assert_eq!(violation["contradicts"]["line"], 2);
}

#[test]
fn input_without_a_trace_is_an_error_with_an_example() {
    let output = raft(&["judge"], b"ok  raft 0.1s\n");
    let error = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(
        (output.status.code(), output.stdout.as_slice()),
        (Some(2), &b""[..])
    );
    let example = error.split_once("Expected lines such as ").expect("an example").1;
    assert_eq!(
        raft(&["judge"], example.as_bytes()).status.code(),
        Some(0),
        "{example}"
    );
}

#[test]
fn a_broken_line_does_not_hide_the_others() {
    let broken = TWO_LEADERS.replace("connect(2) {1 2}", r#"{"s":0,"term":2,"ro"#);
    let output = raft(&["judge"], broken.as_bytes());
    let error = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.code(), Some(1));
    assert_eq!(
        error,
        "raft: standard input: line 3: expected a complete JSON object\n"
    );
}

#[test]
fn the_page_carries_the_run_and_never_replaces_a_trace() {
    let folder = std::env::temp_dir().join(format!("raft-html-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a writable folder");
    let path = |name| folder.join(name).to_string_lossy().into_owned();
    let (page, trace) = (path("failure.html"), path("output.txt"));
    assert_eq!(raft(&["judge", "--html", &page], b"ok\n").status.code(), Some(2));
    assert!(!Path::new(&page).exists(), "there is no page without a trace");

    std::fs::write(&trace, TWO_LEADERS).expect("a writable file");
    assert_eq!(
        raft(&["judge", &trace, "--html", &page], b"").status.code(),
        Some(1)
    );
    let html = std::fs::read_to_string(&page).expect("the page");
    let packed = html
        .split("data-runs=\"")
        .nth(1)
        .and_then(|rest| rest.split('"').next());
    let packed = data_encoding::BASE64
        .decode(packed.expect("runs").as_bytes())
        .expect("Base64");
    let json = miniz_oxide::inflate::decompress_to_vec_zlib(&packed).expect("compressed data");
    let files: serde_json::Value = serde_json::from_slice(&json).expect("JSON");
    let run = &files[0]["runs"][0];
    assert_eq!(
        (&run["findings"][0]["step"], &run["steps"][1]["line"]),
        (&1.into(), &4.into())
    );

    let refused = raft(&["judge", "--html", &trace], b"");
    assert!(String::from_utf8_lossy(&refused.stderr).contains("--html would replace"));
    assert_eq!(std::fs::read_to_string(&trace).expect("the trace"), TWO_LEADERS);
    let _ = std::fs::remove_dir_all(folder);
}

#[test]
fn a_compressed_file_is_read_as_far_as_it_is_whole() {
    let mut packer = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    packer.write_all(TWO_LEADERS.as_bytes()).expect("memory");
    let packed = packer.finish().expect("memory");
    assert_eq!(
        raft(&["judge"], &packed),
        raft(&["judge"], TWO_LEADERS.as_bytes())
    );
    let cut = raft(&["judge"], &packed[..packed.len() - 4]);
    assert_eq!(cut.status.code(), Some(2));
    assert!(text(&cut.stderr).contains("expected a complete gzip file"));
    assert!(
        text(&cut.stdout)
            .contains("a rule is broken, and a test failed, and the rest of the file was not read")
    );
}

#[test]
fn a_failed_test_has_a_status_of_its_own_and_is_shown_with_its_cluster() {
    let failing = r#"=== RUN   TestCommit
{"s":0,"term":1,"role":"leader","commit":1,"log":[[1,"a"]]}
{"s":1,"term":1,"role":"follower","commit":0,"log":[[1,"a"]]}
    commit_test.go:3: S1 applies nothing
--- FAIL: TestCommit (2.0s)
"#;
    let output = raft(&["judge"], failing.as_bytes());
    assert_eq!(output.status.code(), Some(3));
    for part in [
        "TestCommit: The test failed in line 4\n  |     commit_test.go:3: S1 applies nothing\n",
        "    S1: follower, term 1, log 1: [1 a]\n",
        "S1 has the entries and stays at commit index 0.",
        "no broken rule in this run, but a test failed\n",
        "Not checked without `vote`: OneVotePerTerm, vote-stands, leader-has-votes\n",
    ] {
        assert!(
            text(&output.stdout).contains(part),
            "{part} in {}",
            text(&output.stdout)
        );
    }
    let output = raft(&["judge", "--json"], failing.as_bytes());
    let json: serde_json::Value = serde_json::from_slice(&output.stdout).expect("only JSON");
    let (cluster, failure) = (&json["clusters"][0], &json["clusters"][0]["failure"]);
    assert_eq!(
        (output.status.code(), &json["verdict"]),
        (Some(3), &"failed".into())
    );
    assert_eq!(
        (&failure["line"], &failure["servers"][1]["state"]["commit"]),
        (&4.into(), &0.into())
    );
    assert_eq!(
        (&cluster["checked"][0], &cluster["not_checked"][0]["needs"]),
        (&"ElectionSafety".into(), &"`vote`".into())
    );
}

#[test]
fn what_was_not_judged_has_that_status_too_and_a_flag_answers_a_question() {
    let line = r#"{"s":0,"term":2,"role":"leader"}"#;
    let broken = raft(&["judge"], format!("{line}\n{}", &line[..20]).as_bytes());
    assert_eq!(broken.status.code(), Some(3));
    assert!(
        text(&broken.stdout).contains("no broken rule in this run, but 1 line could not be read in full")
    );
    let numbered = format!("{line}\n{}", line.replace(":0", ":1")).replace(r#""leader""#, "2");
    let asked = raft(&["judge"], numbered.as_bytes());
    assert!(text(&asked.stdout).contains("--read leader=2"));
    let answered = raft(&["judge", "--read", "leader=2"], numbered.as_bytes());
    assert_eq!((asked.status.code(), answered.status.code()), (Some(3), Some(1)));
    let wrong = raft(&["judge", "--read", "fast"], b"");
    assert!(
        text(&wrong.stderr).contains("expected leader=NUMBER"),
        "{}",
        text(&wrong.stderr)
    );
}

#[test]
fn text_from_a_trace_cannot_control_the_terminal() {
    let trace = r#"{"s":"a\u001b[2J\u009b","term":2,"role":"leader","log":[[2,"\r\u202e"]]}
{"s":"b\nno broken rule","term":2,"role":"leader","commit":"\u0007"}
panic: "#;
    for arguments in [&["judge"][..], &["judge", "--json"]] {
        let output = raft(arguments, format!("{trace}\x1b]0;title\x07").as_bytes());
        let all = text(&output.stdout) + &text(&output.stderr);
        assert!(
            !all.contains(|c: char| c.is_control() && c != '\n' || c == '\u{202e}'),
            "{all:?}"
        );
        assert!(
            all.contains(r"a\u001b[2J\u009b") && all.contains(r"b\nno broken rule"),
            "{all}"
        );
    }
}

#[test]
fn the_files_of_one_cluster_are_judged_together_and_a_huge_one_is_refused() {
    let folder = std::env::temp_dir().join(format!("raft-files-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a writable folder");
    let [first, second] = [1, 2].map(|server| {
        let path = folder.join(format!("{server}.log"));
        std::fs::write(&path, format!(r#"{{"s":{server},"term":2,"role":"leader"}}"#))
            .expect("a writable file");
        path.to_string_lossy().into_owned()
    });
    let output = raft(&["judge", "--json", &first, &second], b"");
    let objects: Vec<serde_json::Value> = (text(&output.stdout).lines())
        .map(|line| serde_json::from_str(line).expect("JSON"))
        .collect();
    let violation = &objects[1]["clusters"][0]["violations"][0];
    assert_eq!((output.status.code(), objects.len()), (Some(1), 2));
    assert_eq!(
        (&violation["line"], &violation["contradicts"]["file"]),
        (&1.into(), &first.as_str().into())
    );

    let without_content = std::fs::File::create(&first).expect("a writable file");
    without_content
        .set_len(1_000_000_001)
        .expect("a file with a hole");
    let refused = raft(&["judge", &first], b"");
    let _ = std::fs::remove_dir_all(folder);
    assert_eq!(refused.status.code(), Some(2));
    assert!(text(&refused.stderr).contains("expected at most 1000 MB"));
}

/// `examples/trace/lab` has the mutex for the labs, and a small Raft that uses it.
#[test]
fn the_mutex_for_the_labs_prints_a_trace() {
    if !is_installed("go") {
        return;
    }
    let lab = |bug: &str, tests: &str| {
        let mut go = Command::new("go");
        go.args(["test", "-v", "-vet=off", "-count=1", "-run", tests]);
        let printed = go
            .env("BUG", bug)
            .current_dir(examples().join("lab"))
            .output()
            .expect("go runs");
        let judged = raft(&["judge"], &printed.stdout);
        (
            judged.status.code(),
            text(&judged.stdout) + &text(&printed.stderr),
        )
    };
    let cases = [
        (
            "",
            "Test",
            0,
            "no broken rule in these 2 runs\nChecked: ElectionSafety, LeaderAppendOnly",
        ),
        ("erases-vote", "TestAgreement", 1, "vote-stands is broken"),
        (
            "never-commits",
            "TestAgreement",
            3,
            "at commit index 0. A follower takes",
        ),
    ];
    for (bug, tests, status, part) in cases {
        let (found, text) = lab(bug, tests);
        assert!(found == Some(status) && text.contains(part), "{bug}: {text}");
    }
}

#[test]
fn text_from_a_program_cannot_control_the_terminal() {
    let path = std::env::temp_dir().join(format!("raft-escape-{}.js", std::process::id()));
    let program = r"function ElectionTimeout(me) { console.log('\x1b[2J'); throw new Error('\x1b[31m'); }";
    std::fs::write(&path, program).expect("a writable folder");
    let output = raft(&["own", &path.to_string_lossy(), "--stage", "1"], b"");
    let _ = std::fs::remove_file(path);
    let all = text(&output.stdout) + &text(&output.stderr);
    assert!(
        !all.contains('\x1b') && all.contains(r"\u001b[2J") && all.contains(r"\u001b[31m"),
        "{all}"
    );
}

#[test]
fn no_seed_of_the_fuzzer_crashes_the_reader_of_answers() {
    for entry in std::fs::read_dir(examples().join("../../fuzz/seeds/answers")).expect("a folder") {
        answers::read(&std::fs::read(entry.expect("an entry").path()).expect("a file"));
    }
}

/// The examples are the same program in several languages, so they print the same steps.
#[test]
fn the_examples_print_traces() {
    let folder = std::env::temp_dir().join(format!("raft-trace-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a writable folder");
    let binary = folder.join("raft-example");
    let binary = binary.to_str().expect("a path");
    let compiled = run("rustc", &["-o", binary, "raft.rs"]);
    assert!(compiled.status.success(), "raft.rs compiles");
    // Each with the program that compiles it.
    let programs: [(&str, &[&str], &str); 4] = [
        (binary, &[], "rustc"),
        ("go", &["run", "raft.go"], "go"),
        ("java", &["Raft.java"], "javac"),
        ("python3", &["raft.py"], "python3"),
    ];
    for (program, arguments, compiler) in programs {
        if !is_installed(compiler) {
            continue;
        }
        let trace = |mode| run(program, &[arguments, &[mode]].concat());
        let (correct, broken) = (trace("correct"), trace("broken"));
        let error = String::from_utf8_lossy(&correct.stderr).into_owned();
        assert!(correct.status.success(), "{program}: {error}");
        let judged = raft(&["judge"], &correct.stdout);
        let text = String::from_utf8_lossy(&judged.stdout).into_owned();
        assert_eq!(judged.status.code(), Some(0), "{program}: {text}");
        assert!(
            text.starts_with("standard input: 355 lines of traces, no broken rule"),
            "{program}: {text}"
        );
        let on_page = include_bytes!("../../../www/tools/judge/example.ndjson");
        assert!(
            program != "python3" || broken.stdout.starts_with(on_page),
            "the page's example is what raft.py prints"
        );
        let judged = raft(&["judge"], &broken.stdout);
        let text = String::from_utf8_lossy(&judged.stdout).into_owned();
        assert_eq!(judged.status.code(), Some(1), "{program}: {text}");
        assert!(
            text.starts_with("LeaderCompleteness is violated in line 79\n"),
            "{program}: {text}"
        );
    }
    let _ = std::fs::remove_dir_all(folder);
}

/// Runs a program in the folder of the examples.
fn run(program: &str, arguments: &[&str]) -> Output {
    Command::new(program)
        .args(arguments)
        .current_dir(examples())
        .output()
        .expect("the program starts")
}

fn examples() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../examples/trace")
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

fn raft(arguments: &[&str], input: &[u8]) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_raft"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("raft");
    let mut stdin = child.stdin.take().expect("standard input");
    stdin.write_all(input).expect("it reads");
    drop(stdin);
    child.wait_with_output().expect("raft ends")
}
