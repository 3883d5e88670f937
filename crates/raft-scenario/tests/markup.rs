//! Lists and emphasis as Word, chats and Markdown write them, and valid lines that look like them.

use raft_scenario::{Outline, Scenario};

const STORY: [&str; 4] = [
    "servers A B C",
    "leader A",
    "put x=1 to B",
    "say \"1. **A** • _b_\"",
];

const BULLETS: [&str; 15] = [
    "•\t",
    "•",
    "◦ ",
    "▪\t",
    "\u{f0b7}\t",
    "o\t",
    "-\t",
    "–\u{a0}",
    "+ ",
    "*\t",
    "- [ ] ",
    "- [x] ",
    "✅ ",
    "> • ",
    "  - ",
];

/// `N` stands for the number.
const NUMBERS: [&str; 15] = [
    "N. ",
    "N.",
    "N.\t",
    "N) ",
    "(N) ",
    "N、",
    "N．",
    "N\\. ",
    "N: ",
    "[N] ",
    "N\t",
    "2.N. ",
    "Step N: ",
    "N\u{fe0f}\u{20e3} ",
    "**N.** ",
];

#[test]
fn a_list_is_read_whatever_its_markers_are() {
    let meant = Scenario::parse(&STORY.join("\n"));
    assert!(meant.is_ok());
    let mut lists: Vec<[String; 4]> = BULLETS
        .iter()
        .map(|bullet| [*bullet; 4].map(String::from))
        .collect();
    for first in [0, 1] {
        lists.extend(NUMBERS.map(|form| [0, 1, 2, 3].map(|n| form.replace('N', &(first + n).to_string()))));
    }
    for markers in [
        "1. |1. |1. |1. ",
        "7) |8) |a) |b) ",
        "i. |ii. |iii. |iv. ",
        "①|②|③|④",
        "一、|二、|三、|四、",
    ] {
        lists.push(
            markers
                .split('|')
                .map(String::from)
                .collect::<Vec<_>>()
                .try_into()
                .unwrap(),
        );
    }
    for markers in lists {
        let lines: Vec<String> = markers
            .iter()
            .zip(STORY)
            .map(|(marker, line)| format!("{marker}{line}"))
            .collect();
        assert_eq!(Scenario::parse(&lines.join("\r\n")), meant, "{lines:?}");
    }
    assert_eq!(
        Scenario::parse("1. title A（b）\n2. @1s heal\n3. 1.5s crash S1"),
        Scenario::parse("title A（b）\n@1s heal\n@1500ms crash S1")
    );
}

#[test]
fn other_spellings_mean_the_same() {
    for (typed, meant) in [
        ("leader **A**", "leader A"),
        ("**leader A**", "leader A"),
        ("*crash* _A_ and __B__", "crash A B"),
        ("cut ***A***->**B**", "cut A->B"),
        ("_put x=1_", "put x=1"),
        ("put **x=1** to _B_", "put x=1 to B"),
        ("**say \"a **b** c\"** # **d**", "say \"a **b** c\""),
        ("**title** Two words", "title Two words"),
        ("servers A, B and C", "servers A B C"),
        ("servers A, B, and C", "servers A B C"),
        ("voters A B; @1s heal", "voters 2; @1s heal"),
        (
            "@1s put x=1; @2s get x; @3s retry",
            "@1s C1 put x=1; @2s C1 get x; @3s C1 retry",
        ),
        (
            "@1s transfer B; @2s transfer B to C",
            "@1s transfer leader->B; @2s transfer B->C",
        ),
    ] {
        let parse = |line| Scenario::parse(&format!("servers A B C\n{line}"));
        assert!(parse(meant).is_ok(), "{meant}");
        assert_eq!(parse(typed), parse(meant), "{typed}");
    }
}

#[test]
fn a_valid_line_is_never_taken_for_markup() {
    for (typed, canonical) in [
        ("0) timeout S1", "@0ms timeout S1"),
        ("0: timeout S1\n1s: heal", "@0ms    timeout S1\n@1000ms heal"),
        ("1) s heal", "@1000ms heal"),
        ("1。5s heal", "@1500ms heal"),
        ("1..2s heal", "@1000ms..2000ms heal"),
        ("put x=_1_", "put x=_1_"),
        ("put _x = 1_", "put _x=1_"),
        ("get _x_", "get _x_"),
        ("@1s load C1 put every 1s on _x_", "on _x_"),
        (
            "title Plan；1. set up；5s isolate",
            "title Plan；1. set up；5s isolate",
        ),
        ("title **Bold**", "title **Bold**"),
    ] {
        let text = Scenario::parse(typed).expect(typed).to_string();
        assert!(text.contains(&format!("{canonical}\n")), "{typed}: {text}");
    }
    // These may be times without a unit, or a product.
    for refused in [
        "100: crash S1\n500: restart S1",
        "[5] crash S1",
        "1000. crash S1",
        "put x=2*3*4",
    ] {
        assert!(Scenario::parse(refused).is_err(), "{refused}");
    }
}

#[test]
fn a_decomposed_letter_counts_once() {
    for name in [
        "Ge\u{301}to\u{308}-Lec\u{327}ma\u{302}fi\u{302}x",
        "to\u{301}",
        &"\u{1112}\u{1161}\u{11ab}".repeat(16),
        "か\u{3099}か",
    ] {
        let scenario =
            Scenario::parse(&format!("servers {name} Bob\nleader Bob\ncrash Bob {name}")).expect(name);
        assert_eq!(scenario.names[0], name);
    }
    assert!(Scenario::parse(&format!("say \"{}\"", "e\u{301}".repeat(280))).is_ok());
    assert!(Scenario::parse(&format!("servers {} Bob", "e\u{301}".repeat(17))).is_err());
    assert!(Scenario::parse(&format!("servers e{} Bob", "\u{301}".repeat(64))).is_err());
}

#[test]
fn a_doubtful_line_gets_a_warning_and_a_correction() {
    for (typed, message, meant) in [
        ("get x.", "The full stop is part of the key “x.”.", "get x"),
        (
            "try C2 put x = 1. to S2",
            "The full stop is part of the value “1.”.",
            "try C2 put x = 1 to S2",
        ),
        ("@1s C1 del x.", "the key “x.”", "@1s C1 del x"),
        ("expect state x=1.", "the value “1.”", "expect state x=1"),
        ("expect C1 read 1.", "the value “1.”", "expect C1 read 1"),
        (
            "put x=_1_",
            "The underscores are part of the value “_1_”.",
            "put x=1",
        ),
        (
            "servers US East, EU West, Asia",
            "The commas suggest 3",
            "servers US-East, EU-West, Asia",
        ),
        (
            "servers New York, Oslo and Rome",
            "The commas suggest 3",
            "servers New-York, Oslo, Rome",
        ),
        (
            "servers A B or C",
            "This starts 4 servers: A, B, or, C.",
            "servers A B C",
        ),
        (
            "servers A、B和C",
            "This starts 2 servers: A, B和C.",
            "servers A B C",
        ),
        (
            "servers 北京、上海和广州",
            "This starts 2 servers",
            "servers 北京 上海 广州",
        ),
        ("servers three nodes", "in digits", "servers 3"),
        (
            "title Bug #12",
            "A comment begins after “Bug”, so “12” is ignored.",
            "",
        ),
        ("put url=a//b", "so “b” is ignored", ""),
        ("0) timeout S1", "read as a time", ""),
    ] {
        let outline = Outline::of(typed);
        let ([], [warning]) = (&outline.errors[..], &outline.warnings[..]) else {
            panic!("{typed}: {outline:?}");
        };
        assert!(warning.message.contains(message), "{typed}: {}", warning.message);
        let corrected = warning
            .correction
            .as_ref()
            .map(|correction| correction.applied_to(typed));
        assert_eq!(corrected.unwrap_or_default(), meant);
    }
}

#[test]
fn an_ordinary_line_gets_no_warning() {
    for typed in [
        "put x=1.5",
        "put a.b=v1.2 # done.",
        "get \"x.\"",
        "put _id=a_b_",
        "put x=1# one",
        "say \"Done.\"",
        "title A crash # why",
        "servers A, B, C",
        "servers A, B & C",
        "servers A B and C",
        "servers x y z",
        "servers one two three",
        "servers 北京 呼和浩特 和田",
        "0 timeout S1",
    ] {
        let outline = Outline::of(typed);
        assert_eq!((outline.errors, outline.warnings), (vec![], vec![]), "{typed}");
    }
}
