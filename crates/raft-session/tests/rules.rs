//! Every rule of the protocol is necessary. For each there is a scenario in `scenarios/broken/` that violates a property without the rule,
//! and violates nothing with it.

use raft_core::Rule;
use raft_scenario::{Expected, Scenario, Setting};
use raft_session::Run;
use raft_session::check_expectations;
use raft_trace::Property;
use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

/// The scenarios, by the name of their rule.
fn files() -> BTreeMap<String, String> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../scenarios/broken");
    let files = fs::read_dir(folder).expect("the folder of broken scenarios");
    files
        .map(|file| file.expect("a file").path())
        .map(|path| {
            let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
            (name, fs::read_to_string(path).expect("a text"))
        })
        .collect()
}

/// The property that a rule protects. `None` for progress, for which each scenario has expectations of its own.
fn protected(rule: Rule) -> Option<Property> {
    Some(Property::from(rule.protects())).filter(|property| *property != Property::Progress)
}

/// The first problem with the scenario of a rule.
fn problem(rule: Rule, text: &str) -> Option<String> {
    let name = rule.name();
    let scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{name}: {error}"));
    let off = Setting::Rule(rule, false);
    if !scenario.settings.contains(&off) {
        return Some(format!("{name}: the scenario does not switch the rule off"));
    }
    let expects = |property| {
        scenario
            .expects
            .iter()
            .any(|e| e.what == Expected::Violation(property))
    };
    if protected(rule).is_some_and(|property| !expects(property)) {
        return Some(format!(
            "{name}: the scenario does not expect a violation of {:?}",
            rule.protects()
        ));
    }
    if let Some(result) = check_expectations(&scenario)
        .into_iter()
        .find(|result| !result.holds)
    {
        return Some(format!("{name}, switched off: {}", result.sentence));
    }
    let mut complete = scenario.clone();
    complete.settings.retain(|setting| *setting != off);
    let mut run = Run::new(&complete);
    run.until(complete.ends_at());
    if let Some(violation) = run.violations().first() {
        return Some(format!("{name}, switched on: {violation}"));
    }
    let same = check_expectations(&complete).iter().all(|result| result.holds);
    same.then(|| format!("{name}: the rule makes no difference"))
}

#[test]
fn every_rule_prevents_the_violation_in_its_scenario() {
    let files = files();
    let problems = Rule::ALL
        .iter()
        .filter_map(|rule| problem(*rule, files.get(rule.name())?));
    let problems: Vec<String> = problems.collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn every_rule_has_one_scenario() {
    let files = files();
    let missing = Rule::ALL.iter().filter(|rule| !files.contains_key(rule.name()));
    assert_eq!(missing.collect::<Vec<_>>(), [] as [&Rule; 0]);
    assert!(files.keys().all(|name| Rule::named(name).is_some()));
}

#[test]
fn every_scenario_has_a_comment_and_the_canonical_form() {
    for (name, text) in files() {
        let uncommented: String = text
            .lines()
            .skip_while(|line| line.starts_with('#'))
            .map(|line| format!("{line}\n"))
            .collect();
        assert!(
            uncommented.len() < text.len(),
            "{name} does not start with a comment"
        );
        let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert_eq!(scenario.to_string(), uncommented, "{name}");
    }
}
