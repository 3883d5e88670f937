//! `trace.go` in the labs of MIT 6.5840. The folder `lab` stands in for a solution, and gets only the edits that the manual names.

use super::{examples, raft, text};
use crate::tools::is_installed;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, process};

/// The tests of the stand-in, compiled.
struct Lab(PathBuf);

impl Lab {
    /// `shape` changes the solution before the edits.
    fn new(name: &str, shape: impl Fn(String) -> String) -> Lab {
        let lab = Lab(env::temp_dir().join(format!("raft-lab-{name}-{}", process::id())));
        let stand_in = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/judge/lab");
        let solution = shape(fs::read_to_string(stand_in.join("raft.go")).expect("the stand-in"));
        fs::create_dir_all(&lab.0).expect("a writable folder");
        let edited = solution.replace("sync.Mutex", "TracedMutex; _ sync.Mutex");
        fs::write(lab.0.join("raft.go"), edited).expect("a writable file");
        for file in [
            stand_in.join("raft_test.go"),
            examples().join("lab/trace.go"),
            examples().join("lab/go.mod"),
        ] {
            fs::copy(&file, lab.0.join(file.file_name().expect("a name"))).expect("a writable file");
        }
        let compiled = lab.run("go", &["test", "-c", "-o", "tests"]);
        assert_eq!(compiled, "", "{name} compiles");
        lab
    }

    /// Standard output, and then standard error.
    fn run(&self, program: impl AsRef<Path>, arguments: &[&str]) -> String {
        let mut command = Command::new(program.as_ref());
        let output = command
            .args(arguments)
            .current_dir(&self.0)
            .output()
            .expect("it starts");
        text(&output.stdout) + &text(&output.stderr)
    }

    /// Asserts the status of `raft judge` for these tests, and parts of what it says.
    #[track_caller]
    fn assert_judged(&self, arguments: &[&str], status: i32, parts: &[&str]) {
        let printed = self.run(
            self.0.join("tests"),
            &[&["-test.v", "-test.parallel=2"], arguments].concat(),
        );
        let judged = raft(&["judge"], printed.as_bytes());
        let said = text(&judged.stdout) + &text(&judged.stderr);
        assert_eq!(judged.status.code(), Some(status), "{said}\n{printed}");
        for part in parts {
            assert!(said.contains(part), "{part} in {said}\n{printed}");
        }
    }
}

impl Drop for Lab {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

#[test]
fn the_lab_of_2026_has_no_killed_and_a_process_for_each_start() {
    if !is_installed("go") {
        return;
    }
    let lab = Lab::new("2026", |solution| solution);
    lab.assert_judged(
        &["-test.run=TestRestarts$"],
        0,
        &["24 lines of traces, no broken rule in this run\n"],
    );
    lab.assert_judged(&["-test.run=LoseLogs"], 1, &["LeaderCompleteness is violated"]);
    let crashed = "The program crashed in `(*Raft).AppendEntries` (raft.go:";
    lab.assert_judged(&["-test.run=Panics"], 3, &[crashed]);
}

#[test]
fn an_earlier_lab_may_call_its_mutex_otherwise_and_run_its_tests_in_parallel() {
    if !is_installed("go") {
        return;
    }
    let lab = Lab::new("2020", |solution| {
        let embedded = solution
            .replace("mu    sync.Mutex", "dead int32\nsync.Mutex")
            .replace("rf.mu.", "rf.");
        embedded + "func (rf *Raft) killed() bool { select {} }"
    });
    let parts = [
        "TestParallelFails: The test failed",
        "But the leader S0 stays at commit index 0.",
        "no broken rule in these 2 runs",
    ];
    lab.assert_judged(&["-test.run=Parallel"], 3, &parts);
    let parts = ["One goroutine waits for the lock at 0x", "(*Raft).heartbeat()"];
    lab.assert_judged(&["-test.run=Hangs", "-test.timeout=2s"], 3, &parts);
}
