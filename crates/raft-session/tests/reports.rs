//! What happened to people who run Raft. Each file in `reports/` is one report as a scenario: the comment says what happened, and the `expect`
//! lines state the right outcome. The files in `interactions/` do the same for settings and faults that affect one another.

use raft_scenario::Scenario;
use raft_session::{check_expectations, resolve_steps};
use std::fs;
use std::path::Path;

#[test]
fn every_report_has_the_right_outcome() {
    check_folder("tests/reports");
}

#[test]
fn every_interaction_has_the_right_outcome() {
    check_folder("tests/interactions");
}

fn check_folder(folder: &str) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
    let mut failed = Vec::new();
    let mut reports = 0;
    for file in fs::read_dir(folder).expect("the folder of the reports") {
        let path = file.expect("a file").path();
        let name = path.file_name().expect("a name").display().to_string();
        let text = fs::read_to_string(&path).expect("a text");
        assert!(text.starts_with("# "), "{name} does not say what happened");
        let mut scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        resolve_steps(&mut scenario);
        let results = check_expectations(&scenario);
        assert!(!results.is_empty(), "{name} expects nothing");
        let wrong = results.iter().filter(|result| !result.holds);
        failed.extend(wrong.map(|result| format!("{name}: {}", result.sentence)));
        reports += 1;
    }
    assert!(reports > 0);
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}
