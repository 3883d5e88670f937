//! Finds the scenarios in a Markdown file.

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use std::ops::Range;

/// The comments around a picture. The first one keeps the scenario, so that it can be edited and drawn again.
const START: &str = "<!-- raft";
const END: &str = "<!-- /raft -->";

/// A scenario in a Markdown file: a block of code, or what an earlier run of the command has made from it.
pub(super) struct Block {
    /// What the picture replaces.
    pub(super) range: Range<usize>,
    /// What follows the word `raft`.
    pub(super) flags: String,
    pub(super) text: String,
    /// Where each line of `text` begins in the file.
    lines: Vec<usize>,
}

impl Block {
    /// The line of the file in which the block begins, from 1.
    pub(super) fn line(&self, file: &str) -> usize {
        file[..self.range.start].matches('\n').count() + 1
    }

    /// The line and the column in the file, from 1, of a position in `text`.
    pub(super) fn place(&self, file: &str, line: u32, column: u32) -> (usize, usize) {
        let start = self.lines.get(line as usize - 1).or(self.lines.last());
        let start = *start.unwrap_or(&self.range.start);
        let before = &file[..start];
        let line_start = before.rfind('\n').map_or(0, |end| end + 1);
        let column = before[line_start..].chars().count() + column as usize;
        (before.matches('\n').count() + 1, column)
    }

    /// The block with its picture, for the place where the block was.
    pub(super) fn with_picture(&self, file: &str, picture: &str) -> String {
        let flags = if self.flags.is_empty() { "" } else { " " };
        let text = escape(self.text.trim_end());
        let all = format!(
            "{START}{flags}{}\n{text}\n-->\n\n{picture}\n\n{END}",
            escape(&self.flags)
        );
        // Inside a list or a quotation, each line begins like the first one.
        let before = &file[..self.range.start];
        let line_start = before.rfind('\n').map_or(0, |end| end + 1);
        let indentation: String = before[line_start..]
            .chars()
            .map(|sign| if matches!(sign, '>' | '\t') { sign } else { ' ' })
            .collect();
        let line_end = if file.contains("\r\n") { "\r\n" } else { "\n" };
        let lines: Vec<String> = all
            .lines()
            .enumerate()
            .map(|(i, line)| {
                if i == 0 {
                    line.into()
                } else {
                    format!("{indentation}{line}")
                }
            })
            .map(|line| line.trim_end().to_string())
            .collect();
        lines.join(line_end)
    }
}

/// Returns the blocks of a file in their order.
pub(super) fn find(file: &str) -> Vec<Block> {
    let options = Options::ENABLE_YAML_STYLE_METADATA_BLOCKS
        | Options::ENABLE_PLUSES_DELIMITED_METADATA_BLOCKS
        | Options::ENABLE_FOOTNOTES;
    let mut found: Vec<Block> = Vec::new();
    let mut open: Option<Block> = None;
    // A comment with a scenario. If anything else than a picture and the second comment follows, it is a comment of the author.
    let mut kept: Option<Block> = None;
    let mut paragraphs = 0;
    for (event, range) in Parser::new_ext(file, options).into_offset_iter() {
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                open = flags_of(&info).map(|flags| Block::new(range, flags));
                kept = None;
            }
            Event::Start(Tag::HtmlBlock) => open = Some(Block::new(range, "")),
            Event::Start(Tag::Paragraph) if paragraphs == 0 => paragraphs += 1,
            Event::Start(Tag::Link { .. } | Tag::Image { .. }) => {}
            Event::Start(_) => kept = None,
            Event::Text(text) | Event::Html(text) => {
                if let Some(block) = &mut open {
                    block.push(&text, range.start);
                }
            }
            Event::End(TagEnd::CodeBlock) => found.extend(open.take()),
            Event::End(TagEnd::HtmlBlock) => {
                let Some(comment) = open.take() else { continue };
                let end = comment.range.end;
                let is_end = comment.text.starts_with(END);
                if let Some(mut block) = kept.take().filter(|_| is_end) {
                    block.range.end = end;
                    found.push(block);
                }
                (kept, paragraphs) = (comment.kept(), 0);
            }
            _ => {}
        }
    }
    for block in &mut found {
        block.range.end = block.range.start + file[block.range.clone()].trim_end().len();
    }
    found
}

impl Block {
    fn new(range: Range<usize>, flags: &str) -> Block {
        Block {
            range,
            flags: flags.into(),
            text: String::new(),
            lines: Vec::new(),
        }
    }

    /// Adds a text that begins at this place in the file.
    fn push(&mut self, text: &str, start: usize) {
        for (i, sign) in text.char_indices() {
            if self.text.is_empty() || self.text.ends_with('\n') {
                self.lines.push(start + i);
            }
            self.text.push(sign);
        }
    }

    /// The scenario that a comment keeps.
    fn kept(mut self) -> Option<Block> {
        let (first, rest) = self.text.split_once('\n')?;
        let flags = flags_of(first.trim_start().strip_prefix("<!-- ")?)?;
        let (text, _) = rest.rsplit_once("-->")?;
        (self.flags, self.text) = (unescape(flags), unescape(text));
        self.lines.remove(0);
        Some(self)
    }
}

/// What follows the word `raft`.
fn flags_of(info: &str) -> Option<&str> {
    let flags = info.strip_prefix("raft")?;
    (flags.is_empty() || flags.starts_with(char::is_whitespace)).then(|| flags.trim())
}

/// Nothing in a scenario may end the comment around it.
fn escape(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace("-->", "--&gt;")
        .replace("--!>", "--!&gt;")
}

fn unescape(text: &str) -> String {
    text.replace("&gt;", ">").replace("&amp;", "&")
}
