//! The stories of the answers in `questions/` and of the topics are true, and each rule has one that shows why it is needed.

use raft_core::Rule;
use raft_scenario::{Expected, Scenario, StepAction, ToldStep};
use raft_session::{Run, check_expectations_of, resolve_steps};
use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

/// The `raft` block of each answer, by its slug.
pub(crate) fn stories() -> BTreeMap<String, String> {
    stories_in("questions")
}

fn stories_in(folder: &str) -> BTreeMap<String, String> {
    let mut stories = BTreeMap::new();
    for slug in crate::names::names_in(folder, ".md") {
        if slug == "README" {
            continue;
        }
        let file = format!("{}/../../{folder}/{slug}.md", env!("CARGO_MANIFEST_DIR"));
        let text = fs::read_to_string(file).expect(&slug);
        let block = text.split("```").find_map(|part| part.strip_prefix("raft"));
        let block = block.expect(&slug).to_owned();
        stories.insert(slug, block);
    }
    stories
}

fn parsed(text: &str) -> Result<Scenario, String> {
    Scenario::parse(text).map_err(|error| error.to_string())
}

/// Each case reaches its end, its expectations hold, and it violates a property only if it says so.
fn check_story(text: &str) -> Result<(), String> {
    for mut case in parsed(text)?.each_case() {
        resolve_steps(&mut case);
        if let Some(step) = case.steps.iter().find(|step| step.stops_run()) {
            return Err(format!("a step fails: {:?}", step.action));
        }
        if case.expects.is_empty() {
            return Err("it expects nothing".into());
        }
        let mut run = Run::new(&case);
        for result in check_expectations_of(&case, &mut run, &mut |_| ()) {
            if !result.holds {
                return Err(result.sentence);
            }
        }
        run.until(case.ends_at());
        let expects_violation = case.expects.iter().any(|expect| {
            matches!(
                expect.what,
                Expected::Violation(_) | Expected::Linearizable(false)
            )
        });
        if !expects_violation && !run.violations().is_empty() {
            return Err("a violation is not expected".into());
        }
    }
    Ok(())
}

/// With the rule on, the harmful case reaches its end, violates nothing, and lacks the harm of its last line.
fn check_rule(text: &str, rule: &str) -> Result<(), String> {
    let off = format!("\noff {rule}\n");
    let parts: Vec<&str> = text.split("\ncase ").collect();
    if parts.len() != 3 || !parts[2].contains(&off) || text.matches(&off).count() != 1 {
        return Err("only the second of two cases must switch the rule off".into());
    }
    let mut case = parsed(&text.replace(&off, "\n"))?
        .with_case(1)
        .without_other_cases();
    for step in &mut case.steps {
        step.may_fail = true;
    }
    resolve_steps(&mut case);
    let mut run = Run::new(&case);
    let results = check_expectations_of(&case, &mut run, &mut |_| ());
    run.until(case.ends_at());
    if case.steps.iter().any(ToldStep::stops_run) || !run.violations().is_empty() {
        return Err("with the rule on, it stops or violates a property".into());
    }
    let last = case.steps.last().expect("a step");
    if !matches!(last.action, StepAction::Expect(_)) || results.last().is_none_or(|harm| harm.holds) {
        return Err("it must end with an expectation that fails with the rule on".into());
    }
    Ok(())
}

#[test]
fn every_story_is_true() {
    for (slug, text) in stories().into_iter().chain(stories_in("topics")) {
        assert_eq!(check_story(&text), Ok(()), "{slug}");
    }
}

/// Each file in `claims/` checks an edge case that an answer states, but that its story does not show.
#[test]
fn every_claim_is_true() {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/claims");
    for file in fs::read_dir(folder).expect("the folder of the claims") {
        let path = file.expect("a file").path();
        let text = fs::read_to_string(&path).expect("a scenario");
        assert_eq!(check_story(&text), Ok(()), "{}", path.display());
    }
}

#[test]
fn every_rule_prevents_the_harm_of_its_story() {
    let stories = stories();
    for rule in Rule::ALL {
        let name = rule.name();
        let text = stories
            .get(name)
            .unwrap_or_else(|| panic!("{name} has no answer"));
        assert_eq!(check_rule(text, name), Ok(()), "{name}");
    }
}

#[test]
fn a_false_story_is_found() {
    let text = &stories()["up-to-date-vote"];
    for (right, wrong, error) in [
        ("expect state x=1", "expect state x=2", "expect state x=2"),
        ("try elect C", "elect C", "a step fails"),
        (
            "expect violation LeaderCompleteness",
            "",
            "a violation is not expected",
        ),
    ] {
        let found = check_story(&text.replace(right, wrong)).expect_err(right);
        assert!(found.starts_with(error), "{found}");
    }
    let harmless = format!("{text}expect log 1 1 on A\n");
    assert_eq!(check_story(&harmless), Ok(()));
    assert!(check_rule(&harmless, "up-to-date-vote").is_err());
}
