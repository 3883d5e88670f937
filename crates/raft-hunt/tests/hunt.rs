//! Searches find harm that the rule prevents.

use raft_core::Rule;
use raft_hunt::{Around, Found, Hunt, Wanted, first_violation, rules_to_control, violation_with_all_rules};
use raft_scenario::{Scenario, Setting};

/// Searches until something is found, but at most this many steps.
fn find(rule: Rule, steps: u64) -> Option<Found> {
    let mut hunt = Hunt::new(rule, 1..u64::MAX);
    while hunt.best().is_none() && hunt.advance(2_000).work < steps {}
    hunt.best().cloned()
}

/// The first reason why this is not a result for the rule.
fn problem(rule: Rule, found: &Found) -> Option<String> {
    let scenario = &found.scenario;
    if Scenario::parse(&scenario.to_string()).as_ref() != Ok(scenario) {
        return Some(format!("{}: the text differs from the scenario", rule.name()));
    }
    let off = Setting::Rule(rule, false);
    let mut complete = scenario.clone();
    complete.settings.retain(|setting| *setting != off);
    if let Wanted::Violation(property) = found.wanted
        && raft_hunt::shrink(scenario, property).is_none()
    {
        return Some(format!("{}: no violation of {property}", rule.name()));
    }
    let violated = first_violation(&complete)?;
    Some(format!(
        "{}: {violated} is violated with the rule on",
        rule.name()
    ))
}

fn check(rules: &[Rule], steps: u64) {
    let mut problems = Vec::new();
    for rule in rules {
        match find(*rule, steps) {
            Some(found) => problems.extend(problem(*rule, &found)),
            None => problems.push(format!("{}: nothing found", rule.name())),
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn some_rules_are_broken() {
    check(&[Rule::OneVote, Rule::LogCheck, Rule::UpToDateVote], 30_000_000);
}

#[test]
#[ignore = "takes a minute"]
fn every_rule_is_broken() {
    check(Rule::ALL, 30_000_000);
}

#[test]
fn the_search_by_levels_finds_a_short_plain_run_and_claims_no_minimum() {
    let mut hunt = Hunt::new(Rule::UpToDateVote, 1..u64::MAX);
    while hunt.plain().is_none() && hunt.advance(2_000).work < 2_000_000 {}
    let plain = hunt.plain().expect("a run in which nothing is luck");
    assert_eq!((plain.commands, plain.fewest), (5, false), "{}", plain.scenario);
    assert_eq!(problem(Rule::UpToDateVote, plain), None);
}

#[test]
fn the_result_does_not_depend_on_the_size_of_the_pieces() {
    let best = |steps| {
        let mut hunt = Hunt::new(Rule::LogCheck, 1..300);
        while !hunt.advance(steps).done {}
        (hunt.best().cloned(), hunt.plain().cloned())
    };
    assert!(best(100).0.is_some());
    assert_eq!(best(100), best(1_000_000));
}

#[test]
fn figure_8_is_found_and_recognised() {
    let found = find(Rule::OwnTermCommit, 10_000_000).expect("a run that loses a committed entry");
    assert!(found.commands <= 9, "{}", found.scenario);
    assert_eq!(found.scenario.title, "Figure 8, found without own-term-commit");
    assert_eq!(problem(Rule::OwnTermCommit, &found), None);
}

#[test]
fn lasting_harm_shows_with_other_seeds() {
    let found = find(Rule::CheckQuorum, 2_000_000).expect("a run without progress");
    let violated = (5_000..5_010).filter(|seed| {
        let mut other = found.scenario.clone();
        other.seed = *seed;
        first_violation(&other).is_some()
    });
    assert!(violated.count() >= 7, "{}", found.scenario);
}

#[test]
fn only_a_faulty_scenario_is_broken_by_faults() {
    let around = |text: &str| {
        let scenario = Scenario::parse(text).expect("a valid scenario");
        let mut around = Around::new(&scenario, 1..1_000);
        while !around.advance(100_000).done {}
        around.best().cloned()
    };
    let correct = "raft 1;servers 3;@0ms load C1 put every 50ms;@1s end";
    assert_eq!(around(correct), None);
    let faulty = "raft 1;servers 3;off log-check;@0ms load C1 put every 50ms;@1s end";
    let broken = around(faulty).expect("a violation");
    assert!(broken.added > 0, "{}", broken.scenario);
    assert!(first_violation(&broken.scenario) == Some(broken.property));
}

#[test]
fn nothing_is_violated_with_all_rules_on() {
    for rule in rules_to_control() {
        for seed in 1..100 {
            if let Some(scenario) = violation_with_all_rules(rule, seed) {
                panic!("{}:\n{scenario}", rule.name());
            }
        }
    }
}
