//! What the parser knows, and the parts that several kinds of lines share. Each table of keywords serves three purposes: parsing,
//! listing the alternatives in errors, and finding the most similar word.

use super::line::is_statement;
use crate::cases::CaseBody;
use crate::text::choice::{Examples, choice, long_choice};
use crate::text::cursor::{Cursor, Token};
use crate::text::plain::{Plain, fits, in_original};
use crate::text::values::{self, Participants, is_leader, starts_with_endpoint};
use crate::{CaseList, ParseError, Scenario, Scope, Setting, ShownAnnotations, limits};
use raft_core::{Duration, NodeId, Rule};
use raft_trace::{ClientId, Protocol, WorldTime};
use std::cell::Cell;
use std::ops::RangeInclusive;

/// Keywords, each with the function that parses what follows it.
pub(crate) type Keywords<T> = [(&'static str, fn(&mut Parser<'_>) -> Result<T, ParseError>)];

/// Examples for Raft, and for two-phase commit.
pub(super) const fn examples(
    manual: &'static str,
    raft: &'static [&'static str],
    other: &'static [&'static str],
) -> [Examples; 2] {
    [
        Examples { words: raft, manual },
        Examples { words: other, manual },
    ]
}

/// Why a setting before the first command, or an expectation, cannot name the leader.
pub(crate) const NO_COMMAND: &str = "only a command with a time can name the leader";

/// The time of a line that has none.
pub(crate) const LAST: WorldTime = WorldTime(u64::MAX);

/// Parses a text. Positions of errors refer to the text as its author sees it.
pub(crate) fn read<T>(
    text: &str,
    world: Scenario,
    parse: impl FnOnce(Parser<'_>) -> Result<T, ParseError>,
) -> Result<T, ParseError> {
    let (plain, names) = (plain(text)?, world.names.clone());
    parse(Parser::new(&plain, &names, world)).map_err(|error| in_original(text, error))
}

/// The text in the characters of the language, unless it is too long.
pub(super) fn plain(text: &str) -> Result<Plain<'_>, ParseError> {
    if text.len() > limits::TEXT {
        let expected = format!("a scenario of at most {} bytes", limits::TEXT);
        return Err(Cursor::new(text).rest_of_line().unexpected(expected));
    }
    Ok(Plain::new(text, is_statement))
}

/// The text that is being parsed, and the scenario so far.
pub(crate) struct Parser<'a> {
    pub(super) plain: &'a Plain<'a>,
    pub(crate) cursor: Cursor<'a>,
    pub(crate) scenario: Scenario,
    /// The header words and `vary` targets that have occurred.
    pub(crate) seen: Vec<String>,
    /// The tokens with the times of commands and expectations, for error messages. Both have the order of the scenario.
    pub(crate) command_times: Vec<Token<'a>>,
    pub(crate) expect_times: Vec<(WorldTime, Token<'a>)>,
    /// The settings of the statement that is being parsed.
    pub(super) latest_settings: Vec<Setting>,
    /// A server that this statement lists directly beside `leader`, as in `crash leader S1`.
    pub(super) beside_leader: Option<NodeId>,
    /// The `begin` lines that name a term: the position of each among all, and the token with its term.
    pub(crate) begin_terms: Vec<(usize, Token<'a>)>,
    /// The first line of the experiment.
    pub(crate) experiment_at: Option<Token<'a>>,
    pub(crate) varied: VaryLine,
    pub(crate) cases: Cases,
    /// The notes that show after the steps so far.
    pub(super) annotations: ShownAnnotations,
    pub(super) annotation_count: usize,
    /// Why `leader` cannot stand for a server here. `None`: it can.
    pub(crate) no_leader: Option<&'static str>,
    /// The time of the line that is being parsed.
    pub(crate) time: WorldTime,
    /// The commands `servers` and `clients` so far, with their times.
    pub(crate) added_servers: Vec<(WorldTime, u32)>,
    pub(crate) added_clients: Vec<(WorldTime, u32)>,
    /// How many links the servers, ranges and regions so far stand for.
    pub(crate) group_links: usize,
    /// Whether the text has steps in place of times.
    pub(crate) has_steps: bool,
    /// The clients that exist because steps name them.
    pub(crate) named_clients: u32,
    pub(super) case_lines: CaseLines,
    /// Whether the statement that is being parsed has exceeded a limit of the whole text.
    pub(super) is_over_limit: Cell<bool>,
    /// What the errors about such limits have expected so far.
    pub(super) exceeded_limits: Vec<String>,
}

/// What the parser knows about the `case` lines.
#[derive(Default)]
pub(super) struct CaseLines {
    pub(super) surveyed: Vec<SurveyedCase>,
    /// The cases so far. The last one has no body yet.
    pub(super) list: CaseList,
    pub(super) shared: SharedPart,
    /// How many steps of their own the earlier cases have.
    pub(super) other_steps: usize,
}

/// What is known of a case, with the shared lines, before it is read.
#[derive(Clone, Copy, Default)]
pub(super) struct SurveyedCase {
    pub(super) has_steps: bool,
    pub(super) has_fork: bool,
    /// The highest client that it names before any fork.
    pub(super) clients: u32,
}

/// The state of the parser at the first `case` line.
#[derive(Default)]
pub(super) struct SharedPart {
    pub(super) body: CaseBody,
    pub(super) annotations: ShownAnnotations,
    pub(super) added_servers: usize,
    pub(super) added_clients: usize,
}

/// What the parser knows about the `vary` line that it reads.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct VaryLine {
    /// The link or server that the first value names. It counts for the other values too.
    pub(crate) scope: Scope,
    /// The rule that the line names.
    pub(crate) rule: Option<Rule>,
    /// Whether the parser reads one of the other values.
    pub(crate) is_known: bool,
}

/// What the parser knows about all cases of the experiment.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Cases {
    /// The fewest servers and clients.
    pub(crate) servers: u32,
    pub(crate) clients: u32,
    /// Whether the cases have different protocols.
    pub(crate) has_both_protocols: bool,
}

impl Default for Cases {
    fn default() -> Self {
        Cases {
            servers: u32::MAX,
            clients: u32::MAX,
            has_both_protocols: false,
        }
    }
}

impl<'a> Parser<'a> {
    pub(super) fn new(plain: &'a Plain<'a>, names: &'a [String], scenario: Scenario) -> Parser<'a> {
        let mut cursor = Cursor::new(&plain.text);
        cursor.names = names;
        Parser {
            plain,
            cursor,
            scenario,
            seen: Vec::new(),
            command_times: Vec::new(),
            expect_times: Vec::new(),
            latest_settings: Vec::new(),
            beside_leader: None,
            begin_terms: Vec::new(),
            experiment_at: None,
            varied: VaryLine::default(),
            cases: Cases::default(),
            annotations: ShownAnnotations::default(),
            annotation_count: 0,
            is_over_limit: Cell::new(false),
            exceeded_limits: Vec::new(),
            no_leader: Some(NO_COMMAND),
            time: LAST,
            added_servers: Vec::new(),
            added_clients: Vec::new(),
            group_links: 0,
            has_steps: false,
            named_clients: 0,
            case_lines: CaseLines::default(),
        }
    }

    pub(crate) fn has_seen(&self, name: &str) -> bool {
        self.seen.iter().any(|seen| seen == name)
    }

    pub(crate) fn only_once(&mut self, token: Token<'_>, name: String) -> Result<(), ParseError> {
        if self.has_seen(&name) {
            return Err(token.unexpected(format!("{name} only once: change the line above that sets it")));
        }
        self.seen.push(name);
        Ok(())
    }

    pub(crate) fn token(&mut self) -> Token<'a> {
        self.cursor.token()
    }

    /// The servers and clients that exist in every case of the experiment.
    pub(crate) fn participants(&self) -> Participants {
        let count = |first: u32, added: &[(WorldTime, u32)]| {
            let so_far = added.iter().filter(|(at, _)| *at <= self.time);
            so_far.map(|(_, count)| *count).fold(first, u32::max)
        };
        Participants {
            servers: count(self.cases.servers.min(self.scenario.servers), &self.added_servers),
            clients: count(self.cases.clients.min(self.scenario.clients), &self.added_clients),
            no_leader: self.no_leader,
        }
    }

    /// Returns `read`, which was parsed at this token, unless it belongs to the other protocol.
    pub(crate) fn check_protocol<T>(
        &self,
        token: Token<'_>,
        read: T,
        protocol: fn(&T) -> Option<Protocol>,
    ) -> Result<T, ParseError> {
        self.check_only(token, protocol(&read)).map(|()| read)
    }

    /// Checks a part of the language that only this protocol has.
    pub(crate) fn check_only(&self, token: Token<'_>, only: Option<Protocol>) -> Result<(), ParseError> {
        let own = self.scenario.protocol;
        match only {
            Some(only) if only != own => Err(wrong_protocol(token, own)),
            Some(only) if self.cases.has_both_protocols => Err(wrong_protocol(token, other_than(only))),
            _ => Ok(()),
        }
    }

    /// Parses one of these keywords and what follows it.
    pub(crate) fn choose<T>(&mut self, what: &str, words: &Keywords<T>) -> Result<T, ParseError> {
        let chosen = self.name(what, &names(words))?;
        (words[chosen].1)(self)
    }

    /// Parses one of these names. Returns its position.
    pub(crate) fn name(&mut self, what: &str, names: &[&'static str]) -> Result<usize, ParseError> {
        choice(&mut self.cursor, what, names)
    }

    /// The same for many names. An error shows the examples of the scenario's protocol: the first for Raft.
    pub(crate) fn name_of_many(
        &mut self,
        what: &str,
        names: &[&'static str],
        examples: &[Examples; 2],
    ) -> Result<usize, ParseError> {
        let is_raft = self.scenario.protocol == Protocol::Raft && !self.cases.has_both_protocols;
        long_choice(&mut self.cursor, what, names, &examples[usize::from(!is_raft)])
    }

    /// Parses one or more items, or ranges of them, up to a keyword, `|` or the end of the line. No item may occur in `named`, which
    /// collects them.
    pub(crate) fn list<T: PartialEq + Copy>(
        &mut self,
        named: &mut Vec<T>,
        read: fn(&Self, Token<'_>) -> Result<Vec<T>, ParseError>,
    ) -> Result<Vec<T>, ParseError> {
        let mut list = Vec::new();
        let mut ends = vec!["at", "via", "term", "log", "for", "until"];
        if self.has_steps {
            ends.extend(["to", "by", "from"]);
        }
        while list.is_empty() || !self.cursor.comes(&ends) {
            if !list.is_empty() {
                self.cursor.name(&["and"]); // as in `S1, S2 and S3`
            }
            let token = self.listed_token();
            for item in read(self, token)? {
                if named.contains(&item) {
                    return Err(token.unexpected("each name only once"));
                }
                named.push(item);
                list.push(item);
            }
        }
        Ok(list)
    }

    /// Takes an item of a list. Notes if only blanks separate it from the next one, and one of the two is `leader`.
    fn listed_token(&mut self) -> Token<'a> {
        let token = self.token();
        let has_comma = self.cursor.rest().trim_start().starts_with(',');
        let next = self.cursor.peek();
        if !has_comma && is_leader(token.text) != is_leader(next.text) {
            let other = if is_leader(token.text) { next } else { token };
            let between = self.plain.origin_of(token.text).end..self.plain.origin_of(next.text).start;
            if !self.plain.original[between].contains('&') {
                self.beside_leader = self.participants().server(other).ok().or(self.beside_leader);
            }
        }
        token
    }

    pub(crate) fn server_list(&mut self) -> Result<Vec<NodeId>, ParseError> {
        self.list(&mut Vec::new(), Parser::server_group)
    }

    pub(crate) fn server(&mut self) -> Result<NodeId, ParseError> {
        let token = self.token();
        self.participants().server(token)
    }

    pub(crate) fn rule(&mut self) -> Result<Rule, ParseError> {
        let names: Vec<&str> = Rule::ALL.iter().map(|rule| rule.name()).collect();
        match self.cursor.name(&names) {
            Some(n) => Ok(Rule::ALL[n]),
            None => Err(ParseError {
                manual: Some("reference/rules.md"),
                ..self
                    .cursor
                    .peek_word()
                    .unknown("a rule such as own-term-commit", &names)
            }),
        }
    }

    /// Parses the servers or clients to which a line applies. Unlike a [list](Parser::list), a value can follow them.
    pub(crate) fn targets<T: PartialEq>(
        &mut self,
        read: fn(&Self, Token<'_>) -> Result<Vec<T>, ParseError>,
    ) -> Result<Vec<T>, ParseError> {
        let mut targets = Vec::new();
        loop {
            let token = self.listed_token();
            for target in read(self, token)? {
                if targets.contains(&target) {
                    return Err(token.unexpected("each name only once"));
                }
                targets.push(target);
            }
            let has_more = self.cursor.name(&["and"]).is_some()
                || starts_with_endpoint(self.cursor.peek()) && !self.cursor.is_at_words();
            if !has_more {
                return Ok(targets);
            }
        }
    }

    pub(crate) fn client_list(&mut self) -> Result<Vec<ClientId>, ParseError> {
        self.targets(|parser, token| parser.participants().clients(token))
    }

    pub(crate) fn key(&mut self) -> Result<raft_trace::Text, ParseError> {
        values::key(self.token(), "a key")
    }

    pub(crate) fn time(&mut self, range: &RangeInclusive<Duration>) -> Result<Duration, ParseError> {
        values::time(self.token(), range)
    }
}

/// Checks a text that will be shown to readers: its length, and that it has no control characters.
pub(crate) fn limited(token: Token<'_>, text: &str, most: usize) -> Result<String, ParseError> {
    if text.is_empty() || !fits(text, most) || text.chars().any(char::is_control) {
        return Err(token.unexpected(format!("1 to {most} characters without control characters")));
    }
    Ok(text.to_owned())
}

pub(crate) fn names<T>(words: &[(&'static str, T)]) -> Vec<&'static str> {
    words.iter().map(|(name, _)| *name).collect()
}

/// The error that this token does not exist in scenarios of this protocol.
fn wrong_protocol(token: Token<'_>, protocol: Protocol) -> ParseError {
    let other = other_than(protocol).name();
    let name = protocol.name();
    token.unexpected(format!(
        "something that exists in protocol {name}; this exists only in protocol {other}"
    ))
}

const fn other_than(protocol: Protocol) -> Protocol {
    match protocol {
        Protocol::Raft => Protocol::TwoPhaseCommit,
        Protocol::TwoPhaseCommit => Protocol::Raft,
    }
}
