//! Ordinary JavaScript runs as JavaScript, and what cannot work gets a sentence.

use raft_lab::Run;
use raft_own::js::{Ask, calls, engine};
use raft_scenario::Scenario;

const COMPLETE: &str = include_str!("../src/course/solution.js");
const LINES: &str = "raft 1\nprotocol own\nservers 3\nclients 1\n@100ms timeout S1\n@200ms C1 put x=1\n\
    @400ms crash S2\n@450ms restart S2\n@700ms end\nprogram\n";

fn scenario(program: &str) -> Scenario {
    Scenario::parse_with(&format!("{LINES}{program}"), engine).expect("a scenario with a program")
}

/// The fingerprint of the run, and what the program has printed or done wrong.
fn run(program: &str) -> (String, Vec<String>) {
    let scenario = scenario(program);
    let mut run = Run::new(&scenario);
    run.until(scenario.ends_at());
    let console = run.console().into_iter().map(|line| line.text).collect();
    (run.fingerprint().to_string(), console)
}

fn with(changes: &[(&str, &str)]) -> String {
    changes.iter().fold(COMPLETE.to_owned(), |program, (old, new)| {
        assert!(program.contains(old), "{old}");
        program.replace(old, new)
    })
}

#[test]
fn the_style_of_a_program_does_not_change_its_run() {
    let before = |text: &str| format!("{text}\n{COMPLETE}");
    let styles = [
        with(&[("\nfunction ", "\nexport function ")]),
        format!("\u{feff}'use strict';\r\n{}", COMPLETE.replace('\n', "\r\n  ")),
        before(
            "const HEARTBEAT_MS = 50, KINDS = new Set([1]); var idle = () => {}; function BroadcastAppendEntries() {}\n/*\nlet a\n*/",
        ),
        with(&[
            ("function Heartbeat(me)", "let beat = function (me)"),
            ("  Heartbeat(me)", "  beat(me)"),
        ]) + "module.exports = { Heartbeat: beat };",
        with(&[
            ("votedFor = null", "votedFor = -1"),
            ("votedFor !== null", "votedFor !== -1"),
        ]),
        with(&[
            ("me.votes = [me.id]", "me.votes = new Set([me.id])"),
            ("votes.includes", "votes.has"),
            ("votes.push", "votes.add"),
            ("votes.length", "votes.size"),
        ]),
        with(&[(
            "me.log.slice(prevLogIndex + 1)",
            "structuredClone(me.log.slice(prevLogIndex + 1))",
        )]),
        with(&[
            ("me.votedFor = me.id", "Object.assign(me, { votedFor: me.id })"),
            ("me.log.push(entry)", "[].push.apply(me.log, [entry])"),
        ]),
        with(&[("me.currentTerm += 1", "new Terms(me).next()")])
            + "class Terms { #me; constructor(me) { this.#me = me } next() { switch (1) { default: this.#me['current' + 'Term']++ } } }",
        with(&[(
            "{ term: me.currentTerm, success: true }",
            "{ ...request, term: request.hint ?? me.currentTerm, success: true }",
        )]),
    ];
    let expected = run(COMPLETE);
    for (number, style) in styles.iter().enumerate() {
        assert_eq!(run(style), expected, "style {number}");
    }
}

#[test]
fn what_cannot_work_is_named() {
    let election = |before: &str, code: &str| format!("{before}\nfunction ElectionTimeout(me) {{ {code} }}");
    for (program, says) in [
        (
            "function ElectionTimeout(me: State) {}".into(),
            "line 1: this is TypeScript",
        ),
        (
            "async function ElectionTimeout(me) {}".into(),
            "line 1: async cannot work",
        ),
        (
            "function onElectionTimeout(me) {}".into(),
            "Did you mean ElectionTimeout?",
        ),
        (
            "class Raft { ElectionTimeout(me) {} }".into(),
            "in line 1 is inside a class",
        ),
        (election("import a from 'a'", ""), "line 1: import cannot work"),
        (
            election("", "me.state = 'candidate'"),
            "line 2: me.state means nothing to the world. Did you mean me.role?",
        ),
        (election("  let n = 0", "n++"), "line 2: \"n\" would be shared"),
        (
            election("const next = (() => { let n = 0; return () => n++ })()", "next()"),
            "\"n\" would be shared",
        ),
        (
            election("const seen = new Map()", "seen.set(1, 1)"),
            "line 2: \"seen\" would be shared",
        ),
        (
            election("const all = {}", "all[me.id] = 1"),
            "line 2: \"all\" would be shared",
        ),
        (
            election("const down = (n) => n && down(n - 1)", "down(400)"),
            "more than 400 times",
        ),
    ] {
        let (_, console) = run(&program);
        assert!(
            console.first().is_some_and(|first| first.contains(says)),
            "{program}: {console:?}"
        );
    }
}

#[test]
fn own_fields_travel_and_outlive_a_restart_and_a_reply_sees_its_request() {
    let (_, console) = run(&with(&[
        (
            "{ term: me.currentTerm, command }",
            "{ term: me.currentTerm, command, by: new Set([me.id]) }",
        ),
        (
            "success: true }",
            "success: true, by: me.log.at(-1).by, isBack: me.id === 2 && !me.isOld }",
        ),
        (
            "  enterTerm(me, request.term);\n",
            "  enterTerm(me, request.term); me.isOld ??= me.log.length === 1;\n",
        ),
        (
            "function AppendEntriesReply(me, reply, request) {",
            "function AppendEntriesReply(me, reply, request) { console.warn(request.term, request.entries.map((e) => e.by), reply.by, reply.isBack);",
        ),
    ]));
    for line in ["1 [[1]] [1] false", "1 [] [1] true"] {
        assert!(
            console.iter().any(|printed| printed == line),
            "{line}: {console:?}"
        );
    }
}

#[test]
fn a_call_tells_the_line_of_each_effect() {
    let program = "const last = (me) => me.log.length - 1
function ElectionTimeout(me) {
  me.currentTerm++
  if (me.id) save()
  send(2, 'RequestVote', { term: 1, lastLogIndex: last(me), lastLogTerm: 0 })
}
const RequestVote = (me) => {
  me.matchIndex[3] = last(me)
}";
    let scenario = scenario(program);
    let calls = calls(&scenario, scenario.ends_at());
    let (election, vote) = (&calls[0].record, &calls[1].record);
    assert_eq!((election.first_line, election.last_line), (Some(2), Some(5)));
    assert_eq!(election.lines, [2, 3, 4, 5, 1]);
    assert_eq!(
        (election.changes[0].line, &*election.changes[0].name),
        (Some(3), "currentTerm")
    );
    assert_eq!(
        (election.asked[0].line, election.asked[0].name),
        (Some(4), Ask::Save)
    );
    assert_eq!((election.sent[0].line, election.sent[0].to), (Some(5), 2));
    assert_eq!(
        (vote.changes[0].line, &*vote.changes[0].name),
        (Some(8), "matchIndex[3]")
    );
    assert!(vote.printed[0].text.starts_with("RequestVote returned nothing"));
}
