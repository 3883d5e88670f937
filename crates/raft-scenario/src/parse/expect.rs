//! Parses expectations: what follows `expect`.

use super::parser::{Keywords, NO_COMMAND, Parser, examples, names};
use crate::text::choice::Examples;
use crate::text::cursor::Token;
use crate::text::values::{self, is_client};
use crate::{Ending, Expected, ExpectedOfLogs, Fact, ParseError, limits};
use raft_core::{Index, NodeId, Role, Term};
use raft_trace::{Fate, Property};

pub(crate) const EXPECTS: &Keywords<Expected> = &[
    ("violation", |p| {
        let chosen = p.name_of_many("a property:", &names(PROPERTIES), &USUAL_PROPERTIES)?;
        Ok(Expected::Violation((PROPERTIES[chosen].1)(p)?))
    }),
    ("no-violation", |_| Ok(Expected::NoViolation)),
    ("linearizable", |_| Ok(Expected::Linearizable(true))),
    ("not-linearizable", |_| Ok(Expected::Linearizable(false))),
    ("leader", |p| Ok(Expected::Leader(p.server()?))),
    ("no-leader", |_| Ok(Expected::NoLeader)),
    ("role", |p| {
        p.choose("a role:", ROLES)
            .and_then(|role| p.servers_with(Fact::Role(role)))
    }),
    ("term", |p| {
        p.term().and_then(|term| p.servers_with(Fact::Term(term)))
    }),
    ("voted-for", |p| p.vote().and_then(|fact| p.servers_with(fact))),
    ("log", |p| {
        let terms = p.terms(&["on", "at"], limits::LOG)?;
        p.servers_with(Fact::Log(terms.into_iter().map(|(term, _)| term).collect()))
    }),
    ("committed", |p| {
        values::number(p.token(), 0..=u64::MAX).and_then(|n| p.servers_with(Fact::Committed(n)))
    }),
    ("state", |p| {
        values::pair(p.token()).and_then(|(key, value)| p.servers_with(Fact::State(key, value)))
    }),
    ("no-state", |p| {
        p.key().and_then(|key| p.servers_with(Fact::NoState(key)))
    }),
    ("blocked", |p| p.servers_with(Fact::Blocked)),
    ("not-blocked", |p| p.servers_with(Fact::NotBlocked)),
    ("can-win", |p| {
        let winners = match p.cursor.keyword("nobody") {
            true => Vec::new(),
            false => p.server_list()?,
        };
        Ok(Expected::Logs(ExpectedOfLogs::CanWin(winners)))
    }),
    ("entry", |p| {
        Ok(Expected::Logs(ExpectedOfLogs::Entry {
            index: Index(values::number(p.token(), 1..=u64::MAX)?),
            fate: p.choose("what becomes of the entry:", FATES)?,
            on: p.on_servers()?,
        }))
    }),
    ("can-arise", |_| {
        Ok(Expected::Logs(ExpectedOfLogs::CanArise(true)))
    }),
    ("cannot-arise", |_| {
        Ok(Expected::Logs(ExpectedOfLogs::CanArise(false)))
    }),
];

const USUAL_EXPECTS: [Examples; 2] = examples(
    "SCENARIO.md#expectations",
    &[
        "leader",
        "no-violation",
        "role",
        "term",
        "log",
        "committed",
        "state",
    ],
    &["no-violation", "linearizable", "state"],
);

const USUAL_PROPERTIES: [Examples; 2] = examples(
    "VERIFICATION.md#properties",
    &[
        "ElectionSafety",
        "LogMatching",
        "LeaderCompleteness",
        "StateMachineSafety",
        "Durability",
    ],
    &["Atomicity", "Durability"],
);

const FATES: &Keywords<Fate> = &[
    (Fate::Safe.word(), |_| Ok(Fate::Safe)),
    (Fate::CanBeLost.word(), |_| Ok(Fate::CanBeLost)),
    (Fate::WillBeLost.word(), |_| Ok(Fate::WillBeLost)),
];

pub(crate) const PROPERTIES: &Keywords<Property> = &[
    (Property::ElectionSafety.name(), |_| Ok(Property::ElectionSafety)),
    (Property::LeaderAppendOnly.name(), |_| {
        Ok(Property::LeaderAppendOnly)
    }),
    (Property::LogMatching.name(), |_| Ok(Property::LogMatching)),
    (Property::LeaderCompleteness.name(), |_| {
        Ok(Property::LeaderCompleteness)
    }),
    (Property::StateMachineSafety.name(), |_| {
        Ok(Property::StateMachineSafety)
    }),
    (Property::Durability.name(), |_| Ok(Property::Durability)),
    (Property::ReadFreshness.name(), |_| Ok(Property::ReadFreshness)),
    (Property::Progress.name(), |_| Ok(Property::Progress)),
    (Property::ExactlyOnce.name(), |_| Ok(Property::ExactlyOnce)),
    (Property::MonotonicTerm.name(), |_| Ok(Property::MonotonicTerm)),
    (Property::OneVotePerTerm.name(), |_| Ok(Property::OneVotePerTerm)),
    (Property::MonotonicCommit.name(), |_| {
        Ok(Property::MonotonicCommit)
    }),
    (Property::QuorumDurability.name(), |_| {
        Ok(Property::QuorumDurability)
    }),
    (Property::ConfigurationOverlap.name(), |_| {
        Ok(Property::ConfigurationOverlap)
    }),
    (Property::Atomicity.name(), |_| Ok(Property::Atomicity)),
    (Property::Linearizability.name(), |_| {
        Ok(Property::Linearizability)
    }),
];

const ROLES: &Keywords<Role> = &[
    ("follower", |_| Ok(Role::Follower)),
    ("pre-candidate", |_| Ok(Role::PreCandidate)),
    ("candidate", |_| Ok(Role::Candidate)),
    ("leader", |_| Ok(Role::Leader)),
];

const ENDINGS: &Keywords<Ending> = &[
    ("ok", |_| Ok(Ending::Ok)),
    ("failed", |_| Ok(Ending::Failed)),
    ("unknown", |_| Ok(Ending::Unknown)),
    ("open", |_| Ok(Ending::Open)),
    ("read", |p| Ok(Ending::Read(values::key(p.token(), "a value")?))),
    ("read-nothing", |_| Ok(Ending::ReadNothing)),
];

impl<'a> Parser<'a> {
    /// Parses what is expected, such as `term 3 on S1`.
    pub(crate) fn expected(&mut self) -> Result<Expected, ParseError> {
        let token = self.cursor.peek();
        self.no_leader = Some(NO_COMMAND);
        let what = if is_client(token) {
            self.ending()?
        } else {
            let chosen = self.name_of_many("an expectation:", &names(EXPECTS), &USUAL_EXPECTS)?;
            (EXPECTS[chosen].1)(self)?
        };
        self.check_protocol(token, what, Expected::protocol)
    }

    /// Parses an expectation that the page checks in every frame. It must not need a search.
    pub(crate) fn condition(&mut self) -> Result<Expected, ParseError> {
        let token = self.cursor.peek();
        match self.expected()? {
            Expected::Logs(ExpectedOfLogs::CanArise(_)) => {
                Err(token.unexpected("another condition; only expect can ask whether logs can arise"))
            }
            condition => Ok(condition),
        }
    }

    /// Parses `C1 ok`.
    pub(crate) fn ending(&mut self) -> Result<Expected, ParseError> {
        let token = self.token();
        let client = self.participants().client(token)?;
        Ok(Expected::Client(client, self.choose("an outcome:", ENDINGS)?))
    }

    /// Parses the optional `on S1 S2` after a fact.
    fn servers_with(&mut self, fact: Fact) -> Result<Expected, ParseError> {
        let on = self.on_servers()?;
        Ok(Expected::Servers { fact, on })
    }

    fn on_servers(&mut self) -> Result<Vec<NodeId>, ParseError> {
        match self.cursor.keyword("on") {
            true => self.server_list(),
            false => Ok(Vec::new()),
        }
    }

    fn term(&mut self) -> Result<Term, ParseError> {
        values::number(self.token(), 0..=u64::MAX).map(Term)
    }

    fn vote(&mut self) -> Result<Fact, ParseError> {
        match self.cursor.keyword("nobody") {
            true => Ok(Fact::VotedFor(None)),
            false => Ok(Fact::VotedFor(Some(self.server()?))),
        }
    }

    /// Parses `1 1 2` or `empty`, up to one of these keywords or the end of the line.
    pub(crate) fn terms(&mut self, ends: &[&str], most: usize) -> Result<Vec<(Term, Token<'a>)>, ParseError> {
        let mut terms = Vec::new();
        if self.cursor.keyword("empty") {
            return Ok(terms);
        }
        while terms.is_empty() || !self.cursor.comes(ends) {
            if terms.len() == most {
                return Err(self.token().unexpected(format!("at most {most} terms")));
            }
            let mut rest = Some(self.token());
            while let Some(token) = rest {
                let parts = token.split_once(","); // as in `1,1,2`
                rest = parts.map(|(_, others)| others);
                let term = parts.map_or(token, |(first, _)| first);
                terms.push((Term(values::number(term, 0..=u64::MAX)?), term));
            }
        }
        Ok(terms)
    }
}
