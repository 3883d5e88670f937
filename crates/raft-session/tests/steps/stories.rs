//! The stories in `examples/steps`, and Figure 8 under other conditions.

use super::{finished, resolved, terms};
use raft_scenario::{Aside, Scenario, StepOutcome};
use raft_session::check_expectations;
use raft_session::step_wording::{self, Audience};
use raft_trace::Property;
use std::fs;
use std::path::Path;

const OVERWRITTEN: &str = include_str!("../../../../examples/steps/figure-8-overwritten.raft");
const COMMITTED: &str = include_str!("../../../../examples/steps/figure-8-committed.raft");

fn texts(folder: &str) -> Vec<String> {
    let files = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(folder)).unwrap();
    let paths = files
        .map(|file| file.unwrap().path())
        .filter(|path| path.extension().is_some());
    let texts: Vec<String> = paths.map(|path| fs::read_to_string(path).unwrap()).collect();
    assert!(texts.len() > 10);
    texts
}

#[test]
fn every_story_ends_as_it_expects_and_so_does_its_timed_form() {
    for text in texts("examples/steps") {
        let told = resolved(&text);
        assert_eq!(told.stopping_step(), None, "{text}");
        let timed = Scenario {
            steps: Vec::new(),
            ..told.clone()
        };
        let timed = Scenario::parse(&timed.to_string()).unwrap();
        assert_eq!(finished(&timed).fingerprint(), finished(&told).fingerprint());
        let results = check_expectations(&timed);
        assert!(
            !results.is_empty() && results.iter().all(|result| result.holds),
            "{text}{results:?}"
        );
        assert_eq!(
            resolved(&format!("seed 77\n{text}")).steps,
            told.steps,
            "the seed changes no result"
        );
    }
}

#[test]
fn figure_8_stops_at_the_election_that_raft_forbids() {
    let scenario = resolved(&OVERWRITTEN.replace("x=4 to nobody", "x=4 to B C"));
    let (place, step) = scenario.stopping_step().unwrap();
    let result = step.result.as_ref().unwrap();
    assert_eq!(result.outcome, StepOutcome::Impossible);
    assert_eq!(
        step_wording::sentence(result, Audience::Author, &scenario),
        "E cannot win. The logs of B and C end in term 4, and E’s in term 3. A is down. E can get at most 2 of 5 votes."
    );
    assert!(
        scenario.steps[place + 1..]
            .iter()
            .all(|later| later.result.is_none())
    );
}

#[test]
fn figure_8_mentions_no_routine() {
    for step in resolved(OVERWRITTEN).steps {
        for aside in &step.result.unwrap().asides {
            use Aside::{Deposed, HeartbeatsLost, LostAttempt, Replaced};
            assert!(
                matches!(
                    aside,
                    HeartbeatsLost(..) | Deposed(..) | LostAttempt { .. } | Replaced(..)
                ),
                "{aside:?}"
            );
        }
    }
}

#[test]
fn figure_8_breaks_safety_without_its_rule() {
    let run = finished(&resolved(&format!("off own-term-commit\n{OVERWRITTEN}")));
    assert!(
        run.violations()
            .iter()
            .any(|violation| violation.property() == Property::LeaderCompleteness)
    );
}

mod long {
    use super::*;

    #[test]
    fn figure_8_ends_with_the_same_entries_under_other_conditions() {
        let mut headers = texts("scenarios/systems");
        for n in 1..=100 {
            headers.push(format!("seed {n}"));
            headers.push(format!("set latency {n}ms"));
            headers.push(format!("seed {n}; set latency 1ms..100ms"));
        }
        for disks in [
            "fsync 50ms",
            "fsync 1s",
            "write 300ms",
            "fsync C 2s",
            "fsync 1ms..500ms",
            "fsync 200ms; set storage blocking",
        ] {
            headers.push(format!("set {disks}"));
        }
        let endings: [(&str, [&[u64]; 5]); 2] = [
            (OVERWRITTEN, [&[1, 2, 4], &[1, 3], &[1, 3], &[1, 3], &[1, 3]]),
            (COMMITTED, [&[1, 2, 4], &[1, 2, 4], &[1, 2, 4], &[1], &[1, 3]]),
        ];
        for header in &headers {
            for (story, logs) in endings {
                let scenario = resolved(&format!("{header}\n{story}"));
                assert_eq!(scenario.stopping_step(), None, "{header}");
                let run = finished(&scenario);
                assert_eq!(
                    run.state().servers.iter().map(terms).collect::<Vec<_>>(),
                    logs,
                    "{header}"
                );
                assert_eq!(run.violations(), [], "{header}");
            }
        }
    }
}
