//! The referee: wrong programs fail at the line with the mistake, and right ones pass however they are built.

use super::{LAST, own, raft, temporary, with};
use raft_own::course::{Exam, WrongStepFrame, solution, stages};
use raft_scenario::Program;
use raft_trace::StepRule::{self, *};
use serde_json::{Value, json};
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

/// A mistake that people make: how the complete program changes, the stage that finds it, the rule, and a part of the marked line.
type Bug = (&'static str, &'static str, usize, StepRule, &'static str);

const OF_THIS_TERM: &str = "request.term !== me.currentTerm) return;\n  const peer = reply.from;\n  for";

#[rustfmt::skip] // a table: one row, one mistake
const BUGS: &[Bug] = &[
    ("me.votedFor !== null && me.votedFor !== request.from", "false", 3, VoteStands, "me.votedFor = request.from"),
    ("count > (me.peers", "count >= (me.peers", 3, LeaderHasVotes, "me.role = \"leader\""),
    (" || reply.term !== me.currentTerm", "", 3, LeaderHasVotes, "me.role = \"leader\""),
    ("me.matchIndex[peer] = 0;\n    me.nextIndex[peer] = me.log.length;\n  }\n  me.reads", "me.matchIndex[peer] ??= 0;\n    me.nextIndex[peer] = me.log.length;\n  }\n  me.reads", 7, MatchIndexConfirmed, "??= 0"),
    ("request.lastLogTerm < lastLogTerm", "request.lastLogIndex < lastLogIndex", 7, VoteUpToDate, "voteGranted: true"),
    ("request.lastLogTerm === lastLogTerm && ", "", 7, VoteGranted, "return refusal"),
    ("  entries.forEach(", "  me.log.length = prevLogIndex + 1;\n  entries.forEach(", 8, RemoveOnlyConflicts, "me.log.length = prevLogIndex + 1"),
    ("  me.votedFor = request.from;\n  save();\n", "  me.votedFor = request.from;\n", 9, VoteSaved, "me.votedFor = request.from"),
    ("  });\n  save();\n", "  });\n", 9, EntriesSaved, "me.log.push(entry)"),
    ("command });\n  save();\n", "command });\n", 9, OwnCopySaved, "command }"),
    ("    if (me.log[index].term !== me.currentTerm) break;\n", "", 10, CommitOwnTerm, "me.commitIndex = index"),
    ("me.log[lastIncludedIndex]?.term !== lastIncludedTerm", "true", 12, SnapshotKeeps, "me.snapshot ="),
    ("request.round >= read.round && ", "", 13, ReadConfirmed, "answer(read.id)"),
    (" || read.index > me.commitIndex", "", 13, ReadCommitted, "answer(read.id)"),
    ("  if (me.log[me.commitIndex].term !== me.currentTerm) return;\n", "", 14, OwnTermChange, "servers }"),
    ("    if (old.includes(peer)) continue;\n    me.matchIndex[peer] = 0;", "    if (old.includes(peer)) continue;\n    me.matchIndex[peer] ??= 0;", 14, MatchIndexConfirmed, "??= 0"),
];

/// The exam of a stage, until it has found a run.
pub(super) fn examined(program: &str, stage: usize, runs: u64) -> Exam {
    let program = Program::new(program, false, raft_own::js::engine);
    let mut exam = Exam::begin(stages(&program).swap_remove(stage - 1), runs);
    while exam.found().is_none() && exam.advance(1_000) {}
    exam
}

#[test]
fn a_typical_mistake_is_found_at_its_line_in_a_short_run() {
    let differs = |&(old, new, stage, rule, marked): &Bug| {
        let program = with(old, new);
        let exam = examined(&program, stage, Exam::RUNS);
        let step = exam.judged().wrong_step.as_ref().zip(exam.found());
        let step = step.map(|(step, run)| WrongStepFrame::with_line(step, run));
        let line = step
            .as_ref()
            .and_then(|step| program.lines().nth(step.line? as usize - 1));
        let is_right = step.as_ref().is_some_and(|step| step.rule == rule)
            && line.is_some_and(|line| line.contains(marked));
        (!is_right || exam.commands() > 12).then(|| {
            format!(
                "{rule:?}: {line:?} after {} commands: {:?}",
                exam.commands(),
                exam.judged()
            )
        })
    };
    assert_eq!(BUGS.iter().filter_map(differs).collect::<Vec<_>>().join("\n"), "");
}

#[test]
fn a_refusal_of_an_old_request_must_not_count_as_an_answer_of_today() {
    let wrong = with(OF_THIS_TERM, &OF_THIS_TERM.replace("request.term", "reply.term"));
    assert!(!examined(&wrong, 8, Exam::RUNS).judged().passed());
}

#[test]
fn a_refusal_of_an_old_request_must_not_confirm_a_read() {
    // Replication still checks the request's term, so the earlier stages pass.
    let counting_if =
        |condition: &str| {
            with(OF_THIS_TERM, &OF_THIS_TERM.replace("request.term", "reply.term"))
            .replace("request.round >= read.round", condition)
            .replace("if (!reply.success) {", "if (!reply.success && request.term === me.currentTerm) {")
            .replace(
                "me.matchIndex[peer] = Math.max(me.matchIndex[peer], request.prevLogIndex",
                "if (reply.success) me.matchIndex[peer] = Math.max(me.matchIndex[peer], request.prevLogIndex",
            )
            .replace(
                "me.nextIndex[peer] = me.matchIndex[peer] + 1;\n  for",
                "if (reply.success) me.nextIndex[peer] = me.matchIndex[peer] + 1;\n  for",
            )
        };
    let any_reply = counting_if("request.round >= read.round");
    let numbers_each_heartbeat = any_reply.replace(
        "function Heartbeat(me) {",
        "function Heartbeat(me) {\n  me.round = (me.round ?? 0) + 1;",
    );
    let rounds_rise_with_terms = any_reply.replace(
        "me.reads = [];",
        "me.reads = [];\n  me.round = 1000 * me.currentTerm;",
    );
    for wrong in [
        any_reply,
        numbers_each_heartbeat,
        counting_if("request.round === read.round"),
    ] {
        let exam = examined(&wrong, 13, 0);
        let rule = exam.judged().wrong_step.as_ref().map(|step| step.rule);
        assert_eq!(rule, Some(ReadConfirmed), "{wrong}");
    }
    for right in [
        rounds_rise_with_terms,
        counting_if("reply.success && request.round >= read.round"),
    ] {
        assert!(examined(&right, 13, 0).judged().passed(), "{right}");
    }
}

#[test]
fn a_failure_says_the_step_with_its_line_the_rule_and_what_follows() {
    let (status, text) = own(
        "figure-8",
        &with("    if (me.log[index].term !== me.currentTerm) break;\n", ""),
        "10",
    );
    assert_eq!(status, 1, "{text}");
    for part in [
        "S1 leads term 4, and committed the entry of term 2 at index 2 by counting its copies.\n    line ",
        "me.commitIndex = index;\n  The rule (§5.4.2): A leader commits an entry by counting copies only if it is from its own term.\n",
        "Consequence: the violation of LeaderCompleteness above.",
    ] {
        assert!(text.contains(part), "{text}");
    }
    let (gravest, _) = text.split_once("First wrong step").expect("a wrong step");
    assert!(
        gravest.contains("LeaderCompleteness is violated: S5 leads term 5 without the entry of term 2"),
        "{text}"
    );
}

#[test]
fn a_wrong_step_without_a_violation_leads_to_a_run_of_the_built_in_raft() {
    let (_, text) = own(
        "refuses",
        &with("request.lastLogTerm === lastLogTerm && ", ""),
        "7",
    );
    assert!(
        text.contains("Possible consequence: ") && text.contains("`raft hunt --off learners-vote`"),
        "{text}"
    );
}

#[test]
fn a_cluster_that_stays_stuck_after_all_faults_fails_without_a_wrong_step() {
    let exam = examined(
        &with(
            "    if (request.prevLogIndex !== me.nextIndex[peer] - 1) return;",
            "    if (request.prevLogIndex < 9) return;",
        ),
        8,
        Exam::RUNS,
    );
    let missed = exam.judged().missed.join(" ");
    assert!(
        missed.contains("When all faults have ended, every server should commit the next write. But "),
        "{missed}"
    );
}

#[test]
fn a_no_op_single_entries_and_empty_heartbeats_pass() {
    let noop = with(
        "  me.reads = [];\n",
        "  me.reads = [];\n  me.log.push({ term: me.currentTerm });\n  save();\n",
    );
    let single = with(
        "slice(prevLogIndex + 1)",
        "slice(prevLogIndex + 1, prevLogIndex + 2)",
    );
    let empty = solution(LAST)
        .program
        .replace("of me.peers) replicate(me, peer)", "of me.peers) replicate(me, peer, true)")
        .replace("function replicate(me, peer)", "function replicate(me, peer, isEmpty)")
        .replace("const entries = me.log", "const entries = isEmpty ? [] : me.log")
        .replace("  for (let index = me.log.length - 1;", "  if (request.entries.length === 0 && me.nextIndex[peer] < me.log.length) replicate(me, peer);\n  for (let index = me.log.length - 1;");
    for (name, program) in [("noop", noop), ("single", single), ("empty", empty)] {
        let file = temporary(&format!("{name}.js"));
        std::fs::write(&file, program).expect("a writable folder");
        let (status, text) = raft(&["own", "--timeout", "120", "--runs", "2", &file.to_string_lossy()]);
        assert_eq!(status, 0, "{name}: {text}");
    }
}

#[test]
fn other_correct_designs_pass_the_stage_that_could_take_them_for_wrong() {
    let noop = |command| {
        format!("  me.reads = [];\n  me.log.push({{ term: me.currentTerm, command: {command} }});\n")
    };
    let designs = [
        ("5", with("  me.reads = [];\n", &noop("'no-op'"))),
        ("5", with("  me.reads = [];\n", &noop("''"))),
        // A refusal sends the leader back to the last committed entry.
        (
            "8",
            with(
                "Math.max(committed, Math.min(prevLogIndex, me.log.length))",
                "committed",
            ),
        ),
        (
            "12",
            with(
                "me.log = Array(lastIncludedIndex).fill(null);",
                "me.log = [];\n    while (me.log.length < lastIncludedIndex) me.log.push(null);",
            ),
        ),
        // A snapshot has only committed entries, so a reply of an earlier term commits nothing.
        (
            "12",
            with(
                "request.term !== me.currentTerm) return;\n  const peer = reply.from;\n  me.matchIndex",
                "reply.term !== me.currentTerm) return;\n  const peer = reply.from;\n  me.matchIndex",
            ),
        ),
        // The leader tells a server that it has been removed.
        (
            "14",
            with(
                "  const old = me.peers;\n  me.log.push({ term: me.currentTerm, servers });\n  save();\n",
                "  const old = me.peers;\n  me.log.push({ term: me.currentTerm, servers });\n  save();\n  for (const peer of old) replicate(me, peer);\n",
            ),
        ),
    ];
    for (stage, program) in designs {
        let (status, text) = own("design", &program, stage);
        assert_eq!(status, 0, "{text}");
    }
}

#[test]
fn rare_mistakes_are_found_without_a_random_run() {
    let late_snapshot = with(
        "lastIncludedIndex <= me.commitIndex",
        "lastIncludedIndex <= (me.snapshot?.lastIncludedIndex ?? 0)",
    );
    let skips_entries = with(
        "  if (me.log[prevLogIndex]?.term !== prevLogTerm) {",
        "  if (me.log[prevLogIndex] === null) return { term: me.currentTerm, success: true };\n  if (me.log[prevLogIndex]?.term !== prevLogTerm) {",
    );
    let counts_itself = with(
        "!servers.includes(me.id)) return;",
        "false) return;\n  me.hasLeft = !servers.includes(me.id);",
    )
    .replace("(me.peers.length + 1) / 2", "(me.peers.length + !me.hasLeft) / 2")
    .replace("holders.length + 1", "holders.length + !me.hasLeft")
    .replace("index: me.log.length - 1, heard", "index: me.commitIndex, heard");
    let keeps_lost_change = with(
        "me.snapshot = { lastIncludedIndex,",
        "me.snapshot = { peers: me.peers, lastIncludedIndex,",
    )
    .replace(
        "(me.peers.length + 1)",
        "((me.snapshot?.peers ?? me.peers).length + 1)",
    );
    for (program, stage, rule) in [
        (late_snapshot, 12, CommitNeverFalls),
        (skips_entries, 12, LogAsSent),
        (counts_itself, 14, ReadConfirmed),
        (keeps_lost_change, 14, LeaderHasVotes),
    ] {
        let exam = examined(&program, stage, 0);
        assert_eq!(
            exam.judged().wrong_step.as_ref().map(|step| step.rule),
            Some(rule)
        );
    }
}

#[test]
fn a_leader_that_always_sends_its_whole_log_misses_a_goal() {
    let program = with("(me.nextIndex[peer] ?? 1) - 1", "0");
    let (status, text) = own("whole-log", &program, "8");
    let says = "the whole log again and again. But S1 has all 64 entries, and the last message to it has 64.";
    assert!(status == 1 && text.contains(says), "{text}");
}

#[test]
fn a_flaw_counts_even_if_its_run_does_not_show_it_again() {
    let right = Program::new(&solution(LAST).program, false, raft_own::js::engine);
    let wrong = with(
        "function ElectionTimeout(me) {",
        "function ElectionTimeout(me) { me.no.field;",
    );
    let wrong = Program::new(&wrong, true, raft_own::js::engine);
    // Only the world of the first random run gets the wrong program.
    let worlds = AtomicU32::new(0);
    let engine = move |program: &Program| match worlds.fetch_add(1, Ordering::Relaxed) {
        1 => raft_own::js::engine(&wrong),
        _ => raft_own::js::engine(program),
    };
    let fickle = Program {
        engine: Arc::new(engine),
        ..right
    };
    let mut exam = Exam::begin(stages(&fickle).swap_remove(2), 10);
    exam.finish();
    let missed = exam.judged().missed.join(" ");
    assert!(
        missed.contains("the first time an error crashed a server") && exam.found().is_some(),
        "{missed}"
    );
}

#[test]
fn fewer_runs_than_usual_are_remarked_in_every_form() {
    let remark = "This is a weaker test than usual: --runs is 10 instead of 100.";
    let (status, text) = own("fewer", &solution(LAST).program, "5");
    assert_eq!((status, text), (0, format!("✓ 5 Replicate\n{remark}\n")));
    let file = temporary("fewer.js").to_string_lossy().into_owned();
    for (runs, expected) in [("10", json!(remark)), ("100", Value::Null)] {
        let (_, text) = raft(&["own", &file, "--stage", "5", "--json", "--runs", runs]);
        let object: Value = serde_json::from_str(&text).expect("one JSON object");
        assert_eq!(object["remark"], expected);
    }
}

#[test]
fn the_title_of_a_stage_does_not_spare_a_scenario_of_the_user_any_rule() {
    let (program, scenario) = (temporary("titled.js"), temporary("titled.raft"));
    let forgets = with(
        "  me.votedFor = request.from;\n  save();\n",
        "  me.votedFor = request.from;\n",
    );
    std::fs::write(&program, forgets).expect("a writable folder");
    let text = "raft 1\ntitle Elect a leader\nservers 3\n@100ms timeout S1\n@200ms end\n";
    std::fs::write(&scenario, text).expect("a writable folder");
    let (status, text) = raft(&[
        "own",
        &program.to_string_lossy(),
        "--scenario",
        &scenario.to_string_lossy(),
    ]);
    assert!(status == 1 && text.contains("First wrong step"), "{text}");
}

#[test]
fn a_leader_that_sends_its_snapshot_for_ever_fails_a_read() {
    let next = "request.lastIncludedIndex);\n  me.nextIndex[peer] = me.matchIndex[peer] + ";
    let exam = examined(&with(&format!("{next}1"), &format!("{next}2")), 13, 0);
    let missed = exam.judged().missed.join(" ");
    assert!(missed.starts_with("S2 has got a snapshot"), "{missed}");
}

#[test]
fn a_leader_without_a_no_op_that_is_elected_after_the_last_write_is_not_stuck() {
    use raft_hunt::Theme::*;
    let themes = [Writes, Losses, Elections, OldMessages, PowerFailures, Snapshots];
    let program = Program::new(&solution(LAST).program, false, raft_own::js::engine);
    let standard = raft_hunt::Standard::of(StepRule::ALL.iter().copied());
    let found = raft_hunt::tour(&program, &themes, &standard, 12_001_645).found;
    assert_eq!(found.map(|(flaw, _)| flaw), None);
}
