//! Finds the scenarios in a Markdown file.

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use raft_scenario::Scenario;
use std::ops::Range;

/// The comments around a picture. The first one keeps the scenario, so that it can be edited and drawn again.
const START: &str = "<!-- raft";
const END: &str = "<!-- /raft -->";

/// The scenarios of a Markdown file.
pub(super) struct Blocks {
    /// In the order of the file.
    pub(super) all: Vec<Block>,
    /// Where a comment lacks its counterpart, and which one is missing.
    pub(super) unpaired: Vec<(usize, &'static str)>,
}

/// A scenario in a Markdown file: a block of code, or the comment that an earlier run of the command has made from it.
pub(super) struct Block {
    /// The block of code, or the comment.
    pub(super) range: Range<usize>,
    /// What lies between the two comments, apart from other blocks: the picture, and whatever the author has added. Empty for a block of code.
    pub(super) body: Vec<Range<usize>>,
    /// What follows the word `raft`.
    pub(super) flags: String,
    pub(super) text: String,
    /// Where each line of `text` begins in the file.
    lines: Vec<usize>,
}

impl Block {
    /// The line and the column in the file, from 1, of a position in `text`.
    pub(super) fn place(&self, file: &str, line: u32, column: u32) -> (usize, usize) {
        let start = self.lines.get(line as usize - 1).or(self.lines.last());
        let start = *start.unwrap_or(&self.range.start);
        let column = line_before(file, start).chars().count() + column as usize;
        (line_number(file, start), column)
    }

    /// What replaces a block of code.
    pub(super) fn with_picture(&self, file: &str, picture: &str) -> String {
        let start = format!("{START} {}", escape(&self.flags));
        let (start, text) = (start.trim_end(), escape(self.text.trim_end()));
        self.indented(file, &format!("{start}\n{text}\n-->\n\n{picture}\n\n{END}"))
    }

    /// Lines for the place of this block. Inside a list or a quotation, each begins like the block's first line.
    pub(super) fn indented(&self, file: &str, text: &str) -> String {
        let indentation: String = line_before(file, self.range.start)
            .chars()
            .map(|sign| if matches!(sign, '>' | '\t') { sign } else { ' ' })
            .collect();
        let line_end = if file[self.range.clone()].contains("\r\n") {
            "\r\n"
        } else {
            "\n"
        };
        let mut lines = text.lines();
        let mut indented = lines.next().unwrap_or_default().to_string();
        for line in lines {
            indented += line_end;
            indented += if line.is_empty() {
                indentation.trim_end()
            } else {
                &indentation
            };
            indented += line;
        }
        indented
    }

    fn new(range: Range<usize>, flags: &str) -> Block {
        Block {
            range,
            body: Vec::new(),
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
}

/// The line of a position in a file, from 1.
pub(super) fn line_number(file: &str, at: usize) -> usize {
    file[..at].matches('\n').count() + 1
}

fn line_before(file: &str, at: usize) -> &str {
    file[..at].rsplit('\n').next().unwrap_or_default()
}

/// Comments are found in the text, not by the parser: a tag or a word that the author puts before one changes how Markdown reads it.
pub(super) fn find(file: &str) -> Blocks {
    let (mut all, verbatim) = code_blocks(file);
    let mut unpaired = Vec::new();
    // An author can put a new block between the comments of another one.
    let mut open: Vec<Block> = Vec::new();
    let mut read = 0;
    for (at, _) in file.match_indices("<!--") {
        let around = verbatim.get(verbatim.partition_point(|range| range.end <= at));
        if at < read || around.is_some_and(|range| range.contains(&at)) {
            continue;
        }
        let started = kept_scenario(file, at);
        if started.is_none() && !is_end(file, at) {
            continue;
        }
        if let Some(block) = open.last_mut() {
            block.body.push(read..at);
        }
        if let Some(block) = started {
            read = block.range.end;
            open.push(block);
        } else {
            read = at + END.len();
            match open.pop() {
                Some(block) => all.push(block),
                None => unpaired.push((at, "a comment with its scenario")),
            }
        }
    }
    unpaired.extend(open.iter().map(|block| (block.range.start, END)));
    all.sort_by_key(|block| block.range.start);
    Blocks { all, unpaired }
}

/// The parser reports no inline code on a line that begins with a comment, so this looks for backticks itself.
fn is_end(file: &str, at: usize) -> bool {
    let is_quoted = |after: &str| file[..at].ends_with('`') && after.starts_with('`');
    file[at..]
        .strip_prefix(END)
        .is_some_and(|after| !is_quoted(after))
}

/// The blocks of code with a scenario, and the ranges of all code and front matter, where a comment is only text.
fn code_blocks(file: &str) -> (Vec<Block>, Vec<Range<usize>>) {
    let (mut found, mut verbatim) = (Vec::new(), Vec::new());
    let mut open: Option<Block> = None;
    let body = front_matter(file);
    verbatim.push(0..body);
    for (event, range) in Parser::new_ext(&file[body..], Options::ENABLE_FOOTNOTES).into_offset_iter() {
        let range = body + range.start..body + range.end;
        match event {
            Event::Start(Tag::CodeBlock(kind)) => {
                if let CodeBlockKind::Fenced(info) = kind {
                    let end = range.start + file[range.clone()].trim_end().len();
                    open = flags_of(&info).map(|flags| Block::new(range.start..end, flags));
                }
                verbatim.push(range);
            }
            Event::Code(_) => verbatim.push(range),
            Event::Text(text) => {
                if let Some(block) = &mut open {
                    block.push(&text, range.start);
                }
            }
            Event::End(TagEnd::CodeBlock) => found.extend(open.take()),
            _ => {}
        }
    }
    (found, verbatim)
}

/// The length of the front matter. With these options, the parser would also take the text between two rules for metadata.
pub(super) fn front_matter(file: &str) -> usize {
    let options =
        Options::ENABLE_YAML_STYLE_METADATA_BLOCKS | Options::ENABLE_PLUSES_DELIMITED_METADATA_BLOCKS;
    match Parser::new_ext(file, options).into_offset_iter().next() {
        Some((Event::Start(Tag::MetadataBlock(_)), range)) => range.end,
        _ => 0,
    }
}

/// The scenario in the comment that starts here. `None` for a comment of the author.
fn kept_scenario(file: &str, start: usize) -> Option<Block> {
    if !file[start..].starts_with(START) {
        return None;
    }
    let end = start + file[start..].find("-->")?;
    let (first, rest) = file[start..end].split_once('\n')?;
    let flags = flags_of(first.strip_prefix("<!-- ")?)?;
    let mut block = Block::new(start..end + "-->".len(), &unescape(flags));
    let margin = |line: &str| line.len() - line.trim_start_matches([' ', '\t', '>']).len();
    let indentation = margin(line_before(file, end));
    let mut at = end - rest.len();
    for line in rest.split_inclusive('\n') {
        let skipped = margin(line).min(indentation);
        block.push(&unescape(&line[skipped..]).replace("\r\n", "\n"), at + skipped);
        at += line.len();
    }
    // A scenario with a mistake must be reported, so its first line is enough.
    let has_header = block
        .text
        .lines()
        .any(|line| line.trim_start().starts_with("raft 1"));
    (has_header || Scenario::parse(&block.text).is_ok()).then_some(block)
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
