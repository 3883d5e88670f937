//! The fuzzer's properties, kept for its seeds: the shipped scenarios, and every text that once broke one.

#[path = "../../../fuzz/src/properties.rs"]
mod properties;

use std::fs;
use std::path::Path;

#[test]
fn every_link_is_a_scenario_or_is_refused() {
    for (name, text) in texts(&["fuzz/seeds/link", "fuzz/seeds/parse"]) {
        check(&name, || properties::link(&text));
    }
}

#[test]
fn no_sequence_of_commands_crashes_a_session() {
    for (name, text) in texts(&["fuzz/seeds/steer", "examples/steps"]) {
        check(&name, || properties::steer(&text));
    }
}

/// Checks a property, and names the text if it fails.
fn check(name: &str, property: impl FnOnce() + std::panic::UnwindSafe) {
    assert!(std::panic::catch_unwind(property).is_ok(), "{name}");
}

/// The name and content of every file in these folders of the project.
fn texts(folders: &[&str]) -> Vec<(String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut texts = Vec::new();
    for folder in folders {
        for entry in fs::read_dir(root.join(folder)).expect("a folder") {
            let path = entry.expect("an entry").path();
            if path.is_file() {
                // The fuzzer only tries texts in UTF-8.
                let text = fs::read_to_string(&path).expect("a text");
                texts.push((path.display().to_string(), text));
            }
        }
    }
    assert!(!texts.is_empty());
    texts
}

mod long {
    use super::*;

    #[test]
    fn every_text_is_a_scenario_or_is_refused() {
        for (name, text) in texts(&[
            "fuzz/seeds/parse",
            "examples/steps",
            "scenarios",
            "scenarios/broken",
            "scenarios/experiments",
        ]) {
            check(&name, || properties::parse(&text));
        }
    }
}
