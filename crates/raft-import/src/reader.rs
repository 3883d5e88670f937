//! Finds the lines of traces in the output of a program, and tells the clusters in it apart.

use crate::cluster::Cluster;
use crate::error::LineError;
use crate::line::Line;
use crate::marker::Marker;
use crate::object::{Object, text};
use crate::run::Run;
use crate::{etcd, simple};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::mem;

/// Reads the lines of a program's output, in order. It skips what is no trace.
#[derive(Debug, Default)]
pub struct Reader {
    /// The number of the last line.
    number: u32,
    /// The beginning of a line that `go test -json` has not reported in full.
    part: String,
    /// The cluster of the current test.
    test: Test,
    /// Clusters that name themselves.
    named: BTreeMap<String, Test>,
    found: Found,
}

/// A line that looks like a line of a trace, but is none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokenLine {
    /// The number of the line, from 1.
    pub number: u32,
    /// What was expected.
    pub why: LineError,
}

/// What has been read.
#[derive(Debug, Default)]
struct Found {
    runs: Vec<Run>,
    broken: Vec<BrokenLine>,
}

impl Found {
    fn broken(&mut self, number: u32, why: LineError) {
        self.broken.push(BrokenLine { number, why });
    }
}

/// One cluster, and what is known about its test.
#[derive(Debug, Default)]
struct Test {
    name: Option<String>,
    /// Whether the test has said that it runs.
    runs: bool,
    cluster: Cluster,
    /// Lines of one server that starts with an empty disk, each with its number. If another server does so too, they belong to a
    /// new cluster. Otherwise the server has lost its disk.
    held: Vec<(u32, String)>,
    /// That server.
    holds: String,
}

impl Test {
    fn add(&mut self, number: u32, line: &Line, text: &str, found: &mut Found) {
        let is_held = !self.held.is_empty() && self.holds == line.server;
        let starts_anew = self.cluster.starts_anew(line);
        if is_held || starts_anew && self.held.is_empty() {
            self.holds = line.server.to_string();
            return self.held.push((number, text.into()));
        }
        if starts_anew {
            let next = self.cluster.next();
            let cluster = mem::replace(&mut self.cluster, next);
            found.runs.push(cluster.finish(self.name.clone()));
        }
        self.release(found);
        if let Err(why) = self.cluster.add(number, line) {
            found.broken(number, why);
        }
    }

    /// Gives the lines that were held to the cluster.
    fn release(&mut self, found: &mut Found) {
        for (number, text) in mem::take(&mut self.held) {
            let object: Option<Object> = serde_json::from_str(&text).ok();
            let line = object.as_ref().and_then(|object| read(object).ok().flatten());
            if let Some(Err(why)) = line.map(|line| self.cluster.add(number, &line)) {
                found.broken(number, why);
            }
        }
    }

    fn finish(mut self, found: &mut Found) {
        self.release(found);
        if !self.cluster.is_empty() {
            found.runs.push(self.cluster.finish(self.name));
        }
    }
}

impl Reader {
    /// Reads the next line.
    pub fn line(&mut self, line: &str) {
        self.number += 1;
        self.read(line);
    }

    fn read(&mut self, line: &str) {
        let (mut rest, mut is_trace) = (line, false);
        let mut names_fields = None;
        while let Some(start) = rest.find('{') {
            let before = &rest[..start];
            rest = &rest[start..];
            let mut values = serde_json::Deserializer::from_str(rest).into_iter::<Object>();
            let end = match values.next() {
                Some(Ok(object)) => {
                    let end = values.byte_offset();
                    if let Some(printed) = printed(&object) {
                        return self.read_printed(&printed);
                    }
                    match read(&object) {
                        Ok(None) => {}
                        Ok(Some(line)) => {
                            // Some test programs print the name of a test without a line end.
                            if !mem::replace(&mut is_trace, true) {
                                self.mark(before);
                            }
                            self.add(&line, &rest[..end]);
                        }
                        Err(why) => self.found.broken(self.number, why),
                    }
                    end
                }
                Some(Err(error)) => {
                    let is_meant = *names_fields.get_or_insert_with(|| names_fields_of_a_trace(line));
                    match is_meant.then(|| mistake(rest)).flatten() {
                        Some(why) => return self.found.broken(self.number, why),
                        None if error.is_eof() => break,
                        None => after(rest, error.column()),
                    }
                }
                None => break,
            };
            rest = &rest[end..];
        }
        if !is_trace {
            self.mark(line);
        }
    }

    /// The runs that have ended since the last call.
    pub fn ended(&mut self) -> Vec<Run> {
        mem::take(&mut self.found.runs)
    }

    /// The broken lines since the last call.
    pub fn broken_lines(&mut self) -> Vec<BrokenLine> {
        mem::take(&mut self.found.broken)
    }

    /// Ends the input. Then [`ended`](Reader::ended) returns the last runs.
    pub fn finish(&mut self) {
        self.end_test(None);
        for (_, test) in mem::take(&mut self.named) {
            test.finish(&mut self.found);
        }
    }

    /// Reads what `go test -json` reports as printed. A long line comes in several parts.
    fn read_printed(&mut self, part: &str) {
        self.part.push_str(part);
        if self.part.ends_with('\n') {
            let line = mem::take(&mut self.part);
            self.read(line.trim_end());
        }
    }

    fn add(&mut self, line: &Line, text: &str) {
        let test = match &line.cluster {
            None => &mut self.test,
            Some(name) => self.named.entry(name.to_string()).or_insert_with(|| Test {
                name: Some(name.to_string()),
                ..Test::default()
            }),
        };
        test.add(self.number, line, text, &mut self.found);
    }

    /// Follows the lines between the traces that say where a test begins and ends.
    fn mark(&mut self, text: &str) {
        match Marker::of(text) {
            None => {}
            Some(Marker::Begins(name)) => {
                self.end_test(None);
                self.test.name = Some(name.into());
            }
            Some(Marker::Runs(name)) => {
                if mem::replace(&mut self.test.runs, true) {
                    self.end_test(None);
                    self.test.runs = true;
                }
                self.test.name.get_or_insert_with(|| name.into());
            }
            Some(Marker::Ended(name)) => self.end_test(name),
        }
    }

    fn end_test(&mut self, name: Option<&str>) {
        let mut test = mem::take(&mut self.test);
        test.release(&mut self.found);
        self.test.cluster = test.cluster.next();
        test.name = test.name.or(name.map(Into::into));
        test.finish(&mut self.found);
    }
}

/// What a test has printed, if the object is such an event of `go test -json`.
fn printed<'a>(object: &Object<'a>) -> Option<Cow<'a, str>> {
    let printed = object.get("output")?;
    (object.get("action")? == "\"output\"").then(|| text(printed))
}

/// Reads a line of a trace. `None` if the object is none.
fn read<'a>(object: &Object<'a>) -> Result<Option<Line<'a>>, LineError> {
    etcd::read(object).map_or_else(|| simple::read(object), |line| line.map(Some))
}

/// Whether a text that is no JSON was probably meant to be a line of a trace.
fn names_fields_of_a_trace(text: &str) -> bool {
    let names = ["term", "role", "currentTerm", "nid"];
    let quoted = |quote| move |name: &&str| text.contains(&format!("{quote}{name}{quote}"));
    names.iter().any(quoted('"')) || names.iter().any(quoted('\''))
}

/// What is wrong with such a text, if it begins like an object.
fn mistake(text: &str) -> Option<LineError> {
    let single = text.starts_with("{'").then_some(LineError::SingleQuotes);
    single.or(text.starts_with("{\"").then_some(LineError::Incomplete))
}

/// The end of the part of a text in which the error at this column has been found.
fn after(text: &str, column: usize) -> usize {
    let end = column.saturating_sub(1).max(1);
    (end..text.len())
        .find(|end| text.is_char_boundary(*end))
        .unwrap_or(text.len())
}
