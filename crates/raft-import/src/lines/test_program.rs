//! Follows the output of one test program: which test runs, which lines belong to it, and whether it fails.

use super::failed_test::Recent;
use super::line::Line;
use super::test_marker::{Marker, TestResult};
use super::transcript::Transcript;
use std::collections::{BTreeMap, BTreeSet};
use std::mem;

/// One test program.
#[derive(Debug, Default)]
pub(crate) struct Program {
    test: Test,
    /// Tests that have ended. Go prints the results of subtests later, and the reason for a failure can follow it.
    waiting: Vec<Test>,
    /// Clusters that name themselves.
    named: BTreeMap<String, Transcript>,
    /// The tests of Go that run beside others.
    parallel: BTreeSet<String>,
    has_failed: bool,
    /// Whether a test has failed since the last package ended.
    package_has_failed: bool,
    /// The transcripts that are complete.
    pub(crate) done: Vec<Transcript>,
}

#[derive(Debug, Default)]
struct Test {
    transcript: Transcript,
    /// Whether the test has said that it runs.
    runs: bool,
    /// Whether its result comes as a word alone.
    awaits_word: bool,
    recent: Recent,
    /// The named clusters that printed during the test.
    clusters: BTreeSet<String>,
}

impl Test {
    fn is(&self, name: &str) -> bool {
        self.transcript.name.as_deref() == Some(name)
    }

    /// Whether the test with this name is a part of this one.
    fn contains(&self, name: &str) -> bool {
        (self.transcript.name.as_ref()).is_some_and(|own| is_inside(name, own))
    }

    fn is_inside(&self, name: &str) -> bool {
        (self.transcript.name.as_ref()).is_some_and(|own| is_inside(own, name))
    }

    fn has_rows(&self) -> bool {
        !self.transcript.rows.is_empty()
    }

    fn has_failed(&self) -> bool {
        self.transcript.failure.is_some()
    }

    fn fail(&mut self, number: u32, line: &str, is_crash: bool) {
        match &mut self.transcript.failure {
            Some(failure) => failure.add(line),
            none => *none = Some(self.recent.fail(number, line, is_crash)),
        }
    }
}

fn is_inside(inner: &str, outer: &str) -> bool {
    inner
        .strip_prefix(outer)
        .is_some_and(|rest| rest.starts_with('/'))
}

impl Program {
    /// The transcript to which a line of a trace belongs.
    pub(crate) fn transcript(&mut self, line: &Line) -> &mut Transcript {
        let Some(name) = line.cluster.as_deref() else {
            return &mut self.test.transcript;
        };
        if !self.test.clusters.contains(name) {
            self.test.clusters.insert(name.into());
            let named = self.named.entry(name.into()).or_default();
            named.name = Some(name.into());
        }
        self.named
            .get_mut(name)
            .expect("it was added with its first line")
    }

    /// Whether some clusters name themselves.
    pub(crate) fn has_named_clusters(&self) -> bool {
        !self.named.is_empty()
    }

    /// Reads a line that is no trace.
    pub(crate) fn other(&mut self, number: u32, line: &str) {
        if line.trim().is_empty() || self.mark(number, line) {
            return;
        }
        match self.failing().and_then(|test| test.transcript.failure.as_mut()) {
            Some(failure) => failure.add(line),
            None => self.test.recent.add(number, line),
        }
    }

    /// Follows a line that says where a test begins, ends or fails. Returns whether it is one.
    pub(crate) fn mark(&mut self, number: u32, line: &str) -> bool {
        match Marker::of(line) {
            None => return false,
            Some(Marker::Word(_)) if !self.test.awaits_word => return self.word_alone(number, line),
            Some(Marker::Word(outcome)) => {
                let name = self.test.transcript.name.clone();
                self.ended(name.as_deref(), outcome, number, line);
            }
            Some(Marker::Begins(name)) => {
                self.end_test();
                self.release();
                self.begin(name);
                self.test.awaits_word = !line.contains("=== RUN");
            }
            // A subtest uses the cluster of the test around it, if that has one.
            Some(Marker::Subtest(name)) if self.test.contains(name) && self.test.has_rows() => {
                self.test.transcript.is_one_test = false;
            }
            Some(Marker::Subtest(name)) => {
                self.end_test();
                self.begin(name);
            }
            Some(Marker::Runs(name)) => self.runs(name),
            Some(Marker::Continues(name)) => self.continues(name),
            Some(Marker::Ended(name, outcome)) => self.ended(name, outcome, number, line),
            Some(Marker::Crash) => self.fail(number, line),
            Some(Marker::SomeFailed) if self.has_failed || self.test.has_failed() => {}
            Some(Marker::SomeFailed) => self.fail(number, line),
            Some(Marker::Package(outcome)) => {
                if outcome == TestResult::Failed && !self.package_has_failed && !self.test.has_failed() {
                    self.fail(number, line);
                }
                self.finish();
                self.package_has_failed = false;
            }
        }
        true
    }

    fn word_alone(&mut self, number: u32, line: &str) -> bool {
        let fails = line.contains("FAILED");
        if fails {
            self.fail(number, line);
        }
        fails
    }

    /// Ends the output.
    pub(crate) fn finish(&mut self) {
        self.end_test();
        self.release();
        self.done.extend(mem::take(&mut self.named).into_values());
    }

    fn begin(&mut self, name: &str) {
        self.test.transcript.name = Some(name.into());
        self.test.transcript.is_one_test = true;
    }

    fn runs(&mut self, name: &str) {
        if mem::replace(&mut self.test.runs, true) {
            self.end_test();
            self.test.runs = true;
        }
        if self.test.transcript.name.is_none() {
            self.release();
            self.begin(name);
        }
    }

    fn continues(&mut self, name: &str) {
        self.parallel.insert(name.into());
        if !self.test.has_rows() {
            self.begin(name);
        }
        if self.parallel.len() > 1 {
            (self.test.transcript.is_parallel, self.test.transcript.is_one_test) = (true, false);
        }
    }

    /// The test whose failure the next lines explain.
    fn failing(&mut self) -> Option<&mut Test> {
        let is_between = self.test.transcript.name.is_none() && !self.test.has_failed();
        let last = self.waiting.iter_mut().rfind(|test| test.has_failed());
        (last.filter(|_| is_between)).or(Some(&mut self.test).filter(|test| test.has_failed()))
    }

    fn fail(&mut self, number: u32, line: &str) {
        match self.failing() {
            Some(test) => test.fail(number, line, true),
            None => self.test.fail(number, line, true),
        }
    }

    fn ended(&mut self, name: Option<&str>, outcome: TestResult, number: u32, line: &str) {
        let conclude = |test: &mut Test| match outcome {
            TestResult::Failed => test.fail(number, line, false),
            // A test can expect a panic.
            TestResult::Passed if name.is_some_and(|name| test.is(name)) => test.transcript.failure = None,
            TestResult::Passed => {}
        };
        if let Some(name) = name {
            self.parallel.remove(name);
            if self.test.contains(name) {
                return conclude(&mut self.test);
            }
            if self.test.is_inside(name) {
                self.end_test();
            }
            let owns = |test: &&mut Test| test.is(name) || test.contains(name) && test.has_rows();
            if !self.test.is(name)
                && let Some(test) = self.waiting.iter_mut().rfind(owns)
            {
                conclude(test);
                return self.note_failures();
            }
            self.test.transcript.name.get_or_insert_with(|| name.into());
        }
        conclude(&mut self.test);
        let is_inner = name.is_some_and(|name| name.contains('/'));
        if !is_inner {
            self.release();
        }
        self.end_test();
        if outcome == TestResult::Passed && !is_inner {
            self.release();
        }
    }

    fn end_test(&mut self) {
        let next = Test {
            transcript: self.test.transcript.next(),
            ..Test::default()
        };
        self.waiting.push(mem::replace(&mut self.test, next));
        self.note_failures();
    }

    fn note_failures(&mut self) {
        let fails = self.waiting.iter().any(Test::has_failed);
        self.has_failed |= fails;
        self.package_has_failed |= fails;
    }

    /// Hands over the tests that have ended.
    fn release(&mut self) {
        let mut tests = mem::take(&mut self.waiting);
        for outer in 0..tests.len() {
            let (before, inner) = tests.split_at_mut(outer + 1);
            give_to_subtests(&mut before[outer], inner);
        }
        for mut test in tests {
            let name = test.transcript.name.clone();
            (test.transcript.failure.iter_mut()).for_each(|failure| failure.test.clone_from(&name));
            for name in &test.clusters {
                let Some(named) = self.named.get_mut(name) else {
                    continue;
                };
                if named.failure.is_none() && !test.has_rows() {
                    named.failure = test.transcript.failure.take();
                }
            }
            self.done.push(test.transcript);
        }
    }
}

/// A test without a cluster of its own fails because a subtest does, or else with the cluster of its last subtest.
fn give_to_subtests(outer: &mut Test, later: &mut [Test]) {
    let (Some(name), false, true) = (
        outer.transcript.name.clone(),
        outer.has_rows(),
        outer.has_failed(),
    ) else {
        return;
    };
    let mut inner: Vec<&mut Test> = later.iter_mut().filter(|test| test.is_inside(&name)).collect();
    if inner.iter().any(|test| test.has_failed()) {
        outer.transcript.failure = None;
    } else if let Some(last) = inner.iter_mut().rfind(|test| test.has_rows()) {
        last.transcript.failure = outer.transcript.failure.take();
    }
}
