//! `raft judge` from the user's side, and the example programs that print a trace.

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
        (&run["failures"][0]["step"], &run["steps"][1]["line"]),
        (&1.into(), &4.into())
    );

    let refused = raft(&["judge", "--html", &trace], b"");
    assert!(String::from_utf8_lossy(&refused.stderr).contains("--html would replace"));
    assert_eq!(std::fs::read_to_string(&trace).expect("the trace"), TWO_LEADERS);
    let _ = std::fs::remove_dir_all(folder);
}

#[test]
fn a_compressed_file_is_recognised() {
    let output = raft(&["judge"], b"\x1f\x8b\x08");
    assert!(String::from_utf8_lossy(&output.stderr).contains("gzip -dc FILE | raft judge"));
}

/// The examples are the same program in several languages, so they print the same steps.
#[test]
fn the_examples_print_traces() {
    let folder = std::env::temp_dir().join(format!("raft-trace-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a writable folder");
    let binary = folder.join("raft-example");
    let binary = binary.to_str().expect("a path");
    let compiled = run("rustc", &["-o", binary, "raft.rs"]);
    assert!(
        compiled.is_some_and(|output| output.status.success()),
        "raft.rs compiles"
    );
    // Each with the program that compiles it.
    let programs: [(&str, &[&str], &str); 4] = [
        (binary, &[], "rustc"),
        ("go", &["run", "raft.go"], "go"),
        ("java", &["Raft.java"], "javac"),
        ("python3", &["raft.py"], "python3"),
    ];
    for (program, arguments, compiler) in programs {
        let trace = |mode| run(program, &[arguments, &[mode]].concat());
        let compiles = run(compiler, &["--help"]).is_some();
        let (true, Some(correct), Some(broken)) = (compiles, trace("correct"), trace("broken")) else {
            eprintln!("skipped: {compiler} is not installed");
            continue;
        };
        let error = String::from_utf8_lossy(&correct.stderr).into_owned();
        assert!(correct.status.success(), "{program}: {error}");
        let judged = raft(&["judge"], &correct.stdout);
        let text = String::from_utf8_lossy(&judged.stdout).into_owned();
        assert_eq!(judged.status.code(), Some(0), "{program}: {text}");
        assert!(
            text.starts_with("standard input: 355 lines of traces, no broken rule"),
            "{program}: {text}"
        );
        let on_page = include_bytes!("../../../www/pages/judge/example.ndjson");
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

/// Runs a program in the folder of the examples. `None` if it is not installed.
fn run(program: &str, arguments: &[&str]) -> Option<Output> {
    let folder: PathBuf = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../examples/trace");
    Command::new(program)
        .args(arguments)
        .current_dir(folder)
        .output()
        .ok()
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
