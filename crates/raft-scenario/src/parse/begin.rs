//! Parses what follows `begin`.

use super::parser::Parser;
use crate::text::cursor::Token;
use crate::text::values;
use crate::{Begin, ParseError, Scenario, Varied, limits};
use raft_core::{NodeId, Term};

impl<'a> Parser<'a> {
    /// Parses what follows `begin`.
    pub(crate) fn begin(&mut self) -> Result<(), ParseError> {
        let earlier = self.scenario.begins.iter();
        let mut taken: Vec<NodeId> = earlier.flat_map(|begin| begin.servers.clone()).collect();
        let servers = self.list(&mut taken, |parser, token| parser.participants().servers(token))?;
        let (mut term, mut voted_for, mut log) = (None, None, Vec::new());
        if self.cursor.keyword("term") {
            let token = self.token();
            term = Some((Term(values::number(token, 1..=limits::TERM)?), token));
            if self.cursor.keyword("voted-for") && !self.cursor.keyword("nobody") {
                voted_for = Some(self.server()?);
            }
        }
        if self.cursor.keyword("log") {
            log = self.terms(&[], limits::BEGIN_LOG)?;
        } else if term.is_none() {
            let expected = "what is on the disk: term, log or both, as in begin S1 term 3 log 1 1 2";
            return Err(self.token().unexpected(expected));
        }
        self.check_log(&log)?;
        if let Some((term, token)) = term {
            if let Some((last, _)) = log.last().filter(|(last, _)| *last > term) {
                return Err(token.unexpected(format!("a term from {} on, the last term of this log", last.0)));
            }
            self.begin_terms.push((self.scenario.begins.len(), token));
        }
        self.scenario.begins.push(Begin {
            servers,
            term: term.map(|(term, _)| term),
            voted_for,
            log: log.into_iter().map(|(term, _)| term).collect(),
        });
        Ok(())
    }

    /// Checks that Raft can have produced this log, together with the logs in the lines above.
    fn check_log(&self, log: &[(Term, Token<'_>)]) -> Result<(), ParseError> {
        let mut earlier = Vec::new();
        for &(term, token) in log {
            let least = earlier.last().copied().unwrap_or(Term(1));
            if !(least.0..=limits::TERM).contains(&term.0) {
                let expected = format!(
                    "a term from {} on, because terms never decrease in a log",
                    least.0
                );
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

    /// Checks that no term can get a second leader, in any case of the experiment. That needs all `begin` lines.
    pub(crate) fn finish_begins(&self) -> Result<(), ParseError> {
        let scenario = &self.scenario;
        let (mut sizes, mut voters) = (vec![scenario.servers], vec![scenario.voters]);
        for varied in scenario.experiment.iter().flat_map(|it| it.vary.iter().flatten()) {
            match *varied {
                Varied::Servers(count) => sizes.push(count),
                Varied::Voters(count) => voters.push(Some(count)),
                Varied::Clients(_) | Varied::Protocol(_) | Varied::Setting(_) => {}
            }
        }
        let latest = scenario.latest_term().0;
        for &(line, token) in &self.begin_terms {
            let mut cases = sizes
                .iter()
                .flat_map(|size| voters.iter().map(|count| count.unwrap_or(*size)));
            if let Some(server) =
                cases.find_map(|voters| second_leader(scenario, &scenario.begins[line], voters))
            {
                return Err(token.unexpected(format!(
                    "a term from {latest} on, because {server} could otherwise become a second leader of term {latest}"
                )));
            }
        }
        Ok(())
    }
}

/// A server of this line that can still win the latest term of any log. An earlier term is no easier to win.
fn second_leader(scenario: &Scenario, line: &Begin, voters: u32) -> Option<NodeId> {
    let latest = scenario.latest_term();
    let end = |begin: &Begin| (begin.log.last().copied(), begin.log.len());
    let votes_for = |candidate: NodeId, voter: NodeId| {
        let disk = scenario
            .begins
            .iter()
            .find(|begin| begin.servers.contains(&voter));
        disk.is_none_or(|disk| {
            let term = disk.term.unwrap_or(latest);
            let has_vote =
                term < latest || (term == latest && disk.voted_for.is_none_or(|one| one == candidate));
            has_vote && end(disk) <= end(line)
        })
    };
    let wins = |&candidate: &NodeId| {
        let votes = (1..=voters).filter(|voter| votes_for(candidate, NodeId(*voter)));
        candidate.0 <= voters && 2 * votes.count() > voters as usize
    };
    line.servers
        .iter()
        .copied()
        .filter(|_| line.term < Some(latest))
        .find(wins)
}
