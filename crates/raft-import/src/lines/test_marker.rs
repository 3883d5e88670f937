//! Finds out where a test begins, ends and fails in the output of a test program.

use super::failed_test::Alert;

/// A line that a test program prints between the traces.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Marker<'a> {
    /// A test begins.
    Begins(&'a str),
    /// A test of Go begins inside another one.
    Subtest(&'a str),
    /// This test is running. Its servers may have started before.
    Runs(&'a str),
    /// A test of Go waits, to run beside others later.
    Pauses(&'a str),
    /// The next output comes from this test of Go. Others may run beside it.
    Continues(&'a str),
    /// A test has ended.
    Ended(Option<&'a str>, TestResult),
    /// The result alone, which `cargo test` and pytest print after the output of a test.
    Word(TestResult),
    /// All tests of a package of Go have ended.
    Package(TestResult),
    /// A panic, an exception, or another sign of a failure.
    Fails(Alert),
    /// Some test has failed. Mostly an earlier line has said which one.
    SomeFailed,
}

/// How a test ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TestResult {
    Passed,
    Failed,
}

/// How lines begin that tell of a failure, in Go, Python, Java, Node.js and the tests of MIT 6.5840.
const ALERTS: [(&str, Alert); 12] = [
    ("panic: ", Alert::Crash),
    ("fatal error: ", Alert::Crash),
    ("SIGQUIT: ", Alert::Crash),
    ("WARNING: DATA RACE", Alert::Race),
    ("Fatal:", Alert::Complaint),
    ("Traceback (most recent call last)", Alert::Crash),
    ("Exception in ", Alert::Crash),
    ("AssertionError", Alert::Complaint),
    ("FAIL: ", Alert::Complaint),
    ("FAILED ", Alert::Complaint),
    ("not ok ", Alert::Complaint),
    ("[  FAILED  ]", Alert::Complaint),
];

/// How lines begin that sum up a failure.
const SUMMARIES: [&str; 8] = [
    "exit status ",
    "signal: ",
    "test result: FAILED",
    "error: test failed",
    "FAILED (",
    "BUILD FAILED",
    "[INFO] BUILD FAILURE",
    "[ERROR] Tests run:",
];

impl<'a> Marker<'a> {
    /// Recognises the lines of `go test`, of the tests of MIT 6.5840, of `cargo test` and of pytest, and the usual crashes.
    pub(crate) fn of(line: &'a str) -> Option<Marker<'a>> {
        let line = line.trim();
        (Marker::of_go(line).or_else(|| Marker::of_others(line))).or_else(|| Marker::of_failure(line))
    }

    fn of_go(line: &'a str) -> Option<Marker<'a>> {
        let after = |start: &str| line.strip_prefix(start).map(str::trim);
        if let Some(name) = after("=== RUN") {
            let is_inner = name.contains('/');
            return Some(if is_inner {
                Marker::Subtest(name)
            } else {
                Marker::Begins(name)
            });
        }
        // A server may have printed the beginning of a line just before.
        if let Some((_, result)) = line.split_once("--- FAIL:") {
            return Some(Marker::Ended(word(result), TestResult::Failed));
        }
        if let Some(result) = after("--- PASS:").or_else(|| after("--- SKIP:")) {
            return Some(Marker::Ended(word(result), TestResult::Passed));
        }
        match line.split_once('\t') {
            Some(("ok  ", _)) => Some(Marker::Package(TestResult::Passed)),
            Some(("FAIL", _)) => Some(Marker::Package(TestResult::Failed)),
            _ if after("... Passed").is_some() => Some(Marker::Ended(None, TestResult::Passed)),
            _ if line.starts_with("Test (") => Some(Marker::Runs(line.trim_end_matches([' ', '.']))),
            _ => (after("=== CONT")
                .or_else(|| after("=== NAME"))
                .map(Marker::Continues))
            .or_else(|| after("=== PAUSE").map(Marker::Pauses)),
        }
    }

    fn of_others(line: &'a str) -> Option<Marker<'a>> {
        let of_cargo = line
            .strip_prefix("test ")
            .and_then(|test| test.split_once(" ..."));
        let is_pytest = word(line).is_some_and(|first| first.contains(".py::"));
        let of_pytest = is_pytest.then(|| line.split_once(' ').unwrap_or((line, "")));
        let Some((name, result)) = of_cargo.or(of_pytest) else {
            // pytest can add how far it is: `PASSED [ 50%]`.
            return match line
                .split_once(" [")
                .map_or(line, |(result, _)| result.trim_end())
            {
                "ok" | "PASSED" => Some(Marker::Word(TestResult::Passed)),
                "FAILED" => Some(Marker::Word(TestResult::Failed)),
                _ => None,
            };
        };
        Some(match word(result).map(|word| word.trim_end_matches(',')) {
            Some("FAILED" | "ERROR") => Marker::Ended(Some(name), TestResult::Failed),
            Some("ok" | "ignored" | "PASSED" | "SKIPPED" | "XFAIL" | "XPASS") => {
                Marker::Ended(Some(name), TestResult::Passed)
            }
            _ => Marker::Begins(name),
        })
    }

    fn of_failure(line: &str) -> Option<Marker<'a>> {
        let begins = |starts: &[&str]| starts.iter().any(|start| line.starts_with(start));
        if line == "FAIL" || begins(&SUMMARIES) && line != "exit status 0" {
            return Some(Marker::SomeFailed);
        }
        let panics = line
            .split_once(" panicked at ")
            .is_some_and(|(who, _)| who.contains('\''));
        let alert = ALERTS.iter().find(|(start, _)| line.starts_with(start));
        (alert.map(|(_, alert)| *alert))
            .or(panics.then_some(Alert::Crash))
            .or(line.ends_with("<<< FAILURE!").then_some(Alert::Complaint))
            .map(Marker::Fails)
    }
}

/// Whether `go test` or `cargo test` prints this line only after its last test has finished.
pub(super) fn is_final_result(line: &str) -> bool {
    line.trim() == "FAIL" || line.starts_with("test result:")
}

fn word(text: &str) -> Option<&str> {
    text.split_whitespace().next()
}

#[cfg(test)]
mod tests {
    use super::Alert::Crash;
    use super::Marker::{self, *};
    use super::TestResult::{Failed, Passed};

    #[test]
    #[rustfmt::skip] // a table
    fn the_lines_of_usual_test_programs_are_recognised() {
        let lines = [
            ("=== RUN   TestBackup3B", Some(Begins("TestBackup3B"))),
            ("=== RUN   TestBackup3B/small", Some(Subtest("TestBackup3B/small"))),
            ("--- FAIL: TestBackup3B (12.31s)", Some(Ended(Some("TestBackup3B"), Failed))),
            ("    --- PASS: TestBackup3B/small (0.00s)", Some(Ended(Some("TestBackup3B/small"), Passed))),
            ("Test (3B): basic agreement ...", Some(Runs("Test (3B): basic agreement"))),
            ("  ... Passed --   0.9  3   16    4430    3", Some(Ended(None, Passed))),
            ("ok  \texample/raft\t1.2s", Some(Package(Passed))),
            ("FAIL\texample/raft [build failed]", Some(Package(Failed))),
            ("test raft::election ... ", Some(Begins("raft::election"))),
            ("test raft::election ... ok", Some(Ended(Some("raft::election"), Passed))),
            ("test raft::election ... FAILED", Some(Ended(Some("raft::election"), Failed))),
            ("test_raft.py::test_election ", Some(Begins("test_raft.py::test_election"))),
            ("test_raft.py::test_election PASSED", Some(Ended(Some("test_raft.py::test_election"), Passed))),
            ("FAILED   [ 50%]", Some(Word(Failed))),
            ("panic: test timed out after 2m0s", Some(Fails(Crash))),
            ("thread 'main' (7) panicked at src/raft.rs:3:5:", Some(Fails(Crash))),
            ("exit status 1", Some(SomeFailed)),
            ("test the leader", None),
            ("AppendEntries FAILED for S2", None),
            ("", None),
        ];
        for (line, expected) in lines {
            assert_eq!(Marker::of(line), expected, "{line}");
        }
    }
}
