//! Parses what follows `begin`.

use super::parser::Parser;
use crate::text::cursor::Token;
use crate::text::values;
use crate::{Begin, ParseError, limits};
use raft_core::{NodeId, Term};

impl<'a> Parser<'a> {
    /// Parses what follows `begin`.
    pub(crate) fn begin(&mut self) -> Result<(), ParseError> {
        let earlier = self.scenario.begins.iter();
        let mut taken: Vec<NodeId> = earlier.flat_map(|begin| begin.servers.clone()).collect();
        let participants = self.participants();
        let servers = self.list(&mut taken, |token| participants.servers(token))?;
        let (mut term, mut voted_for, mut log) = (None, None, Vec::new());
        if self.cursor.keyword("term") {
            let token = self.token();
            term = Some((Term(values::number(token, 1..=limits::TERM)?), token));
            if self.cursor.keyword("voted-for") && !self.cursor.keyword("nobody") {
                voted_for = Some(self.server()?);
            }
        }
        if self.cursor.keyword("log") {
            log = self.terms(&[])?;
        } else if term.is_none() {
            let expected = "what is on the disk: term, log or both, as in begin S1 term 3 log 1 1 2";
            return Err(self.token().unexpected(expected));
        }
        self.check_log(&log)?;
        let last = log.last().copied();
        self.scenario.begins.push(Begin {
            servers,
            term: term.map(|(term, _)| term),
            voted_for,
            log: log.into_iter().map(|(term, _)| term).collect(),
        });
        self.check_latest_term(term, last)
    }

    /// Checks that Raft can have produced this log, together with the logs in the lines above.
    fn check_log(&self, log: &[(Term, Token<'_>)]) -> Result<(), ParseError> {
        let mut earlier = Vec::new();
        for &(term, token) in log {
            let least = earlier.last().copied().unwrap_or(Term(1));
            if !(least.0..=limits::TERM).contains(&term.0) {
                let expected = format!("a term from {} on, because terms never fall in a log", least.0);
                return Err(token.unexpected(expected));
            }
            // The entries of a term come from one leader, so the same entries are before them in every log.
            let differs = |begin: &&Begin| {
                let first = begin.log.iter().position(|one| *one == term);
                first.is_some_and(|first| begin.log[..first] != earlier[..])
            };
            let is_first = earlier.last() != Some(&term);
            if let Some(other) = self
                .scenario
                .begins
                .iter()
                .find(|begin| is_first && differs(begin))
            {
                let other = other.servers[0];
                return Err(token.unexpected(format!(
                    "the same entries before term {} as on {other}, because one leader wrote the entries of a term",
                    term.0
                )));
            }
            earlier.push(term);
        }
        Ok(())
    }

    /// Checks that no server begins before the latest term in any log. `term` and `last` are of the line that was just read.
    fn check_latest_term(
        &self,
        term: Option<(Term, Token<'_>)>,
        last: Option<(Term, Token<'_>)>,
    ) -> Result<(), ParseError> {
        let latest = self.scenario.latest_term();
        if let Some((_, token)) = term.filter(|(term, _)| *term < latest) {
            let expected = format!("a term from {} on, the latest term in any log", latest.0);
            return Err(token.unexpected(expected));
        }
        let begins = self.scenario.begins.iter();
        let behind = begins.filter_map(|begin| Some((begin.servers[0], begin.term?)));
        match (behind.min_by_key(|(_, term)| *term), last) {
            (Some((server, term)), Some((last, token))) if term < last => Err(token.unexpected(format!(
                "a term up to {}, because {server} begins in that term",
                term.0
            ))),
            _ => Ok(()),
        }
    }
}
