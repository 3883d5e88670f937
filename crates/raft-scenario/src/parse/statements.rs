//! Goes through the statements of a text. After an error, it goes on with the next one.

use super::header::skip_line;
use super::line::LINES;
use super::parser::{LAST, NO_COMMAND, Parser, VaryLine, names, plain};
use super::survey::survey;
use crate::steps::DEFAULTS;
use crate::text::cursor::Token;
use crate::{ParseError, Scenario, Setting, limits};
use raft_core::NodeId;
use raft_trace::WorldTime;

/// A statement that the parser has gone through.
pub(super) struct ReadStatement<'a> {
    /// A slice of the plain text, up to the `;`, the comment or the end of the line.
    pub(super) text: &'a str,
    pub(super) line: u32,
    pub(super) column: u32,
    pub(super) is_header: bool,
    /// Its position among the steps, if it is a valid one.
    pub(super) step: Option<usize>,
    pub(super) case: Option<usize>,
    /// The settings that it gives from the start.
    pub(super) settings: Vec<Setting>,
    /// The time of its expectation.
    pub(super) expected_at: Option<WorldTime>,
    pub(super) beside_leader: Option<NodeId>,
}

/// The errors so far, in the order in which they were found.
pub(super) struct Errors {
    pub(super) found: Vec<ParseError>,
    /// After this many, statements are only skipped.
    most: usize,
}

impl Errors {
    pub(super) fn up_to(most: usize) -> Errors {
        let found = Vec::new();
        Errors { found, most }
    }

    fn add(&mut self, error: Option<ParseError>) {
        if !self.is_full() {
            self.found.extend(error);
        }
    }

    fn is_full(&self) -> bool {
        self.found.len() >= self.most
    }
}

/// Calls `parse` with a parser that knows beforehand whether the text has steps, and what its servers are called. Fails if the text is too
/// long.
pub(super) fn read_whole<T>(
    text: &str,
    mut start: Scenario,
    parse: impl FnOnce(Parser<'_>) -> T,
) -> Result<T, ParseError> {
    let plain = plain(text)?;
    let survey = survey(&plain);
    start.names.clone_from(&survey.names);
    let mut parser = Parser::new(&plain, &survey.names, start);
    if survey.has_steps {
        (parser.has_steps, parser.named_clients) = (true, survey.clients);
        parser.scenario.clients = survey.clients.max(1);
        parser.scenario.settings = DEFAULTS.into();
        parser.case_lines.surveyed = survey.cases;
    }
    Ok(parse(parser))
}

pub(super) fn first_error(parser: &mut Parser<'_>) -> Option<ParseError> {
    let mut errors = Errors::up_to(1);
    parser.statements(&mut errors);
    errors.found.pop()
}

type ParseStatement<'a> = fn(&mut Parser<'a>) -> Result<(), ParseError>;

impl<'a> Parser<'a> {
    /// Parses the whole text. Returns its statements in their order.
    pub(super) fn statements(&mut self, errors: &mut Errors) -> Vec<ReadStatement<'a>> {
        let line: ParseStatement<'a> = |parser| parser.line().map(drop);
        let mut all = Vec::new();
        if self.needs_first_line() {
            let (first, error) = self.statement(Parser::first_line);
            all.extend((!first.text.is_empty()).then_some(first));
            errors.add(error);
        }
        let mut header = self.header(&mut |parser| parser.statement(line));
        // Other errors often follow from those in the header.
        for line in header.iter_mut().filter(|line| !line.follows_unknown) {
            errors.add(line.read.1.take());
        }
        while self.cursor.next_line() {
            let (statement, error) = match self.skip_header_line(&mut header) {
                Some((read, error)) => (
                    ReadStatement {
                        is_header: true,
                        ..read
                    },
                    error,
                ),
                None if errors.is_full() => self.statement(Parser::skip),
                None if self.is_at_case() => self.statement(Parser::case),
                None if self.is_at_setting_of_case() => {
                    let (mut setting, error) = self.statement(line);
                    setting.is_header = true;
                    (setting, error)
                }
                None if self.is_at_step() => self.statement(Parser::add_step),
                None => self.statement(line),
            };
            all.push(statement);
            errors.add(error);
        }
        self.finish_cases();
        for error in self.finish() {
            errors.add(Some(error));
        }
        all
    }

    /// The error for a limit of the whole text. Every further statement of the same kind exceeds the limit too, so only the first is reported.
    pub(super) fn over_limit(&self, token: Token<'_>, expected: String) -> ParseError {
        self.is_over_limit.set(true);
        token.unexpected(expected)
    }

    fn statement(&mut self, parse: ParseStatement<'a>) -> (ReadStatement<'a>, Option<ParseError>) {
        let (start, first) = (self.cursor.clone(), self.cursor.peek_word());
        let (steps, expect_times) = (self.scenario.steps.len(), self.expect_times.len());
        let mut error = parse(self).err();
        if error.is_some() {
            self.cursor = start.clone();
            self.recover();
        }
        if self.is_over_limit.take()
            && let Some(ParseError { expected, .. }) = &error
        {
            if self.exceeded_limits.contains(expected) {
                error = None;
            } else {
                self.exceeded_limits.push(expected.clone());
            }
        }
        self.cursor.skip_separators();
        let statement = ReadStatement {
            text: self.cursor.since(&start),
            line: first.line,
            column: first.column,
            is_header: false,
            step: (self.scenario.steps.len() > steps).then_some(steps),
            case: self.current_case(),
            settings: std::mem::take(&mut self.latest_settings),
            expected_at: self.expect_times.get(expect_times).map(|(at, _)| *at),
            beside_leader: self.beside_leader.take(),
        };
        (statement, error)
    }

    fn add_step(&mut self) -> Result<(), ParseError> {
        let step = self.step()?;
        self.scenario.steps.push(step);
        Ok(())
    }

    fn skip(&mut self) -> Result<(), ParseError> {
        skip_line(&mut self.cursor);
        Ok(())
    }

    /// Skips the wrong statement at the cursor, and undoes what it has left half done.
    fn recover(&mut self) {
        // The other lines are not to blame if the size of the cluster is unknown.
        let words = names(LINES);
        match self.cursor.clone().name(&words).map(|n| words[n]) {
            Some("servers") if self.cursor.names.is_empty() => self.scenario.servers = limits::SERVERS,
            Some("servers") => self.scenario.servers = self.cursor.names.len() as u32,
            Some("clients") => self.scenario.clients = limits::CLIENTS,
            _ => {}
        }
        (self.no_leader, self.time, self.varied) = (Some(NO_COMMAND), LAST, VaryLine::default());
        skip_line(&mut self.cursor);
    }
}
