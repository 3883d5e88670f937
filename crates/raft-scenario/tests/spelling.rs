//! Texts as people type and paste them: what is read, and what is refused with the right form.

use raft_scenario::Scenario;

const HEAD: &str = "raft 1\nservers 3\nclients 1\n";

/// Lines in other spellings, and the canonical spelling.
const READ: &[(&str, &str)] = &[
    // Case, and how the parts of a name are joined
    ("@1s Crash s1", "@1000ms crash S1"),
    ("@1s c1 PUT x=X VIA s2", "@1000ms C1 put x=X via S2"),
    ("@1s power off S1", "@1000ms power-off S1"),
    ("@1s PowerOff S1", "@1000ms power-off S1"),
    ("set election_timeout 1ms", "set election-timeout 1ms"),
    ("set electionTimeout 1ms", "set election-timeout 1ms"),
    (
        "@1s drop append-entries S1->S2",
        "@1000ms drop AppendEntries S1->S2",
    ),
    ("OFF Own Term Commit", "off own-term-commit"),
    ("expect no violation", "expect no-violation"),
    ("@1s C1 get x Read Index", "@1000ms C1 get x read-index"),
    // Times, ranges and other quantities
    ("@ 1s heal", "@1000ms heal"),
    ("@1 s heal", "@1000ms heal"),
    ("@1S heal", "@1000ms heal"),
    ("@0 heal", "@0ms heal"),
    ("@1s put x=1", "@1000ms C1 put x=1"),
    ("1s heal", "@1000ms heal"),
    ("at 1s heal", "@1000ms heal"),
    ("[1s] heal", "@1000ms heal"),
    ("@1.5 sec: heal", "@1500ms heal"),
    ("set latency 150-300ms", "set latency 150ms..300ms"),
    ("set latency 150..300ms", "set latency 150ms..300ms"),
    ("set latency 150ms-300ms", "set latency 150ms..300ms"),
    ("set latency 150–300 ms", "set latency 150ms..300ms"),
    ("set latency 150 ms - 300 ms", "set latency 150ms..300ms"),
    ("set latency 150…300ms", "set latency 150ms..300ms"),
    ("set latency S1 -> S2 50 µs", "set latency S1->S2 50us"),
    ("set loss 10 %", "set loss 10%"),
    ("set bandwidth 10 KB/s", "set bandwidth 10kB/s"),
    ("@1s clock-jump S1 + 500 ms", "@1000ms clock-jump S1 +500ms"),
    ("@1s clock-jump S1 −500ms", "@1000ms clock-jump S1 -500ms"),
    // Signs between words
    ("set heartbeat = 50ms", "set heartbeat 50ms"),
    ("set heartbeat: 50ms", "set heartbeat 50ms"),
    ("@1s crash S1,S2", "@1000ms crash S1 S2"),
    ("@1s crash S1, S2 and S3", "@1000ms crash S1 S2 S3"),
    ("@1s crash(S1)", "@1000ms crash S1"),
    ("@1s partition {S1, S2} || {S3}", "@1000ms partition S1 S2 | S3"),
    ("@1s C1: put x = 1", "@1000ms C1 put x=1"),
    ("@1s C1 put \"x\"='1'", "@1000ms C1 put x=1"),
    ("@1s C1 put x←1", "@1000ms C1 put x=1"),
    ("expect log 1,1,2", "expect log 1 1 2"),
    // Arrows
    ("@1s cut S1 -> S2", "@1000ms cut S1->S2"),
    ("@1s cut S1→S2", "@1000ms cut S1->S2"),
    ("@1s cut S1–>S2", "@1000ms cut S1->S2"),
    ("@1s cut S1 => S2", "@1000ms cut S1->S2"),
    // Characters of word processors, chats and web pages
    ("@1s\u{a0}crash\u{2003}S1", "@1000ms crash S1"),
    ("@1s cra\u{200b}sh S1\u{feff}", "@1000ms crash S1"),
    ("@1s crash S₁", "@1000ms crash S1"),
    ("＠１ｓ　crash　Ｓ１；", "@1000ms crash S1"),
    ("@1s crash S1 // it “fails”", "@1000ms crash S1"),
    ("- @1s crash S1", "@1000ms crash S1"),
    ("> @1s crash S1", "@1000ms crash S1"),
    ("`@1s crash S1` \\", "@1000ms crash S1"),
    // Chinese and Japanese input methods
    ("@1。5s crash S1、S2。", "@1500ms crash S1 S2"),
    ("@1s partition 【S1】｜（S2，S3）", "@1000ms partition S1 | S2 S3"),
    ("@1s C1 put x＝「a」。", "@1000ms C1 put x=a"),
    ("@1s say 「宕机；“好”。」", "@1000ms say \"宕机；“好”。\""),
    ("@1s say “他说「好」了”", "@1000ms say \"他说「好」了\""),
    ("@1s say“甲，乙（丙）”", "@1000ms say \"甲，乙（丙）\""),
    ("@1s say \"甲、乙。”", "@1000ms say \"甲、乙。\""),
    // Quotes. The text inside stays as it is.
    ("@1s say “S1’s  gone – why?”", "@1000ms say \"S1’s  gone – why?\""),
    (
        "@1s say „Weg“ while leader S2",
        "@1000ms say \"Weg\" while leader S2",
    ),
    ("@1s say 'It's gone; see #1'", "@1000ms say \"It's gone; see #1\""),
    ("@1s say “He said \"no\"”", "@1000ms say \"He said \\\"no\\\"\""),
    ("@1s say \"Gone”", "@1000ms say \"Gone\""),
];

#[test]
fn other_spellings_are_read() {
    for (typed, canonical) in READ {
        let text = format!("{HEAD}{typed}\n");
        let meant = Scenario::parse(&format!("{HEAD}{canonical}")).expect(canonical);
        assert_eq!(Scenario::parse(&text), Ok(meant), "{typed}");
    }
}

#[test]
fn arrows_and_ranges_are_read_however_they_are_drawn() {
    let ranges = ".. ... … …… 。。 ~ ～ 〜";
    for (line, signs, meant) in [
        ("@1s cut S1?S2", "-> --> → -》 ——》 ー＞ ~> ->>", "@1s cut S1->S2"),
        ("@1s cut S1?S2", "<- <-- ← 《- ⟵", "@1s cut S2->S1"),
        (
            "@1s cut S1?S2",
            "←> ←→ ←-> <→ ↔ ↔\u{fe0f} ⇄ ⟷ <=> 《-》",
            "@1s cut S1->S2 S2->S1",
        ),
        ("@1s C1 put c1?s2", "= ← <-", "@1s C1 put c1=s2"),
        ("@1s crash S1?S3", ranges, "@1s crash S1 S2 S3"),
        ("set latency 10?20ms", ranges, "set latency 10ms..20ms"),
        ("@10ms?20ms heal", ranges, "@10ms..20ms heal"),
    ] {
        let meant = Scenario::parse(&format!("{HEAD}{meant}")).unwrap();
        for sign in signs.split(' ') {
            for blank in ["", " "] {
                let typed = line.replace('?', &format!("{blank}{sign}{blank}"));
                assert_eq!(
                    Scenario::parse(&format!("{HEAD}{typed}")).as_ref(),
                    Ok(&meant),
                    "{typed}"
                );
            }
        }
    }
}

#[test]
fn titles_and_comments_stay_as_they_are() {
    let title = |line: &str| Scenario::parse(&format!("raft 1\n{line}")).unwrap().title;
    assert_eq!(title("title A → B – “C”, d=e: f"), "A → B – “C”, d=e: f");
    assert_eq!(title("\ttitle = x // y"), "= x // y");
    for prose in [
        "宕机；恢复。",
        "选举；3 个节点",
        "写入；set 之后",
        "Crash；on failure；clients wait",
    ] {
        assert_eq!(title(&format!("title {prose}")), prose);
    }
    assert_eq!(title("Title: Two words"), "Two words");
    assert_eq!(title("title\u{a0}Two words"), "Two words");
}

#[test]
fn marks_around_a_text_are_skipped() {
    let meant = Scenario::parse("raft 1\nservers 3\n@1s end");
    for text in [
        "```raft\nraft 1\nservers 3\n@1s end\n```\n",
        "```\r\nraft 1\r\nservers 3\r\n@1s end\r\n```",
        "```raft 1\nservers 3\n@1s end```",
        "`raft 1; servers 3; @1s end`",
        "> raft 1\n> servers 3\n>\n> @1s end",
        "* raft 1\n* servers 3\n* @1s end",
        "Raft 1\u{2028}Servers: 3\u{2028}@1s End",
        "\u{feff}raft 1\n\u{feff}servers 3\n@1s end",
        "raft 1 \\\nservers 3 \\\n@1s end",
    ] {
        assert_eq!(Scenario::parse(text), meant, "{text}");
    }
}

/// Lines that are refused, and the end of the message.
const REFUSED: &[(&str, &str)] = &[
    // The right form
    (
        "@1s C1 set x=1",
        "found \"set\", expected an operation; did you mean \"put\"?",
    ),
    (
        "@1s load C1 write every 1s",
        "found \"write\", expected an operation; did you mean \"put\"?",
    ),
    (
        "@1s delete x",
        "found \"delete x\", expected a command; did you mean \"@1s del x\"?",
    ),
    (
        "@1s set x = 1",
        "found \"set x = 1\", expected a command; did you mean \"@1s put x = 1\"?",
    ),
    (
        "@1s x=1",
        "found \"x\", expected a client before the operation, such as C1 put x=1",
    ),
    (
        "set x=1",
        "found \"set x=1\", expected a step; did you mean \"put x=1\"?",
    ),
    (
        "@1s heal; put x=1",
        "found \"put\", expected a time before a command, such as @100ms",
    ),
    (
        "@1s kill S1",
        "expected a client such as C1, or a command; did you mean \"crash\"?",
    ),
    (
        "@1s stop S1",
        "expected a client such as C1, or a command; did you mean \"crash\"?",
    ),
    (
        "@1s start S1",
        "expected a client such as C1, or a command; did you mean \"restart\"?",
    ),
    (
        "@1s S1 dances",
        "expected the server after another word, as in crash S1 or leader S1",
    ),
    (
        "expect S1 leader",
        "expected an expectation; did you mean \"expect leader S1\"?",
    ),
    (
        "@1s crash node1",
        "expected a server (S1 to S3); did you mean \"S1\"?",
    ),
    (
        "@1s say Hello there",
        "expected quotes around the text, as in say \"Hello there\"",
    ),
    (
        "@1s C1 put x=1 to S3",
        "expected acknowledged-by, via, within or the end of the line; did you mean \"via\"?",
    ),
    (
        "set packet-loss 10%",
        "expected a setting; did you mean \"loss\"?",
    ),
    (
        "set heartbeet = 50ms",
        "found \"heartbeet\", expected a setting; did you mean \"heartbeat\"?",
    ),
    (
        "set pre-vote true",
        "expected either on or off; did you mean \"on\"?",
    ),
    // Both readings
    ("@1000 heal", "found \"1000\", expected a unit: 1000ms or 1000s"),
    (
        "set latency 150-300",
        "found \"150\", expected a unit: 150ms or 150s",
    ),
    ("set loss 10", "found \"10\", expected a unit: 10% or 10ppm"),
    (
        "set bandwidth 10 Mb/s",
        "found \"10\", expected a unit: 10kB/s or 10MB/s",
    ),
    (
        "@1,500s heal",
        "found \"1,500s\", expected a number without a comma, such as 1500 or 1.5",
    ),
    (
        "@1s cut S1 S2",
        "found \"S1\", expected a link: S1->S2 for one direction, or S1<->S2 for both",
    ),
];

#[test]
fn errors_show_what_was_meant() {
    for (typed, expected) in REFUSED {
        let error = Scenario::parse(&format!("{HEAD}{typed}\n")).expect_err(typed);
        let text = error.to_string();
        assert!(text.ends_with(expected), "{typed}: {text}");
        // What the page writes instead is accepted, or at least leads to a later error.
        if let Some(better) = error.nearest {
            let better = format!("{HEAD}{}\n", typed.replacen(&error.found, &better, 1));
            let next = Scenario::parse(&better).err();
            let is_later = next.is_none_or(|next| (next.line, next.column) > (error.line, error.column));
            assert!(is_later, "{better}");
        }
    }
}

#[test]
fn errors_quote_the_text_as_it_was_typed() {
    let refusal = |text: &str| {
        let error = Scenario::parse(text).unwrap_err();
        (error.line, error.column, error.found)
    };
    assert_eq!(
        refusal("raft 1\n@1s\u{200b}\u{a0}crash “S9”"),
        (2, 12, "“S9”".into())
    );
    assert_eq!(refusal("```\nraft 1\n@1s cut S1→S9"), (3, 12, "S9".into()));
    assert_eq!(
        refusal("raft 1\n> @1s say ‘He said \"a\"’ → b"),
        (2, 25, "→ b".into())
    );
}
