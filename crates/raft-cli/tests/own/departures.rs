//! Departures from Figure 2 that real Rafts have, and their harmful look-alikes. `departures.json` has the edits of `compact.js`, the stage that
//! judges each, and what it must say. `www/test/unit/tools/own-programs.long.test.ts` gives the same programs to the page.

use super::referee::examined;
use super::{raft, temporary, with};
use raft_own::course::{Exam, WrongStepFrame, stages};
use raft_scenario::Program;
use raft_trace::StepRule;
use serde_json::{Value, json};

fn departures() -> impl Iterator<Item = (Value, String)> {
    let all: Vec<Value> = serde_json::from_str(include_str!("departures.json")).expect("JSON");
    all.into_iter().map(|departure| {
        let edit = |program: String, edit: &Value| {
            let [old, new] = [0, 1].map(|at| edit[at].as_str().expect("a text"));
            assert_eq!(program.matches(old).count(), 1, "{old}");
            program.replace(old, new)
        };
        let edits = departure["edits"].as_array().expect("a list").iter();
        let program = edits.fold(include_str!("compact.js").into(), edit);
        (departure, program)
    })
}

/// What `raft own` prints about a program, with these arguments.
fn told(name: &str, program: &str, arguments: &[&str]) -> String {
    let file = temporary(&format!("{name}.js"));
    std::fs::write(&file, program).expect("a writable folder");
    let (_, text) = raft(&[&["own", "--timeout", "120", &file.to_string_lossy()], arguments].concat());
    text
}

fn last_stage(name: &str, program: &str, arguments: &[&str]) -> Value {
    let text = told(name, program, &[arguments, &["--json"]].concat());
    serde_json::from_str(text.lines().last().expect("a stage")).expect("JSON")
}

/// Checks the rule and the line of a note or of a wrong step.
fn assert_step(step: &Value, departure: &Value, program: &str) {
    let about = format!("{}: {step}", departure["name"]);
    assert_eq!(step["rule"], departure["rule"], "{about}");
    if let Some(part) = departure["line"].as_str() {
        let line = step["line"]
            .as_u64()
            .and_then(|line| program.lines().nth(line as usize - 1));
        assert!(line.is_some_and(|line| line.contains(part)), "{about}");
    }
}

#[test]
fn a_harmless_departure_passes_with_a_note_at_its_line() {
    for (departure, program) in departures().filter(|(one, _)| !one["passes"].is_null()) {
        let runs = departure["runs"].as_u64().unwrap_or(30).to_string();
        let report = last_stage(
            "harmless",
            &program,
            &["--stage", &departure["stage"].to_string(), "--runs", &runs],
        );
        assert_eq!(report["passed"], true, "{}: {report}", departure["name"]);
        assert_eq!(report["gravity"], departure["gravity"], "{}", departure["name"]);
        assert_step(&report["notes"][0], &departure, &program);
    }
}

#[test]
fn a_harmful_look_alike_fails_at_its_line() {
    for (departure, program) in departures().filter(|(one, _)| one["passes"].is_null()) {
        let exam = examined(
            &program,
            departure["stage"].as_u64().expect("a number") as usize,
            Exam::RUNS,
        );
        let step = exam.judged().wrong_step.as_ref().zip(exam.found());
        let step = step.map(|(step, run)| WrongStepFrame::with_line(step, run));
        assert_step(&json!(step), &departure, &program);
    }
}

#[test]
#[ignore = "takes a minute"]
fn a_harmless_departure_passes_the_other_stages_too() {
    for (departure, program) in departures() {
        if let Some(passes) = departure["passes"].as_u64() {
            let report = last_stage("all-stages", &program, &[]);
            assert_eq!(report["stage"], passes + 1, "{}", departure["name"]);
        }
    }
}

fn named(name: &str) -> String {
    let (_, program) = departures()
        .find(|(one, _)| one["name"] == name)
        .expect("a departure");
    program
}

#[test]
fn a_note_says_its_line_why_it_is_safe_and_what_it_can_cost_and_does_so_once() {
    let text = told("once", &named("refuses a vote with term 0"), &["--runs", "10"]);
    let (text, _) = text.split_once("✗ 12 ").expect("no snapshots");
    let note = ".\n    line 16: return { term: q.term < me.currentTerm ? me.currentTerm : 0,";
    for part in [
        "✓ 4 Give way\n  Note: ",
        note,
        "\n    Why it is safe: ",
        "\n    What it can cost: ",
        "✓ 11 ",
    ] {
        assert_eq!(text.matches(part).count(), 1, "{part}: {text}");
    }
}

#[test]
fn a_missed_goal_comes_with_the_note_that_explains_it() {
    let program = with("  resetElectionTimer();\n  const { prev", "  const { prev");
    let text = told("explained", &program, &["--stage", "2"]);
    let (missed, note) = text.split_once("  Note: ").expect("a note");
    assert!(missed.starts_with('✗') && missed.contains(". But "), "{text}");
    assert!(note.contains("did not restart its election timer"), "{text}");
}

#[test]
fn a_violation_that_another_mistake_causes_does_not_follow_from_the_first() {
    // S1 claims too long a log, which does no harm here. Then it commits by counting, as in Figure 8.
    let program = with("    if (me.log[index].term !== me.currentTerm) break;\n", "").replace(
        "term: me.currentTerm, lastLogIndex,",
        "term: me.currentTerm, lastLogIndex: lastLogIndex + (me.id === 1),",
    );
    let judged = stages(&Program::new(&program, false, raft_own::js::engine))[9].judge();
    let rule = judged.wrong_step.map(|step| step.rule);
    assert_eq!(rule, Some(StepRule::CandidateSaysLog));
    assert!(!judged.violations.is_empty() && !judged.violation_follows);
}

#[test]
fn a_beginner_is_told_the_values_and_the_line_of_a_mistake() {
    let unset = with("(me.nextIndex[peer] ?? 1) - 1", "me.nextIndex[peer] - 1")
        .replace("  if (!me.log[prevLogIndex]) {", "  if (false) {")
        .replace("    me.nextIndex[peer] = me.log.length;\n", "");
    let compact = include_str!("compact.js");
    let mistakes = [
        (
            unset,
            "2",
            "me.log[prevLogIndex] is not an entry: the index is NaN. me.nextIndex[2] has no value.",
        ),
        (
            compact.replace("me.log[n - 1]", "me.log[n]"),
            "2",
            "me.log[n] is not an entry: the index is 1, and the log ends at 0",
        ),
        (
            compact.replace("    let i = Math", "    if (q) {\n      q.x;\n    let i = Math"),
            "1",
            "line 41: this \"{\" is not closed. By the indentation, its \"}\" belongs before line 43",
        ),
        (
            compact.replace("  Heartbeat(me);\n}", "  Heartbeat(me);"),
            "1",
            "line 20: this \"{\" is not closed",
        ),
        (
            compact.replace(" save(); }\n}", " save();\n}"),
            "1",
            "line 34: this \"{\" is not closed",
        ),
        (
            compact.replace(" || r.term !== me.currentTerm", ""),
            "3",
            " is from term ",
        ),
        (
            named("appends all that it gets"),
            "5",
            "and appended it a second time, at index 2.\n    line 45: me.log.push(...q.entries);",
        ),
    ];
    for (program, stage, part) in mistakes {
        let text = told("beginner", &program, &["--stage", stage]);
        assert!(text.contains(part), "{part}: {text}");
    }
}
