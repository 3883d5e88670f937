//! The lines that errors and warnings suggest do their job, and a rule that is switched in vain gets a warning.

use super::resolved;
use raft_scenario::{Outline, Scenario};
use raft_session::idle_rules;
use raft_session::warnings::warnings_of;

fn assert_plays(text: &str) {
    assert_eq!(warnings_of(resolved(text), Outline::of(text)), [], "{text}");
}

#[test]
fn each_correction_plays_without_a_warning() {
    let offers = include_str!("../../../raft-scenario/tests/offers.txt");
    for row in offers.lines().filter(|row| !row.ends_with("none")) {
        let text = format!("servers A B C\nleader A\n{}", row.split_once(" ==>").unwrap().0);
        let correction = Scenario::parse(&text).unwrap_err().correction.expect(row);
        // The write gives a `hold` or `drop` its message.
        assert_plays(&(correction.applied_to(&text) + "\ntry put z=1"));
    }
}

#[test]
fn on_without_its_feature_offers_the_setting() {
    for text in [
        "servers A B C; leader A; isolate C; on pre-vote; timeout C; expect term 1 on C",
        "servers A B C; on check-quorum; leader A; isolate A; wait 2s without elections; expect no-leader",
        "@0ms on pre-vote; @1ms isolate S1; expect term 0 on S1",
    ] {
        let warnings = Outline::of(text).warnings;
        assert!(warnings[0].message.contains("is not in use"), "{warnings:?}");
        assert_plays(&warnings[0].correction.as_ref().unwrap().applied_to(text));
    }
    let count = |text| Outline::of(text).warnings.len();
    assert_eq!(count("set pre-vote on; off pre-vote; leader S1; on pre-vote"), 0);
    assert_eq!(count("leader S1; on pre-vote; timeout S2; set pre-vote on"), 1);
    assert_eq!(
        count("leader S1; case 'a'; set pre-vote on; case 'b'; on pre-vote"),
        1
    );
}

fn idle(text: &str) -> Vec<String> {
    let found = idle_rules(&Scenario::parse(text).unwrap(), &Outline::of(text));
    found.into_iter().map(|warning| warning.message).collect()
}

/// A text, and a part of its warning if it gets one.
const RULES: &str = "\
leader A; put x=1 to B; try elect C; case 'Raft'; case 'None'; off up-to-date-vote ==> no step follows it
leader A; put x=1 to B; case 'Raft'; try elect C; case 'None'; off up-to-date-vote; elect C
elect A by B; off durable-vote; crash B; restart B; timeout C to B ==> the same results with this rule. Above the first step, it would change a result.$
leader A; isolate A; put x=1 via A to nobody; leader B by C; heal; off commit-after-check; replicate via B ==> the same results with this rule.$
leader A; put x=1; off one-vote ==> it does not apply to the steps above.$
off durable-vote; elect A by B; crash B; restart B; timeout C to B
off one-vote; leader A; put x=1 ==> the steps have the same results
off up-to-date-vote; leader A; put x=1 to B; case 'a'; elect B; case 'b'; elect C
off up-to-date-vote; leader A; put x=1 to B; resume A; elect C ==> not checked for its effect: the run stops early
off up-to-date-vote; leader A; put x=1 to B; move-by-move
off one-vote; @1s crash A";

#[test]
fn a_rule_that_decides_nothing_gets_a_warning() {
    for row in RULES.lines() {
        let (steps, part) = row.split_once(" ==> ").unwrap_or((row, ""));
        let found = idle(&format!("servers A B C; {steps}"));
        assert_eq!(found.len(), usize::from(!part.is_empty()), "{row}: {found:?}");
        assert!((found.concat() + "$").contains(part), "{row}: {found:?}");
    }
}

#[test]
fn a_line_beyond_the_limit_says_that_it_was_not_checked() {
    let found = idle(&format!("leader S1\n{}", "off one-vote\non one-vote\n".repeat(9)));
    assert!(
        found[7].contains("changes nothing") && found[8].contains("was not checked"),
        "{found:?}"
    );
}

#[test]
fn an_expectation_that_cannot_mark_a_caption_says_so() {
    for (steps, wanted) in [
        ("say 'a'; expect can-arise", true),
        ("expect can-arise; say 'a'", false),
        ("expect term 7; say 'a'", true),
        ("say 'a'; crash S2; expect term 7", true),
        ("say 'a'; note S1 'b'; expect term 7", false),
        ("expect term 7", false),
    ] {
        let text = format!("leader S1; {steps}");
        let found = warnings_of(resolved(&text), Outline::of(&text));
        assert_eq!(
            found.iter().any(|warning| warning.message.contains(" mark")),
            wanted,
            "{steps}: {found:?}"
        );
    }
}

#[test]
fn a_single_server_can_have_a_name_that_is_no_number() {
    for name in ["A", "Oslo", "node1"] {
        let text = format!("servers {name}; leader {name}; put x=1; expect state x=1 on {name}");
        assert_plays(&text);
        let scenario = Scenario::parse(&text).unwrap();
        assert_eq!(scenario.names, [name]);
        assert_eq!(Scenario::parse(&scenario.to_string()), Ok(scenario));
    }
    for word in ["three", "Three", "TEN", "Twenty-one", "many", "drei", "三", "S3"] {
        assert!(Scenario::parse(&format!("servers {word}")).is_err(), "{word}");
    }
}

mod long {
    use super::*;

    #[test]
    fn no_answer_switches_a_rule_in_vain() {
        let mut stories = crate::answers::stories();
        stories.retain(|_, text| !idle(text).is_empty() || !Outline::of(text).warnings.is_empty());
        assert_eq!(Vec::from_iter(stories.keys()), [""; 0]);
    }
}
