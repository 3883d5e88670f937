//! Parses a scenario. Each table of keywords serves three purposes: parsing, listing the alternatives in errors, and
//! finding the most similar word.

use crate::command::{OPERATIONS, command_words};
use crate::cursor::{Cursor, Token};
use crate::expect::EXPECTS;
use crate::experiment::{Cases, VaryLine};
use crate::plain::{in_original, plain};
use crate::protocol::{OWN, PROGRAM, PROTOCOLS};
use crate::setting::SETTINGS;
use crate::values::{self, Participants, is_client, is_endpoint};
use crate::{Command, Expect, Expected, Link, ParseError, Region, Scenario, Setting, Timed, limits};
use raft_core::{Duration, NodeId, Rule, Span};
use raft_trace::{Protocol, WorldTime};
use std::ops::RangeInclusive;

/// Keywords, each with the function that parses what follows it.
pub(crate) type Keywords<T> = [(&'static str, fn(&mut Parser<'_>) -> Result<T, ParseError>)];

/// What a client's operation looks like, for errors.
pub(crate) const OPERATION: &str = "a client before the operation, such as C1 put x=1";

/// Why a setting before the first command, or an expectation, cannot name the leader.
pub(crate) const NO_COMMAND: &str = "only a command with a time can name the leader";

/// Explains the order of words in `S1 crash` and `expect S1 leader`, where one of many words could come first.
const ORDER: &str = "the server after another word, as in crash S1 or leader S1";
const MANY: usize = 9;

/// The time of a line that has none.
const LAST: WorldTime = WorldTime(u64::MAX);

/// The words that can start a line. Each line of the header may occur only once. Their order is free, but `set`, `off` and `on` must come
/// before commands and expectations.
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

impl Scenario {
    /// Parses a scenario.
    ///
    /// # Errors
    /// Returns the first mistake and its position.
    pub fn parse(text: &str) -> Result<Scenario, ParseError> {
        Scenario::parse_from(text, Scenario::default())
    }

    pub(crate) fn parse_from(text: &str, start: Scenario) -> Result<Scenario, ParseError> {
        read(text, start, |mut parser| {
            parser.first_line()?;
            let header = parser.header(Parser::line)?;
            while parser.cursor.next_line() {
                if parser.skip_header_line(&header).is_none() {
                    parser.line()?;
                }
            }
            parser.finish()
        })
    }

    /// Parses one command without a time, such as `crash S1`, for the servers and clients of this scenario.
    ///
    /// # Errors
    /// Returns the first mistake and its position.
    pub fn parse_command(&self, line: &str) -> Result<Command, ParseError> {
        read(line, self.world(), |mut parser| {
            let command = parser.only_command()?;
            if parser.cursor.next_line() {
                return Err(parser.token().unexpected("only one command"));
            }
            Ok(command)
        })
    }

    /// Parses commands without times, one per line, that will be carried out together.
    ///
    /// # Errors
    /// Returns the first mistake and its position.
    pub fn parse_commands(&self, lines: &str) -> Result<Vec<Command>, ParseError> {
        read(lines, self.world(), |mut parser| {
            let mut commands = vec![parser.only_command()?];
            while parser.cursor.next_line() {
                if matches!(commands.last(), Some(Command::End)) {
                    return Err(parser.token().unexpected("no command after end"));
                }
                commands.push(parser.only_command()?);
            }
            Ok(commands)
        })
    }

    /// Parses what follows `expect`, such as `leader S1`, for the servers and clients of this scenario.
    ///
    /// # Errors
    /// Returns the first mistake and its position.
    pub fn parse_expected(&self, line: &str) -> Result<Expected, ParseError> {
        read(line, self.world(), |mut parser| {
            let expected = parser.expected()?;
            parser.cursor.end_of_line()?;
            Ok(expected)
        })
    }

    /// The same cluster, with all clients that it will have, without settings and commands.
    #[must_use]
    pub fn world(&self) -> Scenario {
        Scenario {
            protocol: self.protocol,
            servers: self.servers,
            clients: self.clients_at(LAST),
            regions: self.regions.clone(),
            ..Scenario::default()
        }
    }
}

/// Parses a text. Positions of errors refer to the text as its author sees it.
pub(crate) fn read<T>(
    text: &str,
    world: Scenario,
    parse: impl FnOnce(Parser<'_>) -> Result<T, ParseError>,
) -> Result<T, ParseError> {
    if text.len() > limits::TEXT {
        let expected = format!("a text of at most {} bytes", limits::TEXT);
        return Err(Cursor::new(text).rest_of_line().unexpected(expected));
    }
    parse(Parser::new(&plain(text), world)).map_err(|error| in_original(text, error))
}

/// Whether a line that begins with this word is a command.
pub(crate) fn is_time(word: Token<'_>) -> bool {
    word.text.starts_with(|c: char| c == '@' || c.is_ascii_digit())
}

/// The text that is being parsed, and the scenario so far.
pub(crate) struct Parser<'a> {
    pub(crate) cursor: Cursor<'a>,
    pub(crate) scenario: Scenario,
    /// Header words and settings that have occurred. Each may occur only once.
    seen: Vec<String>,
    /// The tokens with the times of commands and expectations, for error messages. Both have the order of the scenario.
    command_times: Vec<Token<'a>>,
    expect_times: Vec<(WorldTime, Token<'a>)>,
    /// The first line of the experiment.
    pub(crate) experiment_at: Option<Token<'a>>,
    pub(crate) varied: VaryLine,
    pub(crate) cases: Cases,
    /// Why `leader` cannot stand for a server here. `None`: it can.
    pub(crate) no_leader: Option<&'static str>,
    /// The time of the line that is being parsed.
    pub(crate) time: WorldTime,
    /// The commands `clients` so far, with their times.
    pub(crate) added_clients: Vec<(WorldTime, u32)>,
}

impl<'a> Parser<'a> {
    fn new(text: &'a str, scenario: Scenario) -> Parser<'a> {
        let cursor = Cursor::new(text);
        Parser {
            cursor,
            scenario,
            seen: Vec::new(),
            command_times: Vec::new(),
            expect_times: Vec::new(),
            experiment_at: None,
            varied: VaryLine::default(),
            cases: Cases::default(),
            no_leader: Some(NO_COMMAND),
            time: LAST,
            added_clients: Vec::new(),
        }
    }

    /// Parses a command that takes a whole line.
    fn only_command(&mut self) -> Result<Command, ParseError> {
        let command = self.command()?;
        self.cursor.end_of_line()?;
        Ok(command)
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
    fn line(&mut self) -> Result<&'static str, ParseError> {
        let word = self.cursor.peek_word();
        let name = if self.cursor.name(&["at"]).is_some() || is_time(word) {
            let token = self.token();
            self.timed(token.strip_prefix('@').unwrap_or(token))?;
            "@"
        } else {
            let start = self.cursor.clone();
            let commands = [command_words(), names(OPERATIONS)].concat();
            let names = names(LINES);
            let name = self.cursor.name(&names).map_or("", |n| names[n]);
            match name {
                "" if is_client(word) || start.clone().name(&commands).is_some() => {
                    return Err(word.unexpected("a time before a command, such as @100ms"));
                }
                "" => {
                    self.name(
                        "a time such as @100ms, or a keyword:",
                        &[&names[..], &[PROGRAM]].concat(),
                    )?;
                    return Err(word.unexpected("program on a line of its own, with the program below it"));
                }
                "expect" => {}
                "set" | "off" | "on" if !self.is_beginning() => {
                    let expected =
                        format!("{name} earlier, before the first @ or expect line, or a time before it");
                    return Err(word.unexpected(expected));
                }
                "set" | "off" | "on" | "vary" | "region" => {} // what follows the word may occur only once
                "begin" => self.check_only(word, Some(Protocol::Raft))?,
                _ => self.only_once(word, name.to_owned())?,
            }
            self.cursor = start;
            self.choose("a keyword:", LINES)?;
            name
        };
        self.cursor.end_of_line()?;
        Ok(name)
    }

    // Header lines.

    fn title(&mut self) -> Result<(), ParseError> {
        let token = self.cursor.rest_of_line();
        self.scenario.title = limited(token, token.text, limits::TITLE)?;
        Ok(())
    }

    fn choose_protocol(&mut self) -> Result<(), ParseError> {
        let word = self.cursor.peek();
        if !self.own_protocol()? {
            let chosen = self.name("a protocol:", &[&names(PROTOCOLS)[..], &[OWN]].concat())?;
            self.scenario.protocol = match PROTOCOLS.get(chosen) {
                Some((_, protocol)) => protocol(self)?,
                None => return Err(word.unexpected("raft, two-phase-commit or own")),
            };
        }
        Ok(())
    }

    pub(crate) fn protocol_name(&mut self) -> Result<Protocol, ParseError> {
        let token = self.cursor.peek();
        let reason = match &self.scenario {
            Scenario { voters: Some(_), .. } => "only raft has voters",
            Scenario { begins, .. } if !begins.is_empty() => "only raft has begin",
            _ => return self.choose("a protocol:", PROTOCOLS),
        };
        match self.choose("a protocol:", PROTOCOLS)? {
            Protocol::TwoPhaseCommit => Err(token.unexpected(format!("raft, because {reason}"))),
            protocol => Ok(protocol),
        }
    }

    fn servers(&mut self) -> Result<(), ParseError> {
        self.scenario.servers = self.server_count()?;
        Ok(())
    }

    pub(crate) fn server_count(&mut self) -> Result<u32, ParseError> {
        values::small_number(self.token(), 1..=limits::SERVERS)
    }

    fn voters(&mut self) -> Result<(), ParseError> {
        self.scenario.voters = Some(self.voter_count()?);
        Ok(())
    }

    pub(crate) fn voter_count(&mut self) -> Result<u32, ParseError> {
        let token = self.token();
        self.check_only(token, Some(Protocol::Raft))?;
        values::small_number(token, 1..=self.participants().servers)
    }

    fn clients(&mut self) -> Result<(), ParseError> {
        self.scenario.clients = self.client_count()?;
        Ok(())
    }

    pub(crate) fn client_count(&mut self) -> Result<u32, ParseError> {
        values::small_number(self.token(), 0..=limits::CLIENTS)
    }

    fn seed(&mut self) -> Result<(), ParseError> {
        self.scenario.seed = values::number(self.token(), 0..=u64::MAX)?;
        Ok(())
    }

    fn set(&mut self) -> Result<(), ParseError> {
        let token = self.cursor.peek();
        let setting = self.choose("a setting:", SETTINGS)?;
        let setting = self.check_protocol(token, setting, Setting::protocol)?;
        self.only_once(token, setting.target())?;
        self.scenario.settings.push(setting);
        Ok(())
    }

    /// Parses `off own-term-commit`.
    fn switch(&mut self, holds: bool) -> Result<(), ParseError> {
        let token = self.cursor.peek();
        let setting = Setting::Rule(self.rule()?, holds);
        let setting = self.check_protocol(token, setting, Setting::protocol)?;
        self.only_once(token, setting.target())?;
        self.scenario.settings.push(setting);
        Ok(())
    }

    pub(crate) fn has_seen(&self, name: &str) -> bool {
        self.seen.iter().any(|seen| seen == name)
    }

    pub(crate) fn only_once(&mut self, token: Token<'_>, name: String) -> Result<(), ParseError> {
        if self.has_seen(&name) {
            return Err(token.unexpected(format!("{name} only once, but it is already set above")));
        }
        self.seen.push(name);
        Ok(())
    }

    fn is_beginning(&self) -> bool {
        self.scenario.script.is_empty() && self.scenario.expects.is_empty()
    }

    // Commands and expectations.

    fn timed(&mut self, time: Token<'a>) -> Result<(), ParseError> {
        let Span { min, max } = values::span(time, &limits::TIME)?;
        if self.scenario.script.len() == limits::COMMANDS {
            return Err(time.unexpected(format!("at most {} commands", limits::COMMANDS)));
        }
        self.time = WorldTime(min.0);
        let timed = Timed {
            at: self.time,
            spread: Duration(max.0 - min.0),
            command: self.command()?,
        };
        self.time = LAST;
        match timed.command {
            Command::End if min < max => return Err(time.unexpected("one time for the end, not a range")),
            Command::Clients(_) if min < max => return Err(time.unexpected("one time, not a range")),
            _ => {}
        }
        let place = timed.add_to(&mut self.scenario.script);
        self.command_times.insert(place, time);
        Ok(())
    }

    fn expect(&mut self) -> Result<(), ParseError> {
        if self.scenario.expects.len() == limits::EXPECTS {
            let expected = format!("at most {} expectations", limits::EXPECTS);
            return Err(self.cursor.peek().unexpected(expected));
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

    // Parts that several kinds of lines share.

    /// Parses what is expected, such as `term 3 on S1`.
    pub(crate) fn expected(&mut self) -> Result<Expected, ParseError> {
        let token = self.cursor.peek();
        self.no_leader = Some(NO_COMMAND);
        let what = if is_client(token) {
            self.ending()?
        } else {
            self.choose("an expectation:", EXPECTS)?
        };
        self.check_protocol(token, what, Expected::protocol)
    }

    pub(crate) fn token(&mut self) -> Token<'a> {
        self.cursor.token()
    }

    /// Parses a line of a valid text. Returns its canonical spelling, with at least this width for the time of a command.
    pub(crate) fn spelled(&mut self, width: usize) -> Result<String, ParseError> {
        if self.cursor.clone().name(&["raft"]).is_some() {
            return self.first_line().map(|()| "raft 1".into());
        }
        let word = self.line()?;
        let mut lines = self.scenario.lines(width);
        // So that the next command, setting or expectation is the last line again.
        self.scenario.script.clear();
        self.scenario.settings.clear();
        self.scenario.expects.clear();
        self.scenario.experiment = None;
        let line = match word {
            "@" | "set" | "off" | "on" | "expect" => lines.pop(),
            _ => lines.into_iter().rfind(|line| line.starts_with(word)),
        };
        Ok(line.unwrap_or_else(|| "protocol raft".into())) // which the canonical form leaves out
    }

    pub(crate) fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    pub(crate) fn add_region(&mut self, region: Region) {
        self.scenario.regions.push(region);
    }

    /// The servers and clients that exist in every case of the experiment.
    pub(crate) fn participants(&self) -> Participants {
        let first = self.cases.clients.min(self.scenario.clients);
        let added = self.added_clients.iter().filter(|(at, _)| *at <= self.time);
        Participants {
            servers: self.cases.servers.min(self.scenario.servers),
            clients: added.map(|(_, count)| *count).fold(first, u32::max),
            no_leader: self.no_leader,
        }
    }

    /// Parses one of these keywords and what follows it.
    pub(crate) fn choose<T>(&mut self, what: &str, words: &Keywords<T>) -> Result<T, ParseError> {
        let chosen = self.name(what, &names(words))?;
        (words[chosen].1)(self)
    }

    /// Parses one of these names. Returns its position.
    pub(crate) fn name(&mut self, what: &str, names: &[&'static str]) -> Result<usize, ParseError> {
        self.cursor.name(names).ok_or_else(|| {
            let word = self.cursor.peek_word();
            let error = word.unknown(format!("{what} {}", list(names)), names);
            match error.nearest {
                None if self.cursor.peek().text.contains('=') => word.unexpected(OPERATION),
                None if is_endpoint(word.text) && names.len() > MANY => word.unexpected(ORDER),
                _ => error,
            }
        })
    }

    /// Parses one or more items, or ranges of them, up to a keyword, `|` or the end of the line. No item may occur in `named`, which
    /// collects them.
    pub(crate) fn list<T: PartialEq + Copy>(
        &mut self,
        named: &mut Vec<T>,
        read: impl Fn(Token<'_>) -> Result<Vec<T>, ParseError>,
    ) -> Result<Vec<T>, ParseError> {
        let mut list = Vec::new();
        while list.is_empty() || !self.cursor.comes(&["at", "via", "term", "log"]) {
            if !list.is_empty() {
                self.cursor.name(&["and"]); // as in `S1, S2 and S3`
            }
            let token = self.token();
            for item in read(token)? {
                if named.contains(&item) {
                    return Err(token.unexpected("each name only once"));
                }
                named.push(item);
                list.push(item);
            }
        }
        Ok(list)
    }

    pub(crate) fn server_list(&mut self) -> Result<Vec<NodeId>, ParseError> {
        let participants = self.participants();
        self.list(&mut Vec::new(), |token| participants.servers(token))
    }

    pub(crate) fn server(&mut self) -> Result<NodeId, ParseError> {
        let token = self.token();
        self.participants().server(token)
    }

    pub(crate) fn rule(&mut self) -> Result<Rule, ParseError> {
        let names: Vec<&str> = Rule::ALL.iter().map(|rule| rule.name()).collect();
        match self.cursor.name(&names) {
            Some(n) => Ok(Rule::ALL[n]),
            None => Err(self
                .cursor
                .peek_word()
                .unknown("a rule such as own-term-commit", &names)),
        }
    }

    pub(crate) fn link(&mut self) -> Result<Link, ParseError> {
        let token = self.token();
        self.participants().link(token)
    }

    pub(crate) fn key(&mut self) -> Result<raft_trace::Text, ParseError> {
        values::key(self.token(), "a key")
    }

    pub(crate) fn time(&mut self, range: &RangeInclusive<Duration>) -> Result<Duration, ParseError> {
        values::time(self.token(), range)
    }

    pub(crate) fn span(&mut self, range: &RangeInclusive<Duration>) -> Result<Span, ParseError> {
        values::span(self.token(), range)
    }

    /// Checks what needs the whole text: no command and no expectation may come after the `end` command.
    fn finish(mut self) -> Result<Scenario, ParseError> {
        self.finish_experiment()?;
        let mut script = self.scenario.script.iter();
        if let Some(end) = script.position(|timed| matches!(timed.command, Command::End)) {
            let at = self.scenario.script[end].at;
            let commands = self.scenario.script.iter().zip(&self.command_times);
            let commands = (0..)
                .zip(commands)
                .filter(|(n, (timed, _))| *n > end || timed.latest() > at);
            let expects = self.expect_times.iter().filter(|(time, _)| *time > at);
            let mut late = commands
                .map(|(_, (_, token))| token)
                .chain(expects.map(|(_, token)| token));
            if let Some(token) = late.next() {
                let end = crate::print::Time(Duration(at.0));
                return Err(token.unexpected(format!("a time before the end of the scenario at {end}")));
            }
        }
        Ok(self.scenario)
    }
}

/// Checks a text that will be shown to readers: its length, and that it has no control characters.
pub(crate) fn limited(token: Token<'_>, text: &str, most: usize) -> Result<String, ParseError> {
    let length = text.chars().count();
    if length == 0 || length > most || text.chars().any(char::is_control) {
        return Err(token.unexpected(format!("1 to {most} characters without control characters")));
    }
    Ok(text.to_owned())
}

pub(crate) fn names<T>(words: &Keywords<T>) -> Vec<&'static str> {
    words.iter().map(|(name, _)| *name).collect()
}

/// Joins names as `a, b or c`.
pub(crate) fn list(names: &[&str]) -> String {
    match names.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} or {last}", others.join(", ")),
        _ => names.concat(),
    }
}
