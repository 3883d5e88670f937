//! A `say` without a text, and captions whose expectations fail.

use super::{finished, resolved};
use raft_scenario::{Scenario, StepAction};
use raft_session::{check_expectations, step_wording};

fn captions(steps: &str) -> Vec<String> {
    let scenario = resolved(&format!("servers A B C; {steps}"));
    let all = (0..scenario.steps.len()).map(|position| step_wording::caption(&scenario, position));
    all.filter(|caption| !caption.is_empty()).collect()
}

#[test]
fn a_bare_say_has_the_results_since_the_previous_stop() {
    for (steps, expected) in [
        (
            "say; crash A; crash B; say; restart A; say",
            "3 servers start without a leader. | A crashes. B crashes. | A restarts.",
        ),
        ("crash A; crash B; start; say", "B crashes."),
        ("crash A; start; crash B; say # why", "B crashes."),
        ("crash A; say \"\"; crash B; say", "B crashes."),
        ("crash A; case 'a'; crash B; say", "B crashes."),
        ("resume A; say", ""),
    ] {
        assert_eq!(captions(steps).join(" | "), expected, "{steps}");
    }
    let long = captions(&format!("{}say", "crash A; restart A; ".repeat(20)));
    assert_eq!(long[0].matches('.').count(), 5, "{long:?}");
}

#[test]
fn a_caption_tells_causes_luck_and_whose_view_it_gives() {
    let mut wrong = Vec::new();
    for (steps, wanted) in include_str!("captions.txt")
        .lines()
        .filter_map(|row| row.split_once(" ==> "))
    {
        let header = if steps.starts_with("servers") {
            ""
        } else {
            "servers A B C; "
        };
        let scenario = resolved(&format!("{header}{steps}; say"));
        let caption = step_wording::caption(&scenario, scenario.steps.len() - 1);
        if caption != wanted {
            wrong.push(format!("{steps} ==> {caption}"));
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn a_bare_say_puts_no_words_into_the_trace() {
    let text = "say\nset pre-vote on\nleader S1\nsay\nput x=1\nsay";
    let (bare, empty) = (resolved(text), resolved(&text.replace("say", "say \"\"")));
    assert_eq!(finished(&bare).fingerprint(), finished(&empty).fingerprint());
    assert_eq!(Scenario::parse(&bare.to_string()), Scenario::parse(text));
}

/// Steps after `leader A`, an expectation that then fails, and what is so.
const FINDINGS: &str = "\
put x=1 | C1 open | C1’s write succeeds
put x=1; put x=2 to nobody | C1 ok | C1 has no answer yet
put x=1; get x | C1 read 2 | C1 reads 1
crash A | leader A | there is no leader
crash A | committed 1 on A | A is down
elect B | leader A | B is the leader
elect B | log 1 on B | B’s log is [1, 2], by term
elect B | term 1 | A is in term 2
elect B | voted-for A on C | C has voted for B
elect B | violation ElectionSafety | Election Safety is not violated
put x=1 to B | state x=1 | C has no value for x
put x=1 to B | can-win A | the logs allow A and B to win
put x=1 to nobody | entry 2 safe on A | entry 2 on A can still be lost";

#[test]
fn a_false_caption_says_what_is_so() {
    for row in FINDINGS.lines() {
        let [steps, expected, found] = row.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{row}")
        };
        let text =
            format!("leader A; {steps}; say \"So.\"; expect no-violation; note A \"a\"; expect {expected}");
        assert_eq!(
            captions(&text),
            [format!("⚠ This does not hold here: “So”. In fact, {found}.")]
        );
    }
}

#[test]
fn an_expectation_checks_only_the_caption_directly_above_it() {
    assert_eq!(
        captions("expect term 7; say \"a\"; crash A; expect term 7"),
        ["a"]
    );
    assert_eq!(captions("say \"a\"; say \"b\"; expect term 7")[0], "a");
}

#[test]
fn the_timed_form_hides_a_false_caption_and_keeps_its_run() {
    let mut scenario = resolved("leader S1; say \"a\"; expect leader S2");
    let fingerprint = finished(&scenario).fingerprint();
    scenario.clear_steps();
    assert!(scenario.to_string().contains("say \"a\" while leader S2"));
    assert_eq!(finished(&scenario).fingerprint(), fingerprint);
}

mod long {
    use super::*;

    /// The oracle replays the timed form. The answers begin at different steps, so that each kind of step is left out somewhere.
    #[test]
    fn failed_expectations_agree_with_a_replay_when_an_answer_loses_a_step() {
        let mut failures = 0;
        for (number, (slug, text)) in crate::answers::stories().into_iter().enumerate() {
            for seed in crate::steps::seeds(1) {
                for mut case in Scenario::parse(&text)
                    .unwrap()
                    .each_case()
                    .filter(|case| !case.steps.is_empty())
                {
                    case.steps.remove((number + seed as usize) % case.steps.len());
                    raft_session::resolve_steps(&mut case);
                    let steps = case
                        .steps
                        .iter()
                        .filter(|step| matches!(step.action, StepAction::Expect(_)));
                    for (step, replayed) in steps.zip(check_expectations(&case)) {
                        assert_eq!(
                            step.actual().is_none(),
                            replayed.holds,
                            "{slug}: {}",
                            replayed.sentence
                        );
                        failures += usize::from(!replayed.holds);
                    }
                }
            }
        }
        assert!(failures > 30, "{failures}");
    }
}
