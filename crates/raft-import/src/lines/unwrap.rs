//! Puts together what a program printed as one piece: the parts that `go test -json` and Docker report, and the lines of indented JSON.

use super::json::{Object, text};
use super::split::LONGEST_LINE;
use std::borrow::Cow;
use std::mem;

/// A part of a program's output, as another program reports it.
pub(crate) struct Reported<'a> {
    /// The package that is tested. The tests of several packages run at the same time.
    pub(crate) package: Cow<'a, str>,
    /// The test that has printed it, as far as Go knows.
    pub(crate) test: Cow<'a, str>,
    pub(crate) part: Cow<'a, str>,
}

impl<'a> Reported<'a> {
    /// Reads an event of `go test -json`, or a line in a log file of Docker.
    pub(crate) fn of(line: &'a str) -> Option<Reported<'a>> {
        let starts = ["{\"Time\":", "{\"Action\":", "{\"log\":\""];
        let may_be_one = starts.iter().any(|start| line.starts_with(start)) || line.contains("\"Action\"");
        let object: Object = serde_json::from_str(may_be_one.then_some(line)?).ok()?;
        let part = match object.get("action") {
            Some("\"output\"" | "\"build-output\"") => text(object.get("output")?),
            // The output has mostly said so before.
            Some("\"fail\"") => "FAIL\n".into(),
            Some("\"run\"" | "\"pause\"" | "\"cont\"" | "\"pass\"" | "\"skip\"" | "\"start\"") => "".into(),
            _ => text(object.get("stream").and(object.get("log"))?),
        };
        let [package, test] = ["package", "test"].map(|name| object.get(name).map(text).unwrap_or_default());
        Some(Reported { package, test, part })
    }
}

/// Joins the lines of an indented object.
#[derive(Debug, Default)]
pub(crate) struct Indented {
    text: String,
    /// The number of its first line.
    number: u32,
    /// How far its first line is indented.
    margin: usize,
    /// How many braces are open.
    open: usize,
}

impl Indented {
    /// Adds a line. Calls `each` with the number and the text of every whole line or object.
    pub(crate) fn add(&mut self, number: u32, line: &str, mut each: impl FnMut(u32, &str)) {
        let inner = line.trim();
        let margin = line.len() - line.trim_start().len();
        if self.open > 0 && !self.goes_on(inner, margin) {
            self.finish(&mut each);
        }
        if self.open == 0 {
            (self.number, self.margin) = (number, margin);
            if !inner.ends_with(['{', '[', ',']) {
                return each(number, line);
            }
        }
        self.open = open_after(inner, self.open);
        self.text
            .push_str(if self.text.is_empty() { line } else { inner });
        if self.open == 0 {
            self.finish(each);
        }
    }

    /// Calls `each` for an object that has not ended.
    pub(crate) fn finish(&mut self, mut each: impl FnMut(u32, &str)) {
        self.open = 0;
        if !self.text.is_empty() {
            each(self.number, &mem::take(&mut self.text));
        }
    }

    /// Whether a line can be the next one of the object.
    fn goes_on(&self, inner: &str, margin: usize) -> bool {
        let is_value = inner.starts_with(|c: char| "\"[]}-".contains(c) || c.is_ascii_digit())
            && !inner.starts_with("--")
            || ["null", "true", "false"].contains(&inner.trim_end_matches(','));
        (is_value || inner.starts_with('{') && margin > self.margin) && self.text.len() < LONGEST_LINE
    }
}

/// How many braces are open after a line. No string of JSON contains a line end.
fn open_after(line: &str, mut open: usize) -> usize {
    let (mut bytes, mut is_quoted) = (line.bytes(), false);
    while let Some(byte) = bytes.next() {
        match byte {
            b'\\' => drop(bytes.next()),
            b'"' => is_quoted = !is_quoted,
            b'{' if !is_quoted => open += 1,
            b'}' if !is_quoted => open = open.saturating_sub(1),
            _ => {}
        }
    }
    open
}
