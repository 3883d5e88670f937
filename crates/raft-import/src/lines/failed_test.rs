//! What a program prints when it fails.

use super::json::cut;
use serde::Serialize;
use std::collections::VecDeque;

/// Of the output before a failure, so many messages of the test are kept, and so many other lines.
const MESSAGES_BEFORE: usize = 10;
const OTHERS_BEFORE: usize = 3;

/// A failure has at most so many lines. That is enough for the stack of a panic.
const MOST_LINES: usize = 40;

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

impl FailedTest {
    /// Adds a line that follows.
    pub(crate) fn add(&mut self, line: &str) {
        match self.output.len() {
            ..MOST_LINES => self.output.push(cut(line, LONGEST)),
            MOST_LINES => self.output.push("…".into()),
            _ => {}
        }
    }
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
        if lines.len() == most {
            lines.pop_front();
        }
        lines.push_back((number, cut(line, LONGEST)));
    }

    /// The failure that this line tells of. Unless it is a crash, it happened at the test's last message.
    pub(crate) fn fail(&mut self, number: u32, line: &str, is_crash: bool) -> FailedTest {
        let last_message = self.messages.back().filter(|_| !is_crash);
        let moment = last_message.map_or(number, |(number, _)| *number);
        let mut before: Vec<_> = self.messages.drain(..).chain(self.others.drain(..)).collect();
        before.sort();
        let mut failure = FailedTest {
            test: None,
            file: 0,
            line: moment,
            output: before.into_iter().map(|(_, line)| line).collect(),
        };
        failure.add(line);
        failure
    }
}

/// Whether a test of Go has printed the line: `    raft_test.go:10: no agreement`.
fn is_message(line: &str) -> bool {
    let place = line
        .split_whitespace()
        .next()
        .filter(|_| line.starts_with([' ', '\t']));
    place.is_some_and(|place| place.contains(".go:") && place.ends_with(':'))
}
