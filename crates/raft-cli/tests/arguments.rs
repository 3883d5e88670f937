//! The arguments of `raft`: the help of each command, and every form of arguments that scripts may rely on.

use std::io::Write;
use std::process::{Command, Output, Stdio};

const SCENARIO: &str = "raft 1;seed 4;@0ms timeout S2;@400ms C1 put x=1;@900ms end";

/// What `raft run --json` prints for the scenario, up to the fingerprint.
const JSON: &str = r#"{"title":"","fingerprint":"44274e167745d86c","#;

/// What `raft run` prints for the scenario, up to the fingerprint.
const TEXT: &str =
    "the command line\n  900 ms simulated, 529 events, 164 messages, fingerprint 44274e167745d86c\n";

/// Arguments, exit status and the beginning of standard output. `SCENARIO` stands for the scenario above.
const ACCEPTED: &[(&str, i32, &str)] = &[
    ("--version", 0, "raft "),
    ("-V", 0, "raft "),
    ("version", 0, "raft "),
    ("run SCENARIO", 0, TEXT),
    ("run -- SCENARIO", 0, TEXT),
    ("-- run SCENARIO", 0, TEXT),
    ("run --from 1s --to=2s SCENARIO", 0, TEXT),
    ("run -", 0, "standard input\n  900 ms simulated, "),
    ("run --json SCENARIO", 0, JSON),
    ("run SCENARIO --json", 0, JSON),
    ("run --json --json -", 0, JSON),
    (
        "run --ladder --from=400ms SCENARIO --to 1s",
        0,
        "              ┃ ",
    ),
    (
        "check SCENARIO",
        0,
        "✓ the command line: 0 of 0 hold\n0 passed, 0 failed\n",
    ),
    (
        "check - raft+1/1s+end/expect+no-leader",
        1,
        "✓ standard input: 0 of 0 hold\n✗ the command line: 0 of 1 hold\n",
    ),
    ("format -", 0, "raft 1; seed 4; @0ms timeout S2; "),
    ("format --check SCENARIO", 1, "the command line\n"),
    (
        "reads SCENARIO",
        0,
        "the command line\n  900 ms simulated, once for each read mode\n",
    ),
    (
        "reads SCENARIO --json",
        0,
        r#"{"title":"the command line","atUs":900000,"#,
    ),
    (
        "rules",
        0,
        "up-to-date-vote             §5.4.1               LeaderCompleteness  A ",
    ),
    ("rules --of any kind", 0, "up-to-date-vote "),
    (
        "soak --count=3 --seed 2",
        0,
        "3 random scenarios (seeds 2 to 4), ",
    ),
    (
        "soak --count 9 --count 3",
        0,
        "3 random scenarios (seeds 1 to 3), ",
    ),
    (
        "soak --off pre-vote --count 1 --seed +7",
        0,
        "1 random scenarios (seeds 7 to 7), ",
    ),
    ("soak --beyond --count 0", 0, "early-ack: "),
    (
        "histories --count 3 --seed=2",
        0,
        "3 random histories of one key (seeds 2 to 4), ",
    ),
    (
        "determinism --seed 7 --count 1",
        0,
        r#"{"seed":7,"text":"raft 1\n"#,
    ),
];

/// Arguments after `raft explore --servers 2 --terms 2 --messages 2`, exit status and the size of the search.
const EXPLORED: &[(&str, i32, &str)] = &[
    ("", 0, "1236 states, 2185 transitions"),
    ("--heartbeats 2 --drops=2", 0, "5982 states, 10442 transitions"),
    (
        "--drops any --crashes any --duplicates 1",
        0,
        "33551 states, 143818 transitions",
    ),
    ("--transfers 1", 0, "4375 states, 8422 transitions"),
    ("--changes 1 --spare 1", 0, "6972 states, 13515 transitions"),
    ("--snapshots 1", 0, "2943 states, 6065 transitions"),
    ("--reads 1", 0, "30486 states, 58034 transitions"),
    ("--reorder true", 0, "2979 states, 7883 transitions"),
    ("--instant-disk=false", 0, "6382 states, 14803 transitions"),
    ("--no-symmetry", 0, "2465 states, 4350 transitions"),
    ("--pre-vote", 0, "925 states, 2474 transitions"),
    ("--stickiness", 0, "563 states, 1233 transitions"),
    (
        "--conflict-hint --inflight 2 --max-entries 1",
        0,
        "1562 states, 2693 transitions",
    ),
    (
        "--off election-majority --off pre-vote",
        1,
        "9 states, 12 transitions",
    ),
    ("--level --level", 0, "1236 states, 2185 transitions"),
    ("--entries 2 --entries=0", 0, "352 states, 582 transitions"),
    ("lossy --servers 2 --terms 1", 0, "109 states, 183 transitions"),
    ("rough --servers 2 --terms 1", 0, "1532 states, 5308 transitions"),
    (
        "lossy rough --servers 2 --terms 1 --messages=2",
        0,
        "1499 states, 5131 transitions",
    ),
];

/// Arguments that cannot be used, and what the error says about them.
const REJECTED: &[(&str, &str)] = &[
    ("--json run -", "'--json'"),
    ("run --json=yes -", "'yes' for '--json'"),
    ("run --trace", "a value is required for '--trace <FILE>'"),
    ("run -x -", "'-x'"),
    ("run -- --json", "--json: No such file"),
    (
        "run leader-crahs",
        "leader-crahs: No such file or directory (os error 2); did you mean \"leader-crash\"?",
    ),
    (
        "check scenarios/leader-crahs.raft",
        "; did you mean \"leader-crash\"?",
    ),
    ("check one-vote", "; did you mean \"broken/one-vote\"?"),
    ("check --json -", "'--json'"),
    (
        "soak --count -1",
        "'-1' for '--count <N>': expected a whole number",
    ),
    (
        "soak --seed 99999999999999999999",
        "expected a whole number from 0 to 18446744073709551615",
    ),
    (
        "soak --off nothing",
        "'nothing' for '--off <RULE>': no rule has this name; `raft rules` lists them",
    ),
    (
        "soak --off one-vot",
        "no rule has this name; did you mean \"one-vote\"?",
    ),
    (
        "hunt --seeds 5 --all",
        "'5' for '--seeds <A..B>': expected the first and the last seed, such as 1..1000",
    ),
    (
        "hunt --off one-vote --all",
        "expected one of --off RULE, --all, --control, --program COMMAND, a scenario, or --merge with results",
    ),
    (
        "shrink --property Safety -",
        "'Safety' for '--property <PROPERTY>': expected one of ElectionSafety, ",
    ),
    ("histories 3", "'3'"),
    ("bench --slow", "'--slow'"),
    (
        "explore smooth",
        "'smooth' for '[PRESET]...' [possible values: lossy, rough]",
    ),
    ("explore --servers 6", "expected a whole number from 1 to 5"),
    (
        "explore --servers 2 --spare 2",
        "--spare 2 leaves no member in a cluster of 2 servers",
    ),
    (
        "explore --heartbeats all",
        "expected a whole number below 255, or `any`",
    ),
    ("explore --reorder maybe", "[possible values: true, false]"),
];

#[test]
fn every_command_has_help_with_an_example() {
    let overview = stdout(&raft("--help"));
    assert_eq!(overview, stdout(&raft("")));
    assert_eq!(overview, stdout(&raft("help")));
    let commands = [
        "run",
        "check",
        "format",
        "reads",
        "judge",
        "rules",
        "own",
        "hunt",
        "shrink",
        "soak",
        "histories",
        "explore",
        "determinism",
        "bench",
        "completions",
    ];
    for command in commands {
        assert!(overview.contains(&format!("\n  {command} ")), "{overview}");
        let output = raft(&format!("{command} --help"));
        let help = stdout(&output);
        assert_eq!(output.status.code(), Some(0), "{command}");
        assert!(help.contains(&format!("\nUsage: raft {command}")), "{help}");
        assert!(help.contains(&format!("\nExample:\n  raft {command}")), "{help}");
        assert_eq!(help, stdout(&raft(&format!("help {command}"))));
        assert_eq!(help, stdout(&raft(&format!("{command} -h"))));
    }
}

#[test]
fn released_arguments_keep_their_meaning() {
    for (arguments, status, start) in ACCEPTED {
        let output = raft(arguments);
        let text = stdout(&output);
        assert_eq!(output.status.code(), Some(*status), "{arguments}: {output:?}");
        assert!(text.starts_with(start), "{arguments}: {text}");
    }
    for (arguments, status, size) in EXPLORED {
        let output = raft(&format!("explore --servers 2 --terms 2 --messages 2 {arguments}"));
        let text = stdout(&output);
        assert_eq!(output.status.code(), Some(*status), "{arguments}: {text}");
        assert!(text.contains(&format!("\n  {size}, ")), "{arguments}: {text}");
    }
}

#[test]
fn errors_name_the_argument_and_what_was_expected() {
    for (arguments, expected) in REJECTED {
        let output = raft(arguments);
        let error = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(2), "{arguments}");
        assert!(
            error.starts_with("raft: ") && error.contains(expected),
            "{arguments}: {error}"
        );
        assert_eq!(
            (error.lines().count(), stdout(&output).as_str()),
            (1, ""),
            "{arguments}: {error}"
        );
    }
}

/// Runs `raft` with these arguments and the scenario on standard input.
fn raft(arguments: &str) -> Output {
    let arguments = arguments
        .split_whitespace()
        .map(|argument| argument.replace("SCENARIO", SCENARIO));
    let mut child = Command::new(env!("CARGO_BIN_EXE_raft"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("raft starts");
    // Commands that do not read standard input may end before this is written.
    let _ = child.stdin.take().expect("a pipe").write_all(SCENARIO.as_bytes());
    child.wait_with_output().expect("raft ends")
}

fn stdout(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}
