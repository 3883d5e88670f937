//! Parses links, and the shorthands for many of them: regions, ranges, and all links of a server.

use super::parser::Parser;
use crate::text::cursor::Token;
use crate::text::values::{Arrow, LINK, is_leader, is_range, named_server, starts_with_endpoint};
use crate::{Link, ParseError, RegionName, limits};
use raft_core::NodeId;
use raft_trace::{ClientId, Endpoint};

impl Parser<'_> {
    /// Parses one or more of `S1->S2`, `S1<->S2..S5` and `europe<->us`.
    pub(super) fn links(&mut self) -> Result<Vec<Link>, ParseError> {
        let mut links = Vec::new();
        loop {
            let token = self.token();
            for link in self.links_in(token)? {
                if links.contains(&link) {
                    return Err(token.unexpected("each name only once"));
                }
                links.push(link);
            }
            let next = self.cursor.peek();
            let is_link =
                starts_with_endpoint(next) || Arrow::of(next).is_some_and(|arrow| self.is_group(arrow.left));
            if !is_link && self.cursor.name(&["and"]).is_none() {
                return Ok(links);
            }
        }
    }

    fn links_in(&mut self, token: Token<'_>) -> Result<Vec<Link>, ParseError> {
        let has_group = |arrow: &Arrow| self.is_group(arrow.left) || self.is_group(arrow.right);
        let Some(arrow) = Arrow::of(token).filter(has_group) else {
            return self.participants().links(token);
        };
        // Opposite another region, `leader` is the region of that name, if there is one.
        let (left, right) = match (self.members(arrow.left), self.members(arrow.right)) {
            (Some(left), Some(right)) => (left.to_vec(), right.to_vec()),
            _ => (self.group(arrow.left)?, self.group(arrow.right)?),
        };
        self.connect(token, &left, &right, |a, b| arrow.links(a, b))
    }

    /// Parses the `S1` of `set loss S1 30%`. Returns its links to and from all other servers and clients.
    pub(super) fn all_links_of_group(&mut self) -> Result<Vec<Link>, ParseError> {
        let token = self.token();
        let next = self.cursor.peek();
        // `S1 S2` and `S1-S2` may as well mean the link between the two.
        let has_dash =
            token.text.contains('-') && self.members(token).is_none() && named_server(token).is_none();
        if has_dash || starts_with_endpoint(next) || self.is_group(next) {
            return Err(token.unexpected(format!(
                "{LINK}. For all links of a server, name only that server"
            )));
        }
        if self.has_seen("vary servers") || self.has_seen("vary clients") {
            return Err(
                token.unexpected("links such as S1<->S2, because the number of servers or clients varies")
            );
        }
        let participants = self.participants();
        let named = self
            .case_lines
            .surveyed
            .iter()
            .map(|case| case.clients)
            .max()
            .unwrap_or(0);
        if self.current_case().is_none() && named > participants.clients {
            return Err(token.unexpected(format!(
                "\"clients {named}\" in the header, so that this server has the same links in all cases"
            )));
        }
        let servers = (1..=participants.servers).map(|n| Endpoint::Server(NodeId(n)));
        let clients = (1..=participants.clients).map(|n| Endpoint::Client(ClientId(n)));
        let everyone: Vec<Endpoint> = servers.chain(clients).collect();
        let both_ways = |a, b| vec![Link { from: a, to: b }, Link { from: b, to: a }];
        self.connect(token, &self.group(token)?, &everyone, both_ways)
    }

    /// The links between two groups, which may overlap. There is at least one.
    fn connect(
        &mut self,
        token: Token<'_>,
        left: &[Endpoint],
        right: &[Endpoint],
        links_between: impl Fn(Endpoint, Endpoint) -> Vec<Link>,
    ) -> Result<Vec<Link>, ParseError> {
        let mut links = Vec::new();
        for &a in left {
            for &b in right {
                if a == b || matches!((a, b), (Endpoint::Client(_), Endpoint::Client(_))) {
                    continue;
                }
                for link in links_between(a, b) {
                    if !links.contains(&link) {
                        links.push(link);
                    }
                }
            }
            if self.group_links + links.len() > limits::GROUP_LINKS {
                return Err(self.over_limit(
                    token,
                    format!(
                        "fewer links: the servers, ranges and regions of a scenario can stand for at most {}",
                        limits::GROUP_LINKS
                    ),
                ));
            }
        }
        if links.is_empty() {
            return Err(token.unexpected("at least one link between two servers, or a server and a client"));
        }
        self.group_links += links.len();
        Ok(links)
    }

    /// Parses a server, a client, a range of either, or a region.
    pub(super) fn group(&self, token: Token<'_>) -> Result<Vec<Endpoint>, ParseError> {
        match self.members(token) {
            Some(members) if !is_leader(token.text) => Ok(members.to_vec()),
            _ => self.participants().endpoints(token).map_err(|mut error| {
                if !self.scenario.regions.is_empty() && !starts_with_endpoint(token) {
                    error.expected.push_str(", or a region");
                }
                error
            }),
        }
    }

    /// Parses a server, a range of servers, or a region for its servers.
    pub(super) fn server_group(&self, token: Token<'_>) -> Result<Vec<NodeId>, ParseError> {
        let mut servers = Vec::new();
        for member in self.members(token).unwrap_or_default() {
            if let Endpoint::Server(id) = member {
                servers.push(*id);
            }
        }
        if servers.is_empty() || is_leader(token.text) {
            return self.participants().servers(token);
        }
        Ok(servers)
    }

    /// Whether the token is a range or a region.
    pub(super) fn is_group(&self, token: Token<'_>) -> bool {
        is_range(token) || self.members(token).is_some() && !is_leader(token.text)
    }

    /// The members of the region with this name.
    pub(super) fn members(&self, token: Token<'_>) -> Option<&[Endpoint]> {
        let name = RegionName::new(token.text)?;
        let region = self.scenario.regions.iter().find(|region| region.name == name)?;
        Some(&region.members)
    }
}
