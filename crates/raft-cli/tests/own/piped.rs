//! `raft own --program`: the examples, and programs that do not keep to the protocol.

use super::{LAST, raft, temporary};
use crate::tools::is_installed;
use serde_json::Value;
use std::path::Path;

const PYTHON: &str = include_str!("../../../../examples/own/raft.py");

pub(super) fn quoted(file: &Path) -> String {
    shlex::try_quote(&file.to_string_lossy())
        .expect("a path")
        .into_owned()
}

/// The command that runs a script.
fn script(interpreter: &str, name: &str, text: &str) -> String {
    let file = temporary(name);
    std::fs::write(&file, text).expect("a writable folder");
    format!("{interpreter} {}", quoted(&file))
}

pub(super) fn python(name: &str, text: &str) -> Option<String> {
    is_installed("python3").then(|| script("python3", name, text))
}

/// Runs a program that may take its time, because the machine may be busy.
fn own(command: &str, flags: &[&str]) -> (i32, String) {
    raft(&[&["own", "--timeout", "120", "--program", command], flags].concat())
}

#[test]
fn the_rust_example_passes_every_stage() {
    let rust = Path::new(env!("CARGO_BIN_EXE_raft")).with_file_name("examples/own-raft");
    assert!(
        rust.exists(),
        "{rust:?} is missing: cargo build --example own-raft"
    );
    assert_passes(&quoted(&rust), &[], LAST);
}

#[test]
fn the_python_example_passes() {
    let Some(command) = python("raft.py", PYTHON) else {
        return;
    };
    if option_env!("SWEEP").is_some() {
        assert_passes(&command, &[], LAST);
    } else {
        assert_passes(&command, &["--stage", &LAST.to_string()], 1);
    }
}

fn assert_passes(command: &str, flags: &[&str], stages: usize) {
    let (status, text) = own(command, &[&["--runs", "5"], flags].concat());
    assert_eq!((status, text.matches('✓').count()), (0, stages), "{text}");
}

#[test]
fn a_bug_gives_a_short_run_that_repeats_without_the_program_and_tests_the_repair() {
    let wrong = python("wrong.py", &PYTHON.replace(" and is_up_to_date", ""));
    let Some((wrong, right)) = wrong.zip(python("right.py", PYTHON)) else {
        return;
    };
    let file = temporary("piped.raft").to_string_lossy().into_owned();
    let (status, text) = own(&wrong, &["--stage", "7", "--save", &file]);
    assert!(status == 1 && commands(&text) <= 8, "{text}");
    let (_, again) = own(
        &wrong,
        &[
            "--scenario",
            &file,
            "--json",
            "--link",
            "--home",
            "https://example.org/",
        ],
    );
    let again: Value = serde_json::from_str(&again).expect("one JSON object");
    let sentence = again["violations"][0]["sentence"].as_str().expect("a violation");
    assert!(
        sentence.starts_with("LeaderCompleteness") && text.contains(sentence),
        "{text}"
    );
    assert!(
        !std::fs::read_to_string(&file)
            .expect("the run")
            .contains("wrong.py")
    );
    for run in [&file, again["link"].as_str().expect("a link")] {
        let (_, text) = raft(&["run", run]);
        let (_, evidence) = sentence.split_once(": ").expect("a sentence");
        assert!(text.contains(evidence) && !text.contains("recording"), "{text}");
    }
    assert_eq!(
        own(&right, &["--scenario", &file]),
        (0, "✓ Who may lead\nThis is a weaker test than usual: this run was saved at stage 7, so the rules of later stages do not apply.\n".into())
    );
}

#[test]
fn a_recording_repeats_restarts_snapshots_reads_and_changes_of_members() {
    let Some(command) = python("recorded.py", PYTHON) else {
        return;
    };
    for stage in ["12-snapshots", "13-reads", "14-members"] {
        let source = format!("{}/../../scenarios/own/{stage}.raft", env!("CARGO_MANIFEST_DIR"));
        let impossible = "expect state never=1\n";
        let file = temporary(stage).to_string_lossy().into_owned();
        let read = |file| std::fs::read_to_string(file).expect("a scenario");
        std::fs::write(&file, read(&source) + impossible).expect("a file");
        assert_eq!(own(&command, &["--scenario", &file, "--save", &file]).0, 1);
        std::fs::write(&file, read(&file).replace(impossible, "")).expect("a file");
        let (status, text) = raft(&["check", &file]);
        assert_eq!(status, 0, "{text}");
    }
}

/// A shell script that does something at an election timeout, and nothing at other events. `say` answers with more fields.
fn at_timeout(name: &str, action: &str) -> String {
    let text = r#"say() { echo "$server,$1}"; }
while read -r event; do
  server=${event%%,*}
  case $event in
    *ElectionTimeout*) ACTION ;;
    *) echo "$server}" ;;
  esac
done"#;
    script("sh", name, &text.replace("ACTION", action))
}

const MISTAKES: &[(&str, &str)] = &[
    ("exit 3", "the program ended without an answer (exit status: 3)"),
    (
        "echo 'index out of range' >&2; exit 1",
        "S1 printed: index out of range",
    ),
    (
        "echo hello",
        "expected a JSON object. Print everything else to standard error",
    ),
    ("echo '{'", "expected one JSON object on one line"),
    ("echo '{}'", r#"the answer needs "server":1"#),
    (r#"echo '{"server":2}'"#, "Print exactly one line for each event"),
    (
        r#"say '"term":1'"#,
        r#""term" is unknown to the simulator. An answer can have server, role, currentTerm"#,
    ),
    (
        r#"say '"role":"Leader"'"#,
        r#": role is "Leader", not follower, candidate or leader"#,
    ),
    (
        r#"say '"votedFor":-2'"#,
        "votedFor is -2, neither a server nor null",
    ),
    (
        r#"say '"commitIndex":7'"#,
        "commitIndex is 7, but the log ends at 0",
    ),
    (
        r#"say '"log":[{"term":0}]'"#,
        "log begins with an entry of term 0",
    ),
    (
        r#"say '"log":[],"logFrom":3'"#,
        "logFrom must be an index from 1 to 1, but it is 3",
    ),
    (
        r#"say '"matchIndex":[1,1]'"#,
        "matchIndex must hold a number for each peer",
    ),
    (
        r#"say '"snapshot":{"lastIncludedIndex":9,"lastIncludedTerm":1,"data":""}'"#,
        "lastIncludedIndex 9, but the log ends at 0",
    ),
    (r#"say '"save":1'"#, "save must be true or false, but it is 1"),
    (
        r#"say '"reply":{"term":1}'"#,
        "only RequestVote, AppendEntries and InstallSnapshot have a reply",
    ),
    (
        r#"say '"send":[{"to":0,"kind":"RequestVote"}]'"#,
        "there is no other server 0",
    ),
    (
        r#"say '"send":[{"to":2,"kind":"RequestVote","term":1}]'"#,
        "RequestVote needs lastLogIndex, a number, but it is missing",
    ),
];

#[test]
fn a_program_that_dies_or_answers_nonsense_is_told_the_event() {
    for (action, says) in MISTAKES {
        let (status, text) = own(&at_timeout("nonsense.sh", action), &["--stage", "1"]);
        assert!(status == 1 && text.contains(says), "{action}: {text}");
        assert!(
            text.contains(r#"event:  {"server":1,"event":"ElectionTimeout"}"#),
            "{action}: {text}"
        );
    }
}

#[test]
fn what_go_prints_for_nothing_and_what_is_only_drawn_end_no_server() {
    let answer = r#"say '"role":"leader","votedFor":0,"log":null,"logFrom":0,"nextIndex":{"2":0},"snapshot":{"lastIncludedIndex":0}'"#;
    let scenario = "raft 1;servers 3;@1ms timeout S1;@2ms end;expect leader S1";
    let (_, text) = own(&at_timeout("zeros.sh", answer), &["--scenario", scenario]);
    assert!(text.starts_with(['✓', '✗']) && !text.contains("event:"), "{text}");
}

#[test]
fn a_program_that_does_not_answer_is_told_to_flush() {
    let (status, text) = own("sleep 600", &["--timeout", "1"]);
    let says = "on S1: Start: no answer within 1 s. End each answer with a line break, and flush";
    assert!(status == 1 && text.contains(says), "{text}");
}

#[test]
fn answers_that_do_not_repeat_are_a_mistake() {
    let counts = at_timeout("counts.sh", r#"n=$((n + 1)); say "\"currentTerm\":$n""#);
    let twice = "raft 1;servers 3;@1ms timeout S1;@2ms crash S1;@3ms restart S1;@4ms timeout S1;@5ms end";
    let (status, text) = own(&counts, &["--scenario", twice]);
    assert!(
        status == 1 && text.contains("answered the same events differently"),
        "{text}"
    );
    assert!(text.contains(r#"before: {"server":1,"currentTerm":1}"#), "{text}");
}

#[test]
fn a_command_that_does_not_start_is_unusable_input() {
    for (command, says) in [
        ("./nothing", "./nothing does not start"),
        ("", "expected a command"),
        ("'a", "not closed"),
    ] {
        let (status, text) = own(command, &[]);
        assert!(status == 2 && text.contains(says), "{text}");
    }
}

#[test]
fn a_file_in_another_language_leads_to_the_flag() {
    let (status, text) = raft(&["own", "raft.py"]);
    assert!(status == 2 && text.contains("--program COMMAND"), "{text}");
}

#[test]
fn the_program_of_a_scenario_is_never_a_command() {
    let (file, proof) = (temporary("command.raft"), temporary("started"));
    let text = format!(
        "raft 1\nprotocol own\n@1ms end\nprogram\ntouch {}\n",
        quoted(&proof)
    );
    std::fs::write(&file, text).expect("a file");
    let file = file.to_string_lossy();
    assert!(raft(&["run", &file]).1.contains("the program, line 1: "));
    assert_eq!(own(&at_timeout("idle.sh", "exit"), &["--scenario", &file]).0, 0);
    assert!(!proof.exists());
}

#[test]
fn shells_complete_commands_and_flags() {
    for shell in ["bash", "zsh", "fish", "elvish", "powershell"] {
        let (status, text) = raft(&["completions", shell]);
        assert!(
            status == 0 && text.contains("judge") && text.contains("timeout"),
            "{shell}"
        );
    }
    let (status, text) = raft(&["completions", "dos"]);
    assert!(status == 2 && text.contains("zsh"), "{text}");
}

/// The commands of a scenario in what `raft own` prints.
fn commands(text: &str) -> usize {
    let commands = text.lines().filter(|line| line.starts_with("    @"));
    commands.count() - 1 // the end
}
