//! The long checks: `npm run test:slow -- programs`

use super::{LAST, ask_for_something_new, raft, temporary};
use raft_core::Change;
use raft_lab::Run;
use raft_own::course::solution;
use raft_scenario::{Command, Program};
use raft_trace::Property;

#[test]
#[ignore = "takes half a minute"]
fn each_stage_asks_for_something_new() {
    ask_for_something_new(&Vec::from_iter(1..=LAST));
}

#[test]
#[ignore = "takes minutes"]
fn the_solution_of_each_stage_survives_all_random_runs_up_to_that_stage() {
    for stage in 1..=LAST {
        let file = temporary(&format!("slow-{stage}.js"));
        std::fs::write(&file, solution(stage).program).expect("a writable folder");
        let (_, text) = raft(&["own", &file.to_string_lossy()]);
        assert_eq!(text.matches('✓').count(), stage, "{text}");
    }
}

#[test]
#[ignore = "takes an hour"]
fn the_solution_passes_with_a_hundred_times_the_usual_runs() {
    let file = temporary("slow-complete.js");
    std::fs::write(&file, solution(LAST).program).expect("a writable folder");
    let (status, text) = raft(&["own", "--runs", "10000", &file.to_string_lossy()]);
    assert_eq!(status, 0, "{text}");
}

#[test]
#[ignore = "takes minutes"]
fn a_complete_raft_survives_a_thousand_random_scenarios() {
    let program = Program::new(&solution(LAST).program, false, raft_own::js::engine);
    for seed in 1..=1_000 {
        let mut scenario = raft_sim::random_scenario(seed);
        scenario.program = Some(program.clone());
        let mut run = Run::new(&scenario);
        run.until(scenario.ends_at());
        assert_eq!(run.console(), [], "seed {seed}");
        // A removed server that keeps running deposes leaders. The remedy (§6) needs a clock, and programs have none.
        let removes = |command: &Command| {
            matches!(
                command,
                Command::Change {
                    change: Change::Remove(_),
                    ..
                }
            )
        };
        let may_stall = scenario.script.iter().any(|timed| removes(&timed.command));
        for violation in run.violations() {
            assert!(
                may_stall && violation.property() == Property::Progress,
                "seed {seed}: {violation}"
            );
        }
    }
}
