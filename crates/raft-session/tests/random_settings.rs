//! Random faults with the settings that `random_scenario` does not draw, because its published seeds must keep their runs.

use raft_core::Duration;
use raft_scenario::{Command, Scenario, Setting, Timed};
use raft_session::Run;
use raft_sim::{ScenarioRng, random_scenario};
use raft_trace::WorldTime;

fn draw_settings(rng: &mut ScenarioRng) -> [Setting; 6] {
    // All of these exceed the heartbeat interval and the round trip after the faults.
    let quorum_timeout = rng.one_of(&[None, Some(75), Some(150), Some(600)]);
    [
        Setting::QuorumTimeout(quorum_timeout.map(Duration::millis)),
        Setting::StickyUntil(rng.percent(70)),
        Setting::FollowerTimer(rng.percent(70)),
        Setting::ResumeOrder(rng.percent(70)),
        Setting::Forwarding(rng.percent(70)),
        Setting::ReadForwarding(rng.percent(70)),
    ]
}

/// Every third scenario also changes the settings during the faults.
fn scenario(seed: u64) -> Scenario {
    let (mut scenario, mut rng) = (random_scenario(seed), ScenarioRng::for_search(seed, 0));
    scenario.settings.extend(draw_settings(&mut rng));
    if seed.is_multiple_of(3) {
        for second in 1..7 {
            let at = WorldTime(second * 1_000_000);
            let place = scenario.script.partition_point(|timed| timed.at <= at);
            let changes = draw_settings(&mut rng).map(|setting| Timed::new(at, Command::Set(setting)));
            scenario.script.splice(place..place, changes);
        }
    }
    scenario
}

#[test]
fn all_properties_hold_with_the_mechanisms_of_hashicorp_raft() {
    assert_no_violation(100, scenario);
}

#[test]
fn all_properties_hold_with_overlapping_operations_on_busy_servers() {
    assert_no_violation(40, |seed| {
        let mut scenario = scenario(seed);
        scenario.settings.extend([
            Setting::ClientWindow(4),
            Setting::MessageCost(Duration::micros(300)),
        ]);
        scenario
    });
}

fn assert_no_violation(sample: u64, scenario: fn(u64) -> Scenario) {
    let seeds = if option_env!("SWEEP").is_some() {
        50 * sample
    } else {
        sample
    };
    let mut found = Vec::new();
    for seed in 0..seeds {
        let scenario = scenario(seed);
        let mut run = Run::new(&scenario);
        run.until(scenario.ends_at());
        found.extend(
            run.violations()
                .iter()
                .map(|violation| format!("seed {seed}: {violation}")),
        );
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}
