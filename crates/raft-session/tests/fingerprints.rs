//! The fingerprints of all scenarios that come with the playground. They change if any event of a run changes. `www/test/unit/base/wasm.test.ts`
//! compares the WebAssembly build with the same file.

use raft_session::Run;
use raft_session::session::Session;
use raft_trace::generated::assert_fingerprints;
use std::fmt::Write;
use std::fs;
use std::path::Path;

#[test]
fn every_scenario_has_its_committed_fingerprint() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fingerprints.txt");
    assert_fingerprints(&file, &fingerprints());
}

/// One line per scenario: its name, fingerprint and number of events.
fn fingerprints() -> String {
    let mut lines = String::new();
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios");
    for name in crate::names::scenario_names() {
        let text =
            fs::read_to_string(folder.join(&name).with_extension("raft")).expect("the scenario is there");
        let mut session = Session::parse(&text).expect("a scenario");
        let end = session.scenario().ends_at();
        session.play_to(end);
        let mut run = Run::new(session.scenario());
        run.until(end);
        assert_eq!(
            run.fingerprint(),
            session.fingerprint(),
            "{name}: `raft run` and the page differ"
        );
        writeln!(lines, "{name} {} {}", session.fingerprint(), session.seq().0)
            .expect("writing to a string succeeds");
    }
    lines
}
