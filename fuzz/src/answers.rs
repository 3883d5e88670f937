//! What must hold whatever a program answers. `crates/raft-cli/tests/judge.rs` runs the seeds.

use raft_own::pipe::Piped;
use raft_own::process::TIMEOUT;
use raft_scenario::Scenario;
use raft_session::Run;

/// The program prints these bytes as its answers, and then ends. The run survives that, and its messages have no escape code.
pub(crate) fn read(bytes: &[u8]) {
    let path = std::env::temp_dir().join(format!("raft-answers-{}", std::process::id()));
    std::fs::write(&path, bytes).expect("a writable folder");
    let piped = Piped::start(&format!("cat '{}'", path.display()), TIMEOUT).expect("cat");
    let scenario = Scenario {
        program: Some(piped.program()),
        ..Scenario::parse("raft 1;servers 2;@1ms timeout S1;@100ms end").expect("a scenario")
    };
    let mut run = Run::new(&scenario);
    run.until(scenario.ends_at());
    let _ = std::fs::remove_file(path);
    for line in run.console() {
        assert!(!line.text.contains('\x1b'), "{:?}", line.text);
    }
}
