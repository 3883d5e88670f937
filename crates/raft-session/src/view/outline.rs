//! The outline of a text, as the page gets it. [`raft_scenario::Outline`] describes the fields. Offsets count UTF-16 code units.

use super::frame::ParseErrorFrame;
use super::line_warning::LineWarning;
use raft_scenario::{Outline, Statement, StatementKind, TextRange, WordKind};
use raft_trace::Protocol;
use serde::Serialize;

/// The structure of a text, which may be invalid.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Outline"))]
pub struct OutlineFrame {
    statements: Vec<StatementFrame>,
    comments: Vec<WordFrame>,
    /// The names of a line such as `servers A B C`.
    names: Vec<String>,
    protocol: Protocol,
    /// At most one for each statement. The first is the one that opening the text throws.
    errors: Vec<ParseErrorFrame>,
    /// Those that need no run.
    warnings: Vec<LineWarning>,
}

/// A line of the language. A line of the text can have several.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Statement"))]
pub(super) struct StatementFrame {
    from: u32,
    to: u32,
    /// Where the `;`, the comment or the end of the line follows it.
    limit: u32,
    /// From 1.
    line: u32,
    /// A `setting` applies from the start, and a `command` has a time. Among steps, `expect` is a step too.
    #[cfg_attr(
        test,
        ts(type = "'header' | 'setting' | 'command' | 'step' | 'case' | 'expectation' | 'unknown'")
    )]
    kind: &'static str,
    /// Its main word in the canonical spelling: `crash` for `@1s Crash S1`. Empty if it has none.
    keyword: &'static str,
    /// What it sets, if a later statement can set the same: `seed`, `fsync S1`.
    subject: Option<String>,
    /// How many lines of the canonical text it stands for.
    canonical_lines: u32,
    /// The earliest time of a command, or the time of an expectation.
    at_us: Option<u64>,
    /// Its positions in the scenario's `script`, if it has a time.
    commands: Vec<usize>,
    /// Its position in the scenario's `steps`, if the scenario plays its case.
    step: Option<usize>,
    /// The position of the case that it begins or belongs to. `null` above the first one.
    case: Option<usize>,
    words: Vec<WordFrame>,
    /// The position of the first word after the time or `try`.
    body: usize,
}

/// A word, or a comment.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Word"))]
pub(super) struct WordFrame {
    from: u32,
    to: u32,
    #[cfg_attr(
        test,
        ts(type = "'keyword' | 'time' | 'name' | 'number' | 'text' | 'other' | 'comment'")
    )]
    kind: &'static str,
}

impl From<&Outline> for OutlineFrame {
    fn from(outline: &Outline) -> OutlineFrame {
        OutlineFrame {
            statements: outline.statements.iter().map(statement).collect(),
            comments: outline
                .comments
                .iter()
                .map(|range| word(*range, "comment"))
                .collect(),
            names: outline.names.clone(),
            protocol: outline.protocol,
            errors: outline.errors.iter().map(ParseErrorFrame::from).collect(),
            warnings: outline.warnings.iter().map(LineWarning::from).collect(),
        }
    }
}

fn statement(statement: &Statement) -> StatementFrame {
    let words = statement.words.iter().map(|one| {
        let kind = match one.kind {
            WordKind::Keyword => "keyword",
            WordKind::Time => "time",
            WordKind::Name => "name",
            WordKind::Number => "number",
            WordKind::Text => "text",
            WordKind::Other => "other",
        };
        word(one.range, kind)
    });
    StatementFrame {
        from: statement.range.from,
        to: statement.range.to,
        limit: statement.limit,
        line: statement.line,
        kind: match statement.kind {
            StatementKind::Header => "header",
            StatementKind::Setting => "setting",
            StatementKind::Command => "command",
            StatementKind::Step => "step",
            StatementKind::Case => "case",
            StatementKind::Expectation => "expectation",
            StatementKind::Unknown => "unknown",
        },
        keyword: statement.keyword,
        subject: statement.subject.clone(),
        canonical_lines: statement.canonical_lines,
        at_us: statement.at.map(|at| at.0),
        commands: statement.commands.clone(),
        step: statement.step,
        case: statement.case,
        words: words.collect(),
        body: statement.body,
    }
}

fn word(TextRange { from, to }: TextRange, kind: &'static str) -> WordFrame {
    WordFrame { from, to, kind }
}
