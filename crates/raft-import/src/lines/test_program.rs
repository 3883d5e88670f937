//! Follows the output of one test program: which test runs, which lines belong to it, and whether it fails.

use super::failed_test::{Alert, Failing, Recent};
use super::test_marker::{Marker, TestResult, is_final_result};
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
    /// Tests of Go that have not ended, and are not the one that prints now.
    beside: Vec<Test>,
    /// The names of the tests that run at the same time now.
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
    /// Whether Go prints its result with its name.
    has_result_line: bool,
    /// Whether other tests may print before it ends.
    is_parallel: bool,
    /// The line with its result.
    end: u32,
    recent: Recent,
    failing: Option<Failing>,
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

    /// Whether the test has begun and has no result yet. If the program exits now, this test has failed.
    fn is_running(&self) -> bool {
        self.transcript.name.is_some() && (self.has_result_line || self.runs || self.has_rows())
    }

    fn has_failed(&self) -> bool {
        self.failing.is_some()
    }

    fn fail(&mut self, number: u32, line: &str, alert: Alert) {
        match &mut self.failing {
            Some(failing) => failing.add(number, line, Some(alert)),
            none => *none = Some(self.recent.fail(number, line, alert)),
        }
    }
}

fn is_inside(inner: &str, outer: &str) -> bool {
    inner
        .strip_prefix(outer)
        .is_some_and(|rest| rest.starts_with('/'))
}

impl Program {
    /// The transcript to which a line of a trace belongs. `is_logged` says that `t.Log` has printed the line.
    pub(crate) fn transcript(&mut self, cluster: Option<&str>, is_logged: bool) -> &mut Transcript {
        let Some(name) = cluster else {
            return self.transcript_of_test(is_logged);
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

    fn transcript_of_test(&mut self, is_logged: bool) -> &mut Transcript {
        // Without `-v`, what a test has logged follows its failure.
        if is_logged && let Some(place) = self.just_failed() {
            return &mut self.waiting[place].transcript;
        }
        // Go says which test has logged a line, but not which one has printed it.
        let own = usize::from(self.test.is_parallel);
        self.test.transcript.may_be_mixed |= !is_logged && self.parallel.len() > own;
        &mut self.test.transcript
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
        match &mut self.concerned().failing {
            Some(failing) => failing.add(number, line, None),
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
                self.leave_test();
                self.release();
                self.begin(name);
                self.test.has_result_line = line.contains("=== RUN");
                self.test.awaits_word = !self.test.has_result_line;
            }
            Some(Marker::Subtest(name)) => self.subtest(name),
            // These lines do not say which of the tests has printed them.
            Some(Marker::Runs(_) | Marker::Ended(None, _))
                if self.test.is_parallel || !self.parallel.is_empty() => {}
            // The servers run on until the result that Go prints.
            Some(Marker::Ended(None, _)) if self.test.has_result_line => {}
            Some(Marker::Runs(name)) => self.runs(name),
            Some(Marker::Pauses(name)) => self.test.is_parallel |= self.test.is(name),
            Some(Marker::Continues(name)) => self.continues(name),
            Some(Marker::Ended(name, outcome)) => self.ended(name, outcome, number, line),
            Some(Marker::Fails(alert)) => self.concerned().fail(number, line, alert),
            Some(Marker::SomeFailed) if self.test.has_failed() => {}
            Some(Marker::SomeFailed) if self.has_failed && !self.test.is_running() => {}
            // All tests have finished, so other output has garbled the result of this one.
            Some(Marker::SomeFailed) if self.has_failed && is_final_result(line) => self.end_test(),
            Some(Marker::SomeFailed) => self.fail(number, line),
            Some(Marker::Package(outcome)) => {
                let is_explained =
                    self.test.has_failed() || self.package_has_failed && !self.test.is_running();
                if outcome == TestResult::Failed && !is_explained {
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
        self.waiting.append(&mut self.beside);
        self.parallel.clear();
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

    fn subtest(&mut self, name: &str) {
        if !self.test.contains(name)
            && let Some(outer) = self
                .beside
                .iter()
                .rposition(|test| test.contains(name) && test.has_rows())
        {
            self.resume(outer);
        }
        // A subtest uses the cluster of the test around it, if that has one.
        if self.test.contains(name) && self.test.has_rows() {
            self.test.transcript.is_one_test = false;
            return;
        }
        self.leave_test();
        self.begin(name);
        let is_in_parallel_test = self.beside.iter().any(|test| test.contains(name));
        self.test.is_parallel = is_in_parallel_test;
    }

    /// Gives the next lines to the test with this name.
    pub(crate) fn continues(&mut self, name: &str) {
        let owns = |test: &Test| test.is(name) || test.contains(name) && test.has_rows();
        if let Some(place) = self.beside.iter().rposition(owns).filter(|_| !self.test.is(name)) {
            self.resume(place);
        } else if self.test.is_inside(name) || self.test.transcript.name.is_none() {
            // A test goes on after its subtest, or without a line about its beginning.
            if !self.test.has_rows() && !self.test.is_parallel {
                self.begin(name);
            }
        } else if !owns(&self.test) {
            self.test.is_parallel = true;
            self.leave_test();
            self.begin(name);
            self.test.is_parallel = true;
        }
        // A test waits while its subtests run.
        if self.test.is_parallel && self.test.is(name) {
            self.parallel.retain(|other| !is_inside(name, other));
            self.parallel.insert(name.into());
        }
    }

    fn resume(&mut self, place: usize) {
        let test = self.beside.remove(place);
        self.leave_test();
        self.test = test;
    }

    /// Turns away from the current test. It ends, unless it runs beside others.
    fn leave_test(&mut self) {
        match self.test.is_parallel {
            true => self.beside.push(mem::take(&mut self.test)),
            false => self.end_test(),
        }
    }

    /// Between two tests: the position of the last one that has failed. The next lines explain its failure.
    fn just_failed(&self) -> Option<usize> {
        let is_between = self.test.transcript.name.is_none() && !self.test.has_failed();
        is_between.then(|| self.waiting.iter().rposition(Test::has_failed))?
    }

    /// The test that the next line is about.
    fn concerned(&mut self) -> &mut Test {
        match self.just_failed() {
            Some(place) => &mut self.waiting[place],
            None => &mut self.test,
        }
    }

    fn fail(&mut self, number: u32, line: &str) {
        self.concerned().fail(number, line, Alert::Complaint);
    }

    /// Ends a test and its subtests, if they run beside others.
    fn end_parallel(&mut self, name: &str, number: u32) {
        let is_meant = |test: &Test| test.is_parallel && (test.is(name) || test.is_inside(name));
        self.parallel
            .retain(|other| other != name && !is_inside(other, name));
        if is_meant(&self.test) {
            self.leave_test();
        }
        let mut tests: Vec<Test> = self.beside.extract_if(.., |test| is_meant(test)).collect();
        tests.sort_by(|one, other| one.transcript.name.cmp(&other.transcript.name));
        tests.iter_mut().for_each(|test| test.end = number);
        self.waiting.append(&mut tests);
    }

    fn ended(&mut self, name: Option<&str>, outcome: TestResult, number: u32, line: &str) {
        let conclude = |test: &mut Test| match outcome {
            TestResult::Failed => test.fail(number, line, Alert::Result),
            // A test can expect a panic.
            TestResult::Passed if name.is_some_and(|name| test.is(name)) => test.failing = None,
            TestResult::Passed => {}
        };
        if let Some(name) = name {
            self.end_parallel(name, number);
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
            if let Some(failing) = test.failing.take() {
                let failure = failing.finish(test.transcript.name.clone());
                let named = self.named_cluster_of(&test, failure.test.line);
                named.unwrap_or(&mut test.transcript).failure = Some(failure);
            }
            self.done.push(test.transcript);
        }
    }

    /// The cluster that names itself and belongs to a test that has failed in this line.
    fn named_cluster_of(&mut self, test: &Test, line: u32) -> Option<&mut Transcript> {
        let is_free = |(_, named): &(&String, &mut Transcript)| named.failure.is_none() && !test.has_rows();
        let mut free = self.named.iter_mut().filter(is_free);
        let found = match test.is_parallel {
            // All clusters print during such a test. Its own one has the test's name, or stops when the test fails.
            true => free
                .filter(|(name, named)| test.is(name) || named.last_line < test.end)
                .min_by_key(|(name, named)| (!test.is(name), named.last_line.abs_diff(line))),
            false => free.find(|(name, _)| test.clusters.contains(*name)),
        };
        found.map(|(_, named)| named)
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
        outer.failing = None;
    } else if let Some(last) = inner.iter_mut().rfind(|test| test.has_rows()) {
        last.failing = outer.failing.take();
    }
}
