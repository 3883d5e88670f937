//! Holds each clause and number of a diagnosis against the trace of its run.

mod clauses;
mod numbers;
mod record;
mod remedies;

use crate::diagnosis::parse;
use crate::planted::planted_scenario;
use raft_lab::Run;
use raft_lab::diagnosis::{Diagnosis, Mechanism, Observer, diagnose};
use raft_scenario::{Command, Scenario, Setting, Timed};
use raft_sim::{ScenarioRng, random_scenario};
use raft_trace::WorldTime;
use record::Record;
use std::collections::BTreeSet;

const IS_SWEEP: bool = option_env!("SWEEP").is_some();

/// Diagnoses a run and checks the result. Without `blame`, the diagnosis gets no lines to try. That is much quicker, and no cause
/// filters out a wrong sentence.
fn check(scenario: &Scenario, blame: bool) -> Diagnosis {
    println!("{}", scenario.one_line());
    let (mut run, mut observer, until) = (Run::unchecked(scenario), Observer::default(), scenario.ends_at());
    run.observe_with_settings(until, |event, settings| observer.observe(event, settings));
    let lines = if blame { scenario } else { &parse("servers 1") };
    let diagnosis = diagnose(lines, &run, &observer, until).expect("the servers run Raft");
    let record = Record::of(scenario, until);
    for trouble in &diagnosis.troubles {
        let mechanism = &trouble.mechanism;
        println!("  {}: {:?}", trouble.effect_text(), trouble.mechanism_text());
        numbers::check_effect(trouble, &record);
        numbers::check_measured(trouble, &record);
        for one in trouble.occurrences.iter().filter(|one| one.is_explained) {
            assert!(clauses::is_seen(mechanism, &record, &one.period), "{one:?}");
        }
        assert!(!trouble.is_mechanism_current || clauses::holds_in(mechanism, record.last()));
    }
    println!("  {}", diagnosis.quorum.text());
    numbers::check_outages(&diagnosis, &record);
    numbers::check_quorum(&diagnosis, &record, run.world().settings());
    for &server in &diagnosis.removed {
        assert!(clauses::holds_in(&Mechanism::Removed { server }, record.last()));
    }
    diagnosis
}

/// A random scenario, with its snapshots, slow disks and membership changes. It also gets client windows and forwarding, and mostly ends
/// while faults are active.
fn random_case(seed: u64) -> Scenario {
    let (mut scenario, mut rng) = (random_scenario(seed), ScenarioRng::for_search(seed, 99));
    for setting in [
        Setting::ClientWindow(rng.one_of(&[1, 2, 5])),
        Setting::Forwarding(rng.percent(30)),
    ] {
        scenario.settings.retain(|old| !setting.replaces(old));
        scenario.settings.push(setting);
    }
    let end = WorldTime(u64::from(rng.number(2_000, 8_000)) * 1_000);
    scenario.script.retain(|timed| timed.at < end);
    scenario.script.push(Timed::new(end, Command::End));
    scenario
}

#[test]
fn the_diagnosis_of_random_scenarios_agrees_with_the_trace() {
    for seed in 0..if IS_SWEEP { 600 } else { 12 } {
        check(&random_case(seed), seed % 50 == 0);
    }
}

#[test]
fn the_diagnosis_of_faults_in_the_presets_agrees_with_the_trace() {
    for number in (0..700).step_by(if IS_SWEEP { 3 } else { 97 }) {
        check(&planted_scenario(number), true);
    }
}

#[test]
fn every_mechanism_is_held_against_a_trace() {
    let mut names = BTreeSet::new();
    for line in include_str!("mechanisms.txt").lines() {
        let (name, text) = line.split_once(": ").expect("a name and a scenario");
        let troubles = check(&parse(&format!("servers 3;{text}")), false).troubles;
        assert!(troubles.iter().any(|one| one.mechanism.name() == name), "{line}");
        names.insert(name);
    }
    assert_eq!(names.len(), 34);
}

#[test]
fn few_answers_are_compared_with_the_run_without_faults_and_name_only_busy_disks() {
    let healthy = "servers 3;set storage write-first;@0ms timeout S1;@0ms load C1 put after 0ms;@5s end";
    let record = Record::of(&parse(healthy), parse(healthy).ends_at());
    for (faults, sentence) in [
        (
            "@1s set fsync 100ms;@1s set fsync S1 1ms",
            "S2 and S3 waited for their disks",
        ),
        ("@1s set fsync S1 100ms", "S1, the leader, wait"),
    ] {
        let trouble = &check(&parse(&format!("{healthy};{faults}")), true).troubles[0];
        assert_eq!(
            trouble.answers.map(|(_, expected)| expected),
            Some(numbers::answers(trouble, &record))
        );
        assert!(
            trouble
                .mechanism_text()
                .is_some_and(|text| text.starts_with(sentence))
        );
    }
}
