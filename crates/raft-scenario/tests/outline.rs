//! The outline finds every statement and every error, also in an invalid text.

use raft_scenario::{Outline, Scenario, StatementKind, TextRange, limits};

fn part(text: &str, range: TextRange) -> &str {
    &text[range.bytes_in(text)]
}

#[test]
fn a_statement_has_its_range_its_kind_and_its_place_in_the_scenario() {
    use StatementKind::{Command, Expectation, Header, Setting};
    let text = "# 😀\nraft 1；Title 甲; b\u{200b}egin S1 log 1\nset fsync S1 1ms // so; it\n\
                - at 2s say “a;b”\n@1s cut S1<->S2\nexpect term 1 at 1.5s";
    let outline = Outline::of(text);
    let found: Vec<_> = outline
        .statements
        .iter()
        .map(|one| {
            (
                part(text, one.range),
                one.kind,
                one.keyword,
                one.at.map(|at| at.0 / 1000),
                &one.commands[..],
            )
        })
        .collect();
    assert_eq!(
        found,
        [
            ("raft 1", Header, "raft", None, &[][..]),
            ("Title 甲", Header, "title", None, &[]),
            ("b\u{200b}egin S1 log 1", Header, "begin", None, &[]),
            ("set fsync S1 1ms", Setting, "set", None, &[]),
            ("at 2s say “a;b”", Command, "say", Some(2000), &[2]),
            ("@1s cut S1<->S2", Command, "cut", Some(1000), &[0, 1]),
            ("expect term 1 at 1.5s", Expectation, "expect", Some(1500), &[]),
        ]
    );
    let comments: Vec<&str> = outline.comments.iter().map(|range| part(text, *range)).collect();
    assert_eq!(comments, ["# 😀", "// so; it"]);
    assert_eq!(outline.statements[3].subject.as_deref(), Some("fsync S1"));
}

#[test]
fn exactly_the_marked_lines_have_an_error() {
    for text in [
        "leader S1\ndance #!\nput x #!\ntitle Later\ncrash S2\nwait #!",
        "servers 3 4 #!\nclients many #!\n@1s crash S7\n@2s C3 get x\n@3s crsh S1 #!",
        "servers A B to #!\nleader A\ncrash B",
        "hello #!\nservers 7\n@1s crash S7",
        "@1s say \"a;b\" oops #!\n@2s end\n@3s heal #!\n@4s heal #!\nexpect leader S9 #!",
        "vary loss 1%, 1% #!\nmeasure elections\n@1s crash leader\nset loss 1,5% #!",
        "note S1 \"a\";note S2 \"a\";note S3 \"a\";note S4 \"a\";note S5 \"a\";note C1 \"a\"\nnote \"a\" #!\ncrash S1",
        "protocol own\n@1s dance #!\nprogram\nnot a statement",
    ] {
        let marked: Vec<u32> = (1..)
            .zip(text.lines())
            .filter(|(_, line)| line.ends_with("#!"))
            .map(|(n, _)| n)
            .collect();
        let errors = Outline::of(text).errors;
        assert_eq!(
            errors.iter().map(|error| error.line).collect::<Vec<_>>(),
            marked,
            "{text}\n{errors:?}"
        );
        assert_eq!(
            Scenario::parse_with(text, |_| unreachable!()).as_ref(),
            Err(&errors[0])
        );
    }
}

#[test]
fn an_error_in_the_header_comes_first() {
    let errors = Outline::of("@1s dance\n@2s dance\nseed x").errors;
    assert_eq!(
        errors.iter().map(|error| error.line).collect::<Vec<_>>(),
        [3, 1, 2]
    );
}

#[test]
fn the_longest_text_has_all_its_statements_and_a_hundred_errors() {
    let outline = Outline::of(&"x;".repeat(limits::TEXT / 2));
    assert_eq!(
        (outline.statements.len(), outline.errors.len()),
        (limits::TEXT / 2, 100)
    );
    assert_eq!(Outline::of(&"x".repeat(limits::TEXT + 1)).errors.len(), 1);
}

#[test]
fn a_limit_of_the_whole_text_is_reported_once() {
    for (header, line, limit, what) in [
        ("", "put x=#", limits::STEPS, "steps"),
        ("leader S1\n", "expect term #", limits::EXPECTS, "expectations"),
        ("leader S1\n", "note S1 '#'", limits::ALL_NOTES, "notes in a text"),
        ("leader S1\n", "case '#'", limits::CASES, "cases"),
        ("", "@#ms heal", limits::COMMANDS, "commands"),
        ("@1s heal\n", "expect term #", limits::EXPECTS, "expectations"),
    ] {
        let mut text = header.to_owned();
        for number in 1..=limit + 100 {
            text += &format!("{}\n", line.replace('#', &number.to_string()));
        }
        let errors = Outline::of(&text).errors;
        let found: Vec<_> = errors
            .iter()
            .map(|error| (error.line as usize, error.expected.clone()))
            .collect();
        let first_line = header.lines().count() + limit + 1;
        assert_eq!(found, [(first_line, format!("at most {limit} {what}"))]);
    }
}
