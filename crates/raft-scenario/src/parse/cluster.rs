//! Parses the lines that say what the cluster is: its protocol, servers, clients and regions.

use super::parser::{Keywords, Parser, names};
use super::server_names::{name_tokens, server_names};
use crate::protocol::OWN;
use crate::text::values::{self, is_endpoint, named_server, starts_with_endpoint};
use crate::{ParseError, Region, RegionName, Scenario, limits};
use raft_trace::{Endpoint, Protocol};

pub(crate) const PROTOCOLS: &Keywords<Protocol> = &[
    (Protocol::Raft.name(), |_| Ok(Protocol::Raft)),
    (Protocol::TwoPhaseCommit.name(), |_| Ok(Protocol::TwoPhaseCommit)),
];

impl Parser<'_> {
    pub(super) fn choose_protocol(&mut self) -> Result<(), ParseError> {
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

    /// Parses `own` or `own auto-save`, if the protocol is that of a program.
    fn own_protocol(&mut self) -> Result<bool, ParseError> {
        let word = self.cursor.peek();
        let is_own = word.text.eq_ignore_ascii_case(OWN);
        match &mut self.scenario.program {
            Some(program) if is_own => {
                self.cursor.token();
                program.auto_save = self.cursor.keyword("auto-save");
                Ok(true)
            }
            Some(_) => Err(word.unexpected("own, because a program follows the last line")),
            None if is_own => {
                Err(word
                    .unexpected("raft or two-phase-commit, because own and own auto-save need a last line program, with the program below it"))
            }
            None => Ok(false),
        }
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

    pub(super) fn servers(&mut self) -> Result<(), ParseError> {
        let tokens = name_tokens(&mut self.cursor);
        if !tokens.is_empty() {
            server_names(self.plain, &tokens)?;
            self.scenario.servers = tokens.len() as u32; // their number was just checked
            return Ok(());
        }
        let first = self.token();
        if self.cursor.peek().text.starts_with(|c: char| c.is_ascii_digit()) || first.text.contains(',') {
            return Err(first.unexpected("the number of servers, or names that begin with a letter"));
        }
        self.scenario.servers = values::small_number(first, 1..=limits::SERVERS)?;
        Ok(())
    }

    pub(crate) fn server_count(&mut self) -> Result<u32, ParseError> {
        values::small_number(self.token(), 1..=limits::SERVERS)
    }

    pub(super) fn voters(&mut self) -> Result<(), ParseError> {
        let token = self.cursor.peek();
        if starts_with_endpoint(token) {
            self.check_only(token, Some(Protocol::Raft))?;
            let voters = self.server_list()?;
            if voters.iter().any(|id| id.0 as usize > voters.len()) {
                return Err(
                    token.unexpected("the first servers: list the initial voters first in the servers line")
                );
            }
            self.scenario.voters = Some(voters.len() as u32);
            return Ok(());
        }
        self.scenario.voters = Some(self.voter_count()?);
        Ok(())
    }

    pub(crate) fn voter_count(&mut self) -> Result<u32, ParseError> {
        let token = self.token();
        self.check_only(token, Some(Protocol::Raft))?;
        values::small_number(token, 1..=self.participants().servers)
    }

    pub(super) fn clients(&mut self) -> Result<(), ParseError> {
        self.scenario.clients = self.client_count()?.max(self.named_clients);
        Ok(())
    }

    pub(crate) fn client_count(&mut self) -> Result<u32, ParseError> {
        values::small_number(self.token(), 0..=limits::CLIENTS)
    }

    /// Parses what follows `region`.
    pub(crate) fn region(&mut self) -> Result<(), ParseError> {
        let token = self.token();
        if named_server(token).is_some() {
            return Err(token.unexpected("a name that no server has"));
        }
        let known = &self.scenario.regions;
        let is_new = |name: &RegionName| known.iter().all(|region| region.name != *name);
        let name = RegionName::new(token.text)
            .filter(|name| is_new(name) && !is_endpoint(token.text))
            .ok_or_else(|| {
                let expected = format!(
                    "a new name of up to {} ASCII letters, digits or \"-\", beginning with a letter",
                    limits::REGION
                );
                token.unexpected(expected)
            })?;
        let mut taken: Vec<Endpoint> = known.iter().flat_map(|region| region.members.clone()).collect();
        let members = self.list(&mut taken, |parser, token| parser.participants().endpoints(token))?;
        self.scenario.regions.push(Region { name, members });
        Ok(())
    }
}
