//! What a program prints when it fails.

use super::goroutines::Goroutines;
use super::json::cut;
use serde::Serialize;
use std::collections::VecDeque;
use std::mem;

/// Of the output before a failure, so many messages of the test are kept, and so many other lines.
const MESSAGES_BEFORE: usize = 10;
const OTHERS_BEFORE: usize = 3;

/// A failure begins with at most so many lines. That is enough for the stack of an exception.
const MOST_LINES: usize = 40;

/// Of the lines after those, the last ones are kept that come from the test or tell of a failure.
const MOST_LATER: usize = 10;

/// So many characters of a line are kept.
const LONGEST: usize = 400;

/// A test that failed, or a program that crashed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FailedTest {
    /// The test, if the output names it.
    pub test: Option<String>,
    /// The position of the file among those that are read.
    #[serde(skip)]
    pub file: usize,
    /// The line that tells of it.
    pub line: u32,
    /// What the program printed there.
    pub output: Vec<String>,
}

/// How a line tells of a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Alert {
    /// The result of a test, or of all tests. The reason has come before.
    Result,
    /// The test says what is wrong.
    Complaint,
    /// A panic, an exception or a timeout.
    Crash,
    /// A data race. The test goes on, and may fail for another reason too.
    Race,
}

/// A failure, and what its output shows.
#[derive(Clone, Debug)]
pub(crate) struct ExplainedFailure {
    pub(crate) test: FailedTest,
    /// Whether the program crashed or hung.
    pub(crate) is_crash: bool,
    /// Whether a panic or `log.Fatal` stopped the program, as opposed to a test that gave up waiting.
    pub(crate) is_abrupt: bool,
    /// What the stacks show.
    pub(crate) observations: Vec<String>,
}

impl ExplainedFailure {
    /// Whether the tester of MIT 6.5840 has rejected an entry or a snapshot that a server applied.
    pub(crate) fn is_apply_error(&self) -> bool {
        let mut lines = self.test.output.iter();
        lines.any(|line| line.contains("apply error") || line.contains("apply out of order"))
    }

    /// How long the test ran, in µs, according to `--- FAIL: TestBackup (9.00s)`.
    pub(crate) fn duration(&self) -> Option<u64> {
        let result = self.test.output.iter().find(|line| line.contains("--- FAIL:"))?;
        let seconds = result.rsplit_once('(')?.1.trim_end().strip_suffix("s)")?;
        let (whole, fraction) = seconds.split_once('.').unwrap_or((seconds, ""));
        format!("{whole}{fraction:0<6.6}").parse().ok()
    }
}

/// A failure whose output goes on.
#[derive(Debug, Default)]
pub(super) struct Failing {
    /// The line at which the test failed.
    line: u32,
    /// Whether only a data race has happened so far.
    only_races: bool,
    /// Whether the report of a data race has begun, and not ended.
    is_in_race: bool,
    has_race: bool,
    is_crash: bool,
    is_abrupt: bool,
    first: Vec<String>,
    later: VecDeque<String>,
    is_cut: bool,
    goroutines: Goroutines,
    /// How many of the first lines came before the first stack.
    before_stacks: Option<usize>,
}

impl Failing {
    /// Adds a line that follows. `alert` says whether it tells of a failure itself.
    pub(super) fn add(&mut self, number: u32, line: &str, alert: Option<Alert>) {
        if alert.is_none() && self.goroutines.add(line) {
            self.before_stacks.get_or_insert(self.first.len());
            return;
        }
        let is_of_test = is_message(line) && !line.trim_start().starts_with("testing.go:");
        let has_reason = matches!(alert, Some(Alert::Complaint | Alert::Crash));
        if self.only_races && (is_of_test || has_reason) {
            (self.line, self.only_races) = (number, !has_reason);
        }
        let repeats_race = alert == Some(Alert::Race) && mem::replace(&mut self.has_race, true);
        self.is_in_race |= alert == Some(Alert::Race);
        if alert == Some(Alert::Crash) {
            self.is_crash = true;
            self.is_abrupt |= line.starts_with("panic: ") && !line.contains("timed out");
            self.goroutines.crash();
        } else if self.is_in_race && line.starts_with("====") {
            self.is_in_race = false;
            return self.goroutines.close();
        }
        // After the report of a data race, the program prints as before.
        if repeats_race || self.only_races && !self.is_in_race && alert.is_none() && !is_message(line) {
            return;
        }
        if self.first.len() < MOST_LINES {
            return self.first.push(cut(line, LONGEST));
        }
        self.is_cut = true;
        if alert.is_some() || is_message(line) {
            keep_last(&mut self.later, cut(line, LONGEST), MOST_LATER);
        }
    }

    /// Ends the output of the test with this name.
    pub(super) fn finish(self, test: Option<String>) -> ExplainedFailure {
        let (stacks, observations) = self.goroutines.finish();
        let mut output = self.first;
        output.extend(self.is_cut.then(|| "…".into()));
        output.extend(self.later);
        let place = self.before_stacks.filter(|place| *place < MOST_LINES);
        let place = place.unwrap_or(output.len());
        output.splice(place..place, stacks);
        ExplainedFailure {
            test: FailedTest {
                test,
                file: 0,
                line: self.line,
                output,
            },
            is_crash: self.is_crash,
            is_abrupt: self.is_abrupt,
            observations,
        }
    }
}

fn keep_last<T>(items: &mut VecDeque<T>, item: T, most: usize) {
    if items.len() == most {
        items.pop_front();
    }
    items.push_back(item);
}

/// The latest lines of a test that are no trace. They may say why it fails.
#[derive(Debug, Default)]
pub(crate) struct Recent {
    messages: VecDeque<(u32, String)>,
    others: VecDeque<(u32, String)>,
}

impl Recent {
    pub(crate) fn add(&mut self, number: u32, line: &str) {
        let (lines, most) = match is_message(line) {
            true => (&mut self.messages, MESSAGES_BEFORE),
            false => (&mut self.others, OTHERS_BEFORE),
        };
        keep_last(lines, (number, cut(line, LONGEST)), most);
    }

    /// The failure that this line tells of. If the line is only a result, the test failed at its last message.
    pub(super) fn fail(&mut self, number: u32, line: &str, alert: Alert) -> Failing {
        let last_message = self.messages.back().filter(|_| alert == Alert::Result);
        // `log.Fatal` prints the reason and exits, so `go test` reports the exit in the next line.
        let is_exit = line == "exit status 1" || line.starts_with("FAIL\t");
        let fatal = self
            .others
            .back()
            .filter(|(last, text)| is_exit && last + 1 == number && is_go_log(text));
        let is_abrupt = fatal.is_some();
        let moment = last_message.or(fatal).map_or(number, |(number, _)| *number);
        let mut before: Vec<_> = self.messages.drain(..).chain(self.others.drain(..)).collect();
        before.sort();
        let mut failing = Failing {
            line: moment,
            is_abrupt,
            only_races: alert == Alert::Race,
            first: before.into_iter().map(|(_, line)| line).collect(),
            ..Failing::default()
        };
        failing.add(number, line, Some(alert));
        failing
    }
}

/// Whether a test of Go has printed the line: `    raft_test.go:10: no agreement`.
pub(crate) fn is_message(line: &str) -> bool {
    let is_place = |word: &str| word.ends_with(':') && word.contains(".go:");
    line.starts_with([' ', '\t']) && line.split_whitespace().next().is_some_and(is_place)
}

/// Whether Go's `log` package has printed the line: `2026/01/01 10:00:00 apply error`.
fn is_go_log(line: &str) -> bool {
    matches!(line.as_bytes(), [b'2', _, _, _, b'/', _, _, b'/', _, _, b' ', ..])
}
