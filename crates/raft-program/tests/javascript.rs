//! Ordinary JavaScript runs as JavaScript, and what cannot work gets a sentence.

use raft_program::js::engine;
use raft_scenario::Scenario;
use raft_session::Run;

const COMPLETE: &str = include_str!("../../raft-own/src/course/solution.js");
const LINES: &str = "raft 1\nprotocol own\nservers 3\nclients 1\n@100ms timeout S1\n@200ms C1 put x=1\n\
    @400ms crash S2\n@450ms restart S2\n@700ms end\nprogram\n";

/// The fingerprint of the run, and what the program has printed or done wrong.
fn run(program: &str) -> (String, Vec<String>) {
    run_of(LINES, program)
}

fn run_of(lines: &str, program: &str) -> (String, Vec<String>) {
    let scenario =
        Scenario::parse_with(&format!("{lines}{program}"), engine).expect("a scenario with a program");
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

/// The complete program with a `Map` for `nextIndex` and one for `matchIndex`.
fn with_maps() -> String {
    with(&[
        ("me.matchIndex[peer] = 0", "me.matchIndex.set(peer, 0)"),
        (
            "me.nextIndex[peer] = me.log.length",
            "me.nextIndex.set(peer, me.log.length)",
        ),
        (
            "me.nextIndex[peer] = request.prevLogIndex",
            "me.nextIndex.set(peer, request.prevLogIndex)",
        ),
        (
            "me.nextIndex[peer] = reply.conflictIndex",
            "me.nextIndex.set(peer, reply.conflictIndex)",
        ),
        (
            "me.nextIndex[peer] = me.matchIndex[peer] + 1",
            "me.nextIndex.set(peer, me.matchIndex[peer] + 1)",
        ),
        (
            "me.matchIndex[peer] = Math.max(me.matchIndex[peer], request.prevLogIndex + request.entries.length)",
            "me.matchIndex.set(peer, Math.max(me.matchIndex[peer], request.prevLogIndex + request.entries.length))",
        ),
        (
            "me.matchIndex[peer] = Math.max(me.matchIndex[peer], request.lastIncludedIndex)",
            "me.matchIndex.set(peer, Math.max(me.matchIndex[peer], request.lastIncludedIndex))",
        ),
        ("Index[peer]", "Index.get(peer)"),
        ("Index[other]", "Index.get(other)"),
    ])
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
        with_maps(),
        before(
            "async function later() { await later() } const helper = { async wait() {} }; const idle = () => later();",
        ),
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
            election("async function later() {}", "later()"),
            "line 1: async cannot work",
        ),
        (
            election("", "me.peers.forEach(async () => {})"),
            "line 2: async cannot work",
        ),
        (
            election("function Heartbeet(me) {}", ""),
            "line 1: the simulator never calls Heartbeet",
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
            "line 2: me.state is unknown to the simulator. Did you mean me.role?",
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
fn an_unused_helper_with_a_name_of_the_interface_gets_a_remark_when_the_world_misses_the_function() {
    let without = with(&[("function Command(", "function unused(")]);
    let misnamed = format!("function onCommand() {{}} function snapshot() {{}}\n{without}");
    let (fingerprint, console) = run(&misnamed.replace("function Snapshot(", "function idle("));
    assert_eq!(fingerprint, run(&without).0);
    assert_eq!(
        console,
        ["The simulator never calls onCommand in line 1. Did you mean Command?"]
    );
}

#[test]
fn a_message_that_a_program_keeps_or_changes_is_its_own() {
    let append = "function AppendEntries(me, request) {";
    let reply = "function AppendEntriesReply(me, reply, request) {";
    let is_same = "if (me.old && me.old().prevLogIndex !== me.index) console.log('changed'); me.index = request.prevLogIndex;";
    for code in [
        "const kept = request; me.old = () => kept",
        "me.old = () => ({ prevLogIndex: request.prevLogIndex })",
        "keep(me, request)",
        "keep(me, arguments[arguments.length - 1])",
        "keep(me, request.valueOf())",
        "if (request.seen) console.log('seen'); request.seen = true",
    ] {
        for begin in [append, reply] {
            let program = with(&[(begin, &format!("{begin} {is_same} {code};"))])
                + "function keep(me, message) { me.old = () => message }";
            assert_eq!(run(&program).1, [""; 0], "{begin} {code}");
        }
    }
}

#[test]
fn an_own_field_travels_however_it_gets_into_a_message() {
    let (send, answer) = (
        "send(peer, \"AppendEntries\", request)",
        "return { term: me.currentTerm, success: true }",
    );
    let prints =
        |function: &str, code: &str| format!("function {function} {{ if ({code}) console.log('arrived');");
    for code in [
        "m.mark = 1",
        "m['ma' + 'rk'] = 1",
        "mark(m)",
        "const other = m; other.mark = 1",
        "(() => m)().mark = 1",
        "var m = { ...m, mark: 1 }",
        "m = { term: m.term, ...m, mark: 1 }",
    ] {
        let request = "{ term: me.currentTerm, prevLogIndex, prevLogTerm, entries, leaderCommit: 0 }";
        let sends = format!("var m = {request}; {code}; send(peer, 'AppendEntries', m)");
        let answers = format!("var m = {{ term: me.currentTerm, success: true }}; {code}; return m");
        for (old, new, function, mark) in [
            (send, sends, "AppendEntries(me, request)", "request.mark"),
            (
                answer,
                answers,
                "AppendEntriesReply(me, reply, request)",
                "reply.mark",
            ),
        ] {
            let begin = format!("function {function} {{");
            let program = with(&[
                (old, &new),
                (&begin, &prints(function, &format!("{mark} ?? false"))),
            ]) + "function mark(message) { message.mark = 1 }";
            assert_eq!(
                run(&program).1.first().map(String::as_str),
                Some("arrived"),
                "{new}"
            );
        }
    }
}

#[test]
fn own_fields_of_entries_outlive_a_snapshot_and_a_copy_has_its_own() {
    let lines = "raft 1;protocol own;servers 3;clients 1;@100ms timeout S1;@200ms C1 put x=1;@400ms crash S2 S3;\
        @410ms C1 put x=2 via S1;@700ms snapshot S1;@800ms crash S1;@810ms restart S1;@820ms timeout S1;\
        @830ms timeout S1;@840ms end\nprogram\n";
    let program = with(&[
        (
            "{ term: me.currentTerm, command }",
            "{ term: me.currentTerm, command, seen: [me.log.length] }",
        ),
        (
            "function ElectionTimeout(me) {",
            "function ElectionTimeout(me) { if (me.snapshot) { me.log[2].seen.push(0); console.log(me.log[0], me.log[2].seen) }",
        ),
    ]);
    let scenario = Scenario::parse_with(&format!("{lines}{program}"), engine).expect("a scenario");
    let mut run = Run::with_observer(&scenario, ());
    while run.console().is_empty() && run.step() {}
    let mut copy = run.clone();
    while run.step() {}
    while copy.step() {}
    // Both have the same console.
    let printed: Vec<_> = run.console().into_iter().map(|line| line.text).collect();
    assert_eq!(printed, ["null [2,0]", "null [2,0,0]", "null [2,0,0]"]);
}

#[test]
fn a_snapshot_has_the_members_of_its_last_entry() {
    // S1 adds S4 while it is cut off, makes a snapshot before that entry, and loses the entry.
    let lines = "raft 1;protocol own;servers 4;voters 3;clients 1;set election-timeout 5s..6s;@100ms timeout S1;\
        @200ms C1 put x=1 via S1;@400ms partition S1 | S2 S3 S4 C1;@410ms add S4 via S1;@450ms snapshot S1;@500ms timeout S2;\
        @600ms C1 put x=2 via S2;@800ms heal;@1100ms timeout S1;@1200ms crash S1;@1210ms restart S1;@1300ms timeout S1;\
        @1400ms end\nprogram\n";
    let program = with(&[
        (
            "function ElectionTimeout(me) {",
            "function ElectionTimeout(me) { if (me.snapshot) console.log(me.peers);",
        ),
        (
            "function Snapshot(me, snapshot) {",
            "function Snapshot(me, snapshot) { console.log(me.peers);",
        ),
    ]);
    assert_eq!(run_of(lines, &program).1, ["[2,3,4]", "[2,3]", "[2,3]"]);
}

#[test]
fn a_server_that_restarts_counts_the_members_of_its_snapshot() {
    let lines = "raft 1;protocol own;servers 4;clients 1;set election-timeout 5s..6s;@0ms timeout S1;@100ms C1 put x=1 via S1;\
        @300ms remove S4 via S1;@600ms snapshot S3;@700ms crash S1 S3 S4;@710ms restart S3;@720ms timeout S3;\
        @850ms C1 put x=2 via S3;@1000ms end\nprogram\n";
    let scenario = Scenario::parse_with(&format!("{lines}{COMPLETE}"), engine).expect("a scenario");
    let mut run = Run::new(&scenario);
    run.until(scenario.ends_at());
    assert_eq!(run.state().servers[2].commit_index.0, 3);
    assert!(run.violations().is_empty(), "{:?}", run.violations());
}
