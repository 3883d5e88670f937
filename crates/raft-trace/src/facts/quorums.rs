//! Which servers are enough to elect a leader or to commit an entry.

use super::majority::{needed_for, voter_lists};
use super::server_set::{ServerSet, contains, only, servers_where};
use crate::{ClusterState, ServerState};
use raft_core::{Configuration, Index, NodeId, Payload, Role, Rule, Rules, Term};

/// Counts majorities in one state of the cluster. A `decision` is [`Rule::ElectionMajority`] or [`Rule::CommitMajority`].
#[derive(Clone, Copy, Debug)]
pub struct Quorums<'a> {
    /// The state.
    pub cluster: &'a ClusterState,
    /// The rules that are on.
    pub rules: Rules,
}

impl<'a> Quorums<'a> {
    /// The leader with the highest term, whether or not anybody follows it.
    #[must_use]
    pub fn latest_leader(self) -> Option<&'a ServerState> {
        let leaders = self
            .cluster
            .servers
            .iter()
            .filter(|server| server.role == Role::Leader);
        leaders.rev().max_by_key(|server| server.term)
    }

    /// Of the servers that are up and meet a condition, the one with the most up-to-date log (§5.4.1). A leader wins a tie.
    #[must_use]
    pub fn best_informed(self, condition: &dyn Fn(&ServerState) -> bool) -> Option<&'a ServerState> {
        let rank = |server: &ServerState| (log_end(server), server.role == Role::Leader);
        let mut best = None;
        for server in &self.cluster.servers {
            if server.up && Some(rank(server)) > best.map(rank) && condition(server) {
                best = Some(server);
            }
        }
        best
    }

    /// The voters, and the outgoing voters if they must agree too.
    #[must_use]
    pub fn voter_sets(self, configuration: &Configuration) -> [ServerSet; 2] {
        let mut sets = [0; 2];
        for (place, voters) in voter_lists(configuration, self.rules).enumerate() {
            for voter in voters {
                sets[place] |= only(*voter);
            }
        }
        sets
    }

    /// How many of these voters are enough.
    #[must_use]
    pub fn needed(self, voters: ServerSet, decision: Rule) -> u32 {
        needed_for(decision, voters.count_ones() as usize, self.rules) as u32 // at most 65
    }

    /// The voters that are not counted, of each set that has no majority without them. Empty if the counted ones are enough.
    #[must_use]
    pub fn lacking(self, configuration: &Configuration, counted: ServerSet, decision: Rule) -> ServerSet {
        let mut lacking = 0;
        for voters in self.voter_sets(configuration) {
            if (voters & counted).count_ones() < self.needed(voters, decision) {
                lacking |= voters & !counted;
            }
        }
        lacking
    }

    /// Learners and spare servers start no election. A removed or demoted voter does until it knows that the change is committed (thesis
    /// 4.2.2).
    #[must_use]
    pub fn may_lead(self, server: &ServerState) -> bool {
        if server.role != Role::Follower || server.configuration.is_voter(server.id) {
            return true;
        }
        uncommitted_configurations(server).next().is_some()
            && (!server.configuration.learners.contains(&server.id) || self.was_voter(server))
    }

    /// Whether a server is a voter in a configuration before its newest one, back to the last one that it knows to be committed.
    fn was_voter(self, server: &ServerState) -> bool {
        let mut is_newest = true;
        for index in (server.log.base().0.0 + 1..=server.log.last_index().0)
            .rev()
            .map(Index)
        {
            if let Some(Payload::Configuration(configuration)) =
                server.log.get(index).map(|entry| &entry.payload)
            {
                let is_voter = configuration.is_voter(server.id);
                if !is_newest && (is_voter || index <= server.commit_index) {
                    return is_voter;
                }
                is_newest = false;
            }
        }
        match &server.snapshot {
            Some(snapshot) => snapshot.configuration.is_voter(server.id),
            None => server.id.0 <= self.cluster.voters,
        }
    }

    /// Whether a server finds enough support among those that it reaches, by its own configuration.
    #[must_use]
    pub fn can_win(self, server: &ServerState, reached: ServerSet, decision: Rule) -> bool {
        contains(reached, server.id)
            && self.may_lead(server)
            && self.lacking(&server.configuration, reached & !self.opponents(server), decision) == 0
    }

    /// Whether one of these servers can win with those of them that it reaches.
    #[must_use]
    pub fn can_decide(
        self,
        set: ServerSet,
        reached_by: &dyn Fn(NodeId) -> ServerSet,
        decision: Rule,
    ) -> bool {
        let mut hopeless = None;
        for server in &self.cluster.servers {
            let configuration = &server.configuration;
            if !contains(set, server.id) || hopeless == Some(configuration) {
                continue;
            }
            if self.lacking(configuration, set, decision) != 0 {
                hopeless = Some(configuration); // most servers have the same one
            } else if self.can_win(server, set & reached_by(server.id), decision) {
                return true;
            }
        }
        false
    }

    /// The servers for which a candidate's log is up to date (§5.4.1), whether or not they run.
    #[must_use]
    pub fn accepting_log_of(self, candidate: &ServerState) -> ServerSet {
        self.accepting(log_end(candidate))
    }

    /// The servers that accept a log whose last entry has this term and index.
    #[must_use]
    pub fn accepting(self, end: (Term, Index)) -> ServerSet {
        let rank = |(term, index): (Term, Index)| match self.rules.enforces(Rule::TermBeforeIndex) {
            true => (term.0, index.0),
            false => (index.0, term.0),
        };
        servers_where(self.cluster, &|server| {
            rank(log_end(server)) <= rank(end) || !self.rules.enforces(Rule::UpToDateVote)
        })
    }

    /// The servers that refuse this one their vote and know a later configuration: it may not know that it was removed. A refusal
    /// within the same configuration does not count, because the server with the better log can win instead.
    fn opponents(self, server: &ServerState) -> ServerSet {
        if !self.rules.enforces(Rule::UpToDateVote) {
            return 0;
        }
        let end = log_end(server);
        servers_where(self.cluster, &|other| {
            log_end(other) > end && other.configuration != server.configuration
        })
    }
}

/// The configurations in a server's log that it does not know to be committed.
pub fn uncommitted_configurations(server: &ServerState) -> impl Iterator<Item = &Configuration> {
    let first = server.commit_index.max(server.log.base().0).next();
    server
        .log
        .iter_from(first)
        .filter_map(|entry| match &entry.payload {
            Payload::Configuration(configuration) => Some(&**configuration),
            _ => None,
        })
}

pub(super) fn log_end(server: &ServerState) -> (Term, Index) {
    (server.log.last_term(), server.log.last_index())
}
