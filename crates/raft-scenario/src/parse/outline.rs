//! Makes the outline of a text from what the parser has read.

use super::corrections::{Attempts, correct};
use super::doubts::doubt;
use super::parser::Parser;
use super::split::{SplitStatement, SplitText};
use super::statements::{Errors, ReadStatement, read_whole};
use super::words::{Words, keywords};
use crate::text::plain::{Plain, in_original};
use crate::text::values;
use crate::{Outline, ParseError, Scenario, Statement, StatementKind, TextRange, TextWarning, Word, limits};
use raft_trace::WorldTime;

/// A text with more errors is no scenario, and each error costs a pass over it.
const MOST_ERRORS: usize = 100;

/// `start` is the scenario before the first line. Only the first `corrected` errors get a correction.
pub(super) fn outline(text: &str, start: &Scenario, corrected: usize) -> Outline {
    let read = read_whole(text, start.clone(), |mut parser| {
        let (split, errors) = split_text(&mut parser);
        let errors_of = |other: &str| errors_of(other, start);
        let mut attempts = Attempts::new(text, &errors_of);
        Outline {
            statements: statements(&parser, &split),
            comments: comments(&split),
            names: parser.scenario.names.clone(),
            protocol: parser.scenario.protocol,
            warnings: warnings(&split, &errors, &mut attempts),
            errors: correct(&split, errors, corrected, &mut attempts),
        }
    });
    read.unwrap_or_else(|too_long| Outline {
        statements: Vec::new(),
        comments: Vec::new(),
        names: Vec::new(),
        protocol: start.protocol,
        errors: vec![too_long],
        warnings: Vec::new(),
    })
}

/// All errors of a text, without corrections.
fn errors_of(text: &str, start: &Scenario) -> Vec<ParseError> {
    let read = read_whole(text, start.clone(), |mut parser| {
        let mut errors = Errors::up_to(MOST_ERRORS);
        parser.statements(&mut errors);
        errors
            .found
            .into_iter()
            .map(|error| in_original(text, error))
            .collect()
    });
    read.unwrap_or_else(|too_long| vec![too_long])
}

/// Parses the text. Each error comes with the position of its statement, and no statement has two.
fn split_text<'a>(parser: &mut Parser<'a>) -> (SplitText<'a>, Vec<(Option<usize>, ParseError)>) {
    let mut found = Errors::up_to(MOST_ERRORS);
    let read = parser.statements(&mut found);
    let mut errors: Vec<(Option<usize>, ParseError)> = Vec::new();
    for error in found.found {
        let position = read.partition_point(|one| (one.line, one.column) <= (error.line, error.column));
        let position = position.checked_sub(1);
        if errors.iter().all(|(other, _)| *other != position) {
            let place = errors
                .iter()
                .skip(1)
                .filter(|(other, _)| *other < position)
                .count()
                + 1;
            errors.insert(
                place.min(errors.len()),
                (position, in_original(parser.plain.original, error)),
            );
        }
    }
    let (names, keywords) = (parser.cursor.names, keywords());
    let split = |read: ReadStatement<'a>| SplitStatement {
        words: Words::of(read.text, names, &keywords),
        read,
    };
    let statements = read.into_iter().map(split).collect();
    (SplitText::new(parser, statements), errors)
}

fn statements(parser: &Parser<'_>, split: &SplitText<'_>) -> Vec<Statement> {
    let plain = split.plain;
    let mut all: Vec<Statement> = split
        .statements
        .iter()
        .map(|one| statement(parser, split, one))
        .collect();
    for (position, time) in parser.command_times.iter().enumerate() {
        let is_before =
            |one: &SplitStatement<'_>| plain.offset_of(one.read.text) <= plain.offset_of(time.text);
        let statement = &mut all[split.statements.partition_point(is_before) - 1];
        statement.commands.push(position);
        statement.canonical_lines = statement.commands.len() as u32;
    }
    all
}

fn statement(parser: &Parser<'_>, split: &SplitText<'_>, one: &SplitStatement<'_>) -> Statement {
    let SplitStatement { read, words } = one;
    let kind = match words.keyword {
        _ if words.time.is_some() => StatementKind::Command,
        "" => StatementKind::Unknown,
        "case" => StatementKind::Case,
        "set" | "off" | "on" if read.is_header => StatementKind::Setting,
        keyword if read.is_header || keyword == "raft" => StatementKind::Header,
        _ if parser.has_steps => StatementKind::Step,
        "expect" => StatementKind::Expectation,
        _ => StatementKind::Unknown,
    };
    let subject = match (kind, words.keyword, &read.settings[..]) {
        (StatementKind::Setting, _, [setting]) => Some(setting.target()),
        (StatementKind::Header, "region" | "begin" | "vary", _) => None,
        (StatementKind::Header, keyword, _) => Some(keyword.to_owned()),
        _ => None,
    };
    let time = words.time.and_then(|time| values::span(time, &limits::TIME).ok());
    let word = |&(text, kind): &(&str, _)| Word {
        range: split.range_of(text),
        kind,
    };
    Statement {
        range: split.range_of(one.trimmed()),
        limit: split.range_of(&read.text[read.text.len()..]).from,
        line: read.line,
        kind,
        keyword: words.keyword,
        subject,
        canonical_lines: read.settings.len().max(1) as u32,
        at: time.map(|span| WorldTime(span.min.0)).or(read.expected_at),
        commands: Vec::new(),
        step: read.step,
        case: read.case,
        words: words.all.iter().map(word).collect(),
        body: words.body,
        beside_leader: read.beside_leader,
    }
}

/// Between two statements there are only blanks, separators and comments.
fn comments(split: &SplitText<'_>) -> Vec<TextRange> {
    let Plain { text, .. } = split.plain;
    let (mut comments, mut from) = (Vec::new(), 0);
    let statements = split.statements.iter().map(|one| one.read.text);
    for statement in statements.chain([&text[text.len()..]]) {
        let start = split.plain.offset_of(statement);
        for line in text[from..start].lines() {
            if let Some(at) = line.find('#') {
                let mut range = split.range_of(&line[at..]);
                // `//` has become one character.
                range.to = split.range_of(&line[line.len()..]).from;
                comments.push(range);
            }
        }
        from = start + statement.len();
    }
    comments
}

fn warnings(
    split: &SplitText<'_>,
    errors: &[(Option<usize>, ParseError)],
    attempts: &mut Attempts<'_>,
) -> Vec<TextWarning> {
    let mut warnings = Vec::new();
    for (position, statement) in split.statements.iter().enumerate() {
        if errors.iter().any(|(wrong, _)| *wrong == Some(position)) {
            continue;
        }
        if let Some((message, meant)) = doubt(split, statement) {
            let mut correction = meant.map(|meant| split.correction_of(statement, &meant));
            correction.take_if(|correction| !attempts.keeps_valid(correction, errors.len()));
            warnings.push(TextWarning {
                line: statement.read.line,
                message,
                correction,
            });
        }
    }
    warnings
}
