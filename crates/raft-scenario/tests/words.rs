//! The author's words for an operation: `put lock=A as "Ann takes the lock"`.

use raft_scenario::{Outline, Scenario, WordKind};

/// As typed, and in the canonical form.
const SPELLINGS: &str = r#"put lock=A as "Ann takes the lock" ==> put lock=A as "Ann takes the lock"
put x=1 until stored to B AS "one" via A ==> put x=1 as "one" via A to B until stored
try C2 del x as “free; it # now” acknowledged-by leader ==> try C2 del x acknowledged-by leader as "free; it # now"
get x as「谁（持有）锁；」stale ==> get x stale as "谁（持有）锁；"
put x=1 as“小安，加锁” to B ==> put x=1 as "小安，加锁" to B
put x=1 as 'Ann's "lock"' ==> put x=1 as "Ann's \"lock\""
put x=1 as " *S1* // C3 " ==> put x=1 as "*S1* // C3"
put as=as to B as as "as" ==> put as=as as "as" to B as
put x=1 to B as ==> put x=1 to B as
get as via as as "x" ==> get as as "x" via as
get say as "a; servers 7" ==> get say as "a; servers 7"
@1s get say as "a; servers 7" ==> @1000ms C1 get say as "a; servers 7"
@1s put x=1 via A as "one" within 1s ==> @1000ms C1 put x=1 as "one" via A within 1000ms
@1s put x=1 via as within 1s as "one" ==> @1000ms C1 put x=1 as "one" via as within 1000ms
@1s get x as "one" lease via A ==> @1000ms C1 get x lease as "one" via A"#;

#[test]
fn words_stand_anywhere_among_the_clauses() {
    for row in SPELLINGS.lines() {
        let (typed, wanted) = row.split_once(" ==> ").unwrap();
        let text = format!("raft 1\nservers A B as\n{typed}\n");
        let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{typed}: {error}"));
        let canonical = scenario.to_string();
        assert_eq!(canonical.lines().last(), Some(wanted));
        assert_eq!(Scenario::parse(&canonical).as_ref(), Ok(&scenario), "{typed}");
        assert_eq!(Scenario::format(&text).unwrap().lines().last(), Some(wanted));
    }
}

#[test]
fn a_title_still_ends_at_a_semicolon() {
    let scenario = Scenario::parse("raft 1; title Known as \"x; servers 3 # \"").unwrap();
    assert_eq!((&*scenario.title, scenario.servers), ("Known as \"x", 3));
}

#[test]
fn words_are_quoted_once_and_have_up_to_thirty_characters() {
    let parse = |clause: &str| Scenario::parse(&format!("leader S1; put x=1 {clause}"));
    assert!(parse(&format!("as \"{}\"", "锁".repeat(30))).is_ok());
    for clause in [&format!("as \"{}\"", "锁".repeat(31)), "as \"\"", "as \" \""] {
        assert!(
            parse(clause)
                .unwrap_err()
                .expected
                .starts_with("1 to 30 characters")
        );
    }
    assert_eq!(
        parse("as Ann locks").unwrap_err().nearest.unwrap(),
        "\"Ann locks\""
    );
    assert_eq!(parse("as \"a\" as \"b\"").unwrap_err().found, "as");
}

#[test]
fn the_outline_tells_the_keyword_from_a_name() {
    let text = "servers A as\nget as via as as “a; b” stale";
    let outline = Outline::of(text);
    let words = outline.statements[1].words.iter();
    let kinds: Vec<_> = words
        .map(|word| (&text[word.range.bytes_in(text)], word.kind))
        .collect();
    let wanted = [
        ("as", WordKind::Name),
        ("as", WordKind::Keyword),
        ("“a; b”", WordKind::Text),
    ];
    assert_eq!(kinds[3..6], wanted);
}
