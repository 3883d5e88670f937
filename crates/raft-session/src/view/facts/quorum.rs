//! Counts majorities. Only voters count, and during joint consensus the old voters need a majority of their own.

use super::cluster::{Facts, ServerSet, contains, only};
use raft_core::{NodeId, Role, Rule};
use raft_trace::ServerState;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// A count among one set of voters.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct Majority {
    /// All voters of the set.
    pub voters: Vec<String>,
    /// Those that agree, hold an entry or can be reached.
    pub counted: Vec<String>,
    /// How many are enough.
    pub needed: u32,
}

impl<'a> Facts<'a> {
    /// How many of each set of voters these servers are, by the configuration of one server, or else by the current one.
    #[must_use]
    pub fn majorities(&self, ids: &[u32], known_to: NodeId) -> Vec<Majority> {
        let server = self.cluster.server(known_to).or(self.best_informed());
        self.count(server, self.servers_where(&|server| ids.contains(&server.id.0)))
    }

    /// Whether these servers can elect a leader, if they reach each other.
    #[must_use]
    pub fn can_elect(&self, ids: &[u32]) -> bool {
        self.can_decide(
            self.servers_where(&|server| ids.contains(&server.id.0)),
            Rule::ElectionMajority,
        )
    }

    /// The server whose configuration is the current one: the leader, or else the running server with the longest log.
    pub(super) fn best_informed(&self) -> Option<&'a ServerState> {
        self.leader().or(self.longest_log())
    }

    pub(super) fn longest_log(&self) -> Option<&'a ServerState> {
        let running = self.cluster.servers.iter().filter(|server| server.up);
        running.rev().max_by_key(|server| server.log.last_index())
    }

    /// Counts copies by the configuration of a server. Without one, all servers are voters.
    pub(super) fn count(&self, server: Option<&ServerState>, counted: ServerSet) -> Vec<Majority> {
        let mut majorities = Vec::new();
        for voters in self.voter_sets(server) {
            if voters != 0 {
                majorities.push(Majority {
                    voters: self.names(voters),
                    counted: self.names(voters & counted),
                    needed: self.needed(voters, Rule::CommitMajority),
                });
            }
        }
        majorities
    }

    /// The voters that are not counted, of each set that has no majority without them. Empty if the counted ones are enough.
    pub(super) fn lacking(&self, server: Option<&ServerState>, counted: ServerSet, rule: Rule) -> ServerSet {
        let mut lacking = 0;
        for voters in self.voter_sets(server) {
            if (voters & counted).count_ones() < self.needed(voters, rule) {
                lacking |= voters & !counted;
            }
        }
        lacking
    }

    /// Configurations differ during a membership change, so it is enough that one of these servers has a majority by its own.
    pub(super) fn can_decide(&self, set: ServerSet, rule: Rule) -> bool {
        let mut hopeless = None;
        for server in &self.cluster.servers {
            let configuration = &server.configuration;
            if !contains(set, server.id) || configuration.voters.is_empty() || hopeless == Some(configuration)
            {
                continue;
            }
            let may_lead = server.role == Role::Leader || !configuration.learners.contains(&server.id);
            if self.lacking(Some(server), set, rule) != 0 {
                hopeless = Some(configuration); // most servers have the same one
            } else if may_lead && self.lacking(Some(server), set & !self.better_informed(server), rule) == 0 {
                return true;
            }
        }
        false
    }

    /// The servers that know a later configuration. They refuse to vote for this server, which may not know that it was removed.
    fn better_informed(&self, server: &ServerState) -> ServerSet {
        if !self.rules.enforces(Rule::UpToDateVote) {
            return 0;
        }
        let end = |server: &ServerState| (server.log.last_term(), server.log.last_index());
        self.servers_where(&|other| end(other) > end(server) && other.configuration != server.configuration)
    }

    /// The voters, and the outgoing voters if they must agree too.
    fn voter_sets(&self, server: Option<&ServerState>) -> [ServerSet; 2] {
        let Some(ServerState { configuration, .. }) = server else {
            return [self.servers_where(&|_| true), 0];
        };
        let needs_both = self.rules.enforces(Rule::BothMajorities);
        [
            set_of(&configuration.voters),
            if needs_both {
                set_of(&configuration.outgoing)
            } else {
                0
            },
        ]
    }

    /// If the rule that demands the majority is off, one server less is enough.
    fn needed(&self, voters: ServerSet, rule: Rule) -> u32 {
        voters.count_ones() / 2 + u32::from(self.rules.enforces(rule))
    }
}

fn set_of(ids: &[NodeId]) -> ServerSet {
    ids.iter().fold(0, |set, id| set | only(*id))
}
