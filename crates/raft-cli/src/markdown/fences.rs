//! Finds the code fences that `blocks.rs` leaves: those with another label, and those inside a site generator's own markup.
//!
//! A standard parser takes the content of an admonition, a tab or a component for code or HTML, so this module reads the lines itself.

use super::blocks::{Block, front_matter};
use std::ops::Range;

const COMMENTS: [(&str, &str); 2] = [("<!--", "-->"), ("{/*", "*/}")];

/// Directives that contain code. All others, such as `{note}`, contain Markdown.
const CODE_DIRECTIVES: [&str; 4] = ["code", "code-block", "code-cell", "sourcecode"];

pub(super) struct Fence<'a> {
    /// Where its first backtick or tilde is in the file.
    pub(super) start: usize,
    /// What follows the opening marker.
    pub(super) info: &'a str,
    pub(super) text: String,
    marker: &'a str,
    /// What precedes the marker: indentation, a bullet, or the `>` of a quotation.
    margin: &'a str,
}

#[derive(Default)]
pub(super) struct Scan<'a> {
    pub(super) fences: Vec<Fence<'a>>,
    /// The lines outside code, comments and front matter.
    pub(super) prose: Vec<Range<usize>>,
}

pub(super) fn scan<'a>(file: &'a str, known: &[Block]) -> Scan<'a> {
    let mut scan = Scan::default();
    let mut directives: Vec<Fence> = Vec::new();
    let mut at = front_matter(file);
    while let Some(line) = file[at..].split_inclusive('\n').next() {
        let range = at..at + line.len();
        at = range.end;
        if let Some(block) = known.iter().find(|block| range.contains(&block.range.start)) {
            at = at.max(block.range.end);
        } else if let Some((_, end)) = COMMENTS
            .iter()
            .find(|(start, _)| without_margin(line).starts_with(start))
        {
            at = file[range.start..]
                .find(end)
                .map_or(at, |offset| range.start + offset + end.len());
        } else if directives.last().is_some_and(|directive| directive.ends_at(line)) {
            directives.pop();
        } else if let Some(mut fence) = Fence::opened_by(line, range.start) {
            if fence.contains_markdown() {
                directives.push(fence);
            } else {
                at += fence.read_text(&file[at..]);
                scan.fences.push(fence);
            }
        } else {
            scan.prose.push(range);
        }
    }
    scan
}

impl<'a> Fence<'a> {
    fn opened_by(line: &'a str, line_start: usize) -> Option<Self> {
        let rest = line.trim_start_matches(|c: char| c.is_ascii_digit() || " \t>-*+.):".contains(c));
        let info = rest.trim_start_matches(['`', '~']);
        let (margin, marker) = (line.strip_suffix(rest)?, rest.strip_suffix(info)?);
        (marker.len() >= 3 && !info.contains('`')).then(|| Fence {
            start: line_start + margin.len(),
            info: info.trim(),
            text: String::new(),
            marker,
            margin,
        })
    }

    /// The `raft` of `{raft}`, `{#id .raft}`, `raft{1,3}` or `{code-block} raft`. An attribute such as `title="x"` is no language.
    pub(super) fn language(&self) -> Option<&'a str> {
        let mut words = self.info.split(|c: char| c.is_whitespace() || "{},:".contains(c));
        let first = words
            .find(|word| !word.is_empty() && !word.starts_with('#') && !CODE_DIRECTIVES.contains(word))?;
        let name = first.trim_start_matches('.').trim_end_matches('=');
        (name.starts_with(char::is_alphabetic) && !name.contains('=')).then_some(name)
    }

    pub(super) fn is_raft(&self) -> bool {
        self.language()
            .is_some_and(|name| name.eq_ignore_ascii_case("raft"))
    }

    fn contains_markdown(&self) -> bool {
        !self.is_raft()
            && self
                .language()
                .is_some_and(|name| self.info.starts_with(&format!("{{{name}}}")))
    }

    fn ends_at(&self, line: &str) -> bool {
        let rest = without_margin(line);
        // A marker that is indented by four more spaces is part of the text.
        line.len() - rest.len() < self.margin.len() + 4
            && rest.starts_with(self.marker)
            && rest.trim_start_matches(['`', '~']).trim().is_empty()
    }

    /// Reads the lines after the opening marker. Returns their length in the file, with the closing marker.
    fn read_text(&mut self, rest: &str) -> usize {
        let mut length = 0;
        let mut is_option = self.info.starts_with('{');
        for line in rest.split_inclusive('\n') {
            if self.margin.contains('>') && !line.trim_start().starts_with('>') {
                break;
            }
            length += line.len();
            if self.ends_at(line) {
                break;
            }
            let margin = line.len() - without_margin(line).len();
            let content = &line[margin.min(self.margin.len())..];
            // A directive can begin with options, such as `:caption: Failover`.
            is_option &= content.starts_with(':');
            if !is_option {
                self.text += content.trim_end();
            }
            self.text.push('\n');
        }
        length
    }
}

/// A line without its indentation, and without the `>` of quotations.
pub(super) fn without_margin(line: &str) -> &str {
    line.trim_start_matches([' ', '\t', '>'])
}
