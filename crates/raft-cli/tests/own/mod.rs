//! `raft own` as people use it who write a Raft themselves: what it says about complete, incomplete and wrong programs.

mod deadline;
mod departures;
mod interrupted;
mod learner;
mod libraries;
mod library;
mod library_disk;
mod library_progress;
mod piped;
mod referee;
mod slow;

use raft_own::course::{STARTER, Solution, solution};
use std::path::{Path, PathBuf};
use std::process::Command;

/// The last stage with a solution of its own.
const LAST: usize = 14;

/// A tenth of the usual random runs. `slow.rs` tries a hundred times as many as usual.
const RUNS: &str = "10";

/// A line of `ElectionTimeout`. Mistakes go behind it.
const IN_ELECTION: &str = "  me.votes = [me.id];\n";

/// Runs `raft own` on this program, and returns the exit status and what it prints.
fn own(name: &str, program: &str, stage: &str) -> (i32, String) {
    let file = temporary(&format!("{name}.js"));
    std::fs::write(&file, program).expect("a writable folder");
    // The machine may be busy, and filling the memory takes its time.
    raft(&[
        "own",
        "--timeout",
        "120",
        "--runs",
        RUNS,
        "--stage",
        stage,
        &file.to_string_lossy(),
    ])
}

fn raft(arguments: &[&str]) -> (i32, String) {
    let raft = Command::new(env!("CARGO_BIN_EXE_raft")).args(arguments).output();
    let output = raft.expect("raft runs");
    let text = [output.stdout, output.stderr].concat();
    (
        output.status.code().unwrap_or(-1),
        String::from_utf8(text).expect("UTF-8"),
    )
}

fn temporary(name: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("own-{name}"))
}

/// The complete program with one change.
fn with(old: &str, new: &str) -> String {
    let complete = solution(LAST).program;
    assert_eq!(complete.matches(old).count(), 1, "{old}");
    complete.replace(old, new)
}

/// The line of the complete program that begins with this text. What the tests expect calls it `LINE`.
fn line_of(text: &str) -> usize {
    let complete = solution(LAST).program;
    let (before, _) = complete.split_once(text).expect("a part of the program");
    before.lines().count() + 1
}

#[test]
fn a_complete_raft_passes_every_stage() {
    let file = temporary("complete.js");
    std::fs::write(&file, solution(LAST).program).expect("a writable folder");
    let (status, text) = raft(&["own", "--runs", RUNS, &file.to_string_lossy()]);
    assert_eq!(status, 0, "{text}");
    assert_eq!(text.matches('✓').count(), LAST, "{text}");
}

#[test]
fn some_stages_ask_for_something_new() {
    assert_eq!(own("starter", STARTER, "1").0, 1);
    ask_for_something_new(&[1, 4, 9]);
}

/// The solution of each of these stages passes it, and fails the next one.
fn ask_for_something_new(stages: &[usize]) {
    for &stage in stages {
        let program = solution(stage).program;
        let name = format!("after-{stage}");
        let (status, text) = own(&name, &program, &stage.to_string());
        assert_eq!(status, 0, "after stage {stage}: {text}");
        if stage < LAST {
            let (status, text) = own(&name, &program, &(stage + 1).to_string());
            assert_eq!(status, 1, "after stage {stage}: {text}");
        }
    }
}

/// Mistakes in `ElectionTimeout`: a name, the wrong line, and what `raft own` says about it.
const MISTAKES: &[(&str, &str, &str)] = &[
    (
        "place-0",
        "me.log = []",
        "ElectionTimeout, LINE: me.log must be a list whose index 0 holds { term: 0 }",
    ),
    (
        "commit",
        "me.commitIndex = 7",
        "ElectionTimeout: me.commitIndex is 7, but the log ends at 0",
    ),
    (
        "term",
        "me.currentTerm -= 1",
        "ElectionTimeout, LINE: me.currentTerm went back from 1 to 0",
    ),
    (
        "role",
        "me.role = \"boss\"",
        "LINE: me.role is \"boss\", not follower, candidate or leader",
    ),
    (
        "vote",
        "me.votedFor = \"S1\"",
        "LINE: me.votedFor is \"S1\", neither a server nor null",
    ),
    (
        "votes",
        "me.votes = 1",
        "LINE: me.votes must be a list of servers, as in [me.id], but it is 1",
    ),
    (
        "next",
        "me.nextIndex = 1",
        "LINE: me.nextIndex must hold a number for each peer",
    ),
    (
        "receiver",
        "send(6, \"RequestVote\", {})",
        "LINE: send: there is no other server 6",
    ),
    (
        "kind",
        "send(2, \"Vote\", {})",
        "LINE: there is no message \"Vote\": send RequestVote, AppendEntries or InstallSnapshot",
    ),
    (
        "field",
        "send(2, \"RequestVote\", { term: 1 })",
        "LINE: RequestVote needs lastLogIndex, a number, but it is undefined",
    ),
    (
        "random",
        "Math.random()",
        "LINE: Math.random is not available: runs must be deterministic",
    ),
    (
        "date",
        "Date.now()",
        "LINE: Date is not available: runs must be deterministic",
    ),
    (
        "timer",
        "setTimeout(save, 100)",
        "LINE: setTimeout is not available: runs must be deterministic",
    ),
    ("unknown", "me.x.y = 1", "ElectionTimeout, LINE: "),
    (
        "misspelt",
        "me.curentTerm = 1",
        "ElectionTimeout, LINE: me.curentTerm is unknown to the simulator. Did you mean me.currentTerm?",
    ),
    ("global", "globalThis.count = 1", "top-level values are immutable"),
    (
        "global-date",
        "globalThis.Date.now()",
        "LINE: Date is not available",
    ),
    (
        "entry",
        "me.log.push({ command: \"x\" }); save()",
        "LINE: me.log[1] needs a term, but is {\"command\":\"x\"}",
    ),
    (
        "hole",
        "me.log[2] = { term: 1 }; save()",
        "LINE: me.log[1] needs a term, but is undefined",
    ),
    (
        "voter",
        "me.votes.push(true)",
        "me.votes must hold the numbers of servers, but it has true",
    ),
    (
        "huge",
        "me.currentTerm = 2 ** 40",
        "but it is 1099511627776 (more than 2147483647)",
    ),
    (
        "flood",
        "for (let n = 0; n < 9000; n++) Heartbeat(me)",
        "it may send about 1,800 messages",
    ),
    (
        "for-in",
        "for (const peer in me.peers) send(peer)",
        "LINE: send: there is no other server \"0\". A server is a number: `for … of` gives",
    ),
    (
        "stranger",
        "me.log.push({ term: 1, servers: [1, 9] })",
        "the servers in an entry must be some of 1 to 3",
    ),
    ("endless", "for (;;) {}", "ElectionTimeout did not end"),
    (
        "interrupted",
        "throw new Error(\"interrupted\")",
        "LINE: interrupted",
    ),
    (
        "no-message",
        "throw new Error()",
        "LINE: it threw an error without a message",
    ),
    (
        "memory",
        "const all = []; for (;;) all.push(new Array(1e7).fill(0))",
        "out of memory",
    ),
];

#[test]
fn a_mistake_names_the_function_the_line_and_what_was_expected() {
    for (name, wrong, says) in MISTAKES {
        let program = with(IN_ELECTION, &format!("{IN_ELECTION}  {wrong}\n"));
        let (status, text) = own(name, &program, "1");
        let says = says.replace("LINE", &format!("line {}", line_of(IN_ELECTION) + 1));
        assert_eq!(status, 1, "{name}: {text}");
        assert!(text.contains(&says), "{name}: {text}");
    }
}

#[test]
fn a_wrong_next_index_names_the_line_that_set_it() {
    let program = "function ElectionTimeout(me) {\n  me.role = 'leader'\n  me.nextIndex[2] = -1\n}";
    let (_, text) = own(
        "next-index",
        &program.replace("-1", "1\n  me.nextIndex[2]--"),
        "1",
    );
    assert!(
        text.contains("line 4: me.nextIndex[2] must be 1 or more, but it is 0"),
        "{text}"
    );
    let (_, text) = own("next-index", program, "1");
    assert!(
        text.contains("line 3: me.nextIndex[2] must be 1 or more, but it is -1"),
        "{text}"
    );
}

#[test]
fn a_mistake_that_only_a_random_run_shows_fails_the_stage() {
    let program = with(
        IN_ELECTION,
        &format!("{IN_ELECTION}  if (me.currentTerm === 6) me.x.y = 1\n"),
    );
    let (status, text) = own("rare", &program, "3");
    assert_eq!(status, 1, "{text}");
    assert!(
        text.contains("ElectionTimeout, line") && text.contains("This run shows it"),
        "{text}"
    );
}

#[test]
fn a_storm_of_messages_ends_with_a_sentence() {
    let line = "  for (const read of me.reads) {";
    let (status, text) = own("storm", &with(line, &format!("  Heartbeat(me);\n{line}")), "1");
    assert!(
        status == 1 && text.contains("AppendEntriesReply: each message triggers more messages"),
        "{text}"
    );
}

#[test]
fn a_program_that_cannot_work_is_refused_before_it_runs() {
    let top = "const isMajority =";
    for (name, old, new, says) in [
        (
            "shared",
            "const isMajority = (me, count) => count",
            "let votes = 0; const isMajority = (me, count) => (votes = count)",
            "line 1: \"votes\" would be shared by all servers. Keep it in the state: me.votes",
        ),
        (
            "syntax",
            "function ElectionTimeout(me) {",
            "function ElectionTimeout(me {",
            "the program, line 11: ",
        ),
        (
            "endless-start",
            top,
            "for (;;) {}\nconst isMajority =",
            "the program did not end",
        ),
        (
            "name",
            "function RequestVoteReply",
            "function RequestVoteResponse",
            "line 39: the simulator never calls RequestVoteResponse",
        ),
        (
            "reply",
            "!reply.voteGranted",
            "!reply.granted",
            "line 43: the reply has no granted. It has from, term, voteGranted",
        ),
        (
            "silent",
            "  return { term: me.currentTerm, voteGranted: true };\n",
            "",
            "RequestVote returned nothing, so the simulator sends no reply",
        ),
    ] {
        let (status, text) = own(name, &with(old, new), "1");
        assert_eq!(status, 1, "{name}: {text}");
        assert!(text.contains(says), "{name}: {text}");
    }
}

#[test]
fn a_beginner_gets_a_program_that_is_never_replaced() {
    let (status, text) = raft(&["own"]);
    assert!(
        status == 0 && text.contains("raft own --new my-raft.js"),
        "{text}"
    );
    let file = temporary("new.js");
    let _ = std::fs::remove_file(&file);
    let name = file.to_string_lossy();
    assert_eq!(raft(&["own", "--new", &name]).0, 0);
    std::fs::write(&file, "mine").expect("a file");
    let (status, text) = raft(&["own", "--new", &name]);
    assert!(status == 2 && text.contains("already exists"), "{text}");
    assert_eq!(std::fs::read_to_string(&file).expect("a file"), "mine");
}

#[test]
fn entries_that_are_not_saved_are_shown_as_such() {
    let run = temporary("unsaved.raft");
    let program = with(
        "  me.log.push({ term: me.currentTerm, command });\n  save();\n",
        "  me.log.push({ term: me.currentTerm, command });\n",
    );
    let scenario =
        "raft 1;protocol own;clients 1;@100ms timeout S1;@300ms C1 put x=1;@400ms end".replace(';', "\n");
    std::fs::write(&run, format!("{scenario}\nprogram\n{program}")).expect("a file");
    let events = temporary("unsaved.jsonl");
    let (status, text) = raft(&[
        "run",
        "--trace",
        &events.to_string_lossy(),
        &run.to_string_lossy(),
    ]);
    assert_eq!(status, 0, "{text}");
    let events = std::fs::read_to_string(&events).expect("the trace");
    assert!(events.contains(r#""type":"Kept","server":1"#), "{events}");
}

#[test]
fn a_run_names_the_mistake_that_ends_its_servers() {
    let run = temporary("mistake.raft");
    let program = with(IN_ELECTION, &format!("{IN_ELECTION}  me.votes = 1;\n"));
    std::fs::write(
        &run,
        format!("raft 1\nprotocol own\n@100ms timeout S1\n@200ms end\nprogram\n{program}"),
    )
    .expect("a file");
    let (_, text) = raft(&["run", &run.to_string_lossy()]);
    assert!(text.contains("At 100 ms on S1: ElectionTimeout, line "), "{text}");
}

#[test]
fn a_link_opens_the_run_with_its_program() {
    let file = temporary("link.js");
    std::fs::write(&file, with("count > (me.peers", "count >= (me.peers")).expect("a file");
    let file = file.to_string_lossy();
    let arguments = [
        "own",
        "--stage",
        "3",
        "--link",
        "--home",
        "https://example.org/raft/",
        &file,
    ];
    let (status, text) = raft(&arguments);
    assert_eq!(status, 1, "{text}");
    let link = text.lines().last().expect("a link");
    assert!(link.starts_with("https://example.org/raft/#raft+1/"), "{link}");
    let (status, text) = raft(&["check", link]);
    assert!(status == 0 && text.contains("1 passed, 0 failed"), "{text}");
}

#[test]
fn the_run_that_breaks_a_program_is_a_scenario_that_repeats() {
    let file = temporary("found.raft");
    let name = file.to_string_lossy();
    let program = temporary("saved.js");
    let wrong = with("count > (me.peers", "count >= (me.peers");
    std::fs::write(&program, wrong).expect("a file");
    let program = program.to_string_lossy();
    let (status, text) = raft(&["own", "--json", "--stage", "3", "--save", &name, &program]);
    let stage: serde_json::Value = serde_json::from_str(&text).expect("one JSON object");
    assert_eq!(
        (status, &stage["stage"], &stage["passed"]),
        (1, &3.into(), &false.into())
    );
    assert_eq!(stage["violations"][0]["property"], "ElectionSafety");
    let saved = std::fs::read_to_string(&file).expect("the run");
    assert_eq!(stage["shortestRun"], saved);
    let (status, text) = raft(&["check", &name]);
    assert!(status == 0 && text.contains("1 passed, 0 failed"), "{text}");
    assert_eq!(raft(&["run", &name]), raft(&["run", &name]));
}

/// The lines of a program that a stage has not added.
fn without_added(solution: &Solution) -> Vec<&str> {
    let lines = (1..).zip(solution.program.lines());
    let old = lines.filter(|(number, _)| !solution.added.contains(number));
    old.map(|(_, line)| line)
        .filter(|line| !line.is_empty())
        .collect()
}

#[test]
fn a_solution_is_that_of_the_stage_before_with_some_more_lines() {
    let mut before = String::new();
    for stage in 1..=LAST {
        let solution = solution(stage);
        let old: Vec<&str> = before.lines().filter(|line| !line.is_empty()).collect();
        assert_eq!(without_added(&solution), old, "stage {stage}");
        assert!(!solution.added.is_empty(), "stage {stage}");
        assert!(solution.parts.iter().all(|part| part.why.ends_with('.')));
        before = solution.program;
    }
}

#[test]
fn each_added_line_has_a_sentence() {
    let solution = solution(2);
    let lines: Vec<&str> = solution.program.lines().collect();
    let heartbeat = solution
        .parts
        .iter()
        .find(|part| lines[part.first - 1] == "function Heartbeat(me) {" && lines[part.last - 1] == "}");
    let why = heartbeat.expect("the function").why;
    assert_eq!(why, "While the leader is alive, all others must hear from it.");
}
