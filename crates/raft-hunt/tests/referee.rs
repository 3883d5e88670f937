//! The built-in Raft is the control of the referee: with all rules it takes no wrong step, and without a rule the matching row names one.

use raft_core::Rule;
use raft_lab::Run;
use raft_scenario::{Scenario, Setting};
use raft_trace::{Departure, Referee, StepRule};
use std::ops::RangeInclusive;

/// The wrong steps of a run, and those that get a note.
fn departures(scenario: &Scenario) -> Vec<Departure> {
    let (mut run, mut referee) = (Run::unchecked(scenario), Referee::default());
    run.record_steps();
    while run.world().next_at().is_some_and(|at| at <= scenario.ends_at()) && run.step() {
        run.take_steps().for_each(|step| referee.judge(step));
    }
    [referee.wrong_steps(), referee.notes()].concat()
}

fn control(seeds: RangeInclusive<u64>, settings: &[Setting]) {
    let wrong = |seed| {
        let mut scenario = raft_sim::random_scenario(seed);
        scenario.settings.extend(settings);
        Some(format!("seed {seed}: {:?}", departures(&scenario).first()?))
    };
    assert_eq!(seeds.filter_map(wrong).take(8).collect::<Vec<_>>().join("\n"), "");
}

#[test]
fn the_built_in_raft_takes_no_wrong_step() {
    control(1..=40, &[]);
    control(280..=300, &[Setting::Membership(true)]); // in 293, a single voter is left when joint consensus ends
}

#[test]
#[ignore = "takes minutes"]
fn the_built_in_raft_takes_no_wrong_step_in_ten_thousand_scenarios() {
    control(1..=10_000, &[]);
}

#[test]
#[ignore = "takes minutes"]
fn it_takes_none_either_if_changes_of_members_count_when_applied() {
    control(1..=1_000, &[Setting::Membership(true)]);
}

#[test]
fn recording_the_steps_does_not_change_a_run() {
    let scenario = raft_sim::random_scenario(1);
    let fingerprints = [false, true].map(|records| {
        let mut run = Run::new(&scenario);
        if records {
            run.record_steps();
        }
        run.until(scenario.ends_at());
        assert_eq!(run.take_steps().next().is_some(), records);
        run.fingerprint()
    });
    assert_eq!(fingerprints[0], fingerprints[1]);
}

#[test]
fn without_a_rule_of_the_core_a_row_that_names_it_finds_a_wrong_step() {
    // Their harm is like that of a row, but no single step shows that they are missing.
    let only_alike = [Rule::CheckQuorum, Rule::LearnersVote, Rule::ServeStrangers];
    let named = |rule: &&Rule| StepRule::ALL.iter().any(|row| row.core_rules().contains(rule));
    let mut missed = Vec::new();
    for rule in Rule::ALL
        .iter()
        .filter(named)
        .filter(|rule| !only_alike.contains(rule))
    {
        let file = format!(
            "{}/../../scenarios/broken/{}.raft",
            env!("CARGO_MANIFEST_DIR"),
            rule.name()
        );
        let scenario = Scenario::parse(&std::fs::read_to_string(file).expect("a file")).expect("a scenario");
        let steps = departures(&scenario);
        if !steps.iter().any(|step| step.rule.core_rules().contains(rule)) {
            missed.push(format!("{}: {steps:?}", rule.name()));
        }
    }
    assert_eq!(missed.join("\n"), "");
}
