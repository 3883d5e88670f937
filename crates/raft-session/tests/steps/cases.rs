//! A case is the shared lines followed by its own.

use super::random::{FEATURES, OTHERS, PLAIN, random_text};
use super::{finished, resolved, seeds};
use crate::undo::undo;
use raft_scenario::{Scenario, StepOutcome};
use raft_session::resolve_steps;
use raft_session::session::Session;
use raft_sim::ScenarioRng;

/// Lines whose meaning depends on what stands above them, or that change the header.
const OPENINGS: [&str; 8] = [
    "",
    "",
    "off durable-vote",
    "set latency 3ms",
    "set pre-vote off; on one-vote",
    "say \"Hi\"; set fsync 5ms",
    "expect no-violation",
    "try C3 get x",
];

#[test]
fn each_case_has_the_fingerprint_of_its_lines_written_out() {
    for seed in seeds(60) {
        let mut rng = ScenarioRng::for_search(seed, 2);
        let story = random_text(seed, FEATURES, &format!("{PLAIN};{OTHERS}"));
        let (steps, header): (Vec<&str>, Vec<&str>) =
            story.split("; ").partition(|line| line.starts_with("try"));
        let count = rng.number(1, 5) as usize;
        let shared_steps = steps[..rng.one_of(&[0, 0, 3, 10])].join("\n");
        let shared = format!("{}\n{}\n{shared_steps}", header.join("\n"), rng.one_of(&OPENINGS));
        let (mut text, mut written_out) = (shared.clone(), Vec::new());
        for (case, own) in steps[10..].chunks(6).take(count).enumerate() {
            let own = format!("{}\n{}", rng.one_of(&OPENINGS), own.join("\n"));
            text += &format!("\ncase \"{case}\"\n{own}");
            written_out.push(resolved(&format!("{shared}\n{own}")));
        }
        let whole = Scenario::parse(&text).unwrap_or_else(|error| panic!("{text}: {error}"));
        assert_eq!(whole.case_count(), count);
        assert_eq!(
            Scenario::parse(&Scenario::format(&text).unwrap()).as_ref(),
            Ok(&whole),
            "{text}"
        );
        for (mut case, alone) in whole.each_case().zip(written_out) {
            assert_eq!(
                Scenario::parse_text_or_link(&case.fragment()).as_ref(),
                Ok(&case),
                "{text}"
            );
            resolve_steps(&mut case);
            assert_eq!(
                finished(&case).fingerprint(),
                finished(&alone).fingerprint(),
                "{text}"
            );
            assert_eq!(case.without_other_cases(), alone, "{text}");
        }
    }
}

#[test]
fn the_cases_share_the_limit_on_events() {
    let stop = |text: &str| Some(resolved(text).stopping_step()?.1.result.as_ref()?.outcome.clone());
    let cases = "leader S1; case 'a'; wait 200s; case 'b'; case 'c'; case 'd'; case 'e'";
    assert_eq!(stop("leader S1; wait 200s"), None);
    assert_eq!(stop(cases), Some(StepOutcome::Limit));
    assert_eq!(stop(&format!("{cases} shown; wait 1s")), None);
}

#[test]
fn undo_brings_back_the_cases_that_a_command_has_left() {
    let mut session = Session::parse("leader S1; case 'a'; say 'Hi'; case 'b' shown; crash S2").unwrap();
    let text = session.scenario().to_string();
    let earlier = session.clone();
    session.command("set pre-vote on").unwrap();
    let changed = session.scenario().one_line();
    assert!(
        changed.ends_with("set pre-vote on;leader S1;case \"a\";case \"b\" shown;crash S2"),
        "{changed}"
    );
    undo(&mut session, &earlier);
    assert_eq!(session.scenario().to_string(), text);

    session.seek(session.scenario().ends_at());
    session.command("crash S3").unwrap();
    assert!(session.scenario().cases.is_none());
    assert!(session.scenario().to_string().contains("crash S2"));
    undo(&mut session, &earlier);
    assert_eq!(session.scenario().to_string(), text);
}
