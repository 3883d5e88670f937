//! Texts that were released keep working, because links and files outside the project contain them.
//!
//! `released/` has a folder for each release. Its `fingerprints.txt` lists the scenarios that came with that release, and what its engine
//! computed for each of them: the name, then fingerprint and number of events for each case. It holds only the texts that were new or
//! changed in that release. These files never change. `today.txt` has what the current engine computes for the same texts.

use crate::names::{names_in, scenario_names};
use raft_scenario::Scenario;
use raft_session::{Run, resolve_steps};
use raft_trace::Protocol;
use raft_trace::generated::assert_fingerprints;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// A released scenario: its path without the ending, such as `scenarios/figure-8`, its text, and the line in `fingerprints.txt`.
struct Released {
    name: String,
    text: String,
    line: String,
}

fn folder(version: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/released")
        .join(version)
}

/// The versions that have a folder, oldest first.
fn releases() -> Vec<String> {
    let folders = fs::read_dir(folder("")).expect("tests/released");
    let name = |entry: std::io::Result<fs::DirEntry>| entry.ok()?.file_name().into_string().ok();
    let mut versions: Vec<String> = folders.filter_map(name).collect();
    versions.sort_by_key(|version| Vec::from_iter(version.split('.').map(|part| part.parse::<u32>().ok())));
    versions
}

/// A scenario's text in a release, from the latest folder up to that release which has it.
fn text_in(version: &str, name: &str) -> Option<String> {
    let mut earlier = releases().into_iter().rev().skip_while(|one| one != version);
    earlier.find_map(|one| fs::read_to_string(folder(&one).join(format!("{name}.raft"))).ok())
}

/// Every scenario of one release.
fn released(version: &str) -> Vec<Released> {
    let folder = folder(version);
    let lines = fs::read_to_string(folder.join("fingerprints.txt")).expect("the release has fingerprints");
    let all: Vec<Released> = lines
        .lines()
        .map(|line| {
            let name = line.split(' ').next().expect("a name").to_string();
            let text = text_in(version, &name).expect("the release has this scenario");
            let line = line.to_string();
            Released { name, text, line }
        })
        .collect();
    assert!(!all.is_empty(), "{version} has no scenarios");
    all
}

/// Where the project keeps the current text of a released scenario.
fn current(name: &str) -> PathBuf {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    if name.starts_with("lessons/") {
        root.join(name).join("scenario.raft")
    } else if name.starts_with("questions/") {
        root.join(format!("{name}.md"))
    } else {
        root.join(format!("{name}.raft"))
    }
}

fn parse(name: &str, text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// The fingerprint of a whole run and its number of events, for each case.
fn run(scenario: &Scenario) -> String {
    let mut runs = Vec::new();
    for mut case in scenario.each_case() {
        resolve_steps(&mut case);
        let mut run = Run::new(&case);
        run.until(case.ends_at());
        runs.push(format!("{} {}", run.fingerprint(), run.events()));
    }
    runs.join(" ")
}

/// If this fails after a correction of the protocol or of the simulation, list the change with its reason in the CHANGELOG. Readers of old links
/// are told that the run has changed, and which release made the link.
#[test]
fn released_texts_run_as_recorded() {
    let mut runs = BTreeMap::new(); // most texts are in many releases
    for version in &releases() {
        let file = folder(version).join("today.txt");
        let mut found = String::new();
        for Released { name, text, .. } in released(version) {
            let today = runs
                .entry(text)
                .or_insert_with_key(|text| run(&parse(&name, text)));
            found += &format!("{name} {today}\n");
        }
        assert_eq!(changed_without_new_version(VERSION, version, &found), None);
        assert_fingerprints(&file, &found);
    }
}

/// What to do if the project still has the version of a release, but computes other lines for its scenarios than that release did.
fn changed_without_new_version(current: &str, release: &str, found: &str) -> Option<String> {
    let is_changed = |one: &Released| !found.lines().any(|line| line == one.line);
    let Released { name, .. } = released(release).into_iter().find(is_changed)?;
    (current == release).then(|| {
        format!("{name} runs differently than in release {release}. Set a new version, so that old links find their release.")
    })
}

#[test]
fn a_run_of_the_last_release_changes_only_with_a_new_version() {
    let recorded = fs::read_to_string(folder("0.2.0").join("fingerprints.txt")).expect("fingerprints");
    let changed = recorded.replace("scenarios/figure-8 ", "scenarios/figure-8 0");
    let refusal = changed_without_new_version("0.2.0", "0.2.0", &changed);
    assert!(refusal.is_some_and(|why| why.starts_with("scenarios/figure-8 runs differently")));
    assert_eq!(changed_without_new_version("0.2.0", "0.2.0", &recorded), None);
    assert_eq!(changed_without_new_version("0.3.0", "0.2.0", &changed), None);
}

/// Not a test: a step of docs/RELEASING.md. It writes the folder of the current version.
#[test]
#[ignore = "run it to make a release"]
fn record_this_release() {
    assert!(!releases().contains(&VERSION.into()), "{VERSION} is released");
    let mut names = Vec::new();
    for lesson in names_in("lessons", "") {
        if lesson != "README.md" {
            names.push(format!("lessons/{lesson}"));
        }
    }
    for scenario in scenario_names() {
        names.push(format!("scenarios/{scenario}"));
    }
    for story in names_in("examples/steps", ".raft") {
        names.push(format!("examples/steps/{story}"));
    }
    fs::create_dir(folder(VERSION)).expect("a new folder");
    let mut lines = String::new();
    let files = names.into_iter().map(|name| {
        let text = fs::read_to_string(current(&name)).expect("the scenario is there");
        (name, text)
    });
    let answers = crate::answers::stories()
        .into_iter()
        .map(|(slug, story)| (format!("questions/{slug}"), story.trim_start().to_owned()));
    for (name, text) in files.chain(answers) {
        if text_in(VERSION, &name).as_ref() != Some(&text) {
            let file = folder(VERSION).join(format!("{name}.raft"));
            fs::create_dir_all(file.parent().expect("a folder")).expect("a new folder");
            fs::write(file, &text).expect("a new file");
        }
        lines += &format!("{name} {}\n", run(&parse(&name, &text)));
    }
    for name in ["fingerprints.txt", "today.txt"] {
        fs::write(folder(VERSION).join(name), &lines).expect("a new file");
    }
}

/// Two-phase commit has not changed since the release.
#[test]
fn corrections_of_raft_leave_other_runs_alone() {
    let is_raft = |text: &str| parse("", text).protocol == Protocol::Raft;
    for Released { name, text, line } in released("0.1.0") {
        if !is_raft(&text) {
            assert_eq!(format!("{name} {}", run(&parse(&name, &text))), line);
        }
    }
}

/// Links name the scenarios and answers that come with the project.
#[test]
fn released_scenarios_keep_their_names() {
    for version in &releases() {
        for Released { name, .. } in released(version) {
            assert!(
                current(&name).exists(),
                "{name} was released with {version} and is gone"
            );
        }
    }
}
