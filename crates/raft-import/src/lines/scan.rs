//! Finds the lines of a trace in a line of output: alone, after a prefix, or inside the JSON of a logger.

use super::error::LineError;
use super::json::{Object, text};
use super::line::{Line, LogPart, Logged, WithoutRole};
use super::{etcd_format, simple_format};

/// Loggers wrap a line at most so often.
const DEEPEST: u8 = 4;

/// What a line of output contains.
pub(crate) enum Item<'i, 'a> {
    /// A line of a trace, and the object that it was read from.
    Line(&'i Line<'a>, &'i Object<'a>),
    /// The beginning of a line of a trace. Its other fields are unknown.
    Beginning(&'i Line<'a>, &'i Object<'a>),
    /// Entries that belong to the next line of a process.
    LogPart(LogPart<'a>),
    /// A message of a logger that has a server and a term. It may be meant as a line of a trace.
    WithoutRole(WithoutRole<'a>),
    /// Something that only looks like a line of a trace.
    Broken(LineError),
    /// What stands before the first line of a trace. Some test programs print the name of a test without a line end.
    Prefix(&'i str),
}

type Each<'e> = &'e mut dyn FnMut(Item<'_, '_>);

/// Calls `each` for everything in a line. Returns whether there was anything.
pub(crate) fn scan(line: &str, each: Each) -> bool {
    Scan { each, found: 0 }.text(line, 0)
}

struct Scan<'e> {
    each: Each<'e>,
    found: usize,
}

impl Scan<'_> {
    fn report(&mut self, item: Item) {
        self.found += 1;
        (self.each)(item);
    }

    fn report_after(&mut self, prefix: Option<&str>, item: Item) {
        prefix
            .into_iter()
            .for_each(|text| self.report(Item::Prefix(text)));
        self.report(item);
    }

    fn text(&mut self, line: &str, depth: u8) -> bool {
        let (mut rest, found_before) = (line, self.found);
        let mut names_fields = None;
        while let Some(start) = rest.find('{') {
            let (before, from_brace) = rest.split_at(start);
            if let Some((quoted, after)) = quoted_at(rest, start).filter(|_| depth < DEEPEST) {
                self.text(&quoted, depth + 1);
                rest = after;
                continue;
            }
            let mut values = serde_json::Deserializer::from_str(from_brace).into_iter::<Object>();
            let end = match values.next() {
                Some(Ok(object)) => {
                    let prefix = (self.found == 0 && start > 0).then_some(before);
                    self.object(&object, prefix, depth);
                    values.byte_offset()
                }
                Some(Err(error)) => {
                    let is_meant = *names_fields.get_or_insert_with(|| names_fields_of_a_trace(line));
                    match is_meant.then(|| error_in(from_brace)).flatten() {
                        Some(why) => {
                            self.cut_off(from_brace, why);
                            break;
                        }
                        None if error.is_eof() => break,
                        None => after(from_brace, error.column()),
                    }
                }
                None => break,
            };
            rest = &from_brace[end..];
        }
        self.found > found_before
    }

    fn object(&mut self, object: &Object, prefix: Option<&str>, depth: u8) {
        let read = read(object);
        if let Some(part) = matches!(read, Ok(None))
            .then(|| simple_format::log_part(object))
            .flatten()
        {
            return self.report_after(prefix, Item::LogPart(part));
        }
        match read {
            Ok(Some(line)) => self.report_after(prefix, Item::Line(&line, object)),
            _ if self.inside(object, depth + 1) => {}
            Err(why) => self.report(Item::Broken(why)),
            // It is not counted, so it can still explain a failure.
            Ok(None) => simple_format::without_role(object)
                .into_iter()
                .for_each(|line| (self.each)(Item::WithoutRole(line))),
        }
    }

    /// Looks into the strings, groups and lists of an object that is no line of a trace itself.
    fn inside(&mut self, outer: &Object, depth: u8) -> bool {
        let found_before = self.found;
        let values = outer.0.iter().map(|field| field.value);
        for value in values.filter(|value| depth <= DEEPEST && value.contains('{')) {
            if value.starts_with('"') {
                self.text(&text(value), depth);
                continue;
            }
            let one = serde_json::from_str(value).map(|group| vec![group]);
            let groups: Vec<Object> = one.or_else(|_| serde_json::from_str(value)).unwrap_or_default();
            groups
                .into_iter()
                .for_each(|group| self.group(group, outer, depth));
        }
        self.found > found_before
    }

    fn group<'a>(&mut self, mut group: Object<'a>, outer: &Object<'a>, depth: u8) {
        let mut line = read(&group);
        if matches!(line, Ok(Some(_)) | Err(LineError::NoServer)) {
            // A logger often has the server, the process or the cluster in each of its lines.
            let names = ["s", "server", "me", "node", "nodeid", "process", "cluster"];
            let shared = outer.0.iter().filter(|field| names.contains(&&*field.name));
            let is_named = line.is_ok();
            let shared = shared.filter(|field| !is_named || ["process", "cluster"].contains(&&*field.name));
            group.0.extend(shared.cloned());
            line = read(&group);
        }
        match line {
            Ok(Some(line)) => self.report(Item::Line(&line, &group)),
            // The arguments of a call also have a term and a server.
            Ok(None) | Err(LineError::NoServer | LineError::NoTerm | LineError::NoRole) => {
                self.inside(&group, depth + 1);
            }
            Err(why) => self.report(Item::Broken(why)),
        }
    }

    /// Reports an object that does not end, and the state in its first fields.
    fn cut_off(&mut self, text: &str, why: LineError) {
        self.report(Item::Broken(why));
        let object = Object::beginning(text);
        if let Ok(Some(mut line)) = simple_format::read(&object)
            && let Some(state) = &mut line.state
        {
            // The rest may have said where the log begins.
            state.log = Logged::Unreadable;
            (line.field_error, line.message, line.service) = (None, None, None);
            self.report(Item::Beginning(&line, &object));
        }
    }
}

/// Reads a line of a trace. `None` if the object is none.
fn read<'a>(object: &Object<'a>) -> Result<Option<Line<'a>>, LineError> {
    etcd_format::read(object).map_or_else(|| simple_format::read(object), |line| line.map(Some))
}

/// If the brace at this position stands in a quoted text, as in `msg="{\"s\":1}"`: that text, and what follows it.
fn quoted_at(line: &str, brace: usize) -> Option<(String, &str)> {
    line[brace..].strip_prefix("{\\\"")?;
    let from_quote = &line[line[..brace].rfind('"')?..];
    let mut values = serde_json::Deserializer::from_str(from_quote).into_iter::<String>();
    let quoted = values.next()?.ok()?;
    Some((quoted, &from_quote[values.byte_offset()..]))
}

/// Whether a text that is no JSON was probably meant to be a line of a trace.
fn names_fields_of_a_trace(text: &str) -> bool {
    let names = ["term", "Term", "role", "currentTerm", "current_term", "nid"];
    let quoted = |(open, close)| move |name: &&str| text.contains(&format!("{open}{name}{close}"));
    let quotes = [("\"", "\""), ("'", "'"), ("\"", "\\\"")];
    let begins_like_one = text.trim_start().starts_with("{\"s\":");
    begins_like_one || quotes.into_iter().any(|quotes| names.iter().any(quoted(quotes)))
}

/// What is wrong with such a text, if it begins like an object.
fn error_in(text: &str) -> Option<LineError> {
    match text[1..].trim_start().chars().next()? {
        '\'' => Some(LineError::SingleQuotes),
        '"' | '\\' => Some(LineError::Incomplete),
        _ => None,
    }
}

/// The end of the part of a text in which the error at this column has been found.
fn after(text: &str, column: usize) -> usize {
    let end = column.saturating_sub(1).max(1);
    (end..text.len())
        .find(|end| text.is_char_boundary(*end))
        .unwrap_or(text.len())
}
