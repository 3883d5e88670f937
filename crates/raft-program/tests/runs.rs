//! A program gives the same run natively and in browsers: `www/test/unit/tools/own-programs.long.test.ts` compares with the same file.

use raft_core::{Durable, Input, NodeId, Role, Timer};
use raft_program::js::{engine, watched_engine};
use raft_scenario::{MakeEngine, Moment, OwnFields, Program, Scenario};
use raft_session::Run;
use raft_session::session::Session;
use raft_trace::generated::assert_fingerprints;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

const COMPLETE: &str = include_str!("../../raft-own/src/course/solution.js");

fn folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

/// The stages with a complete Raft, and programs that do what no program should.
fn scenarios() -> Vec<(String, String)> {
    let mut all = Vec::new();
    for place in ["../../scenarios/own", "tests/programs"] {
        for file in fs::read_dir(folder(place)).expect("a folder") {
            let file = file.expect("a file").path();
            let text = fs::read_to_string(&file).expect("a scenario");
            let name = file
                .file_stem()
                .unwrap_or_default()
                .to_string_lossy()
                .into_owned();
            let text = match text.contains("\nprogram\n") {
                true => text,
                false => text.replace("\nservers", "\nprotocol own\nservers") + "program\n" + COMPLETE,
            };
            all.push((name, text));
        }
    }
    all.sort();
    all
}

fn parsed(text: &str, engine: MakeEngine) -> Scenario {
    Scenario::parse_with(text, engine).expect("a scenario with a program")
}

fn run(scenario: &Scenario) -> Run {
    let mut run = Run::new(scenario);
    run.until(scenario.ends_at());
    run
}

#[test]
fn every_program_has_its_committed_run() {
    let mut found = String::new();
    for (name, text) in scenarios() {
        let run = run(&parsed(&text, engine));
        writeln!(found, "{name} {} {}", run.fingerprint(), run.events()).expect("memory");
    }
    assert_fingerprints(&folder("tests/fingerprints.txt"), &found);
}

#[test]
fn who_watches_a_program_does_not_change_its_run() {
    for (name, text) in scenarios() {
        let (plain, watched) = (run(&parsed(&text, engine)), run(&parsed(&text, watched_engine)));
        assert_eq!(plain.fingerprint(), watched.fingerprint(), "{name}");
        let calls = watched.console().into_iter().filter(|line| !line.is_error);
        let votes = calls.filter(|call| call.text.starts_with("{\"name\":\"RequestVote\",\"from\":1,"));
        assert!(votes.count() > 0, "{name}");
    }
}

#[test]
fn it_does_not_matter_how_a_program_changes_its_log() {
    let usual = "me.log.length = index;\n    me.log.push(entry);";
    let (_, text) = scenarios().swap_remove(7);
    assert!(text.contains(usual) && text.contains("title Repair a log"));
    let expected = run(&parsed(&text, engine)).fingerprint();
    for other in [
        "me.log.splice(index, Infinity, entry);",
        "me.log = me.log.slice(0, index).concat([{ ...entry }]);",
        "while (me.log.length > index) me.log.pop(); me.log[index] = entry;",
        "const log = me.log.slice(0, index); me.log = log; save(); log.push(entry);",
    ] {
        let found = run(&parsed(&text.replace(usual, other), engine)).fingerprint();
        assert_eq!(found, expected, "{other}");
    }
}

#[test]
fn a_copy_of_a_state_keeps_classes_and_what_is_one_object() {
    let program = "class Count { n = 0; next() { return ++this.n } }
function ElectionTimeout(me) {
  me.count ??= new Count()
  me.all ??= new Map([[me, me.count]])
  me.count.next()
  me.currentTerm = me.all.get(me).n
}";
    let engine = engine(&Program::new(program, true, engine));
    let (now, id, timeout) = (Moment::default(), NodeId(1), Input::TimerFired(Timer::Election));
    let term = |state| {
        engine
            .step(now, id, state, &[id], &timeout, None)
            .ok()
            .map(|changes| changes.term.0)
    };
    let (state, _) = engine.start(now, id, 1, &[], &Durable::default(), &OwnFields::new());
    assert_eq!(term(state), Some(1));
    let copy = engine.copy(state);
    assert_eq!([term(copy), term(copy), term(state)], [2, 3, 2].map(Some));
}

#[test]
fn a_run_can_be_rewound_and_branched() {
    let (_, text) = scenarios().swap_remove(0);
    let scenario = parsed(&text, engine);
    let mut session = Session::open(scenario.clone());
    session.play_to(scenario.ends_at());
    let fingerprint = session.fingerprint();
    session.to_start();
    while session.step_forward() {}
    assert_eq!(session.fingerprint(), fingerprint);
    session.seek(raft_trace::WorldTime(50_000));
    session.command("crash S1").expect("a command");
    session.to_end();
    assert_ne!(session.fingerprint(), fingerprint);
    session.change_to(scenario.clone());
    session.seek(scenario.ends_at());
    assert_eq!(session.fingerprint(), fingerprint);
}

#[test]
fn an_order_for_which_programs_have_no_function_changes_nothing() {
    let lines = "raft 1\nprotocol own\nservers 4\nvoters 3\n@100ms timeout S1\n@300ms learner S4\n@400ms transfer S1->S2\n@600ms end";
    let run = run(&parsed(&format!("{lines}\nprogram\n{COMPLETE}"), engine));
    let leader = &run.state().servers[0];
    assert!(leader.up && leader.role == Role::Leader && leader.log.last_index().0 == 0);
}
