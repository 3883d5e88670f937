//! Parses a whole text: a scenario, commands, or an expectation.

use super::outline::outline;
use super::parser::{LAST, Parser, plain, read};
use super::statements::{first_error, read_whole};
use super::survey::survey;
use crate::fork::FORK;
use crate::protocol::PROGRAM;
use crate::text::plain::in_original;
use crate::{
    Command, Expected, MakeEngine, Outline, ParseError, Program, Scenario, StepAction, ToldStep, limits,
};

impl Scenario {
    /// Parses a scenario.
    ///
    /// # Errors
    /// Returns the first error and its position. [`Outline::of`] finds all of them.
    pub fn parse(text: &str) -> Result<Scenario, ParseError> {
        Scenario::parse_with_hint(text, &Scenario::default())
    }

    /// Looks for the correction of an error, which takes several more passes over the text.
    pub(super) fn parse_with_hint(text: &str, start: &Scenario) -> Result<Scenario, ParseError> {
        Scenario::parse_from(text, start.clone()).map_err(|error| {
            let hinted = outline(text, start, 1).errors.into_iter().next();
            hinted.unwrap_or(error)
        })
    }

    pub(crate) fn parse_from(text: &str, start: Scenario) -> Result<Scenario, ParseError> {
        read_whole(text, start, |mut parser| match first_error(&mut parser) {
            Some(error) => Err(in_original(text, error)),
            None => Ok(parser.scenario),
        })?
    }

    /// Parses one command without a time, such as `crash S1`, for the servers and clients of this scenario.
    ///
    /// # Errors
    /// Returns the first error and its position.
    pub fn parse_command(&self, line: &str) -> Result<Command, ParseError> {
        read(line, self.world(), |mut parser| {
            let mut commands = parser.commands()?;
            if commands.len() > 1 || parser.cursor.next_line() {
                return Err(parser.token().unexpected("only one command"));
            }
            Ok(commands.remove(0))
        })
    }

    /// Parses commands without times, one per line, that will be carried out together.
    ///
    /// # Errors
    /// Returns the first error and its position.
    pub fn parse_commands(&self, lines: &str) -> Result<Vec<Command>, ParseError> {
        read(lines, self.world(), |mut parser| {
            let mut commands = parser.commands()?;
            while parser.cursor.next_line() {
                if matches!(commands.last(), Some(Command::End)) {
                    return Err(parser.token().unexpected("no command after end"));
                }
                commands.extend(parser.commands()?);
            }
            Ok(commands)
        })
    }

    /// The same header with these steps, which are not resolved yet. They may name further clients. Other cases stay as they are.
    /// A timed past stays if the first line is `move-by-move`.
    ///
    /// # Errors
    /// Returns the first error and its position in `lines`.
    pub fn with_steps(&self, lines: &str) -> Result<Scenario, ParseError> {
        let plain = plain(lines)?;
        let header = Scenario {
            clients: self.clients.max(survey(&plain).clients),
            script: Vec::new(),
            expects: Vec::new(),
            steps: Vec::new(),
            ..self.clone()
        };
        let mut parser = Parser::new(&plain, &self.names, header);
        parser.has_steps = true;
        if let Some(past) = self.past()
            && parser.cursor.name(&[FORK]).is_some()
        {
            for timed in &past.script {
                match timed.command {
                    Command::Servers(count, _) => parser.added_servers.push((LAST, count)),
                    Command::Clients(count, _) => parser.added_clients.push((LAST, count)),
                    _ => {}
                }
            }
            parser
                .scenario
                .steps
                .push(ToldStep::of(StepAction::Fork(Some(past.clone()))));
        }
        while parser.cursor.next_line() {
            let step = parser.step().map_err(|error| in_original(lines, error))?;
            parser.scenario.steps.push(step);
        }
        Ok(parser.scenario)
    }

    /// Parses what follows `expect`, such as `leader S1`, for the servers and clients of this scenario.
    ///
    /// # Errors
    /// Returns the first error and its position.
    pub fn parse_expected(&self, line: &str) -> Result<Expected, ParseError> {
        read(line, self.world(), |mut parser| {
            let expected = parser.expected()?;
            parser.cursor.end_of_line()?;
            Ok(expected)
        })
    }

    /// Parses a scenario like [`Scenario::parse`]. With `protocol own`, the text of a program follows the last line, below a line `program`.
    /// The engine runs it.
    ///
    /// # Errors
    /// Returns the first error in the scenario and its position. Errors in the program show when it runs.
    pub fn parse_with(text: &str, engine: MakeEngine) -> Result<Scenario, ParseError> {
        let (lines, program) = split(text);
        Scenario::parse_with_hint(lines, &Scenario::before(program, engine))
    }

    /// The scenario before its first line, if this program follows the last one.
    pub(super) fn before(program: Option<&str>, engine: MakeEngine) -> Scenario {
        Scenario {
            program: program.map(|program| Program::new(program, false, engine)),
            ..Scenario::default()
        }
    }
}

impl Outline {
    /// Reads any text, without running it.
    #[must_use]
    pub fn of(text: &str) -> Outline {
        let (lines, program) = split(text);
        let start = Scenario::before(program, |_| unreachable!("it never runs"));
        outline(lines, &start, usize::MAX)
    }
}

/// The lines of a scenario, and the program below the line `program`.
pub(crate) fn split(text: &str) -> (&str, Option<&str>) {
    let mut before = 0;
    for line in text.split_inclusive('\n') {
        let behind = before + line.len();
        if line.trim() == PROGRAM && text.len() <= limits::TEXT {
            return (&text[..before], Some(&text[behind..]));
        }
        before = behind;
    }
    (text, None)
}
