//! Parses a line by its first word, and checks what needs the whole text.

use super::command::{ALIASES, OPERATIONS, command_words};
use super::parser::{Keywords, LAST, Parser, examples, limited, names};
use super::steps::step_words;
use crate::fork::FORK;
use crate::protocol::PROGRAM;
use crate::text::choice::Examples;
use crate::text::cursor::{Cursor, Token};
use crate::text::spelling::Time;
use crate::text::values::{self, is_client};
use crate::{Command, Expect, ParseError, Setting, Timed, limits};
use raft_core::{Duration, Rule, Span};
use raft_trace::{Protocol, WorldTime};

/// The words that can start a line. Their order is free, but `set`, `off` and `on` must come before commands and expectations. If two
/// lines set the same thing, the later one wins.
pub(crate) const LINES: &Keywords<()> = &[
    ("title", |p| p.title()),
    ("protocol", |p| p.choose_protocol()),
    ("servers", |p| p.servers()),
    ("voters", |p| p.voters()),
    ("clients", |p| p.clients()),
    ("seed", |p| p.seed()),
    ("region", |p| p.region()),
    ("begin", |p| p.begin()),
    ("vary", |p| p.vary()),
    ("runs", |p| p.runs()),
    ("measure", |p| p.measure()),
    ("set", |p| p.set()),
    ("off", |p| p.switch(false)),
    ("on", |p| p.switch(true)),
    ("expect", |p| p.expect()),
];

const USUAL_LINES: [Examples; 2] = {
    let words = &["title", "servers", "seed", "set", "expect"];
    examples("SCENARIO.md#header", words, words)
};

/// Whether a line that begins with this word is a command.
pub(crate) fn is_time(word: Token<'_>) -> bool {
    word.text.starts_with(|c: char| c == '@' || c.is_ascii_digit())
}

/// Whether this line is a fork with a time. The header ends there.
pub(super) fn is_timed_fork(line: &Cursor<'_>) -> bool {
    let mut line = line.clone();
    line.name(&["at"]);
    is_time(line.token()) && line.name(&[FORK]).is_some()
}

/// Whether a text is meant as a statement, even a faulty one, and not as prose in a title.
pub(super) fn is_statement(text: &str) -> bool {
    let mut cursor = Cursor::new(text);
    if cursor.name(&["at"]).is_some() || is_time(cursor.peek_word()) {
        let (time, next) = (cursor.token(), cursor.peek());
        if time.text.starts_with('@') {
            return next.text.starts_with(|c: char| c.is_ascii_alphabetic());
        }
        // Titles such as "Tuning；5s failover" are older than these commands.
        if cursor
            .name(&["join", "retire", "failover", "cancel", "isolate"])
            .is_some()
        {
            return false;
        }
        let is_command =
            is_client(next) || cursor.name(&[command_words(), names(ALIASES)].concat()).is_some();
        return is_command && values::span(time, &limits::TIME).is_ok();
    }
    let Some(keyword) = cursor.name(&names(LINES)) else {
        return false;
    };
    let next = cursor.peek().text;
    let fits = match LINES[keyword].0 {
        "servers" | "voters" | "clients" | "seed" | "runs" => next.starts_with(|c: char| c.is_ascii_digit()),
        "on" | "off" => {
            next.contains('-') || Rule::ALL.iter().any(|rule| cursor.name(&[rule.name()]).is_some())
        }
        _ => !next.is_empty(),
    };
    fits && !text.contains(|c: char| c.is_alphabetic() && !c.is_ascii())
}

impl<'a> Parser<'a> {
    /// Whether the text must begin with `raft 1`, because it begins with no other statement.
    pub(super) fn needs_first_line(&mut self) -> bool {
        self.cursor.next_line();
        let word = self.cursor.peek_word();
        let is_statement = is_time(word)
            || self.cursor.clone().name(&names(LINES)).is_some()
            || self.cursor.clone().name(&["at"]).is_some()
            || self.is_at_case()
            || self.has_steps && word.unknown("", &["raft"]).nearest.is_none();
        !is_statement
    }

    /// Whether a line that does not belong to the header is a step.
    pub(super) fn is_at_step(&self) -> bool {
        let is_at_top = self.scenario.steps.is_empty() && self.current_case().is_none();
        self.has_steps && !(is_at_top && self.cursor.clone().name(&["raft"]).is_some())
    }

    /// Parses `raft 1`.
    pub(crate) fn first_line(&mut self) -> Result<(), ParseError> {
        self.cursor.next_line();
        if self.cursor.name(&["raft"]).is_none() {
            let word = self.cursor.peek_word();
            return Err(word.unknown("\"raft 1\" as the first line", &["raft"]));
        }
        let version = self.token();
        match version.text {
            "1" => self.cursor.end_of_line(),
            _ => Err(version.unexpected("version 1, as in \"raft 1\"")),
        }
    }

    /// Parses a line. Returns its first word, or `@` for a command.
    pub(super) fn line(&mut self) -> Result<&'static str, ParseError> {
        let word = self.cursor.peek_word();
        let name = if self.cursor.name(&["at"]).is_some() || is_time(word) {
            let token = self.token();
            self.timed(token.strip_prefix('@').unwrap_or(token))?;
            "@"
        } else if self.is_beginning() && self.cursor.clone().name(&["raft"]).is_some() {
            self.first_line()?; // a whole scenario can follow a preset
            "raft"
        } else {
            let start = self.cursor.clone();
            let commands = [command_words(), names(ALIASES), names(OPERATIONS), vec![FORK]].concat();
            let names = names(LINES);
            let chosen = self.cursor.name(&names);
            let name = chosen.map_or("", |n| names[n]);
            match name {
                "" if is_client(word) || start.clone().name(&commands).is_some() => {
                    return Err(word.unexpected("a time before a command, such as @100ms"));
                }
                "" if start.clone().name(&step_words()).is_some() => {
                    return Err(
                        word.unexpected("a command with a time, because a text has either steps or times")
                    );
                }
                "" => {
                    let words = [&names[..], &[PROGRAM]].concat();
                    self.name_of_many("a time such as @100ms, or a keyword:", &words, &USUAL_LINES)
                        .map_err(|error| self.suggest_set(error))?;
                    return Err(word.unexpected("program on a line of its own, with the program below it"));
                }
                "expect" => {}
                "set" | "off" | "on" if !self.is_beginning() => {
                    let expected =
                        format!("{name} earlier, before the first @ or expect line, or a time before it");
                    return Err(word.unexpected(expected));
                }
                "set" | "off" | "on" | "vary" | "region" => {}
                "begin" => self.check_only(word, Some(Protocol::Raft))?,
                // Whoever writes two of these lines wants both measures.
                "measure" => self.only_once(word, name.to_owned())?,
                _ => self.seen.push(name.to_owned()),
            }
            (LINES[chosen.expect("other words are refused above")].1)(self)?;
            name
        };
        self.cursor.end_of_line()?;
        Ok(name)
    }

    fn title(&mut self) -> Result<(), ParseError> {
        let token = self.cursor.rest_of_line();
        self.scenario.title = limited(token, token.text, limits::TITLE)?;
        Ok(())
    }

    fn seed(&mut self) -> Result<(), ParseError> {
        self.scenario.seed = values::number(self.token(), 0..=u64::MAX)?;
        Ok(())
    }

    fn set(&mut self) -> Result<(), ParseError> {
        let token = self.cursor.peek();
        for setting in self.settings()? {
            self.add_setting(token, setting)?;
        }
        Ok(())
    }

    /// Parses `off own-term-commit`.
    fn switch(&mut self, holds: bool) -> Result<(), ParseError> {
        let token = self.cursor.peek();
        let setting = Setting::Rule(self.rule()?, holds);
        self.add_setting(token, setting)
    }

    /// Removes an earlier setting with the same target, so that `vary` has only one to replace.
    fn add_setting(&mut self, token: Token<'_>, setting: Setting) -> Result<(), ParseError> {
        let setting = self.check_protocol(token, setting, Setting::protocol)?;
        let is_same = |old: &Setting| old.scope() == setting.scope() && setting.replaces(old);
        self.scenario.settings.retain(|old| !is_same(old));
        self.scenario.settings.push(setting);
        self.latest_settings.push(setting);
        Ok(())
    }

    fn is_beginning(&self) -> bool {
        self.scenario.script.is_empty() && self.scenario.expects.is_empty()
    }

    fn timed(&mut self, time: Token<'a>) -> Result<(), ParseError> {
        let Span { min, max } = values::span(time, &limits::TIME)?;
        let word = self.cursor.peek_word();
        if self.cursor.name(&[FORK]).is_some() {
            return self.timed_fork(word, Span { min, max });
        }
        let (at, spread) = (WorldTime(min.0), Duration(max.0 - min.0));
        self.time = at;
        let commands = self.commands()?;
        self.time = LAST;
        if self.scenario.script.len() + commands.len() > limits::COMMANDS {
            return Err(self.over_limit(time, format!("at most {} commands", limits::COMMANDS)));
        }
        for command in commands {
            match command {
                Command::End if min < max => return Err(time.unexpected("one time for the end, not a range")),
                Command::Servers(..) | Command::Clients(..) | Command::Annotate(..) if min < max => {
                    return Err(time.unexpected("one time, not a range"));
                }
                _ => {}
            }
            let place = Timed { at, spread, command }.add_to(&mut self.scenario.script);
            self.command_times.insert(place, time);
        }
        Ok(())
    }

    fn expect(&mut self) -> Result<(), ParseError> {
        if self.scenario.expects.len() == limits::EXPECTS {
            let expected = format!("at most {} expectations", limits::EXPECTS);
            return Err(self.over_limit(self.cursor.peek(), expected));
        }
        let what = self.expected()?;
        let mut at = None;
        if self.cursor.keyword("at") {
            let token = self.token();
            let time = WorldTime(values::time(token, &limits::TIME)?.0);
            self.expect_times.push((time, token));
            at = Some(time);
        }
        self.scenario.expects.push(Expect { what, at });
        Ok(())
    }

    /// Checks what needs the whole text.
    pub(super) fn finish(&mut self) -> Vec<ParseError> {
        let checks = [
            self.finish_experiment(),
            self.finish_begins(),
            self.check_timed_annotations(),
        ];
        let mut errors: Vec<ParseError> = checks.into_iter().filter_map(Result::err).collect();
        if self.scenario.past().is_some() {
            *self.scenario.timed_commands_mut() = std::mem::take(&mut self.scenario.script);
        }
        let script = &self.scenario.script;
        let Some(end) = script
            .iter()
            .position(|timed| matches!(timed.command, Command::End))
        else {
            return errors;
        };
        let at = script[end].at;
        let expected = format!(
            "a time before the end of the scenario at {}",
            Time(Duration(at.0))
        );
        for (n, (timed, token)) in script.iter().zip(&self.command_times).enumerate() {
            if n > end || timed.latest() > at {
                errors.push(token.unexpected(&expected));
            }
        }
        for (time, token) in &self.expect_times {
            if *time > at {
                errors.push(token.unexpected(&expected));
            }
        }
        errors
    }
}
