//! The scenarios of a post, for `raft check`. The rules follow `www/embed/markdown-blocks.ts`, which decides what a page draws.

use super::blocks::{self, line_number};
use super::fences::{self, without_margin};
use crate::picture::Figure;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};
use raft_scenario::Scenario;
use std::ops::Range;

/// How a line begins if the indented lines below it are Markdown, and not code: admonitions, tabs, definitions, components and shortcodes.
const CONTAINERS: [&str; 8] = ["!!!", "???", "=== ", "===+", "===!", ":", "<", "{"];

pub(crate) enum PostBlock {
    /// Empty lines before the text give it the line numbers of the file.
    Drawn(String),
    /// The reason, as it follows the word "because".
    Skipped(String),
}

/// Everything in a Markdown file that looks like a scenario, in order, each with the line of its block.
pub(crate) fn scenarios_in(file: &str) -> Result<Vec<(usize, PostBlock)>, String> {
    let line_at = |at| line_number(file, at);
    let skipped = |at, why: &str| (line_at(at), PostBlock::Skipped(why.into()));
    let standard = blocks::find(file);
    let others = fences::scan(file, &standard.all);
    let indented = indented_code(file);
    let code_around = |at: usize| indented.iter().find(|code| code.contains(&at));

    let mut all = Vec::new();
    for block in &standard.all {
        let line = line_at(block.range.start);
        all.push((line, classify(&block.text, line)?));
    }
    for (at, missing) in standard.unpaired {
        all.push(skipped(at, &format!("it lacks {missing}")));
    }
    for fence in others.fences {
        if !fence.is_raft() && !has_header(&fence.text) {
            continue;
        }
        if code_around(fence.start).is_some() {
            all.push(skipped(
                fence.start,
                "its fence is indented, so Markdown shows it as text",
            ));
        } else if !fence.is_raft() && fence.language().is_some() {
            all.push(skipped(fence.start, "it is labelled as another language"));
        } else {
            let line = line_at(fence.start);
            all.push((line, classify(&fence.text, line)?));
        }
    }
    for range in others.prose {
        let after_tags = file[range.clone()].rsplit('>').next().unwrap_or_default();
        if !has_header(after_tags) {
            continue;
        }
        let code = code_around(range.end - 1).cloned().unwrap_or_default();
        let lines: Vec<&str> = file[code.clone()].lines().map(without_margin).collect();
        let text = lines.join("\n");
        if has_header(&text) {
            let line = line_at(code.start);
            all.push((line, classify(&text, line - 1)?));
        } else {
            all.push(skipped(range.start, "it is not in a fenced code block"));
        }
    }
    all.sort_by_key(|(line, _)| *line);
    all.dedup_by_key(|(line, _)| *line);
    Ok(all)
}

fn classify(text: &str, lines_before: usize) -> Result<PostBlock, String> {
    let has_ellipsis = ["…", "...", "[…]", "[...]"]
        .iter()
        .any(|end| text.trim_end().ends_with(end));
    Ok(if Figure::of_block(text)?.is_none() {
        PostBlock::Skipped("it has `#| figure: false`".into())
    } else if has_ellipsis && Scenario::parse(text).is_err() {
        PostBlock::Skipped("it ends with an ellipsis, like an excerpt".into())
    } else {
        PostBlock::Drawn("\n".repeat(lines_before) + text)
    })
}

/// Whether a text begins with `raft 1` or another version, after any comments.
fn has_header(text: &str) -> bool {
    let mut statements = text
        .lines()
        .map(|line| line.split('#').next().unwrap_or_default().trim());
    let first = statements.find(|line| !line.is_empty()).unwrap_or_default();
    first
        .strip_prefix("raft ")
        .is_some_and(|version| version.bytes().all(|byte| byte.is_ascii_digit()))
}

/// The code blocks that have indentation instead of a fence.
fn indented_code(file: &str) -> Vec<Range<usize>> {
    let mut all = Vec::new();
    for (event, range) in Parser::new_ext(file, Options::ENABLE_FOOTNOTES).into_offset_iter() {
        if event == Event::Start(Tag::CodeBlock(CodeBlockKind::Indented))
            && !is_in_container(file, range.start)
        {
            all.push(range);
        }
    }
    all
}

/// Whether one of the less indented lines that lead to this position opens a container.
fn is_in_container(file: &str, at: usize) -> bool {
    let mut lines = file[..at].rsplit('\n');
    let mut depth = lines.next().unwrap_or_default().len();
    for line in lines {
        let content = without_margin(line);
        let margin = line.len() - content.len();
        if content.trim().is_empty() || margin >= depth {
            continue;
        }
        let is_closed = content.starts_with("</") || content.starts_with("<!--");
        if !is_closed && CONTAINERS.iter().any(|start| content.starts_with(start)) {
            return true;
        }
        if margin == 0 {
            break;
        }
        depth = margin;
    }
    false
}
